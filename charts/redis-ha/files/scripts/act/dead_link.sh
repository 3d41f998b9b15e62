# dead_link.sh in redisha's templates/scripts/act has the comments.

# shellcheck shell=sh disable=SC3043


check_link() {
    local verdict
    verdict=$(judge_link "$1" "$2" 0)
    case $verdict in wait*) sleep "${verdict#wait }" && verdict=$(judge_link "$1" "$2" 1) ;; esac
    if [ "$verdict" = dead ] && [ "$(redis_at localhost client kill type master)" = 1 ]; then
        say "The master $1 answers, but its writes do not arrive. Redis connects again."
    fi
}



judge_link() {
    local master
    master=$(info_of_master "$1") || return 0
    sleep 1
    printf '%s\n' "$master" - "$(redis_at localhost info replication)" |
        awk -v host="$1" -v offset="$2" -v has_waited="$3" -f "$SCRIPTS/record.awk" -f "$SCRIPTS/dead_link.awk"
}


info_of_master() {
    if [ -n "$(member_at "$1")" ]; then
        redis_at "$1" info
    else
        is_standby && read_standby_settings && [ "$1" = "$OTHER_HOST" ] && other_side info
    fi
}
