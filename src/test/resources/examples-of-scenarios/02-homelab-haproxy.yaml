---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-health-configmap
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=RELEASE-redis-ha
    STATEFUL_SET=RELEASE-redis-ha-server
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
    REDIS_SECRET=
    SENTINEL_SECRET=
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=OrderedReady
    INTERVAL=60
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
  name: RELEASE-redis-ha-scripts-proxy
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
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
  name: RELEASE-redis-ha-scripts-guard
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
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
  name: RELEASE-redis-ha-scripts-member
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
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
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
---
# Source: redisha/haproxy-service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: RELEASE-redis-ha-haproxy
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-configmap
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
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
    repl-backlog-size 20mb
    maxmemory 512mb
    maxmemory-policy allkeys-lru
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    save 900 1
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 10000
    sentinel failover-timeout mymaster 180000
    maxclients 10000
    sentinel parallel-syncs mymaster 5
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=RELEASE-redis-ha
    STATEFUL_SET=RELEASE-redis-ha-server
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
    REDIS_SECRET=
    SENTINEL_SECRET=
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=OrderedReady
    INTERVAL=60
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
    .if feature(LUA) && version_atleast(3.5)
      # Otherwise HAProxy may move into an empty folder, where Lua reaches neither its sockets nor the Secrets.
      chroot /
    .endif
    .if feature(LUA)
      # The settings of the Lua scripts. Times are in milliseconds.
      setenv REDISHA_MEMBERS 3
      setenv REDISHA_GROUP mymaster
      setenv REDISHA_CONNECT_TIMEOUT 4000
      setenv REDISHA_CHECK_TIMEOUT 2000
      setenv REDISHA_CHECK_INTERVAL 1000
      setenv REDISHA_VOTE_INTERVAL 1000
      setenv REDISHA_RECHECK_INTERVAL 5000
      stats socket /run/haproxy/redisha.sock mode 600 level admin
      lua-prepend-path /usr/local/etc/haproxy/?.lua
      lua-load /usr/local/etc/haproxy/haproxy_main.lua
    .else
      setenv REDISHA_RECHECK_INTERVAL 1000
    .warning "This HAProxy has no Lua. It routes by votes and roles alone, and no connection waits for a master."
    .endif
    .if feature(LUA) && version_atleast(3.0) && version_before(3.2)
      # Without this script, these versions leave a client hanging if its master goes down during the connect.
      lua-load /usr/local/etc/haproxy/haproxy_closing.lua
    .endif
    .if version_atleast(3.0)
      # HAProxy would start a thread for each processor of the node, whatever the limits of its container are.
      thread-hard-limit 4
    .endif

    defaults REDIS
      mode tcp
      timeout connect 4s
      timeout server 330s
      timeout client 330s
      timeout check 2s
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

    # /healthz says that HAProxy runs, /readyz that it would let a client through to a master.
    listen health_check_http_url
      bind [::]:8888 v4v6
      mode http
      option disable-h2-upgrade
      monitor-uri /healthz
      option dontlognull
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
      server R0 RELEASE-redis-ha-announce-0.homelab.svc:26379
      server R1 RELEASE-redis-ha-announce-1.homelab.svc:26379
      server R2 RELEASE-redis-ha-announce-2.homelab.svc:26379

    backend check_if_redis_is_master_1
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_1),length]\r\n%[var(proc.address_1)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 RELEASE-redis-ha-announce-0.homelab.svc:26379
      server R1 RELEASE-redis-ha-announce-1.homelab.svc:26379
      server R2 RELEASE-redis-ha-announce-2.homelab.svc:26379

    backend check_if_redis_is_master_2
      option tcp-check
      tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
      tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n
      default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"
      server R0 RELEASE-redis-ha-announce-0.homelab.svc:26379
      server R1 RELEASE-redis-ha-announce-1.homelab.svc:26379
      server R2 RELEASE-redis-ha-announce-2.homelab.svc:26379

    .if feature(LUA)
    # These two sections carry no clients. Lua reaches each server through a socket here, so that HAProxy does the DNS and TLS.
    listen lua_to_sentinel
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/sentinel_R0.sock mode 600 name R0
      server R0 RELEASE-redis-ha-announce-0.homelab.svc:26379
      bind unix@/run/haproxy/sentinel_R1.sock mode 600 name R1
      server R1 RELEASE-redis-ha-announce-1.homelab.svc:26379
      bind unix@/run/haproxy/sentinel_R2.sock mode 600 name R2
      server R2 RELEASE-redis-ha-announce-2.homelab.svc:26379

    listen lua_to_redis
      retries 0
      timeout tunnel 2m
      timeout server-fin 1s
      default-server no-check weight 0
      use-server %[so_name] if TRUE
      bind unix@/run/haproxy/redis_R0.sock mode 600 name R0
      server R0 RELEASE-redis-ha-announce-0.homelab.svc:6379
      bind unix@/run/haproxy/redis_R1.sock mode 600 name R1
      server R1 RELEASE-redis-ha-announce-1.homelab.svc:6379
      bind unix@/run/haproxy/redis_R2.sock mode 600 name R2
      server R2 RELEASE-redis-ha-announce-2.homelab.svc:6379
    .endif

    # Clients connect here. They go on only when there is a master for them.
    frontend ft_redis_master
      bind [::]:6379 v4v6
      # Without keep-alive, a client that has vanished stays blocked in Redis and takes the next job.
      option clitcpka
      clitcpka-idle 300s
      clitcpka-intvl 100s
      clitcpka-cnt 3
      # Without votes nobody knows which of two masters is right, so the client is turned away.
      tcp-request content accept if "${ELECTED_0[*]}"
      tcp-request content accept if "${ELECTED_1[*]}"
      tcp-request content accept if "${ELECTED_2[*]}"
      tcp-request content reject
      use_backend bk_redis_master

    # A server here is up if its Redis says that it is the master and has loaded its data.
    backend bk_redis_master
      default-server fall 1 rise 1 on-marked-down shutdown-sessions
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
      # The connection of a waiting client can die in silence while the checks pass. These probes are answered even if Redis is busy.
      option srvtcpka
      srvtcpka-idle 4s
      srvtcpka-intvl 1s
      srvtcpka-cnt 5
      ## The init container adds tcp-ut 9s to each member, which does the same for a client that sends.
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
      server R0 RELEASE-redis-ha-announce-0.homelab.svc:6379
      server R1 RELEASE-redis-ha-announce-1.homelab.svc:6379
      server R2 RELEASE-redis-ha-announce-2.homelab.svc:6379


  init.sh: the script
  fix-split-brain.sh: the script
  trigger-failover-if-master.sh: the script
  redis-start.sh: the script
  adopted_member.sh: the script
  haproxy_init.sh: the script
  members.checksum: the checksum
  proxies.checksum: the checksum
---
# Source: redisha/role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
  name: RELEASE-redis-ha-haproxy
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    component: haproxy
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
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
subjects:
- kind: ServiceAccount
  name: RELEASE-redis-ha
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: RELEASE-redis-ha
---
# Source: redisha/haproxy-role-binding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: RELEASE-redis-ha-haproxy
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    component: haproxy
subjects:
- kind: ServiceAccount
  name: RELEASE-redis-ha-haproxy
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: RELEASE-redis-ha-haproxy
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    RELEASE-redis-ha: replica
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-0
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-1
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-2
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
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
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-2
---
# Source: redisha/haproxy-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-haproxy
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    component: haproxy
spec:
  type: ClusterIP
  ports:
  - name: tcp-haproxy
    port: 6379
    protocol: TCP
    targetPort: redis
  selector:
    app: redis-ha-haproxy
    release: RELEASE
---
# Source: redisha/haproxy-deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: RELEASE-redis-ha-haproxy
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    component: haproxy
spec:
  strategy:
    type: Recreate
  revisionHistoryLimit: 1
  replicas: 2
  selector:
    matchLabels:
      app: redis-ha-haproxy
      release: RELEASE
      component: haproxy
  template:
    metadata:
      name: RELEASE-redis-ha-haproxy
      labels:
        app: redis-ha-haproxy
        release: RELEASE
        component: haproxy
        redisha.dev/stateful-set: RELEASE-redis-ha-server
      annotations:
        checksum/config: the checksum
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data,shared-socket
    spec:
      serviceAccountName: RELEASE-redis-ha-haproxy
      automountServiceAccountToken: true
      securityContext:
        runAsUser: 99
        fsGroup: 99
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: redis-ha-haproxy
                  release: RELEASE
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
        image: public.ecr.aws/docker/library/haproxy:3.4.11-alpine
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
        resources:
          requests:
            cpu: 25m
            memory: 32Mi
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
      volumes:
      - name: config-volume
        projected:
          sources:
          - configMap:
              name: RELEASE-redis-ha-configmap
          - configMap:
              name: RELEASE-redis-ha-scripts-proxy
      - name: shared-socket
        emptyDir: {}
      - name: data
        emptyDir: {}
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: RELEASE-redis-ha-server
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    RELEASE-redis-ha: replica
  annotations:
    redisha.dev/version: 2.1.0
spec:
  serviceName: RELEASE-redis-ha
  replicas: 3
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: RELEASE
      app: redis-ha
  template:
    metadata:
      labels:
        release: RELEASE
        app: redis-ha
        RELEASE-redis-ha: replica
        redisha.dev/stateful-set: RELEASE-redis-ha-server
      annotations:
        checksum/init-config: the checksum
    spec:
      serviceAccountName: RELEASE-redis-ha
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector:
                matchLabels:
                  release: RELEASE
                  app: redis-ha
                  RELEASE-redis-ha: replica
              topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
          value: f2663393b0b1fc577ac5ef9065e8ee8fb873c8e4
        - name: SENTINEL_ID_1
          value: 09ffed4575ca2e14fcccfcc367813df22ca063db
        - name: SENTINEL_ID_2
          value: 1889f27c9b3410288d50660c430d544cbd72dc64
        - name: TEMPLATE_FILES
          value: the copy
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
      containers:
      - name: redis
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
        - name: REQUESTED_MEBIBYTES
          valueFrom:
            resourceFieldRef:
              resource: requests.memory
              divisor: 1Mi
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_liveness.sh
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        startupProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
            - startup
            - "2"
        resources:
          requests:
            cpu: 50m
            memory: 64Mi
          limits:
            memory: 768Mi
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
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /readonly-config/trigger-failover-if-master.sh
      - name: sentinel
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 3
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        startupProbe:
          initialDelaySeconds: 5
          periodSeconds: 10
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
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
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /health/sentinel_prestop.sh
      - name: split-brain-fix
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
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
          value: f2663393b0b1fc577ac5ef9065e8ee8fb873c8e4
        - name: SENTINEL_ID_1
          value: 09ffed4575ca2e14fcccfcc367813df22ca063db
        - name: SENTINEL_ID_2
          value: 1889f27c9b3410288d50660c430d544cbd72dc64
        - name: SENTINEL_MILLICORES
          valueFrom:
            resourceFieldRef:
              containerName: sentinel
              resource: limits.cpu
              divisor: 1m
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - cat
            - /readonly-config/redis.conf
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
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
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: RELEASE-redis-ha-health-configmap
          - configMap:
              name: RELEASE-redis-ha-configmap
          - configMap:
              name: RELEASE-redis-ha-scripts-guard
              optional: true
          - configMap:
              name: RELEASE-redis-ha-scripts-member
              optional: true
      - name: health
        configMap:
          name: RELEASE-redis-ha-health-configmap
          defaultMode: 493
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      storageClassName: local-path
      resources:
        requests:
          storage: 2Gi
