# What the guard does to the Redis of its member, and what it tells the other guards.
# shellcheck shell=sh disable=SC3043




ask_failover() {
    local name member reply
    for name in $MEMBERS; do
        member=$(known_address "$name")
        member=${member:-$name}
        case $1 in *"failover member=$member "*) continue ;; *"vote member=$member "*) ;; *) continue ;; esac
        if [ "$member" = "${2-}" ]; then continue; fi
        reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
        say "asked the Sentinel of $member for a failover: $reply"
        case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
    done
    return 1
}


change_role() {
    local reply
    reply=$(set_master localhost "$@")
    echo "told Redis 'replicaof $*': $reply" >&2
    case $reply in OK*) ;; *) return 1 ;; esac
    reconnect_clients localhost
}



set_master() {
    printf '%s\n' 'client kill type normal' "replicaof $2 $3" | redis_at "$1" --csv | sed -n '2{s/"//g;p;}'
}


reconnect_clients() {
    # shellcheck disable=SC2086
    { printf 'client kill type %s\n' ${2:-normal pubsub}; printf '%s\n' 'client unpause' 'config rewrite'; } |
        redis_at "$1" >/dev/null || true
}


PAUSE=15000

pause_writes() {
    case $(redis_at localhost client pause "$PAUSE" write) in
        OK) ;;

        BUSY*) redis_at localhost -r 200 -i 0.005 client pause "$PAUSE" write | grep -qx OK ;;
        *) false ;;
    esac
}

resume_writes() {
    redis_at localhost client unpause >/dev/null || true
}


OFFERED='' OFFER_PROCESS='' CLAIM_PROCESS=''


offer() {
    if [ "$1" = "$OFFERED" ] && kill -0 "$OFFER_PROCESS" 2>/dev/null; then return 0; fi
    withdraw_offer
    if [ "$1" = joins ]; then
        keep_saying offer client setname joins
    else

        keep_saying offer client setname copy:"$(echo "${1#rank=}" | tr ' ' /)"
    fi
    OFFER_PROCESS=$! OFFERED=$1
}

withdraw_offer() {
    if [ -n "$OFFER_PROCESS" ]; then kill "$OFFER_PROCESS" 2>/dev/null || true; forget_process offer; fi
    OFFER_PROCESS='' OFFERED=''
}


claim() {
    keep_saying claim client setname claim
    CLAIM_PROCESS=$!
}

withdraw_claim() {
    if [ -n "$CLAIM_PROCESS" ]; then kill "$CLAIM_PROCESS" 2>/dev/null || true; forget_process claim; fi
    CLAIM_PROCESS=
}


keep_saying() {
    local _ process="$1"
    shift
    (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
    note_process "$process"
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if sentinel_at localhost client list | grep -qF " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
        sleep 0.05
    done
}


restart_redis() {
    local how=
    case $1 in
        history) echo "The master has another history than this member, so Redis restarts and the two are compared" ;;
        *) echo "No member that runs can be promoted, so Redis restarts" ;;
    esac
    case $(wanted_state restarting "$(own_redis)") in *dump=no*) how=nosave ;; esac
    rm -f /data/conf/starts
    redis_at localhost shutdown $how >/dev/null || true
}
