#!/bin/sh
# adopted_restart.sh in redisha's templates/scripts/adopted has the comments.

# shellcheck source=/dev/null disable=SC3043
set -eu
export SCRIPTS=/health
. /health/redisha.sh
CONF=/data/conf/redis.conf ROUNDS=0


has_successor() {
    local name
    for name in $MEMBERS; do
        if [ "$name" != "$OWN" ]; then redis_at "$name" info replication || true; fi
    done | awk -F '[:\r]' '
        $1 == "role" { has_copied = 1; found += $2 == "master" }
        $1 == "master_link_down_since_seconds" { has_copied = $2 != -1 }
        $1 == "slave_priority" { found += has_copied && $2 > 0 }
        END { exit !found }'
}


running_master() {
    local name named
    for name in $MEMBERS; do
        named=$(sentinel_at "$(host_of "$name")" sentinel get-master-addr-by-name "$GROUP" | head -n 1)
        if [ -n "$named" ] && [ "$(redis_at "$named" role | head -n 1)" = master ]; then
            echo "$named"
            return 0
        fi
    done
    return 1
}



is_irreplaceable() {
    [ $(((ROUNDS += 1) % 15)) = 0 ] && [ "$(sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1)" = "$(own_address)" ] &&
        sentinel_at localhost sentinel failover "$GROUP" | grep -q NOGOODSLAVE
}

if grep -qE '^(replicaof|slaveof) ' $CONF; then exit 0; fi
while has_successor && ! is_irreplaceable; do
    if master=$(running_master); then
        echo "Redis was the master, and starts as a replica of $master."
        printf '\n%s\n' "replicaof $master $REPLICATION_PORT" >>$CONF
        exit 0
    fi
    echo "Redis was the master, and waits until a replica has taken over."
    sleep 2
done
