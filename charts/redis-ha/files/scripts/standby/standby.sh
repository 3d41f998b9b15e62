# standby.sh in redisha's templates/scripts/standby has the comments.

# shellcheck shell=sh source=/dev/null disable=SC2034,SC2153,SC3043
for part in sides.sh calls.sh reasons.sh copy.sh waiting.sh switch.sh source.sh; do . "$SCRIPTS/$part"; done


MOST_BEHIND=30

SWITCH_PAUSE=3

PROXY_NEWS='publish redisha:hand-over sides'

SPREAD=


standby_step() {
    if ! is_standby && [ -s "$SIDE" ] && [ "$ACTION" != start ] && [ ! -e /data/conf/side-news ]; then return 1; fi
    if is_standby && ! stand_by; then
        nap 0.3
        return 0
    fi
    hear_other_side
    judge_sides
    if [ "$SIDE_ACTION" = claim ]; then
        store_side && claim
        judge_sides
    fi
    act_on_sides || nap 1
    withdraw_claim
    if [ -e /data/conf/side-news ]; then rm -f /data/conf/side-news; fi
    case $SIDE_ACTION in serve | block | call | wake) return 1 ;; esac
}


hear_other_side() {
    read_orders
    CALLER='' OTHER=''
    if is_standby; then
        ask_other_side any
    elif [ -e /data/conf/side-news ]; then
        IFS='|' read -r CALLER OTHER </data/conf/side-news || true
    elif ! observe_members | grep -qE ' state=(master|replica) '; then
        ask_other_side any
    fi
}

act_on_sides() {
    case $SIDE_ACTION in
        serve | block | call | wake | begin) store_side ;;
        look) await_other_side ;;
        gather) gather ;;
        yield*) give_way_to "${SIDE_ACTION#* }" ;;
        step-down) step_down ;;
        ask) ask_source ;;
        switch) block_source ;;
        promote) name_successor && become_master "with all writes of $OTHER_HOST" ;;
        force) name_successor && become_master 'without the source, whose last writes it may lack' ;;
        join*) join_successor "${SIDE_ACTION#* }" ;;
        compare) store_side && forget_orders "$SIDE_NOTE" /data/in-sync && end_redis ;;
        undecided) false ;;
        *) keep_copying ;;
    esac
}

await_other_side() {
    if [ "$LAST" != look ]; then echo "The volume is new, so the guard asks $OTHER_HOST for up to $PATIENCE s whether it is the source"; fi
    begin look
    nap 1
}


gather() {
    if [ "$LAST" != 'wait standby' ]; then begin 'wait standby'; fi
    offer joins
    if [ "$(seconds_since_begin)" -ge "$PATIENCE" ]; then note_wait standby; fi
    reconcile waiting "$(survey)" || true
    nap 0.5
}


stand_by() {
    if has_quorum; then forbid_elections localhost; fi
    if [ "$ACTION" = start ]; then
        if [ ! -e /data/conf/redis.conf ]; then start_standby; fi
        return 1
    fi
    if has_unique_data; then

        apply_cell writable=no || true
        end_redis
        return 1
    fi
    withdraw_offer
    if [ -e /data/conf/history ] || [ "$(echo "$SEEN" | pick state)" = master ]; then
        keep_standby_settings
        change_role "${NOBODY% *}" "${NOBODY#* }" || return 1
        forget_own_history
        SEEN=$(survey_own)
    fi
    case $SEEN in *' link=up '* | *" follows=${NOBODY% *} "*) DIALLING= ;; *) stop_dialling ;; esac
}
