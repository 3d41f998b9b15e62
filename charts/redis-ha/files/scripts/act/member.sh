# member.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


HELD=/data/conf/held-

LAST_PLACE=2147483647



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


first_settings() {
    local cell
    rm -f $HELD*
    for cell in $(wanted_state "$1" ''); do
        case $cell in
            promotable=no) : >${HELD}replica-priority && echo 'replica-priority 0' ;;
            stale-reads=no)

                if [ "${CUSTOM_COMMAND:-true}" = true ]; then continue; fi
                : >${HELD}replica-serve-stale-data && echo 'replica-serve-stale-data no'
                ;;
        esac
    done
}


hold() {
    if [ ! -e "$HELD$1" ]; then running_setting "$1" >"$HELD$1" || true; fi
    tell_redis config set "$1" "$2"
}


put_back() {
    if [ ! -e "$HELD$1" ]; then return 0; fi
    tell_redis config set "$1" "$(usual_value "$@")" && rm "$HELD$1"
}


usual_value() {
    if [ -e "$HELD$1" ]; then first_line "$HELD$1"; else running_setting "$1"; fi | grep . || configured_value "$@"
}


save_at_end() {
    if [ -z "$(running_setting save)" ]; then tell_redis config set save '900 1' || return; fi
    if ! running_setting shutdown-on-sigterm | grep -q force; then tell_redis config set appendonly no; fi
}


end_syncing() {
    local reply
    if skips_appended && { ! reply=$(redis_at localhost config set appendonly yes) || [ "$reply" != OK ]; }; then
        echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
        return 1
    fi
    rm /data/conf/unsynced
    reconcile recovering "$SEEN" || true
}


prepare_end() {
    local recorded=yes told=false
    if grep -qs ' behind=' /data/in-sync; then recorded=no; fi
    until reconcile ending "$(LIMIT=1 own_redis)" recorded=$recorded || [ $? != "$TRY_AGAIN" ] || ! is_before "$1"; do
        if ! $told; then echo "Redis is busy or does not answer. The guard waits for it, since it must take no more writes before it ends."; fi
        told=true
        sleep 0.1
    done
}
