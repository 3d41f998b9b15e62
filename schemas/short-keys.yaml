# The keys with which one decision sets many values. While a key is true or not empty, the values below it count wherever the user
# writes none. They win over the profiles. "=KEY" stands for the value of that key.

tls.enabled:
  redis: {port: 0, tlsPort: 6379, authClients: "no"}
  sentinel: {port: 0, tlsPort: 26379, authClients: "no"}
  # The names in a Secret of the type kubernetes.io/tls.
  tls: {certFile: tls.crt, keyFile: tls.key}
  haproxy:
    tls: {enabled: true}
    readOnly: {tls: true}
  standby: {tls: true}

passwordSecret:
  auth: true
  existingSecret: =passwordSecret
  sentinel: {auth: true, existingSecret: =passwordSecret, authKey: =authKey}

networkPolicy.clients:
  networkPolicy: {enabled: true}
  haproxy:
    networkPolicy: {enabled: true}

prometheusOperator.enabled:
  exporter:
    enabled: true
    serviceMonitor: {enabled: true, disableAPICheck: true, labels: =prometheusOperator.labels}
  haproxy:
    metrics:
      enabled: true
      serviceMonitor: {enabled: true, disableAPICheck: true, labels: =prometheusOperator.labels}
  prometheusRule: {enabled: true, alerts: true, additionalLabels: =prometheusOperator.labels}
  # The profile redis-ha would keep Prometheus out.
  networkPolicy: {monitoring: true}

# bench/limits measures what the containers use. None gets a CPU limit, since a throttled Sentinel or guard delays a failover.
redis.containerMemory:
  redis:
    # While Redis saves, it may need as much again.
    maxmemoryPercent: 50
    resources: {requests: {cpu: 50m, memory: =redis.containerMemory}, limits: {memory: =redis.containerMemory}}
  sentinel:
    resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 128Mi}}
  splitBrainDetection:
    resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
  exporter:
    resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
  sysctlImage:
    resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
  # A restore and a backup check the dump, which takes as much memory as its largest key.
  init:
    resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: =redis.containerMemory}}
  backup:
    resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: =redis.containerMemory}}
  haproxy:
    # With TLS, the 4,096 clients that haproxy.maxconn allows take about 350 MiB, and more with large values.
    resources: {requests: {cpu: 20m, memory: 48Mi}, limits: {memory: 1Gi}}
    init:
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
    tests:
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
