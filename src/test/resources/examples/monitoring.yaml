---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-health-configmap
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=observability
    FULL_NAME=metrics-redis-ha
    STATEFUL_SET=metrics-redis-ha-server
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
    REDIS_SECRET=metrics-redis-ha
    SENTINEL_SECRET=
    REDIS_ACCESS=password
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
  connect.sh: the script
  members.sh: the script
  redisha.sh: the script
  server_config.sh: the script
  disk.awk: the script
  cli.sh: the script
  redis_liveness.sh: the script
  redis_readiness.sh: the script
  sentinel_liveness.sh: the script
  sentinel_remember.sh: the script
  sentinel_prestop.sh: the script
  sentinel_start.sh: the script
  adopted_hand_over.sh: the script
  adopted_restart.sh: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-scripts-proxy
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  haproxy_init.sh: the script
  haproxy_main.lua: the script
  haproxy_state.lua: the script
  haproxy_listen.lua: the script
  haproxy_decide.lua: the script
  haproxy_act.lua: the script
  haproxy_clock.lua: the script
  haproxy_wire.lua: the script
  haproxy_closing.lua: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-scripts-guard
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  lines.sh: the script
  release_id.sh: the script
  data_files.sh: the script
  gate.sh: the script
  pauses.sh: the script
  record.sh: the script
  redis_conf.sh: the script
  rounds.sh: the script
  sentinel_conf.sh: the script
  set_aside.sh: the script
  files.sh: the script
  identity.awk: the script
  observe.sh: the script
  questions.sh: the script
  redis_reply.awk: the script
  samples.awk: the script
  sentinel_reply.awk: the script
  copies.awk: the script
  decide.sh: the script
  election.awk: the script
  follow.awk: the script
  observation.awk: the script
  position.awk: the script
  record.awk: the script
  repair.awk: the script
  room.awk: the script
  start.awk: the script
  stop.awk: the script
  act.sh: the script
  own_state.sh: the script
  upkeep.sh: the script
  users.awk: the script
  volume.sh: the script
  healthy.sh: the script
  recording.sh: the script
  repair.sh: the script
  start.sh: the script
  fix-split-brain.sh: the script
  layers.sh: the script
  loop.sh: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-scripts-secrets
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  secrets.sh: the script
  passwords.sh: the script
  accounts.sh: the script
  logins.sh: the script
  limits.sh: the script
  certificates.sh: the script
  haproxy_secrets.lua: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-scripts-member
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  own_copy.sh: the script
  live_lines.awk: the script
  door.sh: the script
  mark.sh: the script
  processes.sh: the script
  abilities.awk: the script
  abilities.sh: the script
  member.awk: the script
  strangers.awk: the script
  why.awk: the script
  connections.sh: the script
  dead_link.awk: the script
  dead_link.sh: the script
  diverged.sh: the script
  member.sh: the script
  offers.sh: the script
  outsiders.awk: the script
  outsiders.sh: the script
  peers.sh: the script
  proxies.sh: the script
  sentinels.sh: the script
  strangers.sh: the script
  swap_roles.sh: the script
  write_block.sh: the script
  hand_over.sh: the script
  step_down.sh: the script
  stuck.awk: the script
  stuck.sh: the script
  ground.sh: the script
  init.sh: the script
  redis_start.sh: the script
  trigger-failover-if-master.sh: the script
  access.awk: the script
  access.sh: the script
  replace.sh: the script
  replace_request.sh: the script
---
# Source: redisha/pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: metrics-redis-ha-pdb
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      release: metrics
      app: redis-ha
---
# Source: redisha/haproxy-pod-disruption-budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: metrics-redis-ha-haproxy-pdb
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: metrics
      component: haproxy
---
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
secrets:
- name: metrics-redis-ha
---
# Source: redisha/haproxy-service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics-redis-ha-configmap
  namespace: observability
  labels:
    app: metrics-redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  redis.conf: |
    dir "/data"
    port 6379
    rename-command FLUSHDB ""
    rename-command FLUSHALL ""
    repl-backlog-size 20mb
    appendonly yes
    maxmemory-policy allkeys-lru
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    save 900 1
    maxmemory 512mb
    # init.sh puts the password here; it is in the Secret only.
    requirepass replace-default-auth
    masterauth replace-default-auth
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 30000
    maxclients 10000
    sentinel parallel-syncs mymaster 1
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
    # init.sh puts the passwords here; they are in the Secrets only.
    sentinel auth-pass mymaster replace-default-auth
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=observability
    FULL_NAME=metrics-redis-ha
    STATEFUL_SET=metrics-redis-ha-server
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
    REDIS_SECRET=metrics-redis-ha
    SENTINEL_SECRET=
    REDIS_ACCESS=password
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
  secret_settings.sh: the script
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
    .if feature(LUA) && version_atleast(3.5)
      # Otherwise HAProxy may move into an empty folder, where Lua reaches neither its sockets nor the Secrets.
      chroot /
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
      # haproxy_secrets.lua keeps logins and certificates current. A login is an array of byte strings, for blanks and quotes.
      set-var-fmt proc.AUTH *3\r\n$4\r\nAUTH\r\n$7\r\ndefault\r\n$%[env(AUTH),length]\r\n%[env(AUTH)]\r\n
      setenv REDISHA_OVERLAP 900
    .if feature(LUA)
      lua-load /usr/local/etc/haproxy/haproxy_secrets.lua
    .else
    .warning "This HAProxy has no Lua. Restart its pods after each change of a password or certificate."
    .endif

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
      option disable-h2-upgrade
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
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    backend check_if_redis_is_master_1
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_1),length]\r\n%[var(proc.address_1)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    backend check_if_redis_is_master_2
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    .if feature(LUA)
    # These two sections carry no clients. Lua reaches each server through a socket here, so that HAProxy does the DNS and TLS.
    listen lua_to_sentinel
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/sentinel_R0.sock mode 600 name R0
      server R0 metrics-redis-ha-announce-0.observability.svc:26379
      bind unix@/run/haproxy/sentinel_R1.sock mode 600 name R1
      server R1 metrics-redis-ha-announce-1.observability.svc:26379
      bind unix@/run/haproxy/sentinel_R2.sock mode 600 name R2
      server R2 metrics-redis-ha-announce-2.observability.svc:26379

    listen lua_to_redis
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/redis_R0.sock mode 600 name R0
      server R0 metrics-redis-ha-announce-0.observability.svc:6379
      bind unix@/run/haproxy/redis_R1.sock mode 600 name R1
      server R1 metrics-redis-ha-announce-1.observability.svc:6379
      bind unix@/run/haproxy/redis_R2.sock mode 600 name R2
      server R2 metrics-redis-ha-announce-2.observability.svc:6379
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
      tcp-check send-lf %[var(proc.AUTH)]
      tcp-check send PING\r\nINFO\ replication\r\nQUIT\r\n
      tcp-check expect rstring repl_backlog_active|max\ number\ of\ clients
    .if !feature(LUA)
      # Without Lua, the checks follow new addresses. Only that of member N puts '=' before its address, and so sets proc.address_N.
      tcp-check set-var-fmt(check.address) %[bc_dst]
      tcp-check set-var(proc.address_0,ifnotempty) srv_id,sub(1),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_1,ifnotempty) srv_id,sub(2),iif(other,own=),concat(,check.address),field(2,=)
      tcp-check set-var(proc.address_2,ifnotempty) srv_id,sub(3),iif(other,own=),concat(,check.address),field(2,=)
    .endif
      # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
      tcp-check expect min-recv 1 rstring role:master\r\n|max\ number\ of\ clients
      tcp-check expect min-recv 1 ! string -LOADING
      default-server downinter "$REDISHA_RECHECK_INTERVAL"
      # The connection of a waiting client can die in silence while the checks pass. These probes are answered even if Redis is busy.
      option srvtcpka
      srvtcpka-idle 5s
      srvtcpka-intvl 1s
      srvtcpka-cnt 6
      ## The init container adds tcp-ut 11s to each member, which does the same for a client that sends.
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
      server R0 metrics-redis-ha-announce-0.observability.svc:6379
      server R1 metrics-redis-ha-announce-1.observability.svc:6379
      server R2 metrics-redis-ha-announce-2.observability.svc:6379

    frontend stats
      mode http
      option disable-h2-upgrade
      bind [::]:9101 v4v6
      http-request use-service prometheus-exporter if { path /metrics }
      stats enable
      stats uri /stats
      stats refresh 10s


  init.sh: the script
  fix-split-brain.sh: the script
  trigger-failover-if-master.sh: the script
  redis-start.sh: the script
  adopted_member.sh: the script
  haproxy_init.sh: the script
  members.checksum: the checksum
  proxies.checksum: the checksum
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
    exporter: enabled
spec:
  type: ClusterIP
  clusterIP: None
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
  - name: http-exporter-port
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    metrics-redis-ha: replica
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-announce-0
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    statefulset.kubernetes.io/pod-name: metrics-redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-announce-1
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    statefulset.kubernetes.io/pod-name: metrics-redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-announce-2
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: 6379
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: metrics
    app: redis-ha
    statefulset.kubernetes.io/pod-name: metrics-redis-ha-server-2
---
# Source: redisha/haproxy-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: haproxy
    app.kubernetes.io/managed-by: redisha
spec:
  type: ClusterIP
  ports:
  - name: tcp-haproxy
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: http-exporter-port
    port: 9101
    protocol: TCP
    targetPort: metrics-port
  selector:
    app: redis-ha-haproxy
    release: metrics
---
# Source: redisha/haproxy-deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    component: haproxy
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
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
      release: metrics
      component: haproxy
  template:
    metadata:
      name: metrics-redis-ha-haproxy
      labels:
        app: redis-ha-haproxy
        release: metrics
        component: haproxy
        redisha.dev/stateful-set: metrics-redis-ha-server
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: metrics
        app.kubernetes.io/component: haproxy
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/config: the checksum
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data,shared-socket
    spec:
      serviceAccountName: metrics-redis-ha-haproxy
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
                release: metrics
                component: haproxy
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/haproxy:3.4.11-alpine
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
        - name: TEMPLATE_FILES
          value: the copy
        resources:
          requests:
            cpu: 10m
            memory: 16Mi
          limits:
            memory: 64Mi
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
      containers:
      - name: haproxy
        image: public.ecr.aws/docker/library/haproxy:3.4.11-alpine
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: metrics-redis-ha
              key: auth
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
        - name: metrics-port
          containerPort: 9101
        resources:
          requests:
            cpu: 20m
            memory: 48Mi
          limits:
            memory: 1Gi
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - -c
              - sleep 3; kill -USR1 1; while kill -0 1; do sleep 1; done
      volumes:
      - name: redisha-passwords
        projected:
          sources:
          - secret:
              name: metrics-redis-ha
              items:
              - key: auth
                path: redis
      - name: config-volume
        projected:
          sources:
          - configMap:
              name: metrics-redis-ha-configmap
          - configMap:
              name: metrics-redis-ha-scripts-proxy
          - configMap:
              name: metrics-redis-ha-scripts-secrets
      - name: shared-socket
        emptyDir: {}
      - name: data
        emptyDir: {}
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: metrics-redis-ha-server
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: metrics
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
    metrics-redis-ha: replica
  annotations:
    redisha.dev/create-redis-secret: |
      od -An -N16 -tx1 /dev/urandom | tr -d ' \n' | kubectl create secret generic metrics-redis-ha -n observability --from-file=auth=/dev/stdin
    redisha.dev/version: 2.1.0
spec:
  serviceName: metrics-redis-ha
  replicas: 3
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: metrics
      app: redis-ha
  template:
    metadata:
      labels:
        release: metrics
        app: redis-ha
        metrics-redis-ha: replica
        redisha.dev/stateful-set: metrics-redis-ha-server
        app.kubernetes.io/name: redis-ha
        app.kubernetes.io/instance: metrics
        app.kubernetes.io/component: redis
        app.kubernetes.io/managed-by: redisha
      annotations:
        checksum/init-config: the checksum
    spec:
      serviceAccountName: metrics-redis-ha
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
                release: metrics
                app: redis-ha
                metrics-redis-ha: replica
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/redis:8.12.2-alpine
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
          value: cecfc7d23abc6f9442d3758e3190a8a95547c1ea
        - name: SENTINEL_ID_1
          value: f01f0aa29b72f0d2d5eaad4003ed52bae95e997e
        - name: SENTINEL_ID_2
          value: 206fa5b87817fcf707e8f7ba83483dc98a1da445
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: metrics-redis-ha
              key: auth
        - name: TEMPLATE_FILES
          value: the copy
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            memory: 1Gi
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
      containers:
      - name: redis
        image: public.ecr.aws/docker/library/redis:8.12.2-alpine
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
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: metrics-redis-ha
              key: auth
        - name: REQUESTED_MEBIBYTES
          valueFrom:
            resourceFieldRef:
              resource: requests.memory
              divisor: 1Mi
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
            - startup
            - "150"
        resources:
          requests:
            cpu: 50m
            memory: 1Gi
          limits:
            memory: 1Gi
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
        - name: health
          mountPath: /health
        - name: health
          mountPath: /usr/local/sbin/redis-cli
          subPath: cli.sh
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /readonly-config/trigger-failover-if-master.sh
      - name: sentinel
        image: public.ecr.aws/docker/library/redis:8.12.2-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /health/sentinel_start.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: metrics-redis-ha
              key: auth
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
          limits:
            memory: 128Mi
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
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
        - name: health
          mountPath: /health
        - name: health
          mountPath: /usr/local/sbin/redis-cli
          subPath: cli.sh
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /health/sentinel_prestop.sh
      - name: split-brain-fix
        image: public.ecr.aws/docker/library/redis:8.12.2-alpine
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
          value: cecfc7d23abc6f9442d3758e3190a8a95547c1ea
        - name: SENTINEL_ID_1
          value: f01f0aa29b72f0d2d5eaad4003ed52bae95e997e
        - name: SENTINEL_ID_2
          value: 206fa5b87817fcf707e8f7ba83483dc98a1da445
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: metrics-redis-ha
              key: auth
        - name: SENTINEL_MILLICORES
          valueFrom:
            resourceFieldRef:
              containerName: sentinel
              resource: limits.cpu
              divisor: 1m
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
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
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: conf
          mountPath: /data/conf
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
      - name: redis-exporter
        image: quay.io/oliver006/redis_exporter:v1.101.1
        imagePullPolicy: IfNotPresent
        env:
        - name: REDIS_ADDR
          value: redis://localhost:6379
        - name: REDIS_USER
          value: redisha-exporter
        - name: REDIS_PASSWORD_FILE
          value: /run/redisha/state/exporter.json
        - name: REDIS_EXPORTER_CONFIG_COMMAND
          value: "-"
        - name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
          value: "true"
        livenessProbe:
          httpGet:
            path: /metrics
            port: 9121
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 15
        readinessProbe:
          httpGet:
            path: /metrics
            port: 9121
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 15
          successThreshold: 2
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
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
        - name: exporter-port
          containerPort: 9121
        volumeMounts:
        - name: redisha-state
          mountPath: /run/redisha/state/exporter.json
          subPath: exporter.json
          readOnly: true
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: metrics-redis-ha-health-configmap
          - configMap:
              name: metrics-redis-ha-configmap
          - configMap:
              name: metrics-redis-ha-scripts-secrets
              optional: true
          - configMap:
              name: metrics-redis-ha-scripts-guard
              optional: true
          - configMap:
              name: metrics-redis-ha-scripts-member
              optional: true
      - name: redisha-passwords
        projected:
          sources:
          - secret:
              name: metrics-redis-ha
              items:
              - key: auth
                path: redis
      - name: redisha-state
        emptyDir:
          medium: Memory
      - name: health
        configMap:
          name: metrics-redis-ha-health-configmap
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
# Source: redisha/service-monitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: kube-prometheus-stack
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  jobLabel: metrics-redis-ha
  selector:
    matchLabels:
      app: redis-ha
      release: metrics
      exporter: enabled
  endpoints:
  - targetPort: 9121
---
# Source: redisha/haproxy-service-monitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: metrics-redis-ha-haproxy
  namespace: observability
  labels:
    app: redis-ha
    heritage: redisha
    release: kube-prometheus-stack
    app.kubernetes.io/name: redis-ha
    app.kubernetes.io/instance: metrics
    app.kubernetes.io/component: redis
    app.kubernetes.io/managed-by: redisha
spec:
  jobLabel: metrics-redis-ha-haproxy
  selector:
    matchLabels:
      app: redis-ha
      release: metrics
      component: haproxy
  endpoints:
  - targetPort: 9101
---
# Source: redisha/prometheus-rule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: metrics-redis-ha
  namespace: observability
  labels:
    release: kube-prometheus-stack
spec:
  groups:
  - name: metrics-redis-ha-alerts
    interval: 10s
    rules:
    - record: redisha:routing_proxies
      expr: count(count by (pod) (haproxy_server_status{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy="bk_redis_master",server=~"R[0-9]+",state="UP"} == 1 and on (pod, server) label_replace(haproxy_backend_active_servers{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy=~"check_if_redis_is_master_.+"} >= 2, "server", "R$1", "proxy", ".+_(.+)"))) or 0 * count(haproxy_server_status{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy="bk_redis_master",server=~"R[0-9]+",state="UP"})
      labels:
        namespace: observability
        fullname: metrics-redis-ha
    - record: redisha:writes_blocked
      expr: group(haproxy_server_status{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy="bk_redis_master",server=~"R[0-9]+",state="UP"} unless on () (haproxy_server_status{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy="bk_redis_master",server=~"R[0-9]+",state="UP"} == 1 and on (pod, server) label_replace(haproxy_backend_active_servers{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy=~"check_if_redis_is_master_.+"} >= 2, "server", "R$1", "proxy", ".+_(.+)")))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: no-route
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) ((irate(redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="info"}[5m]) > 0 and redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="info"}) unless on (pod) (irate(redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="quit"}[5m]) > 0 and redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="quit"}) unless on (pod) redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",redis_version=~"[0-6][.].*"} or redis_pubsub_channels{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} < 2 and on () count_over_time(redisha:routing_proxies{namespace="observability",fullname="metrics-redis-ha"}[1d]))) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}) unless on () redisha:routing_proxies{namespace="observability",fullname="metrics-redis-ha"} > 0)
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: no-proxy
    - record: redisha:writes_blocked
      expr: group((sum by (pod) (max by (pod, proxy) (haproxy_frontend_current_sessions{namespace="observability",pod=~"metrics-redis-ha-haproxy-.+",proxy=~"ft_redis_(master|slave)"})) + 1) * 100 / 99 >= 4096)
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: maxconn
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) (redis_connected_clients{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} >= floor(redis_max_clients{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} * 0.995) - 10)) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: maxclients
    - record: redisha:writes_blocked
      expr: group(absent(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} or ((0 <= redis_master_last_io_seconds_ago{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} <= 10 or redisha:routing_proxies{namespace="observability",fullname="metrics-redis-ha"} > 0) unless on () redis_up{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0)))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: no-master
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) (redis_loading_dump_file{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 1)) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: loading
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) ((irate(redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="info"}[5m]) > 0 and redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="info"}) unless on (pod) (irate(redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="publish"}[5m]) > 0 and redis_commands_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",cmd="publish"}) and on (pod) redis_blocked_clients{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 0)) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: paused
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) ((irate(redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="MISCONF"}[5m]) > 0 and redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="MISCONF"}))) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: disk
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) (((irate(redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="NOREPLICAS"}[5m]) > 0 and redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="NOREPLICAS"}) or redis_connected_slaves{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} < 1 or redis_connected_slaves{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} - count without (slave_ip, slave_port, slave_state) (redis_connected_slave_lag_seconds{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 5 or redis_connected_slave_lag_seconds{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",slave_state!="online"}) < 1) unless on (pod) (irate(redis_rdb_changes_since_last_save{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"}[5m]) > 0 and redis_rdb_changes_since_last_save{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"}))) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: replicas
    - record: redisha:writes_blocked
      expr: group(count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"} and on (pod) ((irate(redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="OOM"}[5m]) > 0 and redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="OOM"}) or ((redis_memory_used_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} - redis_mem_not_counted_for_eviction_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"}) / (redis_memory_max_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 0) > 1 or (redis_memory_used_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} - redis_mem_not_counted_for_eviction_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"}) / (redis_memory_max_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 0) > 0.99 and on (pod) redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="OOM"}) unless on (pod) (redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",maxmemory_policy=~"allkeys.*"} or redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",maxmemory_policy=~"volatile.*"} and on (pod) redis_db_keys_expiring{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 0))) == count(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}))
      labels:
        namespace: observability
        fullname: metrics-redis-ha
        cause: memory
    - record: redisha:causes_checked
      expr: vector(1)
      labels:
        namespace: observability
        fullname: metrics-redis-ha
    - record: redisha:writable
      expr: 0 * group(redisha:writes_blocked{namespace="observability",fullname="metrics-redis-ha"}) or group(redisha:causes_checked{namespace="observability",fullname="metrics-redis-ha"})
      labels:
        namespace: observability
        fullname: metrics-redis-ha
    - alert: RedisClientsCannotWrite
      expr: count_over_time((redisha:writable{namespace="observability",fullname="metrics-redis-ha"} == 0)[2m:10s]) >= 9 and count_over_time(redisha:writable{namespace="observability",fullname="metrics-redis-ha"}[10m]) - sum_over_time(redisha:writable{namespace="observability",fullname="metrics-redis-ha"}[10m]) > 1 and (max_over_time(redisha:writable{namespace="observability",fullname="metrics-redis-ha"}[1h] offset 2m) == 1 or count_over_time(redisha:writable{namespace="observability",fullname="metrics-redis-ha"}[1h] offset 10m))
      for: 0s
      labels:
        severity: critical
        namespace: observability
        release: metrics
      annotations:
        summary: Clients cannot write to metrics-redis-ha
        description: Cause:{{ range query `last_over_time(redisha:writes_blocked{namespace="observability",fullname="metrics-redis-ha"}[2m])` | sortByLabel `cause` }} {{ .Labels.cause }}{{ end }}. Run 'redisha status -n observability'. See docs/runbook.md#clients-cannot-write of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisProxiesNotScraped
      expr: absent(redisha:routing_proxies{namespace="observability",fullname="metrics-redis-ha"})
      for: 10m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: Prometheus sees no proxy of metrics-redis-ha
        description: Some outages raise no alert now. Check the endpoints of HAProxy's Service, and the labels of its ServiceMonitor. See docs/runbook.md#haproxy-does-not-route of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisNoMaster
      expr: absent(redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"})
      for: 1m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: metrics-redis-ha has no master
        description: Writes fail. If the release is healthy, make Prometheus scrape its exporters with the labels namespace and pod. See docs/runbook.md#clients-cannot-write of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisTwoMasters
      expr: count(count by (pod) (redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"})) > 1
      for: 1m
      labels:
        severity: critical
        namespace: observability
        release: metrics
      annotations:
        summary: metrics-redis-ha has more than one master
        description: Writes to the wrong one will be lost. Check the network between the members, and which master the Sentinels name. See docs/runbook.md#two-masters of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisReplicaOutOfSync
      expr: count by (pod) (redis_master_link_up{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0 or redis_master_last_io_seconds_ago{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 30)
      for: 3m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: "{{ $labels.pod }} is not in sync with the master"
        description: A failover to it would lose writes. Read the log of its container redis. See docs/runbook.md#a-replica-is-not-in-sync of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisQuorumAtRisk
      expr: sum(min by (pod) (redis_up{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} or kube_pod_status_ready{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",condition="true"})) <= 2
      for: 3m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: metrics-redis-ha cannot lose another member
        description: A failover needs 2 Sentinels, and {{ $value }} members are up. Drain no node until the others are back. See docs/runbook.md#a-member-is-not-ready of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisMemoryNearLimit
      expr: max by (pod) (redis_memory_used_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} / (redis_memory_max_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} > 0) unless on (pod) redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",maxmemory_policy=~"allkeys.*"}) > 0.9 or max by (pod) (redis_memory_used_rss_bytes{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"}) / max by (pod) (kube_pod_container_resource_limits{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",container="redis",resource="memory"}) > 0.9
      for: 3m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its memory"
        description: At the limit writes fail or Redis is killed. Raise redis.config.maxmemory and redis.resources.limits.memory, or delete keys. See docs/runbook.md#memory-is-full of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisSavesFail
      expr: count by (pod) (redis_rdb_last_bgsave_status{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0 or redis_aof_last_write_status{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0 or redis_aof_last_bgrewrite_status{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0) and on (pod) redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}
      for: 1m
      labels:
        severity: critical
        namespace: observability
        release: metrics
      annotations:
        summary: "{{ $labels.pod }} cannot save its data"
        description: It is the master, and may refuse writes. If the volume is full, enlarge it or free space. See docs/runbook.md#a-volume-is-full of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisSavesFail
      expr: count by (pod) (redis_rdb_last_bgsave_status{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0 or redis_aof_last_write_status{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0 or redis_aof_last_bgrewrite_status{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+"} == 0) unless on (pod) redis_instance_info{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",role="master"}
      for: 1m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: "{{ $labels.pod }} cannot save its data"
        description: It is a replica, so clients can still write. If the volume is full, enlarge it or free space. See docs/runbook.md#a-volume-is-full of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisDataSetAside
      expr: count by (pod) (increase(redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="SETASIDE"}[600s]) > 0)
      for: 1m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: "{{ $labels.pod }} has set aside a copy that may have writes that the release lacks"
        description: The copy is kept, so this can wait. Save the copy, then decide whether to delete or restore it. See docs/runbook.md#a-copy-was-set-aside of redisha, with NS=observability and NAME=metrics-redis-ha.
    - alert: RedisCommandRejected
      expr: count by (pod) (increase(redis_errors_total{namespace="observability",pod=~"metrics-redis-ha-server-[0-9]+",err="DIVERGED"}[600s]) > 0)
      for: 1m
      labels:
        severity: warning
        namespace: observability
        release: metrics
      annotations:
        summary: "{{ $labels.pod }} has rejected a command of its master, so it lacks writes"
        description: If it has become the master since, the release lacks them too. Run 'redisha status -n observability'. See docs/runbook.md#a-replica-has-rejected-a-command of redisha, with NS=observability and NAME=metrics-redis-ha.
---
# Source: redisha/prometheus-rule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: metrics-redis-ha-rules
  namespace: observability
  labels:
    release: kube-prometheus-stack
spec:
  groups:
  - name: metrics-redis-ha
    interval: 10s
    rules:
    - alert: RedisEvictsKeys
      expr: |
        rate(redis_evicted_keys_total{job="metrics-redis-ha", namespace="observability"}[5m]) > 0
      for: 10m
      labels:
        severity: warning
      annotations:
        summary: Redis in {{ $labels.pod }} of metrics is full and evicts keys
