# act.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


TRY_AGAIN=2


tell_redis() {
    case $(redis_at localhost "$@") in
        OK) ;;
        '' | BUSY* | LOADING*) return $TRY_AGAIN ;;
        *) return 1 ;;
    esac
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


raise_alert() {
    redis_at localhost eval "return redis.error_reply('$1 see redisha status')" 0 >/dev/null || true
}
