# What the guard does to the Redis of its member, whose address is in the variable 'address'.
# shellcheck shell=sh disable=SC2154

# ask_failover SURVEY [NAME]: has a Sentinel start a failover, but not that of the member NAME, which is stopping. Everybody asks
# them in the same order: two that start one at the same time may name two masters for good. One that did not answer is not asked,
# since it would act when it wakes up; nor is one that still finishes the failover before.
ask_failover() {
    for name in $MEMBERS; do
        if [ "$name" = "${2-}" ] || ! echo "$1" | grep -q "^vote .* $name " || echo "$1" | grep -q "^failover .* $name$"; then
            continue
        fi
        reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
        echo "asked the Sentinel of $name for a failover: $reply"
        case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
    done
    return 1
}

# change_role ADDRESS PORT, change_role no one: as Sentinel does it: the role outlives a restart, and clients reconnect.
change_role() {
    reply=$(redis_at localhost replicaof "$@") || true
    echo "told Redis 'replicaof $*': $reply" >&2
    case $reply in OK*) ;; *) return 1 ;; esac
    reconnect_clients localhost
}

# reconnect_clients HOST: of a Redis whose role has changed.
reconnect_clients() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' 'client unpause' 'config rewrite' |
        redis_at "$1" >/dev/null || true
}

# Milliseconds. A pause is renewed while it is needed, so that a guard that dies leaves no master paused for ever.
PAUSE=15000

pause_writes() {
    case $(redis_at localhost client pause "$PAUSE" write) in
        OK) ;;
        # Clients can write from the moment at which the script ends.
        BUSY*) redis_at localhost -r 200 -i 0.005 client pause "$PAUSE" write | grep -qx OK ;;
        *) false ;;
    esac
}

resume_writes() {
    redis_at localhost client unpause >/dev/null || true
}

# offer COPY: tells the other guards how new the data is. The message is the name of a connection to this member's Sentinel, so it
# ends with the guard.
offer() {
    if [ "$1" != "${offered-}" ] || ! kill -0 "${offer_process-}" 2>/dev/null; then
        withdraw_offer
        if [ "$1" = joins ]; then keep_saying client setname joins; else keep_saying client setname copy:"$1"; fi
        offer_process=$!
        offered=$1
    fi
}

withdraw_offer() {
    [ -z "${offer_process-}" ] || kill "$offer_process" 2>/dev/null || true
    offer_process=
    offered=
}

# claim: tells them in the same way that this member is about to start as master.
claim() {
    keep_saying client setname claim
    claim_process=$!
}

withdraw_claim() {
    [ -z "${claim_process-}" ] || kill "$claim_process" 2>/dev/null || true
    claim_process=
}

# keep_saying client setname NAME: returns when others can see the name.
keep_saying() {
    (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if sentinel_at localhost client list | grep -q " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
        sleep 0.05
    done
}

# redis_config MASTER: redis.conf for a member that follows MASTER, or is MASTER.
redis_config() {
    server_config redis
    echo "replica-announce-ip $address"
    echo "replica-announce-port $REPLICATION_PORT"
    [ "$1" = "$address" ] || echo "replicaof $1 $REPLICATION_PORT"
    case $NEVER_MASTER in *" $INDEX "*) echo "replica-priority 0" ;; esac
}

# allow_promotion: a replica starts with priority 0; this gives it the configured one.
allow_promotion() {
    [ -e /data/conf/unsynced ] || return 0
    priority=$(redis_config "$address" | awk '$1 ~ /^(replica|slave)-priority$/ { value = $2 } END { gsub(/"/, "", value); print value }')
    [ "$(redis_at localhost config set replica-priority "${priority:-100}")" != OK ] || rm /data/conf/unsynced
}

# explain REASON [ADDRESS]: why the guard waits, for people.
explain() {
    by_hand="start with the data of this member: kubectl exec $POD -c split-brain-fix -- touch /data/conf/master"
    case $1 in
        majority) echo "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master." \
            "Other members may have newer data, so a Redis that has not started waits. If they are lost, $by_hand" ;;
        failover | claim) echo "Redis waits until another member is the master" ;;
        newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
        missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
        offer) echo "Redis waits for a member that has not said how new its data is. If its containers cannot start, $by_hand" ;;
        restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers" ;;
        join) echo "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own" ;;
        damaged) echo "Redis waits: the append-only file or dump of $2 is damaged, and no member has a sound copy." \
            "The log of its container redis says how to repair it" ;;
        refuses) echo "The member $2 refuses this pod, so nothing is changed. Compare passwords and certificates, and check maxclients" ;;
        loads) echo "The member $2 is loading its data" ;;
        busy) echo "The Redis of $2 is busy" ;;
        split) echo "The Sentinels name different masters since the same failover" ;;
        sync) echo "Redis is still not in sync with $2" ;;
        *) echo "The member ${2-} does not answer" ;;
    esac
}
