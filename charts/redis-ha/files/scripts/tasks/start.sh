# start.sh in redisha's templates/scripts/tasks has the comments.
# shellcheck shell=sh disable=SC2034,SC3043


DAMAGED_RANK=0:0:1


choose_role() {

    rm -f /data/conf/master
    reconcile waiting '' || true
    DISPLACED=''
    leave_stale_files || true
    read_own_copy

    case $COPY in rank=0:0:0' '* | joins) forget_divergence ;; esac
    begin start
    while :; do

        if [ -e /data/conf/side-news ]; then ACTION=running; return; fi
        offer_copy
        consider start
        if [ "$ACTION" = claim ]; then
            claim
            consider start
        fi

        case $ACTION:$SEEN in replica*"offer member=$ADDRESS "*) ;; replica*) ACTION='wait offer' ;; esac
        case $ACTION in
            master | replica* | join* | running) return ;;
            failover) ask_failover "$SEEN" || true ;;
            give-way*) give_way ;;
            displace) displace ;;
            announce*) announce "$(echo "$ACTION" | cut -d ' ' -f 2)" "${ACTION##* }" ;;
            'set-aside diverged') leave_diverged_copy || true ;;
            set-aside*) leave_copy "${ACTION#* }" || true ;;
        esac
        withdraw_claim
        keep_door
        reconcile waiting "$SEEN" || true
        if [ "$TIMES" -lt 5 ]; then
            nap 0.5
        else
            calm_sentinel
            follow_addresses
            keep_group
            nap 1
        fi
    done
}

offer_copy() {
    if [ "$COPY" = joins ]; then
        offer joins
    elif [ -e /data/conf/damaged ]; then
        offer "rank=$DAMAGED_RANK keys=no"
    elif is_diverged; then

        offer "rank=$DAMAGED_RANK keys=no diverged=yes marked=$(echo "offer $COPY" | pick rank)@$(echo "offer $COPY" | pick at)"
    else
        offer "$COPY${DISPLACED:+ displaces=$DISPLACED}${SIDE:+ $(side_fields)}"
    fi
}


displace() {
    local master member members
    master=$(echo "$SEEN" | agreed)
    if [ "$(redis_at "$master" client pause "$PAUSE" write)" != OK ]; then return 0; fi
    consider start
    if [ "$ACTION" = displace ] && [ "$(echo "$SEEN" | agreed)" = "$master" ]; then
        members="$(echo "$SEEN" | pick member state=replica | tr '\n' ' ')$master"
        say "The master $master has no key, and this member has data that it lacks. These members restart: $members"
        DISPLACED=$(echo "$DISPLACED $members" | tr -s ', ' '\n' | grep . | sort -u | tr '\n' ,)
        offer_copy
        for member in $members; do redis_at "$member" shutdown nosave >/dev/null || true; done
    fi
    redis_at "$master" client unpause >/dev/null || true
}


configure() {
    if [ "$1" = running ]; then return 0; fi
    if [ "$1" != master ] && [ -e /data/conf/damaged ]; then leave_copy damaged; fi
    rm -f /data/conf/history /data/conf/unsynced "$GATE" "$COMPARED"

    if [ "$COPY" != joins ]; then
        if [ "$1" = master ]; then begin_branch; else agree_to_copy "${3-}"; fi
    fi
    write_config "$@"
}

begin_branch() {
    local history
    history=$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")
    if [ -n "${SIDE-}" ]; then history=$(name_skipped_branch "$history"); fi
    begin_record "$history" || true
    note_history "$history" || true
    accept_divergence
    if can_gate; then echo closed >"$GATE"; fi
}


agree_to_copy() {
    local keys="$1"

    # shellcheck disable=SC2046
    set -- $(decide follow "$SEEN" "$FILES")
    if [ "$3" = damaged ]; then leave_copy damaged || true; fi

    case $COPY in
        rank=0:0:[01]' '*) note_history "$1" ;;
        *) begin_record "$1" "$3" "$4"; store_line /data/conf/history "$1" ;;
    esac || true
    if can_gate; then echo "$2" >"$GATE"; fi

    if [ -n "$keys" ] && [ -z "$JOIN_HOST" ]; then echo "$3" >/data/conf/unsynced; fi
}


configure_master() {
    forget_divergence
    rm -f /data/conf/unsynced
    if ! can_gate; then rm -f "$GATE"; fi
    write_config master
}


write_config() {
    local phase=recovering
    case $1 in join) phase=joining ;; standby) phase=copying ;; esac
    case $1:${2-} in
        master:) echo "$POD ($ADDRESS) starts as master" ;;
        standby:) echo "$POD ($ADDRESS) starts as part of the standby" ;;
        "join:$ADDRESS") echo "$POD ($ADDRESS) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
        *) say "$POD ($ADDRESS) starts as replica of $2" ;;
    esac >&2
    {
        echo '# guarded: the container split-brain-fix decides the role'

        echo 'rdb-del-sync-files yes'
        server_config redis
        if [ -n "${POD_ZONE-}" ]; then echo "availability-zone $POD_ZONE"; fi
        own_settings
        first_settings $phase
        gate_users | sed 's/^/user /'
        if [ "${2:-$ADDRESS}" != "$ADDRESS" ]; then echo "replicaof $2 $REPLICATION_PORT"; fi
        case $1 in join) join_config "$2" ;; standby) standby_config ;; esac
    } >/data/conf/redis.conf.new
    mv /data/conf/redis.conf.new /data/conf/redis.conf
    reconcile $phase '' || true
}

start_redis() {
    local left=50
    choose_role
    # shellcheck disable=SC2086
    configure $ACTION
    while [ "$left" -gt 0 ] && [ -e /data/conf/redis.conf ] && [ -z "$(redis_at localhost ping)" ]; do
        sleep 0.2
        left=$((left - 1))
    done
    withdraw_claim
    withdraw_offer

    left=10
    while [ "$ACTION" = master ] && [ "$left" -gt 0 ] && [ "$(echo "$SEEN" | agreed)" != "$ADDRESS" ]; do
        if echo "$SEEN" | grep -q '^failover ' || ask_failover "$SEEN"; then break; fi
        nap 1
        SEEN=$(survey)
        left=$((left - 1))
    done
}
