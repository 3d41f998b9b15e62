#!/bin/sh
# adopted_hand_over.sh in redisha's templates/scripts/adopted has the comments.

# shellcheck source=/dev/null disable=SC3043
set -eu
export SCRIPTS=/health
. /health/redisha.sh
ADDRESS=$(own_address)
END=$(($(date +%s) + HAND_OVER_SECONDS))


await() {
    until "$@"; do
        if [ "$(date +%s)" -ge $END ]; then return 1; fi
        sleep 0.1
    done
}


replicas_have_all_writes() {
    redis_at localhost info replication | awk -F '[,=\r]' '
        $1 ~ /^slave[0-9]/ && $6 == "online" { offset[++replicas] = $8 }
        sub(/^master_repl_offset:/, "") { for (i in offset) behind += offset[i] < $1 + 0 }
        END { exit !replicas || behind }'
}


begin_failover() {
    for LEADER in $MEMBERS; do
        if [ "$LEADER" = "$OWN" ]; then continue; fi
        case $(sentinel_at "$LEADER" sentinel failover "$GROUP") in
            OK*) return 0 ;;

            INPROG*) find_successor; return ;;
        esac
    done
    return 1
}

find_successor() {
    SUCCESSOR=$(sentinel_at "$LEADER" sentinel get-master-addr-by-name "$GROUP" | head -n 1)
    [ "${SUCCESSOR:-$ADDRESS}" != "$ADDRESS" ]
}

if [ "$REPLICAS" -gt 1 ] && [ "$(redis_at localhost role | head -n 1)" = master ]; then
    printf '%s\n' "publish redisha:hand-over $ADDRESS" "client pause $((HAND_OVER_SECONDS * 1000)) write" | redis_at localhost >/dev/null
    if await replicas_have_all_writes && await begin_failover && await find_successor; then
        printf '%s\n' "replicaof $SUCCESSOR $REPLICATION_PORT" 'client kill type normal' 'client unpause' | redis_at localhost >/dev/null
        echo "handed over to $SUCCESSOR"
    else
        echo "no hand-over within $HAND_OVER_SECONDS s"
    fi
fi
