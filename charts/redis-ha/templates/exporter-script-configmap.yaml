{{/* The Lua script of exporter.script. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasExporter .derived.exporter.script }}
apiVersion: v1
kind: ConfigMap
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.exporterScriptConfigMap
    "labels" .derived.labels.object
    "annotations" dict
    "namespace" .derived.names.namespace) }}
data:
  script: {{ .derived.exporter.script | quote }}
{{- end }}
