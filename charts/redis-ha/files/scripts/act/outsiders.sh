# outsiders.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


tend_outsiders() {
    local action first usual
    usual=$(usual_replicas "$(LIMIT=1 running_setting min-replicas-to-write)")
    printf '%s\n' 'config get min-replicas-*' 'info replication' 'client list type replica' | LIMIT=1 redis_at localhost |
        awk -v members="$REPLICAS" -v usual="$usual" -v is_paused="${1:-0}" \
            -f "$SCRIPTS/record.awk" -f "$SCRIPTS/outsiders.awk" /data/conf/addresses - |
        while read -r action first; do
            case $action in
                add) set_needed_replicas "$first" ;;
                close) close_outsider "$first" 'writes wait for the end of its full sync' ;;

                doubt) if [ "$(LIMIT=1 survey | agreed)" != "$(own_address)" ]; then close_outsider "$first" 'no majority names this master'; fi ;;
            esac </dev/null
        done
}


close_outsider() {
    echo "An outside replica is disconnected, since $2"
    redis_at localhost client kill id "$1" >/dev/null
}
