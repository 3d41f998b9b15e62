#!/bin/sh
# The guard of this member: decides in which role Redis starts, checks that the role stays what the Sentinels say, and hands
# over to another member when the pod stops.
set -eu
umask 077
# shellcheck source=/dev/null
. /readonly-config/redisha.sh

if [ -n "$JOIN_HOST" ]; then
    # shellcheck source=/dev/null
    . /readonly-config/join.sh
else
    join_is_pending() { false; }
    join_step() { false; }
    join_allows_election() { :; }
    join_as_master() { :; }
    join_stop() { :; }
fi

own=$(name_of "$(own_index)")
address=$(await_address "$own")

# say TEXT: once, until there is something else to say.
said=
say() {
    [ "$1" = "$said" ] || echo "$1" >&2
    said=$1
}

# copy: how new the data on this volume is, as 'EPOCH:MASTER:SAVED'. EPOCH counts failovers, MASTER is 1 if this member was the
# master then, SAVED is the time of the last write to the data, or of the last look that found this member in sync when it
# wrote later than that: what a member writes that has lost its master is not new.
copy() {
    saved=$(find /data -path /data/conf -prune -o -type f ! -name 'temp-*' ! -name 'last-master*' ! -name in-sync \
        -exec stat -c %Y {} + 2>/dev/null | sort -n | tail -n 1)
    if join_is_pending "$saved"; then
        echo joins
        return
    fi
    # Data that somebody else put here counts as it is. What Redis copies to a new disk counts once in-sync says so.
    [ -e /data/in-sync ] || touch -d "@${saved:-0}" /data/in-sync
    synced=$(stat -c %Y /data/in-sync)
    if [ "$synced" -eq 0 ] || [ -z "$saved" ]; then
        echo 0:0:0
        return
    fi
    latest=$((synced + INTERVAL))
    [ "$saved" -le "$latest" ] || saved=$latest
    epoch=0
    master=
    [ ! -s /data/last-master ] || read -r epoch master </data/last-master
    if [ "$master" = "$own" ]; then master=1; else master=0; fi
    echo "$epoch:$master:$saved"
}

# decide: waits until it is clear which member is the master, and sets 'master' to its address.
decide() {
    # What somebody has decided counts for one start: at the next one another member may be the master.
    rm -f /data/conf/master
    joins=
    copy=$(copy)
    was_master=$(echo "$copy" | cut -d: -f2)
    begin=$(date +%s)
    while :; do
        waited=$(($(date +%s) - begin))
        # The name of this connection tells the other guards how new the copy is.
        { if [ "$copy" = joins ]; then echo "client setname joins"; else echo "client setname copy:$copy"; fi; sleep 5; } | LIMIT=6 sentinel_at localhost >/dev/null &
        # The other members are created only when this one is ready.
        [ "$POD_MANAGEMENT" != OrderedReady ] || : >/data/conf/ready
        seen=$(survey)
        named=$(echo "$seen" | agreed)
        if [ "$copy" = joins ] && ! echo "$seen" | grep -q '^runs \|^copy '; then
            if [ "$(echo "$seen" | grep -c '^joins ')" -eq "$REPLICAS" ] && [ -n "$named" ]; then
                joins="replica of $JOIN_HOST:${JOIN_PORT:?}"
                master=$named
                return
            fi
            [ "$waited" -lt 5 ] || say "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own"
            sleep 1
            continue
        fi
        # When a member has taken over, the others still have what they copied.
        seen=$(echo "$seen" | sed 's/^joins slave/runs slave/')
        # The newest copy, and how many there are. Of equal ones, as in a new release, that of the named member is the best.
        best=$(echo "$seen" | awk -v named="$named" '$1 == "copy" { print $2, $3, $4, ($5 == named), $5 }' |
            sort -k1,1nr -k2,2nr -k3,3nr -k4,4nr -k5 | awk 'NR == 1 { best = $5 } END { print best, NR }')
        if [ -e /data/conf/master ]; then
            say "/data/conf/master is there, so the data of this member counts"
            master=$address
            return
        elif [ -z "$named" ]; then
            reason="Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master. Other members may have newer data, so Redis waits. If they are lost, start with the data of this member: kubectl exec $(cat /proc/sys/kernel/hostname) -c split-brain-fix -- touch /data/conf/master"
        elif echo "$seen" | grep -q "^runs master $named "; then
            master=$named
            return
        elif echo "$seen" | grep -q '^runs '; then
            # Those that run have in memory what this member may not have on its disk, so one of them becomes the master if it can.
            reason="Redis waits until another member is the master"
            if [ "$named" = "$address" ] && ! echo "$seen" | grep -qx failover && ! ask_failover && [ "$waited" -ge "$PATIENCE" ] && [ "$was_master" = 1 ]; then
                master=$address
                return
            fi
        elif [ "${best% *}" != "$address" ]; then
            reason="Redis waits for the member with the newest data: ${best% *}"
        elif [ "$named" = "$address" ] || [ "${best#* }" -eq "$REPLICAS" ] || [ "$waited" -ge "$PATIENCE" ]; then
            master=$address
            return
        else
            reason="Redis waits $PATIENCE s for the members that do not answer"
        fi
        [ "$waited" -lt 5 ] || say "$reason"
        calm_sentinel
        sleep 1
    done
}

# calm_sentinel: Sentinel may use a whole processor once the Service of a member had no endpoints for a moment
# (redis/redis#9956). New connections end that. It forgets the other members then and finds them through the master, so it keeps
# them while there is none.
calm_sentinel() {
    now=$(date +%s)
    [ $((now - calm)) -ge 10 ] || return 0
    used=$(sentinel_at localhost info cpu | tr -d '\r' | awk -F: '/^used_cpu_(sys|user):/ { sum += $2 } END { if (NR) print int(sum) }')
    if [ -n "$busy" ] && [ $(((used - busy) * 2)) -gt $((now - calm)) ] &&
        sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
        echo "Sentinel used $((used - busy)) s of processor time in $((now - calm)) s; it gets new connections" >&2
        sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
    fi
    calm=$now
    busy=$used
}
calm=0
busy=

start_redis() {
    decide
    # Redis does not remove what a power cut left, and on_disk would take it for a copy in progress.
    rm -f /data/*/temp-*.incr
    echo "$own ($address) starts as $([ "$master" = "$address" ] && echo "${joins:-master}" || echo "replica of $master")"
    {
        echo '# guarded: the container split-brain-fix decides the role'
        with_passwords /readonly-config/redis.conf
        echo "replica-announce-ip $address"
        echo "replica-announce-port $REPLICATION_PORT"
        [ "$master" = "$address" ] || echo "replicaof $master $REPLICATION_PORT"
        case $NEVER_MASTER in *" $(own_index) "*) echo "replica-priority 0" ;; esac
        [ -z "$joins" ] || join_config "$master"
    } >/data/conf/redis.conf.new
    mv /data/conf/redis.conf.new /data/conf/redis.conf
    tries=50
    while [ "$tries" -gt 0 ] && [ -e /data/conf/redis.conf ] && [ -z "$(redis_at localhost ping)" ]; do
        sleep 0.2
        tries=$((tries - 1))
    done
    # The Sentinels may still name a member that is not there. They need a second to see this one.
    tries=10
    until [ "$master" != "$address" ] || [ "$named" = "$address" ] || [ "$tries" -eq 0 ] || ask_failover; do
        sleep 1
        tries=$((tries - 1))
    done
}

# named_here: the master that the Sentinel of this member names.
named_here() {
    sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1
}

# in_place: whether this Redis is the master that its Sentinel names, or a replica in sync with that one.
in_place() {
    named=$(named_here)
    state=$(redis_at localhost role | awk 'NR == 1 || $0 == "connected" || NR == 2 && /[.:]/' | tr '\n' ' ')
    [ "$state" = "slave $named connected " ] || { [ "$state" = "master " ] && [ "$named" = "$address" ]; }
}

# can_elect: whether Sentinel has its quorum, which it gets here once it has found the master (see init.sh).
can_elect() {
    ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf || {
        join_allows_election &&
        ! sentinel_at localhost sentinel master "$GROUP" | grep -q s_down &&
            [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
    }
}

# find_cure: sets 'cure' to what this Redis has to be told, where neither it nor the Sentinels get it into its place.
find_cure() {
    cure=
    seen=$(survey)
    named=$(echo "$seen" | agreed)
    if echo "$seen" | grep -qx failover; then
        looks=0
    elif [ "$looks" -ge 10 ] && echo "$seen" | split; then
        echo "The Sentinels name different masters since the same failover" >&2
        ask_failover || true
        looks=0
    elif [ -z "$named" ]; then
        say "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master"
    elif echo "$seen" | grep -q "^runs master $named "; then
        case $state in
            "slave $named "* | '') [ "$looks" -lt 10 ] || say "Redis is still not in sync with $named" ;;
            *) [ "$named" = "$address" ] || cure="replicaof $named $REPLICATION_PORT" ;;
        esac
    elif [ "$named" = "$address" ]; then
        cure="replicaof no one"
    else
        cure=failover
    fi
}

# apply_cure: Sentinel does the same when it changes a role: the role outlives a restart, and clients look for the master anew.
apply_cure() {
    if [ "$cure" = failover ]; then
        # The survey took seconds if a member did not answer. Another guard may have been faster.
        [ "$(named_here)" = "$named" ] || { cure=; return 0; }
        # Sentinel promotes no replica that was without a master for too long. The one with most data then has to go ahead, unless
        # it is one that may never be promoted.
        ask_failover || [ "$(echo "$seen" | sort -k4,4nr | awk '/^runs/ { print $3; exit }')" != "$address" ] ||
            ! redis_at localhost info replication | grep -q '^slave_priority:[1-9]' || cure="replicaof no one"
    fi
    [ "$cure" != failover ] || return 0
    # Unquoted: a command and its arguments.
    # shellcheck disable=SC2086
    echo "told Redis '$cure': $(redis_at localhost $cure)" >&2
    redis_at localhost config rewrite >/dev/null || true
    redis_at localhost client kill type normal >/dev/null || true
}

# "sentinel failover NAME coordinated" of Valkey 9 was 0.4 s faster, but clients got errors instead of waiting (READONLY).
# hand_over: has a replica take over before this master stops. Writes wait meanwhile instead of failing, and none is lost, since
# the replicas have everything before one of them is promoted.
hand_over() {
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    redis_at localhost client pause "${HAND_OVER_SECONDS}000" write >/dev/null || true
    goal=$(redis_at localhost info replication | tr -d '\r' | sed -n 's/^master_repl_offset://p')
    asked=
    while [ "$(date +%s)" -lt "$end" ]; do
        seen=$(survey)
        new=$(echo "$seen" | agreed)
        if [ "$(echo "$seen" | grep -c '^vote')" -lt "$MAJORITY" ]; then
            echo "no hand-over: fewer than $MAJORITY Sentinels answer" >&2
            return
        elif [ -z "$asked" ]; then
            ! echo "$seen" | awk -v goal="$goal" '$2 == "slave" { n++; if ($4 < goal) behind = 1 } END { exit behind || !n }' ||
                ! ask_failover "$own" || asked=yes
        elif [ -n "$new" ] && [ "$new" != "$address" ]; then
            echo "handed over to $new"
            # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
            redis_at localhost replicaof "$new" "$REPLICATION_PORT" >/dev/null || true
            redis_at localhost client kill type normal >/dev/null || true
            return
        fi
        sleep 0.1
    done
    echo "no hand-over within $HAND_OVER_SECONDS s" >&2
}

# The hooks of Redis and Sentinel wait for the file.
stop() {
    join_stop
    if [ "$REPLICAS" -gt 1 ] && [ "$(LIMIT=10 redis_at localhost role | head -n 1)" = master ]; then
        hand_over
        redis_at localhost client unpause >/dev/null || true
    fi
    : >/data/conf/stopped
    exit 0
}
# Standard output may be /dev/null at the moment of the signal: a shell redirects itself for a function.
trap 'stop >&2' TERM INT

# rest SECONDS: ends early when Redis does, since the connection ends with it. A shell answers a signal at once only while it waits
# for a process in the background.
rest() {
    LIMIT=$1 redis_at localhost subscribe redisha >/dev/null &
    wait $! || true
}

rm -f /data/conf/stopped
cure=
looks=0
while :; do
    calm_sentinel
    # redis-cli ends with 1 when nothing listens.
    redis_at localhost ping >/dev/null || [ $? -ne 1 ] || start_redis
    if join_step; then
        sleep 1 & wait $!
        continue
    fi
    if in_place && can_elect; then
        pause=1
        tries=10
        until on_disk || [ "$tries" -eq 0 ]; do
            sleep 0.1
            tries=$((tries - 1))
        done
        if [ "$tries" -ne 0 ]; then
            : >/data/in-sync
            remember "$named"
            pause=$INTERVAL
        fi
        : >/data/conf/ready
        [ "$state" != "master " ] || join_as_master
        said=
        looks=0
        rest "$pause"
    else
        rm -f /data/conf/ready
        before=$cure
        find_cure
        if [ "$cure" != "$before" ]; then looks=0; fi
        looks=$((looks + 1))
        if [ -n "$cure" ] && [ "$looks" -gt 2 ]; then apply_cure; looks=0; fi
        if [ -n "$cure" ] || [ "$looks" -gt 60 ]; then rest "$RETRY_INTERVAL"; fi
    fi
    sleep 1 & wait $!
done
