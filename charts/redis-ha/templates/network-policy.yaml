{{/* Who may connect to the Redis pods, and where they may connect to. */}}
{{- include "redis-ha.prepare" . }}
{{- if not (kindIs "invalid" .derived.networkPolicy) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-network-policy" .derived.names.full)
    "labels" (include "redis-ha.merge" (list .derived.labels.object (.Values.networkPolicy.labels | default dict)) | fromJson)
    "annotations" (.Values.networkPolicy.annotations | default dict)
    "namespace" .derived.names.namespace) }}
spec:
  podSelector:
    matchLabels: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- range $rule := .derived.networkPolicy.egress }}
    - {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
        (dict "to" $rule.selectors)
        (ternary (dict "ports" $rule.ports) dict (not (empty $rule.ports)))) | fromJson) | nindent 6 }}
    {{- end }}
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- if .derived.hasHaproxy }}
    - from:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .derived.labels.haproxyService | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- end }}
    {{- if .Values.backup.enabled }}
    - from:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .derived.labels.backupSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    {{- end }}
    {{- range $rule := .derived.networkPolicy.ingress }}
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
    {{- if and .Values.networkPolicy.monitoring .derived.hasExporter }}
{{- include "redis-ha.lib.policyMonitoring" (dict "port" .Values.exporter.port) }}
    {{- end }}
{{- end }}
