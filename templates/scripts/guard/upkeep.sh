# What the Sentinel of this member knows: its configuration, its quorum, the members and their addresses.
# shellcheck shell=sh

# sentinel_config MASTER EPOCH: Sentinel knows all members from the start. The group comes first, since other lines refer to it.
sentinel_config() {
    master=$1
    echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$INDEX=//p")"
    echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
    server_config sentinel
    echo "sentinel announce-ip $address"
    echo "sentinel announce-port $PEER_PORT"
    echo "sentinel config-epoch $GROUP $2"
    echo "sentinel leader-epoch $GROUP $2"
    echo "sentinel current-epoch $2"
    other=0
    for name in $MEMBERS; do
        peer=$(last_address "$name")
        id=$(env | sed -n "s/^SENTINEL_ID_$other=//p")
        if [ -n "$peer" ]; then
            [ "$peer" = "$master" ] || echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"
            [ "$name" = "$OWN" ] || [ -z "$id" ] || echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"
        fi
        other=$((other + 1))
    done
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
    has_quorum || {
        join_allows_election && ! sentinel_at localhost sentinel master "$GROUP" | grep -q s_down &&
            ! survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim ' &&
            [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
    }
}

# note_addresses: keeps /data/conf/addresses, a line 'NAME ADDRESS' for each address that a member has had, the newest first.
# Writes /data/conf/moved when one has changed.
note_addresses() {
    : >>/data/conf/addresses
    for name in $MEMBERS; do
        now=$(address_of "$name")
        before=$(last_address "$name")
        if [ -n "$now" ] && [ "$now" != "$before" ]; then
            [ -z "$before" ] || : >/data/conf/moved
            { echo "$name $now"; cat /data/conf/addresses; } >/data/conf/addresses.new
            mv /data/conf/addresses.new /data/conf/addresses
        fi
    done
}

# present ADDRESS: the address that the member has now which once had this one.
present() {
    last_address "$(member_at "$1")" | grep . || echo "$1"
}

# follow_addresses: an announce Service that is created again has a new address. Redis and Sentinel would live on their open
# connections until the first restart. No command changes the addresses that Sentinel knows, so its container restarts.
follow_addresses() {
    note_addresses
    [ -e /data/conf/moved ] || return 0
    address=$(last_address "$OWN")
    readdress_redis
    view=$(survey_sentinel "$OWN" "$address")
    case $view in *"failover "*) return ;; vote*) ;; *) return ;; esac
    # shellcheck disable=SC2086
    set -- $view
    # A Sentinel that was slower may have spread an old address with a failover.
    if [ "$(present "$2")" = "$2" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi
    echo "An announce Service has a new address; Sentinel restarts with $(present "$2") as the master"
    sentinel_config "$(present "$2")" "$3" | if has_quorum; then cat; else without_quorum; fi >/data/conf/sentinel.conf.next
    # Twice, since Sentinel may write the file before it ends.
    cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    sentinel_at localhost shutdown >/dev/null || true
    mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    echo followed >/data/conf/moved
}

readdress_redis() {
    announced=$(redis_at localhost config get replica-announce-ip | tail -n 1)
    if [ "$(present "$announced")" != "$announced" ]; then
        # A replica announces itself when it connects.
        printf '%s\n' "config set replica-announce-ip $address" 'client kill type master' | redis_at localhost >/dev/null || true
    fi
    followed=$(redis_at localhost info replication | tr -d '\r' | sed -n 's/^master_host://p')
    [ "$(present "$followed")" = "$followed" ] ||
        redis_at localhost replicaof "$(present "$followed")" "$REPLICATION_PORT" >/dev/null || true
}

# forget_strangers: Sentinel counts a removed member for ever, and needs a majority of all that it counts. After a reset it knows
# no replica for up to 10 s, so members take turns, and only while all are there. Fails while there is something left to do.
forget_strangers() {
    strangers=$(printf '%s\n' "sentinel sentinels $GROUP" "sentinel replicas $GROUP" | sentinel_at localhost |
        awk 'NR == FNR { if (!named[$1]++) member[$2] = 1; next }
            last == "ip" { ip = $1 }
            last == "flags" && /s_down/ && !(ip in member) { print ip }
            { last = $1 }' /data/conf/addresses - | sort -u | tr '\n' ' ')
    # A replica of somebody else that Sentinel cannot reach comes back after each reset.
    [ -n "$strangers" ] && [ "$strangers" != "${forgotten-}" ] || return 0
    [ $(($(date +%s) / PATIENCE % REPLICAS)) -eq "$INDEX" ] || return 1
    survey | awk -v members="$REPLICAS" '/^(vote|runs) .* up / { up++ } /^failover/ { up-- } END { exit up < 2 * members }' || return 0
    echo "Sentinel forgets what is no longer a member: $strangers"
    [ "$(sentinel_at localhost sentinel reset "$GROUP")" != 1 ] || forgotten=$strangers
}

# calm_sentinel: Sentinel may use a whole processor once the Service of a member had no endpoints for a moment
# (redis/redis#9956). New connections end that. It forgets the other members then and finds them through the master, so it keeps
# them while there is none.
calm_sentinel() {
    now=$(date +%s)
    [ $((now - ${calm_since:-0})) -ge 10 ] || return 0
    used=$(sentinel_at localhost info cpu | awk -F: '/^used_cpu_(sys|user):/ { sub(/\r/, ""); sum += $2 } END { if (NR) print int(sum) }')
    if [ -n "${used_before-}" ] && [ $(((used - used_before) * 2)) -gt $((now - calm_since)) ] &&
        sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
        echo "Sentinel used $((used - used_before)) s of processor time in $((now - calm_since)) s; it gets new connections"
        sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
    fi
    calm_since=$now
    used_before=$used
}
