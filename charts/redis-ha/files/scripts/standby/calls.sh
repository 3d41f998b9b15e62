# calls.sh in redisha's templates/scripts/standby has the comments.
# shellcheck shell=sh disable=SC2034,SC2153,SC3043


CALLER=
LISTENER=


listen_for_calls() {
    local word
    while sleep 1; do
        LIMIT='' redis_at localhost subscribe redisha:sides | while read -r word; do
            case $word in
                look) true >/data/conf/side-woken ;;
                stepped-down) if ! is_standby; then true >>/data/conf/side-news && wake_guard; fi ;;
                from-[0-9] | from-[0-9][0-9]) echo "${word#from-}" >/data/conf/side-caller ;;
                lives) touch /data/conf/source-lives && tell_members lives-too ;;
                lives-too) touch /data/conf/source-lives ;;
            esac
        done
    done
}


listen_to_redis() {
    local pipes seconds="$1"
    shift
    pipes=$(make_pipes replies) || return

    exec 5<>"$pipes/replies"
    exec 6<"$pipes/replies"
    exec 5>"$pipes/replies"
    LIMIT=$seconds exec_redis localhost "$@" >&5 2>/dev/null 5>&- 6<&- &
    LISTENER=$!
    exec 5>&-
    rm -r "$pipes"
}


from_listener() {
    "$@" <&6
}

stop_listening() {
    exec 6<&-
    kill "$LISTENER" || true
    wait "$LISTENER" || true
} 2>/dev/null


read_orders() {
    read_standby_settings
    ORDERS="$OTHER_HOST $OTHER_PORT $OTHER_TLS $TAKE_OVER"
    if [ -e /data/conf/take-over ]; then ORDERS="$ORDERS touched"; fi
}


CALM_REST=30 SHORT_REST=2


AFTER_WRITE=7 AFTER_PING=24 PING_BYTES=14


await_change() {
    local role link offset orders="$ORDERS" first_link='' last_offset='' left=$AFTER_PING
    if ! listen_to_redis "$1" --csv -r -1 -i 0.5 role; then sleep 1; return; fi
    while read -r role <&6; do

        case $role in
            '"master",'*'"port=99999"'*) link=master-of-standby && offset=${role#*\"port=99999\",\"*\",\"} && offset=${offset%%\"*} ;;
            '"master",'*) link=master offset=0 left=$AFTER_PING ;;
            '"slave",'*'"connected",'*) link=${role%,*} offset=${role##*,} ;;
            *) link=none offset=0 ;;
        esac
        if [ -z "$first_link" ]; then first_link=$link last_offset=$offset; fi
        case $((offset - last_offset)) in
            0) left=$((left - 1)) ;;
            "$PING_BYTES") left=$AFTER_PING ;;
            *) left=$AFTER_WRITE ;;
        esac
        last_offset=$offset
        if [ "$link" != "$first_link" ] || [ $left = 0 ]; then break; fi
        if [ "$link" = none ] && [ "$1" -ge $CALM_REST ]; then break; fi
        read_orders
        if [ "$ORDERS" != "$orders" ] || [ -e /data/conf/side-woken ] || [ -e "${2-}" ]; then break; fi
    done
    stop_listening
    if [ "${first_link:-none}" = none ]; then sleep 0.3; fi
    if [ -e /data/conf/side-woken ]; then rm -f /data/conf/side-woken; fi
}
