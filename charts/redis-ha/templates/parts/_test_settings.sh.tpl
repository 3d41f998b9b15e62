{{- define "redis-ha.test_settings.sh" }}
RELEASE={{ include "redis-ha.shellWord" .release.names.release }}
PROXY={{ if .release.hasHaproxy }}{{ include "redis-ha.shellWord" .release.names.haproxy }}{{ end }}
{{- if .release.hasHaproxy }}
PROXY_PORT={{ .Values.haproxy.servicePort }}
PROXY_WANTS_CERTIFICATE={{ if ne .release.haproxy.clientCa "" }}true{{ else }}false{{ end }}
PROXY_TLS={{ if .release.haproxy.hasTls }}--tls{{ end }}
{{- end }}
{{ end }}
