#!/bin/sh
# The guard of this member: chooses the role in which Redis starts, checks that the role stays what the Sentinels say, and hands
# over to another member when the pod stops. Each round observes, decides and acts.
# With the argument 'once' it only writes redis.conf, for a pod that has no guard.
# shellcheck source=/dev/null
set -eu
umask 077
for part in redisha.sh observe.sh decide.sh act.sh step_down.sh hand_over.sh volume.sh data_files.sh upkeep.sh replace.sh; do . "/readonly-config/$part"; done
if follows_secrets; then . /readonly-config/secrets.sh; fi
if [ -n "$JOIN_HOST" ]; then
    . /readonly-config/join.sh
else
    join_is_pending() { false; }
    join_step() { false; }
    join_allows_election() { :; }
    join_as_master() { :; }
    join_stop() { :; }
fi

# consider QUESTION: sets 'seen' to a survey and 'action' to what follows from it. Patience counts only while the action stays
# the same, so time spent on one reason never excuses another.
consider() {
    seen=$(survey)
    action=$({
        printf '%s\n' "question $1 $address" "last $times $(($(date +%s) - since)) $last" "$seen"
        [ ! -e /data/conf/master ] || echo by-hand
    } | decide)
    [ "$action" = "$last" ] || [ "$action" = claim ] || begin "$action"
    times=$((times + 1))
    case $times:$action in
        6:wait*)
            # shellcheck disable=SC2086
            explain ${action#wait } | tee /data/conf/waiting >&2
            ;;
    esac
}

# begin ACTION
begin() {
    last=$1
    times=0
    since=$(date +%s)
    rm -f /data/conf/waiting
}

# choose_role: waits until 'action' is a role.
choose_role() {
    # What somebody has decided counts for one start: at the next one another member may be the master.
    rm -f /data/conf/master /data/conf/ready
    saved=$(last_saved)
    if join_is_pending "$saved"; then copy=joins; else copy=$(describe_copy "$saved"); fi
    begin start
    while :; do
        if [ -e /data/conf/damaged ] && [ "$copy" != joins ]; then offer 0:0:1; else offer "$copy"; fi
        # The other members are created only when this one is ready.
        [ "$POD_MANAGEMENT" != OrderedReady ] || : >/data/conf/ready
        consider start
        if [ "$action" = claim ]; then
            claim
            consider start
        fi
        case $action in
            master | replica* | join* | running) return ;;
            failover) ask_failover "$seen" || true ;;
        esac
        withdraw_claim
        if [ "$times" -lt 5 ]; then
            nap 0.5
        else
            calm_sentinel
            follow_addresses
            nap 1
        fi
    done
}

GUARDED='# guarded: the container split-brain-fix decides the role'

# configure FIRST_LINE master|replica|join [MASTER [keys]]: Redis starts when the file is there.
configure() {
    [ "$2" != running ] || return 0
    if [ "$2" != master ] && [ -e /data/conf/damaged ]; then
        touch -d @0 /data/in-sync
        set_aside damaged
        rm /data/conf/damaged
        copy=0:0:0
    fi
    # Redis does not remove what a power cut left, and on_disk would take it for a copy in progress.
    rm -f /data/*/temp-*.incr /data/conf/unsynced
    case $2:${3-} in
        master:) echo "$OWN ($address) starts as master" ;;
        "join:$address") echo "$OWN ($address) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
        *) echo "$OWN ($address) starts as replica of $3" ;;
    esac
    {
        echo "$1"
        redis_config "${3:-$address}"
        [ "$2" != join ] || join_config "$3"
        # Sentinel would promote even a replica that has not copied anything yet.
        if [ -n "$1" ] && [ "${4-}" = keys ] && [ -z "$JOIN_HOST" ]; then
            echo "$copy" >/data/conf/unsynced
            echo "replica-priority 0"
        fi
    } >/data/conf/redis.conf.new
    mv /data/conf/redis.conf.new /data/conf/redis.conf
}

start_redis() {
    choose_role
    # shellcheck disable=SC2086
    configure "$GUARDED" $action
    tries=50
    while [ "$tries" -gt 0 ] && [ -e /data/conf/redis.conf ] && [ -z "$(redis_at localhost ping)" ]; do
        sleep 0.2
        tries=$((tries - 1))
    done
    withdraw_claim
    withdraw_offer
    # The Sentinels may still name a member that is not there. They need a second to see this one.
    tries=10
    while [ "$action" = master ] && [ "$tries" -gt 0 ] && [ "$(echo "$seen" | agreed)" != "$address" ]; do
        if echo "$seen" | grep -q '^failover ' || ask_failover "$seen"; then break; fi
        nap 1
        seen=$(survey)
        tries=$((tries - 1))
    done
}

# keep_healthy MASTER KNOWN: Redis is in its place, and Sentinel knows so many other members.
keep_healthy() {
    [ "$last" = healthy ] || { begin healthy; rm -f /data/conf/starts /data/conf/damaged; }
    pause=$INTERVAL
    allow_promotion
    restore_timeout
    tend_set_aside
    record_in_sync "$1" || pause=1
    # In a network that does not route a pod to itself, the master's own Sentinel never finds it.
    allow_elections || [ $(($(date +%s) - since)) -ge "$PATIENCE" ] || { nap 0.5; return; }
    : >/data/conf/ready
    [ "$1" != "$address" ] || join_as_master
    [ "$2" -lt "$REPLICAS" ] || forget_strangers || pause=3
    rest "$pause"
}

repair() {
    rm -f /data/conf/ready
    consider repair
    # shellcheck disable=SC2086
    set -- $action
    case $1 in
        follow) change_role "$2" "$REPLICATION_PORT" || true ;;
        promote) change_role no one || true ;;
        failover) explain split; ask_failover "$seen" || true ;;
        replace)
            # The master is gone for good, and an old copy is better than none.
            grep -qsx 0:0:0 /data/conf/unsynced || allow_promotion
            # The survey took seconds if a member did not answer. Another guard may have been faster.
            [ "$(named_here)" != "$2" ] || ask_failover "$seen" || [ -z "${3-}" ] || change_role no one || true
            ;;
    esac
    # The rest leaves time for an election, but a Sentinel without a quorum begins none.
    if { [ "$1" = confirm ] && { [ "$2" != replace ] || has_quorum; }; } || [ "$times" -gt 60 ]; then rest "$RETRY_INTERVAL"; fi
    nap 1
}

# nap SECONDS: a shell answers a signal at once only while it waits for a process in the background.
nap() {
    sleep "$1" &
    until wait $! || ! kill -0 $! 2>/dev/null; do :; done
}

# rest SECONDS: ends early when the guard is woken, and when Redis ends or changes its role, since that closes the connection.
rest() {
    [ ! -e /data/conf/woken ] || return 0
    (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &
    trap : USR1
    wait $! 2>/dev/null || kill $! 2>/dev/null || true
    trap '' USR1
    nap 0.3
}

# The hooks of Redis and Sentinel wait for the file.
stop() {
    [ -z "${watcher-}" ] || kill "$watcher" 2>/dev/null || true
    withdraw_claim
    join_stop
    hand_over
    : >/data/conf/stopped
    exit 0
}

address=$(await_address "$OWN")
note_addresses
if [ "${1-}" = once ]; then
    choose_role
    # shellcheck disable=SC2086
    configure '' $action
    withdraw_claim
    withdraw_offer
    rm -f /data/conf/ready
    exit 0
fi

# Standard output may be /dev/null at the moment of the signal: a shell redirects itself for a function.
trap 'stop >&2' TERM INT
# Only rest listens: bash 5.2 ends with a syntax error if a trap runs while it reads a command substitution.
trap '' USR1
rm -f /data/conf/stopped
recover_restore
if follows_secrets; then follow_secrets & fi
if [ "$REPLICAS" -gt 1 ]; then
    sentinel_events | watch_elections &
    watcher=$!
fi
begin start
while :; do
    [ ! -e /data/conf/woken ] || rm -f /data/conf/woken
    restore_if_requested
    calm_sentinel
    follow_addresses
    action=$({ echo "question check $address"; survey_member "$OWN" "$address"; } | decide)
    if [ "$action" = start ]; then
        start_redis
    elif join_step; then
        nap 1
    elif [ "$action" = repair ]; then
        repair
    else
        # shellcheck disable=SC2086
        keep_healthy ${action#healthy }
    fi
done
