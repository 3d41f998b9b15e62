# Metrics of Redis and HAProxy, redisha's alerts, and one alert of your own. The cluster needs the Prometheus Operator.

exporter:
  enabled: true
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 64Mi}
  serviceMonitor:
    enabled: true
    # redisha does not see the cluster, so this says that the operator is installed.
    disableAPICheck: true
    interval: 15s
    # kube-prometheus-stack reads only monitors with this label.
    labels: {release: kube-prometheus-stack}

haproxy:
  metrics:
    enabled: true
    serviceMonitor:
      enabled: true
      disableAPICheck: true
      interval: 15s
      labels: {release: kube-prometheus-stack}

prometheusRule:
  enabled: true
  # dashboard.json needs the series that these rules record.
  alerts: true
  additionalLabels: {release: kube-prometheus-stack}
  # redisha evaluates expressions in braces. Those for Prometheus are written in quotes.
  rules:
    - alert: RedisEvictsKeys
      expr: |
        rate(redis_evicted_keys_total{job="{{ include "redis-ha.fullname" . }}", namespace="{{ .Release.Namespace }}"}[5m]) > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: 'Redis in {{ "{{ $labels.pod }}" }} of {{ .Release.Name }} is full and evicts keys'

redis:
  config:
    maxmemory: 512mb
