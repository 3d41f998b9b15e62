# strangers.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


announce() {
    say "Sentinel restarts with $1 as the master. See \"Two releases have mixed\" in the runbook."
    name_master "$1" "$2"
}


replace_stranger() {
    announce "$ADDRESS" "$(next_epoch)"
    change_role no one || true
}


TALKING=



find_neighbours() {
    local name peer quiet
    NEIGHBOURS=
    for name in $MEMBERS; do
        peer=$(last_address "$name")
        if is_taken "$name" && grep -qF "known-replica $GROUP $peer " /data/conf/sentinel.conf; then
            NEIGHBOURS="$NEIGHBOURS $peer (another server has this address)"
        fi
    done
    for peer in $(sentinel_at localhost sentinel sentinels "$GROUP" | awk '
        { value[last] = $1 }
        last == "last-hello-message" && value["flags"] == "sentinel" { print value["ip"] "/" ($1 > 10000) }
        { last = $1 }'); do
        quiet=${peer#*/} peer=${peer%/*}
        if ! is_neighbour "$peer"; then continue; fi
        case $quiet:$TALKING in
            1:*) NEIGHBOURS="$NEIGHBOURS $peer (of another release)" ;;
            *" $peer "*) ;;
            *)
                TALKING="$TALKING $peer "
                echo "The Sentinel at $peer belongs to another release. If this lasts, see \"Two releases have mixed\" in the runbook."
                ;;
        esac
    done
}


find_leftovers() {
    local linked
    linked=$(redis_at "$(host_of "$(member_at "$1" | grep . || echo "$1")")" info replication | grep -E '^(role|slave[0-9]+):') || return 0
    printf '%s\n' "sentinel sentinels $GROUP" "sentinel replicas $GROUP" | sentinel_at localhost | LINKED=$linked awk '
        NR == FNR { if (!named[$1]++) member[$2] = 1; next }
        { value[last] = $1; ip = value["ip"] }
        last == "flags" && $1 == "sentinel" { member[ip] = 1 }
        last == "flags" && /s_down|^slave$/ && !(ip in member) && !index(ENVIRON["LINKED"], "=" ip ",port=" value["port"] ",") {
            printf " %s:%s%s", ip, value["port"], ($1 == "slave" ? " (answers)" : "")
        }
        { last = $1 }' /data/conf/addresses -
}



forget_strangers() {
    local leftovers seen
    find_neighbours
    leftovers=$(find_leftovers "$1")

    case $NEIGHBOURS$leftovers in
        '') return 0 ;;
        *'('*) ;;
        *) if [ $(($(date +%s) / PATIENCE % REPLICAS)) -ne "$INDEX" ]; then return 1; fi ;;
    esac
    seen=$(survey)
    case $seen in *'failover '*) return 0 ;; esac
    if [ -z "$NEIGHBOURS" ] && [ "$(echo "$seen" | grep -cE ' (master=up|state=master|link=up) ')" -lt $((2 * REPLICAS)) ]; then return 0; fi
    echo "Sentinel forgets what is no longer a member:$NEIGHBOURS$leftovers"
    sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
}
