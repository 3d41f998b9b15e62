{{/* The variables of the scripts that look after passwords and certificates. */}}

{{- define "redis-ha.secret_settings.sh" }}
# What the scripts know about the Secrets and users of this release.
# shellcheck disable=SC2034
PROTECTED="{{ if .derived.redis.hasPassword }} redis{{ end }}{{ if .derived.sentinel.hasPassword }} sentinel{{ end }}"
OVERLAP={{ .Values.authOverlapSeconds }}
TLS_SECRET={{ if .derived.hasTls }}{{ include "redis-ha.shellWord" .derived.tls.secretName }}{{ end }}
{{- /* Only running pods of 1.0.0 read this line. They switch the user 'default' on when it is true. */}}
DEFAULT_USER={{ include "redis-ha.shellWord" (toString .derived.logins.redis.written) }}
HAS_ACCOUNT={{ if or .Values.acl.users (not .derived.hasDefaultUser) }}true{{ else }}false{{ end }}
{{- if and .derived.hasExporter .derived.exporter.hasAccount }}
EXPORTER_ADDRESS={{ include "redis-ha.shellWord" .derived.exporter.address }}
EXPORTER_KEY_RULES={{ if or .derived.exporter.script .derived.exporter.args }}'~* +@read +eval +memory +time'{{ end }}
{{- else }}
EXPORTER_ADDRESS=
{{- end }}

# each_password FUNCTION: calls it with the name of the file, the Secret, the key and, for a user, the rules.
each_password() {{ "{" }}
{{- if .derived.redis.hasPassword }}
    "$1" redis {{ include "redis-ha.shellWord" .derived.redis.password.secret }} {{ include "redis-ha.shellWord" .derived.redis.password.key }}
{{- end }}
{{- if .derived.sentinel.hasPassword }}
    "$1" sentinel {{ include "redis-ha.shellWord" .derived.sentinel.password.secret }} {{ include "redis-ha.shellWord" .derived.sentinel.password.key }}
{{- end }}
{{- range $user := .Values.acl.users | default list }}
    "$1" {{ include "redis-ha.shellWord" (printf "user-%v" $user.name) }} {{ include "redis-ha.shellWord" $user.existingSecret }} {{ "" -}}
        {{ include "redis-ha.shellWord" (ternary "password" $user.key (kindIs "invalid" $user.key)) }} {{ "" -}}
        {{ include "redis-ha.shellWord" $user.rules }}
{{- end }}
    :
}
{{ end }}
