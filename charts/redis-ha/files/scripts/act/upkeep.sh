# upkeep.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


watch_addresses() {
    local before
    while :; do
        if [ -e /data/conf/ready ] && ! has_pod_addresses; then sleep "$INTERVAL"; else sleep 2; fi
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

    if [ "$master" = "$named" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi

    echo followed >/data/conf/moved

    if has_pod_addresses && [ "$master" = "$named" ] && [ "$(echo "$view" | pick master vote)" = up ]; then return; fi
    echo "An announce Service has a new address; Sentinel restarts with $master as the master"
    name_master "$master" "$(echo "$view" | pick epoch vote)"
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
