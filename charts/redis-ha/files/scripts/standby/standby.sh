# The rounds of a member whose release is one side of a pair (values 'standby'). In a standby they replace those of the guard.
# In a source they run in a job, so that a silent other side delays no repair. docs/internals/standby.md has the design.
# shellcheck shell=sh source=/dev/null disable=SC2034,SC2153,SC3043
for part in sides.sh copy.sh switch.sh; do . "$SCRIPTS/$part"; done

# Seconds that a standby may be behind before it raises an alert. A master pings its replicas every 10 s.
MOST_BEHIND=30
# What the log has last said about the other side.
SAID=

# standby_step: called before each check of the guard, which is left out if this succeeds.
standby_step() {
    if ! is_standby && [ -s "$SIDE" ] && [ "$ACTION" != start ] && [ ! -e /data/conf/side-news ]; then return 1; fi
    rm -f /data/conf/side-news
    if is_standby && ! stand_by; then
        nap 0.3
        return 0
    fi
    judge_sides
    if [ "$SIDE_ACTION" = claim ]; then
        claim
        judge_sides
    fi
    case $SIDE_ACTION in
        serve | block) store_side; return 1 ;;
        gather) gather ;;
        begin) store_side ;;
        step-down) step_down ;;
        switch) switch_sides ;;
        take-over) take_over_alone ;;
        join*) join_successor "${SIDE_ACTION#* }" ;;
        compare) store_side && forget_orders && end_redis ;;
        *) withdraw_claim; keep_copying ;;
    esac || nap 1
    withdraw_claim
}

# gather: the volume is new, and the role of the release is not known yet.
gather() {
    if [ "$LAST" != 'wait standby' ]; then begin 'wait standby'; fi
    offer joins
    if [ "$(seconds_since_begin)" -ge "$PATIENCE" ]; then note_wait standby; fi
    reconcile waiting "$(survey)" || true
    nap 0.5
}

# stand_by: makes Redis a replica that nobody promotes. Fails while it is none.
stand_by() {
    if has_quorum; then forbid_elections localhost; fi
    if [ "$ACTION" = start ]; then
        if [ ! -e /data/conf/redis.conf ]; then start_standby; fi
        return 1
    fi
    if has_unique_data; then
        # On a full disk, Redis may not end.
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
    if [ -n "$DIALLING" ] && [ "$(link_state)" != handshake ]; then DIALLING=; fi
}

keep_copying() {
    local phase=standing
    if store_side && [ "$(noted other)" = known ] && echo "$SIDES" | grep -q '^own .* accepts=yes'; then rm -f /data/conf/accept-source; fi
    keep_standby_settings
    case $SIDE_ACTION in
        dial-source) dial "$OTHER_HOST" "$OTHER_PORT" "$(if [ -n "$OTHER_TLS" ]; then echo yes; else echo no; fi)" ;;
        dial*) dial "${SIDE_ACTION#* }" "$REPLICATION_PORT" "$(next_setting tls-replication no)" ;;
        cut) redis_at localhost client kill type master >/dev/null || true ;;
    esac
    # A member that can copy is ready when it has. One that cannot must not hold up the update that lets it take over.
    case $(noted other):$(noted copy):$(own_fact loading) in known:current:0) ;; known:* | *:1 | *:) phase=copying ;; esac
    reconcile $phase "$(own_redis)" || true
    tend_standby
    case $SIDE_ACTION:$(noted copy):$(noted told) in
        dial* | cut:*) ;;
        rest:current:) watch_link ;;
        await:* | *:current:*) nap 0.2 ;;
        *) nap 1 ;;
    esac
}

# own_fact KEY: of this Redis in the last observation.
own_fact() {
    echo "$SIDES" | pick "$1" redis "member=$ADDRESS"
}

tend_standby() {
    local behind
    # The block stays for as long as a Sentinel could promote this member.
    if is_blocked && ! survey | grep -qE '^failover | side=source '; then lift_block; fi
    if [ -e /data/conf/ready ]; then
        rm -f /data/conf/starts
        if is_mark_old && [ "$(noted copy)" = current ]; then forget_divergence; fi
    fi
    behind=$(noted behind)
    if [ -z "$behind" ] || [ "$behind" -gt $MOST_BEHIND ]; then raise_alert STANDBYBEHIND; fi
    if is_diverged; then raise_alert DIVERGED; fi
    tend_set_aside
    say_side
}

# say_side: for the log and for 'redisha status', once.
say_side() {
    local text
    text=$(explain_side "$(noted other)" "$(noted waits)")
    if [ "$text" = "$SAID" ]; then return 0; fi
    SAID=$text
    if [ -n "$text" ]; then echo "$text" | tee /data/conf/waiting; else rm -f /data/conf/waiting; fi
}

# explain_side OTHER WAITS
explain_side() {
    local alone='To take over without it, stop it for good and empty standby.host'
    case $1:$2 in
        *:majority) echo "The take-over waits for $MAJORITY members and their Sentinels" ;;
        *:missing) echo "The take-over waits $PATIENCE s for the members that do not answer" ;;
        *:loading) echo "The take-over waits for a member that loads its data" ;;
        *:behind) echo "The take-over waits until the standby has caught up with $OTHER_HOST" ;;
        *:silent) echo "The take-over waits until $OTHER_HOST has been silent for $PATIENCE s" ;;
        *:refusing) echo "The take-over waits: $OTHER_HOST runs, but does not let this release block its writes. $alone" ;;
        *:rejected) echo "The take-over waits: the standby has rejected commands of $OTHER_HOST. $alone" ;;
        *:no-copy) echo "The take-over waits: the standby has never copied $OTHER_HOST. $alone" ;;
        none:) echo "The standby keeps its data and copies nothing, since standby.host is empty" ;;
        silent:) echo "The standby keeps its data and waits: $OTHER_HOST does not answer" ;;
        refusing:) echo "The standby keeps its data and waits: $OTHER_HOST is busy, is no master, or refuses its password or certificate" ;;
        empty:) echo "The standby keeps its data and waits: $OTHER_HOST has come back empty. See docs/standby.md" ;;
        unrelated:) echo "The standby keeps its data and waits: $OTHER_HOST is not known to have the data that it copied. See docs/standby.md" ;;
    esac
}

# watch_other_side: the job of a source. It blocks the release from which this one has taken over, and leaves all else to the guard's loop.
watch_other_side() {
    while sleep 0.2; do
        if is_standby || [ ! -s "$SIDE" ]; then sleep 1; continue; fi
        ADDRESS=$(own_address)
        judge_sides
        if is_standby; then continue; fi
        if [ "$NEXT_SIDE" != "$(first_line "$SIDE")" ]; then
            true >/data/conf/side-news
            wake_guard $$
        elif [ "$(noted other)" = writable ] && ! { [ "$SIDE_ACTION" = block ] && block_again; }; then
            raise_alert TWOSOURCES
        fi
        # A master that is blocked is about to learn of its successor. The other side ends the subscription when it has taken over.
        if ! is_blocked && [ -z "$(redis_at localhost subscribe redisha)" ]; then sleep 1; fi
    done
}
