{{- include "redis-ha.prepare" . }}
{{- if and .release.sentinel.hasPassword (not (kindIs "invalid" .release.sentinel.password.literal)) }}
apiVersion: v1
kind: Secret
{{- include "redis-ha.lib.metadata" (dict "name" .release.sentinel.password.secret "labels" .release.labels.object "annotations" dict "namespace" .release.names.namespace) }}
type: Opaque
data:
  {{ .release.sentinel.password.key | quote }}: {{ .release.sentinel.password.literal | b64enc | quote }}
{{- end }}
