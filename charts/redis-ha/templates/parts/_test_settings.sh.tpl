{{/* The variables of the script that "helm test" runs. */}}

{{- define "redis-ha.test_settings.sh" }}
RELEASE={{ include "redis-ha.shellWord" .derived.names.release }}
PROXY={{ if .derived.hasHaproxy }}{{ include "redis-ha.shellWord" .derived.names.haproxy }}{{ end }}
{{- if .derived.hasHaproxy }}
PROXY_PORT={{ .Values.haproxy.servicePort }}
PROXY_WANTS_CERTIFICATE={{ if ne .derived.haproxy.clientCa "" }}true{{ else }}false{{ end }}
PROXY_TLS={{ if .derived.haproxy.hasTls }}--tls{{ end }}
{{- end }}
{{ end }}
