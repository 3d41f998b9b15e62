# outsiders.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


tend_outsiders() {
    local action first
    judge_outsiders "${1:-0}" | while read -r action first; do
        case $action in
            add) set_needed_replicas "$first" ;;
            close) close_outsider "$first" 'the release waits for the end of its full sync' ;;
            doubt) hang_up "$first" & ;;
        esac </dev/null
    done
}



hang_up() {
    local id
    if [ "$(LIMIT=1 survey | agreed)" = "$(own_address)" ]; then return 0; fi
    sleep "$LIMIT"
    judge_outsiders 0 "$1" | while read -r _ id; do
        close_outsider "$id" 'it has all writes, and no majority names this master' </dev/null
    done
}


judge_outsiders() {
    local usual
    usual=$(usual_replicas "$(LIMIT=1 running_setting min-replicas-to-write)")
    printf '%s\n' 'config get min-replicas-*' 'client list type replica' 'info replication' | LIMIT=1 redis_at localhost |
        awk -v members="$REPLICAS" -v usual="$usual" -v is_paused="$1" -v goal="${2-}" \
            -f "$SCRIPTS/record.awk" -f "$SCRIPTS/outsiders.awk" /data/conf/addresses -
}


close_outsider() {
    echo "An outside replica is disconnected, since $2"
    redis_at localhost client kill id "$1" >/dev/null
}
