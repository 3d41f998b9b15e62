{{/* The headless Service of all members, at which clients find the Sentinels. */}}
{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.full
    "labels" (include "redis-ha.merge" (list
      .derived.labels.object
      (ternary (dict "exporter" "enabled") dict .derived.hasExporter)
      (.Values.serviceLabels | default dict)) | fromJson)
    "annotations" (.Values.serviceAnnotations | default dict)
    "namespace" .derived.names.namespace) }}
spec:
  type: ClusterIP
  clusterIP: None
  {{- include "redis-ha.lib.memberPorts" (dict "exporterPort" "http-exporter-port" "derived" .derived "Values" .Values) }}
  selector: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 4 }}
