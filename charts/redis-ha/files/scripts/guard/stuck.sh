# stuck.sh in redisha's templates/scripts/guard has the comments.
# shellcheck shell=sh disable=SC3043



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

            'runs no program:'*) if [ "$now" = "$before" ] && find /data -maxdepth 1 >/dev/null && is_overdue; then restart_loop; fi ;;
        esac
        before=$now
    done
}


restart_loop() {
    true >"$PROCESSES/restart" || return
    echo "The guard starts its loop again. Redis and Sentinel go on as they are."
    # shellcheck disable=SC2046
    kill -KILL "$LOOP" $(look_at_loop others) 2>/dev/null
    exit
}


look_at_loop() {
    cat /proc/[0-9]*/stat 2>/dev/null | awk -v question="$1" -v loop="$LOOP" -v beside="$(cat "$PROCESSES"/*.pid | tr '\n' ' ')" \
        -v watcher="$(first_line "$PROCESSES/job-watch_rounds.pid")" -f "$SCRIPTS/stuck.awk"
}
