{{- include "redis-ha.prepare" . }}
{{- if and .release.hasHaproxy .release.haproxy.hasServiceMonitor }}
{{- include "redis-ha.lib.serviceMonitor" (dict "monitor" .Values.haproxy.metrics.serviceMonitor "name" .release.names.haproxy "port" .release.haproxy.metricsPort "selector" (dict "app" .release.names.app "release" .release.names.release "component" (ternary "haproxy-metrics" "haproxy" .release.haproxy.hasMetricsService)) "release" .release) }}
{{- end }}
