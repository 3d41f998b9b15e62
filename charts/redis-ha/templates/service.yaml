{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.full "labels" (include "redis-ha.merge" (list .release.labels.object (ternary (dict "exporter" "enabled") dict .release.hasExporter) (.Values.serviceLabels | default dict)) | fromJson) "annotations" (.Values.serviceAnnotations | default dict) "namespace" .release.names.namespace) }}
spec:
  type: ClusterIP
  clusterIP: None
  {{- include "redis-ha.lib.memberPorts" (dict "exporterPort" "http-exporter-port" "release" .release "Values" .Values) }}
  selector: {{- include "redis-ha.yaml" .release.labels.redisSelector | nindent 4 }}
