# What each round mends in the Sentinel of this member: new addresses, a group that was removed, and a CPU that spins.
# shellcheck shell=sh disable=SC3043

# watch_addresses: the job that asks DNS, so that nothing else waits for it.
watch_addresses() {
    local before
    while :; do
        if [ -e /data/conf/ready ] && ! has_pod_addresses; then sleep "$INTERVAL"; else sleep 2; fi
        before=$(first_line /data/conf/addresses)
        note_addresses address_of
        if [ "$(first_line /data/conf/addresses)" != "$before" ]; then wake_guard; fi
    done
}

# present ADDRESS: the address that the member has now which once had this one.
present() {
    last_address "$(member_at "$1")" "$1"
}

# follow_addresses: an announce Service that is created again has a new address, and so has each new pod of a headless one. Redis
# and Sentinel would live on their open connections until the first restart. No command changes the addresses that Sentinel knows,
# so its container restarts.
follow_addresses() {
    local view named master followed
    if [ ! -e /data/conf/moved ]; then return 0; fi
    # A pod that is gone has no open connections. Its Redis is replaced like any other, and a restart would only delay that.
    if has_pod_addresses && [ "$(redis_state)" != absent ]; then return 0; fi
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
    # A new pod makes itself known through a master that runs.
    if has_pod_addresses && [ "$master" = "$named" ] && [ "$(echo "$view" | pick master vote)" = up ]; then return; fi
    echo "An announce Service has a new address; Sentinel restarts with $master as the master"
    name_master "$master" "$(echo "$view" | pick epoch vote)"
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
