{{- include "redis-ha.prepare" . }}
{{- if and .release.hasExporter .release.exporter.hasServiceMonitor }}
{{- include "redis-ha.lib.serviceMonitor" (dict "monitor" .Values.exporter.serviceMonitor "name" .release.names.full "port" .Values.exporter.port "selector" (dict "app" .release.names.app "release" .release.names.release "exporter" "enabled") "release" .release) }}
{{- end }}
