{{/* The headless Service of all members, at which clients find the Sentinels. */}}
{{- include "redis-ha.prepare" . }}
apiVersion: v1
kind: Service
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.full
    "labels" (include "redis-ha.merge" (list
      .derived.labels.object
      (ternary (dict "exporter" "enabled") dict .derived.hasExporter)
      (.Values.serviceLabels | default dict)) | fromJson)
    "annotations" (include "redis-ha.merge" (list
      (ternary (dict
        "config.linkerd.io/opaque-ports" (printf "%v,%v" (ternary (toString .derived.redis.ports.tls) (ternary
          (toString .derived.redis.ports.plain) (printf "%v,%v" (toString .derived.redis.ports.plain) (toString .derived.redis.ports.tls))
          (eq .derived.redis.ports.tls 0)) (eq .derived.redis.ports.plain 0)) (ternary (toString .derived.sentinel.ports.tls) (ternary
            (toString .derived.sentinel.ports.plain)
            (printf "%v,%v" (toString .derived.sentinel.ports.plain) (toString .derived.sentinel.ports.tls))
            (eq .derived.sentinel.ports.tls 0)) (eq .derived.sentinel.ports.plain 0)))) dict
        (eq .Values.serviceMesh "linkerd"))
      (.Values.serviceAnnotations | default dict)) | fromJson)
    "namespace" .derived.names.namespace) }}
spec:
  type: ClusterIP
  clusterIP: None
  {{- include "redis-ha.lib.memberPorts" (dict "exporterPort" "http-exporter-port" "derived" .derived "Values" .Values) }}
  selector: {{- include "redis-ha.yaml" .derived.labels.redisSelector | nindent 4 }}
