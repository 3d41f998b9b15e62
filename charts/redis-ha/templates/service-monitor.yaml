{{/* Lets Prometheus read the metrics of Redis' exporter. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasExporter .derived.exporter.hasServiceMonitor }}
{{- include "redis-ha.lib.serviceMonitor" (dict
    "monitor" .Values.exporter.serviceMonitor
    "name" .derived.names.full
    "port" .Values.exporter.port
    "selector" (dict "app" .derived.names.app "release" .derived.names.release "exporter" "enabled")
    "derived" .derived
    "Values" .Values) }}
{{- end }}
