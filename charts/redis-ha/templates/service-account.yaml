{{/* The ServiceAccount of the Redis pods. */}}
{{- include "redis-ha.prepare" . }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.serviceAccount
    "labels" .derived.labels.shared
    "annotations" (.Values.serviceAccount.annotations | default dict)
    "namespace" .derived.names.namespace) }}
{{- if .derived.passwordSecrets }}
secrets:
  {{- range $secret := .derived.passwordSecrets }}
  - name: {{ $secret | quote }}
  {{- end }}
{{- end }}
{{- if .Values.imagePullSecrets }}
imagePullSecrets: {{- include "redis-ha.yaml" .Values.imagePullSecrets | nindent 2 }}
{{- end }}
{{- end }}
