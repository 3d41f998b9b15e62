# What the Sentinel of this member knows: its configuration, its quorum, the members and their addresses.
# shellcheck shell=sh disable=SC3043

# sentinel_config MASTER EPOCH [COUNTER]: Sentinel knows all members from the start. The group comes first, since other lines refer to it.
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

# unused_epoch EPOCH: a member that is away may know of later failovers, so Sentinel counts on from the time of day. A clock that
# is behind still gives a number that is higher, and another one at each start.
unused_epoch() {
    local now
    now=$(date +%s)
    echo $((now > $1 ? now : now + $1))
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

# allow_elections: fails until Sentinel has found the master, and while that claims its role for a start or a restore.
allow_elections() {
    if has_quorum; then return 0; fi
    if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi
    # The master has stepped down for a standby, and this member is about to.
    if [ -n "${SIDE-}" ] && [ "$(running_setting min-replicas-to-write)" = "${BLOCKED?}" ]; then return 1; fi
    if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
    if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
    [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
}

# watch_addresses: the job that asks DNS, so that nothing else waits for it.
watch_addresses() {
    local before
    while :; do
        if [ -e /data/conf/ready ]; then sleep "$INTERVAL"; else sleep 2; fi
        before=$(first_line /data/conf/addresses)
        note_addresses address_of
        if [ "$(first_line /data/conf/addresses)" != "$before" ]; then wake_guard; fi
    done
}

# present ADDRESS: the address that the member has now which once had this one.
present() {
    last_address "$(member_at "$1")" "$1"
}

# follow_addresses: an announce Service that is created again has a new address. Redis and Sentinel would live on their open
# connections until the first restart. No command changes the addresses that Sentinel knows, so its container restarts.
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
    # A Sentinel that was slower may have spread an old address with a failover.
    if [ "$master" = "$named" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi
    # First, so that an address that changes from now on is followed in the next round.
    echo followed >/data/conf/moved
    echo "An announce Service has a new address; Sentinel restarts with $master as the master"
    name_master "$master" "$(echo "$view" | pick epoch vote)"
}

# name_master MASTER EPOCH: no command does this. Sentinel tells the others if the number is higher than theirs.
name_master() {
    sentinel_config "$1" "$2" | if has_quorum; then cat; else without_quorum; fi | restart_sentinel
}

give_way() {
    # shellcheck disable=SC2086
    name_master ${ACTION#give-way }
}

# restart_sentinel: with the configuration on standard input. It is written twice, since Sentinel may write the file before it ends.
restart_sentinel() {
    # On a full disk, the next round tries again.
    cat >/data/conf/sentinel.conf.next || return 0
    cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    sentinel_at localhost shutdown >/dev/null || true
    mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
}

# No command sets this script, so a group without it was removed and added by hand, and lacks its other settings too.
GROUP_LINE=$(grep -so '^sentinel client-reconfig-script ' /data/conf/sentinel.conf || echo "sentinel monitor $GROUP ")

# keep_group: after SENTINEL REMOVE, Sentinel begins as in a new pod. The others tell it of any later failover.
keep_group() {
    local pair
    if grep -q "^$GROUP_LINE" /data/conf/sentinel.conf; then return 0; fi
    pair=$(remembered) || return 0
    echo "The group $GROUP was removed from Sentinel, so Sentinel restarts with it"
    sentinel_config "${pair% *}" "${pair#* }" | without_quorum | restart_sentinel
}

# When calm_sentinel last looked, the milliseconds of processor time that Sentinel had used by then, and the seconds to the next look.
CALM_SINCE=0 USED_BEFORE='' CALM_FOR=10

# calm_sentinel: Sentinel may use a whole processor, or all that its limit allows, once the Service of a member had no endpoints for
# a moment (redis/redis#9956). New connections end that. It forgets the other members then and finds them through the master, so it
# keeps them while there is none. Many clients give the same sign, so each try that does not help doubles the time to the next.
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
