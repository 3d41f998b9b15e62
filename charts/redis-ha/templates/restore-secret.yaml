{{- include "redis-ha.prepare" . }}
{{- if .release.restore.credentials }}
apiVersion: v1
kind: Secret
{{- include "redis-ha.lib.metadata" (dict "name" .release.restore.secret "labels" .release.labels.shared "annotations" dict "namespace" .release.names.namespace) }}
type: Opaque
data:
  {{- range $key, $value := .release.restore.credentials }}
  {{ $key | quote }}: {{ $value | b64enc | quote }}
  {{- end }}
{{- end }}
