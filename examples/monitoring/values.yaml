# Metrics of Redis and HAProxy, and four alerts of your own; docs/operate.md has ready-made ones. The cluster needs the Prometheus Operator.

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
  interval: 30s
  additionalLabels: {release: kube-prometheus-stack}
  # redisha evaluates expressions in braces. Those for Prometheus are written in quotes.
  rules:
    - alert: RedisHasNoMaster
      expr: |
        absent(redis_instance_info{role="master", job="{{ include "redis-ha.fullname" . }}", namespace="{{ .Release.Namespace }}"})
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: "{{ .Release.Name }} has had no master for a minute and takes no writes"
    - alert: RedisHasTwoMasters
      expr: |
        count(redis_instance_info{role="master", job="{{ include "redis-ha.fullname" . }}", namespace="{{ .Release.Namespace }}"}) > 1
      # Longer than a failover, because the old master may still be one meanwhile.
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: "{{ .Release.Name }} has more than one master; what one of them takes will be lost"
    - alert: RedisReplicaLinkDown
      expr: |
        redis_master_link_up{job="{{ include "redis-ha.fullname" . }}", namespace="{{ .Release.Namespace }}"} == 0
      for: 2m
      labels: {severity: warning}
      annotations:
        summary: 'Replica {{ "{{ $labels.pod }}" }} of {{ .Release.Name }} does not follow the master'
    - alert: RedisMemoryNearlyFull
      expr: |
        redis_memory_used_bytes{job="{{ include "redis-ha.fullname" . }}", namespace="{{ .Release.Namespace }}"}
          / (redis_memory_max_bytes{job="{{ include "redis-ha.fullname" . }}", namespace="{{ .Release.Namespace }}"} > 0) > 0.9
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: 'Redis in {{ "{{ $labels.pod }}" }} uses more than nine tenths of its maxmemory'

redis:
  config:
    maxmemory: 512mb
