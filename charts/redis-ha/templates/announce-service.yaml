{{- include "redis-ha.prepare" . }}
{{- /* An address that one member keeps over restarts; it answers also before the member is ready. */}}
{{- range $index := .release.indexes }}
---
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict "name" (index $.release.names.announce $index) "labels" $.release.labels.object "annotations" ($.Values.serviceAnnotations | default dict) "namespace" $.release.names.namespace) }}
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  {{- include "redis-ha.lib.memberPorts" (dict "exporterPort" "http-exporter" "release" $.release "Values" $.Values) }}
  selector: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list $.release.labels.redisSelector (dict "statefulset.kubernetes.io/pod-name" (index $.release.names.member $index))) | fromJson) | nindent 4 }}
{{- end }}
