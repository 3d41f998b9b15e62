# healthy.sh in redisha's templates/scripts/tasks has the comments.
# shellcheck shell=sh disable=SC3043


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
