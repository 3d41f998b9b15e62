{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: ConfigMap
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.configMap "labels" (include "redis-ha.merge" (list .release.labels.shared (.Values.configmap.labels | default dict)) | fromJson) "annotations" dict "namespace" .release.names.namespace) }}
data: {{- include "redis-ha.yaml" .files | nindent 2 }}
