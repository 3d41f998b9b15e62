# switch.sh in redisha's templates/scripts/standby has the comments.
# shellcheck shell=sh disable=SC2034,SC2153,SC3043



ask_source() {
    local line ticket
    ticket=$(field ticket "$NEXT_SIDE")
    { store_side && name_successor && listen_to_redis $((2 * FAR_LIMIT)) subscribe redisha:promote; } || return
    say_side
    echo "config set $(standby_title "ready=$(judged_errors)")" | redis_at localhost >/dev/null || true
    tell_members look
    tell_other_side "from-$INDEX" &
    while from_listener read -r line && [ "$line" != "$ticket" ]; do :; done
    stop_listening
    if [ "$line" = "$ticket" ]; then become_master "with all writes of $OTHER_HOST"; else keep_copying; fi
}


judged_errors() {
    local compared
    compared=$(first_line "$COMPARED")
    case $compared in "able=$(own_fact replid) "*) echo any ;; able=*) echo "${compared##*=}" ;; *) echo 0 ;; esac
}



copied_offset() {
    awk -F '[:\r]' -v id="$1" -v errors="$2" '
        { value[$1] = $2 }
        END {
            has_rejected = errors != "any" && value["unexpected_error_replies"] - errors > 0
            if (value["role"] == "slave" && value["master_replid"] == id && !has_rejected) print value["slave_repl_offset"]
        }'
}


block_source() {
    { store_side && name_successor; } || return

    if ! await_position "$(printf '%s\n' "client pause ${SWITCH_PAUSE}000 write" 'info replication' | other_side | master_position)" ||
        ! await_position "$(block_writes other_side)"; then
        echo "No switchover: $OTHER_HOST did not stop its writes, or the last one did not arrive"
        unblock_source
        keep_copying

        nap "$PATIENCE"
        return
    fi
    become_master "with all writes of $OTHER_HOST" && disconnect_clients other_side
}


await_position() {
    local end errors
    end=$(($(date +%s) + SWITCH_PAUSE)) errors=$(judged_errors)
    if [ -z "$1" ]; then return 1; fi
    await_offset "${1#* }" "$end" offset_here "${1% *}" "$errors"
}


offset_here() {
    redis_at localhost info | copied_offset "$@"
}



name_successor() {
    local senders master epoch
    senders=$(find_senders "$SIDES")
    for master in "$(echo "$SIDES" | pick member vote | grep -vxF "$ADDRESS" | head -n 1)" "$ADDRESS"; do
        epoch=$(next_epoch)
        go_ahead | tell_sentinels "$senders" "$epoch" "$master" "$epoch" >/dev/null
    done
    if [ "$(named_here)" != "$ADDRESS" ]; then name_master "$ADDRESS" "$(next_epoch)"; fi
}


become_master() {
    local history followers forwarding
    history=$(decide branch "offer member=$ADDRESS rank=0:0:0 keys=yes diverged=$(field diverged "$NOTE")")
    followers=$(echo "$SIDES" | pick member redis side=standby link=up "follows=$ADDRESS:$REPLICATION_PORT")
    forwarding=$(echo "$SIDES" | pick member redis side=standby forwards=yes)
    # shellcheck disable=SC2086
    if [ -n "$forwarding" ]; then for_each stop_forwarding $forwarding; fi
    accept_divergence
    leave_standby "$CHANGED_SIDE" "$history" 'no one' || return
    # shellcheck disable=SC2086
    if [ -n "$followers" ]; then for_each link_follower $followers; fi
    echo "This member is promoted $1"
    remember || true
    tell_members look
}



stop_forwarding() {

    if [ "$1" = "$ADDRESS" ]; then return 0; fi
    LIMIT=1 redis_at "$1" config get proc-title-template </dev/null |
        sed -n 's/\(.*\) forwards=yes\(.*\)/config set proc-title-template "\1\2"/p' | LIMIT=1 redis_at "$1" >/dev/null || true
}


link_follower() {
    { gate_login | grep '^masteruser' | sed 's/^/config set /'; echo "config set replica-announce-ip $1"; follow_now "$ADDRESS $REPLICATION_PORT"; } |
        LIMIT=1 redis_at "$1" >/dev/null || true
}


join_successor() {
    local master="$1 $REPLICATION_PORT"
    if redis_at "$1" info replication | grep -qF ":ip=$ADDRESS,"; then master=; else begin_resync; fi
    echo files >/data/conf/unsynced
    LEFT_SOURCE=yes
    leave_standby "$NEXT_SIDE" "$(echo "$SIDES" | pick history redis "member=$1")" "$master" && say "This member follows $1, which was promoted"
}



leave_standby() {
    if can_gate; then echo closed >"$GATE"; fi
    note_history "$2" || true
    store_side "$1" || return
    unblock_own
    {
        gate_users | sed 's/^/acl setuser /'
        own_settings | sed 's/^/config set /'
        if [ -n "$TLS_CERT" ]; then echo "config set tls-replication $(next_setting tls-replication no)"; fi
        if [ -n "$3" ]; then follow_now "$3"; fi
        echo "$PROXY_NEWS"
    } | LIMIT='' redis_at localhost >/dev/null || true
    forget_record "$(date +%s)" || true
    forget_orders "$SIDE_NOTE"
}


forget_orders() {
    rm -f /data/conf/take-over /data/conf/accept-source /data/conf/source-lives /data/conf/side-caller /data/conf/waiting "$@"
    SAID=
}


end_redis() {
    rm -f /data/conf/starts
    case $(wanted_state restarting "$(own_redis)") in
        *dump=no*) redis_at localhost shutdown nosave ;;
        *) redis_at localhost shutdown save ;;
    esac | if grep -q ERR; then note_wait set-aside && sleep "$LIMIT"; fi
}
