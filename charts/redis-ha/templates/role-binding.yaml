{{/* Gives the Redis pods their Role. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .Values.serviceAccount.create .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{- include "redis-ha.lib.metadata" (dict "name" .derived.names.full "labels" .derived.labels.object "annotations" dict "namespace" .derived.names.namespace) }}
subjects:
  - kind: ServiceAccount
    name: {{ .derived.names.serviceAccount | quote }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .derived.names.full | quote }}
{{- end }}
