{{- include "redis-ha.prepare" . }}
{{- if .release.pods.disruptionBudget }}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{- include "redis-ha.lib.metadata" (dict "name" (printf "%v-pdb" .release.names.full) "labels" .release.labels.object "annotations" dict "namespace" .release.names.namespace) }}
spec: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list .release.pods.disruptionBudget (dict "selector" (dict "matchLabels" .release.labels.redisSelector))) | fromJson) | nindent 2 }}
{{- end }}
