{{- include "redis-ha.prepare" . }}
{{- if and .Values.serviceAccount.create .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.full "labels" .release.labels.object "annotations" dict "namespace" .release.names.namespace) }}
subjects:
  - kind: ServiceAccount
    name: {{ .release.names.serviceAccount | quote }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .release.names.full | quote }}
{{- end }}
