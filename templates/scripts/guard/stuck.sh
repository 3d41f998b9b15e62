# Notices a loop that has stopped making rounds, whatever the cause, and has it start again where that is sure to be safe.
# shellcheck shell=sh disable=SC3043

# watch_rounds: the job. A disk that hangs, a long copy, a node without CPU and a paused machine also make a round overdue, and a new
# loop would do harm there. So the loop is killed only if it has run no program from one look to the next.
watch_rounds() {
    local now before='' said=''
    while sleep $((ROUND_SECONDS / 2)); do
        if ! is_overdue; then
            if [ -n "$said" ]; then echo "The guard makes rounds again"; fi
            before='' said=''
            continue
        fi
        now=$(look_at_loop verdict)
        if [ -z "$said" ]; then echo "The guard has stopped making rounds. It ${now%%:*}."; fi
        said=yes
        case $now in
            # A wait for a volume such as FUSE does not show in /proc. This job then waits for the volume too.
            'runs no program:'*) if [ "$now" = "$before" ] && find /data -maxdepth 1 >/dev/null && is_overdue; then restart_loop; fi ;;
        esac
        before=$now
    done
}

# restart_loop: ends the jobs too, as a new container would. The loop goes first, or it would act on what a killed command left.
restart_loop() {
    true >"$PROCESSES/restart" || return
    echo "The guard starts its loop again. Redis and Sentinel go on as they are."
    # shellcheck disable=SC2046
    kill -KILL "$LOOP" $(look_at_loop others) 2>/dev/null
    exit
}

# look_at_loop verdict|others: the answer of stuck.awk.
look_at_loop() {
    cat /proc/[0-9]*/stat 2>/dev/null | awk -v question="$1" -v loop="$LOOP" -v beside="$(cat "$PROCESSES"/*.pid | tr '\n' ' ')" \
        -v watcher="$(first_line "$PROCESSES/job-watch_rounds.pid")" -f "$SCRIPTS/stuck.awk"
}
