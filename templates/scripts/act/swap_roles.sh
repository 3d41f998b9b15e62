# The pause of a quick hand-over. All its commands go over the connections of connections.sh, which are opened before the pause.
# shellcheck shell=sh disable=SC3043

# swap_roles SUCCESSOR: prints the lines of go_ahead if that member has taken over.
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

# knows_failover: it may be disabled. Clients would then be closed twice, and some libraries try only once more.
knows_failover() {
    case $(ask_master failover abort) in *'unknown command'* | *NOPERM*) return 1 ;; esac
}

# await_writes: pauses the writes until the successor has all of them. ROLE answers "master",OFFSET,... or
# "slave","MASTER",PORT,"LINK",OFFSET.
await_writes() {
    local role
    [ "$(ask_master client pause "$PAUSE" write)" = '"OK"' ] || return
    role=$(ask_master role)
    [ "${role%%,*}" = '"master"' ] || return
    role=${role#*,}
    await_offset "${role%%,*}" '' offset_of_successor
}

# offset_of_successor: nothing while it has no link to this master. Each question also has the proxies go on holding new connections.
offset_of_successor() {
    local role
    { ask_successor publish redisha:hand-over "$ADDRESS" >/dev/null && role=$(ask_successor role); } || return
    case $role in *",\"$ADDRESS\","*',"connected",'*) echo "${role##*,}" ;; esac
}

# order_failover SUCCESSOR: with FAILOVER there are never two masters, and it promotes only a connected replica with the same history.
# It is forced because a replica reports its offset only once a second. Clients are closed first, as in set_master.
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
