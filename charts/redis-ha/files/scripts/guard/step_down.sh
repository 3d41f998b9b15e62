# What the guard does during an election of the Sentinels: a master steps down without losing a write, and a tie is broken.
# shellcheck shell=sh

# sentinel_events: what all Sentinels say about failovers, for ever. The own one may hear of a failover only after the promotion.
sentinel_events() {
    for name in $MEMBERS; do
        while :; do
            LIMIT='' sentinel_at "$(host_of "$name")" subscribe +odown +try-failover +switch-master || true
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
            *' #quorum '*)
                if [ -z "${unblocker-}" ] || ! kill -0 "$unblocker" 2>/dev/null; then
                    unblock_election &
                    unblocker=$!
                fi
                ;;
            "master $GROUP $address "* | "$GROUP $address "*) sit_out_election || true ;;
            +switch-master) wake_guard $$ ;;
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

# unblock_election: when no Sentinel wins an election, none tries again for twice failover-timeout. So one of them gets a short
# time-out for a moment, and begins the next election at once. The file lets a guard that is killed meanwhile undo that.
unblock_election() {
    for pause in 3 2 2 5; do
        sleep "$pause"
        action=$({
            echo "question stuck $address"
            for name in $MEMBERS; do LIMIT=1 survey_sentinel "$name" "$(last_address "$name")" & done
            wait
        } | decide)
        [ "$action" != over ] || return 0
        [ "$action" = elect ] || continue
        restore_timeout
        usual=$(sentinel_at localhost sentinel master "$GROUP" | awk 'last == "failover-timeout" { print } { last = $1 }')
        if [ -z "$usual" ] || [ -e /data/conf/failover-timeout ]; then continue; fi
        echo "No Sentinel has won the election, so that of this member begins another"
        echo "$usual" >/data/conf/failover-timeout
        sentinel_at localhost sentinel set "$GROUP" failover-timeout 1000 >/dev/null || true
        sleep 0.5
        restore_timeout
    done
}

restore_timeout() {
    [ ! -e /data/conf/failover-timeout ] ||
        [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat /data/conf/failover-timeout)")" != OK ] ||
        rm -f /data/conf/failover-timeout
}
