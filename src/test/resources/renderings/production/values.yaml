# The release that mutants edit unless they name another.
auth: true
existingSecret: redis-passwords
authKey: redis

sentinel:
  auth: true
  existingSecret: redis-passwords
  authKey: sentinel
  resources:
    requests: {cpu: 50m, memory: 64Mi}
    limits: {memory: 128Mi}

redis:
  # A name of its own, so that Sentinels never mix up the members of two releases.
  masterGroupName: orders
  config:
    # Half of the memory limit below: while Redis saves, it may need as much again.
    maxmemory: 3gb
    # Refuse new data rather than lose old.
    maxmemory-policy: noeviction
  resources:
    requests: {cpu: 500m, memory: 4Gi}
    limits: {memory: 6Gi}

splitBrainDetection:
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 64Mi}

init:
  resources:
    requests: {cpu: 50m, memory: 64Mi}
    limits: {memory: 128Mi}

persistentVolume:
  # Room for the data, a dump of it and an append-only file while that is rewritten.
  size: 20Gi

# One member and one proxy per zone. A pod waits until its zone has a free node.
topologySpreadConstraints:
  enabled: true
  maxSkew: 1
  topologyKey: topology.kubernetes.io/zone
  whenUnsatisfiable: DoNotSchedule

haproxy:
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 256Mi}
  init:
    resources:
      requests: {cpu: 10m, memory: 16Mi}
      limits: {memory: 64Mi}
  metrics:
    enabled: true
  networkPolicy:
    enabled: true
    ingressRules:
      # The application, in namespaces with this label.
      - selectors:
          - namespaceSelector:
              matchLabels: {uses-redis: orders}
        ports:
          - {port: 6379, protocol: TCP}
      # Prometheus.
      - selectors:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: monitoring}
        ports:
          - {port: 9101, protocol: TCP}

# Only the members and HAProxy can connect to Redis.
networkPolicy:
  enabled: true
