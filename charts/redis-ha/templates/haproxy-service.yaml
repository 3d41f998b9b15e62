{{/* The Services of HAProxy: the address for clients, and one for metrics. */}}
{{- include "redis-ha.prepare" . }}
{{- if .derived.hasHaproxy }}
{{- $haproxy := .derived.haproxy }}
{{- $service := .Values.haproxy.service }}
{{- $type := $service.type | default "ClusterIP" }}
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.haproxy
    "labels" (include "redis-ha.merge" (list .derived.labels.haproxyObject ($service.labels | default dict)) | fromJson)
    "annotations" (include "redis-ha.merge" (list
      (ternary (dict
        "config.linkerd.io/opaque-ports" (ternary (toString .derived.haproxy.readOnlyPort) (ternary (toString .Values.haproxy.servicePort)
          (printf "%v,%v" (toString .Values.haproxy.servicePort) (toString .derived.haproxy.readOnlyPort))
          (eq .derived.haproxy.readOnlyPort 0)) (eq .Values.haproxy.servicePort 0))) dict
        (eq .Values.serviceMesh "linkerd"))
      ($service.annotations | default dict)) | fromJson)
    "namespace" .derived.names.namespace) }}
spec:
  type: {{ $type | quote }}
  {{- if $service.clusterIP }}
  clusterIP: {{ $service.clusterIP | quote }}
  {{- end }}
  {{- if $service.ipFamilyPolicy }}
  ipFamilyPolicy: {{ $service.ipFamilyPolicy | quote }}
  {{- end }}
  {{- if $service.ipFamilies }}
  ipFamilies: {{- include "redis-ha.yaml" $service.ipFamilies | nindent 4 }}
  {{- end }}
  {{- if and (eq $type "LoadBalancer") $service.loadBalancerClass }}
  loadBalancerClass: {{ $service.loadBalancerClass | quote }}
  {{- end }}
  {{- if and (eq $type "LoadBalancer") $service.loadBalancerIP }}
  loadBalancerIP: {{ $service.loadBalancerIP | quote }}
  {{- end }}
  {{- if and (eq $type "LoadBalancer") $service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ $service.externalTrafficPolicy | quote }}
  {{- end }}
  {{- if and (eq $type "LoadBalancer") $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{- include "redis-ha.yaml" $service.loadBalancerSourceRanges | nindent 4 }}
  {{- end }}
  {{- if eq $service.trafficDistribution "auto" }}
  {{- /* An API server before 1.34 refuses the Service with this value. */}}
  {{- if ge $haproxy.kubeMinor 34 }}
  trafficDistribution: PreferSameNode
  {{- else if eq $haproxy.kubeMinor 0 }}
  # The version of the cluster is not known. For Kubernetes 1.34 or newer, set haproxy.service.trafficDistribution=PreferSameNode.
  {{- end }}
  {{- else if ne $service.trafficDistribution "none" }}
  trafficDistribution: {{ $service.trafficDistribution | quote }}
  {{- end }}
  {{- if $service.externalIPs }}
  {{- /* A list, or a map whose values count. */}}
  {{- if kindIs "slice" $service.externalIPs }}
  externalIPs: {{- include "redis-ha.yaml" $service.externalIPs | nindent 4 }}
  {{- else }}
  externalIPs:
    {{- range $key := keys $service.externalIPs | sortAlpha }}
    - {{ index (default dict $service.externalIPs) $key | quote }}
    {{- end }}
  {{- end }}
  {{- end }}
  ports:
    - name: tcp-haproxy
      port: {{ .Values.haproxy.servicePort }}
      protocol: TCP
      targetPort: redis
      {{- if and (eq $type "NodePort") (not (kindIs "invalid" $service.nodePort)) }}
      nodePort: {{ $service.nodePort }}
      {{- end }}
    {{- if $haproxy.hasReadOnly }}
    - name: tcp-haproxyreadonly
      port: {{ $haproxy.readOnlyPort }}
      protocol: TCP
      targetPort: {{ $haproxy.readOnlyPort }}
    {{- end }}
    {{- if and $haproxy.hasMetrics (not $haproxy.hasMetricsService) }}
{{- include "redis-ha.haproxy-service.metricsPort" (dict "Values" .Values "haproxy" $haproxy) }}
    {{- end }}
    {{- range $port := .Values.haproxy.additionalPorts | default list }}
    - name: {{ $port.name | quote }}
      port: {{ ternary $port.containerPort $port.servicePort (kindIs "invalid" $port.servicePort) }}
      protocol: TCP
      targetPort: {{ $port.name | quote }}
    {{- end }}
  selector: {{- include "redis-ha.yaml" .derived.labels.haproxyService | nindent 4 }}
{{- if $haproxy.hasMetricsService }}
---
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-metrics" .derived.names.haproxy)
    "labels" (include "redis-ha.merge" (list .derived.labels.haproxyObject (dict "component" "haproxy-metrics")) | fromJson)
    "annotations" dict
    "namespace" .derived.names.namespace) }}
spec:
  type: ClusterIP
  ports:
{{- include "redis-ha.haproxy-service.metricsPort" (dict "Values" .Values "haproxy" $haproxy) }}
  selector: {{- include "redis-ha.yaml" .derived.labels.haproxyService | nindent 4 }}
{{- end }}
{{- end }}
