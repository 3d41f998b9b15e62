# swap_roles.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


swap_roles() (
    trap '' PIPE
    open_connections exec_redis "$1" || return
    knows_failover || return
    if ask_successor ping >/dev/null && hold_clients ask_master && await_writes && order_failover "$1" && await_promotion; then
        go_ahead
    else
        redis_at localhost failover abort >/dev/null
        if follows localhost "$1"; then go_ahead; fi
    fi
)


knows_failover() {
    case $(ask_master failover abort) in *'unknown command'* | *NOPERM*) return 1 ;; esac
}



await_writes() {
    local role
    [ "$(ask_master client pause "$PAUSE" write)" = '"OK"' ] || return
    role=$(ask_master role)
    [ "${role%%,*}" = '"master"' ] || return
    role=${role#*,}
    await_offset "${role%%,*}" '' offset_of_successor
}


offset_of_successor() {
    local role
    { ask_successor publish redisha:hand-over "$ADDRESS" >/dev/null && role=$(ask_successor role); } || return
    case $role in *",\"$ADDRESS\","*',"connected",'*) echo "${role##*,}" ;; esac
}



order_failover() {
    ask_master client kill type normal >/dev/null &&
        [ "$(ask_master failover to "$1" "$REPLICATION_PORT" force timeout 1)" = '"OK"' ]
}

await_promotion() {
    local role
    while role=$(ask_successor role); do
        if [ "${role%%,*}" = '"master"' ]; then return 0; fi
        sleep 0.002
    done
    return 1
}
