# summary: The defaults of the redis-ha chart 4.39.0, for releases that must stay as the chart renders them.

# Every pod of the cluster can read and change the data and the settings.
auth: false

image:
  # The newest patch of the branch of DandyDeveloper's chart 4.39.0. In its 8.8.0, a flaw with TLS lets an attacker run code (CVE-2026-81934).
  tag: 8.8.6-alpine

rbac:
  # The pods get rights in the Kubernetes API, which nothing in them uses.
  create: true

# Values that would protect less than they ask for only get a warning.
allowHalfProtection: true

# kubectl, dashboards and Argo CD cannot tell what the objects belong to.
standardLabels: false

# The prepared configuration is on the disk, with the passwords in clear text.
configInMemory: false

# In an overlay with another namespace, the ServiceMonitors read the original.
pinMonitorNamespace: true

prometheusRule:
  # kubectl puts the rules into the namespace of its context.
  namespace: ""

# Containers can write to their root file system.
readOnlyRoot: false

# Services name the ports of the members, so a change of TLS or of a port cuts the old members off.
keepMemberPorts: false

# Members start one after another, and none if the first one cannot start.
podManagementPolicy: OrderedReady

podDisruptionBudget:
  # A node drain can stop several members at once.
  maxUnavailable: null

networkPolicy:
  # With a network policy, Prometheus cannot read metrics.
  monitoring: false
  # With a network policy, members cannot reach the DNS of OpenShift, or one on the node at the address of its Service.
  egressRules:
    - selectors: [{namespaceSelector: {}}, {ipBlock: {cidr: 169.254.0.0/16}}]
      ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]

redis:
  # Kubernetes evicts these pods first when a node runs short.
  resources: null
  config:
    # Redis waits 5 s before it begins a full sync, and a new master refuses writes until then.
    repl-diskless-sync-delay: null
    # A power cut costs up to 15 minutes of writes.
    appendonly: null
    # With a memory limit, all members are killed when the data reaches it.
    maxmemory: "0"
    # A full Redis deletes keys with a TTL, such as locks and sessions.
    maxmemory-policy: volatile-lru
  startupProbe:
    # Every start takes at least this long.
    initialDelaySeconds: 30
    # A member that is in sync waits up to this long until it is Ready.
    periodSeconds: 15
    # As in DandyDeveloper's chart.
    timeoutSeconds: 15
    # A member that has no role after 105 s is restarted. One that loads its data is not.
    failureThreshold: 5
  livenessProbe:
    # As in DandyDeveloper's chart.
    initialDelaySeconds: 30
    # Each check starts a program, which costs CPU time even in an idle release.
    periodSeconds: 15
    # Restart after 75 s without an answer.
    failureThreshold: 5
  readinessProbe:
    # As in DandyDeveloper's chart.
    initialDelaySeconds: 30
    # Each check starts a program.
    periodSeconds: 15
    # As in DandyDeveloper's chart.
    timeoutSeconds: 15
    # Not ready after 75 s without a connection to the master.
    failureThreshold: 5

sentinel:
  # On a busy node Sentinel gets CPU time last.
  resources: null
  # Also with 5 or 7 members, where it is no majority.
  quorum: 2
  # Releases with the same name in two namespaces get the same Sentinel ids.
  namespacedIds: false
  # Whoever reaches a Sentinel without a password can replace the master and learn the password of Redis.
  openToChanges: true
  config:
    # A dead master is noticed after 10 s instead of 5 s.
    down-after-milliseconds: 10000
    # A failed failover is repeated after 6 minutes instead of 1.
    failover-timeout: 180000
    # All replicas sync from a new master at once, and none of them answers reads meanwhile.
    parallel-syncs: 5
  startupProbe:
    # As in DandyDeveloper's chart.
    initialDelaySeconds: 5
    # As in DandyDeveloper's chart.
    periodSeconds: 10
    # Longer than the period, so checks can overlap.
    timeoutSeconds: 15
    # As in DandyDeveloper's chart.
    failureThreshold: 3
  livenessProbe:
    # As in DandyDeveloper's chart.
    initialDelaySeconds: 30
    # Each check starts a program.
    periodSeconds: 15
    # As in DandyDeveloper's chart.
    failureThreshold: 5
  readinessProbe:
    # One more check that starts a program every 15 s.
    enabled: true

splitBrainDetection:
  # On a busy node a hand-over gets CPU time last.
  resources: null
  # A wrong role is found after up to a minute.
  interval: 60
  livenessProbe:
    # A check that starts a program every 15 s.
    initialDelaySeconds: 30
  readinessProbe:
    # A check that starts a program every 15 s.
    initialDelaySeconds: 30

haproxy:
  # Kubernetes evicts these pods first when a node runs short.
  resources: null
  # Clients must ask Sentinel for the master.
  enabled: false
  metrics:
    # Whoever can reach a LoadBalancer or NodePort of HAProxy can read its metrics and statistics.
    separateService: false
  networkPolicy:
    # With a network policy, HAProxy cannot reach NodeLocal DNS or the DNS of OpenShift.
    egressRules: []
  serviceAccount:
    # The pods get a token for the Kubernetes API, which HAProxy does not use.
    automountToken: true
  # HAProxy reserves memory for all open files that the node allows, and may be killed.
  maxconn: null
  livenessProbe:
    # A node that hangs for 9 s closes all connections.
    periodSeconds: 3
    # Kubernetes waits 1 s.
    timeoutSeconds: null
    # Kubernetes restarts after 3 failed checks.
    failureThreshold: null
  # HAProxy waits for clients until Kubernetes kills it.
  hardStopAfter: null
  # Kubernetes waits 30 s.
  terminationGracePeriodSeconds: null
  timeout:
    # Requests for a lost master are closed before they can get a second try.
    connect: 4s
    # Longer than the interval of the checks.
    check: 2s
  # One slow check disconnects all clients.
  checkFall: 1
  # Clients leave an old master after up to 2 s instead of 0.5 s.
  checkFastInterval: null
  # Clients reach a new master up to a second later.
  voteInterval: null
  # New connections fail during a failover instead of waiting.
  holdSeconds: 0
  service:
    # Clients are sent to the proxy of a lost node for most of a minute.
    trafficDistribution: none
  lifecycle:
    # A proxy that stops closes its connections at once.
    preStop: null
  deploymentStrategy:
    # A rollout needs a free node for one more proxy.
    rollingUpdate: null
  podDisruptionBudget:
    # A node drain can stop all proxies at once.
    maxUnavailable: null
