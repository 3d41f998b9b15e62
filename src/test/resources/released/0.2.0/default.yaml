---
# Source: redisha/pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis-ha-pdb
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      release: redis-ha
      app: redis-ha
---
# Source: redisha/haproxy-pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis-ha-haproxy-pdb
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: redis-ha
      component: haproxy
---
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-ha
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/haproxy-service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-ha-haproxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-configmap
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
data:
  redis.conf: |
    dir "/data"
    port 6379
    # Else Redis answers to its own pod only. The official image is built this way, others are not.
    protected-mode no
    rename-command FLUSHDB ""
    rename-command FLUSHALL ""
    appendonly yes
    maxmemory 0
    maxmemory-policy volatile-lru
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    save 900 1
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 30000
    maxclients 10000
    sentinel parallel-syncs mymaster 1
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
  redisha.sh: |
    # Functions that the scripts of this release share; they read this file with `.`.
    # shellcheck shell=sh disable=SC2034

    GROUP=mymaster
    MEMBERS="redis-ha-announce-0 redis-ha-announce-1 redis-ha-announce-2"
    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for members that do not answer.
    PATIENCE=15

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. Only for containers whose first process
    # is a shell: BusyBox's timeout leaves a process behind for up to a second, and a shell cleans up after it.
    redis_at() {
        timeout "$LIMIT" redis-cli -p 6379 -h "$@" 2>/dev/null
    }

    sentinel_at() {
        timeout "$LIMIT" redis-cli -p 26379 -h "$@" 2>/dev/null
    }

    # The number at the end of the pod's name.
    own_index() {
        sed 's/.*-//' /proc/sys/kernel/hostname
    }

    name_of() {
        echo "redis-ha-announce-$1"
    }

    # address_of NAME: the address of a member's announce Service, by which Sentinel knows the member; nothing if there is none.
    address_of() {
        getent hosts "$1" | awk '{ print $1; exit }'
    }

    # await_address NAME: the same, but waits for a Service that is younger than this pod.
    await_address() {
        tries=30
        while [ "$tries" -gt 0 ]; do
            found=$(address_of "$1")
            if [ -n "$found" ]; then
                echo "$found"
                return 0
            fi
            sleep 1
            tries=$((tries - 1))
        done
        echo "$1 does not resolve. Is there a Service of this name ('kubectl get service'), and may this pod reach the" \
            "cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
        return 1
    }

    # survey: asks all members at the same time and prints what each answers, in any order:
    #   vote ADDRESS EPOCH                 a Sentinel names this master, since the failover of this number
    #   failover                           a Sentinel leads a failover
    #   runs ROLE ADDRESS OFFSET           a Redis runs at this address
    #   copy EPOCH MASTER SAVED ADDRESS    a member waits to start with this copy of the data (see guard)
    survey() {
        for name in $MEMBERS; do
            {
                address=$(address_of "$name")
                printf '%s\n' "sentinel get-master-addr-by-name $GROUP" 'client list' "sentinel master $GROUP" | sentinel_at "$name" |
                    awk -v address="$address" '
                        NR == 1 { master = $1 }
                        before == "config-epoch" { print "vote", master, $1 }
                        { before = $1 }
                        /failover_in_progress/ { print "failover" }
                        match($0, /name=copy:[0-9:]+/) && !found++ {
                            split(substr($0, RSTART, RLENGTH), copy, ":")
                            print "copy", copy[2], copy[3], copy[4], address
                        }'
                redis_at "$name" info replication | tr -d '\r' |
                    awk -F: -v address="$address" '
                        { value[$1] = $2 }
                        END { if ("role" in value) print "runs", value["role"], address, value[value["role"] "_repl_offset"] + 0 }'
            } &
        done
        wait
    }

    # agreed: of a survey on standard input, the master that a majority of all Sentinels names.
    agreed() {
        awk '$1 == "vote" && ++votes[$2] == 2 { print $2 }'
    }

    # split: whether Sentinels of a survey on standard input name different masters since the same failover. Two that start one at the
    # same time may; neither gives in before there is a newer failover.
    split() {
        awk '$1 == "vote" { differ += $3 in named && named[$3] != $2; named[$3] = $2 } END { exit !differ }'
    }

    # ask_failover [NAME]: has a Sentinel start a failover, but not that of the member NAME, which is stopping. Everybody asks them in
    # the same order: two that start one at the same time may name two masters for good.
    ask_failover() {
        for name in $MEMBERS; do
            [ "$name" != "${1-}" ] || continue
            reply=$(sentinel_at "$name" sentinel failover "$GROUP") || continue
            echo "asked the Sentinel of $name for a failover: $reply"
            case $reply in OK* | INPROG*) return 0 ;; esac
        done
        return 1
    }

    # on_disk: whether Redis, from 7 on, has written to the disk what it has copied. Until then a power cut leaves what was there before.
    on_disk() {
        [ -z "$(find /data -name 'temp-*.incr' 2>/dev/null)" ]
    }

    # remember ADDRESS: writes to the volume which member is the master, and since which failover.
    remember() {
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        for name in $MEMBERS; do
            if [ "$(address_of "$name")" = "$1" ] && [ "$(cat /data/last-master 2>/dev/null)" != "$epoch $name" ]; then
                # Sentinel and the guard may do this at the same time.
                echo "$epoch $name" >/data/last-master.$$
                mv /data/last-master.$$ /data/last-master
                sync /data/last-master
            fi
        done
    }

    # with_passwords FILE: its text with the passwords in place of the marks, quoted as redis.conf wants it. A mark that stands in
    # quotes is replaced with them.
    with_passwords() {
        awk '
            function quoted(text) {
                gsub(/[\\"]/, "\\\\&", text)
                return "\"" text "\""
            }
            function fill(line, mark, password,    before) {
                while (password != "" && match(line, "\"?" mark "\"?")) {
                    before = before substr(line, 1, RSTART - 1) quoted(password)
                    line = substr(line, RSTART + RLENGTH)
                }
                return before line
            }
            { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"])
              print fill($0, "replace-default-auth", ENVIRON["AUTH"]) }
        ' "$1"
    }
  init.sh: |
    #!/bin/sh
    # Writes sentinel.conf. Sentinel starts with the master that it knew last, and knows all members from the start.
    set -eu
    umask 077
    # shellcheck source=/dev/null
    . /readonly-config/redisha.sh

    index=$(own_index)
    own=$(name_of "$index")
    address=$(await_address "$own")
    mkdir -p /data/conf
    rm -f /data/conf/redis.conf /data/conf/ready /data/conf/stopped

    # Who runs already knows best; after that the volume, and in a new release the first member begins.
    epoch=0
    seen=$(survey)
    master=$(echo "$seen" | agreed)
    if [ -s /data/last-master ]; then
        read -r epoch name </data/last-master
        [ -n "$master" ] || master=$(address_of "$name")
    fi
    [ -n "$master" ] || master=$(await_address "$(name_of 0)")

    # The group comes first, since the other lines refer to it.
    {
        echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$index=//p")"
        echo "sentinel monitor $GROUP $master 6379 2"
        with_passwords /readonly-config/sentinel.conf
        echo "sentinel announce-ip $address"
        echo "sentinel announce-port 26379"
        echo "sentinel config-epoch $GROUP $epoch"
        echo "sentinel leader-epoch $GROUP $epoch"
        echo "sentinel current-epoch $epoch"
        other=0
        for name in $MEMBERS; do
            peer=$(address_of "$name")
            if [ -n "$peer" ]; then
                [ "$peer" = "$master" ] || echo "sentinel known-replica $GROUP $peer 6379"
                [ "$other" = "$index" ] ||
                    echo "sentinel known-sentinel $GROUP $peer 26379 $(env | sed -n "s/^SENTINEL_ID_$other=//p")"
            fi
            other=$((other + 1))
        done
    } >/data/conf/sentinel.conf
    # Before any Redis runs, an election can only fail, and after that Sentinel replaces no master for twice failover-timeout. So it
    # gets a quorum that cannot be reached, until the guard sees that it has found the master.
    echo "$seen" | grep -q '^runs ' || sed -i '/^sentinel monitor /s/ [0-9]*$/ 4/' /data/conf/sentinel.conf
    echo "$own ($address) begins with $master as the master of epoch $epoch"
  redis_start.sh: |
    #!/bin/sh
    # Starts Redis when the container split-brain-fix beside it has decided its role and written redis.conf.
    set -eu

    conf=/data/conf/redis.conf
    rm -f $conf /data/conf/ready
    # The first process of a container gets no signal that it does not ask for, and the pod would take its whole grace period.
    trap 'exit 0' TERM
    until [ -e $conf ]; do sleep 0.2; done

    # setting NAME DEFAULT
    setting() {
        awk -v name="$1" -v value="$2" '$1 == name { value = $2 } END { gsub(/"/, "", value); print value }' $conf
    }

    # A Redis that appends, and has no append-only file yet, starts empty even beside a full dump. So the dump becomes that file.
    dump=/data/$(setting dbfilename dump.rdb)
    file=/data/$(setting appendfilename appendonly.aof)
    if [ "$(setting appendonly no)" = yes ] && [ -e "$dump" ] && [ ! -e "$file" ] && [ ! -e "/data/$(setting appenddirname appendonlydir)" ]; then
        ln "$dump" "$file"
    fi
    exec redis-server $conf
  fix-split-brain.sh: |
    #!/bin/sh
    # The guard of this member: decides in which role Redis starts, checks that the role stays what the Sentinels say, and hands
    # over to another member when the pod stops.
    set -eu
    umask 077
    # shellcheck source=/dev/null
    . /readonly-config/redisha.sh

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
        # Data that somebody else put here counts as it is. What Redis copies to a new disk counts once in-sync says so.
        [ -e /data/in-sync ] || touch -d "@${saved:-0}" /data/in-sync
        synced=$(stat -c %Y /data/in-sync)
        if [ "$synced" -eq 0 ] || [ -z "$saved" ]; then
            echo 0:0:0
            return
        fi
        latest=$((synced + 30))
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
        copy=$(copy)
        was_master=$(echo "$copy" | cut -d: -f2)
        begin=$(date +%s)
        while :; do
            waited=$(($(date +%s) - begin))
            # The name of this connection tells the other guards how new the copy is.
            { echo "client setname copy:$copy"; sleep 5; } | LIMIT=6 sentinel_at localhost >/dev/null &
            seen=$(survey)
            named=$(echo "$seen" | agreed)
            # The newest copy, and how many there are. Of equal ones, as in a new release, that of the named member is the best.
            best=$(echo "$seen" | awk -v named="$named" '$1 == "copy" { print $2, $3, $4, ($5 == named), $5 }' |
                sort -k1,1nr -k2,2nr -k3,3nr -k4,4nr -k5 | awk 'NR == 1 { best = $5 } END { print best, NR }')
            if [ -e /data/conf/master ]; then
                say "/data/conf/master is there, so the data of this member counts"
                master=$address
                return
            elif [ -z "$named" ]; then
                reason="Fewer than 2 of 3 Sentinels answer and name the same master. Other members may have newer data, so Redis waits. If they are lost, start with the data of this member: kubectl exec $(cat /proc/sys/kernel/hostname) -c split-brain-fix -- touch /data/conf/master"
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
            elif [ "$named" = "$address" ] || [ "${best#* }" -eq 3 ] || [ "$waited" -ge "$PATIENCE" ]; then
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
        echo "$own ($address) starts as $([ "$master" = "$address" ] && echo master || echo "replica of $master")"
        {
            echo '# guarded: the container split-brain-fix decides the role'
            with_passwords /readonly-config/redis.conf
            echo "replica-announce-ip $address"
            echo "replica-announce-port 6379"
            [ "$master" = "$address" ] || echo "replicaof $master 6379"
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
        ! grep -q "^sentinel monitor $GROUP .* 4$" /data/conf/sentinel.conf || {
            ! sentinel_at localhost sentinel master "$GROUP" | grep -q s_down &&
                [ "$(sentinel_at localhost sentinel set "$GROUP" quorum 2)" = OK ]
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
            say "Fewer than 2 of 3 Sentinels answer and name the same master"
        elif echo "$seen" | grep -q "^runs master $named "; then
            case $state in
                "slave $named "* | '') [ "$looks" -lt 10 ] || say "Redis is still not in sync with $named" ;;
                *) [ "$named" = "$address" ] || cure="replicaof $named 6379" ;;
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

    # hand_over: has a replica take over before this master stops. Writes wait meanwhile instead of failing, and none is lost, since
    # the replicas have everything before one of them is promoted.
    hand_over() {
        end=$(($(date +%s) + 15))
        redis_at localhost client pause 15000 write >/dev/null || true
        goal=$(redis_at localhost info replication | tr -d '\r' | sed -n 's/^master_repl_offset://p')
        asked=
        while [ "$(date +%s)" -lt "$end" ]; do
            seen=$(survey)
            new=$(echo "$seen" | agreed)
            if [ "$(echo "$seen" | grep -c '^vote')" -lt 2 ]; then
                echo "no hand-over: fewer than 2 Sentinels answer" >&2
                return
            elif [ -z "$asked" ]; then
                ! echo "$seen" | awk -v goal="$goal" '$2 == "slave" { n++; if ($4 < goal) behind = 1 } END { exit behind || !n }' ||
                    ! ask_failover "$own" || asked=yes
            elif [ -n "$new" ] && [ "$new" != "$address" ]; then
                echo "handed over to $new"
                # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
                redis_at localhost replicaof "$new" 6379 >/dev/null || true
                redis_at localhost client kill type normal >/dev/null || true
                return
            fi
            sleep 0.1
        done
        echo "no hand-over within 15 s" >&2
    }

    # The hooks of Redis and Sentinel wait for the file.
    stop() {
        if [ "$(LIMIT=10 redis_at localhost role | head -n 1)" = master ]; then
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
                pause=30
            fi
            : >/data/conf/ready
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
            if [ -n "$cure" ] || [ "$looks" -gt 60 ]; then rest 10; fi
        fi
        sleep 1 & wait $!
    done
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # preStop of Redis and Sentinel: both stay until the container split-brain-fix beside them has handed over.
    set -eu

    end=$(($(date +%s) + 15))
    if [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf; then
        # A pod that the redis-ha chart made has no such guard, and its Sentinel stops at the same time.
        # shellcheck source=/dev/null
        . /readonly-config/redisha.sh
        [ "$(redis_at localhost role | head -n 1)" = master ] || exit 0
        redis_at localhost client pause 15000 write
        ask_failover "$(name_of "$(own_index)")" || exit 0
        until [ "$(redis_at localhost role | head -n 1)" != master ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
        redis_at localhost client kill type normal
        exit 0
    fi
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
  haproxy.cfg: |+
    global
      maxconn 4096
      hard-stop-after 20s

    defaults REDIS
      mode tcp
      timeout connect 4s
      timeout server 330s
      timeout client 330s
      timeout check 1s
      timeout tunnel 1h
      # A name that does not resolve at the start may do so later.
      default-server check inter 1s init-addr last,libc,none resolvers kubernetes
    .if version_atleast(3.2)
      # What no check has seen yet is down. Older versions take it for up, and clients are kept away by /readyz.
      default-server init-state down
    .endif

    # Follows names whose address changes (so no 'hold obsolete'). Trouble with DNS never takes away an address that is known.
    resolvers kubernetes
      parse-resolv-conf
      timeout resolve 10s
      hold other 24d
      hold refused 24d
      hold nx 24d
      hold timeout 24d

    # /healthz says that HAProxy runs, /readyz that it would let a client through to a master.
    listen health_check_http_url
      bind [::]:8888 v4v6
      mode http
      monitor-uri /healthz
      option dontlognull
      http-request return status 200 content-type text/plain string "R0 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 }
      http-request return status 200 content-type text/plain string "R1 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 }
      http-request return status 200 content-type text/plain string "R2 is master\n" if { path /readyz } { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 }
      http-request return status 503 content-type text/plain string "no master with 2 votes\n"

    # Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
    # healthy release. Only the whole answer counts, length and line ends included, for 10.0.0.1 is how 10.0.0.12 begins.
    # min-recv makes a wrong answer final: without it a check waits for more until its time is over, and an old master keeps its
    # votes as long. It is what the longest answer needs; what Sentinel says to QUIT fills the shorter ones up.
    backend check_if_redis_is_master_0
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 55 string @VOTE_0@
      default-server fall 1 rise 1 inter 250ms
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    backend check_if_redis_is_master_1
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 55 string @VOTE_1@
      default-server fall 1 rise 1 inter 250ms
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    backend check_if_redis_is_master_2
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 55 string @VOTE_2@
      default-server fall 1 rise 1 inter 250ms
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    frontend ft_redis_master
      bind [::]:6379 v4v6
      # Without votes nobody knows which of two masters is right.
      tcp-request connection accept if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 }
      tcp-request connection accept if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 }
      tcp-request connection accept if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 }
      tcp-request connection reject
      use_backend bk_redis_master

    backend bk_redis_master
      option tcp-check
      tcp-check send INFO\ replication\r\nQUIT\r\n
      tcp-check expect min-recv 64 string role:master\r\n
      default-server fall 3 rise 1 fastinter 250ms on-marked-down shutdown-sessions
      # Weight 0: servers are chosen by rule alone. Balancing over all that call themselves master would be a split brain.
      default-server weight 0
      use-server R0 if { srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 }
      use-server R1 if { srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 }
      use-server R2 if { srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 }
      server R0 redis-ha-announce-0.shop.svc:6379
      server R1 redis-ha-announce-1.shop.svc:6379
      server R2 redis-ha-announce-2.shop.svc:6379


  haproxy_init.sh: |
    #!/bin/sh
    # Completes haproxy.cfg with what is known only inside the cluster: the members' addresses and the cluster's domain.
    set -eu
    # shellcheck source=/dev/null
    . /readonly/redisha.sh

    # edit INDEX: puts the member's address where the configuration waits for it, or notes that it has none.
    edit() {
        name=$(name_of "$1")
        address=$(address_of "$name")
        if [ -z "$address" ]; then
            missing="$missing $name"
            return 0
        fi
        # Sentinel's answer as it stands in the connection.
        edits="$edits;s/@VOTE_$1@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g"
        # For a configuration of the user's own.
        edits="$edits;s/REPLACE_ANNOUNCE$1/$address/g"
    }

    # HAProxy's own resolver asks for names as they stand, without the search list of resolv.conf.
    domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if ($i ~ /^svc[.]/) { print substr($i, 4); exit } }' /etc/resolv.conf)
    rounds=$PATIENCE
    while :; do
        edits="s/[.]shop[.]svc:/.shop.svc$domain:/g"
        missing=
        # The highest index first: REPLACE_ANNOUNCE1 is how REPLACE_ANNOUNCE10 begins.
        index=3
        while [ "$index" -gt 0 ]; do
            index=$((index - 1))
            edit "$index"
        done
        if [ -z "$missing" ] || [ "$rounds" -eq 0 ]; then break; fi
        sleep 1
        rounds=$((rounds - 1))
    done

    if [ -n "$missing" ]; then
        echo "These names do not resolve:$missing. Is there a Service of each name ('kubectl get service'), and may this pod" \
            "reach the cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
        # shellcheck disable=SC2086
        set -- $missing
        [ "$#" -le 1 ] || exit 1
        echo "Going on without them: HAProxy will not recognise them as master until this pod starts anew." >&2
    fi
    sed "$edits" /readonly/haproxy.cfg >/data/haproxy.cfg
---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-health-configmap
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
data:
  redisha.sh: |
    # Functions that the scripts of this release share; they read this file with `.`.
    # shellcheck shell=sh disable=SC2034

    GROUP=mymaster
    MEMBERS="redis-ha-announce-0 redis-ha-announce-1 redis-ha-announce-2"
    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for members that do not answer.
    PATIENCE=15

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. Only for containers whose first process
    # is a shell: BusyBox's timeout leaves a process behind for up to a second, and a shell cleans up after it.
    redis_at() {
        timeout "$LIMIT" redis-cli -p 6379 -h "$@" 2>/dev/null
    }

    sentinel_at() {
        timeout "$LIMIT" redis-cli -p 26379 -h "$@" 2>/dev/null
    }

    # The number at the end of the pod's name.
    own_index() {
        sed 's/.*-//' /proc/sys/kernel/hostname
    }

    name_of() {
        echo "redis-ha-announce-$1"
    }

    # address_of NAME: the address of a member's announce Service, by which Sentinel knows the member; nothing if there is none.
    address_of() {
        getent hosts "$1" | awk '{ print $1; exit }'
    }

    # await_address NAME: the same, but waits for a Service that is younger than this pod.
    await_address() {
        tries=30
        while [ "$tries" -gt 0 ]; do
            found=$(address_of "$1")
            if [ -n "$found" ]; then
                echo "$found"
                return 0
            fi
            sleep 1
            tries=$((tries - 1))
        done
        echo "$1 does not resolve. Is there a Service of this name ('kubectl get service'), and may this pod reach the" \
            "cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
        return 1
    }

    # survey: asks all members at the same time and prints what each answers, in any order:
    #   vote ADDRESS EPOCH                 a Sentinel names this master, since the failover of this number
    #   failover                           a Sentinel leads a failover
    #   runs ROLE ADDRESS OFFSET           a Redis runs at this address
    #   copy EPOCH MASTER SAVED ADDRESS    a member waits to start with this copy of the data (see guard)
    survey() {
        for name in $MEMBERS; do
            {
                address=$(address_of "$name")
                printf '%s\n' "sentinel get-master-addr-by-name $GROUP" 'client list' "sentinel master $GROUP" | sentinel_at "$name" |
                    awk -v address="$address" '
                        NR == 1 { master = $1 }
                        before == "config-epoch" { print "vote", master, $1 }
                        { before = $1 }
                        /failover_in_progress/ { print "failover" }
                        match($0, /name=copy:[0-9:]+/) && !found++ {
                            split(substr($0, RSTART, RLENGTH), copy, ":")
                            print "copy", copy[2], copy[3], copy[4], address
                        }'
                redis_at "$name" info replication | tr -d '\r' |
                    awk -F: -v address="$address" '
                        { value[$1] = $2 }
                        END { if ("role" in value) print "runs", value["role"], address, value[value["role"] "_repl_offset"] + 0 }'
            } &
        done
        wait
    }

    # agreed: of a survey on standard input, the master that a majority of all Sentinels names.
    agreed() {
        awk '$1 == "vote" && ++votes[$2] == 2 { print $2 }'
    }

    # split: whether Sentinels of a survey on standard input name different masters since the same failover. Two that start one at the
    # same time may; neither gives in before there is a newer failover.
    split() {
        awk '$1 == "vote" { differ += $3 in named && named[$3] != $2; named[$3] = $2 } END { exit !differ }'
    }

    # ask_failover [NAME]: has a Sentinel start a failover, but not that of the member NAME, which is stopping. Everybody asks them in
    # the same order: two that start one at the same time may name two masters for good.
    ask_failover() {
        for name in $MEMBERS; do
            [ "$name" != "${1-}" ] || continue
            reply=$(sentinel_at "$name" sentinel failover "$GROUP") || continue
            echo "asked the Sentinel of $name for a failover: $reply"
            case $reply in OK* | INPROG*) return 0 ;; esac
        done
        return 1
    }

    # on_disk: whether Redis, from 7 on, has written to the disk what it has copied. Until then a power cut leaves what was there before.
    on_disk() {
        [ -z "$(find /data -name 'temp-*.incr' 2>/dev/null)" ]
    }

    # remember ADDRESS: writes to the volume which member is the master, and since which failover.
    remember() {
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        for name in $MEMBERS; do
            if [ "$(address_of "$name")" = "$1" ] && [ "$(cat /data/last-master 2>/dev/null)" != "$epoch $name" ]; then
                # Sentinel and the guard may do this at the same time.
                echo "$epoch $name" >/data/last-master.$$
                mv /data/last-master.$$ /data/last-master
                sync /data/last-master
            fi
        done
    }

    # with_passwords FILE: its text with the passwords in place of the marks, quoted as redis.conf wants it. A mark that stands in
    # quotes is replaced with them.
    with_passwords() {
        awk '
            function quoted(text) {
                gsub(/[\\"]/, "\\\\&", text)
                return "\"" text "\""
            }
            function fill(line, mark, password,    before) {
                while (password != "" && match(line, "\"?" mark "\"?")) {
                    before = before substr(line, 1, RSTART - 1) quoted(password)
                    line = substr(line, RSTART + RLENGTH)
                }
                return before line
            }
            { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"])
              print fill($0, "replace-default-auth", ENVIRON["AUTH"]) }
        ' "$1"
    }
  redis_liveness.sh: |
    #!/bin/sh
    # Alive is a Redis that answers, whatever it says, or one that waits for its role. This shell becomes redis-cli, so that nothing
    # is left behind: the first process of this container, Redis, does not clean up after others.
    [ -e /data/conf/redis.conf ] || exit 0
    exec redis-cli -p 6379 ping
  redis_readiness.sh: |
    #!/bin/sh
    # Ready is a master, or a replica in sync; the container split-brain-fix writes the file. A pod that the redis-ha chart made has no
    # such guard, and calls this script until it is replaced.
    [ -e /data/conf/ready ] || { [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf; }
  sentinel_liveness.sh: |
    #!/bin/sh
    # Alive is a Sentinel that answers. This shell becomes redis-cli, so that nothing is left behind.
    exec redis-cli -p 26379 ping
  sentinel_remember.sh: |
    #!/bin/sh
    # Called by Sentinel when the master changes, with its new address as the sixth argument.
    set -eu
    # shellcheck source=/dev/null
    . /health/redisha.sh

    # A copy that is not on the disk yet is not new. The guard writes it down later.
    ! on_disk || remember "$6"
  sentinel_prestop.sh: |
    #!/bin/sh
    # preStop of Redis and Sentinel: both stay until the container split-brain-fix beside them has handed over.
    set -eu

    end=$(($(date +%s) + 15))
    if [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf; then
        # A pod that the redis-ha chart made has no such guard, and its Sentinel stops at the same time.
        # shellcheck source=/dev/null
        . /readonly-config/redisha.sh
        [ "$(redis_at localhost role | head -n 1)" = master ] || exit 0
        redis_at localhost client pause 15000 write
        ask_failover "$(name_of "$(own_index)")" || exit 0
        until [ "$(redis_at localhost role | head -n 1)" != master ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
        redis_at localhost client kill type normal
        exit 0
    fi
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  clusterIP: None
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-0
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-1
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-2
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: redis-ha
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-2
---
# Source: redisha/haproxy-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-haproxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  ports:
  - name: tcp-haproxy
    port: 6379
    protocol: TCP
    targetPort: redis
  selector:
    app: redis-ha-haproxy
    release: redis-ha
---
# Source: redisha/haproxy-deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-ha-haproxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  revisionHistoryLimit: 1
  replicas: 3
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: redis-ha
      component: haproxy
  template:
    metadata:
      name: redis-ha-haproxy
      labels:
        app: redis-ha-haproxy
        release: redis-ha
        component: haproxy
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: redis-ha
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/config: 0b97aae12d6fac28df73aa3938caf7ea00822a7c20c8621fc72d3a9fbd9fa8d5
    spec:
      serviceAccountName: redis-ha-haproxy
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsUser: 99
        fsGroup: 99
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: redis-ha-haproxy
                release: redis-ha
                component: haproxy
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/haproxy:3.4.8-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly/haproxy_init.sh
        resources: {}
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config-volume
          mountPath: /readonly
          readOnly: true
        - name: data
          mountPath: /data
      containers:
      - name: haproxy
        image: public.ecr.aws/docker/library/haproxy:3.4.8-alpine
        imagePullPolicy: IfNotPresent
        livenessProbe:
          httpGet:
            path: /healthz
            port: probe
          initialDelaySeconds: 5
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        readinessProbe:
          httpGet:
            path: /readyz
            port: probe
          initialDelaySeconds: 5
          periodSeconds: 3
        ports:
        - name: probe
          containerPort: 8888
        - name: redis
          containerPort: 6379
        resources:
          requests:
            cpu: 20m
            memory: 48Mi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: data
          mountPath: /usr/local/etc/haproxy
        - name: shared-socket
          mountPath: /run/haproxy
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - -c
              - sleep 3; kill -USR1 1; while kill -0 1; do sleep 1; done
      volumes:
      - name: config-volume
        configMap:
          name: redis-ha-configmap
      - name: shared-socket
        emptyDir: {}
      - name: data
        emptyDir: {}
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-ha-server
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
    redis-ha: replica
spec:
  serviceName: redis-ha
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: redis-ha
      app: redis-ha
  template:
    metadata:
      labels:
        release: redis-ha
        app: redis-ha
        redis-ha: replica
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: redis-ha
        app.kubernetes.io/component: redis
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/init-config: c73c228bb3eb19423d102ad54278ba06284a24f2a3d470190fe64b8b7865f3e6
    spec:
      serviceAccountName: redis-ha
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                release: redis-ha
                app: redis-ha
                redis-ha: replica
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/init.sh
        env:
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
      containers:
      - name: redis
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/redis_start.sh
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 30
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - /health/redis_liveness.sh
        readinessProbe:
          initialDelaySeconds: 0
          periodSeconds: 30
          timeoutSeconds: 5
          successThreshold: 1
          failureThreshold: 2
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        startupProbe:
          initialDelaySeconds: 1
          periodSeconds: 2
          timeoutSeconds: 2
          successThreshold: 1
          failureThreshold: 300
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        resources:
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        ports:
        - name: redis
          containerPort: 6379
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /readonly-config/trigger-failover-if-master.sh
      - name: sentinel
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - redis-sentinel
        args:
        - /data/conf/sentinel.conf
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 60
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        startupProbe:
          initialDelaySeconds: 1
          periodSeconds: 2
          timeoutSeconds: 2
          successThreshold: 1
          failureThreshold: 60
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        ports:
        - name: sentinel
          containerPort: 26379
        volumeMounts:
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /health/sentinel_prestop.sh
      - name: split-brain-fix
        image: public.ecr.aws/docker/library/redis:8.12.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/fix-split-brain.sh
        env:
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
      volumes:
      - name: config
        configMap:
          name: redis-ha-configmap
      - name: health
        configMap:
          name: redis-ha-health-configmap
          defaultMode: 493
      - name: conf
        emptyDir:
          medium: Memory
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
