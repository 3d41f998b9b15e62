{{/* An address that one member keeps over restarts; it answers also before the member is ready. */}}
{{- include "redis-ha.prepare" . }}
{{- range $index := .derived.indexes }}
---
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict
    "name" (index $.derived.names.announce $index)
    "labels" $.derived.labels.object
    "annotations" ($.Values.serviceAnnotations | default dict)
    "namespace" $.derived.names.namespace) }}
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  {{- include "redis-ha.lib.memberPorts" (dict "exporterPort" "http-exporter" "derived" $.derived "Values" $.Values) }}
  selector: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
      $.derived.labels.redisSelector
      (dict "statefulset.kubernetes.io/pod-name" (index $.derived.names.member $index))) | fromJson) | nindent 4 }}
{{- end }}
