{{/* Who may connect to the HAProxy pods, and where they may connect to. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasHaproxy .derived.haproxy.hasNetworkPolicy }}
{{- $haproxy := .derived.haproxy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-network-policy" .derived.names.haproxy)
    "labels" (include "redis-ha.merge" (list .derived.labels.object (.Values.haproxy.networkPolicy.labels | default dict)) | fromJson)
    "annotations" (.Values.haproxy.networkPolicy.annotations | default dict)
    "namespace" .derived.names.namespace) }}
spec:
  podSelector:
    matchLabels: {{- include "redis-ha.yaml" .derived.labels.haproxySelector | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 14 }}
      ports:
{{- include "redis-ha.lib.policyPorts" . }}
    - to:
        - namespaceSelector: {}
      ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
    {{- range $rule := $haproxy.networkPolicy.egress }}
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
    {{- range $rule := $haproxy.networkPolicy.ingress }}
    - from: {{- include "redis-ha.yaml" $rule.selectors | nindent 8 }}
      ports:
      {{- if $rule.ports }}
        {{- range $port := $rule.ports }}
        - {{- include "redis-ha.yaml" $port | nindent 10 }}
        {{- end }}
      {{- else }}
{{- include "redis-ha.lib.policyPorts" $ }}
        {{- range $port := $haproxy.clientPorts }}
        {{- if not (has $port $.derived.memberPorts) }}
        - port: {{ $port }}
          protocol: TCP
        {{- end }}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- if and .Values.networkPolicy.monitoring $haproxy.hasMetrics }}
{{- include "redis-ha.lib.policyMonitoring" (dict "port" $haproxy.metricsPort) }}
    {{- end }}
{{- end }}
