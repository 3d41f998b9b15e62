# A replication link can die without a reset while new connections work, as when a node or a sidecar loses its state. Redis notices
# that only after repl-timeout, which must be long enough for a slow full sync.
# shellcheck shell=sh disable=SC3043

# check_link MASTER OFFSET: nothing has arrived for seconds after this offset.
check_link() {
    local verdict
    verdict=$(judge_link "$1" "$2" 0)
    case $verdict in wait*) sleep "${verdict#wait }" && verdict=$(judge_link "$1" "$2" 1) ;; esac
    if [ "$verdict" = dead ] && [ "$(redis_at localhost client kill type master)" = 1 ]; then
        say "The master $1 answers, but its writes do not arrive. Redis connects again."
    fi
}

# judge_link MASTER OFFSET HAS_WAITED: the replica is asked last, when all that the master had written has had time to arrive. So a
# server that was only busy keeps its link.
judge_link() {
    local master
    master=$(info_of_master "$1") || return 0
    sleep 1
    printf '%s\n' "$master" - "$(redis_at localhost info replication)" |
        awk -v host="$1" -v offset="$2" -v has_waited="$3" -f "$SCRIPTS/record.awk" -f "$SCRIPTS/dead_link.awk"
}

# info_of_master HOST: the whole INFO, since a new link is of no use in a network that loses large packets. A stranger gets no password.
info_of_master() {
    if [ -n "$(member_at "$1")" ]; then
        redis_at "$1" info
    else
        is_standby && read_standby_settings && [ "$1" = "$OTHER_HOST" ] && other_side info
    fi
}
