# hand_over.sh in redisha's templates/scripts/tasks has the comments.
# shellcheck shell=sh disable=SC3043


stop() {
    local end
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    if [ -n "$JOIN_HOST" ]; then join_stop; fi
    if ! is_standby; then leave; fi
    prepare_end "$end"
    end_on_rejection || true
    record_end || true

    prepare_end "$end"
    : >/data/conf/stopped
}


leave() {
    local seen end spread
    if [ "$REPLICAS" -eq 1 ]; then return 0; fi
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    sleep "$STOP_SPREAD" &
    spread=$!
    LIMIT=1 redis_at localhost publish redisha:leaving "$ADDRESS" >/dev/null || true
    seen=$(LIMIT=1 own_redis)
    reconcile leaving "$seen" || true
    if [ "$(echo "$seen" | pick state)" = replica ]; then
        sleep 0.2
        printf '%s\n' 'client kill type normal' 'client kill type pubsub' | redis_at localhost >/dev/null || true
    fi
    hand_over
    if [ "$INDEX" = 0 ] && [ "$(LIMIT=1 redis_state)" = replica ] && is_before "$end"; then

        prepare_end "$end"
        wait "$spread" || true
        stay_for_last_writes "$end"
    fi
}


STOP_SPREAD=2


stay_for_last_writes() {
    local told=false
    while is_before "$1" && [ "$(decide last-writes "$(LIMIT=1 survey)")" = stay ]; do
        if ! $told; then echo "The other members may be stopping too, so this one stays as a replica until the master has ended"; fi
        told=true
        sleep 0.2
    done
}


LAST_SECONDS=6


hand_over() {
    local end needed
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    case $(redis_state) in
        master)
            while is_before $((end - LAST_SECONDS)) && ! have_caught_up; do :; done
            if [ "$QUICK_HAND_OVER" != true ] || ! hand_over_quickly "$end"; then hand_over_by_sentinel "$end"; fi
            ;;
        busy | silent | refusing) if [ "$(named_here)" = "$ADDRESS" ]; then hand_over_by_sentinel "$end"; fi ;;
        *) return 0 ;;
    esac
    needed=$(redis_at localhost config get min-replicas-to-write | sed -n 2p)
    while [ "${needed:-0}" != 0 ] && is_before "$end" && [ "$(decide leave "goal replicas=$needed" "$(survey)")" = stay ]; do sleep 0.2; done
}


withdraw_as_successor() {
    reconcile leaving "$(LIMIT=1 own_redis)" || true
}


have_caught_up() {
    local goal
    goal=$(printf '%s\n' 'config get min-replicas-to-write' role | redis_at localhost |
        awk 'last == "min-replicas-to-write" { printf " replicas=%s", $1 } last == "master" { printf " offset=%s", $1 } { last = $1 }')
    sleep 0.1
    [ "$(decide caught-up "goal$goal" "$(LIMIT=1 survey)")" = yes ]
}


hand_over_quickly() {
    local epoch seen action successor senders others each

    epoch=$(next_epoch)
    seen=$(survey)
    action=$(decide successor "$seen")
    case $action in promote*open) set_gate open ;; promote*) ;; *) return 1 ;; esac
    successor=${action#* }
    successor=${successor% *}
    senders=$(find_senders "$seen")
    others=$(echo "$seen" | pick member state=replica | grep -vxF "$successor") || true
    if ! reserve_epoch "$senders" "$epoch"; then
        echo "The Sentinels do not accept a message of the guard, so one of them is asked"
        return 1
    fi
    swap_roles "$successor" | LIMIT=$((3 * LIMIT)) tell_sentinels "$senders" "$epoch" "$successor" "$epoch" >/dev/null
    if ! follows localhost "$successor"; then
        say "$successor did not take over, so a Sentinel is asked"
        return 1
    fi
    (

        renew_hold "$successor" &
        for each in $others; do redirect "$each" "$successor" & done
        reconnect_clients localhost
        withdraw_as_successor
        wait
    )
    await_votes "$successor" "$1"
}


redirect() {
    if follows "$1" "$ADDRESS" && set_master "$1" "$2" "$REPLICATION_PORT" | grep -q '^OK'; then reconnect_clients "$1" pubsub; fi
}


await_votes() {
    local seen action
    while is_before "$2"; do
        sleep 0.5
        seen=$(survey)
        action=$(decide told "$seen")
        case $action in
            done*) say "handed over to ${action#* }"; return ;;
            failover) ask_failover "$seen" "$ADDRESS" || true ;;
        esac
    done
    say "the Sentinels have not named $1 within $HAND_OVER_SECONDS s"
}


hand_over_by_sentinel() {
    local seen other action=
    while is_before $(($1 - LAST_SECONDS)) && knows_only_unfit_replicas; do sleep 0.5; done
    hold_clients redis_at localhost --csv
    while is_before "$1"; do
        if pause_writes; then
            seen=$(survey)
            action=$(decide stop "$seen")
            other=$(echo "$seen" | grep -E ' state=(master|replica) ' | pick member | grep -vxF "$ADDRESS" | head -n 1)
            case $action in
                failover)
                    send_clients_on "$other"
                    if ask_failover "$seen" "$ADDRESS"; then action=hold; fi
                    ;;

                follow*)
                    if change_role "${action#* }" "$REPLICATION_PORT"; then
                        withdraw_as_successor
                        say "handed over to ${action#* }"
                        return
                    fi
                    ;;
                give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
                resume) resume_writes; return ;;
            esac

            if [ "$action" = hold ] && [ -n "$other" ]; then renew_hold "$other" & fi
        fi
        sleep 0.1
    done
    echo "no hand-over within $HAND_OVER_SECONDS s"

    case $action in hold | follow*) ;; *) resume_writes ;; esac
}
