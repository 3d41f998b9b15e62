# pauses.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC3043


ROUND_SECONDS=60



expect_round() {
    local now seconds=$(($1 + ROUND_SECONDS))
    { read -r now _ </proc/uptime && echo "$((${now%.*} + seconds)) $seconds" >"$PROCESSES/round-due"; } 2>/dev/null || true
}

is_overdue() {
    local now due
    read -r due _ <"$PROCESSES/round-due" && read -r now _ </proc/uptime && [ "${now%.*}" -gt "$due" ]
} 2>/dev/null


nap() {
    watch_jobs
    expect_round "${1%.*}"
    sleep "$1" 9>&- || true
}


rest() {
    if [ -e /data/conf/woken ]; then return 0; fi
    expect_round "$1"
    (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &

    note_process rest
    if [ -e /data/conf/woken ]; then kill $! 2>/dev/null || true; fi
    wait $! 2>/dev/null || true
    forget_process rest
    nap 0.3
}

is_before() {
    [ "$(date +%s)" -lt "$1" ]
}
