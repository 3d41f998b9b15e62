# How a master steps down without losing a write: when the Sentinels replace it, and when its pod stops. Writes wait meanwhile.
# shellcheck shell=sh

# sentinel_events: what all Sentinels say about failovers, for ever. The own one may hear of a failover only after the promotion.
sentinel_events() {
    for name in $MEMBERS; do
        while :; do
            LIMIT='' sentinel_at "$(host_of "$name")" subscribe +try-failover +switch-master || true
            sleep 2
        done &
    done
    wait
}

# watch_elections: reads those events. It runs beside the guard's loop, which may be waiting for a member that does not answer,
# and wakes that loop when the master has changed or a Sentinel is back.
watch_elections() {
    while read -r event; do
        address=$(last_address "$OWN")
        case $event in
            "master $GROUP $address "* | "$GROUP $address "*) sit_out_election || true ;;
            +switch-master) kill -USR1 $$ ;;
        esac
    done
}

# sit_out_election: a master that was only busy would take writes that its successor never gets.
sit_out_election() {
    until pause_writes; do
        case $(LIMIT=1 survey_redis "$OWN" "$address") in
            absent* | refuses* | 'runs slave'* | joins*) return ;;
            runs* | loads*) pause_writes || return 0 ;;
        esac
    done
    began=$(date +%s)
    while [ $(($(date +%s) - began)) -lt 60 ] && [ "$(redis_at localhost role | head -n 1)" != slave ]; do
        action=$({ echo "question election $address"; survey; } | decide)
        case $action in
            follow*) ! change_role "${action#* }" "$REPLICATION_PORT" || return 0 ;;
            resume) break ;;
        esac
        sleep 0.1
        pause_writes || true
    done
    resume_writes
}

# hand_over: has a replica take over if this member is the master. The replicas have everything before one is promoted.
# "coordinated" of Valkey 9 was 0.4 s faster, but clients got errors (READONLY) instead of waiting.
hand_over() {
    [ "$REPLICAS" -gt 1 ] || return 0
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    case $(survey_redis "$OWN" "$address") in
        'runs master'*) ;;
        busy* | silent* | refuses*) [ "$(named_here)" = "$address" ] || return 0 ;;
        *) return 0 ;;
    esac
    # Sentinel learns only every 10 s that a new replica may be promoted. Writes need not wait for that.
    while [ "$(date +%s)" -lt $((end - 6)) ] && sentinel_at localhost sentinel replicas "$GROUP" |
        awk 'last == "slave-priority" { all++; fit += $1 } { last = $1 } END { exit fit || !all }'; do sleep 0.5; done
    action=
    while [ "$(date +%s)" -lt "$end" ]; do
        if pause_writes; then
            seen=$(survey)
            action=$(printf '%s\n' "question stop $address" "$seen" | decide)
            case $action in
                failover) ! ask_failover "$seen" "$OWN" || action=hold ;;
                # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
                follow*) ! change_role "${action#* }" "$REPLICATION_PORT" || { echo "handed over to ${action#* }"; return; } ;;
                give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
                resume) resume_writes; return ;;
            esac
        fi
        sleep 0.1
    done
    echo "no hand-over within $HAND_OVER_SECONDS s"
    # A failover that has begun may still succeed.
    case $action in hold | follow*) ;; *) resume_writes ;; esac
}
