{{- include "redis-ha.prepare" . }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.serviceAccount "labels" .release.labels.shared "annotations" (.Values.serviceAccount.annotations | default dict) "namespace" .release.names.namespace) }}
{{- if .release.passwordSecrets }}
secrets:
  {{- range $secret := .release.passwordSecrets }}
  - name: {{ $secret | quote }}
  {{- end }}
{{- end }}
{{- if .Values.imagePullSecrets }}
imagePullSecrets: {{- include "redis-ha.yaml" .Values.imagePullSecrets | nindent 2 }}
{{- end }}
{{- end }}
