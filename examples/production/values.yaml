# Three members in three zones that meet the checklist of docs/install.md. The cluster needs the Prometheus Operator, and the
# namespace two Secrets: redis-passwords with the keys redis and sentinel, and s3 with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.

auth: true
existingSecret: redis-passwords
authKey: redis

# No pod has a Secret in its environment variables, which many policies forbid.
passwordsAsFiles: true

# A change of maxmemory, of a timeout or of logging restarts no member.
liveSettings: true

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
    # The buffers of slow clients count as data. Above this share of maxmemory, Redis closes the largest instead.
    maxmemory-clients: 10%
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

# One member per zone. A pod waits until its zone has a free node.
topologySpreadConstraints:
  enabled: true
  maxSkew: 1
  topologyKey: topology.kubernetes.io/zone
  whenUnsatisfiable: DoNotSchedule

haproxy:
  # A proxy on every node. From Kubernetes 1.34 on, clients use that of their own node; give `render` the option --kube-version.
  kind: DaemonSet
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 256Mi}
  init:
    resources:
      requests: {cpu: 10m, memory: 16Mi}
      limits: {memory: 64Mi}
  metrics:
    enabled: true
    serviceMonitor:
      enabled: true
      disableAPICheck: true
      labels: {release: kube-prometheus-stack}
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

# Only the pods of the release can connect to Redis.
networkPolicy:
  enabled: true
  # Without this line, every namespace could read the metrics of Redis and HAProxy.
  monitoring: false
  ingressRules:
    # Prometheus.
    - selectors:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: monitoring}
      ports:
        - {port: 9121, protocol: TCP}

# A dump every night, of which the last seven stay.
backup:
  enabled: true
  s3:
    destination: s3://example-backups/orders
    existingSecret: s3
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 1Gi}

exporter:
  enabled: true
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 64Mi}
  serviceMonitor:
    enabled: true
    # `render` does not see the cluster, so this says that the operator is installed.
    disableAPICheck: true
    # kube-prometheus-stack reads only monitors and rules with this label.
    labels: {release: kube-prometheus-stack}

prometheusRule:
  enabled: true
  alerts: true
  additionalLabels: {release: kube-prometheus-stack}
