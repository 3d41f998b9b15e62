# repair.sh in redisha's templates/scripts/tasks has the comments.
# shellcheck shell=sh disable=SC2153,SC3043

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
