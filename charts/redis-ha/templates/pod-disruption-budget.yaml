{{/* How many Redis pods may be evicted at once. */}}
{{- include "redis-ha.prepare" . }}
{{- if .derived.pods.disruptionBudget }}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{- include "redis-ha.lib.metadata" (dict
    "name" (printf "%v-pdb" .derived.names.full)
    "labels" .derived.labels.object
    "annotations" dict
    "namespace" .derived.names.namespace) }}
spec: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
    .derived.pods.disruptionBudget
    (dict "selector" (dict "matchLabels" .derived.labels.redisSelector))) | fromJson) | nindent 2 }}
{{- end }}
