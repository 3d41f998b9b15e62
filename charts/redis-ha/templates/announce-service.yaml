{{/* An address that one member keeps over restarts; it answers also before the member is ready. */}}
{{- include "redis-ha.prepare" . }}
{{- range $index := .derived.indexes }}
---
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict
    "name" (index $.derived.names.announce $index)
    "labels" $.derived.labels.object
    "annotations" (include "redis-ha.merge" (list
      (ternary (dict
        "config.linkerd.io/opaque-ports" (printf "%v,%v" (ternary (toString $.derived.redis.ports.tls) (ternary
          (toString $.derived.redis.ports.plain)
          (printf "%v,%v" (toString $.derived.redis.ports.plain) (toString $.derived.redis.ports.tls)) (eq $.derived.redis.ports.tls 0))
          (eq $.derived.redis.ports.plain 0)) (ternary (toString $.derived.sentinel.ports.tls) (ternary
            (toString $.derived.sentinel.ports.plain)
            (printf "%v,%v" (toString $.derived.sentinel.ports.plain) (toString $.derived.sentinel.ports.tls))
            (eq $.derived.sentinel.ports.tls 0)) (eq $.derived.sentinel.ports.plain 0)))) dict
        (eq $.Values.serviceMesh "linkerd"))
      ($.Values.serviceAnnotations | default dict)) | fromJson)
    "namespace" $.derived.names.namespace) }}
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  {{- include "redis-ha.lib.memberPorts" (dict "exporterPort" "http-exporter" "derived" $.derived "Values" $.Values) }}
  selector: {{- include "redis-ha.yaml" (include "redis-ha.merge" (list
      $.derived.labels.redisSelector
      (dict "statefulset.kubernetes.io/pod-name" (index $.derived.names.member $index))) | fromJson) | nindent 4 }}
{{- end }}
