# How the loop of the guard pauses, and how it notes when it is due again.
# shellcheck shell=sh disable=SC3043

# Seconds that a round may take beside its pauses.
ROUND_SECONDS=60

# expect_round SECONDS: the loop is alive, and pauses for so long. The file says when the next round is overdue: in seconds since the
# node has started, and in seconds from now, which 'redisha status' needs. Like is_overdue, this starts no process.
expect_round() {
    local now seconds=$(($1 + ROUND_SECONDS))
    { read -r now _ </proc/uptime && echo "$((${now%.*} + seconds)) $seconds" >"$PROCESSES/round-due"; } 2>/dev/null || true
}

is_overdue() {
    local now due
    read -r due _ <"$PROCESSES/round-due" && read -r now _ </proc/uptime && [ "${now%.*}" -gt "$due" ]
} 2>/dev/null

# nap SECONDS: a stop does not wait for it, since it lacks the descriptor 9 (guard/fix-split-brain.sh).
nap() {
    watch_jobs
    expect_round "${1%.*}"
    sleep "$1" 9>&- || true
}

# rest SECONDS: ends early when the guard is woken, and when Redis ends or changes its role, since that closes the connection.
rest() {
    if [ -e /data/conf/woken ]; then return 0; fi
    expect_round "$1"
    (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &
    # wake_guard writes its file before it reads this note, so one of the two sees the other.
    note_process rest
    if [ -e /data/conf/woken ]; then kill $! 2>/dev/null || true; fi
    wait $! 2>/dev/null || true
    forget_process rest
    nap 0.3
}

is_before() {
    [ "$(date +%s)" -lt "$1" ]
}
