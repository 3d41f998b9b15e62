# decide.sh in redisha's templates/scripts/decide has the comments.
# shellcheck shell=sh disable=SC2034,SC2153,SC3043


decide() {
    local question="question ask=$1 me=$ADDRESS" random line why=
    if [ "$1" = why ]; then why=yes; fi
    if [ "$1" = branch ]; then
        read -r random </proc/sys/kernel/random/uuid
        question="$question random=$random"
    fi
    shift
    {
        echo "$question"
        for line; do
            if [ -n "$line" ]; then echo "$line"; fi
        done
    } | awk -v members="$REPLICAS" -v patience="$PATIENCE" -v restores="$RESTORES" -v never_master="$NEVER_MASTER" \
        -v interval="$INTERVAL" -v first_history="$FIRST_HISTORY" -f "$SCRIPTS/position.awk" -f "$SCRIPTS/follow.awk" \
        -f "$SCRIPTS/observation.awk" -f "$SCRIPTS/copies.awk" -f "$SCRIPTS/start.awk" -f "$SCRIPTS/repair.awk" \
        -f "$SCRIPTS/election.awk" -f "$SCRIPTS/stop.awk" -f "$SCRIPTS/room.awk" -f "$SCRIPTS/record.awk" \
        -f "$SCRIPTS/disk.awk" -f "$SCRIPTS/member.awk" -f "$SCRIPTS/strangers.awk" ${why:+-f "$SCRIPTS/why.awk"}
}



consider() {
    local by_hand=
    SEEN=$(survey)
    note_troubles
    if [ -e /data/conf/master ]; then by_hand=by-hand; fi
    ACTION=$(decide "$1" "last times=$TIMES seconds=$(seconds_since_begin) action=$LAST" "$SEEN" "$by_hand")
    if [ "$ACTION" != "$LAST" ] && [ "$ACTION" != claim ]; then
        begin "$ACTION"
        decide why "last action=$ACTION" "$SEEN" "$by_hand" | tr '\t' '\n' | with_names >&2
    fi
    TIMES=$((TIMES + 1))
    # shellcheck disable=SC2086
    case $TIMES:$ACTION in
        30:failover) note_wait promotion ;;
        6:set-aside*) note_wait set-aside ;;
        6:wait*) note_wait ${ACTION#wait } ;;
    esac
}


note_troubles() {
    local new
    case $SEEN in *unheard* | *state=silent* | *state=foreign* | *full=yes*) ;; *) return 0 ;; esac
    new=$(echo "$SEEN" | TOLD=$TROUBLES awk -v limit="$LIMIT" -v own="$ADDRESS" '
        { member = substr($2, length("member=") + 1); text = "" }
        $NF == "full=yes" { text = "has reached maxclients, and refuses new connections. Look for a client that leaks them." }
        $1 == "unheard" || $NF == "state=silent" { text = "does not answer within " limit " s." }
        $NF == "state=silent" && member == own { text = text " Its disk may hang, or a command takes long." }
        $NF ~ /^is=/ { text = "is not there. Another server answers at its address, and the guard leaves it alone." }
        text == "" { next }
        { text = "The " ($1 == "redis" ? "Redis" : "Sentinel") " of " member " " text }
        !index(ENVIRON["TOLD"], text) { print text }')
    if [ -n "$new" ]; then say "$new" >&2; fi
    TROUBLES=$TROUBLES$new
}


wanted_state() {
    local facts="phase=$1 index=$INDEX policy=$POD_MANAGEMENT ${3-}"
    if is_read_only; then facts="$facts read_only=yes"; fi
    if [ -e /data/conf/unsynced ]; then facts="$facts unsynced=yes"; fi
    if is_diverged; then facts="$facts diverged=yes $(first_line "$COMPARED")"; fi

    case $1 in waiting | recovering | leaving) ;; *) facts="$facts $(observe_volume)" ;; esac
    decide wanted "own $facts" "last seconds=$(seconds_since_begin) action=$LAST" "$2"
}


FILES='' COPY='' DISPLACED=''

read_own_copy() {
    if [ -n "$JOIN_HOST" ] && join_is_pending "$(data_files)"; then
        FILES='' COPY=joins
    else
        FILES=$(observe_files)
        COPY=$(decide describe "$FILES")
    fi
}
