# The defaults of this chart. A key in a comment has no default, or the one
# shown, which counts only while you do not set the key.

# The Redis image.
image:
  # Image with redis-server, redis-sentinel and redis-cli. Every container that
  # runs Redis programs uses it.
  # repository: public.ecr.aws/docker/library/redis

  # Tag of that image. A digest may follow it, as in 8.8.0-alpine@sha256:...
  # tag: 8.12.0-alpine

  # When a node fetches the image: each time, only when it is missing, or never.
  pullPolicy: IfNotPresent

# Secrets that hold the login for the registry of the Redis image. HAProxy has a
# list of its own, haproxy.imagePullSecrets.
imagePullSecrets: []

# Number of members. Each member is a pod with a Redis server and a Sentinel.
# For failover choose an odd number, 3 or more.
replicas: 3

# Replaces redis-ha in labels and, unless fullnameOverride is set, in object
# names. Changing it on a running release changes selectors that Kubernetes
# cannot update.
nameOverride: ""

# Full base name of the objects, instead of the one made from release name and
# redis-ha. At most 45 characters, since the names of pods and their labels are
# made of it.
fullnameOverride: ""

# Whether Redis pods start one after the other (OrderedReady) or all together
# (Parallel). Parallel is faster, and members start even if the first one
# cannot. Kubernetes refuses a change in an installed release.
# podManagementPolicy: Parallel

# Ordinal numbers of members that Sentinel never promotes, such as "3,4". They
# still serve reads. One that has the only copy starts as master, and hands
# over.
ro_replicas: ""

# PriorityClass of the Redis pods. Empty: global.priorityClassName.
priorityClassName: ""

# Replaces the registry of every image, except in extraContainers and
# extraInitContainers. It may have a path. Empty: each image names its own.
imageRegistry: ""

# RuntimeClass of all pods. Empty: the default runtime of the node.
runtimeClassName: ""

# Whether pods get environment variables for each Service of the namespace.
# Members read their addresses from them while DNS is silent. Backup pods never
# get them.
enableServiceLinks: true

# DNS policy of all pods. They must be able to resolve the names of Services.
# Empty: ClusterFirst.
dnsPolicy: null

# More name servers, search domains and resolver options for all pods, as
# Kubernetes writes dnsConfig.
dnsConfig: {}

# The service mesh of the namespace. The pods and Services get the settings that
# it needs; see docs/platforms.md.
serviceMesh: none

# Writes the namespace of the release into ServiceMonitors that are in it. They
# keep that one if kustomize moves the release.
# pinMonitorNamespace: false

# Makes the root file system of the containers read-only. Those with a command,
# hook or file path from your values keep a writable one. readOnlyRootFilesystem
# in a containerSecurityContext wins.
# readOnlyRoot: true

# Whether Kubernetes deletes the volumes of members that no longer exist. By
# default it keeps them.
persistentVolumeClaimRetentionPolicy: {}
  # What happens to the volumes when the StatefulSet is deleted.
  # whenDeleted: ""

  # What happens to the volume of a member when replicas is lowered.
  # whenScaled: ""

# Scheduler that places the Redis pods. Empty: the one of the cluster.
schedulerName: ""

# Clients need a password. Replicas, Sentinels and HAProxy use it too. Set it
# with redisPassword or existingSecret.
# auth: false

# The Redis password in clear text. redisha puts it into a Secret. It is safer
# to use existingSecret, which is used if both are set.
redisPassword: null

# Name of your own Secret with the Redis password, under the key authKey. No
# Secret is created then. Expressions in {{ }} are filled in.
# existingSecret: null

# Key inside the Secret that holds the Redis password.
authKey: auth

# Seconds for which the old password still works after a Secret has changed, so
# that applications can follow. Also for how long clients need no password after
# auth is switched on.
authOverlapSeconds: 900

# Users of Redis and their rights. Needs auth.
acl:
  # With false, the user 'default' is switched off. The release then logs in as
  # the user 'redisha', with the password of auth.
  # defaultUser: true

  # Users, each with name, rules, existingSecret and optionally key.
  users: []

# Annotations of the Secret created for redisPassword, for example for a tool
# that copies Secrets between namespaces.
authSecretAnnotations: {}

# The Redis servers and the StatefulSet that runs them.
redis:
  # Port for plain connections to Redis. 0 turns plain connections off, so that
  # only redis.tlsPort is left.
  port: 6379

  # Port for TLS connections to Redis. Empty or 0: no TLS. The certificates come
  # from the Secret in tls.secretName.
  # tlsPort: null

  # Whether replicas fetch their data from the master over TLS. Empty counts as
  # no.
  tlsReplication: null

  # With "no", TLS clients of Redis need no certificate of their own. Empty or
  # "yes": they need one. Keep the quotes: a bare no is a YAML boolean.
  authClients: ""

  # Name under which the Sentinels know this group of members, and which clients
  # that speak Sentinel ask for. Letters, digits, underscore, dot and dash. Give
  # each release its own. Expressions in {{ }} are filled in.
  # masterGroupName: mymaster

  # Settings for redis.conf, one entry per directive: the key is its name, the
  # value what follows. A list repeats the directive, null removes a default.
  config:
    # The master refuses writes when fewer replicas than this are connected.
    # This limits the writes that are lost when a master is cut off from the
    # others. Must be lower than replicas. 0: no limit.
    min-replicas-to-write: 1

    # A replica that has sent nothing for more seconds than this does not count
    # for min-replicas-to-write.
    # min-replicas-max-lag: 5

    # Most memory the data may take, such as 512mb. 0 means no limit. Use at
    # most half of the memory limit of the container: Redis forks to save.
    maxmemory: "0"

    # What Redis deletes when maxmemory is reached, for example allkeys-lru for
    # a cache. noeviction refuses writes instead.
    maxmemory-policy: volatile-lru

    # When Redis writes its data to disk: seconds and number of changes, such as
    # "900 1". A list gives several rules. '""' switches saving off.
    # save: 900 1

    # Appends each write to a file, so that a power cut costs about one second
    # of writes. Without it the last save counts.
    # appendonly: "yes"

    # Seconds to wait for more replicas before a full copy is sent. A new master
    # refuses writes until a replica has its copy.
    # repl-diskless-sync-delay: 0

    # Sends a full copy to a replica directly over the network (yes), or writes
    # it to a file first (no).
    repl-diskless-sync: "yes"

    # Compresses the saved data. Costs a little CPU and saves disk.
    rdbcompression: "yes"

    # Adds a checksum to the saved data, so that Redis notices damage when it
    # loads it.
    rdbchecksum: "yes"

  # A master whose pod stops swaps roles with a replica and tells the Sentinels.
  # false: it asks a Sentinel for a failover, which takes about a second longer.
  quickHandOver: true

  # Loads the modules that come with the official image of Redis 8: JSON,
  # search, time series and Bloom filters. Keep it on once data uses them: Redis
  # cannot load such data without them.
  bundledModules: false

  # Commands that clients cannot use at all. Never list CONFIG, SLAVEOF,
  # REPLICAOF or PSYNC: Sentinel needs them.
  disableCommands:
  - FLUSHDB
  - FLUSHALL

  # Your own redis.conf. It replaces the generated one, so it must also contain
  # TLS settings and passwords. Expressions in {{ }} are filled in.
  customConfig: null

  # Sets maxmemory to this share of resources.limits.memory, unless
  # config.maxmemory is set. Use at most 50: Redis forks to save.
  maxmemoryPercent: null

  # CPU and memory to request for the Redis container, and the limits on them,
  # as Kubernetes writes resources. What you write replaces the default as a
  # whole.
  # resources:
  #   requests:
  #     cpu: 50m
  #     memory: 64Mi

  # Restarts the Redis container when Redis no longer answers. Loading data
  # counts as alive.
  livenessProbe:
    # Switches this probe on or off.
    enabled: true

    # Seconds to wait after the container has started before the first check.
    # initialDelaySeconds: 0

    # Seconds from one check to the next.
    # periodSeconds: 30

    # Seconds after which a check without an answer counts as failed.
    timeoutSeconds: 15

    # How many checks in a row must pass. Kubernetes allows only 1 for a
    # liveness probe.
    successThreshold: 1

    # How many checks in a row must fail before the container is restarted.
    # failureThreshold: 3

  # Checks that this member can serve clients: it answers, and it is master or
  # connected to the master.
  readinessProbe:
    # Switches this probe on or off.
    enabled: true

    # Seconds to wait after the container has started before the first check.
    # initialDelaySeconds: 0

    # Seconds from one check to the next.
    # periodSeconds: 30

    # Seconds after which a check without an answer counts as failed.
    # timeoutSeconds: 5

    # How many checks in a row must pass before the container counts as ready.
    successThreshold: 1

    # How many checks in a row must fail before the pod counts as not ready.
    # failureThreshold: 2

  # Gives Redis time to load its data and to copy it from the master before the
  # liveness probe begins. The time is initialDelaySeconds plus periodSeconds
  # times failureThreshold. A member that needs longer is restarted.
  startupProbe:
    # Switches this probe on or off.
    enabled: true

    # Seconds to wait after the container has started before the first check.
    # initialDelaySeconds: 1

    # Seconds from one check to the next.
    # periodSeconds: 2

    # Seconds after which a check without an answer counts as failed.
    # timeoutSeconds: 2

    # How many checks in a row must pass. Kubernetes allows only 1 for a startup
    # probe.
    successThreshold: 1

    # How many checks in a row must fail before the container is restarted.
    # failureThreshold: 300

  # Has no effect. All members are protected against a master that returns
  # without its data.
  startGuard:
    # Has no effect. The role of a member is decided each time its Redis
    # container starts.
    enabled: false

  # Seconds a Redis pod has to hand over and to save its data before it is
  # killed. 0: the default of Kubernetes, 30.
  terminationGracePeriodSeconds: 60

  # What runs in the Redis container right after its start and before its end.
  lifecycle: {}
    # Runs before the Redis container is stopped. By default a master first
    # hands its role to a replica. null removes it.
    # preStop:
    #   exec:
    #     command:
    #     - /bin/sh
    #     - /readonly-config/trigger-failover-if-master.sh

  # How a change reaches running Redis pods.
  updateStrategy:
    # RollingUpdate replaces the pods one by one, highest number first. OnDelete
    # waits until you delete each pod.
    type: RollingUpdate

    # Details of the rolling update: with partition, only members from that
    # number up are replaced.
    # rollingUpdate: {}

  # Lets helm upgrade and --from change the Redis pods while a member is down,
  # although the update can then cost the majority. It also lets helm upgrade
  # give the objects another name. Give it for one update only.
  forceUpdate: false

  # Seconds a Redis pod must stay ready before the next one is replaced.
  minReadySeconds: 0

  # Annotations of the StatefulSet.
  annotations: {}

  # Annotations of the Redis pods. Changing them restarts the pods.
  podAnnotations: {}

  # Command of the Redis container. Empty: redis-server.
  customCommand: []

  # Arguments of that command. Empty: the path of the prepared redis.conf.
  # Without customCommand, options such as --maxclients follow that path, and a
  # file *.sh or -c goes to sh.
  customArgs: []

  # ConfigMaps and Secrets whose entries become environment variables of the
  # Redis container.
  envFrom: []

  # Further volumes to mount into the Redis container. Name them in
  # extraVolumes.
  extraVolumeMounts: []

# The Sentinels, which watch the master and choose a new one when it fails.
sentinel:
  # Port for plain connections to Sentinel. 0 turns them off, so that only
  # sentinel.tlsPort is left.
  port: 26379

  # Port for TLS connections to Sentinel. Empty or 0: no TLS.
  # tlsPort: null

  # Whether the Sentinels talk to Redis and to each other over TLS. Empty counts
  # as no.
  tlsReplication: null

  # With "no", TLS clients of Sentinel need no certificate of their own. Empty
  # or "yes": they need one. Keep the quotes: a bare no is a YAML boolean.
  authClients: ""

  # Addresses Sentinel listens on, separated by blanks. Empty: all of them.
  bind: null

  # How many Sentinels must agree that the master is down before a failover
  # begins. null: more than half of replicas. The failover itself always needs
  # more than half.
  # quorum: null

  # Settings for sentinel.conf about this master, one entry per option: the key
  # is its name, the value what follows. null removes a default.
  config:
    # Milliseconds without an answer after which a Sentinel considers the master
    # down. This is most of the time of a failover. With 1000 or less, healthy
    # masters are replaced.
    # down-after-milliseconds: 5000

    # Milliseconds a failover may take. Sentinel waits twice this long before it
    # tries again, but an election that nobody wins is repeated after 3 seconds.
    # failover-timeout: 30000

    # How many replicas copy from a new master at the same time. A higher number
    # is faster, but these replicas answer no reads while they copy.
    # parallel-syncs: 1

    # Most connections one Sentinel accepts.
    maxclients: 10000

  # Your own sentinel.conf. It replaces the generated one, so it must also
  # contain TLS settings and passwords. Expressions in {{ }} are filled in.
  customConfig: ""

  # Has no effect. Sentinel starts at once and knows all members.
  startAfterRedis: false

  # Gives the Sentinels different ids in each namespace. Needed when two
  # namespaces have releases with the same name.
  # namespacedIds: true

  # Lets Sentinel work with host names instead of addresses. DNS then takes part
  # in every failover. Empty counts as no.
  resolveHostnames: null

  # Members make themselves known by host name instead of address. Needs
  # resolveHostnames. Empty counts as no.
  announceHostnames: null

  # Connections to Sentinel need a password. Set it with sentinel.password or
  # sentinel.existingSecret.
  # auth: false

  # The Sentinel password in clear text. redisha puts it into a Secret. It is
  # safer to use sentinel.existingSecret, which is used if both are set.
  password: null

  # Name of your own Secret with the Sentinel password, under the key
  # sentinel.authKey. No Secret is created then. Expressions in {{ }} are filled
  # in.
  existingSecret: ""

  # Key inside the Secret that holds the Sentinel password.
  authKey: sentinel-password

  # CPU and memory to request for the Sentinel container, and the limits on
  # them, as Kubernetes writes resources. What you write replaces the default as
  # a whole.
  # resources:
  #   requests:
  #     cpu: 20m
  #     memory: 32Mi

  # Restarts the Sentinel container when Sentinel no longer answers.
  livenessProbe:
    # Switches this probe on or off.
    enabled: true

    # Seconds to wait after the container has started before the first check.
    # initialDelaySeconds: 0

    # Seconds from one check to the next.
    # periodSeconds: 60

    # Seconds after which a check without an answer counts as failed.
    timeoutSeconds: 15

    # How many checks in a row must pass. Kubernetes allows only 1 for a
    # liveness probe.
    successThreshold: 1

    # How many checks in a row must fail before the container is restarted.
    # failureThreshold: 3

  # Checks that this Sentinel answers.
  readinessProbe:
    # Switches this probe on or off.
    # enabled: false

    # Seconds to wait after the container has started before the first check.
    initialDelaySeconds: 30

    # Seconds from one check to the next.
    periodSeconds: 15

    # Seconds after which a check without an answer counts as failed.
    timeoutSeconds: 15

    # How many checks in a row must pass before the container counts as ready.
    successThreshold: 3

    # How many checks in a row must fail before the pod counts as not ready.
    failureThreshold: 5

  # Gives Sentinel time to start before the liveness probe begins.
  startupProbe:
    # Switches this probe on or off.
    enabled: true

    # Seconds to wait after the container has started before the first check.
    # initialDelaySeconds: 1

    # Seconds from one check to the next.
    # periodSeconds: 2

    # Seconds after which a check without an answer counts as failed.
    # timeoutSeconds: 2

    # How many checks in a row must pass. Kubernetes allows only 1 for a startup
    # probe.
    successThreshold: 1

    # How many checks in a row must fail before the container is restarted.
    # failureThreshold: 60

  # What runs in the Sentinel container right after its start (postStart) and
  # before its end (preStop).
  lifecycle: {}
    # preStop:
    #   exec:
    #     command:
    #     - /bin/sh
    #     - /health/sentinel_prestop.sh

  # Command of the Sentinel container. Empty: redis-sentinel.
  customCommand: []

  # Arguments of that command. Empty: the path of the prepared sentinel.conf.
  customArgs: []

  # Further volumes to mount into the Sentinel container. Name them in
  # extraVolumes.
  extraVolumeMounts: []

# A container in every Redis pod that decides whether Redis is master or
# replica. It also hands over to another member before the pod stops.
splitBrainDetection:
  # Seconds between two checks of the role of Redis. Must be longer than a
  # failover.
  # interval: 30

  # Seconds until a wrong role is checked again, before it is corrected.
  retryInterval: 10

  # CPU and memory to request for this container, and the limits on them, as
  # Kubernetes writes resources. What you write replaces the default as a whole.
  # resources:
  #   requests:
  #     cpu: 10m
  #     memory: 32Mi

  # Restarts the container when its check fails. Copied into the pod as it is;
  # null leaves the probe out.
  # livenessProbe: null

  # Checks that the container runs. Copied into the pod as it is; null leaves
  # the probe out.
  # readinessProbe: null

# HAProxy, which gives clients one address that always routes to the current
# master.
haproxy:
  # Puts HAProxy in front of Redis: one Service that always routes to the
  # master, for clients that do not speak Sentinel.
  # enabled: true

  # DaemonSet runs HAProxy on every node that its node selector, affinity and
  # tolerations allow, so that each client has a proxy on its own node. Then
  # replicas, deploymentStrategy, podDisruptionBudget and the keys that keep the
  # pods apart have no effect.
  kind: Deployment

  # Number of HAProxy pods. With 2 or more, clients can still connect when one
  # is gone.
  # replicas: 3

  # The HAProxy image.
  image:
    # Image of HAProxy.
    repository: public.ecr.aws/docker/library/haproxy

    # Tag of that image. A digest may follow it.
    # tag: 3.2.26-alpine

    # When a node fetches the image: each time, only when it is missing, or
    # never.
    pullPolicy: IfNotPresent

  # Secrets that hold the login for the registry of the HAProxy image.
  imagePullSecrets: []

  # Port of the HAProxy Service, which clients connect to.
  servicePort: 6379

  # Port on which HAProxy takes connections for the master inside its pod. null:
  # 6379.
  containerPort: 6379

  # The Service in front of HAProxy.
  service:
    # How the Service can be reached: inside the cluster (ClusterIP), on a port
    # of every node (NodePort) or through a load balancer (LoadBalancer). Empty:
    # ClusterIP.
    type: ClusterIP

    # Fixed cluster address of the Service. Empty: the cluster chooses one.
    # Cannot be changed later.
    clusterIP: ""

    # Port to open on every node, for type NodePort. Empty: the cluster chooses
    # one.
    nodePort: null

    # The load balancer that serves a Service of type LoadBalancer. Kubernetes
    # refuses a later change. Empty: the default one.
    loadBalancerClass: null

    # Address to ask the load balancer for, for type LoadBalancer.
    loadBalancerIP: null

    # Address ranges, such as 192.168.1.0/24, that may use the load balancer.
    # Empty: everybody.
    loadBalancerSourceRanges: []

    # For type LoadBalancer: Local keeps the address of the client and uses only
    # nodes that run HAProxy, Cluster uses all nodes.
    externalTrafficPolicy: null

    # Which proxy a client gets. With PreferSameNode it is the one on its own
    # node, if there is one, so the loss of another node does not reach it;
    # otherwise one of its zone. ifSupported: PreferSameNode if the cluster is
    # known to run Kubernetes 1.34 or newer. auto: ifSupported for a DaemonSet
    # without Linkerd, otherwise none. none: any proxy.
    # trafficDistribution: auto

    # Addresses outside the cluster that route to this Service. A list, or a map
    # whose values count.
    externalIPs: {}

    # Whether the Service has one address family or two. Empty: the default of
    # the cluster.
    ipFamilyPolicy: ""

    # Address families of the Service, the preferred one first.
    ipFamilies: []

    # Labels of the HAProxy Service.
    labels: {}

    # Annotations of the HAProxy Service, for example for the load balancer of
    # your cloud.
    annotations: null

  # A second port that spreads reads over the replicas.
  readOnly:
    # Opens the port for reads. Replicas may lag a little behind the master.
    # enabled: false

    # Port for reads, in the Service and in the pod. null: 6380.
    port: 6380

  # More ports for the HAProxy pods and their Service, for frontends that you
  # add in haproxy.extraConfig.
  additionalPorts: []

  # TLS between clients and HAProxy, on the port for the master.
  tls:
    # Takes TLS connections only on the port for the master.
    # enabled: false

    # Name of the Secret with the certificate for HAProxy. Needed when
    # haproxy.tls.enabled is on. Expressions in {{ }} are filled in.
    secretName: ""

    # Key inside that Secret: one PEM text with certificate and private key.
    keyName: null

    # With "yes", clients need a certificate from the CA in tls.caCertFile, also
    # on the read-only port. Empty: they do if redis.authClients is "yes".
    authClients: ""

    # Folder in the HAProxy pod where the Secret is mounted.
    certMountPath: /tmp/

  # How long a new connection waits for a master during a hand-over or failover,
  # before HAProxy closes it. 0: it is closed at once. Needs an HAProxy with
  # Lua, as in the official image.
  # holdSeconds: 10

  # What happens to new connections while too few Sentinels agree on a master:
  # reject closes them after haproxy.holdSeconds, role sends them to a member
  # that says it is the master, and there may be two of those.
  onNoQuorum: reject

  # How long HAProxy waits. Times take a unit: us, ms, s, m, h or d. A bare
  # number means milliseconds.
  timeout:
    # Longest wait for a connection to Redis. The client then waits for a master
    # and gets a second try, unless HAProxy has given the master up meanwhile.
    # connect: 1500ms

    # Longest time without data from Redis on a connection that has not yet
    # carried data in both directions. After that haproxy.timeout.tunnel
    # applies.
    server: 330s

    # Longest time without data from a client on a connection that has not yet
    # carried data in both directions. After that haproxy.timeout.tunnel
    # applies.
    client: 330s

    # Longest wait for the answer to a check. Must not be longer than
    # haproxy.checkInterval.
    # check: 1s

    # HAProxy closes a connection after this time without data. Make it longer
    # than the longest pause between messages to your Pub/Sub subscribers.
    tunnel: 1h

  # Time between two checks of the same server, with a unit such as 500ms or 1s.
  # A new master is found within haproxy.voteInterval.
  # checkInterval: 1s

  # How many checks in a row must fail before HAProxy sends no more clients to a
  # Redis server. Clients do not notice a pause of Redis that is shorter than
  # this number times checkInterval.
  # checkFall: 3

  # Time between two checks after one has failed. Clients leave an old master
  # after haproxy.checkFall such checks. null: haproxy.checkInterval.
  # checkFastInterval: 250ms

  # How often HAProxy asks each Sentinel for the master and each replica for its
  # role during a failover; up to 250ms, it asks for roles at least every 100ms.
  # A shorter time finds a new master sooner and uses more processor time. null:
  # haproxy.checkInterval.
  # voteInterval: 250ms

  # Most threads of one HAProxy pod, from HAProxy 3.0 on. Each costs memory.
  # null, or nbthread in haproxy.extraConfig: no limit, and by default one for
  # each processor of the node.
  maxThreads: 4

  # Most connections of one HAProxy pod. null: HAProxy reserves memory for as
  # many connections as the node allows, which can be too much.
  # maxconn: 4096

  # Restarts HAProxy when it no longer answers. Only the times can be changed,
  # not the check. null removes the probe.
  livenessProbe:
    # Seconds to wait after the container has started before the first check.
    initialDelaySeconds: 5

    # Seconds from one check to the next.
    # periodSeconds: 10

    # Seconds after which a check without an answer counts as failed. null: 1,
    # the default of Kubernetes.
    # timeoutSeconds: 5

    # How many checks in a row must fail before the container is restarted.
    # null: 3, the default of Kubernetes.
    # failureThreshold: 3

  # When HAProxy stops, connections still open after this time are cut, for
  # example 20s. null: no limit.
  # hardStopAfter: 20s

  # Sends a client always to the same server while that server is available.
  # Useful for reads.
  stickyBalancing: false

  # IPv6 in HAProxy.
  IPv6:
    # Listens on IPv6 as well as IPv4. Turn it off where the nodes have IPv6
    # switched off, or HAProxy cannot start.
    enabled: true

  # Text added at the end of the generated haproxy.cfg, exactly as written.
  extraConfig: null

  # Your own haproxy.cfg. It replaces the generated one and haproxy.extraConfig.
  # Expressions in {{ }} are filled in.
  customConfig: null

  # Metrics and statistics of HAProxy.
  metrics:
    # Serves Prometheus metrics and a statistics page. The pods get scrape
    # annotations unless a ServiceMonitor is asked for.
    # enabled: false

    # Port for metrics. null: 9101.
    port: 9101

    # Name of that port in its Service.
    portName: http-exporter-port

    # Whether metrics and statistics have a Service of their own,
    # NAME-haproxy-metrics, which only the cluster can reach. null: if the
    # HAProxy Service can be reached from outside the cluster, through its type
    # or externalIPs.
    # separateService: null

    # HTTP path of the metrics.
    scrapePath: /metrics

    # A ServiceMonitor that tells the Prometheus Operator to scrape HAProxy.
    serviceMonitor:
      # Creates a ServiceMonitor for HAProxy, for clusters that run the
      # Prometheus Operator. The scrape annotations on the pods are left out
      # then.
      # enabled: false

      # Namespace of the ServiceMonitor. Empty: the namespace of the release.
      namespace: ""

      # Time between two scrapes, for example 30s. Empty: the default of
      # Prometheus.
      interval: ""

      # HTTP path to scrape. Empty: the default of Prometheus, /metrics.
      telemetryPath: ""

      # Labels of the ServiceMonitor. Many Prometheus installations pick up only
      # those with a certain label, for example release.
      labels: {}

      # Time after which a scrape is given up, for example 10s. Empty: the
      # default of Prometheus.
      timeout: ""

      # Further fields for the endpoint of the ServiceMonitor, such as
      # honorLabels or tlsConfig, copied as they are.
      endpointAdditionalProperties: {}

      # Creates the ServiceMonitor without checking that the cluster has this
      # kind.
      disableAPICheck: false

  # CPU and memory to request for the HAProxy container, and the limits on them,
  # as Kubernetes writes resources. What you write replaces the default as a
  # whole.
  # resources:
  #   requests:
  #     cpu: 20m
  #     memory: 48Mi

  # The container that prepares the HAProxy configuration.
  init:
    # CPU and memory to request for that container, and the limits on them, as
    # Kubernetes writes resources.
    resources: {}

  # Settings of the two scratch volumes of a HAProxy pod, such as medium and
  # sizeLimit.
  emptyDir: {}

  # How a change reaches running HAProxy pods.
  deploymentStrategy:
    # RollingUpdate replaces the pods step by step, Recreate stops them all
    # first.
    type: RollingUpdate

    # How many pods may be missing (maxUnavailable) or extra (maxSurge) during
    # an update. If there is one pod per node and no free node, an update works
    # only with maxSurge 0 and maxUnavailable 1.
    # rollingUpdate:
    #   maxSurge: 0
    #   maxUnavailable: 1

  # How many HAProxy pods may be away while nodes are drained: either
  # maxUnavailable or minAvailable. Empty: no budget is created.
  podDisruptionBudget: {}
    # maxUnavailable: 1

  # Seconds a HAProxy pod has to finish its connections before it is killed.
  # null: the default of Kubernetes, 30.
  # terminationGracePeriodSeconds: 30

  # What runs in the HAProxy container right after its start (postStart) and
  # before its end (preStop).
  lifecycle: {}
    # preStop:
    #   exec:
    #     command:
    #     - /bin/sh
    #     - -c
    #     - sleep 3; kill -USR1 1; while kill -0 1; do sleep 1; done

  # true: two HAProxy pods never run on the same node; a pod without a free node
  # waits. false: they share a node only if there is no other.
  # hardAntiAffinity: true

  # HAProxy pods run on nodes with different values of this label. null: the
  # top-level topologyKey.
  topologyKey: null

  # The whole affinity of the HAProxy pods, as a map or as text. Replaces
  # haproxy.hardAntiAffinity and haproxy.additionalAffinities. Expressions in
  # {{ }} are filled in.
  affinity: ""

  # More affinities for the HAProxy pods, such as nodeAffinity, in addition to
  # the rule that keeps them on different nodes.
  additionalAffinities: {}

  # Labels a node must have to run HAProxy. null: the top-level nodeSelector.
  nodeSelector: null

  # Taints that HAProxy pods tolerate. null: the top-level tolerations.
  tolerations: null

  # Spreads the HAProxy pods over zones or other places. Empty or null: the
  # top-level topologySpreadConstraints.
  topologySpreadConstraints: {}
    # Spreads the pods evenly over zones or other places.
    # enabled: false

    # How many more pods one place may have than another. Empty: 1.
    # maxSkew: null

    # Label of the nodes with the name of the zone or place. Empty:
    # topology.kubernetes.io/zone.
    # topologyKey: ""

    # DoNotSchedule: a pod waits until it can follow the rule. ScheduleAnyway:
    # it follows the rule if possible. Empty: ScheduleAnyway.
    # whenUnsatisfiable: ""

  # PriorityClass of the HAProxy pods. Empty: global.priorityClassName.
  priorityClassName: ""

  # Firewall rules for the HAProxy pods.
  networkPolicy:
    # Creates a NetworkPolicy for HAProxy. Clients then need a rule in
    # ingressRules.
    # enabled: false

    # Annotations of that NetworkPolicy.
    annotations: {}

    # Labels of that NetworkPolicy.
    labels: {}

    # Who may connect to HAProxy.
    ingressRules: []

    # Where HAProxy may connect to, besides Redis and port 53 of all pods. A
    # list here replaces the rules for NodeLocal DNS and OpenShift's DNS.
    # egressRules:
    # - selectors:
    #   - ipBlock:
    #       cidr: 169.254.0.0/16
    #   ports:
    #   - port: 53
    #     protocol: UDP
    #   - port: 53
    #     protocol: TCP
    # - selectors:
    #   - namespaceSelector:
    #       matchLabels:
    #         kubernetes.io/metadata.name: openshift-dns
    #   ports:
    #   - port: 5353
    #     protocol: UDP
    #   - port: 5353
    #     protocol: TCP

  # Security settings of the HAProxy pods.
  securityContext:
    # User id the pod runs as.
    runAsUser: 99

    # Group id that owns the volumes of the pod.
    fsGroup: 99

    # Refuses to start the pod as root.
    runAsNonRoot: true

  # Security settings of the containers in a HAProxy pod.
  containerSecurityContext:
    # Refuses to start a container as root.
    runAsNonRoot: true

    # Whether a process can get more rights than its parent.
    allowPrivilegeEscalation: false

    # Filter for the system calls a container may make.
    seccompProfile:
      # Which filter: RuntimeDefault, Localhost or Unconfined.
      type: RuntimeDefault

    # Linux capabilities to add or drop.
    capabilities:
      # Capabilities taken away from the container.
      drop:
      - ALL

  # The ServiceAccount of HAProxy.
  serviceAccount:
    # Creates a ServiceAccount for HAProxy.
    create: true

    # Puts the token for the Kubernetes API into the HAProxy pods. HAProxy
    # itself does not use it.
    # automountToken: false

  # ServiceAccount that HAProxy uses when haproxy.serviceAccount.create is off.
  serviceAccountName: redis-sa

  # Labels of the HAProxy pods.
  labels: {}

  # Whether the HAProxy Deployment selects its pods by the label component, too.
  # false: for a release that DandyDeveloper's chart 4.34.0 or older installed,
  # because Kubernetes cannot change a selector.
  # componentInSelector: true

  # Annotations of the HAProxy pods. Changing them restarts the pods.
  podAnnotations: {}

  # Annotations of the HAProxy Deployment or DaemonSet.
  deploymentAnnotations: {}

  # Accepted for values files of DandyDeveloper's chart.
  annotations: {}

  # The test pod that connects through HAProxy.
  tests:
    # CPU and memory to request for that test pod, and the limits on them, as
    # Kubernetes writes resources.
    resources: {}

# Disk for the data of each Redis pod.
persistentVolume:
  # Gives each Redis pod a volume of its own that outlives the pod. Off: the
  # data lives in hostPath or emptyDir.
  # enabled: true

  # Size of each volume, such as 10Gi. Kubernetes refuses a change in an
  # installed StatefulSet; docs/operate.md shows how to grow the volumes.
  # size: 10Gi

  # StorageClass of the volumes. Empty: the cluster's default class. "-": none,
  # for volumes made by hand.
  # storageClass: null

  # A container that runs as root first makes the Redis user the owner of the
  # volume. For volumes that ignore fsGroup, as many of NFS do.
  chown: false

  # How a volume may be mounted. ReadWriteOnce suits nearly every storage.
  # accessModes:
  # - ReadWriteOnce

  # Annotations of the volume claims, for example for backup tools.
  annotations: {}

  # Labels of the volume claims.
  labels: {}

# A folder of the node for the data, used if persistentVolume.enabled is off.
hostPath:
  # Folder on the node that holds the data. The data stays behind when the pod
  # moves to another node. Expressions in {{ }} are filled in.
  path: ""

  # A container that runs as root first makes the Redis user the owner of that
  # folder.
  chown: true

# Settings of the volume that holds the data when neither persistentVolume nor
# hostPath is used, such as sizeLimit. Its data ends with the pod.
emptyDir: {}

# Keeps the prepared configuration, which holds the passwords, in memory instead
# of on the data volume.
# configInMemory: true

# true: two Redis pods never run on the same node; a pod without a free node
# waits. false: they share a node only if there is no other.
# hardAntiAffinity: true

# Redis pods run on nodes with different values of this label. The default label
# has another value on each node.
topologyKey: kubernetes.io/hostname

# The whole affinity of the Redis pods, as a map or as text. Replaces
# hardAntiAffinity and additionalAffinities. Expressions in {{ }} are filled in.
affinity: ""

# More affinities for the Redis pods, such as nodeAffinity, in addition to the
# rule that keeps them on different nodes.
additionalAffinities: {}

# Spreads the Redis pods, and the HAProxy pods too, over zones or other places.
topologySpreadConstraints:
  # Spreads the pods evenly over zones or other places.
  # enabled: false

  # How many more pods one place may have than another. Empty: 1.
  maxSkew: ""

  # Label of the nodes with the name of the zone or place. Empty:
  # topology.kubernetes.io/zone.
  topologyKey: ""

  # DoNotSchedule: a pod waits until it can follow the rule. ScheduleAnyway: it
  # follows the rule if possible. Empty: ScheduleAnyway.
  whenUnsatisfiable: ""

# Labels a node must have to run Redis. They also apply to HAProxy unless
# haproxy.nodeSelector is set.
nodeSelector: {}

# Taints that Redis pods tolerate. They also apply to HAProxy unless
# haproxy.tolerations is set.
tolerations: []

# How many Redis pods may be away while nodes are drained: either maxUnavailable
# or minAvailable. Empty: no budget is created.
podDisruptionBudget: {}
  # maxUnavailable: 1

# Certificates for TLS in Redis and Sentinel.
tls:
  # Name of the Secret with the certificate files. Needed for redis.tlsPort and
  # sentinel.tlsPort. Expressions in {{ }} are filled in.
  # secretName: ""

  # The issuer of cert-manager that signs the certificate.
  issuerRef:
    # With a name, a Certificate of cert-manager is rendered, for all names of
    # the release. The file names under tls are not used then, and
    # tls.secretName and haproxy.tls.secretName may be empty.
    name: ""

    # Issuer, ClusterIssuer, or the kind of an external issuer.
    kind: Issuer

    # API group of the issuer.
    group: cert-manager.io

  # More names for that Certificate, such as that of a load balancer.
  extraDnsNames: []

  # File in that Secret with the certificate.
  certFile: redis.crt

  # File in that Secret with the private key.
  keyFile: redis.key

  # File in that Secret with the certificate of the authority that signed it.
  caCertFile: ca.crt

  # File in that Secret with Diffie-Hellman parameters. Only old TLS versions
  # need it.
  dhParamsFile: null

# Firewall rules for the Redis pods.
networkPolicy:
  # Creates a NetworkPolicy for Redis. The members and HAProxy can still reach
  # each other. All others need a rule in ingressRules.
  # enabled: false

  # Pods of all namespaces can read the metrics of Redis and HAProxy, so that
  # Prometheus can run in any of them.
  # monitoring: true

  # Annotations of that NetworkPolicy.
  annotations: {}

  # Labels of that NetworkPolicy.
  labels: {}

  # Who else may connect to the Redis pods.
  ingressRules: []

  # Where the Redis pods may connect to, besides each other. A list here
  # replaces the rules for DNS, so keep port 53 open in it, and 5353 on
  # OpenShift.
  # egressRules:
  # - selectors:
  #   - namespaceSelector: {}
  #   - ipBlock:
  #       cidr: 169.254.0.0/16
  #   ports:
  #   - port: 53
  #     protocol: UDP
  #   - port: 53
  #     protocol: TCP
  # - selectors:
  #   - namespaceSelector:
  #       matchLabels:
  #         kubernetes.io/metadata.name: openshift-dns
  #   ports:
  #   - port: 5353
  #     protocol: UDP
  #   - port: 5353
  #     protocol: TCP

# Security settings of the Redis pods.
securityContext:
  # User id the pod runs as.
  runAsUser: 1000

  # Group id that owns the volumes of the pod.
  fsGroup: 1000

  # Refuses to start the pod as root.
  runAsNonRoot: true

# Security settings of the containers in a Redis pod.
containerSecurityContext:
  # User id the containers run as. It also owns the data folder where
  # hostPath.chown is on.
  runAsUser: 1000

  # Refuses to start a container as root.
  runAsNonRoot: true

  # Whether a process can get more rights than its parent.
  allowPrivilegeEscalation: false

  # Filter for the system calls a container may make.
  seccompProfile:
    # Which filter: RuntimeDefault, Localhost or Unconfined.
    type: RuntimeDefault

  # Linux capabilities to add or drop.
  capabilities:
    # Capabilities taken away from the container.
    drop:
    - ALL

# The ServiceAccount of the Redis pods.
serviceAccount:
  # Creates a ServiceAccount. Off: the pods use the one in serviceAccount.name,
  # or default.
  create: true

  # Name of the ServiceAccount. Empty: the full name of the release.
  name: ""

  # Puts the token for the Kubernetes API into the Redis pods. Redis does not
  # need it.
  automountToken: false

  # Annotations of the ServiceAccount, for example to give it a role in your
  # cloud.
  annotations: {}

# Rights in the Kubernetes API.
rbac: {}
  # Creates a Role and a RoleBinding for each ServiceAccount of the release.
  # create: false

# The metrics exporter for Prometheus, one beside every Redis.
exporter:
  # Adds the exporter to every Redis pod.
  # enabled: false

  # Image of the exporter, without its tag.
  image: quay.io/oliver006/redis_exporter

  # Tag of that image.
  # tag: v1.97.0

  # When a node fetches the image: each time, only when it is missing, or never.
  pullPolicy: IfNotPresent

  # Port on which the exporter serves its metrics.
  port: 9121

  # Name of that port: up to 15 small letters, digits and dashes.
  portName: exporter-port

  # HTTP path of the metrics, for the scrape annotation of the pods.
  scrapePath: /metrics

  # Host at which the exporter finds Redis. Empty: localhost.
  address: localhost

  # Lets the exporter talk to Redis over TLS, on redis.tlsPort.
  # sslEnabled: false

  # More options for the exporter: each entry becomes --key=value.
  extraArgs: {}

  # A Lua script for your own metrics, which the exporter runs in Redis.
  script: ""

  # CPU and memory to request for the exporter container, and the limits on
  # them, as Kubernetes writes resources.
  resources: {}

  # Restarts the exporter when its check fails. Copied into the pod as it is;
  # null leaves the probe out.
  livenessProbe:
    # The check, as an HTTP request. null, together with another kind of check,
    # replaces it.
    httpGet: {}
      # HTTP path to ask for.
      # path: /metrics

      # Port to ask on, as a number or by name.
      # port: 9121

    # Seconds to wait after the container has started before the first check.
    initialDelaySeconds: 15

    # Seconds after which a check without an answer counts as failed.
    timeoutSeconds: 3

    # Seconds from one check to the next.
    periodSeconds: 15

  # Checks that the exporter serves metrics. Copied into the pod as it is; null
  # leaves the probe out.
  readinessProbe:
    # The check, as an HTTP request. null, together with another kind of check,
    # replaces it.
    httpGet: {}
      # HTTP path to ask for.
      # path: /metrics

      # Port to ask on, as a number or by name.
      # port: 9121

    # Seconds to wait after the container has started before the first check.
    initialDelaySeconds: 15

    # Seconds after which a check without an answer counts as failed.
    timeoutSeconds: 3

    # Seconds from one check to the next.
    periodSeconds: 15

    # How many checks in a row must pass before the container counts as ready.
    successThreshold: 2

  # A ServiceMonitor that tells the Prometheus Operator to scrape the exporters.
  serviceMonitor:
    # Creates a ServiceMonitor for the exporters, for clusters that run the
    # Prometheus Operator. The scrape annotations on the pods are left out then.
    # enabled: false

    # Namespace of the ServiceMonitor. Empty: the namespace of the release.
    namespace: ""

    # Time between two scrapes, for example 30s. Empty: the default of
    # Prometheus.
    interval: ""

    # HTTP path to scrape. Empty: the default of Prometheus, /metrics.
    telemetryPath: ""

    # Labels of the ServiceMonitor. Many Prometheus installations pick up only
    # those with a certain label, for example release.
    labels: {}

    # Time after which a scrape is given up, for example 10s. Empty: the default
    # of Prometheus.
    timeout: ""

    # Further fields for the endpoint of the ServiceMonitor, such as honorLabels
    # or tlsConfig, copied as they are.
    endpointAdditionalProperties: {}

    # Creates the ServiceMonitor without checking that the cluster has this
    # kind.
    disableAPICheck: false

    # Rules of the Prometheus Operator that change labels before the scrape.
    relabelings: []

    # Rules of the Prometheus Operator that change or drop metrics after the
    # scrape.
    metricRelabelings: []

# Alerts and recorded metrics for the Prometheus Operator.
prometheusRule:
  # Creates a PrometheusRule. The cluster must know that kind.
  # enabled: false

  # Adds alerts for no master, two masters, a replica out of sync, quorum at
  # risk, memory near its limit, failing saves and no recent backup. Needs the
  # exporter.
  alerts: false

  # Labels of the PrometheusRule, by which your Prometheus picks it up.
  additionalLabels: {}

  # Namespace of the PrometheusRule. Empty: wherever the manifests are applied.
  namespace: null

  # Time between two evaluations of the rules.
  interval: 10s

  # The rules, as Prometheus writes them. Expressions in {{ }} are filled in, so
  # write '{{ "{{ $labels.pod }}" }}' for expressions of Prometheus.
  rules: []

# Begins as a copy of a Redis that runs already, and takes over from it when
# this block is taken out of the values. [redisha move](move.md) does all of it.
join:
  # Host of the Redis to copy, which must have the same password as this
  # release. Empty: off.
  host: ""

  # Port of that Redis.
  port: 6379

  # Whether that Redis speaks TLS. Its certificate must be signed by the CA in
  # `tls.secretName`.
  tls: false

# Scheduled backups, to a volume claim or an S3-compatible store.
backup:
  # Creates a CronJob that takes a dump from a replica, checks it and stores it.
  # enabled: false

  # When, as a cron schedule in the time zone of the cluster.
  schedule: 0 3 * * *

  # How many backups of this release stay. Older ones are deleted after a new
  # one is stored.
  keep: 7

  # Seconds a backup may take, with its two retries.
  timeout: 3600

  # Hours without a backup after which the alert of prometheusRule.alerts fires.
  maxAgeHours: 26

  # Name of a PersistentVolumeClaim for the backups. You create it, so it
  # outlives the release.
  existingClaim: ""

  # Store the backups in a bucket.
  s3:
    # A folder for this release in an existing bucket, such as
    # s3://bucket/cache.
    # destination: ""

    # URL of an S3-compatible store, such as https://s3.example.com. Empty:
    # Amazon S3.
    endpoint: ""

    # Region of the bucket. Empty: the default of the client.
    region: ""

    # Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and any RCLONE_
    # variables. Empty: the role of the service account.
    existingSecret: ""

  # The image that transfers backups, also for restore.s3 and restore.ssh.
  image:
    # Image with rclone and a shell.
    repository: docker.io/rclone/rclone

    # Tag of that image.
    tag: 1.76.0

  # Annotations of the backup pods, for example for a service mesh.
  podAnnotations: {}

  # Requests and limits of each container of a backup, as Kubernetes writes
  # resources.
  resources: {}

# Starts a new release from a saved dump. It fills empty volumes only; 'redisha
# restore' replaces the data of a running release.
restore:
  # Seconds a restore may take.
  timeout: 600

  # Takes the credentials for the restore from the Secret named in the top-level
  # existingSecret, instead of from this file.
  existingSecret: false

  # Restore from an S3 bucket.
  s3:
    # Address of the dump, such as s3://bucket/dump.rdb. A folder of scheduled
    # backups stands for the newest one. Empty or false: off.
    # source: ""

    # URL of an S3-compatible store, such as https://s3.example.com. Empty:
    # Amazon S3.
    endpoint: ""

    # Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, instead of the
    # keys in this file.
    existingSecret: ""

    # Access key of the bucket, in clear text.
    access_key: ""

    # Secret key of the bucket, in clear text.
    secret_key: ""

    # Region of the bucket. Empty: the default of the client.
    region: ""

    # The image that fetches the dump from the bucket.
    image:
      # Image with rclone or s3cmd. Empty, and no tag: backup.image.
      repository: ""

      # Tag of that image. Empty: latest, if a repository is given.
      tag: ""

  # Restore from another machine over SSH.
  ssh:
    # Address of the dump, such as user@host:/path/dump.rdb. Empty or false:
    # off.
    # source: ""

    # Private SSH key that opens that machine, in clear text.
    key: ""

    # Public keys of that machine, as lines of a known_hosts file. Empty: any
    # key is accepted, with a message.
    knownHosts: ""

    # The image that fetches the dump over SSH.
    image:
      # Image with rclone or scp. Empty, and no tag: backup.image.
      repository: ""

      # Tag of that image. Empty: latest, if a repository is given.
      tag: ""

  # Restore from another Redis that is running.
  redis:
    # Address of that Redis, such as redis://user:password@host:6379. Only the
    # first member copies, and only while it has no data. Empty or false: off.
    source: ""

# The containers that prepare a Redis pod.
init:
  # CPU and memory to request for each container that prepares a Redis pod,
  # restores included, and the limits on them, as Kubernetes writes resources.
  resources: {}

# A container that changes kernel settings of the node before Redis starts. The
# cluster must allow such containers.
sysctlImage:
  # Adds that container.
  # enabled: false

  # Its command and arguments.
  command: []

  # Registry of its image. Empty: docker.io.
  registry: public.ecr.aws/docker/library

  # Name of its image in that registry.
  repository: busybox

  # Tag of its image. Empty: latest.
  tag: 1.38.0

  # When a node fetches the image: each time, only when it is missing, or never.
  pullPolicy: Always

  # Mounts the folder /sys of the node in that container, at /host-sys.
  mountHostSys: false

  # CPU and memory to request for that container, and the limits on them, as
  # Kubernetes writes resources.
  resources: {}

# More init containers for the Redis pods, run last. Copied as they are.
extraInitContainers: []

# More containers for the Redis pods. Copied as they are.
extraContainers: []

# More volumes for the Redis pods. Copied as they are.
extraVolumes: []

# Labels for all objects and pods, except volume claims. They cannot replace the
# labels that selectors use.
extraLabels: {}

# Adds the labels app.kubernetes.io/name, instance, component and managed-by to
# the old ones. Selectors do not change.
# standardLabels: true

# Labels of the Redis pods only.
labels: {}

# Labels of the headless Service only.
serviceLabels: {}

# Annotations of the headless Service and of the announce Service of every
# member.
# serviceAnnotations: {}

# The ConfigMap with configuration and scripts.
configmap:
  # Labels of that ConfigMap only.
  labels: {}

# The test pod of DandyDeveloper's chart that checks the scripts. redisha does
# not create it.
configmapTest:
  # The image of that test pod.
  image: {}
    # Image with the program shellcheck.
    # repository: ""

    # Tag of that image.
    # tag: ""

  # CPU and memory to request for that test pod, and the limits on them, as
  # Kubernetes writes resources.
  # resources: {}

# Changes only a test pod. Use redis.podAnnotations for the Redis pods.
# podAnnotations: {}

# DNS domain of the cluster. redisha uses it in the addresses that it prints.
clusterDomain: cluster.local

# More objects for the release, such as an ExternalSecret. One without a
# namespace gets that of the release. Expressions in {{ }} are filled in; write
# {{ "{{ .password }}" }} for one that must stay.
extraObjects: []

# A profile, or a list of them, whose values count where you write none:
# recommended, fast-failover, home-lab, valkey, argo-cd or redis-ha. A later one
# wins. redis-ha has the defaults of DandyDeveloper's chart.
profile: ""

# Checks to ignore: the id that a message shows in brackets, and your reason.
# With values/unknown-key, unknown keys that would be refused get a warning, and
# the others none.
ignoreChecks: {}

# Whether a parent chart installs the release. redisha ignores it.
# enabled: false

# Values that several charts share. redisha ignores entries of other charts.
global:
  # A list of pull secrets for the pods that have none of their own, each as
  # NAME or as name: NAME. Other entries, expressions and anything but a list
  # are left to other charts.
  imagePullSecrets: []

  # PriorityClass for the Redis and the HAProxy pods, unless one has its own.
  priorityClassName: ""

  # Settings for special kinds of clusters.
  compatibility:
    # Settings for OpenShift.
    openshift:
      # Whether to leave out user and group ids, because OpenShift chooses them.
      # auto: if the cluster is OpenShift. force: always. Any other word, such
      # as disabled: never.
      adaptSecurityContext: auto
