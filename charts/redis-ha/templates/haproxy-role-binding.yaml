{{- include "redis-ha.prepare" . }}
{{- if and .release.hasHaproxy .Values.haproxy.serviceAccount.create .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.haproxy "labels" .release.labels.haproxyObject "annotations" dict "namespace" .release.names.namespace) }}
subjects:
  - kind: ServiceAccount
    name: {{ .release.names.haproxyServiceAccount | quote }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .release.names.haproxy | quote }}
{{- end }}
