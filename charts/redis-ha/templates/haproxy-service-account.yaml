{{- include "redis-ha.prepare" . }}
{{- if and .release.hasHaproxy .Values.haproxy.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
{{- include "redis-ha.lib.metadata" (dict "name" .release.names.haproxyServiceAccount "labels" .release.labels.haproxyShared "annotations" dict "namespace" .release.names.namespace) }}
{{- end }}
