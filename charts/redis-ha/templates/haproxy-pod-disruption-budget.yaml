{{/* How many HAProxy pods may be evicted at once. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasHaproxy .derived.haproxy.pods.disruptionBudget }}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-pdb" .derived.names.haproxy)
    "labels" .derived.labels.haproxyObject
    "annotations" dict
    "namespace" .derived.names.namespace) }}
spec: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
    .derived.haproxy.pods.disruptionBudget
    (dict "selector" (dict "matchLabels" .derived.labels.haproxySelector))) | fromJson) | nindent 2 }}
{{- end }}
