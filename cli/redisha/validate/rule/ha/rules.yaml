# MemberRules

too-few-members:
  severity: warning
  promise: A release has at least three members.
  why: >-
    A failover needs a majority of all known Sentinels; with only one or two, the loss of one leaves no majority,
    and no replica is promoted (Redis documentation, Sentinel).
  remedy: >-
    Run 3 members, or accept an outage whenever one member is down. redisha's profile single does that, with one proxy
    that is replaced without a gap.
  values: replicas

even-members:
  severity: warning
  promise: The number of members is odd.
  why: >-
    Four Sentinels survive the loss of one, just as three do, and a partition into equal halves leaves no majority
    on either side (Redis documentation, Sentinel).
  remedy: Run one member more, or one fewer.
  values: replicas

members-scaled:
  severity: warning
  promise: A StatefulSet and its autoscaler keep the number of members that the release was rendered for. An overlay is checked only after kustomize build.
  why: >-
    redisha and DandyDeveloper's chart 4.53.0 render a Service and a Sentinel id for each member, and the quorum for all. A further
    pod cannot start, and fewer than a majority elect no master (Redis documentation, Sentinel); both are errors.
  remedy: Remove the autoscaler or the patch, and change the number of members only with the value replicas.

pod-not-replaced:
  severity: warning
  promise: A StatefulSet or Deployment makes the pods of Redis and Sentinel.
  why: >-
    A Pod without a controller is gone for good when its node is drained or lost (Kubernetes documentation, Pods), so each
    such event takes a member or a vote away.
  remedy: Write a StatefulSet.

members-may-share-node:
  severity: info
  promise: The members run on different nodes.
  why: >-
    If two of three members run on one node, the loss of that node is also the loss of the majority (Kubernetes
    documentation, pod anti-affinity).
  remedy: Add a podAntiAffinity over kubernetes.io/hostname, or topologySpreadConstraints, that selects the members.
  remedyInValues: Set hardAntiAffinity to true.
  values: hardAntiAffinity

pods-start-in-parallel:
  severity: info
  promise: Pods start one after another.
  why: >-
    When all members start for the first time together, no master exists yet and each start script has to decide
    alone; scripts that do not expect this create two masters.
  remedy: >-
    Write podManagementPolicy: OrderedReady, unless the start scripts agree on the first master, as those of redisha
    do.
  values: podManagementPolicy

evicted-first:
  severity: info
  promise: The containers of Redis and HAProxy request cpu and memory.
  why: >-
    Pods without requests have the quality of service BestEffort: they are killed and evicted first when their node
    runs short, and the scheduler puts any number of them on it (Kubernetes documentation, Pod Quality of Service
    Classes).
  remedy: Write resources.requests.
  values: redis.resources, haproxy.resources

pod-security-level:
  severity: info
  promise: The pods of Redis and HAProxy reach the level restricted of the Pod Security Standards.
  why: >-
    A namespace with the label pod-security.kubernetes.io/enforce refuses pods of a lower level, init containers and
    sidecars included, so the release cannot move to a stricter one (Kubernetes documentation, Pod Security
    Standards).
  remedy: Set what is named in the securityContext of the pod or the container.
  values: containerSecurityContext, haproxy.containerSecurityContext

clients-must-speak-sentinel:
  severity: info
  promise: Clients that do not use Sentinel can reach the master.
  why: >-
    No Service of the release routes to the master only: a client that does not ask Sentinel reaches a replica two
    times out of three and gets READONLY (Redis documentation, Sentinel clients).
  remedy: Use clients that support Sentinel, or put HAProxy in front.
  values: haproxy.enabled

members-without-budget:
  severity: info
  promise: A PodDisruptionBudget covers the members.
  why: >-
    Without one, several nodes can be drained at the same time, with all members on them (Kubernetes documentation,
    disruptions).
  remedy: 'Add a PodDisruptionBudget with maxUnavailable: 1.'
  remedyInValues: Set podDisruptionBudget.maxUnavailable to 1.
  values: podDisruptionBudget

budget-allows-losing-quorum:
  severity: warning
  promise: A budget leaves a majority of the Sentinels running.
  why: >-
    Node drains may evict as many pods at a time as the budget allows; without a majority there is no failover
    (Kubernetes documentation, disruptions; Redis documentation, Sentinel).
  remedy: 'Write maxUnavailable: 1 and no minAvailable.'
  values: podDisruptionBudget

budget-forbids-draining:
  severity: warning
  promise: A budget allows one pod to be evicted.
  why: >-
    A drain waits until the budget allows the eviction; a budget that never does blocks every update of the cluster
    (Kubernetes documentation, disruptions).
  remedy: 'Write maxUnavailable: 1 and no minAvailable.'
  values: podDisruptionBudget, haproxy.podDisruptionBudget

budget-counts-others:
  severity: warning
  promise: The budget of Redis or HAProxy selects the pods of one workload.
  why: >-
    A PodDisruptionBudget counts all pods that it selects (Kubernetes documentation, Specifying a Disruption
    Budget): healthy proxies make up for missing members, so more members may be drained at a time than the number
    says, or a broken proxy keeps nodes from being drained.
  remedy: Add labels to the selector that only the pods of one workload have.
  values: podDisruptionBudget, haproxy.podDisruptionBudget

# NetworkAccessRules: names

announce-service-missing:
  promise: If members are announced by Services, each member has one.
  why: >-
    The start script of a member waits for the address of its own Service and gives up without it, so this pod never
    starts (the most reported fault of Redis HA on Kubernetes).
  remedy: Add a Service that selects statefulset.kubernetes.io/pod-name of this pod and its other labels.
  values: replicas

announce-service-crossed:
  promise: The announce Service whose name ends in a number selects the pod with that number.
  why: >-
    The start scripts use the number of their pod as the number of their Service; if the two differ, a member
    announces the address of another one, and two members replicate from each other.
  remedy: Select the pod of the same number.

announce-service-hides-unready:
  promise: An announce Service also publishes pods that are not ready.
  why: >-
    Sentinel and the replicas reach a member by this Service only: without publishNotReadyAddresses a master whose
    readiness probe fails once is cut off and replaced, and a starting member cannot be asked (Kubernetes
    documentation, Service).
  remedy: 'Write publishNotReadyAddresses: true.'

hostnames-not-resolved:
  promise: If members are known by names, sentinel.conf has resolve-hostnames yes.
  why: >-
    Without it Sentinel refuses to start with the name of a master, and announce-hostnames alone has no names to
    announce (Redis documentation, Sentinel, IP Addresses and DNS names).
  remedy: Write sentinel resolve-hostnames yes before the line sentinel monitor.
  remedyInValues: Set sentinel.resolveHostnames to true.
  values: sentinel.resolveHostnames

master-address-wrong:
  promise: sentinel monitor and replicaof name the Redis that is master at first, by a name or address that stays.
  why: >-
    Sentinel ends at once if the name does not exist, and asks a wrong port or a random member without result. Behind
    127.0.0.1 each Sentinel finds another Redis, and it passes that address on to clients (Redis documentation, Sentinel).
  remedy: 'Write the name of the first pod, such as redis-0.redis, with the port that it listens on.'

not-one-master:
  promise: One Redis starts as the master, and all others follow it.
  why: >-
    A Redis without replicaof is a master with data of its own, which Sentinel does not know. One that follows itself never
    accepts a write (measured).
  remedy: Let a start script write replicaof in all pods but that of the master, for which it asks Sentinel.

pod-addresses-outside:
  severity: warning
  promise: Clients outside the cluster get addresses from Sentinel that they can reach.
  why: >-
    Sentinel answers with the address of a pod, and most networks reach pods only from inside the cluster (Redis
    documentation, Sentinel, Docker, NAT, and possible issues).
  remedy: Write replica-announce-ip and sentinel announce-ip with an address for outside, or give these clients a proxy.

# RedisConfRules

directive-refused:
  promise: Redis and Sentinel understand every line of their configuration files.
  why: >-
    Redis reads the whole file before it starts, and one unknown name or wrong value ends it with FATAL CONFIG FILE ERROR
    (config.c, sentinel.c). A name that redisha does not know either may be newer, or belong to a module.
  remedy: Correct the line, or take it out.
  values: redis.config

image-cannot-read-data:
  promise: A new image can read the data of the installed one (with --from).
  why: A server refuses a dump or a full copy in a newer format than its own. The first replaced pod never becomes ready.
  remedy: Keep the installed version or a newer one.
  values: image.tag

config-not-read:
  promise: Redis is started with the configuration file that it has.
  why: >-
    Redis reads only the file that is its first argument, and the images name none (Docker documentation, redis): without it,
    neither a password nor persistence of the file is in effect.
  remedy: 'Write the path as the first argument: redis-server /etc/redis/redis.conf.'

min-replicas-off:
  severity: warning
  promise: A master that has lost its replicas refuses writes.
  why: >-
    A master that is cut off by a partition acknowledges writes until the partition heals, and then drops them all:
    56 % of all writes in the published test (aphyr.com, Call me maybe: Redis; redis.conf, min-replicas-to-write).
  remedy: Write min-replicas-to-write 1 and min-replicas-max-lag 5.
  values: redis.config.min-replicas-to-write

min-replicas-above-members:
  promise: min-replicas-to-write is not above the number of replicas.
  why: The master refuses every write with NOREPLICAS while fewer replicas than this follow it (redis.conf).
  remedy: Write 1, or 0 for a release of one member.
  values: redis.config.min-replicas-to-write

min-replicas-need-all:
  severity: warning
  promise: min-replicas-to-write allows at least one replica to be missing.
  why: While a single replica restarts or copies, the master refuses all writes with NOREPLICAS (redis.conf).
  remedy: Run one member more, or ask for one replica fewer.
  remedyInValues: Raise replicas, or lower redis.config.min-replicas-to-write.
  values: redis.config.min-replicas-to-write

min-replicas-max-lag:
  severity: warning
  promise: min-replicas-max-lag is above one second, and not above down-after-milliseconds.
  why: >-
    An isolated master accepts writes for this long. After down-after-milliseconds there is a new master, and the
    writes that the old one still accepts are lost (measured). Replicas report once a second, so a lag of one second
    also occurs on healthy ones.
  remedy: Write the seconds of down-after-milliseconds.
  values: redis.config.min-replicas-max-lag

maxmemory-unset:
  severity: warning
  promise: A Redis with a memory limit has maxmemory.
  why: >-
    maxmemory 0 means no limit: the data grows until the kernel kills Redis, and it does so again after each restart
    (redis.conf). All members hold the same data, so all are killed together.
  remedy: Write half of the memory limit.
  remedyInValues: Set redis.maxmemoryPercent to 50, or write a maxmemory of half the limit.
  values: redis.config.maxmemory

maxmemory-above-limit:
  severity: warning
  promise: maxmemory is at most half of the memory limit of the container.
  why: >-
    The kernel kills Redis at the limit, whatever maxmemory says. Redis forks to save, to rewrite the append-only file
    and to fill a replica, and each page that changes meanwhile is copied, at worst all of them (Redis documentation,
    Administration). Above half of the limit this is a note, above 60 % a warning, and at the limit an error. Files on an
    emptyDir in memory count against the limit too: a dump as much as the data, and append-only files twice as much.
  remedy: Raise the limit, or lower maxmemory to half of the limit.
  values: redis.config.maxmemory

volume-too-small:
  severity: warning
  promise: The volume of the data is at least as large as maxmemory.
  why: >-
    Redis writes all its data to the volume when it saves and when a replica receives a full copy, and keeps the old
    file until the new one is whole. On a full volume the master refuses writes, and a replica never catches up. Data that
    compresses well needs less, and an append-only file needs more.
  remedy: Give the volume twice the size of maxmemory, or lower maxmemory.
  values: persistentVolume.size, emptyDir.sizeLimit

replica-never-promoted:
  promise: Not every member has priority 0.
  why: >-
    Sentinel never promotes a replica of priority 0; all pods of a StatefulSet read the same redis.conf, so no
    failover finds a candidate (redis.conf, replica-priority).
  remedy: Remove the line, or write 100.
  values: redis.config

redis-bound-to-loopback:
  promise: Redis and Sentinel accept connections from other pods.
  why: Replicas, Sentinels and proxies connect from other pods and are refused (redis.conf, bind, protected-mode).
  remedy: Remove the line, or write bind * -::*.
  values: redis.config

replicas-accept-writes:
  severity: warning
  promise: Replicas refuse writes.
  why: >-
    What is written to a replica reaches neither the master nor other replicas, and is gone after the next full copy
    (redis.conf, replica-read-only).
  remedy: Remove the line, or write replica-read-only yes.

slow-first-copy:
  severity: info
  promise: A full copy starts without delay.
  why: >-
    Redis waits repl-diskless-sync-delay, 5 s by default, before it sends a full copy; with min-replicas-to-write a
    new master refuses writes for that time (redis.conf; measured).
  remedy: Write repl-diskless-sync-delay 0.
  remedyInValues: Set redis.config.repl-diskless-sync-delay to 0.
  values: redis.config.repl-diskless-sync-delay

sentinel-command-disabled:
  promise: No command that Sentinel or replication needs is renamed.
  why: >-
    Sentinel reconfigures Redis by REPLICAOF or SLAVEOF, CONFIG REWRITE and CLIENT KILL in one MULTI, and replicas
    copy by PSYNC; if one of them is renamed, a failover never completes (sentinel.c, sentinelSendSlaveOf).
  remedy: Remove the line; use ACLs to restrict users.
  values: redis.disableCommands

persistence-without-start-guard:
  promise: If a restarted master may have lost its data, a script asks Sentinel before Redis starts.
  why: >-
    A master that restarts within down-after-milliseconds is still the master; with an empty disk it makes all
    replicas drop their data (Redis documentation, replication; measured: 0 of 500 keys left, and
    master-reboot-down-after-period did not help).
  remedy: >-
    Keep the data on a persistent volume with save or appendonly, or start Redis by a script that waits for a
    failover when Sentinel names this member as master and it has no data.
  values: persistentVolume.enabled

# SentinelConfRules

quorum-not-majority:
  severity: warning
  promise: The quorum of a group is the majority of its Sentinels.
  why: >-
    With a lower quorum a minority behind a partition declares the master dead; with a higher one a failover needs
    more Sentinels than necessary, and with one above their number it never starts (sentinel.c,
    sentinelCheckObjectivelyDown).
  remedy: 'Write the majority: 2 of 3, 3 of 5, 4 of 7.'
  remedyInValues: Set it to null.
  values: sentinel.quorum

sentinel-down-after:
  promise: Sentinel waits at least 2 s, better 3 s, before it declares a master dead that does not answer.
  why: >-
    Sentinel asks once a second: with 1000 ms it declares a new master dead before its first answer arrives, and
    fails over again (measured: 2 of 38 failovers). A fork or a slow script also pauses Redis for that long.
  remedy: Write 5000, or 2000 to 3000 on a quiet network.
  values: sentinel.config.down-after-milliseconds

sentinel-failover-timeout:
  severity: warning
  promise: failover-timeout is at least 3 times down-after-milliseconds, and at most a minute.
  why: >-
    A failover that does not finish in this time is given up, and the next attempt for the same master starts after
    twice this time: 6 minutes with the default of 180000 (sentinel.c).
  remedy: Write 30000, or 3 times down-after-milliseconds if that is more.
  values: sentinel.config.failover-timeout

sentinel-parallel-syncs:
  severity: info
  promise: After a failover not all replicas copy from the new master at the same time.
  why: >-
    A replica does not answer while it copies; if all copy at the same time, none can be read, and
    min-replicas-to-write refuses writes until one has finished (sentinel.conf).
  remedy: Write 1.
  values: sentinel.config.parallel-syncs

sentinel-id-twice:
  severity: warning
  promise: No two Sentinels have the same id.
  why: >-
    Sentinels tell each other apart only by their id. If two releases have the same id and an address moves from one
    to the other, the two Sentinels count as one (sentinel.c, sentinelProcessHelloMessage).
  remedy: Give each Sentinel a unique id, made for example from the namespace, the release and its number.
  remedyInValues: Set sentinel.namespacedIds to true.
  values: sentinel.namespacedIds

sentinel-id-changes:
  severity: warning
  promise: A Sentinel keeps its id when its pod is replaced.
  why: >-
    Sentinel writes its id to its configuration file. With a new id it counts as one more Sentinel, and the others never
    forget the old one: after two such pods a majority needs 3 of 5, and three run (measured).
  remedy: Keep the file on a persistent volume and write it only once, or write a sentinel myid for each pod.
  values: sentinel.namespacedIds

sentinel-cannot-save:
  promise: Sentinel can write to its configuration file.
  why: >-
    Sentinel keeps its state there: without a file, or with one in a ConfigMap, it ends when it starts (Redis
    documentation, Sentinel; sentinel.c, sentinelIsRunning).
  remedy: Copy the file from the ConfigMap to a volume that can be written to, and start Sentinel with the copy.

sentinel-keeps-old-votes:
  severity: warning
  promise: Sentinel does not run on Valkey 9.1.0 to 9.1.3.
  why: >-
    Such a Sentinel keeps the others' votes that the master is down, after a failover or a slow start. When it
    alone misses answers later, it counts them again and replaces a master that still accepts writes, which can be lost.
    SENTINEL SENTINELS then shows the flag master_down. Valkey 9.1.4 and 9.2.0 let these votes expire again (sentinel.c).
  remedy: Use the newest patch of your version of Valkey.
  values: image.tag

group-name-differs:
  promise: sentinel.conf, haproxy.cfg and the scripts use the same group name.
  why: >-
    Sentinel knows only the groups that it watches: with another name it refuses sentinel.conf at the start, a check
    of HAProxy never succeeds, and a hand-over fails (sentinel.c).
  remedy: Use the name from the line sentinel monitor everywhere.
  values: redis.masterGroupName

group-name-shared:
  severity: warning
  promise: Releases in one namespace have different group names.
  why: >-
    Sentinels recognise each other by the name of the group: when a release gets an address that a member of another
    release had, they take both for one group and copy the wrong data (reported many times, mostly where pods
    announce their own addresses). Addresses of Services are rarely reused.
  remedy: Give each release a different group name, and configure its clients with it.
  values: redis.masterGroupName

# BackupRules

backup-folder-shared:
  severity: warning
  promise: Each release backs up into a folder of its own.
  why: >-
    Releases do not delete each other's backups. But a restore of the newest backup stops when that is of another release,
    so after the loss of a cluster the members wait until somebody names a file.
  remedy: Give each release a folder of its own.
  values: backup.s3.destination

# LinkChangeRules

change-splits-members:
  promise: Installed and new members can talk to each other while an update rolls out (with --from).
  why: >-
    With another port, TLS on one side, another group name or another Secret, the first new pod finds no master and never
    becomes ready. The rollout stalls with one member less, and in other charts the old members fail too.
  remedy: First set replicas to 0. When the pods are gone, make the change and set replicas back. This erases the data unless Redis saves to volumes that stay.

# LoginRules

haproxy-lends-certificate:
  severity: warning
  promise: Where Redis demands client certificates, HAProxy does too.
  why: >-
    Redis sees only the certificate of HAProxy, so a client needs none. It is an error if Redis asks for no password
    either (HAProxy configuration manual, verify).
  remedy: Bind with ssl, 'verify required' and a ca-file.
  remedyInValues: Set haproxy.tls.enabled, and haproxy.tls.authClients to yes.
  values: haproxy.tls.authClients

port-without-login:
  severity: info
  promise: Where Redis asks for a password or a certificate, nobody without one can use Redis or change a Sentinel.
  why: >-
    The password of Redis does not protect Sentinel, whose clients can command a failover or name another master. Client
    certificates do not protect a port without TLS (sentinel.conf, requirepass; redis.conf, tls-port).
  remedy: Set a password, or demand certificates and set the port to 0.

# PasswordRules

master-auth-missing:
  promise: If Redis requires a password, the replicas and Sentinel have it.
  why: >-
    A replica without masterauth cannot copy, and a Sentinel without auth-pass declares the master dead; with
    min-replicas-to-write every write is refused (redis.conf, masterauth; sentinel.conf, auth-pass).
  remedy: Write masterauth in redis.conf and sentinel auth-pass in sentinel.conf.
  values: auth

literal-password:
  severity: warning
  promise: >-
    No password stands in plain text in the configuration, scripts or probes of Redis, Sentinel and HAProxy, or in a variable
    with a name such as REDIS_PASSWORD. Other ConfigMaps and commands are not searched.
  why: >-
    Everybody who may read ConfigMaps or pods can read it, and it is copied wherever manifests are stored
    (Kubernetes documentation, Secrets).
  remedy: Keep it in a Secret, and read it with valueFrom.secretKeyRef.
  remedyInValues: "Keep it in a Secret: see existingSecret and acl.users."
  judges: variable

password-not-expanded:
  severity: warning
  promise: A variable in the place of a password is expanded before the server reads it.
  why: >-
    Redis expands no variables, and the kubelet only $(NAME) in commands, so everybody who can read the manifest
    knows the password (redis.conf; Kubernetes documentation, Define a Command and Arguments for a Container).
  remedy: Let a script write the line from a Secret. If Flux or envsubst substitutes it, validate their output.
  judges: variable

haproxy-does-not-log-in:
  promise: The checks of HAProxy log in if Redis or Sentinel requires a password.
  why: Without AUTH every answer is NOAUTH, so no server is ever up (Redis documentation, AUTH).
  remedy: Send AUTH before the other commands.
  values: haproxy.customConfig

# TlsRules

tls-incomplete:
  promise: A configuration with a tls-port names the certificate, the key and, if clients need a certificate, the CA, and a Secret of the input has these files.
  why: >-
    Redis and Sentinel do not start otherwise: the CA is needed when clients have to present a certificate, which is
    the default, or with tls-replication (tls.c, tlsConfigure).
  remedy: Write tls-cert-file, tls-key-file and tls-ca-cert-file.
  values: tls.secretName

links-speak-plainly:
  promise: If Redis accepts only TLS, replicas and Sentinels connect with TLS.
  why: >-
    tls-replication is no by default, in redis.conf for the connection of a replica to its master, in sentinel.conf
    for all connections of Sentinel: a TLS port closes plain connections, so nothing is copied and the master counts
    as down (Redis documentation, TLS).
  remedy: Write tls-replication yes.
  remedyInValues: Set redis.tlsReplication to true.
  values: redis.tlsReplication

cli-speaks-plainly:
  promise: Probes, hooks and containers beside Redis call redis-cli with --tls if the server accepts only TLS.
  why: >-
    Redis closes a plain connection to its TLS port (redis.conf, tls-port): the probe always fails and the container
    restarts forever, or the hook does not hand over.
  remedy: Add --tls --cacert FILE to the calls of redis-cli.
  values: tls.caCertFile

tcp-probe-on-tls-port:
  severity: info
  promise: Probes that only open a connection do not use a TLS port.
  why: >-
    The kubelet closes the connection before the handshake, which Redis and HAProxy log as a TLS error each time;
    and an open port does not prove that the server answers.
  remedy: Probe with redis-cli --tls ping, or for HAProxy with httpGet of a monitor-uri.
  values: redis.livenessProbe

haproxy-speaks-plainly:
  promise: HAProxy connects with ssl to servers whose port uses TLS.
  why: >-
    A port that expects a TLS handshake closes a plain connection: the check always fails, and no client can connect
    (redis.conf, tls-port).
  remedy: Write ssl verify required ca-file FILE on the servers, or use the plain port.
  values: haproxy.customConfig

certificate-lacks-addresses:
  severity: warning
  promise: Clients that ask Sentinel and use TLS get a name that the certificate has.
  why: >-
    A client compares the certificate with the host that it connects to. Sentinel gives it an IP address unless it
    announces host names (Redis documentation, Sentinel). Without a Certificate in the input this is a note.
  remedy: Set sentinel.resolveHostnames and sentinel.announceHostnames to true, or let clients connect through HAProxy.
  values: sentinel.announceHostnames

# ContainerRules

image-without-shell:
  severity: warning
  promise: A container that starts with a shell has an image with one.
  why: Docker Hardened Images and distroless images have no shell, so the container cannot start.
  remedy: Use the official image, or a variant with the programs that docs/platforms.md lists.

limit-too-small:
  severity: warning
  promise: The limits of Sentinel, and of redisha's guard and HAProxy, are at least what they need.
  why: >-
    These containers are idle most of the time, but clients wait while they work. A container that has used its share
    of the processor is stopped for the rest of each 100 ms (Kubernetes documentation, Resource Management).
  remedy: Raise the limit, or remove it.

# OverlayRules

names-other-namespace:
  promise: Configuration, certificates and monitoring name the namespace that their release is in.
  why: >-
    Kustomize changes the namespace of objects, but not a host name or a query inside them. The copy then works with
    the original. This is an error for the servers of HAProxy, and a warning elsewhere.
  remedy: Render the manifests for their namespace instead of moving them there.

objects-renamed:
  promise: The Services of a release have the names that its configuration and scripts look for.
  why: >-
    namePrefix and nameSuffix of kustomize change the names of objects, but not a name inside a file. The members
    cannot find each other, or find those of the original.
  remedy: Remove the prefix or suffix, and render the release with the name that you want.

scripts-missing:
  promise: An input that has the configuration of a release of redisha also has the ConfigMaps with its scripts.
  why: >-
    The pods mount their scripts beside the configuration. Without them a new pod does not start, and an update stands still
    with one member less.
  remedy: Apply every file that redisha writes. The kustomization.yaml of --output-dir lists them all.

script-not-run:
  severity: warning
  promise: No file of the user has the name of a script of redisha, and a patch changes a script in the ConfigMap from which the pods take it.
  why: >-
    The pods see the files of several ConfigMaps in one folder, and only one file of each name. So your file is either hidden, or the
    pods run it in place of their own script, which can stop the guard. A new version can bring new names. And the
    ConfigMaps NAME-scripts-* hide a script that an old patch puts into NAME-configmap.
  remedy: Rename your file. If it is meant to change the script, patch the ConfigMap that has the script.

# LifecycleRules

liveness-kills-loading:
  severity: warning
  promise: The liveness probe of Redis accepts every answer.
  why: >-
    While Redis loads its data it answers LOADING, and without its master MASTERDOWN; a probe that requires PONG
    kills it, and the next start has to load again (Redis documentation, PING).
  remedy: Accept every answer, or LOADING and MASTERDOWN beside PONG.
  values: redis.livenessProbe

startup-budget-too-short:
  severity: warning
  promise: The probes give Redis enough time to load and copy as much data as it may hold.
  why: >-
    A container that does not pass its startup probe in time is killed and starts to load again, forever (Kubernetes
    documentation, probes). redisha assumes 30 MiB a second for loading and copying.
  remedy: Raise failureThreshold or periodSeconds of the startup probe.
  remedyInValues: Raise periodSeconds or failureThreshold.
  values: redis.startupProbe.failureThreshold

sentinel-ready-too-early:
  severity: info
  promise: The readiness probe of Sentinel checks what it knows, not only whether it answers.
  why: >-
    A rolling update continues with the next pod when this one is ready. A Sentinel that started less than about 10
    s ago does not know all replicas yet; if it leads a failover, the others keep following the dead master: writes
    were refused for 30 s and more in 6 of 16 updates (measured).
  remedy: Let the probe compare num-slaves and num-other-sentinels of SENTINEL MASTER with the members that run.
  values: sentinel.readinessProbe

redis-without-pre-stop:
  severity: warning
  promise: A Redis that may be master has a preStop hook that hands this role over.
  why: >-
    Without it each rolling update and each drained node removes the master without warning: clients wait for
    down-after-milliseconds and longer, and writes that were not copied are lost (measured: 158 to 189 acknowledged
    writes for each planned failover without a pause).
  remedy: Add a preStop hook that pauses writes, waits for the replicas and asks a Sentinel for a failover.
  remedyInValues: Leave the key out for the default.
  values: redis.lifecycle.preStop

sentinel-without-pre-stop:
  severity: info
  promise: Sentinel keeps running until the Redis in its pod has handed over.
  why: >-
    All containers of a pod receive TERM at the same time; a Sentinel that stops at once cannot vote on the failover
    that the hook of Redis asks for (Kubernetes documentation, pod termination).
  remedy: Add a preStop hook that waits until the local Redis is no longer master.
  remedyInValues: Give sentinel.lifecycle the value that 'redisha values' prints.
  values: sentinel.lifecycle

hand-over-without-pause:
  severity: warning
  promise: A member that stops pauses writes before it asks for a failover.
  why: >-
    Between the promotion and the moment when the old master notices it, the old master acknowledges writes that are
    never copied: 158 to 189 were lost for each planned failover, and none with CLIENT PAUSE (measured).
  remedy: >-
    Run CLIENT PAUSE 15000 WRITE on the master, wait until the replicas have its offset, then ask for the failover.
  values: redis.lifecycle.preStop

pre-stop-needs-bash:
  severity: warning
  promise: A preStop hook uses only what its shell supports, and the image has that shell.
  why: >-
    A POSIX shell such as dash, the one of Debian's images, has no [[: the test fails, and the hook silently does not hand over (dash; POSIX,
    Shell Command Language).
  remedy: Write [ ... ] with = in place of ==, or run the hook by bash where the image has it.

sentinel-reset-in-hook:
  severity: warning
  promise: No hook runs SENTINEL RESET.
  why: >-
    After a reset Sentinel knows no replica and no other Sentinel for about 10 s; a failover in that time finds no
    replica to promote, or promotes a second master (Redis documentation, Sentinel, removing the old master).
  remedy: >-
    Remove it. When a member has been removed for good, reset the Sentinels by hand, one after another with 30 s
    between.

grace-too-short:
  severity: warning
  promise: terminationGracePeriodSeconds is long enough for the preStop hook and for Redis to stop.
  why: >-
    The hook and the stop share the grace period; Redis waits up to shutdown-timeout (10 s) for lagging replicas
    after TERM, and is killed when the time is over (redis.conf; Kubernetes documentation, pod termination).
  remedy: Write the sum and about 10 s more.
  remedyInValues: Write 60, or shutdown-timeout and 30 s more.
  values: redis.terminationGracePeriodSeconds

# LifecycleRules: processes

probes-leave-zombies:
  severity: warning
  promise: Probes leave no dead processes in the container of Redis.
  why: >-
    BusyBox's timeout starts a second process, which ends after it (coreutils/timeout.c). A redis-server that is the
    first process of the container never asks for its exit code, so it stays as a dead process. When the pod's limit on
    processes is reached, the probes fail and the kubelet restarts Redis.
  remedy: >-
    Leave out timeout, since the probe has timeoutSeconds, or set shareProcessNamespace: true.

# NetworkAccessRules

policy-bars-dns:
  promise: The network policies allow the pods of a release to use DNS, by UDP and by TCP.
  why: >-
    The start scripts and HAProxy resolve the names of the members' Services and give up without an answer; an
    answer that is too long for UDP is requested again by TCP (RFC 7766). The DNS servers usually run in another
    namespace.
  remedy: Add an egress rule for port 53, UDP and TCP, to every address, since some clusters serve DNS on the node.
  values: networkPolicy.egressRules

policy-bars-haproxy:
  promise: The network policies allow HAProxy to reach Redis and Sentinel.
  why: >-
    HAProxy marks servers that it cannot reach as down, so no client can connect (HAProxy configuration manual,
    check).
  remedy: Allow the ports of the servers, in egress of the proxies and in ingress of the members.
  values: haproxy.networkPolicy

policy-bars-replication:
  promise: The network policies allow each member to reach the Redis of the others.
  why: >-
    A replica that cannot connect to the master never gets a copy, and with min-replicas-to-write the master refuses
    writes (Redis documentation, Replication); any member may become master, so every member has to reach every
    other.
  remedy: Allow the port of Redis between the members, in ingress and in egress.
  values: networkPolicy

policy-bars-sentinel:
  promise: The network policies allow each Sentinel to reach every Redis and every other Sentinel.
  why: >-
    A Sentinel finds the others through the channel __sentinel__:hello of the Redis servers that it watches, and
    asks them for their votes; without both no replica is promoted (Redis documentation, Sentinel).
  remedy: Allow the ports of Redis and Sentinel between the members, in ingress and in egress.
  values: networkPolicy

# HaproxyPodRules

haproxy-single-replica:
  severity: warning
  promise: A release with several members has at least two proxies.
  why: With one proxy each restart and each drained node disconnects all clients, however many members Redis has.
  remedy: >-
    Run 2 or 3 proxies. To keep one and have no gap in updates, set maxSurge 1 and maxUnavailable 0 in
    haproxy.deploymentStrategy.rollingUpdate; the new proxy then needs another node, unless haproxy.hardAntiAffinity was already false.
  values: haproxy.replicas

haproxy-update-deadlocks:
  severity: warning
  promise: An update of HAProxy does not need one more node than there are proxies.
  why: >-
    If maxUnavailable is 0, a new pod has to start before an old one stops; if no two may share a node and there are
    as many nodes as proxies, it stays Pending forever (Kubernetes documentation, Deployment).
  remedy: Set strategy.rollingUpdate.maxSurge to 0 and strategy.rollingUpdate.maxUnavailable to 1.
  remedyInValues: Set haproxy.deploymentStrategy.rollingUpdate.maxSurge to 0 and haproxy.deploymentStrategy.rollingUpdate.maxUnavailable to 1.
  values: haproxy.deploymentStrategy

haproxy-stops-at-once:
  severity: info
  promise: A preStop hook lets HAProxy finish open connections before it stops.
  why: >-
    On TERM HAProxy closes all connections at once, while Services still send new clients to it for a moment
    (HAProxy management guide, stopping).
  remedy: Add a preStop hook that waits some seconds and sends USR1, and set hard-stop-after.
  remedyInValues: Give haproxy.lifecycle and haproxy.hardStopAfter the values that 'redisha values' prints.
  values: haproxy.lifecycle

haproxy-grace-too-short:
  severity: warning
  promise: The grace period of HAProxy is long enough for its preStop hook and hard-stop-after.
  why: >-
    HAProxy is killed when the grace period ends, with the connections that are still open (Kubernetes
    documentation, pod termination; HAProxy configuration manual, hard-stop-after).
  remedy: Raise terminationGracePeriodSeconds, or lower hard-stop-after.
  remedyInValues: Raise it, or lower haproxy.hardStopAfter.
  values: haproxy.terminationGracePeriodSeconds

haproxy-liveness-asks-redis:
  severity: warning
  promise: The liveness probe of HAProxy does not depend on Redis.
  why: >-
    An outage of Redis would restart all proxies again and again, and close connections that still work (Kubernetes
    documentation, liveness probes).
  remedy: Use a monitor-uri without monitor fail in the liveness probe, and check Redis in the readiness probe.
  values: haproxy.customConfig

haproxy-ready-without-master:
  severity: warning
  promise: HAProxy is ready only if it knows a master.
  why: >-
    A monitor-uri without monitor fail always answers OK, and a port is open before a master is known: a proxy that
    cannot reach Redis stays in the Service, and a rolling update continues (HAProxy configuration manual,
    monitor-uri).
  remedy: >-
    Answer 503 at a separate path while no member is a master with enough votes, and use that path in the readiness
    probe.
  values: haproxy.customConfig

# HaproxyCheckRules

haproxy-ignores-role:
  severity: warning
  promise: HAProxy checks which member is the master.
  why: >-
    A replica answers a connection and a PING just as the master does (HAProxy configuration manual, option
    redis-check): clients reach a member that refuses writes, and after a failover permanently.
  remedy: Write option tcp-check, tcp-check send INFO\ replication\r\n and tcp-check expect string role:master.
  values: haproxy.customConfig

haproxy-ignores-sentinel:
  severity: warning
  promise: A backend for the master also asks Sentinel, not only each Redis for its role.
  why: >-
    An old master that comes back claims to be master until Sentinel reconfigures it, after 8 s and more, and
    receives a share of the writes, which are lost.
  remedy: Ask the Sentinels as well, and choose the server by their votes.
  values: haproxy.customConfig

haproxy-asks-wrong-port:
  promise: The ports of the servers are those that Redis and Sentinel listen on.
  why: >-
    Nothing answers on another port, so the server is never up, and without votes no client is served (HAProxy
    configuration manual, server).
  remedy: Write the port of redis.conf or sentinel.conf, or that of the Service in front of it.
  values: haproxy.customConfig

haproxy-check-outlasts-interval:
  severity: warning
  promise: In checks of Redis, timeout check is not longer than inter.
  why: >-
    A check without an answer delays the next one, so a new role is noticed later than inter says (HAProxy
    configuration manual, timeout check).
  remedy: Write a timeout check that is at most inter.
  remedyInValues: Give at most haproxy.checkInterval.
  values: haproxy.timeout.check

haproxy-gives-up-quickly:
  severity: info
  promise: HAProxy waits at least 2 s for an answer before it marks a Redis as down.
  why: >-
    Redis sometimes pauses, to fork or for a slow script, without a failover: with fall 1 such pauses of 1.2 s
    caused 392 client errors, with fall 3 none (measured). The checks that collect votes are not affected.
  remedy: Write fall 3 on the servers of Redis.
  remedyInValues: Set haproxy.checkFall to 3.
  values: haproxy.checkFall

haproxy-falls-through:
  promise: If rules choose the server by the votes of the Sentinels, no server is used without votes.
  why: >-
    If no use-server rule matches, HAProxy balances over all servers that are up (HAProxy configuration manual,
    use-server): without a quorum of Sentinels clients write in turn to each server that claims to be master
    (measured).
  remedy: Reject connections in the frontend unless a member has the votes, or give all servers weight 0.
  remedyInValues: Leave haproxy.onNoQuorum out.
  values: haproxy.onNoQuorum

haproxy-votes-not-majority:
  promise: A member needs the votes of a majority of all Sentinels.
  why: >-
    With fewer votes, the minority behind a partition chooses the master (two of five); with more, clients wait for
    Sentinels that are not needed.
  remedy: Write the majority of the servers of the vote backend.
  values: haproxy.customConfig

haproxy-matches-prefix:
  promise: A vote compares the whole address.
  why: >-
    expect string matches anywhere in the answer: 10.0.0.10 also counts as a vote for 10.0.0.1, and clients are sent
    to the wrong member (measured).
  remedy: 'Expect the RESP string with its length and end: $8\r\n10.0.0.1\r\n.'
  values: haproxy.customConfig

haproxy-waits-for-more:
  severity: warning
  promise: A vote is decided by the first answer of Sentinel.
  why: >-
    If the text is not found, the check waits for more data until timeout check ends, unless Sentinel closes the
    connection or min-recv is given (HAProxy, tcp-check expect); a demoted master keeps its vote for that time.
  remedy: 'Send QUIT together with the question: ...get-master-addr-by-name\ GROUP\r\nQUIT\r\n.'
  values: haproxy.customConfig

haproxy-votes-slowly:
  severity: warning
  promise: One answer of a Sentinel is enough to give or withdraw its vote.
  why: >-
    By default HAProxy waits for 3 failures and 2 successes: a demoted master keeps its votes for 8 to 9 s, and
    receives writes that are lost (measured: 9.3 s, and 3.7 s with fall 1 rise 1).
  remedy: Write fall 1 rise 1 on the servers of the vote backends.
  values: haproxy.customConfig

# HaproxyPodRules: haproxy.cfg

haproxy-binds-twice:
  promise: No two sections of a haproxy.cfg bind the same port.
  why: >-
    Sections with the same port share its connections at random: clients of the master reach a replica, or the
    health page (HAProxy binds with SO_REUSEPORT).
  remedy: Give each section a different port.
  values: haproxy.extraConfig

haproxy-cuts-idle-clients:
  severity: info
  promise: HAProxy keeps idle connections open for as long as pools and subscribers do.
  why: >-
    timeout client and timeout server close connections without traffic, and timeout tunnel those that had some;
    connection pools and Pub/Sub subscribers are disconnected (HAProxy configuration manual).
  remedy: Write timeout client 330s, timeout server 330s and timeout tunnel 1h.
  remedyInValues: Set haproxy.timeout.client and haproxy.timeout.server to 330s, and haproxy.timeout.tunnel to 1h.
  values: haproxy.timeout

haproxy-ipv6-without-brackets:
  severity: warning
  promise: IPv6 addresses are written in brackets.
  why: >-
    HAProxy reads the part after the last colon as the port, so an address without a port loses its last part
    (HAProxy configuration manual, server).
  remedy: Write [fd00::1]:6379.
  values: haproxy.customConfig

haproxy-keeps-old-sessions:
  severity: warning
  promise: Connections to a former master are closed.
  why: >-
    HAProxy keeps open connections when a server goes down (HAProxy configuration manual, on-marked-down):
    connection pools keep writing to the old master, and these writes are lost (measured: about 2,060 in 11 s).
  remedy: Write on-marked-down shutdown-sessions on the servers.
  values: haproxy.customConfig

haproxy-publishes-metrics:
  severity: warning
  promise: Statistics and metrics of HAProxy can be read only inside the cluster.
  why: >-
    A LoadBalancer or NodePort opens all ports of its Service (Kubernetes documentation, Service), and HAProxy shows
    names, addresses and load of the servers without a password (HAProxy configuration manual, stats enable).
  remedy: Move the port to a Service of type ClusterIP.
  remedyInValues: Set it to true.
  values: haproxy.metrics.separateService

haproxy-resolves-once:
  severity: warning
  promise: HAProxy resolves the names of servers again while it runs.
  why: >-
    By default HAProxy resolves a name only when it starts; a Service that is created again, or a pod behind a
    headless Service, gets another address and is unreachable until each proxy restarts (HAProxy configuration
    manual, resolvers).
  remedy: >-
    Add a resolvers section with parse-resolv-conf, and resolvers NAME init-addr last,libc,none to default-server.
    DandyDeveloper's chart has haproxy.resolvers.enabled for that from 4.52.0 on.
  values: haproxy.customConfig

haproxy-server-unknown:
  severity: warning
  promise: If some servers of HAProxy are Services of the input, all are.
  why: >-
    A server whose name does not resolve never comes up, and with the libc resolver HAProxy does not even start
    (HAProxy configuration manual, init-addr).
  remedy: Write the name of the announce Service.
  values: haproxy.customConfig

haproxy-without-maxconn:
  severity: warning
  promise: The global section sets maxconn.
  why: >-
    Without it HAProxy sizes its tables by the limit of open files, which container runtimes set to about a billion,
    and is killed for using too much memory (haproxy#2121; HAProxy configuration manual, maxconn).
  remedy: Write maxconn 4096 into the global section. DandyDeveloper's chart has haproxy.globalConfig for that from 4.43.0 on.
  remedyInValues: Write 4096.
  values: haproxy.maxconn
