# Makes this member what the table in decide/member.awk wants. Hand-overs, elections and restores also pause writes for a moment.
# shellcheck shell=sh disable=SC3043

# A file for each setting that the guard has changed. It has the value from before, or is empty for that of redis.conf.
HELD=/data/conf/held-
# The highest replica-priority that Redis accepts. Sentinel promotes the lowest.
LAST_PLACE=2147483647

# reconcile PHASE SURVEY [KEY=VALUE]: fails unless Redis has confirmed its part. That part ends at the first failure, so a member
# becomes promotable only when it would take writes. A dump is asked for in any case.
reconcile() {
    local row cell status
    row=$(wanted_state "$@") || return 1
    case $(echo "$2" | pick state "member=$ADDRESS") in
        master | replica | loading) status=0 ;;
        busy | silent) status=$TRY_AGAIN ;;
        *) status=1 ;;
    esac
    for cell in $row; do
        case $cell in
            started=yes | ready=yes) true >"/data/conf/${cell%=*}" ;;
            started=no | ready=no) rm -f "/data/conf/${cell%=*}" ;;
            dump=yes) save_at_end || status=$? ;;
            *) if [ "$status" = 0 ]; then apply_cell "$cell" || status=$?; fi ;;
        esac
    done
    return "$status"
}

apply_cell() {
    case $1 in
        # With a lag of 0, Redis would need no replicas.
        writable=no) hold min-replicas-max-lag 10 && set_needed_replicas refuse ;;
        writable=yes) if [ -e ${HELD}min-replicas-max-lag ]; then set_needed_replicas allow && put_back min-replicas-max-lag 10; fi ;;
        writable=paused) tell_redis client pause $((LIMIT * 1000)) write ;;
        promotable=no) hold replica-priority 0 ;;
        promotable=last) if [ "$(usual_value replica-priority 100)" != 0 ]; then hold replica-priority $LAST_PLACE; fi ;;
        promotable=yes) put_back replica-priority 100 ;;
        stale-reads=no) hold replica-serve-stale-data no ;;
        stale-reads=yes) put_back replica-serve-stale-data yes ;;
    esac
}

# first_settings PHASE: the same as lines of redis.conf, since Sentinel may find Redis before the guard does.
first_settings() {
    local cell
    rm -f $HELD*
    for cell in $(wanted_state "$1" ''); do
        case $cell in
            promotable=no) : >${HELD}replica-priority && echo 'replica-priority 0' ;;
            stale-reads=no)
                # A command of the user's may have it among its arguments, so only the running Redis knows what to put back.
                if [ "${CUSTOM_COMMAND:-true}" = true ]; then continue; fi
                : >${HELD}replica-serve-stale-data && echo 'replica-serve-stale-data no'
                ;;
        esac
    done
}

# hold NAME VALUE
hold() {
    if [ ! -e "$HELD$1" ]; then running_setting "$1" >"$HELD$1" || true; fi
    tell_redis config set "$1" "$2"
}

# put_back NAME DEFAULT: a setting that the guard does not hold is the user's to change.
put_back() {
    if [ ! -e "$HELD$1" ]; then return 0; fi
    tell_redis config set "$1" "$(usual_value "$@")" && rm "$HELD$1"
}

# usual_value NAME DEFAULT: what a setting is while the guard does not hold it.
usual_value() {
    if [ -e "$HELD$1" ]; then first_line "$HELD$1"; else running_setting "$1"; fi | grep . || configured_value "$@"
}

# save_at_end: Redis saves only if it has a rule. Redis 6 has no shutdown-on-sigterm, and would not end during a first rewrite.
save_at_end() {
    if [ -z "$(running_setting save)" ]; then tell_redis config set save '900 1' || return; fi
    if ! running_setting shutdown-on-sigterm | grep -q force; then tell_redis config set appendonly no; fi
}

# end_syncing: what Redis has in memory is this member's copy from now on. Fails while it does not append although it should.
end_syncing() {
    local reply
    if skips_appended && { ! reply=$(redis_at localhost config set appendonly yes) || [ "$reply" != OK ]; }; then
        echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
        return 1
    fi
    rm /data/conf/unsynced
    reconcile recovering "$SEEN" || true
}

# prepare_end END: a busy Redis could be promoted when it wakes up. At END the hooks give up, and it ends when it wakes up.
prepare_end() {
    local recorded=yes told=false
    if grep -qs ' behind=' /data/in-sync; then recorded=no; fi
    until reconcile ending "$(LIMIT=1 own_redis)" recorded=$recorded || [ $? != "$TRY_AGAIN" ] || ! is_before "$1"; do
        if ! $told; then echo "Redis is busy or does not answer. The guard waits for it, since it must take no more writes before it ends."; fi
        told=true
        sleep 0.1
    done
}
