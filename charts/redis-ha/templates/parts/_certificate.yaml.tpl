{{- define "redis-ha.certificate.names" }}
    - {{ .service | quote }}
    - {{ printf "%v.%v" .service .release.names.namespace | quote }}
    - {{ printf "%v.%v.svc" .service .release.names.namespace | quote }}
    - {{ printf "%v.%v.svc.%v" .service .release.names.namespace .Values.clusterDomain | quote }}
{{- end }}
