# How a member changes sides. The record is stored before Redis takes a write, and before it copies the other side.
# shellcheck shell=sh disable=SC2034,SC2153,SC3043

# block_commands: a master refuses writes after them, since it never has so many replicas.
block_commands() {
    printf '%s\n' 'config set min-replicas-max-lag 10' 'config set min-replicas-to-write 1000'
}

is_blocked() {
    [ "$(own_fact needs)" = 1000 ]
}

# block_other_side: prints 'STREAM OFFSET' of its last write.
block_other_side() {
    { block_commands; echo 'info replication'; } | other_side |
        awk -F '[:\r]' '
            $0 == "OK" { done++ }
            { value[$1] = $2 }
            END { if (done == 2 && value["role"] == "master") print value["master_replid"], value["master_repl_offset"] }' | grep .
}

# block_again: the other side has restarted or has a new master. It may also just have become the standby, which leads back to this Redis.
block_again() {
    local last
    last=$(block_other_side) || return 1
    if [ "${last% *}" = "$(own_fact replid)" ]; then
        tell_redis config set min-replicas-to-write "$(own_fact needs)"
    else
        echo "$OTHER_HOST took writes beside this release, and refuses them from now on"
        disconnect_other_side
    fi
}

# disconnect_other_side: its clients connect again, and its guard wakes up.
disconnect_other_side() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' | other_side >/dev/null || true
}

# switch_sides: the source answers, so this member takes over only with its last write. A later round tries again.
switch_sides() {
    local lag reply
    name_successor || return 1
    lag=$(other_side config get min-replicas-max-lag | grep -xE '[0-9]+') || return 1
    if ! get_last_write; then
        reply=$(other_side config set min-replicas-to-write "$(echo "$SIDES" | pick needs other)") || true
        other_side config set min-replicas-max-lag "$lag" >/dev/null || true
        echo "The take-over waits: $OTHER_HOST did not block its writes, or the last one did not arrive. Lifting the block: ${reply:-no answer}"
        return 1
    fi
    become_master || return 1
    echo "This member has taken over from $OTHER_HOST with all its writes"
    disconnect_other_side
}

get_last_write() {
    local last end
    last=$(block_other_side) || return 1
    end=$(($(date +%s) + PATIENCE))
    until has_reached "${last% *}" "${last#* }"; do
        if ! is_before "$end" || [ "$(link_state)" != connected ]; then return 1; fi
    done
}

# has_reached STREAM OFFSET
has_reached() {
    redis_at localhost info replication | awk -F '[:\r]' -v id="$1" -v goal="$2" '
        { value[$1] = $2 }
        END { exit value["master_replid"] != id || value["master_repl_offset"] - goal < 0 }'
}

take_over_alone() {
    name_successor && become_master && echo "This member has taken over without the source, whose last writes it may lack"
}

# name_successor: the Sentinels take a master that has long been a replica for dead, until they hear of a new one. So another member is named first.
name_successor() {
    local senders master epoch
    senders=$(find_senders "$SIDES")
    for master in "$(echo "$SIDES" | pick member vote | grep -vxF "$ADDRESS" | head -n 1)" "$ADDRESS"; do
        epoch=$(next_epoch)
        go_ahead | tell_sentinels "$senders" "$epoch" "$master" "$epoch" >/dev/null
    done
    if [ "$(named_here)" != "$ADDRESS" ]; then name_master "$ADDRESS" "$(next_epoch)"; fi
}

# become_master: of a new data set.
become_master() {
    store_side || return 1
    accept_divergence
    leave_standby "$(decide branch "offer member=$ADDRESS rank=0:0:0 keys=yes")" 'no one'
    remember || true
}

# join_successor ADDRESS
join_successor() {
    echo files >/data/conf/unsynced
    store_side || return 1
    leave_standby "$(echo "$SIDES" | pick history redis "member=$1")" "$1 $REPLICATION_PORT"
    say "This member follows $1, which has taken over"
}

# leave_standby HISTORY MASTER: Redis becomes an ordinary member. The other guards look when its role changes, so its title comes first.
leave_standby() {
    forget_orders
    if is_blocked; then lift_block; fi
    if can_gate; then echo closed >"$GATE"; fi
    note_history "$1" || true
    forget_record "$(date +%s)" || true
    keep_users || true
    {
        own_settings | sed 's/^/config set /'
        printf '%s\n' ${TLS_CERT:+"config set tls-replication $(next_setting tls-replication no)"} "replicaof $NOBODY" "replicaof $2"
    } | redis_at localhost >/dev/null || true
}

forget_orders() {
    rm -f /data/conf/take-over /data/conf/accept-source /data/conf/waiting "$SIDE_NOTE"
}

# step_down: the next round makes Redis a replica of nobody, or ends it so that its files are set aside.
step_down() {
    local replicas
    replicas=$(echo "$SIDES" | pick member redis side=source state=replica)
    # shellcheck disable=SC2086
    if [ -n "$replicas" ]; then for_each block_replica $replicas; fi
    forget_orders
    store_side || return 1
    forget_divergence
    withdraw_offer
    echo "The other side has taken over, so this member becomes part of the standby"
}

# block_replica ADDRESS: the Sentinels could promote it before its guard has stepped down too. This also wakes that guard.
block_replica() {
    local host
    host=$(host_of "$(member_at "$1")")
    { block_commands; echo 'client kill type pubsub'; } | redis_at "$host" >/dev/null || true
    forbid_elections "$host"
}

# forbid_elections HOST
forbid_elections() {
    sentinel_at "$1" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null || true
}

# lift_block: of this Redis, from the time when it was part of the source.
lift_block() {
    tell_redis config set min-replicas-max-lag "$(next_setting min-replicas-max-lag "$(next_setting min-slaves-max-lag 10)")"
    tell_redis config set min-replicas-to-write "$(next_setting min-replicas-to-write "$(next_setting min-slaves-to-write 0)")"
}

# end_redis: its container starts again.
end_redis() {
    rm -f /data/conf/starts
    case $(wanted_state restarting "$(own_redis)") in
        *dump=no*) redis_at localhost shutdown nosave ;;
        *) redis_at localhost shutdown save ;;
    esac | if grep -q ERR; then note_wait set-aside && sleep "$LIMIT"; fi
}
