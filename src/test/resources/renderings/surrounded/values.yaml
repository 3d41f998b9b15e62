auth: true
existingSecret: cache-auth
authKey: auth
sentinel: {auth: false}

exporter:
  enabled: true
  serviceMonitor: {enabled: true, disableAPICheck: true, interval: 30s}

haproxy:
  service: {type: NodePort, nodePort: 30379}
  metrics:
    enabled: true
    serviceMonitor: {enabled: true, disableAPICheck: true, interval: 30s}

prometheusRule:
  enabled: true
  rules:
    - alert: RedisDown
      expr: redis_up == 0
      for: 2m

rbac:
  create: true
