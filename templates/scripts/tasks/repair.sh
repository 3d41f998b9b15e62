# A round in which Redis and the Sentinels disagree, or the master is gone. decide/repair.awk chooses the action.
# shellcheck shell=sh disable=SC2153,SC3043

repair() {
    local before="$LAST"
    # Only the survey of all members shows whether this one keeps Kubernetes from creating the others.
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
    # The rest leaves time for an election, but a Sentinel without a quorum begins none.
    if [ "$TIMES" -gt 60 ] || { [ "$1" = confirm ] && { [ "$2" != replace ] || has_quorum; }; }; then rest "$RETRY_INTERVAL"; fi
    nap 1
}

# replace_master ADDRESS by-another|or-promote|or-announce|'': the master is gone for good, and an old copy is better than none.
# Such a copy begins a branch, since a member that returns may have a newer one.
replace_master() {
    local epoch
    epoch=$(next_epoch)
    if [ "$2" != by-another ] && [ -e /data/conf/unsynced ]; then
        if [ "$(echo "$SEEN" | pick link "member=$ADDRESS")" = never ]; then branch_off; fi
        end_syncing || true
    fi
    # The survey took seconds if a member did not answer. Another guard may have been faster.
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

# lead_with_doubt: the new branch ends the links of the replicas. Their guards rest in a subscription, and must log them in again.
lead_with_doubt() {
    local replica
    branch_off
    keep_settings
    for replica in $(echo "$SEEN" | pick member state=replica); do reconnect_clients "$replica" pubsub; done
}
