# examples/production without its short keys.
auth: true
existingSecret: redis-password
authKey: password
tls: {secretName: redis-tls, certFile: tls.crt, keyFile: tls.key}
redis:
  port: 0
  tlsPort: 6379
  authClients: "no"
  maxmemoryPercent: 50
  config: {maxmemory-policy: noeviction}
  resources: {requests: {cpu: 500m, memory: 4Gi}, limits: {memory: 4Gi}}
sentinel:
  auth: true
  existingSecret: redis-password
  authKey: password
  port: 0
  tlsPort: 26379
  authClients: "no"
  resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 128Mi}}
splitBrainDetection:
  resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
init:
  resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 4Gi}}
persistentVolume: {size: 20Gi}
topologySpreadConstraints: {enabled: true, whenUnsatisfiable: DoNotSchedule}
networkPolicy: {enabled: true}
haproxy:
  tls: {enabled: true, secretName: redis-front-tls, keyName: front.pem}
  networkPolicy:
    enabled: true
    ingressRules:
      - selectors: [{podSelector: {}, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]
  metrics:
    enabled: true
    serviceMonitor: {enabled: true, disableAPICheck: true, labels: {release: kube-prometheus-stack}}
  tests:
    resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
exporter:
  enabled: true
  serviceMonitor: {enabled: true, disableAPICheck: true, labels: {release: kube-prometheus-stack}}
  resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {memory: 64Mi}}
prometheusRule: {enabled: true, alerts: true, additionalLabels: {release: kube-prometheus-stack}}
backup:
  enabled: true
  s3: {destination: s3://example-backups/cache, existingSecret: s3}
  resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 4Gi}}
