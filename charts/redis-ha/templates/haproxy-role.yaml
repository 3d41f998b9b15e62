{{/* The right of the HAProxy pods to read endpoints. */}}
{{- include "redis-ha.prepare" . }}
{{- if and .derived.hasHaproxy .Values.haproxy.serviceAccount.create .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.haproxy
    "labels" .derived.labels.haproxyObject
    "annotations" dict
    "namespace" .derived.names.namespace) }}
rules:
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [get]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get]
{{- end }}
