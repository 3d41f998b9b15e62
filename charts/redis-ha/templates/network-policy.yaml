{{- include "redis-ha.prepare" . }}
{{- if not (kindIs "invalid" .release.networkPolicy) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{- include "redis-ha.lib.metadata" (dict "name" (printf "%v-network-policy" .release.names.full) "labels" (include "redis-ha.merge" (list .release.labels.object (.Values.networkPolicy.labels | default dict)) | fromJson) "annotations" (.Values.networkPolicy.annotations | default dict) "namespace" .release.names.namespace) }}
spec:
  podSelector:
    matchLabels: {{- include "redis-ha.yaml" .release.labels.redisSelector | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .release.labels.redisSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- range $rule := .release.networkPolicy.egress }}
    - {{- include "redis-ha.yaml" (include "redis-ha.merge" (list (dict "to" $rule.selectors) (ternary (dict "ports" $rule.ports) dict (not (empty $rule.ports)))) | fromJson) | nindent 6 }}
    {{- end }}
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .release.labels.redisSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- if .release.hasHaproxy }}
    - from:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .release.labels.haproxyService | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- end }}
    {{- if .Values.backup.enabled }}
    - from:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .release.labels.backupSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- end }}
    {{- range $rule := .release.networkPolicy.ingress }}
    - from: {{- include "redis-ha.yaml" $rule.selectors | nindent 8 }}
      ports:
      {{- if $rule.ports }}
        {{- range $port := $rule.ports }}
        - {{- include "redis-ha.yaml" $port | nindent 10 }}
        {{- end }}
      {{- else }}
{{- include "redis-ha.lib.policyPorts" $ }}
      {{- end }}
    {{- end }}
    {{- if and .Values.networkPolicy.monitoring .release.hasExporter }}
{{- include "redis-ha.lib.policyMonitoring" (dict "port" .Values.exporter.port) }}
    {{- end }}
{{- end }}
