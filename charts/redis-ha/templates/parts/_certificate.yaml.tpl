{{/* The certificate that cert-manager issues for Redis, Sentinel and HAProxy. */}}

{{- define "redis-ha.certificate.names" }}
    - {{ .service | quote }}
    - {{ printf "%v.%v" .service .derived.names.namespace | quote }}
    - {{ printf "%v.%v.svc" .service .derived.names.namespace | quote }}
    - {{ printf "%v.%v.svc.%v" .service .derived.names.namespace .Values.clusterDomain | quote }}
{{- end }}
