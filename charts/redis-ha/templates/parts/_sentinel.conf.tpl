{{/* The configuration that each Sentinel starts from. */}}

{{- define "redis-ha.sentinel.conf" }}
{{- $sentinel := .derived.sentinel }}
{{- if $sentinel.hasCustomConfig }}
{{ $sentinel.customConfig }}
{{- else }}
dir "/data"
port {{ $sentinel.ports.plain }}
{{- if .Values.sentinel.bind }}
bind {{ .Values.sentinel.bind }}
{{- end }}
{{- if $sentinel.ports.hasTls }}
tls-port {{ $sentinel.ports.tls }}
{{- end }}
{{- if or $sentinel.ports.hasTls $sentinel.tlsReplication }}
{{- include "redis-ha.tls.conf" . }}
{{- if not $sentinel.authClients }}
tls-auth-clients no
{{- end }}
tls-replication {{ include "redis-ha.redisWord" (ternary "yes" "no" $sentinel.tlsReplication) }}
{{- end }}
{{- range $line := $sentinel.configLines }}
{{ $line }}
{{- end }}
{{- if not (contains "\nsentinel client-reconfig-script " (printf "\n%v" (join "\n" $sentinel.configLines))) }}
sentinel client-reconfig-script {{ include "redis-ha.redisWord" .derived.redis.masterGroup }} /health/sentinel_remember.sh
{{- end }}
{{- /* Both are "pre-monitor" directives to Sentinel, which reads them first wherever they stand. */}}
{{- if or (.Values.sentinel.resolveHostnames | default false) $sentinel.speaksHostnames }}
sentinel resolve-hostnames yes
{{- end }}
{{- if $sentinel.speaksHostnames }}
sentinel announce-hostnames yes
{{- end }}
{{- if .derived.redis.hasPassword }}
# init.sh puts the passwords here; they are in the Secrets only.
sentinel auth-pass {{ include "redis-ha.redisWord" .derived.redis.masterGroup }} replace-default-auth
{{- end }}
{{- if $sentinel.hasPassword }}
requirepass replace-default-sentinel-auth
{{- end }}
{{- end }}
{{ end }}
