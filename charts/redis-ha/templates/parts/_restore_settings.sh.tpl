{{/* The variables of the restore script. This text is an argument of a container, where the kubelet reads $$ as $, and Flux would replace a
variable in braces. */}}

{{- define "redis-ha.restore_settings.sh" }}
KIND={{ include "redis-ha.shellWord" .source }}
NAMESPACE={{ include "redis-ha.shellWord" .derived.names.namespace }}
if [ -n "$POD_NAMESPACE" ]; then NAMESPACE=$POD_NAMESPACE; fi
SERVICE={{ include "redis-ha.shellWord" .derived.names.full }}.$NAMESPACE.svc
TIMEOUT={{ .Values.restore.timeout }}
{{- if eq .source "s3" }}
SOURCE={{ include "redis-ha.shellWord" (replace "$" "$$" .Values.restore.s3.source) }}
OWNER="$NAMESPACE"_{{ include "redis-ha.shellWord" .derived.names.full }}
ENDPOINT={{ include "redis-ha.shellWord" (replace "$" "$$" (.Values.restore.s3.endpoint | default "")) }}
REGION={{ include "redis-ha.shellWord" (replace "$" "$$" (.Values.restore.s3.region | default "")) }}
{{- else if eq .source "ssh" }}
SOURCE={{ include "redis-ha.shellWord" (replace "$" "$$" .Values.restore.ssh.source) }}
KNOWN_HOSTS={{ include "redis-ha.shellWord" (replace "$" "$$" (.Values.restore.ssh.knownHosts | default "")) }}
{{- else }}
SOURCE={{ include "redis-ha.shellWord" .derived.restore.redis.host }}
SOURCE_PORT={{ .derived.restore.redis.port }}
SOURCE_USER={{ include "redis-ha.shellWord" (replace "$" "$$" .derived.restore.redis.user) }}
SOURCE_PASSWORD={{ include "redis-ha.shellWord" (replace "$" "$$" .derived.restore.redis.password) }}
{{- end }}
{{ end }}
