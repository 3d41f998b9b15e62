{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: ConfigMap
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.healthConfigMap "labels" .release.labels.shared "annotations" dict "namespace" .release.names.namespace) }}
data: {{- include "redis-ha.yaml" .healthFiles | nindent 2 }}
