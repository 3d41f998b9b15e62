# The rounds of a member whose release is one side of a pair (values 'standby'). In a standby they replace those of the guard.
# docs/internals/standby.md has the design.
# shellcheck shell=sh source=/dev/null disable=SC2034,SC2153,SC3043
for part in sides.sh calls.sh copy.sh switch.sh source.sh reasons.sh; do . "$SCRIPTS/$part"; done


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
    case $SIDE_ACTION in serve | block | call | wake | hang-up) return 1 ;; esac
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
        serve | block | call | wake | hang-up | begin) store_side ;;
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

keep_copying() {
    local phase=standing
    withdraw_claim
    if store_side && [ -e /data/conf/accept-source ] && notes other=known && echo "$SIDES" | grep -q '^own .* accepts=yes'; then
        rm -f /data/conf/accept-source
    fi
    keep_standby_settings
    case $SIDE_ACTION in
        dial-source) dial "$OTHER_HOST" "$OTHER_PORT" "$(if [ -n "$OTHER_TLS" ]; then echo yes; else echo no; fi)" ;;
        dial*) dial "${SIDE_ACTION#* }" "$REPLICATION_PORT" "$(next_setting tls-replication no)" ;;
        cut) redis_at localhost client kill type master >/dev/null || true ;;
        lift) unblock_source ;;
    esac
    spread_news
    if is_about_to_copy; then phase=copying; fi
    reconcile $phase "$(own_redis)" || true
    tend_standby
    watch_jobs
    case $SIDE_ACTION:$NOTE in
        dial* | cut:* | ask:*) ;;
        rest:*' told='*) await_change "$SHORT_REST" /data/conf/woken ;;
        rest:*' calm=yes') await_change "$CALM_REST" /data/conf/woken ;;
        await:*) nap 0.3 ;;
        *) await_change "$SHORT_REST" /data/conf/woken ;;
    esac
}


is_about_to_copy() {
    if [ "$(own_fact loading)" != 0 ]; then return 0; fi
    if ! notes other=known || notes copy=current || notes keeps=yes; then return 1; fi
    ! echo "$SIDES" | grep -qE ' retry=| tries=([2-9]|1[0-9])'
}


spread_news() {
    local word news=
    for word in $NOTE; do
        case $word in other=* | forwards=* | copy=* | orders=*) news="$news $word" ;; esac
    done
    if [ "$news" = "$SPREAD" ]; then return 0; fi
    SPREAD=$news
    echo "$PROXY_NEWS" | redis_at localhost >/dev/null || true
    tell_members look
}

tend_standby() {
    local behind

    case $SIDES in *" needs=$BLOCKED "*) if ! survey | grep -qE '^failover | side=source '; then unblock_own; fi ;; esac
    if [ -e /data/conf/ready ] && [ -e /data/conf/starts ]; then rm -f /data/conf/starts; fi
    if is_diverged && [ "$(own_fact link)" = up ]; then end_resync; fi
    case $NEXT_SIDE in *@lapsed*) rm -f /data/conf/take-over ;; esac
    behind=$(field behind "$NOTE")
    if [ -z "$behind" ] || [ "$behind" -gt $MOST_BEHIND ]; then raise_alert STANDBYBEHIND; fi
    if is_diverged; then raise_alert DIVERGED; fi
    tend_set_aside
    say_side
}
