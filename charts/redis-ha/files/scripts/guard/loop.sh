# loop.sh in redisha's templates/scripts/guard has the comments.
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
