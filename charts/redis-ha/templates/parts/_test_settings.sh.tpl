{{- define "redis-ha.test_settings.sh" }}
RELEASE={{ include "redis-ha.shellWord" .release.names.release }}
PROXY={{ if .release.hasHaproxy }}{{ include "redis-ha.shellWord" .release.names.haproxy }}{{ end }}
{{- if .release.hasHaproxy }}
PROXY_PORT={{ .Values.haproxy.servicePort }}
PROXY_TLS={{ if .release.haproxy.hasTls }}--tls{{ end }}
{{- end }}
{{ end }}
