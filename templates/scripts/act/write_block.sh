# How a server is kept from taking writes: it asks for more replicas than anybody has. ASK... sends standard input to that server.
# shellcheck shell=sh disable=SC3043

# The block of a move or of the other side of a pair, which only they lift.
BLOCKED=1000
# What the guard sets while its own Redis ends. A move must not take that for its own block.
UNREACHABLE=2000
# While the guard has raised min-replicas-to-write of its own Redis: the usual number, and then the numbers that it has set.
RAISED=/data/conf/held-min-replicas-to-write

# usual_replicas PRESENT: min-replicas-to-write without any raise or block. A number that the guard has not set is the user's.
usual_replicas() {
    local numbers
    numbers=$(first_line "$RAISED")
    case " $numbers $BLOCKED $UNREACHABLE " in
        *" $1 "*) if [ -n "$numbers" ]; then echo "${numbers%% *}"; else configured_value min-replicas-to-write 0; fi ;;
        *) echo "$1" ;;
    esac
}

# needed_replicas PRESENT USUAL CHANGE: the min-replicas-to-write that this Redis is to have. The change is 'refuse' before Redis ends,
# 'allow' if it goes on after all, 'unblock', or the number of outside replicas that must not count.
needed_replicas() {
    case $1:$3 in
        "$BLOCKED:unblock" | "$UNREACHABLE:allow") echo "$2" ;;
        "$BLOCKED":* | "$UNREACHABLE":* | *:allow | *:unblock) echo "$1" ;;
        *:refuse) echo $UNREACHABLE ;;
        *) echo $(($2 + $3)) ;;
    esac
}

# set_needed_replicas CHANGE: see needed_replicas. It fails as tell_redis does.
set_needed_replicas() {
    local present usual wanted
    present=$(running_setting min-replicas-to-write)
    # Without an answer, only a refusal is safe to set.
    if [ -z "$present" ] && [ "$1" != refuse ]; then return "$TRY_AGAIN"; fi
    usual=$(usual_replicas "${present:-$UNREACHABLE}")
    wanted=$(needed_replicas "$present" "$usual" "$1")
    if [ "$wanted" != "$present" ]; then
        # On a full disk, a raise that is not noted would pass for the user's.
        if [ "$wanted" != "$usual" ] && ! echo "$usual $present $wanted" >"$RAISED" && [ "$1" != refuse ]; then return 1; fi
        tell_redis config set min-replicas-to-write "$wanted" || return
        case $1 in [1-9]*) echo "Too few members are in sync, and outside replicas do not count: min-replicas-to-write is $wanted for now" ;; esac
    fi
    if [ "$wanted" = "$usual" ]; then rm -f "$RAISED"; fi
}

# block_writes ASK...: prints 'STREAM OFFSET' of its last write. With a lag of 0, Redis would need no replicas.
block_writes() {
    local replies
    replies=$(printf '%s\n' 'config set min-replicas-max-lag 10' "config set min-replicas-to-write $BLOCKED" 'info replication' | "$@") || true
    case $replies in OK?OK?*) echo "$replies" | master_position ;; *) return 1 ;; esac
}

# lift_block REPLICAS LAG ASK...: with the settings from before the block. If that number was a raise, the guard there still knows it.
lift_block() {
    local replicas="$1" lag="$2"
    shift 2
    [ "$(printf '%s\n' "config set min-replicas-max-lag $lag" "config set min-replicas-to-write $replicas" | "$@" | grep -cx OK)" = 2 ]
}

# disconnect_clients ASK...: they connect again, and find the successor.
disconnect_clients() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' | "$@" >/dev/null || true
}
