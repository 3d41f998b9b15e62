{{- include "redis-ha.prepare" . }}
{{- if and .release.hasHaproxy .release.haproxy.pods.disruptionBudget }}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{- include "redis-ha.lib.metadata" (dict "name" (printf "%v-pdb" .release.names.haproxy) "labels" .release.labels.haproxyObject "annotations" dict "namespace" .release.names.namespace) }}
spec: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list .release.haproxy.pods.disruptionBudget (dict "selector" (dict "matchLabels" .release.labels.haproxySelector))) | fromJson) | nindent 2 }}
{{- end }}
