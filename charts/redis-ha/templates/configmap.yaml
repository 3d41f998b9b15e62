{{/* The configuration of Redis, Sentinel and HAProxy, and the scripts that run in their pods. */}}
{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: ConfigMap
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.configMap
    "labels" (include "redis-ha.merge" (list .derived.labels.shared (.Values.configmap.labels | default dict)) | fromJson)
    "annotations" (dict "kustomize.toolkit.fluxcd.io/substitute" "disabled")
    "namespace" .derived.names.namespace) }}
data: {{- include "redis-ha.yaml" .mainFiles | nindent 2 }}
