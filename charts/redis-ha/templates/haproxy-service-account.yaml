{{/* The ServiceAccount of the HAProxy pods. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasHaproxy .Values.haproxy.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.haproxyServiceAccount
    "labels" .derived.labels.haproxyShared
    "annotations" dict
    "namespace" .derived.names.namespace) }}
{{- end }}
