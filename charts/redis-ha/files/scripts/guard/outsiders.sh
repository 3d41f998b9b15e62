# The members of a release come before its outside replicas, such as a standby. outsiders.awk decides what their master does about those.
# shellcheck shell=sh disable=SC3043


OUTSIDERS=/data/conf/outsiders


tend_outsiders() {
    local action first second
    printf '%s\n' 'config get min-replicas-*' 'info replication' 'client list type replica' | LIMIT=1 redis_at localhost |
        awk -v members="$REPLICAS" -v held="$(first_line $OUTSIDERS)" -v is_paused="${1:-0}" \
            -f "$SCRIPTS/record.awk" -f "$SCRIPTS/outsiders.awk" /data/conf/addresses - |
        while read -r action first second; do
            case $action in
                set)
                    echo "Too few members are in sync, and outside replicas do not count: min-replicas-to-write is $second for now"
                    echo "$first $second" >$OUTSIDERS && tell_redis config set min-replicas-to-write "$second"
                    ;;
                restore) tell_redis config set min-replicas-to-write "$first" && rm $OUTSIDERS ;;
                forget) rm -f $OUTSIDERS ;;
                close) close_outsider "$first" 'writes wait for the end of its full sync' ;;

                doubt) if [ "$(LIMIT=1 survey | agreed)" != "$(own_address)" ]; then close_outsider "$first" 'no majority names this master'; fi ;;
            esac </dev/null
        done
}


close_outsider() {
    echo "An outside replica is disconnected, since $2"
    redis_at localhost client kill id "$1" >/dev/null
}
