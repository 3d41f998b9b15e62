# Single orders to a running Redis.
# shellcheck shell=sh disable=SC3043

# The exit code if Redis is busy or does not answer, so that another try may succeed.
TRY_AGAIN=2

# tell_redis COMMAND...: fails unless the Redis of this member answers OK.
tell_redis() {
    case $(redis_at localhost "$@") in
        OK) ;;
        '' | BUSY* | LOADING*) return $TRY_AGAIN ;;
        *) return 1 ;;
    esac
}

# change_role ADDRESS PORT, change_role no one: as Sentinel does it: the role outlives a restart, and clients reconnect.
change_role() {
    local reply
    reply=$(set_master localhost "$@")
    echo "told Redis 'replicaof $*': $reply" >&2
    case $reply in OK*) ;; *) return 1 ;; esac
    reconnect_clients localhost
}

# set_master HOST ADDRESS PORT, set_master HOST no one: prints the reply. Clients are closed first, since they connect again after
# that, but many end after UNBLOCKED or READONLY. A Redis at maxmemory would refuse a transaction.
set_master() {
    printf '%s\n' 'client kill type normal' "replicaof $2 $3" | redis_at "$1" --csv | sed -n '2{s/"//g;p;}'
}

# reconnect_clients HOST [TYPES]: of a Redis whose role has changed.
reconnect_clients() {
    # shellcheck disable=SC2086
    { printf 'client kill type %s\n' ${2:-normal pubsub}; printf '%s\n' 'client unpause' 'config rewrite'; } |
        redis_at "$1" >/dev/null || true
}

# Milliseconds. A pause is renewed while it is needed, so that a guard that dies leaves no master paused for ever.
PAUSE=15000

pause_writes() {
    case $(redis_at localhost client pause "$PAUSE" write) in
        OK) ;;
        # Clients can write from the moment at which the script ends.
        BUSY*) redis_at localhost -r 200 -i 0.005 client pause "$PAUSE" write | grep -qx OK ;;
        *) false ;;
    esac
}

resume_writes() {
    redis_at localhost client unpause >/dev/null || true
}

# restart_redis history|promotion: its container starts again, and the guard then offers what is on the disk.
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

# raise_alert WORD: the exporter sees only Redis, which counts errors by their first word.
raise_alert() {
    redis_at localhost eval "return redis.error_reply('$1 see redisha status')" 0 >/dev/null || true
}
