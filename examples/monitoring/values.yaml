# Metrics of Redis and HAProxy, redisha's alerts, and one alert of your own. The cluster needs the Prometheus Operator.

prometheusOperator:
  enabled: true
  # kube-prometheus-stack reads only monitors and alerts with this label.
  labels: {release: kube-prometheus-stack}

# dashboard.json needs the series that redisha's own rules record.
prometheusRule:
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
  containerMemory: 1Gi
  config: {maxmemory-policy: allkeys-lru}
