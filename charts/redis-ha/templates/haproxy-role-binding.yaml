{{/* Gives the HAProxy pods their Role. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasHaproxy .Values.haproxy.serviceAccount.create .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.haproxy
    "labels" .derived.labels.haproxyObject
    "annotations" dict
    "namespace" .derived.names.namespace) }}
subjects:
  - kind: ServiceAccount
    name: {{ .derived.names.haproxyServiceAccount | quote }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .derived.names.haproxy | quote }}
{{- end }}
