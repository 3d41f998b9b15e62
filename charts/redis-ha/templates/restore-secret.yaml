{{/* The credentials with which a dump is fetched for a restore. */}}
{{- include "redis-ha.prepare" . }}
{{- if .derived.restore.credentials }}
apiVersion: v1
kind: Secret
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.restore.secret
    "labels" .derived.labels.shared
    "annotations" dict
    "namespace" .derived.names.namespace) }}
type: Opaque
data:
  {{- range $key, $value := .derived.restore.credentials }}
  {{ $key | quote }}: {{ $value | b64enc | quote }}
  {{- end }}
{{- end }}
