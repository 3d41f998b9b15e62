{{/* The password of Sentinel, unless sentinel.existingSecret names a Secret that has it. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.sentinel.hasPassword (not (kindIs "invalid" .derived.sentinel.password.literal)) }}
apiVersion: v1
kind: Secret
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.sentinel.password.secret
    "labels" .derived.labels.object
    "annotations" dict
    "namespace" .derived.names.namespace) }}
type: Opaque
data:
  {{ .derived.sentinel.password.key | quote }}: {{ .derived.sentinel.password.literal | b64enc | quote }}
{{- end }}
