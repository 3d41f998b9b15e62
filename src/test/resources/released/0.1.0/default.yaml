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
  redisha.sh: |
    # What the scripts of this release share. They read it with `.`; by itself it does nothing.
    # shellcheck shell=sh disable=SC2034

    GROUP=mymaster
    MEMBERS="redis-ha-announce-0 redis-ha-announce-1 redis-ha-announce-2"
    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for others: for DNS to know a Service, for a failover to end.
    PATIENCE=30

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. The password goes by the environment,
    # for arguments can be read by everyone on the node.
    redis_at() {
        timeout "$LIMIT" redis-cli -p 6379 -h "$@" 2>/dev/null
    }

    sentinel_at() {
        timeout "$LIMIT" redis-cli -p 26379 -h "$@" 2>/dev/null
    }

    # field NAME: the value of one field of the INFO text on standard input.
    field() {
        tr -d '\r' | sed -n "s/^$1://p"
    }

    role_of() {
        redis_at "$1" info replication | field role
    }

    # place_of HOST: `master`, or `slave` and the state of its link to the master, of which `connected` is the good one.
    place_of() {
        redis_at "$1" role | awk 'NR == 1 { role = $1 } NR == 4 { state = $1 } END { print role, state }'
    }

    has_its_place() {
        place_of "$1" | grep -q -e '^master' -e '^slave connected$'
    }

    # An index is what stands behind the last dash of the pod's name.
    own_index() {
        sed 's/.*-//' /proc/sys/kernel/hostname
    }

    name_of() {
        echo "redis-ha-announce-$1"
    }

    # address_of NAME: what Sentinel calls a member, the address of its announce Service; nothing while that does not resolve.
    address_of() {
        timeout 5 getent hosts "$1" | awk '{ print $1; exit }'
    }

    # await_address NAME: the same, with patience for a Service that is younger than this pod.
    await_address() {
        tries=$PATIENCE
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

    # answers: a line 'MEMBER ADDRESS' for each Sentinel that names a master. All are asked at the same time, so that dead
    # ones cost LIMIT seconds once; who asks also waits, or the container's first process would have to bury them. Only an address that a port follows counts, which no error message looks like.
    answers() {
        for name in $MEMBERS; do
            sentinel_at "$name" sentinel get-master-addr-by-name "$GROUP" |
                awk -v member="$name" 'NR == 1 { address = $1 } NR == 2 && /^[0-9]+$/ { print member, address }' &
        done
        wait
    }

    # agreed: of such lines on standard input, the address in a majority of all members' answers; nothing below that.
    agreed() {
        awk '++votes[$2] == 2 { print $2 }'
    }

    # other_masters OWN: the addresses of the other members whose Redis says that it is a master.
    other_masters() {
        for name in $MEMBERS; do
            if [ "$name" != "$1" ] && [ "$(role_of "$name")" = master ]; then address_of "$name"; fi &
        done
        wait
    }

    # followed_by_others OWN: a line for each other member that runs as replica: the address that it follows, and for how many
    # seconds it has been running.
    followed_by_others() {
        for name in $MEMBERS; do
            [ "$name" = "$1" ] || redis_at "$name" info | tr -d '\r' |
                awk -F: '{ value[$1] = $2 } END { if (value["master_host"]) print value["master_host"], value["uptime_in_seconds"] }' &
        done
        wait
    }

    # has_data HOST: its Redis holds keys, or is still loading them.
    has_data() {
        redis_at "$1" info | grep -q -e '^db[0-9]' -e '^loading:1'
    }

    # others_have_data OWN
    others_have_data() {
        [ -n "$(
            for name in $MEMBERS; do
                if [ "$name" != "$1" ] && has_data "$name"; then echo "$name"; fi &
            done
            wait
        )" ]
    }

    # best_informed OWN: the other members, those first whose Sentinels know most replicas.
    best_informed() {
        {
            for name in $MEMBERS; do
                [ "$name" = "$1" ] || sentinel_at "$name" sentinel master "$GROUP" |
                    awk -v member="$name" '$1 == "num-slaves" { getline; print $1, member }' &
            done
            wait
        } | sort -rn | awk '{ print $2 }'
    }

    # free_best OWN: has the replica that holds most wait for its master no longer. Sentinel promotes nobody whose link was lost
    # ten times down-after before Sentinel saw the master fail, and after a restart of its own it never saw that.
    free_best() {
        best=$(
            for name in $MEMBERS; do
                [ "$name" = "$1" ] || redis_at "$name" info replication | tr -d '\r' |
                    awk -F: -v member="$name" '{ value[$1] = $2 } END {
                        if (value["slave_priority"] > 0) print value["slave_repl_offset"], member
                    }' &
            done
            wait
        )
        best=$(echo "$best" | sort -rn | awk 'NR == 1 { print $2 }')
        [ -z "$best" ] || echo "$best is told to wait no longer: $(redis_at "$best" replicaof no one)"
    }

    # ask_failover OWN: has the Sentinel of another member begin a failover. A Sentinel that has just started would leave
    # replicas that it does not know behind, with the old master, so it is asked last.
    ask_failover() {
        for sentinel in $(best_informed "$1"); do
            reply=$(sentinel_at "$sentinel" sentinel failover "$GROUP") || continue
            echo "asked Sentinel $sentinel for a failover: $reply"
            case $reply in OK* | INPROG*) return 0 ;; esac
        done
        return 1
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
    # Decides whether this member starts as master or as replica of another, and writes its configuration to /data/conf.
    # 'init.sh redis' leaves sentinel.conf alone: it belongs to the Sentinel that is running.
    set -eu
    umask 077
    # shellcheck source=/dev/null
    . /readonly-config/redisha.sh

    index=$(own_index)
    own=$(name_of "$index")
    address=$(await_address "$own")

    # Sets 'master' to the address to follow, which is the own address when this member is to be master.
    decide() {
        master=
        end=$(($(date +%s) + PATIENCE))
        round=0
        every=10
        while [ "$(date +%s)" -lt "$end" ]; do
            heard=$(answers)
            master=$(echo "$heard" | agreed)
            if [ "$master" = "$address" ]; then
                # A restarted master comes back with what its disk held; the replicas hold what clients were promised, and
                # would throw it away to copy this member. So one of them takes over first.
                others_have_data "$own" || return 0
                if [ "$every" -eq 10 ] && [ "$(date +%s)" -ge $((end - PATIENCE / 2)) ]; then
                    free_best "$own"
                    every=2
                fi
                [ $((round % every)) -ne 0 ] || ask_failover "$own" || echo "no Sentinel can fail over yet"
            elif [ -n "$master" ]; then
                # Any answer will do: a master that is loading says so.
                [ -z "$(redis_at "$master" ping)" ] || return 0
                [ "$round" -ne 10 ] || ask_failover "$own" || echo "no Sentinel can fail over yet"
            else
                # Too few Sentinels know a master, but one that runs is not to get a rival.
                # shellcheck disable=SC2046
                set -- $(other_masters "$own")
                running=${1-}
                if [ $# -eq 1 ]; then
                    master=$running
                    return 0
                elif [ $# -eq 0 ] && ! echo "$heard" | grep -q -v -e "^$own " -e '^$' &&
                    ! followed_by_others "$own" | awk -v long="$PATIENCE" '$2 > long { found = 1 } END { exit !found }'; then
                    # Nobody else is there, or all have just come: a cold start.
                    break
                elif [ "$round" -ge 10 ]; then
                    break
                fi
            fi
            echo "waiting for a master that runs; a majority of the Sentinels names ${master:-none}"
            sleep 1
            round=$((round + 1))
        done
        decide_alone
    }

    # Waiting was in vain, or there is nobody to wait for. Replicas that wait for this member must not be followed by it: nobody
    # would be master.
    decide_alone() {
        if [ -n "$master" ]; then
            :
        elif [ -n "${running-}" ]; then
            master=$running
        elif followed_by_others "$own" | awk -v own="$address" '$1 == own { found = 1 } END { exit !found }'; then
            master=$address
        else
            master=$(await_address "$(name_of 0)")
        fi
        if [ "$master" = "$address" ] && ! kept_data && others_have_data "$own"; then
            echo "This member is to be the master, it has no data, another member has some, and no failover could be had." \
                "Starting now would delete that data, so this start is given up; the next one asks again." \
                "A failover needs 2 Sentinels and a replica that Sentinel finds fit to be promoted. To decide by hand," \
                "run 'redis-cli replicaof no one' in the redis container of the member that has the data." >&2
            exit 1
        fi
    }

    kept_data() {
        # Files may have other names than Redis gives them by itself.
        for file in /data/*; do
            case ${file##*/} in
                conf | lost+found | '*') ;;
                *) return 0 ;;
            esac
        done
        return 1
    }

    write_redis() {
        {
            with_passwords /readonly-config/redis.conf
            echo "replica-announce-ip $address"
            echo "replica-announce-port 6379"
            [ "$master" = "$address" ] || echo "replicaof $master 6379"
        } >/data/conf/redis.conf.new
        mv /data/conf/redis.conf.new /data/conf/redis.conf
    }

    # The group comes first, since the lines of sentinel.conf speak of it.
    write_sentinel() {
        {
            echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$index=//p")"
            echo "sentinel monitor $GROUP $master 6379 2"
            with_passwords /readonly-config/sentinel.conf
            echo "sentinel announce-ip $address"
            echo "sentinel announce-port 26379"
        } >/data/conf/sentinel.conf.new
        mv /data/conf/sentinel.conf.new /data/conf/sentinel.conf
    }

    decide
    if [ "$master" = "$address" ]; then
        echo "$own ($address) starts as master"
    else
        echo "$own ($address) starts as replica of $master"
    fi
    mkdir -p /data/conf
    write_redis
    [ "${1-}" = redis ] || write_sentinel
  redis_start.sh: |
    #!/bin/sh
    # Starts Redis in the role that it has now. Init containers do not run again when the kubelet restarts a container, and the
    # configuration of the last start may name a master that is none any more.
    set -eu
    sh /readonly-config/init.sh redis
    exec redis-server /data/conf/redis.conf
  fix-split-brain.sh: |
    #!/bin/sh
    # Watches that this member's Redis does what a majority of the Sentinels says, and puts it right where they do not do so
    # themselves. It acts on what it has seen three times, never during a failover, and it never stops Redis.
    set -eu
    # shellcheck source=/dev/null
    . /readonly-config/redisha.sh

    own=$(name_of "$(own_index)")

    # A shell answers a signal after its foreground child has ended, but at once while it waits for one in the background.
    trap 'exit 0' TERM INT
    rest() {
        sleep "$1" &
        wait $!
    }

    say() {
        echo "$*" >&2
    }

    failover_runs() {
        {
            for name in $MEMBERS; do
                sentinel_at "$name" sentinel master "$GROUP" &
            done
            wait
        } | grep -q failover_in_progress
    }

    # remedy: what the local Redis must be told, nothing when all is well or nothing can be done.
    remedy() {
        address=$(address_of "$own")
        heard=$(answers)
        master=$(echo "$heard" | agreed)
        local_info=$(redis_at localhost info replication) || true
        role=$(echo "$local_info" | field role)
        followed=$(echo "$local_info" | field master_host)
        # A member that follows itself follows nobody.
        [ "$followed" != "$address" ] || followed=

        if [ -z "$address" ]; then
            say "$own does not resolve"
        elif [ -z "$master" ]; then
            say "NO QUORUM: fewer than 2 of 3 Sentinels name the same master. Answers: ${heard:-none}"
        elif [ -z "$role" ]; then
            say "the local Redis does not answer"
        elif [ "$master" = "$address" ] && [ "$role" = master ] || [ "$master" = "$followed" ]; then
            :
        elif failover_runs; then
            say "the Sentinels are failing over"
        elif [ "$master" != "$address" ]; then
            # Two members that follow each other would have no master at all.
            if [ "$(role_of "$master")" = master ]; then
                echo "replicaof $master 6379"
            else
                say "the Sentinels name $master, which does not run as master: they have to fail over first"
            fi
        elif has_data localhost || ! others_have_data "$own"; then
            # Sentinel takes a master that says "slave" for dead. If it finds no replica fit to be promoted, because they all
            # have been without a master for too long, nobody becomes master unless this member does.
            echo "replicaof no one"
        else
            say "this member is named as master but is empty, and another has data: the Sentinels have to fail over"
        fi
    }

    look() {
        wanted=$(remedy)
        for _ in 1 2; do
            [ -n "$wanted" ] || return 0
            say "MISMATCH: by the Sentinels the local Redis needs '$wanted'. Looking again in 10 s"
            rest 10
            [ "$(remedy)" = "$wanted" ] || return 0
        done
        # Unquoted: a command and its arguments. The last two are what Sentinel does, too: the role outlives a restart, and
        # clients of a wrong master have to look for the right one.
        # shellcheck disable=SC2086
        say "$wanted: $(redis_at localhost $wanted)"
        redis_at localhost config rewrite >/dev/null || true
        redis_at localhost client kill type normal >/dev/null || true
    }

    while :; do
        rest 30
        look
    done
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # preStop of Redis: a master hands over to a replica before it goes. Writes wait meanwhile instead of failing, and none that
    # was acknowledged is lost, since no replica is promoted before it has everything.
    set -eu
    # shellcheck source=/dev/null
    . /readonly-config/redisha.sh

    if [ "$(role_of localhost)" != master ]; then
        echo "not the master: nothing to hand over"
        exit 0
    fi
    own=$(name_of "$(own_index)")
    address=$(address_of "$own")
    end=$(($(date +%s) + 15))

    # in_time WHAT: gives up once the time is over.
    in_time() {
        [ "$(date +%s)" -lt "$end" ] || { echo "gave up after 15 s: $1" >&2; exit 1; }
        sleep 0.1
    }

    # The offsets of the replicas whose link is up, as they themselves say: the master's knowledge is up to a second old.
    replica_offsets() {
        for name in $MEMBERS; do
            [ "$name" = "$own" ] || redis_at "$name" info replication | tr -d '\r' |
                awk -F: '$0 == "master_link_status:up" { up = 1 } up && $1 == "slave_repl_offset" { print $2 }' &
        done
        wait
    }

    # However this ends, nobody is left waiting.
    trap 'redis_at localhost client unpause >/dev/null || true' EXIT
    trap 'exit 1' TERM INT
    # An answer other than OK is that of a Redis too old to pause writes alone.
    until paused=$(redis_at localhost client pause 15000 write) && [ -n "$paused" ]; do
        in_time "Redis does not pause writes"
    done
    echo "pausing writes: $paused"

    until goal=$(redis_at localhost info replication | field master_repl_offset) && [ -n "$goal" ]; do
        in_time "Redis does not tell its offset"
    done
    until replica_offsets | awk -v goal="$goal" '$1 < goal { behind = 1 } END { exit behind || NR == 0 }'; do
        in_time "no replica, or one that does not catch up with offset $goal"
    done

    # The local Sentinel is on its way out like this Redis, so another one leads.
    until ask_failover "$own"; do
        in_time "no Sentinel begins a failover"
    done
    until new=$(answers | agreed) && [ -n "$new" ] && [ "$new" != "$address" ]; do
        in_time "the Sentinels do not agree on a new master"
    done
    echo "the new master is $new"

    # Sentinel tells the old master only after some 10 s, and its clients would stay with it as long.
    redis_at localhost replicaof "$new" 6379
    redis_at localhost client kill type normal >/dev/null || true
    # Nor does it wait for replicas that the leading Sentinel does not know.
    for name in $MEMBERS; do
        if [ "$(redis_at "$name" info replication | field master_host)" = "$address" ]; then
            redis_at "$name" replicaof "$new" 6379
        fi
    done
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

    # Follows names whose address changes. Trouble with DNS never takes away an address that is known.
    resolvers kubernetes
      parse-resolv-conf
      timeout resolve 10s
      hold obsolete 24d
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
    # What the scripts of this release share. They read it with `.`; by itself it does nothing.
    # shellcheck shell=sh disable=SC2034

    GROUP=mymaster
    MEMBERS="redis-ha-announce-0 redis-ha-announce-1 redis-ha-announce-2"
    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for others: for DNS to know a Service, for a failover to end.
    PATIENCE=30

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. The password goes by the environment,
    # for arguments can be read by everyone on the node.
    redis_at() {
        timeout "$LIMIT" redis-cli -p 6379 -h "$@" 2>/dev/null
    }

    sentinel_at() {
        timeout "$LIMIT" redis-cli -p 26379 -h "$@" 2>/dev/null
    }

    # field NAME: the value of one field of the INFO text on standard input.
    field() {
        tr -d '\r' | sed -n "s/^$1://p"
    }

    role_of() {
        redis_at "$1" info replication | field role
    }

    # place_of HOST: `master`, or `slave` and the state of its link to the master, of which `connected` is the good one.
    place_of() {
        redis_at "$1" role | awk 'NR == 1 { role = $1 } NR == 4 { state = $1 } END { print role, state }'
    }

    has_its_place() {
        place_of "$1" | grep -q -e '^master' -e '^slave connected$'
    }

    # An index is what stands behind the last dash of the pod's name.
    own_index() {
        sed 's/.*-//' /proc/sys/kernel/hostname
    }

    name_of() {
        echo "redis-ha-announce-$1"
    }

    # address_of NAME: what Sentinel calls a member, the address of its announce Service; nothing while that does not resolve.
    address_of() {
        timeout 5 getent hosts "$1" | awk '{ print $1; exit }'
    }

    # await_address NAME: the same, with patience for a Service that is younger than this pod.
    await_address() {
        tries=$PATIENCE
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

    # answers: a line 'MEMBER ADDRESS' for each Sentinel that names a master. All are asked at the same time, so that dead
    # ones cost LIMIT seconds once; who asks also waits, or the container's first process would have to bury them. Only an address that a port follows counts, which no error message looks like.
    answers() {
        for name in $MEMBERS; do
            sentinel_at "$name" sentinel get-master-addr-by-name "$GROUP" |
                awk -v member="$name" 'NR == 1 { address = $1 } NR == 2 && /^[0-9]+$/ { print member, address }' &
        done
        wait
    }

    # agreed: of such lines on standard input, the address in a majority of all members' answers; nothing below that.
    agreed() {
        awk '++votes[$2] == 2 { print $2 }'
    }

    # other_masters OWN: the addresses of the other members whose Redis says that it is a master.
    other_masters() {
        for name in $MEMBERS; do
            if [ "$name" != "$1" ] && [ "$(role_of "$name")" = master ]; then address_of "$name"; fi &
        done
        wait
    }

    # followed_by_others OWN: a line for each other member that runs as replica: the address that it follows, and for how many
    # seconds it has been running.
    followed_by_others() {
        for name in $MEMBERS; do
            [ "$name" = "$1" ] || redis_at "$name" info | tr -d '\r' |
                awk -F: '{ value[$1] = $2 } END { if (value["master_host"]) print value["master_host"], value["uptime_in_seconds"] }' &
        done
        wait
    }

    # has_data HOST: its Redis holds keys, or is still loading them.
    has_data() {
        redis_at "$1" info | grep -q -e '^db[0-9]' -e '^loading:1'
    }

    # others_have_data OWN
    others_have_data() {
        [ -n "$(
            for name in $MEMBERS; do
                if [ "$name" != "$1" ] && has_data "$name"; then echo "$name"; fi &
            done
            wait
        )" ]
    }

    # best_informed OWN: the other members, those first whose Sentinels know most replicas.
    best_informed() {
        {
            for name in $MEMBERS; do
                [ "$name" = "$1" ] || sentinel_at "$name" sentinel master "$GROUP" |
                    awk -v member="$name" '$1 == "num-slaves" { getline; print $1, member }' &
            done
            wait
        } | sort -rn | awk '{ print $2 }'
    }

    # free_best OWN: has the replica that holds most wait for its master no longer. Sentinel promotes nobody whose link was lost
    # ten times down-after before Sentinel saw the master fail, and after a restart of its own it never saw that.
    free_best() {
        best=$(
            for name in $MEMBERS; do
                [ "$name" = "$1" ] || redis_at "$name" info replication | tr -d '\r' |
                    awk -F: -v member="$name" '{ value[$1] = $2 } END {
                        if (value["slave_priority"] > 0) print value["slave_repl_offset"], member
                    }' &
            done
            wait
        )
        best=$(echo "$best" | sort -rn | awk 'NR == 1 { print $2 }')
        [ -z "$best" ] || echo "$best is told to wait no longer: $(redis_at "$best" replicaof no one)"
    }

    # ask_failover OWN: has the Sentinel of another member begin a failover. A Sentinel that has just started would leave
    # replicas that it does not know behind, with the old master, so it is asked last.
    ask_failover() {
        for sentinel in $(best_informed "$1"); do
            reply=$(sentinel_at "$sentinel" sentinel failover "$GROUP") || continue
            echo "asked Sentinel $sentinel for a failover: $reply"
            case $reply in OK* | INPROG*) return 0 ;; esac
        done
        return 1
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
    # Alive is a Redis that answers. What it answers does not matter: one that is loading, runs a long script or misses its
    # master says so in place of PONG, and a restart would only make it load once more.
    set -eu
    # shellcheck source=/dev/null
    . /health/redisha.sh

    # A busy server may be slow; how slow is for the probe's own time limit to say.
    # shellcheck disable=SC2034
    LIMIT=15
    [ -n "$(redis_at localhost ping)" ] || { echo "Redis does not answer"; exit 1; }
  redis_readiness.sh: |
    #!/bin/sh
    # Ready is a master, or a replica whose link to its master stands.
    set -eu
    # shellcheck source=/dev/null
    . /health/redisha.sh

    # shellcheck disable=SC2034
    LIMIT=15
    has_its_place localhost || { echo "Redis is neither a master nor a replica in sync: '$(place_of localhost)'"; exit 1; }
  sentinel_liveness.sh: |
    #!/bin/sh
    # Alive is a Sentinel that answers.
    set -eu
    # shellcheck source=/dev/null
    . /health/redisha.sh

    # shellcheck disable=SC2034
    LIMIT=15
    [ -n "$(sentinel_at localhost ping)" ] || { echo "Sentinel does not answer"; exit 1; }
  sentinel_readiness.sh: |
    #!/bin/sh
    # Ready is a Sentinel that could lead a failover: it lists all peers and all replicas that answer at this moment. One that
    # knows fewer would leave the rest with the old master. Members that do not answer do not count, so the first pod of an
    # ordered start becomes ready alone.
    set -eu
    # shellcheck source=/dev/null
    . /health/redisha.sh

    own=$(name_of "$(own_index)")
    view=$(sentinel_at localhost sentinel master "$GROUP") || true
    running=$(
        for name in $MEMBERS; do
            [ "$name" = "$own" ] || sentinel_at "$name" ping | sed -n 's/^PONG.*/peer/p' &
            role_of "$name" | grep slave &
        done
        wait
    )

    # compare KIND FIELD: how many run, and how many Sentinel knows.
    compare() {
        alive=$(echo "$running" | grep -c "$1") || true
        known=$(echo "$view" | awk -v field="$2" '$1 == field { getline; print $1 }')
        if [ -z "$known" ] || [ "$known" -lt "$alive" ]; then
            echo "Sentinel knows ${known:-no group and no} $1s of $alive that run"
            exit 1
        fi
    }
    compare peer num-other-sentinels
    compare slave num-slaves
  sentinel_prestop.sh: |
    #!/bin/sh
    # preStop of Sentinel: stays until Redis beside it is no longer master. The hooks of a pod run at the same time, and the
    # failover that Redis's hook asks for needs this Sentinel's vote.
    set -eu
    # shellcheck source=/dev/null
    . /health/redisha.sh

    tries=20
    while [ "$tries" -gt 0 ] && [ "$(role_of localhost)" = master ]; do
        sleep 1
        tries=$((tries - 1))
    done
  sentinel_start.sh: |
    #!/bin/sh
    # Starts Sentinel.
    set -eu
    umask 077
    # shellcheck source=/dev/null
    . /health/redisha.sh

    conf=/data/conf/sentinel.conf
    # Which replicas there are, Sentinel asks the master when it starts, and then every 10 s. So the Redis beside it attaches to
    # the master first; after 10 s nothing is won by waiting.
    tries=10
    until [ "$tries" -eq 0 ] || has_its_place localhost; do
        sleep 1
        tries=$((tries - 1))
    done
    exec redis-sentinel $conf
---
# Source: redisha/role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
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
rules:
- apiGroups:
  - ""
  resources:
  - endpoints
  verbs:
  - get
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
---
# Source: redisha/haproxy-role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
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
rules:
- apiGroups:
  - ""
  resources:
  - endpoints
  verbs:
  - get
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
---
# Source: redisha/role-binding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
subjects:
- kind: ServiceAccount
  name: redis-ha
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: redis-ha
---
# Source: redisha/haproxy-role-binding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
subjects:
- kind: ServiceAccount
  name: redis-ha-haproxy
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: redis-ha-haproxy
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
        checksum/config: 0d1820a7419c4de2207541d1582670892d6a0bd3830004e0455c66267eba6b75
    spec:
      serviceAccountName: redis-ha-haproxy
      automountServiceAccountToken: true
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
        image: public.ecr.aws/docker/library/haproxy:3.3.10-alpine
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
        image: public.ecr.aws/docker/library/haproxy:3.3.10-alpine
        imagePullPolicy: IfNotPresent
        livenessProbe:
          httpGet:
            path: /healthz
            port: probe
          initialDelaySeconds: 5
          periodSeconds: 3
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
  podManagementPolicy: OrderedReady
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
        checksum/init-config: ed3120c21ccfad7cbdf929b317f3947667c33fd610ad0c116eab8264d71efbf4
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
        image: public.ecr.aws/docker/library/redis:8.8.0-alpine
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
        image: public.ecr.aws/docker/library/redis:8.8.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/redis_start.sh
        env:
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - -c
            - /health/redis_liveness.sh
        readinessProbe:
          initialDelaySeconds: 0
          periodSeconds: 5
          timeoutSeconds: 5
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - -c
            - /health/redis_readiness.sh
        startupProbe:
          initialDelaySeconds: 1
          periodSeconds: 2
          timeoutSeconds: 5
          successThreshold: 1
          failureThreshold: 300
          exec:
            command:
            - sh
            - -c
            - /health/redis_readiness.sh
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
        image: public.ecr.aws/docker/library/redis:8.8.0-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /health/sentinel_start.sh
        livenessProbe:
          initialDelaySeconds: 0
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - -c
            - /health/sentinel_liveness.sh
        readinessProbe:
          initialDelaySeconds: 0
          periodSeconds: 5
          timeoutSeconds: 5
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - -c
            - /health/sentinel_readiness.sh
        startupProbe:
          initialDelaySeconds: 1
          periodSeconds: 1
          timeoutSeconds: 5
          successThreshold: 1
          failureThreshold: 120
          exec:
            command:
            - sh
            - -c
            - /health/sentinel_readiness.sh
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
        image: public.ecr.aws/docker/library/redis:8.8.0-alpine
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
        livenessProbe:
          initialDelaySeconds: 5
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - cat
            - /readonly-config/redis.conf
        readinessProbe:
          initialDelaySeconds: 0
          periodSeconds: 5
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - -c
            - test -d /proc/1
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
