{{/* The password of Redis, unless existingSecret names a Secret that has it. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.redis.hasPassword (not (kindIs "invalid" .derived.redis.password.literal)) }}
apiVersion: v1
kind: Secret
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.redis.password.secret
    "labels" .derived.labels.object
    "annotations" (.Values.authSecretAnnotations | default dict)
    "namespace" .derived.names.namespace) }}
type: Opaque
data:
  {{ .derived.redis.password.key | quote }}: {{ .derived.redis.password.literal | b64enc | quote }}
{{- end }}
