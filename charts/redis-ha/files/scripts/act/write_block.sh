# write_block.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


BLOCKED=1000

UNREACHABLE=2000

RAISED=/data/conf/held-min-replicas-to-write


usual_replicas() {
    local numbers
    numbers=$(first_line "$RAISED")
    case " $numbers $BLOCKED $UNREACHABLE " in
        *" $1 "*) if [ -n "$numbers" ]; then echo "${numbers%% *}"; else configured_value min-replicas-to-write 0; fi ;;
        *) echo "$1" ;;
    esac
}



needed_replicas() {
    case $1:$3 in
        "$BLOCKED:unblock" | "$UNREACHABLE:allow") echo "$2" ;;
        "$BLOCKED":* | "$UNREACHABLE":* | *:allow | *:unblock) echo "$1" ;;
        *:refuse) echo $UNREACHABLE ;;
        *) echo $(($2 + $3)) ;;
    esac
}


set_needed_replicas() {
    local present usual wanted
    present=$(running_setting min-replicas-to-write)

    if [ -z "$present" ] && [ "$1" != refuse ]; then return "$TRY_AGAIN"; fi
    usual=$(usual_replicas "${present:-$UNREACHABLE}")
    wanted=$(needed_replicas "$present" "$usual" "$1")
    if [ "$wanted" != "$present" ]; then

        if [ "$wanted" != "$usual" ] && ! echo "$usual $present $wanted" >"$RAISED" && [ "$1" != refuse ]; then return 1; fi
        tell_redis config set min-replicas-to-write "$wanted" || return
        case $1 in [1-9]*) echo "Too few members are in sync, and outside replicas do not count: min-replicas-to-write is $wanted for now" ;; esac
    fi
    if [ "$wanted" = "$usual" ]; then rm -f "$RAISED"; fi
}


block_writes() {
    local replies
    replies=$(printf '%s\n' 'config set min-replicas-max-lag 10' "config set min-replicas-to-write $BLOCKED" 'info replication' | "$@") || true
    case $replies in OK?OK?*) echo "$replies" | master_position ;; *) return 1 ;; esac
}


lift_block() {
    local replicas="$1" lag="$2"
    shift 2
    [ "$(printf '%s\n' "config set min-replicas-max-lag $lag" "config set min-replicas-to-write $replicas" | "$@" | grep -cx OK)" = 2 ]
}


disconnect_clients() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' | "$@" >/dev/null || true
}
