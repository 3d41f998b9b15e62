# What the Sentinel of this member knows: its configuration, its quorum, the members and their addresses.
# shellcheck shell=sh disable=SC3043


sentinel_config() {
    local master="$1" name peer id other=0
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
        if [ "$peer" != "$master" ]; then echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"; fi
        if [ "$name" != "$OWN" ] && [ -n "$id" ]; then echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"; fi
    done
}



unused_epoch() {
    local now
    now=$(date +%s)
    echo $((now > $1 ? now : now + $1))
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


allow_elections() {
    if has_quorum; then return 0; fi
    if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi

    if [ -n "${SIDE-}" ] && [ "$(running_setting min-replicas-to-write)" = "${BLOCKED?}" ]; then return 1; fi
    if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
    if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
    [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
}


watch_addresses() {
    local before
    while :; do
        if [ -e /data/conf/ready ]; then sleep "$INTERVAL"; else sleep 2; fi
        before=$(first_line /data/conf/addresses)
        note_addresses address_of
        if [ "$(first_line /data/conf/addresses)" != "$before" ]; then wake_guard; fi
    done
}


present() {
    last_address "$(member_at "$1")" "$1"
}



follow_addresses() {
    local view named master followed
    if [ ! -e /data/conf/moved ]; then return 0; fi
    ADDRESS=$(own_address)
    followed=$(survey_redis "$OWN" "$ADDRESS" | pick follows)
    if [ "$(present "$followed")" != "$followed" ]; then
        redis_at localhost replicaof "$(present "$followed")" "$REPLICATION_PORT" >/dev/null || true
    fi
    view=$(survey_sentinel "$OWN" "$ADDRESS" ping)
    case $view in *"failover "*) return ;; vote*) ;; *) return ;; esac
    named=$(echo "$view" | pick names vote)
    master=$(present "$named")

    if [ "$master" = "$named" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi

    echo followed >/data/conf/moved
    echo "An announce Service has a new address; Sentinel restarts with $master as the master"
    name_master "$master" "$(echo "$view" | pick epoch vote)"
}


name_master() {
    sentinel_config "$1" "$2" | if has_quorum; then cat; else without_quorum; fi | restart_sentinel
}

give_way() {
    # shellcheck disable=SC2086
    name_master ${ACTION#give-way }
}


restart_sentinel() {

    cat >/data/conf/sentinel.conf.next || return 0
    cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    sentinel_at localhost shutdown >/dev/null || true
    mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
}


GROUP_LINE=$(grep -so '^sentinel client-reconfig-script ' /data/conf/sentinel.conf || echo "sentinel monitor $GROUP ")


keep_group() {
    local pair
    if grep -q "^$GROUP_LINE" /data/conf/sentinel.conf; then return 0; fi
    pair=$(remembered) || return 0
    echo "The group $GROUP was removed from Sentinel, so Sentinel restarts with it"
    sentinel_config "${pair% *}" "${pair#* }" | without_quorum | restart_sentinel
}


CALM_SINCE=0 USED_BEFORE='' CALM_FOR=10




calm_sentinel() {
    local now used most=$((${SENTINEL_MILLICORES:-0} * 4 / 5))
    now=$(date +%s)
    if [ $((now - CALM_SINCE)) -lt "$CALM_FOR" ]; then return 0; fi
    if [ "$most" -eq 0 ] || [ "$most" -gt 500 ]; then most=500; fi
    used=$(sentinel_at localhost info cpu | awk -F: '/^used_cpu_(sys|user):/ { sub(/\r/, ""); sum += $2 } END { if (NR) printf "%.0f", 1000 * sum }')
    if [ -z "$USED_BEFORE" ] || [ $((used - USED_BEFORE)) -le $((most * (now - CALM_SINCE))) ]; then
        CALM_FOR=10
    elif sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
        echo "Sentinel used $((used - USED_BEFORE)) ms of processor time in $((now - CALM_SINCE)) s; it gets new connections"
        sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
        CALM_FOR=$((2 * CALM_FOR))
    fi
    CALM_SINCE=$now USED_BEFORE=$used
}
