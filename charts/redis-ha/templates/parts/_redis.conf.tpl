{{- define "redis-ha.redis.conf" }}
{{- if .release.redis.hasCustomConfig }}
{{ .release.redis.customConfig }}
{{- else }}
dir "/data"
port {{ .release.redis.ports.plain }}
{{- if not .release.redis.hasPassword }}
# Else Redis answers to its own pod only. The official image is built this way, others are not.
protected-mode no
{{- end }}
{{- if .release.redis.ports.hasTls }}
tls-port {{ .release.redis.ports.tls }}
{{- include "redis-ha.tls.conf" . }}
{{- if not .release.redis.authClients }}
tls-auth-clients no
{{- end }}
tls-replication {{ include "redis-ha.redisWord" (ternary "yes" "no" .release.redis.tlsReplication) }}
{{- end }}
{{- range $command := .Values.redis.disableCommands | default list }}
{{- /* A replica drops a disabled command, and with it the whole transaction. join.sh reads the comment. */}}
{{- if and $.release.joins (hasPrefix "FLUSH" (upper $command)) }}
# without join: rename-command {{ include "redis-ha.redisWord" $command }} ""
{{- else }}
rename-command {{ include "redis-ha.redisWord" $command }} ""
{{- end }}
{{- end }}
{{- range $line := .release.redis.configLines }}
{{ $line }}
{{- end }}
{{- if .release.redis.hasPassword }}
# init.sh puts the password here; it is in the Secret only.
requirepass replace-default-auth
masterauth replace-default-auth
{{- end }}
{{- end }}
{{ end }}
