# sentinel_conf.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC3043


sentinel_config() {
    local master="$1" masters_name name peer id other=0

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



unused_epoch() {
    local now
    now=$(date +%s)
    echo $((now > $1 ? now : now + $1))
}

next_epoch() {
    echo $(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
}



remembered() {
    local epoch=0 name master=
    if [ -s /data/last-master ] && read -r epoch name </data/last-master; then
        master=$(last_address "${name%%.*}$DOMAIN")
        if [ -z "$master" ]; then epoch=$(unused_epoch "$epoch"); fi
    fi
    if [ -z "$master" ]; then master=$(await_address "$(name_of 0)") || return; fi
    echo "$master $epoch"
}



without_quorum() {
    sed "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/"
}

has_quorum() {
    ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf
}
