# proxies.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043



renew_hold() {
    redis_at "$1" publish redisha:hand-over "$ADDRESS" >/dev/null || true
}



hold_clients() {
    local _
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        "$@" publish redisha:hand-over "$ADDRESS" >/dev/null || return 0
        sleep 0.1
        case $("$@" pubsub numsub redisha:routing) in '"redisha:routing",'[1-9]*) ;; *) return 0 ;; esac
    done
}


send_clients_on() {
    renew_hold "$1"
    redis_at localhost client kill type normal >/dev/null || true
}
