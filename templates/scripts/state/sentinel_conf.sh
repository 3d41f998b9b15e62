# What the guard writes into sentinel.conf and reads there: the members, the master, the epochs and the quorum.
# shellcheck shell=sh disable=SC3043

# sentinel_config MASTER EPOCH [COUNTER]: Sentinel knows all members from the start. The group comes first, since other lines refer to it.
sentinel_config() {
    local master="$1" masters_name name peer id other=0
    # The master may have got a new address since it was chosen.
    masters_name=$(member_at "$master")
    echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$INDEX=//p")"
    echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
    server_config sentinel
    door_config
    echo "sentinel announce-ip $ADDRESS"
    echo "sentinel announce-port $PEER_PORT"
    echo "sentinel config-epoch $GROUP $2"
    echo "sentinel leader-epoch $GROUP $2"
    echo "sentinel current-epoch ${3:-$(unused_epoch "$2")}"
    for name in $MEMBERS; do
        peer=$(last_address "$name")
        id=$(env | sed -n "s/^SENTINEL_ID_$other=//p")
        other=$((other + 1))
        if [ -z "$peer" ] || is_taken "$name"; then continue; fi
        if [ "$peer" != "$master" ] && [ "$name" != "$masters_name" ]; then echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"; fi
        if [ "$name" != "$OWN" ] && [ -n "$id" ]; then echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"; fi
    done
}

# unused_epoch EPOCH: a member that is away may know of later failovers, so Sentinel counts on from the time of day. A clock that
# is behind still gives a number that is higher, and another one at each start.
unused_epoch() {
    local now
    now=$(date +%s)
    echo $((now > $1 ? now : now + $1))
}

next_epoch() {
    echo $(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
}

# remembered: 'MASTER EPOCH' from the volume. A new release begins with the first member. That also replaces a master that
# was scaled away, which counts as a failover.
remembered() {
    local epoch=0 name master=
    if [ -s /data/last-master ] && read -r epoch name </data/last-master; then
        master=$(last_address "${name%%.*}$DOMAIN")
        if [ -z "$master" ]; then epoch=$(unused_epoch "$epoch"); fi
    fi
    if [ -z "$master" ]; then master=$(await_address "$(name_of 0)") || return; fi
    echo "$master $epoch"
}

# without_quorum: edits a configuration on standard input. Before any Redis runs an election can only fail, and after that
# Sentinel replaces no master for twice failover-timeout. So it gets a quorum that cannot be reached, until allow_elections.
without_quorum() {
    sed "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/"
}

has_quorum() {
    ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf
}
