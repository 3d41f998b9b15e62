{{/* A restore that would restore nothing. No message repeats a source, which may hold a password. */}}

{{- define "redis-ha.checks-restore.form" }}
  {{- $address := list (index .restore .kind).source | join "" }}
  {{- /* scp would take some for an option, or for the host "ssh". */}}
  {{- $misread := and (eq .kind "ssh") (regexMatch (printf "^(?:(-|\\w+://).*)$") $address) (not (hasPrefix "scp:" $address)) }}
  {{- if and (not (regexMatch (printf "^(?:|false)$") $address)) (or $misread (not (has .kind .sources))) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "restore-source"
        "key" (printf "restore.%v.source" .kind)
        "problem" "is not an address of the accepted form, so nothing would be restored"
        "fix" .advice
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-restore.credential" }}
  {{- if not (not (kindIs "invalid" (index (index .restore .kind) .name))) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "restore-login"
        "key" (printf "restore.%v.%v" .kind .name)
        "problem" (printf "is missing, but restore.%v.source needs it" .kind)
        "fix" "Give it, or set restore.existingSecret and name the Secret in existingSecret."
        "at" (printf "restore.%v.source" .kind)) }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-restore" }}
{{- $restore := .Values.restore }}
{{- $sources := .derived.restore.sources }}
{{- $uri := list .Values.restore.redis.source | join "" }}
{{ include "redis-ha.checks-restore.form" (dict "kind" "s3" "advice" "Write s3://bucket/dump.rdb." "restore" $restore "sources" $sources) }}
{{- include "redis-ha.checks-restore.form" (dict "kind" "ssh" "advice" "Write user@host:/path/dump.rdb." "restore" $restore "sources" $sources) }}
{{- include "redis-ha.checks-restore.form" (dict
    "kind" "redis"
    "advice" (ternary "Write redis://host:port with a port without TLS; 'redisha move' can copy with TLS."
      "Write redis://host:port or redis://user:password@host:port, with %40 for an @ in the password." (hasPrefix "rediss:" $uri))
    "restore" $restore
    "sources" $sources) }}
{{ if and $sources (not (regexMatch (printf "^(?:|dump\\.rdb)$") (list ((.Values.redis.config).dbfilename | default "") | join ""))) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "restore-file"
      "key" "redis.config.dbfilename"
      "problem" "is not dump.rdb, the name under which the dump is restored"
      "fix" "Leave it out until the data is there, or take out the restore source."
      "at" "") }}
{{- end }}
{{- if $restore.existingSecret }}
  {{- if and $sources (eq .derived.restore.secret "") }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "restore-login"
        "key" "restore.existingSecret"
        "problem" "is true, but the top-level existingSecret names no Secret"
        "fix" "Name the Secret with the credentials in existingSecret."
        "at" "") }}
  {{- end }}
{{- else }}
  {{- if and (has "s3" $sources) (not $restore.s3.existingSecret) }}
    {{- include "redis-ha.checks-restore.credential" (dict "kind" "s3" "name" "access_key" "restore" $restore) }}
    {{- include "redis-ha.checks-restore.credential" (dict "kind" "s3" "name" "secret_key" "restore" $restore) }}
  {{- end }}
  {{- if has "ssh" $sources }}
    {{- include "redis-ha.checks-restore.credential" (dict "kind" "ssh" "name" "key" "restore" $restore) }}
  {{- end }}
{{- end }}
{{ if has "redis" $sources }}
  {{- $old := .derived.restore.redis }}
  {{- $key := "restore.redis.source" }}
  {{- if or (lt $old.port 1) (gt $old.port 65535) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "restore-source"
        "key" $key
        "problem" (printf "has the port %v" $old.port)
        "fix" "Give a port from 1 to 65535."
        "at" "") }}
  {{- end }}
  {{- if contains "%" (regexReplaceAll "%[0-9A-Fa-f]{2}" $uri "") }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "restore-source"
        "key" $key
        "problem" "holds a % that no two hexadecimal digits follow"
        "fix" "Write %25 for a % in the password."
        "at" "") }}
  {{- else if ne $old.password "" }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "restore-password"
        "key" $key
        "problem" "holds a password, which everybody who may read pods will see"
        "fix" "Leave it out, set restore.existingSecret, and put it into that Secret as REDIS_PASSWORD."
        "at" "") }}
  {{- else if and (not (regexMatch (printf "^(?:|default)$") $old.user)) (not $restore.existingSecret) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "restore-login"
        "key" $key
        "problem" "names a user, but no password"
        "fix" "Write redis://:password@host for a password alone, or set restore.existingSecret and put REDIS_PASSWORD into that Secret."
        "at" "") }}
  {{- end }}
  {{- if regexMatch (printf "^(?:.*[^/]/0*[1-9]\\d*)$") $uri }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "restore-database"
        "key" $key
        "problem" "names a database, but all databases are copied"
        "fix" "Leave the number out."
        "at" "") }}
  {{- end }}
{{- end }}
{{- end }}
