{{/* The configuration that each Redis server starts from. */}}

{{- define "redis-ha.redis.conf" }}
{{- if .derived.redis.hasCustomConfig }}
{{ .derived.redis.customConfig }}
{{- else }}
dir "/data"
port {{ .derived.redis.ports.plain }}
{{- if not .derived.redis.hasPassword }}
# Else Redis answers to its own pod only. The official image is built this way, others are not.
protected-mode no
{{- end }}
{{- if .derived.redis.ports.hasTls }}
tls-port {{ .derived.redis.ports.tls }}
{{- include "redis-ha.tls.conf" . }}
{{- if not .derived.redis.authClients }}
tls-auth-clients no
{{- end }}
tls-replication {{ include "redis-ha.redisWord" (ternary "yes" "no" .derived.redis.tlsReplication) }}
{{- end }}
{{- range $command := .Values.redis.disableCommands | default list }}
{{- /* A replica drops a disabled command, and with it the whole transaction. join.sh reads the comment. */}}
{{- if and $.derived.joins (hasPrefix "FLUSH" (upper $command)) }}
# without join: rename-command {{ include "redis-ha.redisWord" $command }} ""
{{- else }}
rename-command {{ include "redis-ha.redisWord" $command }} ""
{{- end }}
{{- end }}
{{- range $line := .derived.redis.configLines }}
{{ $line }}
{{- end }}
{{- if .derived.redis.hasPassword }}
# init.sh puts the password here; it is in the Secret only.
requirepass replace-default-auth
masterauth replace-default-auth
{{- end }}
{{- end }}
{{ end }}
