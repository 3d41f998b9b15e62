{{/* Lets Prometheus read the metrics of HAProxy. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasHaproxy .derived.haproxy.hasServiceMonitor }}
{{- include "redis-ha.lib.serviceMonitor" (dict
    "monitor" .Values.haproxy.metrics.serviceMonitor
    "name" .derived.names.haproxy
    "port" .derived.haproxy.metricsPort
    "selector" (dict
      "app" .derived.names.app
      "release" .derived.names.release
      "component" (ternary "haproxy-metrics" "haproxy" .derived.haproxy.hasMetricsService))
    "derived" .derived
    "Values" .Values) }}
{{- end }}
