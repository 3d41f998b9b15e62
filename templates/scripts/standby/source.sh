# What a source does about its other side. Its guards stop its writes only for the side that answers at standby.host.
# shellcheck shell=sh disable=SC2030,SC2031,SC2034,SC2153,SC3043

# watch_other_side: a job, so that a silent other side delays no repair. It leaves each change of this member to the guard's loop.
watch_other_side() {
    local pause calls='' shown=
    while :; do
        if is_standby || [ ! -s "$SIDE" ] || [ -e /data/conf/side-news ]; then sleep "$SHORT_REST"; continue; fi
        ADDRESS=$(own_address) CALLER=''
        if [ -e "$calls" ]; then read -r CALLER <"$calls"; rm -f "$calls"; fi
        read_orders
        ask_other_side "${CALLER:-any}"
        if is_standby || ! judge_sides || is_standby; then continue; fi
        if [ "$NEXT_SIDE" != "$(first_line "$SIDE")" ] || [ "${SIDE_ACTION% *}" = yield ]; then
            echo "$CALLER|$OTHER" >/data/conf/side-news
            wake_guard
            continue
        fi
        # The loop of the guard puts these fields into the title.
        if [ "$(source_fields)" != "$shown" ]; then
            shown=$(source_fields)
            wake_guard
        fi
        case $SIDE_ACTION in call) tell_other_side lives ;; wake) tell_other_side look ;; esac
        if notes other=writable && ! { [ "$SIDE_ACTION" = block ] && block_again; }; then raise_alert TWOSOURCES; fi
        if notes calm=yes; then pause=$CALM_REST; else pause=$SHORT_REST; fi
        if [ "$(own_fact state)" = master ]; then calls=/data/conf/side-caller; else calls=; fi
        # The master looks for its replicas too, and wakes them.
        if [ -z "$calls" ] && notes calm=yes; then pause=$((10 * CALM_REST)); fi
        await_change "$pause" "$calls"
    done
}

# block_again: an old source that does not stop itself is back, or has a new master. It may also just have become a standby, whose
# proxies lead back to this Redis. The stream of the blocked server shows that, and the block is then lifted at once.
block_again() {
    local last
    last=$(block_writes other_side) || return 1
    if [ "${last% *}" = "$(own_fact replid)" ]; then
        lift_block "$(own_fact needs)" "$(own_fact lag)" redis_at localhost
    else
        echo "$OTHER_HOST took writes beside this release, and refuses them from now on"
        disconnect_clients other_side
    fi
}

# give_way_to INDEX: this release becomes the standby, and that member of the other side is promoted.
give_way_to() {
    if ! is_undisputed; then
        echo "This release stays the source for now: a failover is under way, or fewer than $MAJORITY Sentinels name this master."
    elif yield_to "$1" || is_standby; then
        step_down
    else
        echo "This release stays the source for now: $OTHER_HOST has not confirmed the last write."
    fi
}

# is_undisputed: a master that the Sentinels do not confirm may be cut off from its successor.
is_undisputed() {
    local seen
    seen=$(LIMIT=1 survey)
    case $seen in *'failover member='*) return 1 ;; esac
    [ "$(echo "$seen" | agreed)" = "$ADDRESS" ]
}

# yield_to INDEX: a switchover, with the connections of a hand-over (act/connections.sh). This master becomes a replica before that member of
# the standby is promoted, so there are never two. Until the record is stored, a failure leaves this release the source.
yield_to() (
    trap '' PIPE
    STREAM=$(own_fact replid) ERRORS=$(field ready "$OTHER")
    LIMIT=$((FAR_LIMIT / 2)) open_connections exec_other || return
    # exec_other first dials a port that cannot be, and prints one line about that failure.
    from_successor read -r _ || return
    { to_successor greeting "$1" && from_successor read_reply >/dev/null; } || return
    # No client waits for a standby that has gone or is behind: the successor must listen for its ticket, and must have caught up once.
    case $(ask_successor pubsub numsub redisha:promote) in *,[1-9]) ;; *) return 1 ;; esac
    await_copy >/dev/null || return
    hold_clients ask_master
    # A record that is written makes this member a standby, even if the disk has not confirmed it.
    if ! last=$(stop_writes) || ! { store_side "$CHANGED_SIDE upto=$last" || is_standby; }; then
        if follows localhost "${NOBODY% *}"; then tell_redis replicaof no one; fi
        resume_writes
        return 1
    fi
    echo 1<>"$SIDE_NOTE"
    ask_master config set "$(standby_title)" >/dev/null
    for_replicas block_replica
    # The successor may take seconds. A replica that was elected meanwhile would get the clients, and refuse their writes.
    forbid_all_elections &
    ask_successor publish redisha:promote "$(field yields "$CHANGED_SIDE")" >/dev/null
    echo "This release has stepped down for $OTHER_HOST, which has all its writes"
    # Any earlier, the proxies of both sides would pass the clients to each other.
    if await_promotion; then
        echo forwards=yes 1<>"$SIDE_NOTE"
        ask_master config set "$(standby_title)" >/dev/null
    fi
    ask_master client unpause >/dev/null
    ask_master "$PROXY_NEWS" >/dev/null || true
)

# stop_writes: makes this master a replica of nobody once the successor has its last write, and prints the offset of that write.
stop_writes() {
    local last
    [ "$(ask_master client pause "${SWITCH_PAUSE}000" write)" = '"OK"' ] || return
    last=$(await_copy) || return
    ask_master client kill type normal >/dev/null
    # The proxies are about to end the successor's link, and it must not try again (stop_dialling).
    to_successor echo "replicaof $NOBODY"
    [ "$(ask_master replicaof "$NOBODY")" = '"OK"' ] || return
    from_successor read_reply >/dev/null || return
    # If the pause has ended too early, the successor must also get what was written since.
    if [ "$(own_offset)" = "$last" ]; then echo "$last"; else await_copy; fi
}

# own_offset: nothing if this Redis has left the stream that the successor copies.
own_offset() {
    replication_of_master | awk -F '[:\r]' -v id="$STREAM" '
        { value[$1] = $2 }
        END { if (value["master_replid"] == id) print value["master_repl_offset"] }'
}

# await_copy: prints the present offset of this Redis when the successor has it, and has rejected no further command.
await_copy() {
    local goal end
    goal=$(own_offset) end=$(($(date +%s) + SWITCH_PAUSE))
    [ -n "$goal" ] && await_offset "$goal" '' offset_of_standby "$end" && echo "$goal"
}

# offset_of_standby END: fails if the answer comes later than that, since the pause of the writes may be over.
offset_of_standby() {
    local reply
    reply=$(info_of_successor) && is_before "$1" && printf '%s\n' "$reply" | copied_offset "$STREAM" "$ERRORS"
}

# step_down: the next round makes Redis a replica of nobody, or ends it so that its files are set aside.
step_down() {
    if ! is_standby; then
        for_replicas block_replica
        rm -f "$SIDE_NOTE"
        store_side || return 1
    fi
    tell_members stepped-down
    forbid_all_elections
    forget_orders
    withdraw_offer
    echo "The other side is the source now, so this member becomes part of the standby"
}

# for_replicas FUNCTION: with the host of each. The Sentinels could promote one before its guard has stepped down too.
for_replicas() (
    for replica in $(echo "$SIDES" | pick member redis side=source state=replica); do
        LIMIT=1 "$1" "$(host_of "$(member_at "$replica")")" &
    done
    wait
)

block_replica() {
    block_writes redis_at "$1" >/dev/null || true
}

forbid_all_elections() {
    forbid_elections localhost
    for_replicas forbid_elections
}

# forbid_elections HOST
forbid_elections() {
    sentinel_at "$1" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null || true
}

# name_skipped_branch HISTORY: of a master that starts. A history leaves out a branch without writes, but the standby may have copied
# just that branch. So the name of the new branch gets the ending -after-ID-OFFSET: ID is the random end of the name of the skipped
# branch, and OFFSET is where the data stood in it. copy.awk reads both.
name_skipped_branch() {
    local skipped offset branch="${1%%,*}"
    skipped=$(echo "$FILES" | pick history record wrote=none whole=yes | sed 's/,.*//; s/-after-.*//; s/.*[-.]//')
    offset=$(echo "$FILES" | pick marks record)
    echo "$branch${skipped:+-after-$skipped-${offset%%:*}}${1#"$branch"}"
}
