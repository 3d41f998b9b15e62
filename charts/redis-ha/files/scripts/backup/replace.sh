# How the master's guard replaces the data with a dump that replace_request.sh has received: it saves the present data, restarts
# Redis with the dump, and prevents a failover meanwhile. The replicas then copy the master.
# shellcheck shell=sh disable=SC2154

# One line: the name under which the present data is kept, then 'requested', 'saving', 'loading', 'done RUN_ID' or 'failed WHY'.
REQUEST=/data/conf/restore
# While this link to the present data exists, an interruption brings that data back. Its removal commits the restore.
ROLLBACK=/data/restore/rollback

# recover_restore: at the start of the guard.
recover_restore() {
    if [ -e $ROLLBACK ] && is_stopped; then
        echo "A restore was interrupted; the data from before it is used"
        put_in_place $ROLLBACK
    fi
    [ ! -d /data/restore ] || rm -f $ROLLBACK $REQUEST /data/restore/*.new
    echo $$ >/data/conf/guard-pid || true
}

restore_if_requested() {
    [ -e $REQUEST ] && read -r kept progress <$REQUEST && [ "$progress" = requested ] || return 0
    begin restore
    outcome="failed the guard was busy for a minute"
    if [ $(($(date +%s) - $(stat -c %Y $REQUEST))) -lt 60 ]; then
        claim
        if ! replace_data; then
            rm -f "/data/restore/$kept.new"
            # After a failed save Redis refuses writes until one succeeds.
            [ "$(info_field rdb_last_bgsave_status)" != err ] || redis_at localhost bgsave || true
            resume_writes
        fi
        withdraw_claim
    fi
    rm -f "/data/restore/$kept.new"
    report_restore "$outcome" || true
}

# replace_data: sets 'outcome'.
replace_data() {
    outcome="failed the Sentinels do not agree that $POD is the master"
    report_restore saving && [ "$(agreed_master)" = "$ADDRESS" ] || return
    outcome="failed $POD could not save the present data: its disk is full, or BGSAVE is disabled"
    save_paused && ln "$(path_of dump)" "/data/restore/$kept" || return
    outcome="failed the Redis of $POD did not stop: SHUTDOWN is disabled, or a failover has begun"
    [ "$(named_here)" = "$ADDRESS" ] && stop_redis || return
    outcome="failed the Redis of $POD did not start with the dump; see: kubectl logs -n $NAMESPACE $POD -c redis --previous"
    ln "/data/restore/$kept" $ROLLBACK && sync /data/restore || return
    report_restore loading
    if start_with "/data/restore/$kept.new"; then
        outcome="done $(info_field run_id)"
    else
        start_with $ROLLBACK
    fi
    rm $ROLLBACK
    sync /data/restore
}

report_restore() {
    echo "restore: $1"
    echo "$kept $1" >$REQUEST.$$ && mv $REQUEST.$$ $REQUEST
}

info_field() {
    redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
}

is_stopped() {
    [ "$(redis_state)" = absent ]
}

# prevent_failover: each guard gives its Sentinel the quorum back when this one's claim has ended, and replaces a master that is gone.
prevent_failover() (
    for name in $MEMBERS; do
        sentinel_at "$(host_of "$name")" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null &
    done
    wait
)

# save_paused: writes wait from here on, so the dump has every acknowledged one.
save_paused() {
    saving=
    while prevent_failover && pause_writes; do
        if [ -z "$saving" ]; then
            case $(LIMIT=10 redis_at localhost bgsave) in
                *started*) saving=yes ;;
                *'in progress'* | *'child process'*) ;;
                *) return 1 ;;
            esac
        elif [ "$(info_field rdb_bgsave_in_progress)" = 0 ]; then
            [ "$(info_field rdb_last_bgsave_status)" = ok ]
            return
        fi
        nap 0.5
    done
    return 1
}

stop_redis() {
    LIMIT=30 redis_at localhost shutdown nosave
    for _ in 1 2 3 4 5; do
        if is_stopped; then return 0; fi
        nap 1
    done
    return 1
}

# put_in_place DUMP
put_in_place() {
    rm -rf "$(path_of aof-folder)" "$(path_of aof)" "$(path_of dump)" && ln "$1" "$(path_of dump)" && sync /data
}

# start_with DUMP: fails if Redis ends while it loads. The kubelet delays a restart by up to 300 s.
start_with() {
    put_in_place "$1" || return
    rm -f /data/conf/starts
    end=$(($(date +%s) + 400))
    while :; do
        case $(redis_state) in
            absent) [ "$(date +%s)" -lt "$end" ] || return ;;
            loading | silent) ;;
            *) return 0 ;;
        esac
        if [ ! -e /data/conf/redis.conf ]; then
            [ ! -s /data/conf/starts ] && [ "$(named_here)" = "$ADDRESS" ] || return
            configure_master
        fi
        prevent_failover
        nap 0.5
    done
}
