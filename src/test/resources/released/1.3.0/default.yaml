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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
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
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=shop
    FULL_NAME=redis-ha
    REPLICAS=3
    BY_NAME=false
    TLS_CA=
    TLS_CERT=
    TLS_KEY=
    REDIS_TLS=
    SENTINEL_TLS=
    JOIN_TLS=
    REDIS_WANTS_CERTIFICATE=true
    SENTINEL_WANTS_CERTIFICATE=true
    GROUP=mymaster
    QUORUM=2
    # The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
    REDIS_PORT=6379
    SENTINEL_PORT=26379
    REPLICATION_PORT=6379
    MONITORED_PORT=6379
    PEER_PORT=26379
    REDIS_SECRET=""
    SENTINEL_SECRET=""
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=Parallel
    INTERVAL=30
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  haproxy.cfg: |+
    # A member gets clients if it says that it is the master (bk_redis_master) and most Sentinels name it (check_if_redis_is_master_N).
    # The checks find that out by themselves. Lua listens to the Sentinels and members, and tells the checks of a change at once.
    #
    # A hand-over from R0 to R1 goes like this:
    #   1. The guard of R0 announces it. Lua sets proc.in_doubt, so new clients wait in ft_redis_master, at the rule lua.hold.
    #   2. R0 closes its clients, and swaps roles with R1. In bk_redis_master, R0 goes down and R1 comes up.
    #   3. The Sentinels name R1, so the servers of check_if_redis_is_master_1 come up. Now ELECTED_1 is true.
    #   4. Lua clears proc.in_doubt. The clients that have waited go on to bk_redis_master, where 'use-server R1' takes them.
    global
      # The routing condition of each member. Rules use it as "${ELECTED_N[*]}", which HAProxy replaces with these words.
      # Lua sets proc.closed_N while member N must get no clients whatever its votes are, as during an election.
      setenv ELECTED_0 "{ srv_is_up(bk_redis_master/R0) } { nbsrv(check_if_redis_is_master_0) ge 2 } !{ var(proc.closed_0) -m bool }"
      setenv ELECTED_1 "{ srv_is_up(bk_redis_master/R1) } { nbsrv(check_if_redis_is_master_1) ge 2 } !{ var(proc.closed_1) -m bool }"
      setenv ELECTED_2 "{ srv_is_up(bk_redis_master/R2) } { nbsrv(check_if_redis_is_master_2) ge 2 } !{ var(proc.closed_2) -m bool }"
      # What the Sentinels call each member. The init container fills this in, and HAProxy follows later changes.
      set-var proc.address_0 str(REPLACE_ANNOUNCE0)
      set-var proc.address_1 str(REPLACE_ANNOUNCE1)
      set-var proc.address_2 str(REPLACE_ANNOUNCE2)
    .if feature(LUA) && version_atleast(3.1)
      # Lua sees booleans as in all earlier versions of HAProxy.
      tune.lua.bool-sample-conversion pre-3.1-bug
    .endif
    .if feature(LUA)
      # The settings of the Lua scripts. Times are in milliseconds.
      setenv REDISHA_MEMBERS 3
      setenv REDISHA_GROUP mymaster
      setenv REDISHA_MAXCONN 4096
      setenv REDISHA_CONNECT_TIMEOUT 1500
      setenv REDISHA_CHECK_TIMEOUT 1000
      setenv REDISHA_CHECK_INTERVAL 1000
      setenv REDISHA_VOTE_INTERVAL 250
      setenv REDISHA_RECHECK_INTERVAL 5000
      stats socket /run/haproxy/redisha.sock mode 600 level admin
      lua-prepend-path /usr/local/etc/haproxy/?.lua
      lua-load /usr/local/etc/haproxy/haproxy_main.lua
    .else
      setenv REDISHA_RECHECK_INTERVAL 250
    .warning "This HAProxy has no Lua. It routes by votes and roles alone, and no connection waits for a master."
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      # Without this script, these versions leave a client hanging if its master goes down during the connect.
      lua-load /usr/local/etc/haproxy/haproxy_closing.lua
    .endif
      # 4096 for clients, and the rest for Lua.
      maxconn 4120
    .if version_atleast(3.0)
      # HAProxy would start a thread for each processor of the node, whatever the limits of its container are.
      thread-hard-limit 4
    .endif
      hard-stop-after 20s

    defaults REDIS
      mode tcp
      timeout connect 1500ms
      timeout server 330s
      timeout client 330s
      timeout check 1s
      timeout tunnel 1h
      # A name that does not resolve at the start may do so later.
      default-server check inter 1s init-addr last,libc,none resolvers kubernetes

    # HAProxy follows a name whose address changes. Trouble with DNS never takes away an address that is known.
    resolvers kubernetes
      parse-resolv-conf
      timeout resolve 10s
      hold other 24d
      hold refused 24d
      hold nx 24d
      hold timeout 24d

    # /healthz says that HAProxy runs, /readyz that it would let a client through to a master. /clients says how full it is.
    listen health_check_http_url
      bind [::]:8888 v4v6
      mode http
      monitor-uri /healthz
      option dontlognull
      http-request return status 200 content-type text/plain lf-string "%[fe_conn(ft_redis_master)] of 4096\n" if { path /clients }
      http-request set-var(txn.master) str(R0) if "${ELECTED_0[*]}"
      http-request set-var(txn.master) str(R1) if "${ELECTED_1[*]}"
      http-request set-var(txn.master) str(R2) if "${ELECTED_2[*]}"
      http-request return status 200 content-type text/plain lf-string "%[var(txn.master)] is master\n" if { path /readyz } { var(txn.master) -m found }
      http-request return status 503 content-type text/plain string "no master with 2 votes\n"

    # Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
    # healthy release. Only the whole answer counts, with its length and line ends, because 10.0.0.12 begins like 10.0.0.1.
    # min-recv makes a wrong answer final: without it, a check waits for more until its time is over.
    backend check_if_redis_is_master_0
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_0),length]\r\n%[var(proc.address_0)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    backend check_if_redis_is_master_1
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_1),length]\r\n%[var(proc.address_1)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    backend check_if_redis_is_master_2
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 redis-ha-announce-0.shop.svc:26379
      server R1 redis-ha-announce-1.shop.svc:26379
      server R2 redis-ha-announce-2.shop.svc:26379

    .if feature(LUA)
    # These two sections carry no clients. Lua reaches each server through a socket here, so that HAProxy does the DNS and TLS.
    listen lua_to_sentinel
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/sentinel_R0.sock mode 600 name R0
      server R0 redis-ha-announce-0.shop.svc:26379
      bind unix@/run/haproxy/sentinel_R1.sock mode 600 name R1
      server R1 redis-ha-announce-1.shop.svc:26379
      bind unix@/run/haproxy/sentinel_R2.sock mode 600 name R2
      server R2 redis-ha-announce-2.shop.svc:26379

    listen lua_to_redis
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/redis_R0.sock mode 600 name R0
      server R0 redis-ha-announce-0.shop.svc:6379
      bind unix@/run/haproxy/redis_R1.sock mode 600 name R1
      server R1 redis-ha-announce-1.shop.svc:6379
      bind unix@/run/haproxy/redis_R2.sock mode 600 name R2
      server R2 redis-ha-announce-2.shop.svc:6379
    .endif

    # Clients connect here. They go on only when there is a master for them.
    frontend ft_redis_master
      bind [::]:6379 v4v6
      # Without keep-alive, a client that has vanished stays blocked in Redis and takes the next job.
      option clitcpka
      clitcpka-idle 300s
      clitcpka-intvl 100s
      clitcpka-cnt 3
      # 1 % of the connections stays free for the health listener.
      acl full fe_conn(ft_redis_master),mul(100),div(99) ge 4096
      tcp-request connection reject if full
    .if feature(LUA)
      # A connection that could not reach the master arrives here again, and waits for the next one.
      bind unix@/run/haproxy/second_try.sock mode 600 name second_try
      # Lua sets proc.in_doubt while the master hands over or has failed a check.
      acl in_doubt so_name -m str second_try
      acl in_doubt var(proc.in_doubt) -m bool
      tcp-request inspect-delay 12s
      tcp-request content accept if "${ELECTED_0[*]}" !in_doubt
      tcp-request content accept if "${ELECTED_1[*]}" !in_doubt
      tcp-request content accept if "${ELECTED_2[*]}" !in_doubt
      # The others wait until Lua knows a master, at most for so many milliseconds.
      tcp-request content lua.hold 10000
    .endif
      # Without votes nobody knows which of two masters is right, so the client is turned away.
      tcp-request content accept if "${ELECTED_0[*]}"
      tcp-request content accept if "${ELECTED_1[*]}"
      tcp-request content accept if "${ELECTED_2[*]}"
      tcp-request content reject
      use_backend bk_redis_master

    # A server here is up if its Redis says that it is the master and has loaded its data.
    backend bk_redis_master
    .if feature(LUA)
      # After a failed connect nothing has been sent, so the connection can go back to the frontend and wait. It does so only once.
      option redispatch 1
      force-persist if { so_name -m str second_try }
      server second_try unix@/run/haproxy/second_try.sock no-check backup
    .endif
      default-server fall 3 rise 1 fastinter 250ms on-marked-down shutdown-sessions
      option tcp-check
      tcp-check send PING\r\nINFO\ replication\r\nQUIT\r\n
      tcp-check expect rstring repl_backlog_active|max\ number\ of\ clients|-NOAUTH
    .if !feature(LUA)
      # Without Lua, the checks follow new addresses. Only that of member N puts '=' before its address, and so sets proc.address_N.
      tcp-check set-var-fmt(check.address) %[bc_dst]
      tcp-check set-var(proc.address_0,ifnotempty) srv_id,sub(1),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_1,ifnotempty) srv_id,sub(2),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_2,ifnotempty) srv_id,sub(3),iif(other,own=),concat(,check.address),field(2,=)
    .endif
      # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
      tcp-check expect min-recv 1 rstring role:master\r\n|max\ number\ of\ clients|-NOAUTH
      tcp-check expect min-recv 1 ! string -LOADING
      default-server downinter "$REDISHA_RECHECK_INTERVAL"
    .if feature(LUA)
      # Lua keeps this limit a little below maxclients of Redis, so that checks, Sentinels and replicas still get in.
      tcp-request content lua.refuse master if { be_conn(bk_redis_master),sub(proc.limit_master) gt 0 }
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      filter lua.closing
      # With a filter, HAProxy drops a first command that arrives during the connect together with the end of the connection.
      # So it connects only when there is a command. A silent client waits 7.3 s, a time that coincides with no usual timer.
      tcp-request inspect-delay 7300ms
      tcp-request content accept if { req.len gt 0 }
    .endif
      # With the weight 0, only the rules choose a server. Balancing over all that call themselves master would be a split brain.
      default-server weight 0
      use-server R0 if "${ELECTED_0[*]}"
      use-server R1 if "${ELECTED_1[*]}"
      use-server R2 if "${ELECTED_2[*]}"
      server R0 redis-ha-announce-0.shop.svc:6379
      server R1 redis-ha-announce-1.shop.svc:6379
      server R2 redis-ha-announce-2.shop.svc:6379


  init.sh: |
    #!/bin/sh
    # Pods of earlier versions call this name. Other pods get a script of this name from a ConfigMap of scripts.
    exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
  redis_start.sh: |
    #!/bin/sh
    # Pods of earlier versions call this name. Other pods get a script of this name from a ConfigMap of scripts.
    exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
  fix-split-brain.sh: |
    #!/bin/sh
    # Pods of earlier versions call this name. Other pods get a script of this name from a ConfigMap of scripts.
    exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # Pods of earlier versions call this name. Other pods get a script of this name from a ConfigMap of scripts.
    exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
  replace_request.sh: |
    #!/bin/sh
    # Pods of earlier versions call this name. Other pods get a script of this name from a ConfigMap of scripts.
    exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
  earlier_member.sh: |
    #!/bin/sh
    # Keeps a member working that an earlier version or DandyDeveloper's chart has made, until the update replaces it. Such a pod
    # does not mount the ConfigMaps with the scripts. The first argument is the name of the script that it has called.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    . /readonly-config/settings.sh
    SCRIPT=$1 CONF=/data/conf/redis.conf
    shift

    fail() {
        echo "$*" >&2
        exit 1
    }

    if [ -e /readonly-config/redisha.sh ]; then fail "The ConfigMap $FULL_NAME-scripts-member is missing. Apply all objects of the release."; fi

    # Pods of 1.1.0 and 1.2.0, which have this variable, go on with their own copy of the scripts. If one is made again before its
    # turn, it takes the copy that earlier_copy.sh has saved on its volume.
    if [ -n "${POD_NAMESPACE-}" ]; then
        if [ "$SCRIPT" = init.sh ] && [ ! -d /data/conf/scripts ] && [ -d /data/earlier-scripts ]; then
            cp -R /data/earlier-scripts /data/conf/scripts
        fi
        if [ -e /health/earlier_copy.sh ]; then . /health/earlier_copy.sh; fi
        if [ -d /data/conf/scripts ]; then exec sh "/data/conf/scripts/$SCRIPT" "$@"; fi
    fi

    # All other pods do without a guard. They start only as replicas of a running master, and so never decide which data wins.
    read -r POD </proc/sys/kernel/hostname
    OWN=$FULL_NAME-announce-${POD##*-}.${POD_NAMESPACE:-$NAMESPACE}.svc
    if [ "$BY_NAME" = false ]; then OWN=$(getent ahosts "${OWN%%.*}" | awk 'NR == 1 { print $1 }'); fi

    # ask PASSWORD TLS PORT HOST COMMAND...
    ask() (
        local tls="$2" port="$3"
        if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
        shift 3
        timeout 2 redis-cli ${tls:+--tls --cert "$TLS_CERT" --key "$TLS_KEY" ${TLS_CA:+--cacert "$TLS_CA"}} -p "$port" -h "$@" 2>/dev/null
    )

    # find_master: another member that a Sentinel names, that is a master, and that has no other branch of the data than this volume.
    find_master() {
        local master branch
        if [ "$REPLICAS" -eq 1 ]; then echo "$OWN"; return; fi
        master=$(ask "${SENTINELAUTH-}" "$SENTINEL_TLS" "$SENTINEL_PORT" "$FULL_NAME" sentinel get-master-addr-by-name "$GROUP" | head -n 1)
        branch=$(cut -d, -f1 /data/data-set 2>/dev/null || true)
        case $(printf '%s\n' role 'config get proc-title-template' | ask "${AUTH-}" "$REDIS_TLS" "$REDIS_PORT" "$master") in
            master*"history=$branch"*) ;;
            master*history=*) return 1 ;;
            master*) ;;
            *) return 1 ;;
        esac
        [ "$master" != "$OWN" ] && echo "$master"
    }

    # with_login FILE NAME:PASSWORD...: the file with these passwords, which the pod was made with, in place of those of the values.
    with_login() {
        local line
        grep -v 'replace-default-.*auth' "$1"
        shift
        for line; do
            if [ -n "${line#*:}" ]; then printf '%s "%s"\n' "${line%%:*}" "$(printf %s "${line#*:}" | sed 's/[\\"]/\\&/g')"; fi
        done
    }

    configure_redis() {
        local help="Finish the update or roll it back. Its data stays as it is."
        if [ -z "$OWN" ]; then fail "The announce Service of this pod does not resolve."; fi
        if grep -qs '^HAS_ACCOUNT=true' /readonly-config/secret_settings.sh; then fail "This pod cannot create its users. $help"; fi
        until MASTER=$(find_master); do
            echo "This pod is of an earlier version, and waits for a master with its data. If none comes: $help"
            sleep 2
        done
        {
            with_login /readonly-config/redis.conf "requirepass:${AUTH-}" "masterauth:${AUTH-}"
            printf '%s\n' "replica-announce-ip $OWN" "replica-announce-port $REPLICATION_PORT"
            if [ "$MASTER" != "$OWN" ]; then echo "replicaof $MASTER $REPLICATION_PORT"; fi
            case $NEVER_MASTER in *" ${POD##*-} "*) echo 'replica-priority 0' ;; esac
        } >$CONF.new
        mv $CONF.new $CONF
    }

    trap 'exit 0' TERM
    case $SCRIPT in
        init.sh)
            mkdir -p /data/conf
            rm -f /data/conf/ready /data/conf/stopped
            # The exporter does not start without this file. It has no login in such a pod.
            if [ -d /run/redisha/state ]; then (umask 022 && echo '{}' >/run/redisha/state/exporter.json); fi
            configure_redis
            {
                echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_${POD##*-}=//p")"
                echo "sentinel monitor $GROUP $MASTER $MONITORED_PORT $QUORUM"
                with_login /readonly-config/sentinel.conf "sentinel auth-pass $GROUP:${AUTH-}" "requirepass:${SENTINELAUTH-}"
                printf '%s\n' "sentinel announce-ip $OWN" "sentinel announce-port $PEER_PORT"
            } >/data/conf/sentinel.conf
            ;;
        redis_start.sh)
            # The guard of 0.2.0 or 1.0.0 writes the file, as long as its container has not restarted.
            if grep -qs '^# guarded' $CONF; then rm -f $CONF /data/conf/ready; else configure_redis; fi
            until [ -e $CONF ]; do sleep 0.2; done
            if [ $# = 0 ]; then set -- redis-server $CONF; fi
            exec "$@"
            ;;
        fix-split-brain.sh)
            rm -f /data/conf/ready
            if [ -e $CONF ]; then sed -i '/^# guarded/d' $CONF; else configure_redis; fi
            while :; do sleep 60 & wait $!; done
            ;;
        trigger-failover-if-master.sh) exec sh /health/earlier_hand_over.sh ;;
        *) fail "This pod is of an earlier version. Finish the update first." ;;
    esac
  haproxy_init.sh: |
    #!/bin/sh
    # Only a proxy of an earlier version runs this, when it is made again before its turn. It does not mount the Lua scripts, so it
    # routes by votes and roles alone. If only its node has restarted, it keeps the files that it has.
    # shellcheck source=/dev/null
    set -eu
    . /readonly/settings.sh
    if [ -e /data/haproxy.cfg ]; then exit 0; fi
    namespace=${POD_NAMESPACE:-$NAMESPACE}
    domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^([^.]+[.])?svc[.]/, ".", $i)) { print $i; exit } }' /etc/resolv.conf)
    edits="s/feature(LUA)/feature(NONE)/; s/[.]${NAMESPACE}[.]svc/.$namespace.svc/g; s/[.]svc:/.svc$domain:/g"
    index=$REPLICAS
    while index=$((index - 1)) && [ $index -ge 0 ]; do
        address=$FULL_NAME-announce-$index.$namespace.svc
        if [ "$BY_NAME" = false ]; then address=$(getent ahosts "$address$domain" | awk 'NR == 1 { print $1 }'); fi
        edits="$edits; s/REPLACE_ANNOUNCE$index/${address:?}/g"
    done
    if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then (umask 077 && awk 1 "$TLS_CERT" "$TLS_KEY" >/data/client.pem); fi
    sed "$edits" /readonly/haproxy.cfg >/data/haproxy.cfg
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
        checksum/config: 74aa1b152ff1495d79f8cb0a4ce3a72a2353e924c39a5b1a9bc79d4243103653
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data,shared-socket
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
        image: public.ecr.aws/docker/library/haproxy:3.2.26-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly/haproxy_init.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources: {}
        securityContext:
          readOnlyRootFilesystem: true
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
        image: public.ecr.aws/docker/library/haproxy:3.2.26-alpine
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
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
          failureThreshold: 6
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
          readOnlyRootFilesystem: true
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
        projected:
          sources:
          - configMap:
              name: redis-ha-configmap
          - configMap:
              name: redis-ha-scripts-proxy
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
        checksum/init-config: 094a80494f1ff8e1c0d6116a26fd0493d2c2e4ba3b563043f5205a2f956cd48b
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
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources: {}
        securityContext:
          readOnlyRootFilesystem: true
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
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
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
          readOnlyRootFilesystem: true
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
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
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
        resources:
          requests:
            cpu: 20m
            memory: 32Mi
        securityContext:
          readOnlyRootFilesystem: true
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
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SENTINEL_ID_0
          value: fc4bd0d93bb926df3820c450b0df359398d4903a
        - name: SENTINEL_ID_1
          value: 0e187789715add426b6969f6277da133021864b8
        - name: SENTINEL_ID_2
          value: c2e18073d8e87f6927ad06b970b39cdeed13a47b
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
        securityContext:
          readOnlyRootFilesystem: true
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
        projected:
          sources:
          - configMap:
              name: redis-ha-health-configmap
          - configMap:
              name: redis-ha-configmap
          - configMap:
              name: redis-ha-scripts-guard
              optional: true
          - configMap:
              name: redis-ha-scripts-member
              optional: true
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
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=shop
    FULL_NAME=redis-ha
    REPLICAS=3
    BY_NAME=false
    TLS_CA=
    TLS_CERT=
    TLS_KEY=
    REDIS_TLS=
    SENTINEL_TLS=
    JOIN_TLS=
    REDIS_WANTS_CERTIFICATE=true
    SENTINEL_WANTS_CERTIFICATE=true
    GROUP=mymaster
    QUORUM=2
    # The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
    REDIS_PORT=6379
    SENTINEL_PORT=26379
    REPLICATION_PORT=6379
    MONITORED_PORT=6379
    PEER_PORT=26379
    REDIS_SECRET=""
    SENTINEL_SECRET=""
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=Parallel
    INTERVAL=30
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  connect.sh: |
    # How scripts reach Redis and Sentinel. Each function exec_* replaces the shell that calls it.
    # shellcheck shell=sh disable=SC3043

    # In members with a password or TLS: the logins and certificates that the guard keeps current.
    STATE=/run/redisha/state

    # With passwordsAsFiles, a container has only the paths. read fails at the end of a file that has no line break.
    if [ -n "${AUTH_FILE-}" ]; then IFS= read -r AUTH <"$AUTH_FILE" || true; fi
    if [ -n "${SENTINELAUTH_FILE-}" ]; then IFS= read -r SENTINELAUTH <"$SENTINELAUTH_FILE" || true; fi

    # exec_cli PASSWORD TLS WANTS_CERTIFICATE ARGUMENT...: ends after LIMIT seconds, if that is set.
    exec_cli() {
        local tls="$2" certificate="$3" files
        # A server without a password counts every login as an error.
        if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
        shift 3
        if [ -n "$tls" ]; then
            if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
            if [ "$certificate" != false ]; then set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"; fi
            set -- "$tls" ${TLS_CA:+--cacert "$files/${TLS_CA##*/}"} "$@"
        fi
        exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@"
    }

    # read_login redis|sentinel: fills the caller's login_user and login_password; every probe calls this, so it starts no process.
    # The variables of a container never change, so a file comes first.
    read_login() {
        if [ -e "${LOGIN_FILE:-$STATE/$1.login}" ]; then
            { read -r login_user; IFS= read -r login_password; } <"${LOGIN_FILE:-$STATE/$1.login}" || true
        elif [ "$1" = redis ]; then
            login_user=${AUTH_USER:-default} login_password=${AUTH-}
        else
            login_user=default login_password=${SENTINELAUTH-}
        fi
    }

    # exec_redis HOST COMMAND...
    exec_redis() {
        local login_user login_password LOGIN_FILE="${LOGIN_FILE-}"
        if [ -z "$LOGIN_FILE" ] && [ "$1" = localhost ] && [ -e $STATE/redis.local ]; then LOGIN_FILE=$STATE/redis.local; fi
        read_login redis
        exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
    }

    # exec_sentinel HOST COMMAND...
    exec_sentinel() {
        local login_user login_password
        read_login sentinel
        exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} \
            -p "$SENTINEL_PORT" -h "$@"
    }
  members.sh: |
    # The names and addresses of the members. Once a pod runs it dials the addresses that it has stored, so a failover needs no DNS.
    # shellcheck shell=sh disable=SC2034,SC3043

    # A tool such as kustomize may have put the release into another namespace than it was rendered for.
    NAMESPACE=${POD_NAMESPACE:-$NAMESPACE}
    MAJORITY=$((REPLICAS / 2 + 1))
    DOMAIN=
    if [ "$BY_NAME" = true ]; then DOMAIN=.$NAMESPACE.svc; fi
    read -r POD </proc/sys/kernel/hostname
    INDEX=${POD##*-}
    OWN=$FULL_NAME-announce-$INDEX$DOMAIN

    name_of() {
        echo "$FULL_NAME-announce-$1$DOMAIN"
    }

    set_members() {
        local index=0
        MEMBERS=
        while [ "$index" -lt "$REPLICAS" ]; do
            MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$index$DOMAIN"
            index=$((index + 1))
        done
    }
    set_members

    is_read_only() {
        case $NEVER_MASTER in *" $INDEX "*) true ;; *) false ;; esac
    }

    # host_of NAME: where to connect. Not every network routes a pod to itself through a Service.
    host_of() {
        if [ "$1" = "$OWN" ]; then echo localhost; else last_address "$1" "$1"; fi
    }

    # address_of NAME: what Sentinel calls a member: its name, or the address that DNS gives for its announce Service; nothing if there
    # is none. 'getent hosts' would try the whole search list for IPv6 first, where a wildcard may answer.
    address_of() {
        local found
        if [ "$BY_NAME" = true ]; then
            echo "$1"
        else
            { timeout 10 getent ahosts "$1" | if read -r found _; then echo "$found"; fi; } 2>/dev/null
        fi
    }

    # first_address NAME: the same at the start of a container, when the variables that the kubelet sets for each Service are fresh.
    first_address() {
        local found=
        if [ "$BY_NAME" = false ]; then found=$(env | sed -n "s/^$(echo "$1" | tr 'a-z-' 'A-Z_')_SERVICE_HOST=//p"); fi
        if [ -n "$found" ]; then echo "$found"; else address_of "$1"; fi
    }

    # await_address NAME: waits for a Service that is younger than this pod.
    await_address() {
        local found tries=30
        while [ "$tries" -gt 0 ]; do
            found=$(last_address "$1")
            if [ -z "$found" ]; then found=$(first_address "$1"); fi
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

    # last_address NAME [OTHERWISE]: the address of a member when the guard last looked.
    last_address() {
        local member known
        if [ -e /data/conf/addresses ]; then
            while read -r member known; do
                if [ "$member" = "$1" ]; then echo "$known"; return; fi
            done </data/conf/addresses
        fi
        echo "${2-}"
    }

    # known_address NAME: the same, but a pod that stores no addresses, such as that of a backup, looks it up.
    known_address() {
        if [ -e /data/conf/addresses ]; then last_address "$1"; else first_address "$1"; fi
    }

    own_address() {
        known_address "$OWN"
    }

    # member_at ADDRESS: the name of the member that has or had this address.
    member_at() {
        local member known
        if [ -e /data/conf/addresses ]; then
            while read -r member known; do
                if [ "$known" = "$1" ]; then echo "$member"; return; fi
            done </data/conf/addresses
        elif [ -n "$1" ]; then
            for member in $MEMBERS; do
                if [ "$(first_address "$member")" = "$1" ]; then echo "$member"; fi
            done
        fi
    }

    # note_addresses first_address|address_of: keeps /data/conf/addresses, a line 'NAME ADDRESS' for each address that a member has had,
    # the newest first. Writes /data/conf/moved when one has changed.
    note_addresses() {
        local name now before
        : >>/data/conf/addresses
        for name in $MEMBERS; do
            now=$("$1" "$name")
            before=$(last_address "$name")
            if [ -n "$now" ] && [ "$now" != "$before" ]; then
                { echo "$name $now"; cat /data/conf/addresses; } >/data/conf/addresses.new
                mv /data/conf/addresses.new /data/conf/addresses
                if [ -n "$before" ]; then : >/data/conf/moved; fi
            fi
        done
    }
  redisha.sh: |
    # What all scripts share. They read this file with `.`, and set SCRIPTS to its folder unless that is /readonly-config.
    # shellcheck shell=sh source=/dev/null disable=SC2034,SC3043

    SCRIPTS=${SCRIPTS:-/readonly-config}
    . "$SCRIPTS/settings.sh"
    . "$SCRIPTS/connect.sh"
    . "$SCRIPTS/members.sh"
    . "$SCRIPTS/server_config.sh"

    # Seconds that one call to a server may take.
    LIMIT=2
    # Seconds that a start waits for members that do not answer.
    PATIENCE=15

    # redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. Only for containers whose first process
    # is a shell: BusyBox's timeout leaves a process behind for up to a second, and a shell cleans up after it.
    redis_at() {
        (exec_redis "$@") 2>/dev/null
    }

    sentinel_at() {
        (exec_sentinel "$@") 2>/dev/null
    }

    # has_no_guard: whether this is a pod of an earlier version whose Redis no guard looks after; see earlier_member.sh.
    has_no_guard() {
        [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
    }

    # wake_guard PID: the signal ends its rest, and the file keeps it from beginning one.
    wake_guard() {
        true >/data/conf/woken || true
        kill -USR1 "$1"
    }

    # remember ADDRESS: writes to the volume which member is the master, and since which failover.
    remember() {
        local epoch name
        epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
        name=$(member_at "$1")
        if [ -n "$name" ] && [ -n "$epoch" ]; then store_line /data/last-master "$epoch $name"; fi
    }

    # first_line FILE: nothing if there is no such file.
    first_line() {
        local line=
        if [ -e "$1" ]; then IFS= read -r line <"$1" || true; fi
        printf '%s\n' "$line"
    }

    # store_line FILE TEXT: Sentinel and the guard may do this at the same time, the power may fail, and the disk may be full.
    store_line() {
        if [ "$(first_line "$1")" = "$2" ]; then return 0; fi
        if ! echo "$2" >"$1.$$"; then
            rm -f "$1.$$"
            return 1
        fi
        mv "$1.$$" "$1" && sync "$1"
    }
  server_config.sh: |
    # The configuration of Redis and Sentinel with the passwords in it.
    # shellcheck shell=sh disable=SC2034,SC3043

    # with_passwords FILE: its text with the passwords in place of the marks, quoted as redis.conf wants it. A mark that stands in
    # quotes is replaced with them. A pod that was made before auth was switched on has no password, and stays without one.
    with_passwords() {
        local login_user login_password of_sentinel
        read_login sentinel
        of_sentinel=${login_password?}
        read_login redis
        AUTH=$login_password SENTINELAUTH=$of_sentinel awk '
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
            /replace-default-auth/ && ENVIRON["AUTH"] == "" || /replace-default-sentinel-auth/ && ENVIRON["SENTINELAUTH"] == "" {
                if ($1 == "requirepass") print "protected-mode no"
                next
            }
            { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"])
              print fill($0, "replace-default-auth", ENVIRON["AUTH"]) }
        ' "$1"
    }

    # server_config redis|sentinel: the part of its configuration that comes from the values.
    server_config() {
        if follows_secrets; then
            with_passwords "/readonly-config/$1.conf" | with_secrets "$1"
        else
            { cat "/readonly-config/$1.conf"; forgotten_passwords "$1"; } | with_passwords -
        fi
    }

    # forgotten_passwords SERVER: a pod of an earlier version keeps its passwords if the values lack them and do not say so.
    forgotten_passwords() {
        if [ "${REDIS_ACCESS-} ${REDIS_ACCESS_WRITTEN-}" = 'open false' ] && [ -n "${AUTH-}" ]; then
            if [ "$1" = redis ]; then
                printf '%s replace-default-auth\n' requirepass masterauth
            else
                printf '%s\n' "sentinel auth-pass $GROUP replace-default-auth"
            fi
        fi
        if [ "$1 ${SENTINEL_ACCESS-} ${SENTINEL_ACCESS_WRITTEN-}" = 'sentinel open false' ] && [ -n "${SENTINELAUTH-}" ]; then
            echo 'requirepass replace-default-sentinel-auth'
        fi
    }

    # follows_secrets: whether this pod has a password or TLS, and the volumes and scripts to follow them.
    follows_secrets() {
        [ -d "$STATE" ] && [ -e "${SCRIPTS:-/readonly-config}/secret_settings.sh" ]
    }
  redis_liveness.sh: |
    #!/bin/sh
    # Alive is a Redis that answers, whatever it says, or one that waits for its role or for a rewrite. This shell becomes redis-cli, so
    # that nothing is left behind: the first process of this container, Redis, does not clean up after others.
    # shellcheck source=/dev/null
    if [ ! -e /data/conf/redis.conf ] || [ -e /data/conf/rewrite.socket ]; then exit 0; fi
    . /health/earlier_copy.sh
    . /health/settings.sh
    . /health/connect.sh
    unset LIMIT
    exec_redis localhost ping
  redis_readiness.sh: |
    #!/bin/sh
    # Ready is a master, or a replica in sync; the container split-brain-fix writes the file.
    # shellcheck source=/dev/null
    . /health/earlier_copy.sh
    [ ! -e /data/conf/ready ] || exit 0

    export SCRIPTS=/health
    . /health/redisha.sh
    unset LIMIT
    has_no_guard && redis_at localhost role | grep -qx -e master -e connected
  sentinel_liveness.sh: |
    #!/bin/sh
    # Alive is a Sentinel that answers. This shell becomes redis-cli, so that nothing is left behind.
    # shellcheck source=/dev/null
    . /health/settings.sh
    # shellcheck source=/dev/null
    . /health/connect.sh
    unset LIMIT
    exec_sentinel localhost ping
  sentinel_remember.sh: |
    #!/bin/sh
    # Called by Sentinel when the master changes, with its new address as the sixth argument.
    set -eu
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    # To earlier versions, the number of this failover makes the data count as new. It is not if Redis does not run, has never reached a
    # master, or may still be writing its copy. The guard records the failover later.
    case $(redis_at localhost info) in
        *master_link_down_since_seconds:-1* | *aof_rewrite_in_progress:1* | *aof_rewrite_scheduled:1*) ;;
        *role:master* | *slave_repl_offset:[0-9][0-9]*) remember "$6" ;;
    esac
  sentinel_prestop.sh: |
    #!/bin/sh
    # preStop of Sentinel: it stays until the master beside it has handed over.
    set -eu
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do
        if has_no_guard && [ "$(redis_at localhost role | head -n 1)" != master ]; then exit 0; fi
        sleep 0.2
    done
  sentinel_start.sh: |
    #!/bin/sh
    # Starts Sentinel where the release has a password or TLS.
    set -eu
    umask 077
    export SCRIPTS=/health
    # shellcheck source=/dev/null
    . /health/redisha.sh

    conf=/data/conf/sentinel.conf

    # Sentinel writes its configuration itself, and passwords without quotes: with a blank or a quote in one, it could not read that
    # line at its next start.
    quote_passwords() {
        if [ -s "$STATE/sentinel.links" ]; then
            awk 'function key() { return $1 " " $2 " " ($2 ~ /^auth/ ? $3 : "") }
                NR == FNR { line[key()] = $0; next }
                { print key() in line ? line[key()] : $0 }' "$STATE/sentinel.links" $conf
        elif [ -d "$STATE" ]; then
            cat $conf
        else
            sed "s/^sentinel auth-pass $GROUP .*/sentinel auth-pass $GROUP replace-default-auth/" $conf | with_passwords -
        fi >$conf.new
        mv $conf.new $conf
    }

    quote_passwords
    [ -d "$STATE/tls" ] || exec redis-sentinel $conf

    # A new certificate needs a new process. A new container would take the pod out of its Service for many seconds.
    trap 'kill $! 2>/dev/null; wait; exit 0' TERM INT
    while :; do
        rm -f "$STATE/sentinel.restart"
        redis-sentinel $conf &
        wait $!
        [ -e "$STATE/sentinel.restart" ] || exit 0
        quote_passwords
    done
  sentinel_readiness.sh: |
    #!/bin/sh
    # Pods that an earlier redisha made call this script until they are replaced.
    exec sh /health/sentinel_liveness.sh
  earlier_copy.sh: |
    # A pod of 1.1.0 or 1.2.0 has its scripts only in memory. This saves them on the volume, once, for a pod that Kubernetes makes
    # again from the old template or that starts again with its node. The first pod of this version removes them.
    # shellcheck shell=sh
    if [ ! -e /readonly-config/redisha.sh ] && [ -d /data/conf/scripts ] && [ ! -e /data/conf/scripts/saved ]; then
        rm -rf /data/earlier-scripts.new
        if cp -R /data/conf/scripts /data/earlier-scripts.new && sync /data/earlier-scripts.new/* && rm -rf /data/earlier-scripts; then
            mv /data/earlier-scripts.new /data/earlier-scripts && touch /data/conf/scripts/saved
        fi
    fi 2>/dev/null || true
  earlier_hand_over.sh: |
    #!/bin/sh
    # preStop of Redis in a pod of an earlier version that has no copy of its scripts. Without a guard, a master hands over itself:
    # it pauses its writes until the replicas have all of them, and then asks a Sentinel for a failover.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    export SCRIPTS=/health
    . /health/redisha.sh
    ADDRESS=$(own_address)
    END=$(($(date +%s) + HAND_OVER_SECONDS))

    # await COMMAND...: fails if it has not succeeded when the time is over.
    await() {
        until "$@"; do
            if [ "$(date +%s)" -ge $END ]; then return 1; fi
            sleep 0.1
        done
    }

    # Sentinel may choose any replica, so each must have all writes.
    replicas_have_all_writes() {
        redis_at localhost info replication | awk -F '[:,=\r]' '
            $1 ~ /^slave[0-9]/ && $7 == "online" { offset[++replicas] = $9 }
            $1 == "master_repl_offset" { for (i in offset) behind += offset[i] < $2 }
            END { exit !replicas || behind }'
    }

    # The Sentinel of this pod may have stopped already. Sets LEADER to the one that begins the failover.
    begin_failover() {
        for LEADER in $MEMBERS; do
            if [ "$LEADER" = "$OWN" ]; then continue; fi
            case $(sentinel_at "$LEADER" sentinel failover "$GROUP") in
                OK*) return 0 ;;
                # That may be the end of the failover before, and two at the same time could name two masters.
                INPROG*) find_successor; return ;;
            esac
        done
        return 1
    }

    find_successor() {
        SUCCESSOR=$(sentinel_at "$LEADER" sentinel get-master-addr-by-name "$GROUP" | head -n 1)
        [ "${SUCCESSOR:-$ADDRESS}" != "$ADDRESS" ]
    }

    if ! has_no_guard; then
        await test -e /data/conf/stopped || true
    elif [ "$REPLICAS" -gt 1 ] && [ "$(redis_at localhost role | head -n 1)" = master ]; then
        printf '%s\n' "publish redisha:hand-over $ADDRESS" "client pause $((HAND_OVER_SECONDS * 1000)) write" | redis_at localhost >/dev/null
        if await replicas_have_all_writes && await begin_failover && await find_successor; then
            printf '%s\n' "replicaof $SUCCESSOR $REPLICATION_PORT" 'client kill type normal' 'client unpause' | redis_at localhost >/dev/null
            echo "handed over to $SUCCESSOR"
        else
            echo "no hand-over within $HAND_OVER_SECONDS s"
        fi
    fi
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-proxy
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  haproxy_init.sh: |
    #!/bin/sh
    # Completes haproxy.cfg with what is known only inside the cluster: the namespace, the cluster's domain and the members' addresses.
    # shellcheck disable=SC3043,SC1091
    set -eu
    . /readonly/settings.sh

    # Seconds to wait for Services that are younger than this pod.
    PATIENCE=15

    stop() {
        echo "$*" >&2
        exit 1
    }

    check_programs() {
        local program
        for program in awk cat getent grep sed sleep timeout; do
            if ! command -v "$program" >/dev/null; then
                stop "The image of HAProxy has no '$program'. Set haproxy.image to one that has it, such as the official image."
            fi
        done
    }

    # With a prefix or suffix on all objects, the names in haproxy.cfg would be those of another release. Kubernetes appends the hash of
    # a ReplicaSet and five characters to the name of the workload.
    check_name() {
        local workload="$FULL_NAME-haproxy" pod="${POD_NAME-}"
        if [ -n "$pod" ] && ! echo "$pod" | grep -qE "^$workload-(([4-9bcdf]+|[2-9b-df-hj-np-tv-z]{8,10})-)?[^-]+\$"; then
            stop "This pod is called $pod, but its configuration is for $workload and would lead clients to another release." \
                "Remove the name prefix or suffix, and render with the name that you want (fullnameOverride)."
        fi
    }

    check_passwords() {
        if [ -e /readonly/secret_settings.sh ]; then
            . /readonly/secret_settings.sh
            . /readonly/passwords.sh
            each_password check_mounted
        fi
    }

    # shellcheck disable=SC2317
    check_mounted() {
        if [ -e "/run/redisha/passwords/$1" ]; then check_password "$@"; fi
    }

    # password_setting VARIABLE FILE: with passwordsAsFiles, the container of HAProxy lacks this variable, so its configuration sets it.
    password_setting() {
        if [ -n "$2" ]; then
            printf "global\n  setenv %s '%s'\n" "$1" "$(sed "s/'/'\\\\''/g; q" "$2")"
        fi
    }

    # cluster_domain: such as '.cluster.local'. HAProxy's resolver asks for names as they stand, without the search list.
    cluster_domain() {
        awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^([^.]+[.])?svc[.]/, ".", $i)) { print $i; exit } }' /etc/resolv.conf
    }

    # look_up INDEX: the address of a member's Service. The last dot keeps a search domain with a wildcard from answering.
    look_up() {
        local name="$FULL_NAME-announce-$1.$OWN_NAMESPACE.svc${DOMAIN:+${DOMAIN%.}.}"
        timeout 3 getent ahosts "$name" | awk 'NR == 1 { print $1 }'
    }

    # addresses: a line 'INDEX ADDRESS' for each member. The highest index is first: REPLACE_ANNOUNCE1 is how REPLACE_ANNOUNCE10 begins.
    addresses() {
        local index="$REPLICAS" address
        while [ "$index" -gt 0 ]; do
            index=$((index - 1))
            address=$(look_up "$index")
            echo "$index ${address:-none}"
        done
    }

    await_addresses() {
        local rounds="$PATIENCE" found
        found=$(addresses)
        while [ "$rounds" -gt 0 ] && echo "$found" | grep -q ' none$'; do
            sleep 1
            rounds=$((rounds - 1))
            found=$(addresses)
        done
        echo "$found"
    }

    # check_majority ADDRESSES
    check_majority() {
        local missing
        missing=$(echo "$1" | awk -v name="$FULL_NAME-announce-" '$2 == "none" { printf " %s%s", name, $1 }')
        if [ -z "$missing" ]; then return 0; fi
        echo "These names do not resolve:$missing. Is there a Service of each name ('kubectl get service -n $OWN_NAMESPACE'), and may" \
            "this pod reach the cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
        if [ "$(echo "$1" | grep -vc ' none$')" -le $((REPLICAS / 2)) ]; then exit 1; fi
        echo "Going on without them: HAProxy keeps trying, but a haproxy.customConfig gets addresses only when this pod starts." >&2
    }

    # edits ADDRESSES: the sed program that completes haproxy.cfg.
    edits() {
        local index address name
        printf '%s\n' "s/\\($FULL_NAME-announce-[0-9]*\\)[.]${RENDERED_NAMESPACE}[.]svc/\\1.$OWN_NAMESPACE.svc/g"
        echo "s/[.]${OWN_NAMESPACE}[.]svc:/.$OWN_NAMESPACE.svc$DOMAIN:/g"
        echo "s/[.]${RENDERED_NAMESPACE}[.]svc:/.$RENDERED_NAMESPACE.svc$DOMAIN:/g"
        echo "$1" | while read -r index address; do
            name=$FULL_NAME-announce-$index.$OWN_NAMESPACE.svc
            # With its first addresses in the file, HAProxy can start again while DNS is down. Its resolver follows later changes.
            if grep -q '^resolvers kubernetes$' /readonly/haproxy.cfg; then
                echo "s/^  server R$index $name$DOMAIN:[0-9]*\$/& init-addr $address/"
            fi
            # What Sentinel calls the member, as it is sent with length and line ends, and alone.
            if [ "$BY_NAME" = true ]; then address=$name; fi
            if [ "$address" != none ]; then
                printf '%s\n' "s/@VOTE_$index@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g" "s/REPLACE_ANNOUNCE$index/$address/g"
            fi
        done
    }

    check_programs
    check_name
    check_passwords

    # A tool such as kustomize may have moved the objects. Pods of earlier versions have no POD_NAMESPACE.
    RENDERED_NAMESPACE=$(unset POD_NAMESPACE && . /readonly/settings.sh && echo "$NAMESPACE")
    OWN_NAMESPACE=${POD_NAMESPACE:-$RENDERED_NAMESPACE}
    DOMAIN=$(cluster_domain)
    ADDRESSES=$(await_addresses)
    check_majority "$ADDRESSES"
    {
        password_setting AUTH "${AUTH_FILE-}"
        password_setting SENTINELAUTH "${SENTINELAUTH_FILE-}"
        sed "$(edits "$ADDRESSES")" /readonly/haproxy.cfg
    } >/data/haproxy.cfg
    for file in /readonly/haproxy_*.lua; do
        cat "$file" >"/data/${file##*/}"
    done
    if [ -e /readonly/haproxy_secrets.lua ]; then
        { echo "local SKEW = $SKEW"; cat /readonly/haproxy_secrets.lua; } >/data/haproxy_secrets.lua
    fi
    if [ -e /readonly/haproxy_hold.lua ]; then cat /readonly/haproxy_hold.lua >/data/hold.lua; fi

    # HAProxy shows this certificate to Redis and Sentinel; it wants it in one file.
    if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then
        (umask 077 && { cat "$TLS_CERT" && echo && cat "$TLS_KEY"; } >/data/client.pem)
    fi
  haproxy_main.lua: |
    -- Starts the tasks that observe (haproxy_listen.lua), decide (haproxy_decide.lua) and act (haproxy_act.lua), and gives haproxy.cfg
    -- its two actions.
    local clock, listen, state = require("haproxy_clock"), require("haproxy_listen"), require("haproxy_state")
    local review_checks = require("haproxy_act").review_checks

    -- Between two equal lines of the log.
    local QUIET = 10000
    -- A check may fail this long after any news, so the checks are read more often meanwhile.
    local WATCHFUL = 2000

    local servers = { table.unpack(state.members) }
    table.move(state.sentinels, 1, #state.sentinels, #servers + 1, servers)

    local quiet_until = {}

    local function complain(line)
        if clock.now() < (quiet_until[line] or 0) then return end
        quiet_until[line] = clock.now() + QUIET
        io.stderr:write(line .. "\n")
    end

    local checks = {}

    -- HAProxy takes a server for up until its first check. Here it is down until then, which also spares the log an alert.
    local function check_of(backend, name)
        local check = { server = core.backends[backend].servers[name], status = "down" }
        check.server:check_force_down()
        table.insert(checks, check)
        return check
    end

    -- A server that Lua still has at the end is freed after its certificate, and HAProxy 3.2 crashes on that. Lua needs two
    -- collections to free an object with a finalizer.
    local function release_servers()
        for _, check in ipairs(checks) do check.server = nil end
        collectgarbage()
        collectgarbage()
    end

    core.register_init(function()
        for _, member in ipairs(state.members) do
            member.role = check_of("bk_redis_master", member.name)
            member.reader = core.backends.bk_redis_slave and check_of("bk_redis_slave", member.name)
            for position, sentinel in ipairs(state.sentinels) do
                member.votes[position] = check_of("check_if_redis_is_master_" .. member.index, sentinel.name)
            end
        end
    end)

    local function may_change(time)
        for _, server in ipairs(servers) do
            if server.answer and time > (server.asked_at or time) + 50 then return true end
        end
        return time < (state.news_at or 0) + WATCHFUL
    end

    local refused_at_maxconn = 0

    local function watch()
        local news, time = state.news, clock.now()
        local front, readers = core.frontends.ft_redis_master:get_stats(), core.frontends.ft_redis_slave
        state.started_at, state.is_stopping = state.started_at or time, front.status == "STOP"
        -- A connection that owes an answer may have been cut in silence. And HAProxy does not stop while one is open.
        for _, server in ipairs(servers) do
            local asked_at = server.asked_at
            if state.is_stopping or asked_at and time > asked_at + server.patience then
                core.backends["lua_to_" .. server.kind].servers[server.name]:shut_sess()
            end
        end
        if state.is_stopping then return release_servers() end
        local refused = front.dcon + (readers and readers:get_stats().dcon or 0)
        if refused > refused_at_maxconn then
            complain(("Refused new clients: this proxy is at its maxconn of %s. Raise haproxy.maxconn, or close idle connections."):format(state.maxconn))
        end
        refused_at_maxconn = refused
        review_checks()
        clock.rest(math.min(state.check_interval, 1000), news, may_change)
    end

    local function keep_running(task, server)
        core.register_task(function()
            while not state.is_stopping do
                local is_done, problem = pcall(task, server)
                if not is_done then
                    if task == listen.ask then server.answer = nil end
                    complain("A Lua task starts again after an error: " .. tostring(problem))
                    core.msleep(250)
                end
            end
        end)
    end

    keep_running(watch)
    for _, server in ipairs(servers) do
        keep_running(listen.ask, server)
        keep_running(listen.hear, server)
    end

    local function may_pass(txn)
        local master = state.verdict.master
        if not master or txn:get_var("proc.in_doubt") == 1 then return false end
        -- After a failed connect, only a later connection shows that a master can be reached.
        if txn.f:so_name() == "second_try" and (master.reached_at or 0) <= txn:get_var("sess.arrived_at") then return false end
        -- A check may have failed since the verdict.
        return txn.f:srv_is_up("bk_redis_master/" .. master.name) == 1
            and (state.trusts_role or txn.f:nbsrv("check_if_redis_is_master_" .. master.index) > #state.sentinels // 2)
    end

    -- 'lua.hold MILLISECONDS' lets a new connection wait for a master; the rules after it route the connection. HAProxy itself looks
    -- at its rules again only when a client sends something.
    core.register_action("hold", { "tcp-req" }, function(txn, limit)
        local has_waited = txn:get_var("sess.arrived_at") ~= nil
        if not has_waited then
            txn:set_var("sess.arrived_at", clock.now())
            if txn.f:so_name() == "second_try" then state.connect_failed_at = clock.now() end
            if state.verdict.master then clock.tell_news() end
        end
        local passes = may_pass(txn)
        -- A client that has given up may have sent a write, which must not run after its next one.
        if (has_waited or not passes) and not txn.req:may_recv() and not txn.req:is_full() then return act.DENY end
        -- HAProxy cannot wait with a full buffer.
        if passes or txn.req:is_full() or clock.now() >= txn:get_var("sess.arrived_at") + tonumber(limit) then return act.CONTINUE end
        -- The more connections wait, the less often each one looks.
        act.wake_time(math.min(15 + txn.f:fe_conn() // 10, 500))
        return act.YIELD
    end, 1)

    core.register_action("refuse", { "tcp-req" }, function(_, whose)
        complain(("Refused new clients: too close to maxclients of the %s. Raise redis.config.maxclients, or close idle connections."):format(whose))
        return act.DENY
    end, 1)
  haproxy_state.lua: |
    -- All that the scripts know, in one table. Times are in milliseconds, on a clock that never steps back.
    -- A member, and a Sentinel, has:
    --   name           R0, R1 and so on, as in haproxy.cfg
    --   answer         what it told its listener last; nil if it cannot be asked. See ask_member and ask_sentinel
    --   answered_at    when that was
    --   asked_at       when it got a question that it has not yet answered
    --   reached_at     when the last connection began on which it has replied
    --   has_refused    whether it refused the last SUBSCRIBE
    -- A member also has:
    --   host           its host name, if the Sentinels use names
    --   resolved       that name, or else the address that DNS gave last
    --   role, reader   its checks in bk_redis_master and bk_redis_slave
    --   votes          its checks in check_if_redis_is_master_N, in the order of the Sentinels
    --   hands_over_at, leaves_at   when it announced that
    -- A check has HAProxy's 'server' until HAProxy stops, and a 'status': "up", "down", or "failing" from its first failure until it is down.
    -- It 'is_pending' while it is up on the word of a listener, and has not run since.

    local function number(name)
        return tonumber(os.getenv("REDISHA_" .. name) or "")
    end

    local state = {
        check_interval = number("CHECK_INTERVAL"),
        vote_interval = number("VOTE_INTERVAL"),
        recheck_interval = number("RECHECK_INTERVAL"),
        check_timeout = number("CHECK_TIMEOUT"),
        connect_timeout = number("CONNECT_TIMEOUT"),
        maxconn = number("MAXCONN"),
        group = os.getenv("REDISHA_GROUP"),
        trusts_role = os.getenv("REDISHA_ON_NO_QUORUM") == "role",
        members = {},
        sentinels = {},
        -- For each check that a listener has overtaken: the status that HAProxy is yet to be told.
        overtaken = {},
        -- The last result of haproxy_decide.lua.
        verdict = { members = {}, pace = 100 },
        -- How often, and when last, something happened after which everybody is asked again.
        news = 0,
        news_at = nil,
        started_at = nil,
        -- When a client last could not be connected to the master.
        connect_failed_at = 0,
        is_stopping = false,
    }

    for index = 0, number("MEMBERS") - 1 do
        local name = "R" .. index
        table.insert(state.members, { kind = "redis", name = name, index = index, host = os.getenv("REDISHA_HOST_" .. index), votes = {} })
        table.insert(state.sentinels, { kind = "sentinel", name = name, index = index })
    end

    return state
  haproxy_listen.lua: |
    -- Observes. Each Sentinel and member has two connections: one hears its events, and on the other it is asked what the checks ask,
    -- only sooner. A listener that gets no answer overrules no check, since the fault may be its own.
    local clock, state, wire = require("haproxy_clock"), require("haproxy_state"), require("haproxy_wire")
    local review = require("haproxy_act").review

    -- A guard publishes its address on these channels before it hands over, and before its pod stops.
    local ANNOUNCEMENTS = { ["redisha:hand-over"] = "hands_over_at", ["redisha:leaving"] = "leaves_at" }

    -- Each field of the answer is an address: the master that this Sentinel names, has not heard from for a second, agrees to be down,
    -- or is replacing. A forced failover of a master that answers is a hand-over, which replaces nobody against its will.
    local function ask_sentinel(socket, sentinel)
        socket:send(("SENTINEL get-master-addr-by-name %s\r\nSENTINEL master %s\r\n"):format(state.group, state.group))
        local named, record = wire.read(socket), wire.read_fields(socket)
        if not named or not record.flags then return end
        local step = (record["failover-state"] or ""):match("^%a*")
        local is_hand_over = record.flags:find("force_failover") and not record.flags:find("_down")
        local answer = {
            master = named[1],
            silent = tonumber(record["last-ping-sent"]) >= 1000 and record.ip,
            down = record.flags:find("o_down") and record.ip,
            replaced = (step == "wait" or step == "select" or step == "send") and not is_hand_over and record.ip,
        }
        local passes = {}
        for position, its in ipairs(state.verdict.members) do
            passes[state.members[position].votes[sentinel.index + 1]] = its.address == answer.master
        end
        return answer, passes
    end

    -- INFO counts the good replicas only if writes need some.
    local function has_enough_replicas(socket, replication)
        local good = replication:match("\nmin_slaves_good_slaves:(%d+)")
        if not good then return true end
        socket:send("CONFIG GET min-replicas-to-write\r\n")
        return tonumber(good) >= tonumber(wire.read_fields(socket)["min-replicas-to-write"] or 1)
    end

    -- A Redis at maxclients refuses checks, Sentinels and replicas too. So 8 connections and 0.5 % stay free, and until the next
    -- answer this HAProxy takes at most a third of the rest.
    local function limit_of(clients, backend)
        local most, connected = clients:match("\nmaxclients:(%d+)"), clients:match("\nconnected_clients:(%d+)")
        return backend and most and backend:get_stats().scur + (tonumber(most) * 995 // 1000 - tonumber(connected) - 8) // 3
    end

    local function ask_member(socket, member)
        socket:send("PING\r\nINFO clients\r\nINFO replication\r\n")
        local _, refusal = wire.read(socket)
        if refusal and (refusal:find("^LOADING") or refusal:find("max number")) then return end
        local clients, replication = wire.read(socket), wire.read(socket)
        if not clients or not replication then return end
        local is_master = replication:find("\nrole:master\r") ~= nil
        local answer = {
            limit = limit_of(clients, core.backends[is_master and "bk_redis_master" or "bk_redis_slave"]),
            takes_writes = is_master and (member == state.verdict.master or has_enough_replicas(socket, replication)),
        }
        return answer, { [member.role] = is_master }
    end

    local KINDS = {
        redis = { ask = ask_member, channels = "redisha:hand-over redisha:leaving" },
        sentinel = { ask = ask_sentinel, channels = "+sdown +odown -odown +try-failover +vote-for-leader +promoted-slave +switch-master" },
    }

    -- A new result overtakes its check. If the check has contradicted it since, an old connection proves nothing: clients need new
    -- ones. Returns whether this connection is still good.
    local function overtake(passes, earlier)
        local agrees = true
        for check, passed in pairs(passes) do
            local status = passed and "up" or "down"
            if passed ~= earlier[check] then
                state.overtaken[check] = status
            elseif status ~= (state.overtaken[check] or check.status) then
                agrees = false
            end
        end
        return agrees
    end

    -- The limit of a member that has clients must be fresh.
    local function interval_of(server)
        local has_clients = server.role and (server.role.status ~= "down" or server.reader)
        return has_clients and state.check_interval or state.recheck_interval
    end

    -- The first check of a new master may be seconds away, so a listener takes back its own word. Not at once: the verdict keeps new
    -- clients away first, and those that are connecting get their second try.
    local function take_back(member)
        local patience = state.check_interval + state.connect_timeout + 1000
        if member.role.is_pending and clock.now() > (member.answered_at or math.huge) + patience then
            state.overtaken[member.role] = "down"
            review()
        end
    end

    local listen = {}

    -- Asks for as long as one connection lasts.
    function listen.ask(server)
        local began, news, earlier = clock.now(), state.news, nil
        server.asked_at, server.patience = began, state.connect_timeout + state.check_timeout
        wire.talk(server.kind .. "_" .. server.name, function(socket)
            wire.log_in(socket, server.kind)
            repeat
                news, server.asked_at = state.news, server.asked_at or clock.now()
                local answer, passes = KINDS[server.kind].ask(socket, server)
                server.asked_at, server.patience, server.reached_at = nil, state.check_timeout, began
                server.answer, server.answered_at = wire.need(answer), clock.now()
                wire.need(overtake(passes, earlier or {}))
                earlier = passes
                review()
                clock.rest(interval_of(server), news)
            until state.is_stopping or server.role and began <= state.connect_failed_at
        end)
        server.asked_at = nil
        if earlier then return end
        if server.role and server.reached_at ~= began then take_back(server) end
        if server.answer then clock.tell_news() end
        server.answer = nil
        clock.rest(state.check_interval, news)
    end

    -- Hears events for as long as one connection lasts. Its end is news too: a Redis closes its clients when its role changes.
    function listen.hear(server)
        local has_subscribed, is_refused = false, false
        wire.talk(server.kind .. "_" .. server.name, function(socket)
            wire.log_in(socket, server.kind)
            socket:send("SUBSCRIBE " .. KINDS[server.kind].channels .. "\r\n")
            while true do
                local reply, refusal = wire.read(socket)
                is_refused = (refusal or ""):find("^NOPERM") or (refusal or ""):find("^NOAUTH")
                local kind, channel, text = table.unpack(wire.need(reply))
                has_subscribed = true
                for position, its in ipairs(state.verdict.members) do
                    if ANNOUNCEMENTS[channel] and text == its.address then state.members[position][ANNOUNCEMENTS[channel]] = clock.now() end
                end
                if kind == "message" then
                    clock.tell_news()
                    review()
                end
            end
        end)
        if is_refused and not server.has_refused then
            io.stderr:write(("The %s %s refuses SUBSCRIBE, so its events are noticed later. Check its password and ACL.\n"):format(server.kind, server.name))
        end
        server.has_refused = is_refused
        if is_refused then core.msleep(1000) end
        if has_subscribed then clock.tell_news() end
        clock.rest(has_subscribed and 10 or state.check_interval, state.news)
    end

    return listen
  haproxy_decide.lua: |
    -- Who takes clients, who waits, and who is closed: a pure function of the table of haproxy_state.lua and the time. Its verdict has:
    --   master     the member that takes new clients; or nil, and 'reason' says why they wait
    --   pace       how often to ask the servers; nil while all is calm
    --   members    for each of them:
    --     address      what the Sentinels call it
    --     closed       why it gets no new client, whatever the votes are
    --     is_cut       whether its open connections are closed too
    --     doubt        why new clients wait for a better master; they get this one when their time is over
    --     is_avoided   whether new readers go elsewhere
    -- Its other fields are what the next verdict has to remember.

    -- After HAProxy starts or a master wakes up, an election may have begun that no listener has seen yet.
    local CAUTION = 1000
    -- A Sentinel that got BUSY notices the waking only with its next PING.
    local WAKING = 3000
    -- The other Sentinels learn the result of a failover in this time.
    local REPLACED = 3000
    local HAND_OVER = 3000
    local LEAVING = 30000
    -- After this time a successor gets clients although it lacks replicas, since it can serve reads.
    local AWAIT_REPLICAS = 2000
    -- A master that owes an answer for this long may be lost.
    local SLOW = 250
    -- For HURRY after any news, a successor is looked for at the pace QUICK.
    local HURRY, QUICK = 2000, 20

    local function within(time, span, since)
        return since ~= nil and time < since + span
    end

    local function count(list, matches)
        local found = 0
        for position, each in ipairs(list) do
            if matches(each, position) then found = found + 1 end
        end
        return found
    end

    local function says(sentinel, what, address)
        return sentinel.answer ~= nil and address ~= nil and sentinel.answer[what] == address
    end

    local function anyone_says(state, what, address)
        return count(state.sentinels, function(sentinel) return says(sentinel, what, address) end) > 0
    end

    -- When Services get new addresses, votes for the old ones count for as long as the Sentinels name no new one.
    local function address_of(state, member, old)
        if not old or old == member.resolved then return member.resolved end
        local keeps_old = anyone_says(state, "master", old) and not anyone_says(state, "master", member.resolved)
        return keeps_old and old or member.resolved or old
    end

    -- Writes that a master takes while the Sentinels replace it are lost.
    local function judge_election(state, member, before, time)
        local address = address_of(state, member, before.address)
        local is_silent = anyone_says(state, "silent", address)
        local its = { address = address }
        its.replaced_at = anyone_says(state, "replaced", address) and time or before.replaced_at
        its.asleep_at = is_silent and member.role.status == "down" and time or before.asleep_at
        its.unheard_at = is_silent and within(time, WAKING, its.asleep_at) and time or before.unheard_at
        its.is_cut = within(time, REPLACED, its.replaced_at)

        local majority = #state.sentinels // 2 + 1
        local trusting = count(member.votes, function(vote, position)
            return vote.status == "up" and not says(state.sentinels[position], "down", address)
        end)
        its.has_votes = count(member.votes, function(vote) return vote.status == "up" end) >= majority
        if its.is_cut then
            its.closed = "is being replaced by the Sentinels"
        elseif within(time, CAUTION, its.unheard_at) then
            its.closed = "has been silent, so an election may begin"
        elseif its.has_votes and trusting < majority and not state.trusts_role then
            its.closed = "is down for the Sentinels"
        elseif within(time, CAUTION, state.started_at) and count(state.sentinels, function(each) return not each.answer end) > 0 then
            its.closed = "is not yet confirmed by all Sentinels"
        end
        return its
    end

    local function doubt_about(state, member, elected_at, time)
        local answer, last = member.answer, state.verdict.last_master
        if within(time, HAND_OVER, member.hands_over_at) then return "hands over" end
        if member.role.status == "failing" then return "has failed a check" end
        if member.role.is_pending and not within(time, state.check_interval + 2 * SLOW, member.answered_at) then return "has stopped answering" end
        local is_successor = last and last ~= member and not state.trusts_role and within(time, AWAIT_REPLICAS, elected_at)
        if is_successor and answer and not answer.takes_writes then return "has too few replicas to take writes" end
    end

    -- The same choice as that of the use-server rules in haproxy.cfg. Returns a member, or nil and the reason.
    local function choose_master(state, judged)
        local reason, claimant, has_doubt = "no member has a majority of the votes", nil, false
        for position, member in ipairs(state.members) do
            local its = judged[position]
            local objection = its.closed or its.doubt or member.role.status == "down" and "does not answer as a master"
            if its.has_votes and not objection then return member end
            if its.has_votes then reason = member.name .. " " .. objection end
            if not objection then claimant = claimant or member end
            has_doubt = has_doubt or its.doubt
        end
        if state.trusts_role and claimant and not has_doubt then return claimant end
        return nil, reason
    end

    -- Readers avoid a replica that leaves or has failed a check. If all do, the one that left first has probably returned.
    local function steer_readers(state, judged, time)
        local objections, least = {}, math.huge
        for position, member in ipairs(state.members) do
            local status = member.reader and member.reader.status or "down"
            local leaving = within(time, LEAVING, member.leaves_at) and member.leaves_at + LEAVING - time or 0
            objections[position] = status == "failing" and 2 * LEAVING or leaving
            if status ~= "down" then least = math.min(least, objections[position]) end
        end
        for position, objection in ipairs(objections) do judged[position].is_avoided = objection > least end
    end

    local function pace_of(state, verdict, time)
        local master = verdict.master
        local answers = master and master.answer and within(time, SLOW, master.asked_at or time)
        if not answers and within(time, HURRY, state.news_at) then return math.min(QUICK, state.vote_interval) end
        if not answers or count(verdict.members, function(its) return its.closed end) > 0 then return state.vote_interval end
    end

    return function(state, time)
        local verdict = { members = {} }
        for position, member in ipairs(state.members) do
            local before = state.verdict.members[position] or {}
            local its = judge_election(state, member, before, time)
            its.elected_at = its.has_votes and (before.elected_at or time) or nil
            its.doubt = doubt_about(state, member, its.elected_at, time)
            verdict.members[position] = its
        end
        verdict.master, verdict.reason = choose_master(state, verdict.members)
        verdict.last_master = verdict.master or state.verdict.last_master
        verdict.pace = pace_of(state, verdict, time)
        steer_readers(state, verdict.members, time)
        return verdict
    end
  haproxy_act.lua: |
    -- Gets a verdict and carries it out: it sets the variables and checks by which the rules of haproxy.cfg route.
    local clock, decide = require("haproxy_clock"), require("haproxy_decide")
    local state, wire = require("haproxy_state"), require("haproxy_wire")

    local NO_LIMIT = 1 << 30

    local published = {}

    -- A server that is only slow (L7TOUT) has accepted the connection, and will serve new clients too.
    local function read_check(check)
        local stats = check.server:get_stats()
        local is_failing = stats.status:find("^UP %d") and not stats.check_status:find("L7TOUT")
        check.status = is_failing and "failing" or stats.status:find("^UP") and "up" or "down"
        check.is_pending = stats.status == "UP" and not stats.check_status:find("L7OK")
    end

    -- Reading is costly, and while all is calm no other member can win unless the master loses.
    local function read_checks()
        for _, member in ipairs(state.members) do
            member.resolved = member.host or member.role.server:get_addr():match("(.+):%d+$")
            if member.reader then read_check(member.reader) end
            if state.verdict.pace or member.role.status ~= "down" then
                read_check(member.role)
                for _, vote in ipairs(member.votes) do read_check(vote) end
            end
        end
    end

    -- The lowest limit of the members that pass a check. A rise by less than 1 % is not worth a command.
    local function limit_of(check, old)
        local limit = NO_LIMIT
        for _, member in ipairs(state.members) do
            local serves = member[check] and member[check].status ~= "down"
            limit = math.min(limit, serves and member.answer and member.answer.limit or NO_LIMIT)
        end
        return old and old <= limit and limit < old * 1.01 and old or limit
    end

    -- A task can set a variable only through HAProxy's command socket.
    local function publish(name, form, value)
        if value == nil or value == published[name] then return end
        -- The command may take effect although its answer is lost.
        published[name] = nil
        assert(wire.talk("redisha", function(socket)
            socket:send(("experimental-mode on; set var proc.%s %s(%s)\n"):format(name, form, value))
            assert(not wire.need(socket:receive("*a")):find("%S"), "HAProxy refuses 'set var'")
        end), "HAProxy's command socket does not answer")
        published[name] = value
    end

    local function log_change(verdict, before)
        local master = verdict.master
        if master and master ~= before.master then
            io.stderr:write(("Clients go to the master %s at %s.\n"):format(master.name, master.resolved))
        elseif not master and verdict.reason ~= before.reason then
            io.stderr:write(("No confirmed master: %s.\n"):format(verdict.reason))
        end
    end

    -- Clients keep arriving meanwhile. So what keeps them away comes first, and what lets them in comes last.
    local function carry_out(verdict, before, overtaken)
        if not verdict.master then publish("in_doubt", "int", 1) end
        for check, status in pairs(overtaken) do
            if status == "down" then check.server:check_force_down() end
        end
        for position, member in ipairs(state.members) do
            local its, was_avoided = verdict.members[position], (before.members[position] or {}).is_avoided or false
            publish("address_" .. member.index, "str", its.address)
            publish("closed_" .. member.index, "int", its.closed and 1 or 0)
            if its.is_cut then member.role.server:shut_sess() end
            if its.is_avoided ~= was_avoided then member.reader.server:set_weight(its.is_avoided and "0" or "100%") end
        end
        publish("limit_master", "int", limit_of("role", published.limit_master))
        publish("limit_slave", "int", limit_of("reader", published.limit_slave))
        for check, status in pairs(overtaken) do
            if status == "up" then check.server:check_force_up() end
        end
        if verdict.master then publish("in_doubt", "int", 0) end
        log_change(verdict, before)
    end

    local is_busy, is_wanted, are_checks_stale = false, false, true

    -- Variables that keep clients away must not outlive the reviews that would take them back. A new container begins without them.
    local STUCK = 30000
    local failing_since

    local function end_if_stuck(is_done)
        failing_since = not is_done and (failing_since or clock.now()) or nil
        if failing_since and state.verdict.reason and clock.now() > failing_since + STUCK then
            io.stderr:write("HAProxy ends, since Lua has been unable to let clients in for 30 s.\n")
            os.exit(1)
        end
    end

    local function review_once()
        if are_checks_stale then
            are_checks_stale = false
            read_checks()
        end
        local overtaken = state.overtaken
        state.overtaken = {}
        for check, status in pairs(overtaken) do check.status, check.is_pending = status, false end
        local verdict = decide(state, clock.now())
        carry_out(verdict, state.verdict, overtaken)
        state.verdict = verdict
    end

    -- HAProxy can interrupt a task anywhere. One task at a time reviews for all, so that no old verdict follows a newer one.
    local function review()
        is_wanted = true
        while is_wanted and not is_busy do
            is_busy, is_wanted = true, false
            local is_done, problem = pcall(review_once)
            is_busy = false
            end_if_stuck(is_done or state.is_stopping)
            if not is_done and not state.is_stopping then error(problem, 0) end
        end
    end

    local function review_checks()
        are_checks_stale = true
        review()
    end

    return { review = review, review_checks = review_checks }
  haproxy_clock.lua: |
    -- The time, and how tasks wait.
    local state = require("haproxy_state")

    -- One task cannot wake another, so each looks up this often. A hand-over takes longer than this from its announcement.
    local NAP = 125

    local clock = {}

    -- Unlike HAProxy's 'date', this clock never steps back.
    function clock.now()
        local time = core.now()
        return time.sec * 1000 + time.usec // 1000
    end

    function clock.tell_news()
        state.news, state.news_at = state.news + 1, clock.now()
    end

    -- Waits for an interval, or less if the verdict has a quicker pace, there is more than the known news, or is_due(time) says so.
    -- All tasks wake at the same moments, which saves processor time.
    function clock.rest(interval, known_news, is_due)
        local began = clock.now()
        local time = began
        repeat
            local span = math.min(interval, state.verdict.pace or interval)
            local nap, ends = math.min(span, NAP), began - began % span + span
            core.msleep(math.max(math.min(nap - time % nap, ends - time), 1))
            time = clock.now()
        until time >= ends or state.news ~= known_news or is_due and is_due(time)
    end

    return clock
  haproxy_wire.lua: |
    -- Connections to the local sockets of haproxy.cfg, and RESP, the protocol of Redis and Sentinel.

    -- A connection ends after this many seconds without data. That renews a subscription which was cut in silence.
    local IDLE = 60
    local LOST = "the connection is lost"

    local wire = {}

    -- Ends the present wire.talk unless there is a value.
    function wire.need(value)
        return value or error(LOST, 0)
    end

    -- Runs a function with a connection, and returns whether it came to its end. Any error but a lost connection is passed on.
    function wire.talk(name, conversation)
        local socket = core.tcp()
        socket:settimeout(IDLE)
        local is_done, problem = pcall(function()
            wire.need(socket:connect("unix@/run/haproxy/" .. name .. ".sock"))
            conversation(socket)
        end)
        socket:close()
        if not is_done and problem ~= LOST then error(problem, 0) end
        return is_done
    end

    -- One reply: a text or a list. An error is false and its text, and a null is false.
    function wire.read(socket)
        local kind, rest = wire.need(socket:receive("*l")):match("^(.?)(.*)")
        if kind == "+" or kind == ":" then return rest end
        if kind == "-" then return false, rest end
        local size = wire.need(tonumber(rest, 10))
        if size < 0 then return false end
        if kind == "$" then
            local text = wire.need(socket:receive(size + 2))
            return wire.need(#text == size + 2 and text:sub(1, size))
        end
        local list = {}
        for position = 1, size do list[position] = wire.read(socket) end
        return list
    end

    -- A reply that lists names and values in turn, as a table. It is empty after an error.
    function wire.read_fields(socket)
        local list, fields = wire.read(socket) or {}, {}
        for position = 1, #list, 2 do fields[list[position]] = list[position + 1] end
        return fields
    end

    -- haproxy_secrets.lua keeps LOGINS current. A server may know only one of them, so the next command shows whether one was right.
    function wire.log_in(socket, kind)
        local logins = LOGINS and LOGINS[kind]
        if not logins then return end
        socket:send(table.concat(logins))
        for _ = 1, #logins do wire.read(socket) end
    end

    return wire
  haproxy_closing.lua: |
    -- 'filter lua.closing' makes HAProxy 3.0 and 3.1 close a client if shutdown-sessions hits it before its server has answered the
    -- connect. Such a session is left without any time-out, unless a filter reads its request. This one does so until it is connected.

    local Closing = { id = "closing", flags = 0 }
    Closing.__index = Closing

    function Closing:new()
        return setmetatable({}, self)
    end

    function Closing:start_analyze(txn, channel)
        if channel:is_resp() then
            filter.unregister_data_filter(self, txn.req)
        else
            filter.register_data_filter(self, channel)
        end
    end

    core.register_filter("closing", Closing, function(class)
        return class
    end)
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-guard
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  fix-split-brain.sh: |
    #!/bin/sh
    # The guard of this member: chooses the role in which Redis starts, checks that the role stays what the Sentinels say, and hands
    # over to another member when the pod stops. Each round observes, decides and acts.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh observe.sh rounds.sh act.sh start.sh step_down.sh hand_over.sh data_files.sh volume.sh upkeep.sh \
        set_aside.sh gate.sh own_state.sh replace.sh; do
        . "$SCRIPTS/$part"
    done
    if follows_secrets; then . "$SCRIPTS/secrets.sh"; fi
    # A pod that was made before a feature was switched on does not have its scripts.
    if [ -e "$SCRIPTS/join.sh" ]; then . "$SCRIPTS/join.sh"; else JOIN_HOST=; fi
    if [ -e "$SCRIPTS/live_settings.sh" ]; then . "$SCRIPTS/live_settings.sh"; fi

    # keep_healthy MASTER KNOWN: Redis is in its place, and Sentinel knows so many other members.
    keep_healthy() {
        local pause="$INTERVAL"
        if [ "$LAST" != healthy ]; then
            begin healthy
            rm -f /data/conf/starts /data/conf/damaged
        fi
        settle_gate "$1"
        if ! allow_promotion; then nap 2; return; fi
        restore_timeout
        if ! await_record "$1"; then pause=1; fi
        tend_set_aside
        # In a network that does not route a pod to itself, the master's own Sentinel never finds it.
        if ! allow_elections && [ "$(seconds_since_begin)" -lt "$PATIENCE" ]; then nap 0.5; return; fi
        : >/data/conf/ready
        if [ "$1" = "$ADDRESS" ] && [ -n "$JOIN_HOST" ]; then join_as_master; fi
        if [ "$2" -ge "$REPLICAS" ] && ! forget_strangers "$1"; then pause=3; fi
        # It has started as master because it had the newest data.
        if [ "$1" = "$ADDRESS" ] && is_read_only; then
            if [ "$(decide successor "$(survey)")" != none ]; then hand_over; fi
            pause=3
        fi
        rest "$pause"
    }

    repair() {
        rm -f /data/conf/ready
        consider repair
        # shellcheck disable=SC2086
        set -- $ACTION
        case $1 in
            follow) change_role "$2" "$REPLICATION_PORT" || true ;;
            promote) change_role no one || true ;;
            failover) explain split; end_split "$SEEN" || true ;;
            open) set_gate open ;;
            restart) restart_redis "$2" ;;
            replace) replace_master "$2" "${3-}" ;;
        esac
        # The rest leaves time for an election, but a Sentinel without a quorum begins none.
        if [ "$TIMES" -gt 60 ] || { [ "$1" = confirm ] && { [ "$2" != replace ] || has_quorum; }; }; then rest "$RETRY_INTERVAL"; fi
        nap 1
    }

    # replace_master ADDRESS by-another|or-promote|or-announce|'': the master is gone for good, and an old copy is better than none.
    # Such a copy begins a branch, since a member that returns may have a newer one.
    replace_master() {
        local epoch
        epoch=$(next_epoch)
        if [ "$2" != by-another ] && [ -e /data/conf/unsynced ]; then
            if [ "$(echo "$SEEN" | pick link "member=$ADDRESS")" = never ]; then branch_off; fi
            allow_promotion || true
        fi
        # The survey took seconds if a member did not answer. Another guard may have been faster.
        if [ "$(named_here)" != "$1" ] || ask_failover "$SEEN"; then return 0; fi
        case $2 in
            or-promote) branch_off; change_role no one || true ;;
            or-announce) (tell_sentinels "$(find_senders "$SEEN")" "$ADDRESS" "$epoch"; wait) ;;
        esac
    }

    branch_off() {
        read_own_copy
        change_history "$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")"
    }

    # The hooks of Redis and Sentinel wait for the file.
    stop() {
        end_jobs
        withdraw_claim
        if [ -n "$JOIN_HOST" ]; then join_stop; fi
        leave
        [ "$REPLICAS" -eq 1 ] || record_end || true
        let_redis_end || true
        : >/data/conf/stopped
        exit 0
    }

    start_jobs() {
        local name
        start_job watch_addresses
        start_job record_position
        if follows_secrets; then start_job follow_secrets; fi
        if [ -n "${LIVE_LIST-}" ]; then start_live_settings; fi
        if [ "$REPLICAS" -gt 1 ]; then
            open_events
            for name in $MEMBERS; do start_job listen_to_sentinel "$name"; done
            start_job watch_elections
        fi
    }

    ADDRESS=$(await_address "$OWN")
    if [ ! -s /data/conf/addresses ]; then note_addresses first_address; fi

    # Standard output may be /dev/null at the moment of the signal: a shell redirects itself for a function.
    trap 'stop >&2' TERM INT
    # Only rest listens: bash 5.2 ends with a syntax error if a trap runs while it reads a command substitution.
    trap '' USR1
    rm -f /data/conf/stopped
    recover_restore
    take_over_links || true
    start_jobs
    begin start
    while :; do
        if [ -e /data/conf/woken ]; then rm -f /data/conf/woken; fi
        restore_if_requested
        calm_sentinel
        follow_addresses
        keep_group
        SEEN=$(survey_member "$OWN" "$ADDRESS")
        ACTION=$(decide check "$SEEN")
        if [ "$ACTION" = start ]; then
            start_redis
        elif [ -n "$JOIN_HOST" ] && join_step; then
            nap 1
        else
            case $SEEN in *state=master* | *state=replica* | *state=refusing*) keep_users || true; keep_settings ;; esac
            # shellcheck disable=SC2086
            if [ "$ACTION" = repair ] || is_stranger ${ACTION#healthy }; then repair; else keep_healthy ${ACTION#healthy }; fi
        fi
    done
  rounds.sh: |
    # How the guard waits: the count of equal decisions, the pauses between rounds, and the jobs that run beside its loop.
    # shellcheck shell=sh disable=SC2034,SC3043

    # The last survey and the action that followed from it.
    SEEN='' ACTION=''
    # The action that is repeated, how often in a row, and since when.
    LAST='' TIMES=0 SINCE=0
    # PID:FUNCTION:ARGUMENT of each job.
    JOBS=

    # consider QUESTION: sets SEEN and ACTION. Patience counts only while the action stays the same, so time spent on one reason never
    # excuses another.
    consider() {
        local by_hand=
        SEEN=$(survey)
        if [ -e /data/conf/master ]; then by_hand=by-hand; fi
        ACTION=$(decide "$1" "last times=$TIMES seconds=$(seconds_since_begin) action=$LAST" "$SEEN" "$by_hand")
        if [ "$ACTION" != "$LAST" ] && [ "$ACTION" != claim ]; then
            begin "$ACTION"
            decide why "last action=$ACTION" "$SEEN" "$by_hand" >&2
        fi
        TIMES=$((TIMES + 1))
        case $TIMES:$ACTION in
            30:failover) explain promotion | tee /data/conf/waiting >&2 ;;
            6:set-aside*) explain set-aside | tee /data/conf/waiting >&2 ;;
            6:wait*)
                # shellcheck disable=SC2086
                explain ${ACTION#wait } | tee /data/conf/waiting >&2
                ;;
        esac
    }

    # begin ACTION
    begin() {
        LAST=$1 TIMES=0 SINCE=$(date +%s)
        rm -f /data/conf/waiting
    }

    seconds_since_begin() {
        echo $(($(date +%s) - SINCE))
    }

    # explain REASON [ADDRESS]: why the guard waits, for people.
    explain() {
        local by_hand="start with the data of this member: kubectl exec $POD -c split-brain-fix -- touch /data/conf/master"
        case $1 in
            majority) echo "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master." \
                "Other members may have newer data, so a Redis that has not started waits. If they are lost, $by_hand" ;;
            failover | claim) echo "Redis waits until another member is the master" ;;
            promotion) echo "The master is gone, and the Sentinels promote no member that runs. If that lasts, let the newest data start:" \
                "kubectl delete pod $(all_pods)" ;;
            set-aside) echo "Redis waits: the master lacks the data of this member, which cannot be set aside. Is its disk full?" ;;
            newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
            missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
            offer) echo "Redis waits for a member that has not said how new its data is. If its containers cannot start, $by_hand" ;;
            restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers." \
                "They run only when a pod starts: kubectl delete pod $(all_pods)" ;;
            join) echo "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own" ;;
            damaged) echo "Redis waits: the append-only file or dump of $2 is damaged, and no member has a sound copy." \
                "The log of its container redis says how to repair it" ;;
            refusing) echo "The member $2 refuses this pod, so nothing is changed. Compare passwords and certificates, and check maxclients" ;;
            loading) echo "The member $2 is loading its data" ;;
            busy) echo "The Redis of $2 is busy" ;;
            split) echo "The Sentinels name different masters since the same failover" ;;
            sync) echo "Redis is still not in sync with $2" ;;
            *) echo "The member ${2-} does not answer" ;;
        esac
    }

    all_pods() {
        local name short
        for name in $MEMBERS; do
            short=${name%%.*}
            printf '%s ' "$FULL_NAME-server-${short##*-}"
        done
    }

    # nap SECONDS: a shell answers a signal at once only while it waits for a process in the background.
    nap() {
        local sleeper
        watch_jobs
        sleep "$1" &
        sleeper=$!
        until wait $sleeper || ! kill -0 $sleeper 2>/dev/null; do :; done
    }

    # rest SECONDS: ends early when the guard is woken, and when Redis ends or changes its role, since that closes the connection.
    rest() {
        if [ -e /data/conf/woken ]; then return 0; fi
        (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &
        trap : USR1
        wait $! 2>/dev/null || kill $! 2>/dev/null || true
        trap '' USR1
        nap 0.3
    }

    # start_job FUNCTION [ARGUMENT]: it runs for ever, and is started again if it ends.
    start_job() {
        (set +e; "$@") &
        JOBS="$JOBS $!:$1:${2-}"
    }

    watch_jobs() {
        local job call before="$JOBS"
        JOBS=
        for job in $before; do
            call=${job#*:}
            if kill -0 "${job%%:*}" 2>/dev/null; then
                JOBS="$JOBS $job"
            else
                echo "The job ${call%%:*} of the guard has ended and is started again" >&2
                start_job "${call%%:*}" "${call#*:}"
            fi
        done
    }

    end_jobs() {
        local job
        # Redis may take writes until the container ends.
        for job in $JOBS; do
            if [ "${job#*:}" != record_position: ]; then kill "${job%%:*}" 2>/dev/null || true; fi
        done
        JOBS=
    }
  observe.sh: |
    # What the guard observes, and how it has that judged. Nothing here changes anything.
    # shellcheck shell=sh disable=SC3043

    # survey: asks all members at the same time and prints what each answers, in any order. Each line has member=ADDRESS.
    #
    #   vote index= names= epoch= master=up|down known=   its Sentinel names this master since the failover of this number, and knows
    #                                                     so many other Sentinels or replicas
    #   failover replaces= elected=yes|no                 its Sentinel leads a failover
    #   locked                                            its Sentinel refuses this pod: password, certificate or maxclients
    #   offer rank= until= at= history= keys= displaces=  it waits to start with this copy of the data (copies.awk)
    #   offer joins=yes                                   it waits, and has no data but that of the old server
    #   claim                                             it is about to start as master
    #   redis state=master offset= keys= replid= replid2= history=
    #         backlog= gated=yes closed=yes               the first offset in its backlog; it has a gate, which is closed (gate.sh)
    #         hidden=yes                                  it does not show its history while a password is switched on or off
    #   redis state=replica ... follows= priority= joins=
    #         link=up|down|never                          never: it has not reached a master since its guard started it
    #         unsaved=yes|maybe                           it cannot write its append-only files, or is rewriting them
    #   redis state=loading|busy|refusing|closing|absent|silent
    survey() {
        local name
        for name in $MEMBERS; do
            survey_member "$name" "$(known_address "$name")" &
        done
        wait
    }

    # survey_member NAME ADDRESS
    survey_member() {
        survey_sentinel "$1" "${2:-$1}" &
        survey_redis "$1" "${2:-$1}"
        wait $!
    }

    # What redis-cli says about a server that is there but does not let it in.
    REFUSAL='NOAUTH|WRONGPASS|NOPERM|DENIED|max number|certificate|alert|wrong version|Protocol error'

    # Both functions have no standard error, on which a shell would report each call that timeout has ended.
    # The epoch is asked before the master, so that an old master never appears with a new epoch.
    survey_sentinel() {
        local short="${1%%.*}"
        printf '%s\n' "sentinel master $GROUP" 'client list' "sentinel get-master-addr-by-name $GROUP" |
            (exec_sentinel "$(host_of "$1")") 2>&1 |
            awk -v address="$2" -v ordinal="${short##*-}" -v refusal="$REFUSAL" -f "$SCRIPTS/sentinel_reply.awk"
    } 2>/dev/null

    # The role is asked last: a master whose history is missing counts as one of an earlier version, which every member follows.
    survey_redis() {
        local own=
        if [ "$1" = "$OWN" ]; then own=yes; fi
        printf '%s\n' 'config get proc-title-template' 'config get masteruser' info | (exec_redis "$(host_of "$1")") 2>&1 |
            awk -v address="$2" -v own="$own" -v joins="$JOIN_HOST" -v refusal="$REFUSAL" -f "$SCRIPTS/redis_reply.awk"
    } 2>/dev/null

    # pick KEY WORD...: of each line on standard input that has all these words, the value of KEY.
    pick() {
        awk -v words="$*" '
            BEGIN { count = split(words, wanted, " "); key = wanted[1] "=" }
            {
                for (i = 2; i <= count; i++) if (!index(" " $0 " ", " " wanted[i] " ")) next
                for (i = 2; i <= NF; i++) if (index($i, key) == 1) print substr($i, length(key) + 1)
            }'
    }

    # The history of data from a version that kept none.
    FIRST_HISTORY=$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8).first

    # decide QUESTION LINES...: the action that follows from these lines; see observation.awk.
    decide() {
        local question="question ask=$1 me=$ADDRESS" random line
        if [ "$1" = branch ]; then
            read -r random </proc/sys/kernel/random/uuid
            question="$question random=$random"
        fi
        shift
        {
            echo "$question"
            for line; do
                if [ -n "$line" ]; then echo "$line"; fi
            done
        } | awk -v members="$REPLICAS" -v patience="$PATIENCE" -v restores="$RESTORES" -v never_master="$NEVER_MASTER" \
            -v interval="$INTERVAL" -v first_history="$FIRST_HISTORY" -f "$SCRIPTS/position.awk" -f "$SCRIPTS/follow.awk" \
            -f "$SCRIPTS/observation.awk" -f "$SCRIPTS/copies.awk" -f "$SCRIPTS/start.awk" -f "$SCRIPTS/repair.awk" \
            -f "$SCRIPTS/election.awk" -f "$SCRIPTS/stop.awk" -f "$SCRIPTS/room.awk" -f "$SCRIPTS/record.awk"
    }

    # agreed: of a survey on standard input, the master that a majority of all Sentinels names.
    agreed() {
        pick names vote | awk -v majority="$MAJORITY" '++votes[$0] == majority'
    }

    agreed_master() {
        survey | agreed
    }

    # named_here: the master that the Sentinel of this member names.
    named_here() {
        sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1
    }

    # redis_state: of this member, in one word. No sidecar stands before localhost, so whoever closes the connection is Redis.
    redis_state() {
        local state
        state=$(survey_redis "$OWN" - | pick state)
        if [ "$state" = closing ]; then echo refusing; else echo "$state"; fi
    }
  sentinel_reply.awk: |
    # Turns the replies of one Sentinel into lines of a survey. The last reply is the address and port of the master.
    { value[last] = $1; master = last; last = $1 }
    $0 ~ refusal { refused = 1 }
    / name=claim / { claim = 1 }
    / name=joins / { offer = "joins=yes" }
    # Guards of earlier versions read this name up to the first slash, and send no more than that.
    match($0, / name=copy:[^ ]+/) { offer = "rank=" substr($0, RSTART + 11, RLENGTH - 11); gsub(/\//, " ", offer) }

    END {
        member = "member=" address
        if (!("config-epoch" in value) || last !~ /^[0-9]+$/ || master !~ /[.:]/) {
            if (refused) print "locked", member
            exit
        }
        known = value["num-other-sentinels"]
        if (value["num-slaves"] + 0 > known + 0) known = value["num-slaves"]
        print "vote", member, "index=" ordinal, "names=" master, "epoch=" value["config-epoch"],
            "master=" (value["flags"] ~ /s_down/ ? "down" : "up"), "known=" known
        if (value["flags"] ~ /failover_in_progress/) {
            print "failover", member, "replaces=" value["ip"], "elected=" (value["failover-state"] == "wait_start" ? "no" : "yes")
        }
        if (offer) print "offer", member, offer
        if (claim) print "claim", member
    }
  redis_reply.awk: |
    # Turns the replies of one Redis to INFO and CONFIG GET into a line of a survey. Offsets stay text: some awks round above 2^31.
    BEGIN { FS = ":"; state = "silent"; keys = "no" }
    { sub(/\r$/, ""); value[$1] = substr($0, length($1) + 2) }
    /^db[0-9]+:/ { keys = "yes" }
    / history=/ { history = substr($0, index($0, " history=")) }
    / gated=yes / { gate = " gated=yes" }
    /^(open|default|redisha)@/ { gate = gate " closed=yes" }
    /^NOPERM/ { gate = " hidden=yes" }
    /Connection refused/ || own && /^Could not connect/ { state = "absent" }
    /SSL|TLS|closed the conn|reset by peer|Broken pipe|I\/O error/ { state = "closing" }
    $0 ~ refusal { refused = 1 }
    /^BUSY/ { state = "busy" }
    /^(BUSY|Error|Could not connect)/ { incomplete = 1 }

    END {
        line = "redis member=" address " state="
        # A master that was made a replica has had no link either, but it has its priority.
        link = value["master_link_down_since_seconds"] == "-1" && value["slave_priority"] == "0" ? "never" : value["master_link_status"]
        if (value["aof_rewrite_in_progress"] + value["aof_rewrite_scheduled"]) unsaved = " unsaved=maybe"
        if (value["aof_last_bgrewrite_status"] == "err" || value["aof_last_write_status"] == "err") unsaved = " unsaved=yes"
        data = unsaved " keys=" keys " replid=" value["master_replid"] " replid2=" value["master_replid2"] \
            " backlog=" value["repl_backlog_first_byte_offset"] gate history
        if (value["role"] == "" || incomplete) print line (refused ? "refusing" : state)
        else if (value["role"] == "master" && value["loading"] == "1") print line "loading"
        else if (value["role"] == "master") print line "master offset=" value["master_repl_offset"] data
        else print line "replica offset=" value["slave_repl_offset"], "follows=" value["master_host"], "link=" link,
            "priority=" value["slave_priority"] (joins && value["slave_priority"] == "0" ? " joins=yes" : "") data
    }
  start.sh: |
    # How the guard starts Redis: it offers its copy of the data, waits until start.awk gives a role, and writes redis.conf.
    # shellcheck shell=sh disable=SC2034,SC3043

    # What this member has on its volume, what it offers, and the members whose empty Redis it has stopped.
    FILES='' COPY='' DISPLACED=''

    read_own_copy() {
        if [ -n "$JOIN_HOST" ] && join_is_pending "$(data_files)"; then
            FILES='' COPY=joins
        else
            FILES=$(observe_files)
            COPY=$(decide describe "$FILES")
        fi
    }

    # choose_role: waits until ACTION is a role.
    choose_role() {
        # What somebody has decided counts for one start: at the next one another member may be the master.
        rm -f /data/conf/master /data/conf/ready
        DISPLACED=''
        read_own_copy
        begin start
        while :; do
            offer_copy
            # The other members are created only when this one is ready.
            if [ "$POD_MANAGEMENT" = OrderedReady ]; then : >/data/conf/ready; fi
            consider start
            if [ "$ACTION" = claim ]; then
                claim
                consider start
            fi
            # Without its offer, the decision would know nothing of the data that it gives away.
            case $ACTION:$SEEN in replica*"offer member=$ADDRESS "*) ;; replica*) ACTION='wait offer' ;; esac
            case $ACTION in
                master | replica* | join* | running) return ;;
                failover) ask_failover "$SEEN" || true ;;
                displace) displace ;;
                set-aside*) leave_copy "${ACTION#* }" || true ;;
            esac
            withdraw_claim
            if [ "$TIMES" -lt 5 ]; then
                nap 0.5
            else
                calm_sentinel
                follow_addresses
                keep_group
                nap 1
            fi
        done
    }

    offer_copy() {
        if [ "$COPY" = joins ]; then
            offer joins
        elif [ -e /data/conf/damaged ]; then
            offer 'rank=0:0:1 keys=no'
        else
            offer "$COPY${DISPLACED:+ displaces=$DISPLACED}"
        fi
    }

    # displace: stops the servers of a release that began empty without this member, so that all start anew and its copy wins.
    displace() {
        local master member members
        master=$(echo "$SEEN" | agreed)
        if [ "$(redis_at "$master" client pause "$PAUSE" write)" != OK ]; then return 0; fi
        consider start
        if [ "$ACTION" = displace ] && [ "$(echo "$SEEN" | agreed)" = "$master" ]; then
            members="$(echo "$SEEN" | pick member state=replica | tr '\n' ' ')$master"
            echo "The master $master has no key, and this member has data that it lacks. These members restart: $members"
            DISPLACED=$(echo "$DISPLACED $members" | tr -s ', ' '\n' | grep . | sort -u | tr '\n' ,)
            offer_copy
            for member in $members; do redis_at "$member" shutdown nosave >/dev/null || true; done
        fi
        redis_at "$master" client unpause >/dev/null || true
    }

    # configure master|replica|join|running [MASTER [keys]]: Redis starts when the file is there.
    configure() {
        if [ "$1" = running ]; then return 0; fi
        if [ "$1" != master ] && [ -e /data/conf/damaged ]; then leave_copy damaged; fi
        rm -f /data/conf/history /data/conf/unsynced "$GATE"
        # The old server has no history.
        if [ "$COPY" != joins ]; then
            if [ "$1" = master ]; then begin_branch; else agree_to_copy "${3-}"; fi
        fi
        write_config "$@"
    }

    begin_branch() {
        local history
        history=$(decide branch "${SEEN-}" "offer member=$ADDRESS $COPY")
        begin_record "$history" || true
        note_history "$history" || true
        if can_gate; then echo closed >"$GATE"; fi
    }

    # agree_to_copy keys|'': start.awk has found that the master has all that this member has.
    agree_to_copy() {
        local keys="$1"
        # shellcheck disable=SC2046
        set -- $(decide follow "$SEEN" "$FILES")
        if [ "$3" = damaged ]; then leave_copy damaged || true; fi
        # Files that are there keep their own history until the copy has replaced them.
        case $COPY in
            rank=0:0:[01]' '*) note_history "$1" ;;
            *) begin_record "$1" "$3" "$4"; store_line /data/conf/history "$1" ;;
        esac || true
        if can_gate; then echo "$2" >"$GATE"; fi
        # Sentinel would promote even a replica that has not copied anything yet.
        if [ -n "$keys" ] && [ -z "$JOIN_HOST" ]; then echo "$3" >/data/conf/unsynced; fi
    }

    # configure_master: for a restore, which keeps the history.
    configure_master() {
        rm -f /data/conf/unsynced
        if ! can_gate; then rm -f "$GATE"; fi
        write_config master
    }

    # write_config master|replica|join [MASTER]
    write_config() {
        case $1:${2-} in
            master:) echo "$OWN ($ADDRESS) starts as master" ;;
            "join:$ADDRESS") echo "$OWN ($ADDRESS) starts as replica of $JOIN_HOST:${JOIN_PORT:?}" ;;
            *) echo "$OWN ($ADDRESS) starts as replica of $2" ;;
        esac
        {
            echo '# guarded: the container split-brain-fix decides the role'
            # A Redis that neither saves nor appends would keep the dump of a full copy, and load it long after its keys were deleted.
            echo 'rdb-del-sync-files yes'
            server_config redis
            own_settings
            gate_users | sed 's/^/user /'
            if [ "${2:-$ADDRESS}" != "$ADDRESS" ]; then echo "replicaof $2 $REPLICATION_PORT"; fi
            if [ "$1" = join ]; then join_config "$2"; fi
        } >/data/conf/redis.conf.new
        mv /data/conf/redis.conf.new /data/conf/redis.conf
    }

    start_redis() {
        local left=50
        choose_role
        # shellcheck disable=SC2086
        configure $ACTION
        while [ "$left" -gt 0 ] && [ -e /data/conf/redis.conf ] && [ -z "$(redis_at localhost ping)" ]; do
            sleep 0.2
            left=$((left - 1))
        done
        withdraw_claim
        withdraw_offer
        # The Sentinels may still name a member that is not there. They need a second to see this one.
        left=10
        while [ "$ACTION" = master ] && [ "$left" -gt 0 ] && [ "$(echo "$SEEN" | agreed)" != "$ADDRESS" ]; do
            if echo "$SEEN" | grep -q '^failover ' || ask_failover "$SEEN"; then break; fi
            nap 1
            SEEN=$(survey)
            left=$((left - 1))
        done
    }
  act.sh: |
    # What the guard does to the Redis of its member, and what it tells the other guards.
    # shellcheck shell=sh disable=SC3043

    # ask_failover SURVEY [ADDRESS]: has a Sentinel start a failover, but not that of the member at ADDRESS, which is stopping. Everybody
    # asks them in the same order: two that start one at the same time may name two masters for good. One that did not answer is not
    # asked, since it would act when it wakes up; nor is one that still finishes the failover before.
    ask_failover() {
        local name member reply
        for name in $MEMBERS; do
            member=$(known_address "$name")
            member=${member:-$name}
            case $1 in *"failover member=$member "*) continue ;; *"vote member=$member "*) ;; *) continue ;; esac
            if [ "$member" = "${2-}" ]; then continue; fi
            reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
            echo "asked the Sentinel of $name for a failover: $reply"
            case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
        done
        return 1
    }

    # end_split SURVEY: a master pauses its writes only for a failover that names it. So the Sentinels of the majority are asked first.
    end_split() {
        local master
        master=$(echo "$1" | agreed)
        ask_failover "$(echo "$1" | grep -F " names=$master ")" || ask_failover "$1"
    }

    # change_role ADDRESS PORT, change_role no one: as Sentinel does it: the role outlives a restart, and clients reconnect.
    change_role() {
        local reply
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

    # A guard tells the others something by the name of a connection to its Sentinel, so the message ends with the guard.
    OFFERED='' OFFER_PROCESS='' CLAIM_PROCESS=''

    # offer joins|'rank=RANK KEY=VALUE...': how new the data is.
    offer() {
        if [ "$1" = "$OFFERED" ] && kill -0 "$OFFER_PROCESS" 2>/dev/null; then return 0; fi
        withdraw_offer
        if [ "$1" = joins ]; then
            keep_saying client setname joins
        else
            keep_saying client setname copy:"$(echo "${1#rank=}" | tr ' ' /)"
        fi
        OFFER_PROCESS=$! OFFERED=$1
    }

    withdraw_offer() {
        if [ -n "$OFFER_PROCESS" ]; then kill "$OFFER_PROCESS" 2>/dev/null || true; fi
        OFFER_PROCESS='' OFFERED=''
    }

    # claim: this member is about to start as master.
    claim() {
        keep_saying client setname claim
        CLAIM_PROCESS=$!
    }

    withdraw_claim() {
        if [ -n "$CLAIM_PROCESS" ]; then kill "$CLAIM_PROCESS" 2>/dev/null || true; fi
        CLAIM_PROCESS=
    }

    # keep_saying client setname NAME: returns when others can see the name.
    keep_saying() {
        local _
        (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
        for _ in 1 2 3 4 5 6 7 8 9 10; do
            if sentinel_at localhost client list | grep -qF " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
            sleep 0.05
        done
    }

    # restart_redis history|promotion: its container starts again, and the guard then offers what is on the disk.
    restart_redis() {
        local how=
        case $1 in
            history) echo "The master has another history than this member, so Redis restarts and the two are compared" ;;
            *) echo "No member that runs can be promoted, so Redis restarts" ;;
        esac
        # A save could fail, and whole append-only files need none.
        case $(redis_at localhost info persistence) in
            *aof_enabled:1*aof_rewrite_scheduled:0*aof_last_write_status:ok*) how=nosave ;;
            *) if skips_appended; then how=nosave; fi ;;
        esac
        rm -f /data/conf/starts
        redis_at localhost shutdown $how >/dev/null || true
    }
  step_down.sh: |
    # What the guard does during an election of the Sentinels: a master steps down without losing a write, and a tie is broken.
    # shellcheck shell=sh disable=SC3043

    # open_events: a pipe on descriptor 3 that outlives the jobs at its ends. Not every volume can hold one.
    open_events() {
        local pipe=/data/conf/events
        rm -f $pipe
        if ! mkfifo $pipe 2>/dev/null; then
            pipe=/dev/shm/redisha-events
            mkfifo $pipe
        fi
        exec 3<>$pipe
        rm $pipe
    }

    # listen_to_sentinel NAME: a job for each member, since the own Sentinel may hear of a failover only after the promotion.
    listen_to_sentinel() {
        while :; do
            LIMIT='' sentinel_at "$(host_of "$1")" subscribe +odown +try-failover +switch-master >&3
            sleep 2
        done
    }

    # watch_elections: the job that reads those events. The guard's loop may be waiting for a member that does not answer.
    watch_elections() {
        local event unblocker=
        while read -r event <&3; do
            ADDRESS=$(own_address)
            case $event in
                *' #quorum '*)
                    if [ -z "$unblocker" ] || ! kill -0 "$unblocker" 2>/dev/null; then
                        unblock_election &
                        unblocker=$!
                    fi
                    ;;
                "master $GROUP $ADDRESS "* | "$GROUP $ADDRESS "*) sit_out_election ;;
                # The master has changed, or a Sentinel is back.
                +switch-master) wake_guard $$ ;;
            esac
        done
    }

    # sit_out_election: a master that was only busy would take writes that its successor never gets.
    sit_out_election() {
        local end action
        until pause_writes; do
            case $(LIMIT=1 redis_state) in
                absent | refusing | replica) return ;;
                master | loading) pause_writes || return 0 ;;
            esac
        done
        end=$(($(date +%s) + 60))
        while is_before "$end" && [ "$(redis_at localhost role | head -n 1)" != slave ]; do
            action=$(decide election "$(survey)")
            case $action in
                follow*) if change_role "${action#* }" "$REPLICATION_PORT"; then return 0; fi ;;
                resume) break ;;
            esac
            sleep 0.1
            pause_writes || true
        done
        resume_writes
    }

    survey_sentinels() {
        local name
        for name in $MEMBERS; do
            survey_sentinel "$name" "$(last_address "$name" "$name")" &
        done
        wait
    }

    # unblock_election: when no Sentinel wins an election, none tries again for twice failover-timeout. So one of them gets a short
    # time-out for a moment, and begins the next election at once. The file lets a guard that is killed meanwhile undo that.
    unblock_election() {
        local pause usual
        for pause in 3 2 2 5; do
            sleep "$pause"
            case $(decide stuck "$(LIMIT=1 survey_sentinels)") in over) return 0 ;; elect) ;; *) continue ;; esac
            restore_timeout
            usual=$(sentinel_at localhost sentinel master "$GROUP" | awk 'last == "failover-timeout" { print } { last = $1 }')
            if [ -z "$usual" ] || [ -e /data/conf/failover-timeout ]; then continue; fi
            echo "No Sentinel has won the election, so that of this member begins another"
            echo "$usual" >/data/conf/failover-timeout
            sentinel_at localhost sentinel set "$GROUP" failover-timeout 1000 >/dev/null || true
            sleep 0.5
            restore_timeout
        done
    }

    restore_timeout() {
        local file=/data/conf/failover-timeout
        if [ -e $file ] && [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat $file)")" = OK ]; then rm -f $file; fi
    }
  hand_over.sh: |
    # How a master hands over. Writes wait meanwhile, and the successor has all of them before it is promoted.
    # shellcheck shell=sh disable=SC3043

    # leave: the pod stops. HAProxy sends no more readers here, and those that are connected go to another member.
    leave() {
        if [ "$REPLICAS" -eq 1 ]; then return 0; fi
        LIMIT=1 redis_at localhost publish redisha:leaving "$ADDRESS" >/dev/null || true
        if [ "$(LIMIT=1 redis_state)" = replica ]; then
            sleep 0.2
            printf '%s\n' 'client kill type normal' 'client kill type pubsub' | redis_at localhost >/dev/null || true
        fi
        hand_over
    }

    # Of the time for a hand-over, so many seconds are kept for the change of roles.
    LAST_SECONDS=6

    # hand_over: has a replica take over if this member is the master.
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

    # have_caught_up: whether the replicas have what the master had a moment ago. Then they need next to nothing from the backlog of the successor.
    have_caught_up() {
        local goal
        goal=$(printf '%s\n' 'config get min-replicas-to-write' role | redis_at localhost |
            awk 'last == "min-replicas-to-write" { printf " replicas=%s", $1 } last == "master" { printf " offset=%s", $1 } { last = $1 }')
        sleep 0.1
        [ "$(decide caught-up "goal$goal" "$(LIMIT=1 survey)")" = yes ]
    }

    # hold_clients: HAProxy listens to this channel, and lets new connections wait for the successor. Those that it has just let
    # through get a moment to finish.
    hold_clients() {
        redis_at localhost publish redisha:hand-over "$ADDRESS" >/dev/null || true
        sleep 0.1
    }

    is_before() {
        [ "$(date +%s)" -lt "$1" ]
    }

    # hand_over_quickly END: Redis swaps the roles, and the Sentinels are told. Fails only while this member is still the master.
    hand_over_quickly() {
        local epoch seen action successor senders others each
        # Read before the survey: a failover that the survey does not show has at least this number, so it is never overruled.
        epoch=$(next_epoch)
        seen=$(survey)
        action=$(decide successor "$seen")
        case $action in promote*open) set_gate open ;; promote*) ;; *) return 1 ;; esac
        successor=${action#* }
        successor=${successor% *}
        senders=$(find_senders "$seen")
        others=$(echo "$seen" | pick member state=replica | grep -vxF "$successor") || true
        if [ "$(echo "$senders" | wc -w)" -lt "$MAJORITY" ]; then return 1; fi
        hold_clients
        if ! swap_roles "$successor"; then
            echo "$successor did not take over, so a Sentinel is asked"
            return 1
        fi
        (
            tell_sentinels "$senders" "$successor" "$epoch"
            # This makes every proxy ask for the roles again, also one that has missed hold_clients.
            redis_at "$successor" publish redisha:hand-over "$ADDRESS" >/dev/null &
            for each in $others; do redirect "$each" "$successor" & done
            reconnect_clients localhost
            wait
        )
        await_votes "$successor" "$1"
    }

    next_epoch() {
        echo $(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
    }

    # find_senders SURVEY
    find_senders() {
        local each
        for each in $(echo "$1" | pick index vote); do peer_of "$(name_of "$each")" & done
        wait
    }

    # peer_of NAME: 'NAME=ADDRESS,PORT,ID' of another Sentinel that the Sentinel of this member knows.
    peer_of() {
        sentinel_at "$(host_of "$1")" sentinel sentinels "$GROUP" | awk -v name="$1" '
            { value[last] = $1; last = $1 }
            END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
    }

    # swap_roles SUCCESSOR: with FAILOVER there are never two masters, and it promotes only a connected replica with the same history.
    # It is forced because a replica reports its offset only once a second; has_all_writes asks instead. Clients reconnect before it,
    # since they retry after a closed connection but not after READONLY.
    swap_roles() {
        local successor="$1" deadline reply
        deadline=$(($(date +%s) + LIMIT + 1))
        # shellcheck disable=SC2046
        set -- $(printf '%s\n' "client pause $PAUSE write" role 'client kill type normal' | redis_at localhost)
        if [ "${1-} ${2-}" != 'OK master' ]; then return 1; fi
        until has_all_writes "$successor" "$3"; do is_before "$deadline" || return 1; done
        is_before "$deadline" || return 1
        reply=$(redis_at localhost failover to "$successor" "$REPLICATION_PORT" force timeout 1) || true
        while [ "$reply" = OK ] && is_before "$deadline"; do
            case $(redis_at localhost role) in slave*connected*) return 0 ;; esac
        done
        redis_at localhost failover abort >/dev/null || true
        follows localhost "$successor"
    }

    # has_all_writes REPLICA OFFSET: ROLE answers with the role, the master's address and port, the state of the link, and the offset.
    has_all_writes() {
        local goal="$2"
        # shellcheck disable=SC2046
        set -- $(redis_at "$1" role)
        [ "${2-} ${4-}" = "$ADDRESS connected" ] && [ "$5" -ge "$goal" ]
    }

    # follows HOST MASTER
    follows() {
        local master="$2"
        # shellcheck disable=SC2046
        set -- $(redis_at "$1" role)
        [ "${1-} ${2-}" = "slave $master" ]
    }

    # tell_sentinels SENDERS MASTER EPOCH: in the background, as Sentinels tell each other the result of a failover. One is enough: it spreads.
    tell_sentinels() {
        local each
        for each in $1; do
            sentinel_at "$(host_of "${each%%=*}")" publish __sentinel__:hello "${each#*=},$3,$GROUP,$2,$MONITORED_PORT,$3" >/dev/null &
        done
    }

    # redirect REPLICA SUCCESSOR
    redirect() {
        if follows "$1" "$ADDRESS" && redis_at "$1" replicaof "$2" "$REPLICATION_PORT" >/dev/null; then reconnect_clients "$1"; fi
    }

    # await_votes SUCCESSOR END: if no Sentinel has accepted the message, they choose for themselves. No member gets clients until then.
    await_votes() {
        local seen action
        while is_before "$2"; do
            sleep 0.5
            seen=$(survey)
            action=$(decide told "$seen")
            case $action in
                done*) echo "handed over to ${action#* }"; return ;;
                failover) ask_failover "$seen" "$ADDRESS" || true ;;
            esac
        done
        echo "the Sentinels have not named $1 within $HAND_OVER_SECONDS s"
    }

    # knows_only_unfit_replicas: Sentinel learns only every 10 s that a new replica may be promoted.
    knows_only_unfit_replicas() {
        sentinel_at localhost sentinel replicas "$GROUP" |
            awk 'last == "flags" { down = /s_down/ } last == "slave-priority" && !down { all++; fit += $1 } { last = $1 } END { exit fit || !all }'
    }

    # hand_over_by_sentinel END: takes a second longer, since Sentinel asks the successor for its role once a second.
    hand_over_by_sentinel() {
        local seen action=
        while is_before $(($1 - LAST_SECONDS)) && knows_only_unfit_replicas; do sleep 0.5; done
        hold_clients
        while is_before "$1"; do
            if pause_writes; then
                seen=$(survey)
                action=$(decide stop "$seen")
                case $action in
                    failover) if ask_failover "$seen" "$ADDRESS"; then action=hold; fi ;;
                    # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
                    follow*) if change_role "${action#* }" "$REPLICATION_PORT"; then echo "handed over to ${action#* }"; return; fi ;;
                    give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
                    resume) resume_writes; return ;;
                esac
            fi
            sleep 0.1
        done
        echo "no hand-over within $HAND_OVER_SECONDS s"
        # A failover that has begun may still succeed.
        case $action in hold | follow*) ;; *) resume_writes ;; esac
    }
  volume.sh: |
    # What the data volume holds, and the record of where it stands. record.awk explains records, and copies.awk histories.
    # shellcheck shell=sh disable=SC2153,SC3043

    # observe_files: the lines 'files' and 'record' of an observation.
    observe_files() {
        local files saved epoch=0 master='' was_master=0 keys=no kind=dump unused=.manifest file
        files=$(data_files)
        if will_append && echo "$files" | grep -q '[.]aof$'; then kind="appended $(appended_size) deletions=$(final_deletions)" unused=$(path_of dump); fi
        # Redis 8 replaces its manifest at each start and stop.
        files=$(echo "$files" | grep -v '[.]manifest$' | grep -vxF "$unused") || true
        saved=$(echo "$files" | while IFS= read -r file; do stat -c %Y "$file"; done 2>/dev/null | sort -n | tail -n 1)
        # Data that somebody else put here counts as it is.
        if [ ! -e /data/in-sync ] || [ -z "$saved" ]; then forget_record "${saved:-0}"; fi
        if [ -s /data/last-master ]; then read -r epoch master </data/last-master; fi
        master=${master%%.*}
        if [ "$master" = "${OWN%%.*}" ]; then was_master=1; fi
        if holds_keys "$files"; then keys=yes; fi
        echo "files kind=$kind saved=$saved synced=$(stat -c %Y /data/in-sync) epoch=$epoch leader=${master##*-} master=$was_master" \
            "keys=$keys history=$(first_line /data/data-set) starts=$(grep -cs . /data/conf/starts) gated=$(can_gate && echo yes) $(dump_header)"
        echo "record $(first_line /data/in-sync)"
    }

    # appended_files: a single file, or those of a folder in their order.
    appended_files() {
        if [ -e "$(path_of aof)" ]; then path_of aof; else appended_parts "$(path_of aof-folder)"; fi
    }

    # appended_size: 'base= size=', as Redis counts them. A single file has no base.
    appended_size() {
        local part
        [ -e "$(path_of aof)" ] || awk '/ type b/ { printf "base=%s ", $4; exit }' "$(path_of aof-folder)"/*.manifest || true
        appended_files | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "size=%.0f", sum }'
    } 2>/dev/null

    # final_deletions: the bytes at the end of the files that only delete keys, as Redis writes it when they expire. It reads only the end.
    final_deletions() {
        tail -c 100000 "$(appended_files | tail -n 1)" | awk '
            /^\*[0-9]+\r$/ { name_row = NR + 2; if (!deletes) bytes = 0 }
            NR == name_row { deletes = $0 ~ /^(DEL|UNLINK|SELECT|MULTI|EXEC)\r$/ }
            { bytes += length($0) + 1 }
            END { print deletes ? bytes : 0 }'
    } 2>/dev/null

    # dump_header: 'ctime= repl-id= repl-offset='. The tool gets only the beginning, or it would read gigabytes.
    # Valkey keeps no dump of a full copy, but makes it the first append-only file.
    dump_header() {
        { head -c 300 "$(path_of dump)" || head -c 300 "$(appended_files | head -n 1)"; } >/data/conf/format.head || return 0
        redis-check-rdb /data/conf/format.head | awk '/AUX FIELD (ctime|repl-id|repl-offset) / { gsub(/[^0-9a-f]/, "", $7); printf "%s=%s ", $5, $7 }'
    } 2>/dev/null

    # holds_keys FILES: fails only if they certainly hold none.
    holds_keys() {
        local file
        echo "$1" | while IFS= read -r file; do
            if [ "${file##*.}" != manifest ] && [ -s "$file" ] && ! is_empty_dump "$file"; then echo "$file"; fi
        done | grep -q .
    }

    # is_empty_dump FILE: before Redis 7, commands may follow the dump in the same file. The first is always SELECT.
    is_empty_dump() {
        local report
        if [ "$(stat -c %s "$1")" -gt 1000 ] || grep -q SELECT "$1"; then return 1; fi
        report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
    }

    # write_record TEXT: in place, so that neither a full disk nor a kill leaves the file without a first line.
    write_record() {
        echo "$1" 1<>/data/in-sync && sync /data/in-sync
    }

    # begin_record HISTORY [LOADS EPOCH]: before Redis starts with the files that COPY describes.
    begin_record() {
        local sizes
        sizes="base=$(echo "$FILES" | pick base files) marks=0:$(echo "$FILES" | pick size files)"
        write_record "wrote=none $sizes history=$1 loads=${2-} epoch=${3-} before=$(echo "$COPY" | tr ' ' /)"
    }

    # forget_record TIME
    forget_record() {
        true >/data/in-sync && touch -d "@$1" /data/in-sync
    }

    # record_position: the job that asks Redis every second, on one connection.
    record_position() {
        while sleep 0.3; do
            if [ ! -e /data/conf/redis.conf ]; then continue; fi
            if [ -z "$(redis_at localhost ping)" ]; then sleep 0.5; continue; fi
            LIMIT='' redis_at localhost -r 300 -i 1 info | record_replies
        done 2>/dev/null
    }

    # record_end: writes go on meanwhile, since a paused replica that loses its link can need a full copy.
    record_end() {
        LIMIT=1 redis_at localhost info | record_replies
    } 2>/dev/null

    # record_replies: without -W, mawk would wait for a full buffer.
    record_replies() {
        local record
        FOLDER=$(path_of aof-folder) awk -W interactive -v address="$(own_address)" \
            -v name="$(will_append && next_setting appendfilename appendonly.aof)" \
            -f "$SCRIPTS/record.awk" -f "$SCRIPTS/samples.awk" | while read -r record; do write_record "$record"; done
    }

    # await_record MASTER: fails if the disk does not have the data of this Redis in a moment.
    await_record() {
        local stream _
        stream=$(redis_at localhost info | awk -F '[:\r]' '
            { value[$1] = substr($2, 1, 8) }
            END { print "id=" (value["repl_backlog_active"] == 1 ? value["master_replid"] : ".*") " .* run=" value["run_id"] " " }')
        for _ in 1 2 3 4 5 6 7 8; do
            if head -n 1 /data/in-sync | grep -q " $stream"; then
                store_line /data/data-set "$(first_line /data/conf/history)" || true
                remember "$1" || true
                return
            fi
            sleep 0.2
        done
        return 1
    }

    # leave_copy REASON: sets the data aside before Redis starts to copy a master.
    leave_copy() {
        # On a full volume, not even the folder could be made.
        tidy_set_aside || true
        # The files move first: a volume that counts as empty is overwritten.
        FACTS=$(decide facts "$SEEN") set_aside "$1" || return
        rm -f /data/in-sync /data/data-set /data/conf/damaged /data/conf/starts
        tidy_set_aside || true
        # This also marks the volume as new, or the empty files that Redis writes next would count as the latest data.
        read_own_copy
    }

    # take_over_links: version 1.1.0 kept hard links to the data. They are the only copy if its Redis had just copied an empty master.
    take_over_links() {
        local held="$ASIDE/held" next=/data/data-set.next copy
        if [ -e $next ] && find "$(path_of aof-folder)" -name '*.base.*' -newer $next 2>/dev/null | grep -q .; then mv $next /data/data-set; fi
        if [ -d "$held" ] && [ "$(first_line "$held/last-master")" != "$(first_line /data/last-master)" ] && [ -n "$(data_files)" ] &&
            ! holds_keys "$(data_files)" && holds_keys "$(find "$held" -type f ! -name data-set ! -name last-master)"; then
            copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-other-data-set
            mv "$held" "$copy" || return
            say_set_aside "$copy"
        fi
        rm -rf "$held" "$held.new" $next
    }
  data_files.sh: |
    # The files in which Redis keeps its data: which they are, and whether Redis can read them.
    # shellcheck shell=sh disable=SC3043

    # config_lines FILE: its lines, and those of the files that it includes.
    config_lines() {
        local name value included
        while read -r name value || [ -n "$name" ]; do
            case $name in
                [Ii][Nn][Cc][Ll][Uu][Dd][Ee])
                    value=${value#[\"\']}
                    for included in ${value%[\"\']}; do
                        if [ -r "$included" ]; then config_lines "$included"; fi
                    done
                    ;;
                *) printf '%s %s\n' "$name" "$value" ;;
            esac
        done <"$1"
    }

    # next_setting NAME DEFAULT: what Redis will start with. A Redis that runs is asked instead.
    next_setting() {
        (cd /data && config_lines "${NEXT_CONF:-/readonly-config/redis.conf}") | awk -v name="$1" -v value="$2" '
            tolower($1) == name { value = substr($0, length(name) + 2) }
            END { gsub(/^["\047]|["\047]?\r?$/, "", value); print value }'
    }

    will_append() {
        next_setting appendonly no | grep -qix yes
    }

    # path_of dump|aof-folder|aof: where Redis will look. Append-only files have a folder from Redis 7 on.
    path_of() {
        local dir
        dir=$(next_setting dir /data)
        case $dir in /*) ;; *) dir=/data/$dir ;; esac
        case $1 in
            dump) echo "${dir%/}/$(next_setting dbfilename dump.rdb)" ;;
            aof-folder) echo "${dir%/}/$(next_setting appenddirname appendonlydir)" ;;
            aof) echo "${dir%/}/$(next_setting appendfilename appendonly.aof)" ;;
        esac
    }

    # is_data FILE: by its name or its first bytes, since it may have been written with other settings.
    is_data() {
        case $1 in *.rdb | *.aof | *.manifest) return 0 ;; esac
        if head -c 9 "$1" | grep -qE '^(REDIS0|VALKEY0|\*[0-9]|#TS:)'; then return 0; fi
        [ "$1" = "$(path_of dump)" ] || [ "$1" = "$(path_of aof)" ]
    }

    # data_files: the path of each data file on the volume, one on a line.
    data_files() {
        local file
        finish_set_aside >&2 || true
        find /data \( -path /data/conf -o -path /data/conf-logins -o -path '/data/damaged*' -o -path /data/restore -o -path "$ASIDE" \
            -o -path "/data/$(next_setting backupdirname backupdir)" -o -name .snapshot -o -name .zfs \) -prune \
            -o -type f ! -name 'temp-*' ! -name dump.rdb_ \
            ! -name 'last-master*' ! -name 'data-set*' ! -name in-sync -print 2>/dev/null | sort | while IFS= read -r file; do
            if is_data "$file"; then echo "$file"; fi
        done
    }

    # appended_parts PLACE: the append-only files of a copy. One after the other they are a single one, as Redis 6 wrote it.
    appended_parts() {
        local manifest
        manifest=$(find "$1" -name '*.manifest' ! -path "*/$(next_setting backupdirname backupdir)/*" | head -n 1)
        if [ -n "$manifest" ]; then
            awk -v folder="${manifest%/*}" '$1 == "file" && !/ type h/ { print folder "/" $2 }' "$manifest"
        else
            find "$1" -type f \( -name '*.aof' -o -name "$(next_setting appendfilename appendonly.aof)" \) | head -n 1
        fi
    }

    # prepare_files: before each start, so that Redis loads the newest data whether it appends or not.
    prepare_files() {
        local dump folder file appended
        finish_set_aside || return
        dump=$(path_of dump) folder=$(path_of aof-folder) file=$(path_of aof)
        # Redis does not remove what it was writing when it was killed.
        rm -f "${dump%/*}"/temp-[0-9]*.rdb "${dump%/*}"/temp-rewriteaof-*.aof "$folder"/temp-*
        appended=$(find "$folder" "$file" -type f 2>/dev/null) || true
        if will_append; then
            # Without an append-only file Redis would start empty, even beside a full dump.
            if [ -z "$appended" ] && [ -e "$dump" ]; then ln "$dump" "$file"; fi
        elif [ -n "$appended" ]; then
            # They would win over a newer dump as soon as Redis appends again. The master of a replica has what they hold.
            if grep -qs '^replicaof ' /data/conf/redis.conf ||
                { [ -e "$dump" ] && [ -z "$(find "$folder" "$file" -type f ! -name '*.manifest' -newer "$dump" 2>/dev/null)" ]; }; then
                move_aside stale "$appended"
            else
                move_aside newer "$appended"
            fi
        fi
    }

    # has_started_twice: /data/conf/starts has a line for each start since Redis was last healthy.
    has_started_twice() {
        [ -n "$(sed -n 2p /data/conf/starts 2>/dev/null)" ]
    }

    # check_files: writes /data/conf/damaged if Redis' own tool rejects what Redis would load.
    check_files() {
        local tool=redis-check-aof file status=0
        rm -f /data/conf/damaged
        file=$(path_of aof)
        if ! will_append; then
            tool=redis-check-rdb file=$(path_of dump)
        elif [ ! -e "$file" ]; then
            file=$(path_of aof-folder)/${file##*/}.manifest
        fi
        if [ -e "$file" ]; then $tool "$file" >/dev/null 2>&1 || status=$?; fi
        # Any other exit code says nothing about the file: the tool is missing, or was killed.
        if [ $status -eq 1 ]; then
            echo "$file" >/data/conf/damaged
            echo "The data in $file is damaged. It is set aside as soon as another member is the master. If none has a copy, save the" \
                "files. Cut an append-only file at the damage (redis-check-aof --fix), or put a backup in their place and delete" \
                "/data/in-sync. Then delete this pod."
        fi
    }

    DISABLED="^rename-command +[\"']?([a-z_]+)[\"']? +(\"\"|'')"

    # holds_disabled_command: Redis does not start on append-only files with a command that it no longer has.
    holds_disabled_command() {
        local name
        will_append || return 1
        for name in $(config_lines /data/conf/redis.conf | grep -iE "$DISABLED" | tr -d "\"'" | awk '{ print $2 }'); do
            if grep -qsiE "^$name.$" "$(path_of aof-folder)"/*.aof "$(path_of aof)"; then return 0; fi
        done
        return 1
    }

    # rewrite_appended ARGUMENT...: a Redis that has all commands, and no port, loads the files and writes them again as plain data.
    rewrite_appended() {
        local socket=/data/conf/rewrite.socket state
        echo "The append-only files have a command that is disabled now, so they are rewritten first."
        config_lines /data/conf/redis.conf | grep -viE "$DISABLED" |
            grep -iE '^(dir|databases|loadmodule|rename-command|append(only|filename|dirname)|proto-max-bulk-len) ' |
            awk -v socket=$socket '{ print } END { print "port 0\nsave \"\"\nloglevel warning\nunixsocket", socket }' | redis-server - "$@" &
        until redis-cli -s $socket bgrewriteaof 2>/dev/null | grep -q '^Background'; do
            kill -0 $! 2>/dev/null || return 1
            sleep 0.2
        done
        while state=$(redis-cli -s $socket info persistence) && echo "$state" | grep -qE '^aof_rewrite_(in_progress|scheduled):1'; do sleep 0.2; done
        kill $!
        wait $!
    }
  set_aside.sh: |
    # How a copy of the data is set aside, reported and deleted.
    # shellcheck shell=sh disable=SC3043

    # A folder TIME-REASON for each copy, with the files as they were below /data.
    ASIDE=/data/set-aside
    # The folder that is being filled, and then the files that belong into it.
    MOVING=$ASIDE/moving

    # set_aside damaged|other-data-set|newer|older: leaves the volume without data, and FACTS beside the copy. Redis must not run.
    set_aside() {
        local files
        files=$(data_files)
        if [ -n "$files" ]; then move_aside "$1" "$files"; fi
    }

    # move_aside REASON FILES: the list is on the disk before the first file moves, so a power cut cannot leave half of a copy in use.
    move_aside() {
        local copy
        finish_set_aside || return
        while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
        if ! begin_move "$copy" "$2"; then
            rm -rf "$copy" $MOVING.new
            return 1
        fi
        sync $ASIDE /data && finish_set_aside
    }

    # begin_move FOLDER FILES: fails on a full disk.
    begin_move() {
        local mark
        mkdir -p "$1" && echo "${FACTS-}" >"$1/facts" || return
        for mark in /data/data-set /data/last-master; do
            if [ -e $mark ]; then cp -p $mark "$1" || return; fi
        done
        printf '%s\n' "$1" "$2" >$MOVING.new && sync $MOVING.new && mv $MOVING.new $MOVING
    }

    finish_set_aside() {
        local copy file target
        if [ ! -e $MOVING ]; then return 0; fi
        {
            read -r copy
            while IFS= read -r file; do
                target=$copy${file#/data}
                if [ -e "$file" ]; then
                    mkdir -p "${target%/*}" && mv "$file" "$target" && sync "$target" "${target%/*}" "${file%/*}" || return
                fi
            done
        } <$MOVING
        sync "$copy" && rm $MOVING && sync $ASIDE || return
        say_set_aside "$copy"
    }

    say_set_aside() {
        local copy="$1" why
        case $copy in
            *-damaged) why="The append-only file or dump was damaged" ;;
            *-stale) why="Redis no longer appends, and its dump or its master is newer than its append-only files" ;;
            *-older) why="This member has missed too many starts to be compared with the master" ;;
            *-newer) why="This member may have had writes that the release lacks" ;;
            *) why="This member had the data of another data set than the master" ;;
        esac
        echo "$why. The files are now in $copy; 'redisha status' says what you can do with them."
    }

    # tend_set_aside: in each healthy round of the guard.
    tend_set_aside() {
        local copy
        for copy in "$ASIDE"/*Z-newer "$ASIDE"/*Z-other-data-set; do
            if [ -d "$copy" ]; then
                # The exporter sees only Redis, which counts errors by their first word.
                redis_at localhost eval "return redis.error_reply('SETASIDE see redisha status')" 0 >/dev/null || true
                break
            fi
        done
        tidy_set_aside || true
    }

    # observe_set_aside: a line 'aside' for each copy that may be deleted. Versions up to 1.0.0 promised to delete nothing.
    observe_set_aside() {
        local copy kind size
        for copy in "$ASIDE"/*Z-* /data/restore/before-*.rdb; do
            if [ ! -e "$copy" ]; then continue; fi
            case $copy in
                *' '*) continue ;;
                *.rdb) kind=$(find "$copy" -newer /data/restore/expire-from | sed 's/.*/restore/') ;;
                *) kind=${copy##*Z-}:$(first_line "$copy/data-set" | cut -d . -f 1) ;;
            esac
            size=$(find "$copy" -type f ! -name data-set ! -name last-master ! -name facts -exec stat -c %s {} \; |
                awk '{ sum += $1 } END { if (NR) printf "%.0f", sum / 1024 }')
            if [ -z "$kind" ] || [ -z "$size" ]; then continue; fi
            echo "aside path=$copy kind=$kind days=$((($(date +%s) - $(stat -c %Y "$copy")) / 86400)) size=$size" \
                "free=$(df -Pk /data | awk 'END { print $(NF - 2) }') bounded=$(if [ -e "$copy/facts" ]; then echo yes; fi)"
        done
    } 2>/dev/null

    tidy_set_aside() {
        local copies copy
        while copies=$(observe_set_aside) && [ -n "$copies" ]; do
            # shellcheck disable=SC2046
            set -- $(decide tidy "$(echo "$copies" | sort -r)")
            if [ "${1-}" != delete ]; then return 0; fi
            copy=$2
            shift 2
            rm -r "$copy" || return
            echo "Deleted $copy: $*."
        done
    }
  gate.sh: |
    # The gate: a replica logs in to its master as LOGIN@BRANCH, a user that only members of its branch have. So Redis itself refuses any
    # other master, whatever a Sentinel orders. The gate is open beside a master that has no such users.
    # shellcheck shell=sh disable=SC3043

    # 'open' or 'closed'; missing if this Redis has no gate.
    GATE=/data/conf/gate

    # can_gate: not if the user decides the logins, or if the guard could not open the gate or restart Redis.
    can_gate() {
        if [ -n "$JOIN_HOST" ] || [ "${CUSTOM_COMMAND:-true}" = true ]; then return 1; fi
        if [ -n "${AUTH-}" ] && ! has_own_login; then return 1; fi
        ! tr -d "\"'\r" </readonly-config/redis.conf | awk '{ name = tolower($1); print name, (name == "rename-command" ? tolower($2) : $2) }' |
            grep -vxE '(aclfile|requirepass|(master|primary)auth) (replace-default-auth)?' |
            grep -qxE '(aclfile|include|requirepass|(master|primary)(user|auth)) .*|user default|rename-command (config|shutdown)'
    }

    has_own_login() {
        follows_secrets && [ -e "$STATE/redis.login" ]
    }

    # gate_name LOGIN
    gate_name() {
        local history
        history=$(first_line /data/conf/history)
        echo "$1@${history%%,*}"
    }

    # gate_users: a line 'NAME RULES' for each login that a member may have. They need a password whenever the user 'default' does.
    gate_users() {
        local rights='+psync +sync +replconf +ping' open='on nopass' passwords=' nopass'
        if [ ! -e $GATE ]; then return 0; fi
        if has_own_login; then
            passwords=$(password_rules redis)
            if ! grep -qx open "$STATE/redis.access"; then open=off; fi
            echo "$(gate_name redisha) reset on$passwords $rights"
        fi
        echo "$(gate_name default) reset on$passwords $rights"
        echo "$(gate_name open) reset $open $rights"
    }

    # gate_login: the directives with which Redis logs in to its master. It sends a user only if it has a password.
    gate_login() {
        if has_own_login; then
            links redis
        elif grep -qsx closed $GATE; then
            printf '%s\n' "masteruser $(gate_name open)" 'masterauth none'
        else
            printf '%s\n' 'masterauth ""' 'masteruser ""'
        fi
    }

    # set_gate open|closed
    set_gate() {
        echo "$1" >$GATE
        keep_settings
    }

    # title: the other guards read the history in this setting, which lasts as long as the data in the memory of Redis.
    title() {
        echo "{title} {listen-addr} {server-mode}$(if [ -e $GATE ]; then echo ' gated=yes'; fi) history=$(first_line /data/conf/history)"
    }

    # note_history HISTORY: of what Redis writes from now on.
    note_history() {
        store_line /data/conf/history "$1" && store_line /data/data-set "$1"
    }

    # change_history HISTORY: of a Redis that runs. The next round repeats what has failed.
    change_history() {
        note_history "$1" || true
        if [ -e $GATE ] && ! keep_users && ! has_own_login; then
            echo "Redis does not accept the command ACL. Until it restarts, this member follows any master that the Sentinels name."
            set_gate open
            rm $GATE
        fi
        keep_settings
    }

    # settle_gate MASTER: in each healthy round. With a closed gate, a member has the history of its master.
    settle_gate() {
        local action
        if [ ! -s /data/conf/history ]; then change_history "$(first_line /data/data-set | grep . || echo "$FIRST_HISTORY")"; fi
        case $SEEN in *' closed=yes history='*) return ;; esac
        action=$(decide settle "$(survey_redis "$OWN" "$ADDRESS")" "$(survey_redis "$(member_at "$1" | grep . || echo "$1")" "$1")")
        case $action in
            adopt*) change_history "${action#* }" ;;
            close) set_gate closed ;;
        esac
    }
  samples.awk: |
    # Turns each reply to INFO into a sample, and prints the record that follows from it (record.awk). A sample has:
    #   run= uptime= id= offset= parent= fork= changes= saves=   from INFO; id is empty while Redis counts no offsets
    #   link=up|silent|down                                      a master is up
    #   disk=whole|rewriting|behind base= size=                  base and size are empty unless the next start loads append-only files
    #   epoch= history=                                          epoch is empty unless Sentinel names the master of this Redis
    BEGIN { FS = "[:\r]"; folder = ENVIRON["FOLDER"] }
    /^(NOAUTH|NOPERM|ERR)/ { exit }
    /^(run_id|uptime_in_seconds|loading|role|rdb_|repl_|aof_|master_|second_)/ { info[$1] = $2 }
    /^master_host:/ { info[$1] = substr($0, 13, length($0) - 13) }
    /^# Keyspace/ {
        if (!taken++) read_fields(find("/data/in-sync", "", 0), record)
        take_sample()
        line = info["loading"] == 1 || sample["history"] == "" ? "none" : next_record()
        delete info
        if (line == "none") next
        read_fields(line, record)
        if (record["whole"] == "yes") print line
        fflush()
    }

    function take_sample(    master, first) {
        master = info["role"] == "master"
        read_fields("run=" short_id(info["run_id"]) " uptime=" info["uptime_in_seconds"] " offset=" info["master_repl_offset"] \
            " id=" (info["repl_backlog_active"] == 1 ? short_id(info["master_replid"] "") : "") " parent=" short_id(info["master_replid2"] "") \
            " fork=" higher(info["second_repl_offset"] - 1, 0) " changes=" info["rdb_changes_since_last_save"] " saves=" info["rdb_last_save_time"] \
            " history=" find("/data/conf/history", "", 1) " epoch= base= size= disk=whole", sample)
        sample["link"] = master ? "up" : info["master_last_io_seconds_ago"] > LATE ? "silent" : info["master_link_status"]
        if (sample["link"] == "up" && find("/data/conf/sentinel.conf", "^sentinel monitor ", 4) == (master ? address : info["master_host"])) {
            sample["epoch"] = find("/data/conf/sentinel.conf", "^sentinel config-epoch ", 4)
        }
        if (name == "" || info["loading"] == 1) return
        sample["base"] = find(folder "/" name ".manifest", " type b", 4)
        # Redis 7 does not count the empty base file that it writes to a new volume.
        if (info["aof_base_size"] == "0" && measure == "") {
            measure = "stat -c %s \"$FOLDER\"/*.base.*"
            measure | getline uncounted
            close(measure)
        }
        sample["size"] = (info["aof_current_size"] + info["aof_buffer_length"] + (info["aof_base_size"] == "0" ? uncounted : 0)) ""
        # INFO does not tell the rewrite after a full copy from an ordinary one, but this file does. After a failure it stays scheduled.
        first = folder "/temp-" name ".incr"
        if (info["aof_rewrite_in_progress"] == 1) sample["disk"] = (getline line <first) < 0 ? "rewriting" : "behind"
        close(first)
        if (info["aof_enabled"] != 1 || info["aof_rewrite_scheduled"] == 1 || info["aof_last_write_status"] != "ok") sample["disk"] = "behind"
    }

    # A word of the first line that matches, or with 0 the line.
    function find(file, pattern, number,    text, words, found) {
        while (found == "" && (getline text <file) > 0) if (pattern == "" || text ~ pattern) found = text
        close(file)
        split(found, words, " ")
        return number ? words[number] "" : found
    }
  upkeep.sh: |
    # What the Sentinel of this member knows: its configuration, its quorum, the members and their addresses.
    # shellcheck shell=sh disable=SC3043

    # sentinel_config MASTER EPOCH: Sentinel knows all members from the start. The group comes first, since other lines refer to it.
    sentinel_config() {
        local master="$1" name peer id other=0
        echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$INDEX=//p")"
        echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
        server_config sentinel
        echo "sentinel announce-ip $ADDRESS"
        echo "sentinel announce-port $PEER_PORT"
        echo "sentinel config-epoch $GROUP $2"
        echo "sentinel leader-epoch $GROUP $2"
        echo "sentinel current-epoch $2"
        for name in $MEMBERS; do
            peer=$(last_address "$name")
            id=$(env | sed -n "s/^SENTINEL_ID_$other=//p")
            other=$((other + 1))
            if [ -z "$peer" ]; then continue; fi
            if [ "$peer" != "$master" ]; then echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"; fi
            if [ "$name" != "$OWN" ] && [ -n "$id" ]; then echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $id"; fi
        done
    }

    # without_quorum: edits a configuration on standard input. Before any Redis runs an election can only fail, and after that
    # Sentinel replaces no master for twice failover-timeout. So it gets a quorum that cannot be reached, until allow_elections.
    without_quorum() {
        sed "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/"
    }

    has_quorum() {
        ! grep -q "^sentinel monitor $GROUP .* $((REPLICAS + 1))$" /data/conf/sentinel.conf
    }

    # allow_elections: fails until Sentinel has found the master, and while that claims its role for a start or a restore.
    allow_elections() {
        if has_quorum; then return 0; fi
        if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi
        if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
        if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
        [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
    }

    # watch_addresses: the job that asks DNS, so that nothing else waits for it.
    watch_addresses() {
        local before
        while :; do
            if [ -e /data/conf/ready ]; then sleep "$INTERVAL"; else sleep 2; fi
            before=$(first_line /data/conf/addresses)
            note_addresses address_of
            if [ "$(first_line /data/conf/addresses)" != "$before" ]; then wake_guard $$; fi
        done
    }

    # present ADDRESS: the address that the member has now which once had this one.
    present() {
        last_address "$(member_at "$1")" "$1"
    }

    # follow_addresses: an announce Service that is created again has a new address. Redis and Sentinel would live on their open
    # connections until the first restart. No command changes the addresses that Sentinel knows, so its container restarts.
    follow_addresses() {
        local view named master followed
        if [ ! -e /data/conf/moved ]; then return 0; fi
        ADDRESS=$(own_address)
        followed=$(survey_redis "$OWN" "$ADDRESS" | pick follows)
        if [ "$(present "$followed")" != "$followed" ]; then
            redis_at localhost replicaof "$(present "$followed")" "$REPLICATION_PORT" >/dev/null || true
        fi
        view=$(survey_sentinel "$OWN" "$ADDRESS")
        case $view in *"failover "*) return ;; vote*) ;; *) return ;; esac
        named=$(echo "$view" | pick names vote)
        master=$(present "$named")
        # A Sentinel that was slower may have spread an old address with a failover.
        if [ "$master" = "$named" ] && [ "$(cat /data/conf/moved)" = followed ]; then return; fi
        # First, so that an address that changes from now on is followed in the next round.
        echo followed >/data/conf/moved
        echo "An announce Service has a new address; Sentinel restarts with $master as the master"
        sentinel_config "$master" "$(echo "$view" | pick epoch vote)" |
            if has_quorum; then cat; else without_quorum; fi | restart_sentinel
    }

    # restart_sentinel: with the configuration on standard input. It is written twice, since Sentinel may write the file before it ends.
    restart_sentinel() {
        cat >/data/conf/sentinel.conf.next
        cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
        sentinel_at localhost shutdown >/dev/null || true
        mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    }

    # No command sets this script, so a group without it was removed and added by hand, and lacks its other settings too.
    GROUP_LINE=$(grep -so '^sentinel client-reconfig-script ' /data/conf/sentinel.conf || echo "sentinel monitor $GROUP ")

    # keep_group: after SENTINEL REMOVE, Sentinel begins as in a new pod. The others tell it of any later failover.
    keep_group() {
        local epoch=0 name="$FULL_NAME-announce-0"
        if grep -q "^$GROUP_LINE" /data/conf/sentinel.conf; then return 0; fi
        if [ -s /data/last-master ]; then read -r epoch name </data/last-master; fi
        echo "The group $GROUP was removed from Sentinel, so Sentinel restarts with it"
        sentinel_config "$(last_address "${name%%.*}$DOMAIN" "$ADDRESS")" "$epoch" | without_quorum | restart_sentinel
    }

    # is_stranger ADDRESS: a member that was added after this pod is known by its Sentinel.
    is_stranger() {
        [ -z "$(member_at "$1")" ] && ! sentinel_at localhost sentinel sentinels "$GROUP" | grep -qxF "$1"
    }

    # forget_strangers MASTER: Sentinel counts a removed member for ever, and needs a majority of all that it counts. After a reset it knows
    # no replica for up to 10 s, so members take turns, and only while all are there. Fails while there is something left to do.
    forget_strangers() {
        local linked strangers seen
        linked=$(redis_at "$(host_of "$(member_at "$1" | grep . || echo "$1")")" info replication | grep -E '^(role|slave[0-9]+):') || return 0
        # A replica that the master has would come back after each reset.
        strangers=$(printf '%s\n' "sentinel sentinels $GROUP" "sentinel replicas $GROUP" | sentinel_at localhost | LINKED=$linked awk '
            NR == FNR { if (!named[$1]++) member[$2] = 1; next }
            { value[last] = $1; ip = value["ip"] }
            last == "flags" && $1 == "sentinel" { member[ip] = 1 }
            last == "flags" && /s_down|^slave$/ && !(ip in member) && !index(ENVIRON["LINKED"], "=" ip ",port=" value["port"] ",") {
                printf " %s:%s%s", ip, value["port"], ($1 == "slave" ? " (answers)" : "")
            }
            { last = $1 }' /data/conf/addresses -)
        # One that answers may be promoted, or be a proxy through which Sentinel gives orders to the master. That cannot wait.
        case $strangers in
            '') return 0 ;;
            *answers*) ;;
            *) if [ $(($(date +%s) / PATIENCE % REPLICAS)) -ne "$INDEX" ]; then return 1; fi ;;
        esac
        seen=$(survey)
        case $seen in *'failover '*) return 0 ;; esac
        if [ "$(echo "$seen" | grep -cE ' (master=up|state=master|link=up) ')" -lt $((2 * REPLICAS)) ]; then return 0; fi
        echo "Sentinel forgets what is no longer a member:$strangers"
        sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
    }

    # When calm_sentinel last looked, and the seconds of processor time that Sentinel had used by then.
    CALM_SINCE=0 USED_BEFORE=

    # calm_sentinel: Sentinel may use a whole processor once the Service of a member had no endpoints for a moment
    # (redis/redis#9956). New connections end that. It forgets the other members then and finds them through the master, so it keeps
    # them while there is none.
    calm_sentinel() {
        local now used
        now=$(date +%s)
        if [ $((now - CALM_SINCE)) -lt 10 ]; then return 0; fi
        used=$(sentinel_at localhost info cpu | awk -F: '/^used_cpu_(sys|user):/ { sub(/\r/, ""); sum += $2 } END { if (NR) print int(sum) }')
        if [ -n "$USED_BEFORE" ] && [ $(((used - USED_BEFORE) * 2)) -gt $((now - CALM_SINCE)) ] &&
            sentinel_at localhost sentinel master "$GROUP" | grep -x -A 1 flags | grep -qx master; then
            echo "Sentinel used $((used - USED_BEFORE)) s of processor time in $((now - CALM_SINCE)) s; it gets new connections"
            sentinel_at localhost sentinel reset "$GROUP" >/dev/null || true
        fi
        CALM_SINCE=$now USED_BEFORE=$used
    }
  own_state.sh: |
    # What the guard keeps in its Redis. Redis starts with it, and each round puts back what differs. docs/design.md has the table.
    # shellcheck shell=sh disable=SC3043

    # own_settings: as lines of redis.conf.
    own_settings() {
        echo "replica-announce-ip $ADDRESS"
        echo "replica-announce-port $REPLICATION_PORT"
        if [ -e "$GATE" ]; then gate_login; fi
        if [ -e /data/conf/history ]; then echo "proc-title-template \"$(title)\""; fi
        if is_read_only || [ -e /data/conf/unsynced ]; then echo 'replica-priority 0'; fi
        # A command of the user's may have the rest among its arguments.
        if [ "${CUSTOM_COMMAND:-true}" = true ]; then return 0; fi
        echo "replica-serve-stale-data $(if [ -e /data/conf/unsynced ]; then echo no; else replica_setting serve-stale-data yes; fi)"
        # Otherwise Redis ignores SIGTERM while it writes its first append-only files, and when it cannot save.
        if [ -z "$(next_setting shutdown-on-sigterm '')" ] && redis-server --version | grep -qE ' v=([7-9]|[1-9][0-9])\.'; then
            echo 'shutdown-on-sigterm force'
        fi
    }

    # replica_setting NAME DEFAULT: what redis.conf says, under either of its names.
    replica_setting() {
        next_setting "replica-$1" "$(next_setting "slave-$1" "$2")" | tr '[:upper:]' '[:lower:]'
    }

    # keep_settings: a setting that Redis does not show is left alone. The log gets no values, since one is a password.
    keep_settings() {
        local wanted differing
        wanted=$(own_settings)
        differing=$(printf '%s\n' "$wanted" | awk '{ print "config get", $1 }' | redis_at localhost | WANTED=$wanted awk '
            BEGIN { for (n = split(ENVIRON["WANTED"], lines, "\n"); n; n--) { $0 = lines[n]; wanted[$1] = $0 } }
            { quoted = $0; gsub(/[\\"]/, "\\\\&", quoted) }
            name in wanted && wanted[name] != name " " $0 && wanted[name] != name " \"" quoted "\"" { print wanted[name] }
            { name = $0 }')
        if [ -z "$differing" ]; then return 0; fi
        echo "The guard sets these settings of Redis:$(printf '%s\n' "$differing" | awk '{ printf " %s", $1 }')"
        # A replica logs in and announces itself when it connects.
        printf '%s\n' "$differing" |
            awk '{ print "config set", $0 } $1 ~ /announce|masteruser/ { link = 1 } END { if (link) print "client kill type master" }' |
            redis_at localhost >/dev/null || true
    }

    # keep_users: fails if Redis does not list its users.
    keep_users() {
        local acl users verb name rules reply
        acl=$(first_line "$STATE/acl-command" | grep . || echo acl)
        users=$(echo "$acl list" | redis_at localhost) || return
        case $users in 'user '* | NOAUTH* | NOPERM*) keep_accounts "$users" ;; esac
        case $users in 'user '*) ;; *) return 1 ;; esac
        printf '%s\n' "$users" | WANTED=$(gate_users) awk -v access="$(first_line "$STATE/redis.access")" -f "$SCRIPTS/users.awk" |
            while read -r verb name rules; do
                reply=$(printf '%s\n' "$acl $verb $name $rules" | redis_at localhost) || true
                echo "The guard has told Redis 'acl $verb $name': $reply"
                case $reply:$rules in OK:-replconf*) redis_at localhost client kill type replica user "$name" </dev/null >/dev/null || true ;; esac
            done
    }

    # keep_accounts ACL_LIST: the job follow_secrets sends the users of the release again when it has no record of them.
    keep_accounts() {
        local name
        if [ ! -e "$STATE/redis.user-sent" ]; then return 0; fi
        awk '$2 == "setuser" && $3 ~ /^redisha[^@]*$/ { print $3 }' "$STATE/redis.user-sent" | while read -r name; do
            case $1 in *"user $name on "*) continue ;; esac
            echo "The guard sets the user $name of Redis again"
            rm -f "$STATE/redis.user-sent" "$STATE/checked"
        done
    }

    # skips_appended: Redis is to load its dump or nothing. The append-only files stay until it has written new ones, so a crash loses nothing.
    skips_appended() {
        grep -qsxE 'dump|nothing' /data/conf/unsynced
    }

    # allow_promotion: a replica starts with priority 0, answers no reads, and may not append yet. Fails while it does not append although it should.
    allow_promotion() {
        local reply priority
        if [ ! -e /data/conf/unsynced ]; then return 0; fi
        if skips_appended && { ! reply=$(redis_at localhost config set appendonly yes) || [ "$reply" != OK ]; }; then
            echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
            return 1
        fi
        priority=$(if is_read_only; then echo 0; else replica_setting priority 100; fi)
        if [ "$(redis_at localhost config set replica-priority "$priority")" = OK ]; then rm /data/conf/unsynced; fi
        keep_settings
    }

    # let_redis_end: Redis 6 has no shutdown-on-sigterm, so a replica that may be writing its first append-only files stops that.
    let_redis_end() {
        case $(printf '%s\n' 'config get shutdown-on-sigterm' info | LIMIT=1 redis_at localhost) in
            shutdown-on-sigterm*force*redis_version:*) ;;
            *aof_rewrite_in_progress:1*role:slave* | *aof_rewrite_scheduled:1*role:slave*) redis_at localhost config set appendonly no >/dev/null ;;
        esac
    }
  users.awk: |
    # Turns the reply to ACL LIST into the ACL commands that put the gate right. WANTED has a line 'NAME RULES' for each of its users.
    BEGIN { for (gated = n = split(ENVIRON["WANTED"], lines, "\n"); n; n--) { $0 = lines[n]; wanted[$1] = $0 } }

    $2 in wanted { if (has_rules(wanted[$2])) delete wanted[$2]; next }
    $2 ~ /^(open|default|redisha)@[0-9a-f]+[.]/ { print "deluser", $2; next }

    # Only users of the gate may tell a master their port. Any other replica is served, but has the port 0, so no Sentinel reaches it.
    # Members need the other users while a password is switched on or off.
    gated && access != "open" && $2 != "redisha-guard" && may_tell_port() {
        print "setuser", $2, "-replconf +replconf|ack +replconf|capa +replconf|ip-address +replconf|rdb-only +replconf|rdb-filter-only",
            "+replconf|version +replconf|set-rdb-client-id"
    }

    END { for (name in wanted) print "setuser", wanted[name] }

    function has_rules(rules,    words, i) {
        # An expired password is added and removed.
        gsub(/ #[0-9a-f]+ ![0-9a-f]+| reset/, "", rules)
        for (i = split(rules, words, " "); i > 1; i--) if (!index($0 " ", " " words[i] " ")) return 0
        return 1
    }

    # The last rule that covers REPLCONF counts.
    function may_tell_port(    i, may) {
        for (i = 3; i <= NF && $i !~ /^[(]/; i++) if ($i ~ /^[-+](@all|@admin|@slow|@dangerous|replconf)$/) may = $i ~ /^[+]/
        return may
    }
  observation.awk: |
    # Reads observations and prints one action for each. It asks nobody and changes nothing. An observation is a paragraph with the
    # lines of a survey (observe.sh) and:
    #   question ask=NAME me=ADDRESS [random=HEX]   what the member at this address wants to know
    #   last times=N seconds=N action=WORDS         the action before, how often in a row and since when
    #   files kind=dump|appended base= size=        the data files of this member (volume.sh), of whose last bytes so many only delete keys.
    #         deletions= saved= synced= epoch=      synced is the time of their record. epoch, leader and master are from last-master.
    #         leader= master= keys= history=        starts counts those that failed, and the last three are from the beginning of the dump
    #         starts= gated= ctime= repl-id= repl-offset=
    #   record, sample                              see record.awk
    #   aside path= kind= days= size= free= bounded=   a copy that is set aside, and the room beside it
    #   goal replid= offset= replicas=              how far how many members must have come
    #   by-hand                                     somebody has chosen the data of this member
    # The variables members, patience, interval, restores, never_master and first_history come from the settings.
    # [1] to [5] are the invariants in docs/design.md.

    BEGIN { RS = ""; FS = "\n"; majority = int(members / 2) + 1 }

    {
        forget()
        for (row = 1; row <= NF; row++) if ($row != "") read_line($row)
        sum_up()
        print answer()
    }

    function answer() {
        if (question == "check") return check()
        if (question == "start") return start()
        if (question == "why") return why()
        if (question == "branch") return branch()
        if (question == "record") return next_record()
        if (question == "describe") return describe()
        if (question == "facts") return facts()
        if (question == "follow") return follow()
        if (question == "settle") return settle()
        if (question == "tidy") return tidy()
        if (question == "leave") return leave()
        if (question == "repair") return repair()
        if (question == "election") return election()
        if (question == "stuck") return stuck()
        if (question == "caught-up") return caught_up()
        if (question == "successor") return successor()
        if (question == "told") return told()
        if (question == "stop") return stop()
        if (question == "copied") return copied()
        fail("the unknown question '" question "'")
    }

    function fail(problem) {
        print "The guard cannot decide with " problem > "/dev/stderr"
        exit 2
    }

    function forget() {
        delete state; delete offset; delete follows; delete linked; delete priority; delete has_keys; delete joins; delete replid
        delete vote; delete votes; delete known; delete finds_down; delete down; delete epoch; delete ordinal; delete replaced
        delete history; delete locked; delete claims; delete displaced; delete goal; delete unsaved; delete never_linked
        delete rank; delete was_master; delete saved; delete copy_epoch; delete copy_history; delete copy_has_keys; delete in_sync_until;
        delete position; delete gated; delete closed; delete replid2; delete backlog_from; delete files; delete record; delete sample
        delete hidden; delete leader; delete of_1_2; delete ours; delete theirs
        question = named = last = unknown = refusing = furthest = ""
        by_hand = failovers = candidates = voters = newest = copies = joining = running = other_masters = synced = outvoted = undeclared = 0
        asides = earlier_guards = 0
    }

    function read_line(line,    words, f) {
        split(line, words, " ")
        read_fields(line, f)
        if (words[1] == "vote") read_vote(f)
        else if (words[1] == "redis") read_redis(f)
        else if (words[1] == "offer") read_offer(f)
        else if (words[1] == "files") read_fields(line, files)
        else if (words[1] == "record") read_fields(line, record)
        else if (words[1] == "sample") read_fields(line, sample)
        else if (words[1] == "aside") aside[++asides] = line
        else if (words[1] == "failover") { replaced[f["replaces"]] = 1; failovers++; candidates += f["elected"] == "no" }
        else if (words[1] == "claim") claims[f["member"]] = 1
        else if (words[1] == "locked") locked[f["member"]] = 1
        else if (words[1] == "question") { question = f["ask"]; me = f["me"]; random = f["random"] }
        else if (words[1] == "last") { times = f["times"] + 0; seconds = f["seconds"] + 0; last = substr(line, index(line, "action=") + 7) }
        else if (words[1] == "goal") read_fields(line, goal)
        else if (words[1] == "by-hand") by_hand = 1
        else fail("the unknown line '" line "'")
    }

    function read_vote(f,    member, master) {
        member = f["member"]
        master = f["names"]
        vote[member] = master
        known[member] = f["known"] + 0
        ordinal[member] = f["index"] + 0
        finds_down[member] = f["master"] == "down"
        down[master] += finds_down[member]
        voters++
        if (++votes[master] == majority) named = master
        if (f["epoch"] + 0 >= epoch[master] + 0) epoch[master] = f["epoch"] + 0
        if (f["epoch"] + 0 > newest) newest = f["epoch"] + 0
    }

    function read_redis(f,    member) {
        member = f["member"]
        if (f["state"] !~ /^(master|replica|loading|busy|refusing|closing|absent|silent)$/) fail("the unknown state '" f["state"] "'")
        state[member] = f["state"]
        offset[member] = f["offset"] + 0
        follows[member] = f["follows"]
        linked[member] = f["link"] == "up"
        priority[member] = f["priority"] + 0
        has_keys[member] = f["keys"] == "yes"
        history[member] = f["history"]
        replid[member] = f["replid"]
        replid2[member] = f["replid2"]
        backlog_from[member] = f["backlog"] + 0
        gated[member] = f["gated"] == "yes"
        hidden[member] = f["hidden"] == "yes"
        closed[member] = f["closed"] == "yes"
        unsaved[member] = f["unsaved"]
        never_linked[member] = f["link"] == "never"
        if (f["joins"] == "yes") { joins[member] = 1; joining++ }
    }

    function read_offer(f,    member, others, i) {
        member = f["member"]
        if (f["joins"] == "yes") { joins[member] = 1; return }
        name_parts(f["rank"], RANK, f)
        rank[member] = f["rank"]
        copy_epoch[member] = f["heard"] + 0
        was_master[member] = f["master"] + 0
        saved[member] = f["saved"] + 0
        in_sync_until[member] = (f["until"] == "" ? f["saved"] : f["until"]) + 0
        of_1_2[member] = f["at"] != "" && saved[member] > DAMAGED && !("leader" in f)
        leader[member] = f["leader"]
        position[member] = f["at"]
        copy_history[member] = f["history"]
        copy_has_keys[member] = f["keys"] == "yes"
        earlier_guards += f["at"] == "" && saved[member] > DAMAGED
        copies++
        for (i = split(f["displaces"], others, ","); i > 0; i--) displaced[others[i]] = 1
    }

    function sum_up(    member, rivals) {
        for (member in state) {
            state[member] = likely_state(member)
            if (is_unknown(member) && state[member] " " member > unknown) unknown = state[member] " " member
            if (locked[member] && member > refusing) refusing = member
            undeclared += vote[member] != "" && rank[member] == "" && !joins[member]
            if (!runs(member)) continue
            running++
            other_masters += member != me && state[member] == "master"
            synced += has_copied(member) || linked[member]
            if (furthest == "" || offset[member] > offset[furthest] || offset[member] == offset[furthest] && member < furthest) furthest = member
        }
        for (member in votes) if (epoch[member] == newest) { rivals++; outvoted += member != me }
        # Two Sentinels that start a failover at the same time give it the same number, and neither gives in.
        split_vote = rivals > 1
    }

    # A connection that is closed without a word comes from a server that refuses it, or from a sidecar with nothing behind it.
    function likely_state(member,    pod_answers) {
        pod_answers = vote[member] != "" || locked[member]
        if (state[member] == "silent" && pod_answers) return "busy"
        if (state[member] != "closing") return state[member]
        # Its guard offers only while its Redis does not run.
        if (rank[member] != "" || joins[member]) return "absent"
        return pod_answers ? "refusing" : "silent"
    }

    function runs(member) { return state[member] == "master" || state[member] == "replica" }
    function is_unknown(member) { return state[member] ~ /^(loading|busy|refusing)$/ }
    function is_read_only(member) { return vote[member] != "" && index(never_master, " " ordinal[member] " ") > 0 }
    # A replica begins at the offset 0 or 1, or at that of its dump.
    function has_copied(member) { return offset[member] > 1 && !never_linked[member] }
    function lasted(action, limit) { return last == action && seconds >= limit }
    function count_of(set,    key, sum) { for (key in set) sum += set[key]; return sum + 0 }
  copies.awk: |
    # Whether one copy of the data may have writes that another lacks. When in doubt, it has. docs/copies.md explains the fields.
    # A history is BRANCH,BRANCH@RANK@POSITION,...: each start from a disk begins a branch, and notes the copy from which it began.
    # A branch is DATA_SET.NAME, and NAME begins with 'empty' if there was no key at its start.

    # A history holds ANCESTORS earlier starts. File times that are no more than CLOSE seconds apart count as one moment.
    BEGIN { ANCESTORS = 8; CLOSE = 2 }

    # The copy itself is the first entry of its line.
    function line_of(member,    own) {
        own = branch_of(copy_history[member])
        return own "@" rank[member] "@" position[member] substr(copy_history[member], length(own) + 1)
    }

    # Reads the first entry. Versions up to 1.1.0 note no position.
    function read_entry(text, copy) {
        sub(/,.*/, "", text)
        name_parts(text, "branch " RANK " " POSITION, copy)
        if (text !~ /@.*@./) copy["epoch"] = copy["heard"]
    }

    # Notes for the log which case has given this answer.
    function by(name, result) { deciding_case = name; return result }

    # [2] Of two copies on one branch: may the first have a write that the base lacks, beyond what a plain failover loses?
    function has_more(copy, base,    failovers_ahead) {
        if (base["whole"] == LOST_END && has_offset(copy)) return by("lost end", 1)
        if (is_counted(copy) && has_offset(base) && copy["id"] == base["id"]) return by("same stream", wrote_from(copy, base["whole"]))
        failovers_ahead = same_id(copy["id"], base["id"]) ? 0 : last_epoch(copy) - first_epoch(base)
        if (failovers_ahead < 0 && copy["epoch"] != "" && base["epoch"] != "" && base["whole"] != LOST_END) return by("earlier failover", 0)
        if (is_counted(copy) && has_offset(base) && copy["parent"] == base["id"]) return by("parent stream", wrote_from(copy, base["whole"]) || wrote_from(copy, copy["fork"]))
        if (is_counted(copy) && copy["id"] == base["parent"]) return by("parent stream", wrote_from(copy, base["fork"]))
        if (failovers_ahead > 0) return by("later failover", 1)
        if (failovers_ahead == 0 && copy["epoch"] != "" && has_offset(copy) && has_offset(base)) return by("unrelated streams", 1)
        # The record of the base is from before its master had a replica, and this copy is from after that.
        if (base["wrote"] != "" && base["id"] == "" && copy["id"] != "") return by("first replica", 1)
        return by("time only", copy["saved"] - base["saved"] > CLOSE)
    }

    function is_counted(copy) { return copy["whole"] != "" }
    function has_offset(copy) { return is_counted(copy) && copy["whole"] != LOST_END }
    function is_estimate(copy) { return has_offset(copy) && copy["wrote"] - copy["whole"] > 0 }
    function wrote_from(copy, place) { return copy["wrote"] - place >= 0 }
    function first_epoch(copy) { return (copy["epoch"] == "" ? copy["heard"] : copy["epoch"]) + 0 }
    # Files that have changed without a record may have writes from the last failover that their member heard of.
    function last_epoch(copy) { return !is_counted(copy) || is_estimate(copy) ? higher(first_epoch(copy), copy["heard"] + 0) : first_epoch(copy) }

    # [2] May the copy of a member have a write that a history or line lacks? It compares the newest entries that the two have
    # on one branch or stream, and leaves them in 'ours' (of the line) and 'theirs' (of the member).
    function lacks(line, member,    bases, count, others, length_of_others, i, j) {
        count = split(line, bases, ",")
        length_of_others = split(line_of(member), others, ",")
        for (j = 1; j <= length_of_others; j++) {
            read_entry(others[j], theirs)
            if (theirs["wrote"] == "none") continue
            for (i = 1; i <= count; i++) {
                read_entry(bases[i], ours)
                if (ours["branch"] != theirs["branch"] && !same_id(ours["id"], theirs["id"])) continue
                # Only the branch on which the named master runs has no rank.
                if (ours["saved"] == "") return is_forgotten(theirs) ? by("forgotten failover", 1) : by("running branch", 0)
                # A start from an empty copy must not cost all keys, however close the two were.
                if (bases[i - 1] ~ /[.]empty/ && theirs["saved"] - ours["saved"] >= 0 && copy_has_keys[member]) return by("empty start", 1)
                return has_more(theirs, ours)
            }
            if (copy_has_keys[member]) return by("other branch", 1)
            # Its keys were deleted on this branch, unless that began without any.
            if (theirs["branch"] !~ /[.]empty/) return by("other branch", data_set_of(theirs["branch"]) == data_set_of(line))
        }
        return by("no common start", j > ANCESTORS)
    }

    # [2] This copy is from another master than the named one, and the Sentinels know of no later failover that replaced it.
    function is_forgotten(copy) {
        if (same_id(copy["id"], replid[named]) || same_id(copy["id"], replid2[named]) || leader[me] == ordinal[named] "") return 0
        return last_epoch(copy) >= epoch[named]
    }

    # [2] May this member lose a write by copying the named master?
    function would_erase(    own) {
        read_entry(line_of(me), own)
        if (!copy_has_keys[me]) return by("no keys", 0)
        if (same_id(own["id"], replid[named])) return by("same stream", 0)
        if (same_id(own["parent"], replid[named])) return by("parent stream", wrote_from(own, own["fork"]))
        if (may_be_new(named)) return by("hidden history", !same_id(own["id"], replid2[named]))
        # A master of an earlier version has no history, and its successor knows nothing of the volumes of that version.
        if (history[named] == "" || history[named] == first_history && own["wrote"] == "") return by("no history", 0)
        return lacks(history[named], me)
    }

    # After lacks. A copy that missed more starts than a history holds cannot be compared.
    function reason_against(master) {
        if (data_set_of(history[master]) != data_set_of(copy_history[me])) return "other-data-set"
        return gsub(/,/, ",", history[master]) >= ANCESTORS && ours["branch"] != theirs["branch"] && saved[me] < ours["saved"] + 0 ? "older" : "newer"
    }

    # After lacks. May the master have deleted the keys of this copy? It may if it had keys since they parted, or began from a later copy.
    function had_keys(master,    later, entries, count, i, had) {
        later = has_offset(ours) && ours["epoch"] - last_epoch(theirs) > 0 || is_estimate(theirs) && ours["saved"] - theirs["saved"] > 0
        if (later && ours["branch"] == theirs["branch"]) return 1
        count = split(history[master], entries, ",")
        for (i = 1; i <= count; i++) {
            if (index("," line_of(me), "," branch_of(entries[i]) "@")) return had
            had += branch_of(entries[i]) !~ /[.]empty/
        }
        return 0
    }

    # [2] While a password is switched on or off, a master may refuse to tell its history. Without keys it may have begun anew.
    function may_be_new(master) { return hidden[master] && !has_keys[master] }
    function branch_of(text) { sub(/[,@].*/, "", text); return text }
    function data_set_of(text) { sub(/[.].*/, "", text); return text }
    function is_still_empty(master) { return !has_keys[master] && branch_of(history[master]) ~ /[.]empty/ }

    # Question: what is known of the writes that the master lacks? 'redisha status' shows it.
    function facts() {
        if (!would_erase() || ours["branch"] != theirs["branch"] || ours["saved"] == "") return "written=" saved[me]
        return "written=" saved[me] " since=" ours["saved"] \
            (ours["id"] == theirs["id"] && has_offset(ours) && theirs["whole"] - ours["whole"] > 0 ? " ahead=" (theirs["whole"] - ours["whole"]) : "")
    }

    # Question: the history with which Redis becomes a master on the copy in this member's offer.
    function branch(    name, entries, count, i, text) {
        name = (copy_has_keys[me] ? "" : "empty-") substr(random, 1, 8)
        if (saved[me] <= DAMAGED) return substr(random, length(random) - 7) "." name
        # [2] A member of 1.2.0 with a better copy may take it for an older one. Without a base to compare it with, it keeps it.
        count = of_1_2[best_copy()] ? 0 : split(line_of(me), entries, ",")
        text = data_set_of(copy_history[me]) "." name
        for (i = 1; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
        return text
    }
  start.awk: |
    # Question: in which role does Redis start?
    function start(    action) {
        if (runs(me) || state[me] == "loading") return "running"
        if (by_hand) return "master"
        # [5] The guard of a master sees no tie, since it asks only its own Sentinel.
        if (named == "" && split_vote && other_masters && voters == members && lasted("wait majority", patience)) return "failover"
        # [1] A minority may be cut off from a master.
        if (named == "" && !all_wait_in_a_tie()) return "wait majority"
        if (replaced[named]) return "wait failover"
        if (state[named] == "master") return start_as_replica()
        # [1] That Redis may be a master.
        if (unknown != "") return "wait " unknown
        # [2] The old server is copied only if no member has data of its own.
        if (joins[me] && running == joining && !copies) return count_of(joins) == members ? "join " named : "wait join"
        best = best_copy()
        action = running ? start_beside_others() : start_first()
        if (action != "master") return action
        # [1] Of two members that claim and then look again, at least one sees the other.
        if (count_of(claims) > claims[me] + 0) return "wait claim"
        return claims[me] ? "master" : "claim"
    }

    # [5] Only a failover ends a split vote, and that needs a Redis that runs. No member is missing, so none can be a master.
    function all_wait_in_a_tie() { return split_vote && copies == members && !running && !failovers }

    function start_as_replica(    member) {
        # [5] Or there would always be one that runs and is promoted.
        if (displaced[me] && is_still_empty(named)) return "wait failover"
        if (!would_erase()) return "replica " named "" (has_keys[named] || copy_has_keys[me] ? " keys" : "")
        # [2] This copy takes the place of the master only if no key is lost by that, and no deleted one returns.
        if (!is_still_empty(named) || had_keys(named) || lasted("displace", patience)) return "set-aside " reason_against(named)
        if (unknown != "") return "wait " unknown
        for (member in state) if (has_keys[member]) return "set-aside " reason_against(named)
        return "displace"
    }

    # Those that run have in memory what this member may not have on its disk, so one of them becomes the master if it can.
    function start_beside_others() {
        if (named != me || failovers || outvoted && !split_vote) return "wait failover"
        # [1]
        if (other_masters) return "failover"
        # [2]
        if (best != me) return "failover"
        # [5] None of them has copied anything since its start.
        if (!synced && saved[me] > DAMAGED) return "master"
        # [5] The Sentinels promote none of them.
        return was_master[me] && lasted("failover", patience) ? "master" : "failover"
    }

    function start_first() {
        # [2] A member that is there is heard first.
        if (refusing != "") return "wait refusing " refusing
        if (undeclared || rank[me] == "" && !joins[me]) return "wait offer"
        if (saved[best] == DAMAGED) return "wait damaged " best
        if (!saved[best] && restores == "true") return "wait restore"
        # [5] Version 1.2.0 orders some copies otherwise, so that member may be waiting for one of this version.
        if (of_1_2[best] && lasted("wait newest " best, 2 * patience) && saved[me] > DAMAGED && best_copy("without 1.2") == me) return "master"
        if (best != me) return "wait newest " best
        if (copies == members) return "master"
        # No failover has replaced this member, or the majority would know.
        if (named == me && saved[me]) return "master"
        # [5] A newer copy that comes later is set aside, or displaces this one if it is empty.
        return lasted("wait missing", patience) ? "master" : "wait missing"
    }

    # A member of ro_replicas gives way to one whose copy is as good.
    function best_copy(without_1_2,    member, first, eligible) {
        for (member in rank) {
            if (rank[member] == "" || without_1_2 && of_1_2[member]) continue
            if (first == "" || is_newer(member, first)) first = member
            if (!is_read_only(member) && (eligible == "" || is_newer(member, eligible))) eligible = member
        }
        if (eligible != "" && !earlier_guards) return saved[eligible] <= DAMAGED && saved[first] || lacks_more(eligible, first) ? first : eligible
        if (eligible == "" || copy_has_keys[first] && branch_of(copy_history[first]) != branch_of(copy_history[eligible])) return first
        return copy_epoch[eligible] == copy_epoch[first] && in_sync_until[eligible] >= saved[first] ? eligible : first
    }

    function lacks_more(one, other,    member) {
        for (member in copy_epoch) if (lacks(line_of(one), member) && (member == other || !lacks(line_of(other), member))) return 1
        return 0
    }

    # Of equal copies, as in a new release, that of the named member is the best.
    function is_newer(one, other) {
        if (is_displaced(one) != is_displaced(other)) return by("found empty", is_displaced(other))
        if (is_outrun(one) != is_outrun(other)) return is_outrun(other)
        if (copy_epoch[one] != copy_epoch[other]) return by("last failover heard", copy_epoch[one] > copy_epoch[other])
        if (was_master[one] != was_master[other]) return by("last master", was_master[one])
        if (saved[one] != saved[other]) return by("later files", saved[one] > saved[other])
        return by("equal", one == named || other != named && one < other)
    }

    function is_outrun(member,    other) {
        # [5] Guards of earlier versions go by the rank alone, and two that disagree would wait for each other.
        if (earlier_guards) return 0
        if (saved[member] <= DAMAGED) return by("no sound files", 1)
        for (other in copy_epoch) if (other != member && saved[other] > DAMAGED && outruns(other, member)) return 1
        return 0
    }

    # [2] One copy has all that the other has, and more; or each has writes of its own, and those of the first are later.
    function outruns(one, other,    first, second, further) {
        read_entry(line_of(one), first)
        read_entry(line_of(other), second)
        if (same_id(second["id"], first["id"])) further = first["whole"] - second["whole"] > (second["whole"] == "" ? 0 : NOISE)
        if (same_id(second["id"], first["parent"])) further = first["whole"] - second["whole"] > 0
        # What is certainly there goes before what may be.
        if (further && is_estimate(second) && lacks(line_of(other), one)) return 1
        if (lacks(line_of(one), other) && !is_later(one, other, first)) return 0
        return further ? by("further in the stream", 1) : lacks(line_of(other), one)
    }

    # Branches count their failovers apart, and a full copy without a record has none. Only the time tells which was in service last.
    function is_later(one, other, copy) {
        if (data_set_of(copy_history[one]) != data_set_of(copy_history[other]) || saved[one] - saved[other] <= CLOSE) return 0
        return branch_of(copy_history[one]) != branch_of(copy_history[other]) || copy["epoch"] == "" && has_offset(copy)
    }

    # [2] Its Redis was found empty, whatever its files say, or it has copied one that was.
    function is_displaced(member) { return displaced[member] || count_of(displaced) && !copy_has_keys[member] }

    # Question: what the last action rests on, as a line for the log.
    function why(    member, text) {
        text = "Decided '" last "'. The Sentinels name " (named == "" ? "no master" : named " (" state[named] ")") "."
        if (last ~ /^(replica|set-aside|displace)/) return text " The copy of " shown(me) (would_erase() ? " may have" : " has no") " writes that the master lacks (" deciding_case ")."
        if (by_hand || !copies || last !~ /^(master|wait (newest|missing))/) return text
        text = text " The best copy is that of " shown(best = best_copy())
        for (member in copy_epoch) if (member != best) text = text "; it beats " shown(member) " (" (is_newer(best, member) ? deciding_case : "ro_replicas") ")"
        return text "."
    }

    function shown(member) { return member " [" rank[member] "@" position[member] "]" }

    # Question: have the members that join come as far as the old server?
    function copied(    member) {
        for (member in joins) if (joins[member] && runs(member) && (replid[member] != goal["replid"] || offset[member] < goal["offset"] + 0)) return "no"
        return joining >= goal["replicas"] + 0 ? "yes" : "no"
    }
  repair.awk: |
    # Question: is this Redis in its place, judged by its own Sentinel alone?
    function check() {
        if (state[me] == "absent") return "start"
        if (state[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
        if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
        return "repair"
    }

    # Question: what does a Redis need that is not in its place?
    function repair() {
        # A failover does not end before the replicas have reached the new master.
        if (when_refused() != "") return when_refused()
        # [1] The Sentinels go first.
        if (failovers) return "wait failover"
        if (split_vote && runs(me) && is_in_the_way()) return make_way()
        # [5] Only a newer failover ends a split vote.
        if (split_vote) return lasted("wait split", 10) ? (is_lone_master() && voters == members ? "replace " vote[me] " or-announce" : "failover") : "wait split"
        if (named == "") return "wait majority"
        if (claims[named] && state[named] != "master") return "wait claim"
        if (!runs(me)) return "wait " state[me] " " me
        if (is_left_behind() && has_nothing_more()) return "follow " named
        # The members answer at different moments, so a replica can seem to be ahead once.
        if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, 5)) return "wait sync " named
        if (state[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)
        # [1] That Redis may be a master.
        if (is_unknown(named)) return "wait " state[named] " " named
        if (named == me && may_promote_itself(me)) return confirmed("promote")
        # [1] It may be cut off from this member alone.
        if (state[named] == "silent" && down[named] < majority) return "wait silent " named
        if (is_in_the_way()) return make_way()
        # [2] What it has in memory may be older than its disk.
        if (never_linked[me] && (gated[me] || !has_keys[me])) return confirmed("replace " named " by-another")
        # [5] Sentinel remembers the priority 0 that a master had as a replica, and would never name it.
        if (is_lone_master()) return confirmed("replace " named " or-announce")
        # [5] Sentinels that name a stranger may know no member that they could promote.
        if (state[named] == "" && state[me] == "master" && !other_masters && unknown == "") return confirmed("replace " named " or-announce")
        # [5] Sentinel promotes no replica that was without a master for too long. The one with most data then has to go ahead.
        return confirmed("replace " named "" (furthest == me && priority[me] && !other_masters && unknown == "" ? " or-promote" : ""))
    }

    function is_lone_master() { return state[me] == "master" && running == 1 && unknown == "" }
    function may_promote_itself(member) { return state[member] == "replica" && !never_linked[member] && (has_copied(member) || !synced) }

    # No running member can be promoted, and this one never will.
    function is_in_the_way(    member, eligible_waits) {
        for (member in state) {
            if (state[member] == "master" || priority[member] || joins[member]) return 0
            eligible_waits += rank[member] != "" && !is_read_only(member)
        }
        if (never_linked[me] && gated[me]) return 1
        return is_read_only(me) ? eligible_waits : !has_keys[me]
    }

    # [5] The others wait for a failover that cannot come. Without a running Redis, the best copy starts.
    function make_way() { return lasted("wait promotion", never_linked[me] && gated[me] ? 3 : 2 * patience) ? "restart promotion" : "wait promotion" }

    # This replica missed a change of master. Nobody disputes the new one.
    function is_left_behind() {
        if (state[me] != "replica" || state[follows[me]] == "" || follows[me] == named) return 0
        return state[named] == "master" && other_masters == 1 && votes[named] == voters
    }

    # The master has all that this replica has: it is further, or the replica gets its data through another replica.
    function has_nothing_more() {
        return offset[named] >= offset[me] || linked[me] && linked[follows[me]] && follows[follows[me]] == named
    }

    function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }

    # [1] A named member that can promote itself goes first. A failover at the same time would make two masters.
    function confirmations() { return named != me && may_promote_itself(named) && !other_masters && state[me] == "replica" ? 6 : 2 }
  election.awk: |
    # Question: the Sentinels have begun to replace this master, and its writes are paused. May it go on?
    function election() {
        if (state[me] == "replica" || state[me] == "absent") return "resume"
        # [5] Sentinels that return from a power cut name a member that has not started. It must find this one still a master.
        if (state[named] == "absent") return "resume"
        # [1] The rest: a write that is taken now may never reach the successor.
        if (named != "" && named != me && epoch[named] == newest) return replaced[named] ? "hold" : "follow " named
        if (replaced[me] || outvoted) return "hold"
        # The leader may be the Sentinel that does not answer.
        return other_masters && voters < members ? "hold" : "resume"
    }

    # Question: the master has been down for seconds. Should the Sentinel of this member begin another election?
    function stuck(    member) {
        if (named != "" && !down[named]) return "over"
        if (down[named] < majority || votes[named] < voters || !finds_down[me]) return "wait"
        # [1] A Sentinel has won, and is at work.
        if (failovers > candidates) return "wait"
        # [5] Only one begins, or the vote is split again.
        for (member in vote) if (finds_down[member] && member != named && member < me) return "wait"
        return named == me ? "wait" : "elect"
    }
  stop.awk: |
    # Question: this master is to hand over, and still takes writes. Have the successor, and the replicas that it will need, reached the goal?
    function caught_up(    member, ready, coming) {
        if (state[me] != "master") return "yes"
        for (member in state) {
            if (linked[member] && follows[member] == me) {
                if (offset[member] < goal["offset"] + 0) return "no"
                ready++
            } else {
                coming += state[member] ~ /^(replica|busy|loading)$/
            }
        }
        return coming && ready <= goal["replicas"] + 0 ? "no" : "yes"
    }

    # Question: this master is to hand over. Which replica can take over without an election?
    function successor(    member, chosen) {
        # [1] Only if nothing else is going on.
        if (state[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
        if (failovers || down[me] || other_masters) return "none"
        for (member in state) {
            if (!linked[member] || follows[member] != me || !priority[member] || vote[member] == "") continue
            if (chosen == "" || turn(member) < turn(chosen)) chosen = member
        }
        return chosen == "" ? "none" : "promote " chosen "" (closed[me] && !gated[chosen] ? " open" : "")
    }

    # The lowest replica-priority first. Then 2, 1, 0: an update replaces pods in this order. Higher ones may be scaled away.
    # [2] One that cannot write its data to the disk is the last choice, and one that is writing it the last of its priority.
    function turn(member) {
        return (unsaved[member] == "yes") * 1e13 + priority[member] * 1000 + (unsaved[member] == "maybe") * 500 + \
            (ordinal[member] < 3 ? 2 - ordinal[member] : ordinal[member])
    }

    # Question: this member has handed over and has told the Sentinels. Do they agree?
    function told() {
        if (named != "" && named != me) return "done " named
        # [5] None has accepted the message.
        return named == me && votes[me] == voters && !failovers ? "failover" : "wait"
    }

    # Question: this member has handed over. Does the successor still need it for min-replicas-to-write?
    function leave(    member, following, coming) {
        if (!linked[me]) return "go"
        for (member in state) {
            if (member == me) continue
            following += linked[member] && follows[member] == follows[me]
            coming += state[member] == "replica" || state[member] == "busy"
        }
        return following < goal["replicas"] + 0 && coming >= goal["replicas"] + 0 ? "stay" : "go"
    }

    # Question: this master hands over through the Sentinels, and its writes are paused. What comes next?
    function stop(    action, member, equal) {
        action = election()
        if (action != "resume" || state[me] == "replica" || state[me] == "absent") return action
        if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
        if (state[me] != "master" || named != me) return "hold"
        # Sentinel may choose any replica, so each must have all writes.
        for (member in state) {
            if (linked[member] && offset[member] < offset[me]) return "wait"
            equal += linked[member]
        }
        return equal ? "failover" : "wait"
    }
  position.awk: |
    # Where the files of a member stand in the replication stream, from what they show and from their record (record.awk).

    BEGIN { RANK = "heard master saved"; POSITION = "epoch id whole wrote parent fork"; UNKNOWN = ":::::" }
    # In a rank, the time of damaged files; that of no files is lower. In a position, the end of files that are shorter than their record says.
    BEGIN { DAMAGED = 1; LOST_END = "0" }

    # Question: the offer for these files and this record.
    function describe(    at, until, before, was) {
        # On a new volume, Redis writes empty files before it has copied anything.
        if (files["saved"] == "" || is_new_volume() && files["keys"] == "no" && !(is_dump() && files["history"] != "" && is_copied())) {
            return "rank=0:0:0 at=" UNKNOWN " keys=no"
        }
        until = higher(files["synced"] + interval, is_new_volume() || record["marks"] != "" ? files["saved"] + 0 : 0)
        gsub("/", " ", record["before"])
        read_fields(record["before"], before)
        read_marks()
        if (record["marks"] == "") {
            # The files are new, of an earlier version, or somebody has put them here.
            at = is_new_volume() ? position_after_record() : files["epoch"] ":" short_id(files["repl-id"]) "::::"
        } else if (is_as_before(before["files"]) || is_cut()) {
            name_parts(before["rank"] "@" before["at"], RANK " " POSITION, was)
            at = was["epoch"] ":" was["id"] ":" (is_cut() ? LOST_END : was["whole"]) ":" was["wrote"] ":" was["parent"] ":" was["fork"]
            until = before["until"] + 0; files["saved"] = was["saved"]; files["history"] = before["history"]
        } else {
            at = record["run"] == "" ? position_after_record() : is_dump() ? position_of_dump() : position_of_appended()
            files["history"] = record["loads"] == "" || is_copied() ? record["history"] : before["history"]
        }
        # What a member of an earlier version wrote long after it had lost its master is not new.
        return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at " leader=" files["leader"] \
            " history=" (files["history"] == "" ? first_history : files["history"]) " keys=" files["keys"] " files=" fingerprint()
    }

    # It stays the same when files are copied, and when a dump is saved again at the same place of its stream.
    function fingerprint() {
        if (!is_dump()) return "aof:" files["base"] ":" files["size"]
        if (short_id(files["repl-id"]) != "") return "dump:" short_id(files["repl-id"]) ":" files["repl-offset"]
        return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
    }

    # [2] A replica that has not reached its master may save what it has loaded, or write it as append-only files. That makes it no newer.
    function is_as_before(earlier) {
        if (earlier == fingerprint()) return 1
        if (record["loads"] != "files" || is_copied()) return 0
        return is_dump() ? is_dump_after_record() : files["base"] - record["base"] == 1
    }

    # [2] Redis has not run with these files, and somebody has cut off their damaged end.
    function is_cut() { return record["run"] == "" && !is_dump() && !is_copied() && files["base"] == record["base"] && files["size"] - mark["size"] < 0 }
    function is_new_volume() { return files["synced"] == 0 }
    function is_dump() { return files["kind"] == "dump" }
    function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
    function has_first_base() { return files["base"] == 1 }

    # Has a full copy replaced the files since their record? It arrives as a dump, and append-only files then get a new base.
    function is_copied() {
        if (short_id(files["repl-id"]) == "" || !is_dump_after_record()) return 0
        if (is_dump()) return 1
        return files["base"] == "" ? files["saved"] - files["ctime"] >= 0 : files["base"] - record["base"] > 0 && !has_first_base()
    }

    # What files tell by themselves. A dump that is later than append-only files may be the next full copy.
    function position_after_record(    id, whole) {
        if (!is_copied() || !is_dump() && files["ctime"] - files["saved"] > 0) return UNKNOWN
        id = short_id(files["repl-id"])
        whole = not_lost(files["repl-offset"])
        return recorded_epoch(id) ":" id ":" (is_dump() ? whole ":" (whole - 1) : ":") "::"
    }

    function position_of_dump(    id, past) {
        id = short_id(files["repl-id"])
        if (id != record["id"]) {
            past = match(record["past"], "(^|,)" id ":[0-9]*,") ? substr(record["past"], RSTART, RLENGTH) : ""
            if (past == "" && files["saved"] - files["synced"] >= 0) return position_after_record()
            gsub(/.*:|,/, "", past)
            record["epoch"] = past; record["id"] = id; record["parent"] = record["fork"] = ""
        } else if (files["ctime"] - files["synced"] > LATE) {
            record["wrote"] = files["repl-offset"]
        } else if (files["repl-offset"] - mark["offset"] > 0) {
            # [2] A dump does not tell a write from the messages of Sentinels.
            record["wrote"] = mark["third_offset"]
        }
        if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
        return position_at(not_lost(files["repl-offset"]))
    }

    # Each byte that was appended after a mark was a byte of the stream.
    function position_of_appended(    rewrites, grown) {
        if (mark["size"] == "") return position_after_record()
        rewrites = files["base"] - record["base"]
        grown = rewrites ? 0 : files["size"] - mark["size"]
        if ((rewrites > 0 || grown > 0) && (record["heard"] != "yes" || files["saved"] - files["synced"] > LATE)) {
            return rewrites ? position_after_record() : position_between(mark["offset"] + grown)
        }
        # Deletions alone are taken for keys that have expired.
        if (rewrites > 0 || grown - files["deletions"] > 0) record["wrote"] = mark["third_offset"]
        if (rewrites >= 0 && grown >= 0) return position_at(not_lost(mark["offset"] + grown))
        # [2] A master whose files have lost their end does not have all that its replicas have.
        files["master"] = 0
        if (rewrites || mark["third_size"] - files["size"] > 0) return position_at(LOST_END)
        if (mark["second_size"] - files["size"] > 0) return position_at(not_lost(mark["third_offset"] + files["size"] - mark["third_size"]))
        return position_at(not_lost(mark["second_offset"] + files["size"] - mark["second_size"]))
    }

    # [2] The files grew without a record, or were copied without their times. A later dump, or the time, tells how far they go at most.
    function position_between(least,    most) {
        if (record["heard"] == "yes") most = least + NOISE * (files["saved"] - files["synced"])
        if (short_id(files["repl-id"]) == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
        if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
        return record["epoch"] ":" record["id"] ":" least ":" most ":" record["parent"] ":" not_lost(record["fork"])
    }

    # Redis counts no offsets until it has a replica, and its stream has no id until then.
    function position_at(whole,    wrote) {
        wrote = record["wrote"] == "none" || whole == LOST_END ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
        return record["epoch"] ":" record["id"] ":" (record["id"] == "" ? "" : whole) ":" wrote ":" record["parent"] ":" not_lost(record["fork"])
    }

    # The offset at which a stream begins would read as LOST_END.
    function not_lost(place) { return higher(place + 0, LOST_END + 1) }
  record.awk: |
    # The record of where a member stands in the replication stream; docs/copies.md explains its fields. Each second, a sample of INFO
    # (samples.awk) and the last record make the next one. The first is written before Redis starts, and has no run.

    # Sentinels' messages add less than NOISE bytes a second to the offset. A record describes files that changed at most LATE seconds after it.
    BEGIN { NOISE = 4096; LATE = 3; CONVFMT = OFMT = "%.0f" }

    function short_id(id) { return id ~ /^0*$/ ? "" : substr(id, 1, 8) }
    function same_id(one, other) { return short_id(one) != "" && short_id(one) == short_id(other) }
    function lower(one, other) { return one < other ? one : other }
    function higher(one, other) { return one > other ? one : other }

    # Fills f with the words KEY=VALUE of a line.
    function read_fields(line, f,    words, count, i, at) {
        count = split(line, words, " ")
        for (i = 1; i <= count; i++) {
            at = index(words[i], "=")
            f[substr(words[i], 1, at - 1)] = substr(words[i], at + 1)
        }
    }

    # Fills f with the parts of a text, under these names.
    function name_parts(text, names, f,    parts, keys, i) {
        split(text, parts, /[@:,]/)
        for (i = split(names, keys, " "); i > 0; i--) f[keys[i]] = parts[i] ""
    }

    function read_marks() { name_parts(record["marks"], "offset size second_offset second_size third_offset third_size", mark) }

    # Question: the record that follows from the last one and a sample; 'none' if the sample tells nothing.
    function next_record(    continued, steady, gapless, whole, writes) {
        continued = sample["run"] == record["run"] && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
        steady = continued && sample["uptime"] - record["uptime"] < LATE
        gapless = steady && record["heard"] == "yes"
        if (sample["link"] != "up" && (sample["size"] == "" || sample["id"] == "" && !continued)) return "none"
        # [4] A rewrite leaves the files whole only if they were so before it.
        whole = sample["disk"] == "whole" || sample["disk"] == "rewriting" && steady && record["whole"] == "yes"
        read_marks()
        writes = has_written(continued, gapless)
        # What arrives after a gap may have been written at any time.
        if (!gapless) mark["offset"] = mark["second_offset"] = mark["third_offset"] = higher(sample["offset"] - 1, sample["fork"] + 0)
        if (!gapless || !has_same_files()) mark["size"] = mark["second_size"] = sample["size"]
        # A write counts from the oldest mark, since members neither sample nor fail at the same moment.
        return "whole=" (whole ? "yes" : "no") " epoch=" (sample["epoch"] == "" ? recorded_epoch(sample["id"]) : sample["epoch"]) " id=" sample["id"] \
            " wrote=" (writes ? mark["third_offset"] : record["wrote"]) " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
            " marks=" sample["offset"] ":" sample["size"] "," mark["offset"] ":" mark["size"] "," mark["second_offset"] ":" mark["second_size"] \
            " run=" sample["run"] " uptime=" sample["uptime"] " heard=" (sample["link"] == "up" ? "yes" : "no") " changes=" sample["changes"] \
            " saves=" sample["saves"] " history=" sample["history"] (sample["size"] == "" ? " before=" record["before"] " past=" past_streams() : "")
    }

    # The record knows the failover of its own stream only. The first record has that of the master that it is about to copy.
    function recorded_epoch(id) { return record["id"] == "" || record["id"] == id ? record["epoch"] : "" }

    # A dump may be many failovers old.
    function past_streams() {
        if (record["id"] == sample["id"] || record["run"] == "") return record["past"]
        return record["id"] ":" record["epoch"] "," substr(record["past"], 1, 200)
    }

    function has_same_files() { return record["base"] == sample["base"] && record["whole"] != "no" && sample["disk"] != "behind" }

    # A full copy counts as a write. A key that expires makes the files of a master grow, but Redis counts no change for it.
    function has_written(continued, gapless,    changed, has_saved) {
        if (record["history"] != sample["history"] || !continued && (record["run"] != "" || record["loads"] != "")) return 1
        changed = sample["changes"] - record["changes"] != 0
        has_saved = sample["saves"] != record["saves"]
        if (sample["size"] != "" && has_same_files()) return sample["size"] - mark["size"] > 0 && (changed || has_saved)
        return changed || continued && (has_saved || !gapless && sample["link"] == "up")
    }
  follow.awk: |
    # How a replica follows its master. While its gate is closed (gate.sh), Redis refuses a master of another branch.

    # Question: this member starts as a replica of the named master. With which history and gate, what does Redis load, and in which epoch?
    function follow(    own, text) {
        read_entry(line_of(me), own)
        text = history[named]
        # Beside a master of an earlier version, all members of this one must get the same history.
        if (text == "") text = own["wrote"] == "" ? first_history : copy_history[me]
        return text " " (gated[named] ? "closed" : "open") " " what_to_load(own) " " epoch[named]
    }

    # Only a dump tells Redis where it stood in the stream. Whatever else it loads is dropped for a full copy.
    function what_to_load(own,    end) {
        if (!copy_has_keys[me]) return "files"
        # [5] The master has all that files have with which Redis does not start.
        if (files["base"] == "" || files["gated"] != "yes") return files["starts"] + 0 >= 3 ? "damaged" : "files"
        end = files["repl-offset"] + 1
        # The dump may be why the last start failed.
        if (files["starts"] + 0 || end <= own["wrote"] + 0 || end < backlog_from[named]) return "nothing"
        return same_id(files["repl-id"], replid[named]) || same_id(files["repl-id"], replid2[named]) ? "dump" : "nothing"
    }

    # What a replica needs whose master refuses its login; nothing if that is not so.
    function when_refused() {
        if (!closed[me] || linked[me] || follows[me] != named || state[named] != "master") return ""
        # [2] Copies are compared only at a start.
        if (history[named] != "" && branch_of(history[named]) != branch_of(history[me])) return "restart history"
        if (may_be_new(named) && has_keys[me]) return "restart history"
        return gated[named] ? "" : "open"
    }

    # Question: this member is healthy, and its gate is not closed.
    function settle(    master) {
        master = state[me] == "master" ? me : follows[me]
        if (master != me && (!linked[me] || state[master] != "master" || replid[master] != replid[me])) return "stay"
        if (history[master] != "" && history[master] != history[me]) return "adopt " history[master]
        return gated[me] && gated[master] ? "close" : "stay"
    }
  room.awk: |
    # Question: which of the copies that are set aside is deleted next? They are listed from the newest to the oldest.
    function tidy(    i, f, kind, newer, expired, harmless, chosen, spared) {
        for (i = 1; i <= asides; i++) {
            read_fields(aside[i], f)
            kind = f["kind"]
            harmless = kind ~ /^(stale|older|restored):/
            if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for 30 days"
            expired[kind] = f["days"] + 0 >= 30
            # Earlier versions promised their copies those 30 days. [2] The newest copy of a kind may be the last of its data.
            if (f["bounded"] == "yes" && newer[kind] >= 3) return "delete " f["path"] " there are three newer copies of its kind"
            if (f["bounded"] == "yes" && f["free"] != "" && f["free"] - f["size"] < 0 && (harmless || newer[kind] && !spared)) {
                chosen = f["path"]
                spared = harmless
            }
            newer[kind]++
        }
        return chosen == "" ? "keep" : "delete " chosen " Redis needs the room"
    }
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-member
  namespace: shop
  labels:
    app: redis-ha
    heritage: redisha
    release: redis-ha
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: redis-ha
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  init.sh: |
    #!/bin/sh
    # Prepares a member: checks what it needs, copies the scripts, and writes sentinel.conf with the master that it knew last.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    if [ "${0%/*}" != /data/conf/scripts ]; then
        . /readonly-config/ground.sh
        require_programs
        require_volume
        rm -rf /data/conf/scripts /data/conf/scripts.* /data/earlier-scripts*
    fi
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh ground.sh observe.sh upkeep.sh access.sh; do . "$SCRIPTS/$part"; done
    require_own_name
    require_logins

    if follows_secrets; then
        . "$SCRIPTS/secrets.sh"
        prepare_secrets
    fi

    # is_refused SURVEY: whether a member refuses the login of this pod.
    is_refused() {
        local peer
        {
            for peer in $(echo "$1" | pick member state=refusing); do (exec_redis "$peer" ping) || true; done
            for peer in $(echo "$1" | pick member locked); do (exec_sentinel "$peer" ping) || true; done
        } 2>&1 </dev/null | grep -qE 'WRONGPASS|NOAUTH'
    }

    # await_admission: prints a survey. A new pod has a changed Secret or ConfigMap before the others do. If it started now, its
    # Sentinel would take them for dead.
    await_admission() {
        local seen end told=false
        end=$(($(date +%s) + 12 * PATIENCE))
        while :; do
            seen=$(survey)
            if follows_secrets; then prepare_secrets "$(echo "$seen" | grep -E '^(vote|locked) ' | pick member)" >&2 || exit; fi
            require_logins "$(echo "$seen" | grep -E '^locked | state=refusing' | pick member)"
            if ! is_refused "$seen" || [ "$(date +%s)" -ge "$end" ]; then break; fi
            if ! $told; then echo "A member refuses the login of this pod. Waiting until it sees the same Secret and ConfigMap." >&2; fi
            told=true
            sleep 2
        done
        case $seen in *state=refusing* | *'locked '*) survey ;; *) echo "$seen" ;; esac
    }

    for file in redis.conf ready stopped waiting addresses moved starts damaged history gate unsynced live-settings ../no-restore; do
        rm -f "/data/conf/$file"
    done
    ADDRESS=$(await_address "$OWN")
    echo "$OWN $ADDRESS" >/data/conf/addresses
    note_addresses first_address
    require_own_addresses

    # Who runs already knows best; after that the volume, and in a new release the first member begins.
    epoch=0
    seen=$(await_admission)
    master=$(last_address "$(member_at "$(echo "$seen" | agreed)")")
    if [ -s /data/last-master ]; then
        read -r epoch name </data/last-master
        if [ -z "$master" ]; then master=$(last_address "${name%%.*}$DOMAIN"); fi
        # That member was scaled away. Another master under the same number would tie with it when it returns, and under the next
        # number with a master that has replaced it.
        if [ -z "$master" ] && ! echo "$seen" | grep -q ' state=master '; then epoch=$((epoch + 1)); fi
    fi
    if [ -z "$master" ]; then master=$(await_address "$(name_of 0)"); fi

    if echo "$seen" | grep -v ' joins=yes' | grep -qE ' state=(master|replica) '; then
        sentinel_config "$master" "$epoch" >/data/conf/sentinel.conf
        if [ "$RESTORES" = true ]; then : >/data/no-restore; fi
    else
        sentinel_config "$master" "$epoch" | without_quorum >/data/conf/sentinel.conf
    fi
    echo "$OWN ($ADDRESS) begins with $master as the master of epoch $epoch"
  ground.sh: |
    # What a member checks before anything else. Each failure would otherwise show much later, as something else.
    # shellcheck shell=sh disable=SC3043

    PROGRAMS='awk cat chmod cp cut date df env find getent grep head ln mkdir mkfifo mktemp mv readlink rm sed sha256sum sleep sort stat sync'
    PROGRAMS="$PROGRAMS tail tee timeout touch tr wc redis-cli redis-server"

    stop_pod() {
        echo "$*" >&2
        exit 1
    }

    require_programs() {
        local program missing=
        for program in $PROGRAMS; do
            if ! command -v "$program" >/dev/null; then missing="$missing $program"; fi
        done
        if [ -n "$missing" ]; then
            stop_pod "This image lacks programs that the scripts need:$missing. Set image.repository and image.tag to an image" \
                "that has them, such as the official one of Redis or Valkey."
        fi
    }

    require_volume() {
        local folder
        for folder in /data /data/conf; do
            # A full disk is no reason to stop: Redis may free some of it, and users need a running container to do so.
            if ! { mkdir -p $folder 2>/dev/null && [ -w $folder ]; }; then
                stop_pod "The user $(id -u 2>/dev/null) of this pod cannot write to $folder. The volume may ignore fsGroup, as NFS and" \
                    "CephFS often do: set persistentVolume.chown: true, or give the volume to that user."
            fi
        done
    }

    # require_own_name: with another name, this pod would find no Services, or those of another release.
    require_own_name() {
        if [ "$POD" != "$FULL_NAME-server-$INDEX" ]; then
            stop_pod "This pod is called $POD, but the release was rendered for $FULL_NAME-server-$INDEX. A name prefix or suffix" \
                "cannot work, since the names are inside the configuration: set fullnameOverride and render again."
        fi
    }

    require_own_addresses() {
        local shared
        shared=$(awk '{ names[$2] = names[$2] " " $1; if (++count[$2] == 2) twice = $2 } END { if (twice) print twice ":" names[twice] }' \
            /data/conf/addresses)
        if [ -n "$shared" ]; then
            stop_pod "Several members have the address $shared. Does each have its Service ('kubectl get service')? If so, a wildcard" \
                "in a search domain of the node answers first: remove it there, or with dnsConfig."
        fi
    }
  redis_start.sh: |
    #!/bin/sh
    # Starts Redis when the container split-brain-fix beside it has decided its role and written redis.conf.
    # Arguments are the command that starts it.
    # shellcheck source=/dev/null
    set -eu
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/redisha.sh"
    . "$SCRIPTS/data_files.sh"
    . "$SCRIPTS/set_aside.sh"
    . "$SCRIPTS/own_state.sh"

    conf=/data/conf/redis.conf
    # The first process of a container gets no signal that it does not ask for, and the pod would take its whole grace period.
    trap 'exit 0' TERM
    rm -f $conf /data/conf/ready /data/conf/rewrite.socket
    # A single failure proves nothing: the check also rejects a file that a power cut has only shortened, which Redis repairs.
    if has_started_twice; then
        check_files
        rm -f $conf
    fi
    until [ -e $conf ]; do sleep 0.2; done
    date >>/data/conf/starts
    # The ConfigMap may have changed since the guard read it.
    # shellcheck disable=SC2034
    NEXT_CONF=$conf
    prepare_files

    # Options and a file are no command. Nor is what ends with this script, the default of the container's arguments.
    case ${1:-} in -* | *.conf) set -- ;; esac
    case $* in *redis_start.sh) set -- ;; esac
    custom=true
    if [ $# = 0 ]; then
        custom=false
        set -- redis-server $conf
    fi
    # The entrypoint of the official image would load these. Redis refuses a module twice.
    if [ "$BUNDLED_MODULES" = true ]; then
        for module in /usr/local/lib/redis/modules/*.so; do
            if [ ! -e "$module" ]; then
                echo "redis.bundledModules is true, but this image has no modules in ${module%/*}." \
                    "Use the official image of Redis 8 or newer, or set it to false." >&2
                exit 1
            fi
            grep -q "^loadmodule .*/${module##*/}" $conf || set -- "$@" --loadmodule "$module"
        done
    fi
    # A command of the user's may have any setting among its arguments.
    if $custom; then exec "$@"; fi

    # Sizes that the values leave open follow from the memory limit, which may come from a LimitRange. No limit counts as 4 GB.
    limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
        awk '/^[0-9]+$/ && length($1) < 16 { megabytes = int($1 / 1048576) } END { print megabytes ? megabytes : 4096 }')
    if [ "$REPLICAS" -gt 1 ] && [ "$(next_setting maxmemory 0)$(next_setting repl-backlog-size '')" = 0 ]; then
        echo "repl-backlog-size $((limit < 16384 ? limit / 16 : 1024))mb" >>$conf
    fi
    if [ "$limit" -gt 1024 ] && ! (cd /data && config_lines $conf) | grep -qiE '^client-output-buffer-limit .*(replica|slave)'; then
        echo "client-output-buffer-limit replica $((limit / 4))mb $((limit / 16))mb 60" >>$conf
    fi
    if skips_appended && will_append; then
        if grep -qx nothing /data/conf/unsynced; then rm -f "$(path_of dump)"; fi
        set -- "$@" --appendonly no
    elif has_started_twice && holds_disabled_command; then
        (shift 2 && rewrite_appended "$@") || true
        rm -f /data/conf/rewrite.socket
    fi
    exec "$@"
  trigger-failover-if-master.sh: |
    #!/bin/sh
    # preStop of Redis: it stays until the container split-brain-fix beside it has handed over.
    # shellcheck source=/dev/null
    set -eu
    . "${0%/*}/own_copy.sh"
    . "$SCRIPTS/redisha.sh"

    end=$(($(date +%s) + HAND_OVER_SECONDS))
    until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
  own_copy.sh: |
    # A pod runs one version of the scripts for life, although its ConfigMap changes. A script that reads this file goes on in the copy.
    # shellcheck shell=sh disable=SC3043

    SCRIPTS=/data/conf/scripts

    copy_scripts() {
        local from=/readonly-config new
        # The kubelet replaces this link to change all files at once.
        if [ -L $from/..data ]; then from=$from/$(readlink $from/..data); fi
        new=$(mktemp -d $SCRIPTS.XXXXXX)
        cp "$from"/*.sh "$from"/*.awk "$new"
        # The settings belong to the configuration of the servers, which is read at each start.
        echo '. /readonly-config/settings.sh' >"$new/settings.next"
        mv -f "$new/settings.next" "$new/settings.sh"
        mv "$new" $SCRIPTS
    }

    if [ ! -d $SCRIPTS ]; then copy_scripts; fi
    if [ "${0%/*}" != $SCRIPTS ]; then exec sh "$SCRIPTS/${0##*/}" "$@"; fi
  access.sh: |
    # Keeps a pod from starting with fewer logins than its member had. Every release has this file, since forgotten values leave no
    # other trace of a password. SERVER is redis or sentinel; access.awk explains the accesses.
    # shellcheck shell=sh disable=SC2034,SC3043

    # SERVER has the line 'ACCESS', or after the user has lowered it 'ACCESS EARLIER_ACCESS TIME'.
    SAVED_LOGINS=/data/conf-logins

    # decide_access SERVER FACT...: adds what the pod and the values of this moment say.
    decide_access() {
        local server="$1"
        shift
        echo "pod=$(pod_access "$server") $(values_access "$server") $*" | awk -f "${SCRIPTS:-/readonly-config}/access.awk"
    }

    # pod_access SERVER
    pod_access() {
        if [ "$1" = redis ] && [ -n "${AUTH_USER-}" ]; then
            echo off
        elif [ "$1" = redis ] && [ -n "${AUTH-}${AUTH_FILE-}" ]; then
            echo password
        elif [ "$1" = sentinel ] && [ -n "${SENTINELAUTH-}${SENTINELAUTH_FILE-}" ]; then
            echo password
        else
            echo open
        fi
    }

    # values_access SERVER: the facts 'values' and 'written'. After a rollback to an earlier version, the ConfigMap has neither.
    values_access() {
        awk -F= -v key="$1_access" '
            tolower($1) == key { access = $2 }
            tolower($1) == key "_written" { written = $2 }
            END { print "values=" (access ? access : "unknown"), "written=" (written ? written : "false") }' /readonly-config/settings.sh
    }

    # volume_access SERVER: earlier versions and DandyDeveloper's chart kept no record, but left a configuration or hashes.
    volume_access() {
        local access
        if [ -s "$SAVED_LOGINS/$1" ]; then
            read -r access _ <"$SAVED_LOGINS/$1"
            echo "$access"
        elif [ "$1" = redis ] && grep -qsE '^user default (.* )?off( |$)' /data/conf/redis.conf; then
            echo off
        elif grep -qsE "^requirepass +[\"']?[^\"' ]" "/data/conf/$1.conf" || has_saved_hash "$1"; then
            echo password
        else
            echo unknown
        fi
    }

    # has_saved_hash SERVER: a member with a password writes that file every 5 minutes. One with only TLS left it behind.
    has_saved_hash() {
        grep -qs "^$1 .* current$" $SAVED_LOGINS/accepted &&
            [ "$(stat -c %Y /data/in-sync 2>/dev/null || echo 0)" -lt $(($(stat -c %Y $SAVED_LOGINS/accepted) + 900)) ]
    }

    # save_access SERVER LINE: a full volume must not stop a member.
    save_access() {
        local file="$SAVED_LOGINS/$1"
        if [ "$2" != "$(cat "$file" 2>/dev/null)" ]; then
            { mkdir -p $SAVED_LOGINS && echo "$2" >"$file.new" && sync "$file.new" && mv "$file.new" "$file"; } 2>/dev/null || true
        fi
    }

    # ask_as SERVER LOGIN_FILE HOST COMMAND...: 'refused', or the answer in one line.
    ask_as() {
        local server="$1" LOGIN_FILE="$2"
        shift 2
        ("exec_$server" "$@") 2>&1 </dev/null |
            awk '/WRONGPASS|NOAUTH/ { refused = 1 } NF { all = all (all ? " " : "") $0 } END { print refused ? "refused" : all }'
    }

    # peers_access SERVER PEERS: what other members demand beyond the login of this pod, or nothing. They may only be slower to see
    # a new password, so 'off' needs the proof that the same password is good for the user 'redisha'.
    peers_access() {
        local peer host
        for peer in $2; do
            host=$(host_of "$peer")
            if [ "$(ask_as "$1" '' "$host" ping)" != refused ]; then
                continue
            elif [ "$(pod_access "$1")" = open ]; then
                echo password
                return
            elif [ "$1" = redis ] && [ "$(AUTH_USER=redisha && ask_as redis /nonexistent "$host" ping)" = PONG ]; then
                echo off
                return
            fi
        done
    }

    # refuse_start SERVER HAD
    refuse_start() {
        local lost='Redis had a password' switch='auth: false'
        case $1:$2 in
            sentinel:*) lost='Sentinel had a password' switch='sentinel.auth: false' ;;
            redis:off) if [ -n "$REDIS_SECRET" ]; then lost="the user 'default' was off" switch='acl.defaultUser: true'; fi ;;
        esac
        echo "This member does not start without its login: $lost, and this pod or its values lack that. Apply the values of" \
            "the release again, and then: kubectl delete pod $POD. To give up the login, write '$switch' into them." >&2
        exit 1
    }

    # require_logins [PEERS]: ends the init container if this pod would demand less than its volume or these members did.
    require_logins() {
        local server had access password
        for password in "${AUTH-none}" "${SENTINELAUTH-none}"; do
            if ! follows_secrets && { [ -z "$password" ] || [ "$(printf %s "$password" | wc -l)" -gt 0 ]; }; then
                echo "A password in the Secret $REDIS_SECRET $SENTINEL_SECRET is empty or has a line break." \
                    "Create it again with --from-literal." >&2
                exit 1
            fi
        done
        for server in redis sentinel; do
            for had in $(volume_access $server) $(peers_access $server "${1-}"); do
                access=$(decide_access $server question=start "had=$had")
                if [ "$access" = refuse ]; then refuse_start $server "$had"; fi
            done
        done
        for server in redis sentinel; do
            had=$(volume_access $server)
            access=$(decide_access $server question=start "had=$had")
            case $had:$access in
                password:open | off:open | off:password) save_access $server "$access $had $(date +%s)" ;;
                unknown:*) ;;
                *) if [ ! -s $SAVED_LOGINS/$server ]; then save_access $server "$had"; fi ;;
            esac
        done
        if [ -z "$REDIS_SECRET$SENTINEL_SECRET" ]; then rm -f $SAVED_LOGINS/accepted; fi
    }
  access.awk: |
    # Decides what a server demands of its user 'default'. A login goes only when the user says so.
    # Each line of input is a question, as words key=value, and gets one line as its answer.
    #
    # An access is, from low to high: open (nothing), password, or off (only other users get in).
    #   pod       the access for which this pod was made
    #   had       the highest one that this member has enforced, or 'unknown'
    #   now       the one that its server has
    #   values    the one that the values ask for, or 'unknown'
    #   written   true if the user has written that out, false if it is a default
    #   open, password   what the other members say to a client with that access:
    #             granted, refused by one, needed by one for its own logins, mixed (needed and refused), or unknown
    #   overlap   runs or over
    BEGIN {
        split("open password off", NAME, " ")
        for (level in NAME) LEVEL[NAME[level]] = level + 0
        LEVEL["unknown"] = 0
    }

    function fail(problem) {
        print "access.awk: " problem ": " $0 | "cat >&2"
        exit 2
    }

    function fact(key, choices) {
        if (!(key in given) || given[key] !~ "^(" choices ")$") fail(key " must be one of " choices)
        return given[key]
    }

    function access(key) { return LEVEL[fact(key, "open|password|off|unknown")] }

    function others(level) { return fact(NAME[level], "granted|refused|needed|mixed|unknown") }

    function lower(one, other) { return one < other ? one : other }

    function is_written() { return fact("written", "true|false") == "true" && access("values") }

    # What the pod is to demand in the end. Less counts at once: the pods that replace the others will have no login for this one.
    function goal() { return is_written() ? lower(access("pod"), access("values")) : access("pod") }

    # The least that it may demand meanwhile.
    function least() { return access("had") ? lower(access("had"), goal()) : LEVEL["open"] }

    # May a pod start, and with which access? It needs both the Secrets and the configuration for it.
    function start(    possible, before) {
        possible = lower(access("pod"), access("values"))
        before = access("had") ? access("had") : access("pod")
        if (possible >= before) return NAME[possible]
        if (is_written() && possible == access("values")) return NAME[possible]
        return "refuse"
    }

    # A new pod demands no more than the others do. If its server runs already, it lowers that only for a member that needs it.
    function join(runs,    level) {
        for (level = least(); level < goal(); level++) {
            if (others(level) == "needed") return NAME[level]
            if (others(level) == "granted" && !runs) return NAME[level]
        }
        return NAME[goal()]
    }

    # The next access of a running server. With 'extend', the overlap begins again.
    function follow(    now) {
        now = access("now")
        if (now >= goal()) return NAME[goal()]
        if (now < least()) return NAME[least()]
        if (others(now) == "needed" || others(now) == "mixed") return NAME[now] " extend"
        # The first member whose overlap ends takes the others along.
        if (others(now) == "refused") return NAME[now + 1]
        if (fact("overlap", "runs|over") == "over") return NAME[now + 1]
        return NAME[now]
    }

    {
        split("", given)
        for (i = 1; i <= NF; i++) given[substr($i, 1, index($i, "=") - 1)] = substr($i, index($i, "=") + 1)
        question = fact("question", "start|goal|join|rejoin|follow")
        if (question == "start") print start()
        else if (question == "goal") print NAME[goal()]
        else if (question == "follow") print follow()
        else print join(question == "rejoin")
    }
  replace.sh: |
    # How the master's guard replaces the data with a file that replace_request.sh has received: it saves the present data, restarts
    # Redis with the file, and prevents a failover meanwhile. The replicas then copy the master. KEPT is the name of the saved data.
    # shellcheck shell=sh disable=SC3043

    # One line: KEPT, then 'requested', 'saving', 'loading', 'done RUN_ID', 'failed WHY', or 'stuck WHY' if the way back has failed too.
    REQUEST=/data/conf/restore
    # While this link to the present data exists, an interruption brings that data back. Its removal commits the restore.
    ROLLBACK=/data/restore/rollback

    # recover_restore: at the start of the guard.
    recover_restore() {
        if [ -e $ROLLBACK ] && [ "$(redis_state)" = absent ]; then
            echo "A restore was interrupted; the data from before it is used"
            put_in_place $ROLLBACK
        fi
        if [ -d /data/restore ]; then rm -f $ROLLBACK $REQUEST /data/restore/*.new; fi
        echo $$ >/data/conf/guard-pid || true
    }

    restore_if_requested() {
        local kept progress=
        if [ -e $REQUEST ]; then read -r kept progress <$REQUEST || true; fi
        if [ "$progress" != requested ]; then return 0; fi
        begin restore
        if [ $(($(date +%s) - $(stat -c %Y $REQUEST))) -ge 60 ]; then
            end_restore "$kept" "failed the guard was busy for a minute"
        else
            claim
            replace_data "$kept" || true
            withdraw_claim
        fi
    }

    # replace_data KEPT
    replace_data() {
        local differing
        differing=$(differing_setting)
        report_restore "$1" saving
        if [ "$(agreed_master)" != "$(own_address)" ]; then
            give_up "$1" "the Sentinels do not agree that $POD is the master"
        elif [ -n "$differing" ]; then
            give_up "$1" "the Redis of $POD runs with another $differing than redis.conf has, so it would not find the data after a restart"
        elif ! save_present_data "$1"; then
            give_up "$1" "$POD could not save the present data: its disk is full, or BGSAVE is disabled"
        elif [ "$(named_here)" != "$(own_address)" ] || ! stop_redis; then
            give_up "$1" "the Redis of $POD did not stop: SHUTDOWN is disabled, or a failover has begun"
        elif ! { ln "/data/restore/$1" $ROLLBACK && sync /data/restore; }; then
            give_up "$1" "$POD cannot write to its disk"
        else
            load_or_roll_back "$1" "$(find /data/restore -name "$1*.new")"
        fi
    }

    # load_or_roll_back KEPT FILE
    load_or_roll_back() {
        local problem='' outcome
        report_restore "$1" loading
        count_as_failover
        if ! start_with "$2"; then
            problem="the Redis of $POD did not start with the dump; see: kubectl logs -n $NAMESPACE $POD -c redis --previous"
        elif ! has_keys_of "$2"; then
            problem="the Redis of $POD loaded no key; see: kubectl logs -n $NAMESPACE $POD -c redis --previous"
        fi
        if [ -z "$problem" ]; then
            outcome="done $(info_field run_id)"
            # The restored dump names the offset of its own time, which would lose against any later copy.
            if ! will_append; then redis_at localhost bgsave schedule >/dev/null; fi
        elif stop_redis && start_with $ROLLBACK && has_keys_of $ROLLBACK; then
            outcome="failed $problem"
        else
            outcome="stuck $problem"
        fi
        rm $ROLLBACK
        sync /data/restore
        end_restore "$1" "$outcome"
    }

    # count_as_failover: a new number puts every copy of the restored data before those of the old. It must not overrule a real failover.
    count_as_failover() {
        local epoch seen
        epoch=$(next_epoch)
        seen=$(survey)
        if [ "$(echo "$seen" | agreed)" != "$ADDRESS" ] || echo "$seen" | grep -q '^failover '; then return 0; fi
        (tell_sentinels "$(find_senders "$seen")" "$ADDRESS" "$epoch"; wait)
        # This also makes the Sentinels write the number to their files.
        prevent_failover
        remember "$ADDRESS"
    }

    # give_up KEPT WHY: while the data is still in its place.
    give_up() {
        rm -f /data/restore/*.new
        # After a failed save Redis refuses writes until one succeeds.
        if [ "$(info_field rdb_last_bgsave_status)" = err ]; then redis_at localhost bgsave; fi
        resume_writes
        end_restore "$1" "failed $2"
    }

    # end_restore KEPT OUTCOME
    end_restore() {
        rm -f /data/restore/*.new
        report_restore "$1" "$2" || true
    }

    # report_restore KEPT PROGRESS
    report_restore() {
        echo "restore: $2"
        echo "$1 $2" >$REQUEST.$$ && mv $REQUEST.$$ $REQUEST
    }

    info_field() {
        redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
    }

    # running_setting NAME: nothing if this Redis has no such setting.
    running_setting() {
        redis_at localhost config get "$1" | sed -n "1{/^$1\$/!q;}; 2p"
    }

    # differing_setting: one that names a data file, and that the running Redis has otherwise than the next one will.
    differing_setting() {
        local setting running
        for setting in dbfilename=dump.rdb appendfilename=appendonly.aof appenddirname=appendonlydir; do
            running=$(running_setting "${setting%=*}")
            if [ -n "$running" ] && [ "$running" != "$(next_setting "${setting%=*}" "${setting#*=}")" ]; then
                echo "${setting%=*}"
                return
            fi
        done
        running=$(running_setting dir)
        if [ -n "$running" ] && [ "$running" != "$(cd /data && cd "$(next_setting dir .)" && pwd -P)" ]; then echo dir; fi
    }

    # has_keys_of FILE: whether Redis has keys, or the file is a dump whose keys have all expired.
    has_keys_of() {
        if redis_at localhost info keyspace | grep -q '^db'; then return 0; fi
        case $1 in *.aof.new) return 1 ;; esac
        redis-check-rdb "$1" | awk '/ keys read/ { known = 1; left += $2 } / already expired/ { left -= $2 } END { exit !known || left }'
    }

    # prevent_failover: each guard gives its Sentinel the quorum back when this one's claim has ended, and replaces a master that is gone.
    prevent_failover() (
        for name in $MEMBERS; do
            sentinel_at "$(host_of "$name")" sentinel set "$GROUP" quorum $((REPLICAS + 1)) >/dev/null &
        done
        wait
    )

    # save_present_data KEPT: writes wait from here on, so the dump has every acknowledged one.
    save_present_data() {
        local saving=
        if [ ! -e /data/restore/expire-from ]; then touch -d "@$(($(date +%s) - 1))" /data/restore/expire-from; fi
        while prevent_failover && pause_writes; do
            if [ -z "$saving" ]; then
                case $(LIMIT=10 redis_at localhost bgsave) in
                    *started*) saving=yes ;;
                    *'in progress'* | *'child process'*) ;;
                    *) return 1 ;;
                esac
            elif [ "$(info_field rdb_bgsave_in_progress)" = 0 ]; then
                [ "$(info_field rdb_last_bgsave_status)" = ok ] && ln "$(path_of dump)" "/data/restore/$1"
                return
            fi
            nap 0.5
        done
        return 1
    }

    stop_redis() {
        local _
        LIMIT=30 redis_at localhost shutdown nosave
        for _ in 1 2 3 4 5; do
            if [ "$(redis_state)" = absent ]; then return 0; fi
            nap 1
        done
        return 1
    }

    # put_in_place FILE: it has no record and gets the present time, so it wins a start against earlier copies.
    put_in_place() {
        local kind=dump
        case $1 in *.aof.new) kind=aof ;; esac
        forget_record "$(date +%s)"
        rm -rf "$(path_of aof-folder)" "$(path_of aof)" "$(path_of dump)" && ln "$1" "$(path_of $kind)" && touch "$1" && sync /data
    }

    # start_with FILE: fails if Redis ends while it loads. The kubelet delays a restart by up to 300 s.
    start_with() {
        local end
        put_in_place "$1" || return
        rm -f /data/conf/starts
        end=$(($(date +%s) + 400))
        while :; do
            case $(redis_state) in
                master | replica | busy) return 0 ;;
                loading | silent) ;;
                *) if [ "$(date +%s)" -ge "$end" ]; then return 1; fi ;;
            esac
            if [ ! -e /data/conf/redis.conf ]; then
                if [ -s /data/conf/starts ] || [ "$(named_here)" != "$(own_address)" ]; then return 1; fi
                configure_master
            fi
            prevent_failover
            nap 0.5
        done
    }
  replace_request.sh: |
    #!/bin/sh
    # What 'redisha restore' runs in the container of the guard. The guard does the rest (replace.sh), also if the command is killed.
    # shellcheck source=/dev/null disable=SC3043
    set -eu
    umask 077
    . "${0%/*}/own_copy.sh"
    for part in redisha.sh observe.sh data_files.sh set_aside.sh volume.sh upkeep.sh replace.sh; do . "$SCRIPTS/$part"; done

    fail() {
        echo "$1" >&2
        exit 1
    }

    require_idle() {
        if [ ! -s /data/conf/guard-pid ]; then fail "its guard is of an older version; finish the update of the release"; fi
        if grep -qsE '^[^ ]+ (requested|saving|loading)$' "$REQUEST"; then fail "another restore is running"; fi
    }

    # reads HEADER: has a server load an empty dump of this format. Valkey's checker would accept formats that its server refuses.
    reads() {
        local check tries=200
        PROBE=/data/conf/format.$$
        trap 'rm -rf "$PROBE"' EXIT
        mkdir "$PROBE"
        printf '%s\377\0\0\0\0\0\0\0\0' "$1" >"$PROBE/dump.rdb"
        check=$(running_setting rdb-version-check)
        : >"$PROBE/log"
        redis-server --dir "$PROBE" --port 0 --unixsocket socket --save '' ${check:+--rdb-version-check "$check"} >>"$PROBE/log" 2>&1 &
        while [ $tries -gt 0 ] && ! grep -qE 'DB loaded|RDB format|signature' "$PROBE/log"; do
            sleep 0.1
            tries=$((tries - 1))
        done
        kill -9 $! 2>/dev/null || true
        wait 2>/dev/null
        case $(cat "$PROBE/log") in
            *'DB loaded'*) echo yes ;;
            *'RDB format'* | *signature*) echo no ;;
            *) fail "a server that was to try the format says: $(tail -n 1 "$PROBE/log")" ;;
        esac
    }

    # submit KEPT BYTES dump|aof: the file is on standard input.
    submit() {
        local new="/data/restore/$1.new"
        if [ "$3" = aof ]; then new=/data/restore/$1.aof.new; fi
        mkdir -p /data/restore
        rm -f /data/restore/*.new
        # shellcheck disable=SC2064
        trap "rm -f '$new'" EXIT
        trap 'exit 1' HUP PIPE TERM
        head -c "$2" >"$new" || fail "the dump could not be written; the disk may be full"
        if [ "$(stat -c %s "$new")" != "$2" ]; then fail "the dump did not arrive whole"; fi
        sync "$new"
        require_idle
        report_restore "$1" requested >/dev/null
        trap - EXIT
        wake_guard "$(cat /data/conf/guard-pid)"
    }

    # settle: the guard would do this at its next check.
    settle() {
        await_record "$(named_here)" || fail "the data is not on its disk yet"
        if ! JOIN_HOST='' allow_elections && [ "$(info_field role)" != master ]; then fail "its Sentinel has not found the master yet"; fi
    }

    # place_of NAME: of a copy on this volume.
    place_of() {
        case $1 in
            before-*) echo "/data/restore/$1" ;;
            *) if [ -d "$ASIDE/$1" ]; then echo "$ASIDE/$1"; else echo "/data/damaged/${1%-damaged}"; fi ;;
        esac
    }

    # parts PLACE: what Redis would load of a copy.
    parts() {
        if appended_parts "$1" | grep .; then return 0; fi
        { find "$1" -name "$(next_setting dbfilename dump.rdb)"; find "$1" -type f ! -name data-set ! -name last-master ! -name facts; } | head -n 1
    }

    # list: 'NAME;BYTES' of each copy, and ';aof' after it unless it is a dump.
    list() {
        local place name part bytes
        for place in /data/restore/before-*.rdb "$ASIDE"/*Z-* /data/damaged/*Z; do
            if [ ! -e "$place" ]; then continue; fi
            name=${place##*/}
            case $name in *Z) name=$name-damaged ;; esac
            bytes=$(parts "$place" | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "%.0f", sum }')
            if [ -n "$(appended_parts "$place")" ]; then echo "$name;$bytes;aof"; elif [ "$bytes" != 0 ]; then echo "$name;$bytes"; fi
        done
    }

    # print_copy NAME: redisha checks a dump itself.
    print_copy() {
        local place part
        place=$(place_of "$1")
        case $1 in
            *-damaged)
                appended_parts "$place" | while IFS= read -r part; do
                    redis-check-aof "$part" >/dev/null 2>&1 ||
                        fail "$part is damaged. Save it, then cut it at the damage with 'redis-check-aof --fix', and restore it again"
                done
                ;;
        esac
        parts "$place" | while IFS= read -r part; do cat "$part"; done
    }

    # mark_restored NAME: prints where the copy is now. Under this name it raises no alert.
    mark_restored() {
        local place
        place=$(place_of "$1")
        case $1 in
            *-newer | *-other-data-set)
                mv "$place" "${place%Z-*}Z-restored"
                place=${place%Z-*}Z-restored
                ;;
        esac
        echo "$place"
    }

    case $1 in
        free-kib) df -Pk /data | awk 'END { print $(NF - 2) }' ;;
        appends) if will_append; then echo yes; else echo no; fi ;;
        reads) require_idle; reads "$2" ;;
        submit) require_idle; submit "$2" "$3" "${4:-dump}" ;;
        progress) if [ -e "$REQUEST" ]; then cat "$REQUEST"; fi ;;
        settle) settle ;;
        list) list ;;
        cat) print_copy "$2" ;;
        restored) mark_restored "$2" ;;
        *) fail "there is no request '$1'" ;;
    esac
