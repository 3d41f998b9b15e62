{{/* The scripts that the probes of Redis and Sentinel run. */}}
{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: ConfigMap
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.healthConfigMap
    "labels" .derived.labels.shared
    "annotations" (dict "kustomize.toolkit.fluxcd.io/substitute" "disabled")
    "namespace" .derived.names.namespace) }}
data: {{- include "redis-ha.yaml" .healthFiles | nindent 2 }}
