# step_down.sh in redisha's templates/scripts/tasks has the comments.
# shellcheck shell=sh disable=SC3043


open_events() {
    local pipes
    pipes=$(make_pipes events)
    exec 3<>"$pipes/events"
    rm -r "$pipes"
}



listen_to_sentinel() {
    while :; do
        if look_at_peer "$1"; then wake_guard; fi
        if [ "${IS_MEMBER?}" = true ]; then
            LIMIT='' sentinel_at "$(host_of "$1")" subscribe +odown +try-failover +switch-master +reset-master >&3
        fi
        sleep 2
    done
}


watch_elections() {
    local event unblocker=
    while read -r event <&3; do
        if [ "$event" = +reset-master ]; then

            read -r _ <&3

            sentinel_at localhost sentinel flushconfig >/dev/null
            wake_guard
            continue
        fi
        ADDRESS=$(own_address)
        case $event in
            *' #quorum '*)
                if [ -z "$unblocker" ] || ! kill -0 "$unblocker" 2>/dev/null; then
                    unblock_election &
                    unblocker=$!
                fi
                ;;
            "master $GROUP $ADDRESS "* | "$GROUP $ADDRESS "*) sit_out_election ;;

            +switch-master) wake_guard ;;
        esac
    done
}


sit_out_election() {
    local end action
    until pause_writes; do
        case $(LIMIT=1 redis_state) in
            absent | refusing | replica) return ;;
            master | loading) pause_writes || return 0 ;;
        esac
    done
    end=$(($(date +%s) + 60))
    while is_before "$end" && [ "$(redis_at localhost role | head -n 1)" != slave ]; do
        action=$(decide election "$(survey)")
        case $action in
            follow*)

                renew_hold "${action#* }"
                if change_role "${action#* }" "$REPLICATION_PORT"; then return 0; fi
                ;;
            resume) break ;;
        esac
        sleep 0.1
        pause_writes || true
    done
    resume_writes
}



unblock_election() {
    local pause usual
    for pause in 3 2 2 5; do
        sleep "$pause"
        # shellcheck disable=SC2086
        case $(decide stuck "$(LIMIT=1 for_each survey_sentinel $MEMBERS)") in over) return 0 ;; elect) ;; *) continue ;; esac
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
