{{- include "redis-ha.prepare" . }}
{{- if and .release.hasExporter .release.exporter.script }}
apiVersion: v1
kind: ConfigMap
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.exporterScriptConfigMap "labels" .release.labels.object "annotations" dict "namespace" .release.names.namespace) }}
data:
  script: {{ .release.exporter.script | quote }}
{{- end }}
