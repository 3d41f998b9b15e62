{{- define "redis-ha.secret_settings.sh" }}
# What the scripts know about the Secrets and users of this release.
# shellcheck disable=SC2034
PROTECTED="{{ if .release.redis.hasPassword }} redis{{ end }}{{ if .release.sentinel.hasPassword }} sentinel{{ end }}"
OVERLAP={{ .Values.authOverlapSeconds }}
TLS_SECRET={{ if .release.hasTls }}{{ include "redis-ha.shellWord" .release.tls.secretName }}{{ end }}
DEFAULT_USER={{ include "redis-ha.shellWord" (toString .release.hasDefaultUser) }}
HAS_ACCOUNT={{ if or .Values.acl.users (not .release.hasDefaultUser) }}true{{ else }}false{{ end }}
{{- if and .release.hasExporter .release.exporter.hasAccount }}
EXPORTER_ADDRESS={{ include "redis-ha.shellWord" .release.exporter.address }}
EXPORTER_KEY_RULES={{ if or .release.exporter.script .release.exporter.args }}'~* +@read +eval +memory +time'{{ end }}
{{- else }}
EXPORTER_ADDRESS=
{{- end }}

# each_password FUNCTION: calls it with the name of the file, the Secret, the key and, for a user, the rules.
each_password() {{ "{" }}
{{- if .release.redis.hasPassword }}
    "$1" redis {{ include "redis-ha.shellWord" .release.redis.password.secret }} {{ include "redis-ha.shellWord" .release.redis.password.key }}
{{- end }}
{{- if .release.sentinel.hasPassword }}
    "$1" sentinel {{ include "redis-ha.shellWord" .release.sentinel.password.secret }} {{ include "redis-ha.shellWord" .release.sentinel.password.key }}
{{- end }}
{{- range $user := .Values.acl.users | default list }}
    "$1" {{ include "redis-ha.shellWord" (printf "user-%v" $user.name) }} {{ include "redis-ha.shellWord" $user.existingSecret }} {{ include "redis-ha.shellWord" (ternary "password" $user.key (kindIs "invalid" $user.key)) }} {{ include "redis-ha.shellWord" $user.rules }}
{{- end }}
    :
}
{{ end }}
