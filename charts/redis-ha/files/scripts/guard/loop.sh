# The loop of the guard. Each round observes, decides and acts.
# shellcheck shell=sh disable=SC2034,SC3043


make_rounds() {
    forget_processes
    expect_round 0

    read -r LOOP _ </proc/self/stat || LOOP=
    recover_restore
    take_over_links || true
    allow_rejections || true
    start_jobs
    begin start
    while :; do
        if [ -e /data/conf/woken ]; then rm -f /data/conf/woken; fi
        expect_round 0
        restore_if_requested
        calm_sentinel
        follow_addresses
        keep_group
        keep_door
        SEEN=$(survey_own)
        ACTION=$(decide check "$SEEN")
        if [ -n "$SIDE" ] && standby_step; then
            continue
        elif is_standby; then
            note_wait forgotten
            nap 5
        elif [ "$ACTION" = start ]; then
            start_redis
        elif [ -n "$JOIN_HOST" ] && join_step; then
            nap 1
        else
            case $SEEN in *state=master* | *state=replica* | *state=refusing*) keep_users || true; keep_settings ;; esac
            # shellcheck disable=SC2086
            if [ "$ACTION" = repair ] || is_outside ${ACTION#healthy }; then repair; else keep_healthy ${ACTION#healthy }; fi
        fi
    done
}

start_jobs() {
    local name
    if [ -n "$LOOP" ]; then start_job watch_rounds; fi
    start_job watch_addresses
    start_job record_position
    if follows_secrets; then start_job follow_secrets; fi
    if [ -n "${LIVE_LIST-}" ]; then start_live_settings; fi
    if [ -n "$SIDE" ]; then start_job watch_other_side && start_job listen_for_calls; fi
    if [ "$REPLICAS" -gt 1 ]; then
        open_events
        for name in $MEMBERS; do start_job listen_to_sentinel "$name"; done
        start_job watch_elections
    fi
}


keep_healthy() {
    local pause="$INTERVAL" recorded=yes
    if [ "$LAST" != healthy ]; then
        begin healthy
        rm -f /data/conf/starts /data/conf/damaged
    fi
    settle_gate "$1"
    if [ -e /data/conf/unsynced ]; then
        if ! end_syncing; then reconcile recovering "$SEEN" || true; nap 2; return; fi
        SEEN=$(survey_own)
    fi
    restore_timeout
    if ! await_record; then pause=1 recorded=no; fi
    tend_set_aside

    if ! allow_elections && [ "$(seconds_since_begin)" -lt "$PATIENCE" ]; then nap 0.5; return; fi
    review_hold "$1" || pause=1
    reconcile serving "$SEEN" recorded=$recorded || if [ $? = "$TRY_AGAIN" ]; then pause=1; fi
    tend_divergence
    if ! explain_readiness; then pause=1; fi
    if [ "$1" = "$ADDRESS" ] && [ -n "$JOIN_HOST" ]; then join_as_master; fi
    if { [ "$2" -ge "$REPLICAS" ] || has_stranger_as_peer; } && ! forget_strangers "$1"; then pause=3; fi

    if [ "$1" = "$ADDRESS" ] && is_read_only; then
        if [ "$(decide successor "$(survey)")" != none ]; then hand_over; fi
        pause=3
    fi
    rest "$pause"
}


explain_readiness() {
    if [ -e /data/conf/ready ]; then
        rm -f /data/conf/waiting
    elif grep -qs '^holds=' "$COMPARED"; then
        note_wait rejects
    else
        note_wait disk
        return 1
    fi
}

repair() {
    local before="$LAST"

    if [ "$before" != 'wait majority' ]; then reconcile recovering "$SEEN" || true; fi
    consider repair
    if [ "$before" = 'wait majority' ] || [ "$ACTION" = 'wait majority' ]; then reconcile recovering "$SEEN" || true; fi
    # shellcheck disable=SC2086
    set -- $ACTION
    case $1 in
        follow) change_role "$2" "$REPLICATION_PORT" || true ;;
        promote) change_role no one || true ;;
        give-way) give_way ;;
        announce) announce "$2" "$3" ;;
        take-over) replace_stranger ;;
        hand-over) hand_over ;;
        accept) lead_with_doubt ;;
        adopt) change_history "$2" ;;
        open) set_gate open ;;
        restart) restart_redis "$2" ;;
        replace) replace_master "$2" "${3-}" ;;
    esac

    if [ "$TIMES" -gt 60 ] || { [ "$1" = confirm ] && { [ "$2" != replace ] || has_quorum; }; }; then rest "$RETRY_INTERVAL"; fi
    nap 1
}



replace_master() {
    local epoch
    epoch=$(next_epoch)
    if [ "$2" != by-another ] && [ -e /data/conf/unsynced ]; then
        if [ "$(echo "$SEEN" | pick link "member=$ADDRESS")" = never ]; then branch_off; fi
        end_syncing || true
    fi

    if [ "$(named_here)" != "$1" ] || ask_failover "$SEEN"; then return 0; fi
    case $2 in
        or-promote) branch_off; change_role no one || true ;;
        or-announce) echo "Sentinel restarts with this member as the master"; name_master "$ADDRESS" "$epoch" ;;
    esac
}

branch_off() {
    read_own_copy
    change_history "$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")"
    accept_divergence
}


lead_with_doubt() {
    local replica
    branch_off
    keep_settings
    for replica in $(echo "$SEEN" | pick member state=replica); do reconnect_clients "$replica" pubsub; done
}
