{{- include "redis-ha.prepare" . }}
{{- if and .release.redis.hasPassword (not (kindIs "invalid" .release.redis.password.literal)) }}
apiVersion: v1
kind: Secret
{{- include "redis-ha.lib.metadata" (dict "name" .release.redis.password.secret "labels" .release.labels.object "annotations" (.Values.authSecretAnnotations | default dict) "namespace" .release.names.namespace) }}
type: Opaque
data:
  {{ .release.redis.password.key | quote }}: {{ .release.redis.password.literal | b64enc | quote }}
{{- end }}
