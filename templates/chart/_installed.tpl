{{/* The logins of a release, and what an upgrade must not take from the installed one. */}}

{{/* Sets .derived.logins. The three switches are not in values.yaml, so .given has them only if the user has written them. */}}
{{- define "redisha.derive.logins" }}
  {{- $written := dict }}
  {{- range $path := list "auth" "sentinel.auth" "acl.defaultUser" }}
    {{- $value := $.given }}
    {{- range splitList "." $path }}
      {{- $value = index ($value | default dict) . }}
    {{- end }}
    {{- $_ := set $written $path (or (kindIs "bool" $value) (eq (toString $value) "0") (not (empty $value))) }}
  {{- end }}
  {{- $redis := dict "access" "open" "written" $written.auth }}
  {{- if .derived.redis.hasPassword }}
    {{- $redis = dict "access" "password" "written" (get $written "acl.defaultUser") }}
    {{- if not .derived.hasDefaultUser }}
      {{- $redis = dict "access" "off" "written" false }}
    {{- end }}
  {{- end }}
  {{- $server := .derived.sentinel }}
  {{- $sentinel := dict "access" "password" "written" false }}
  {{- $forgotten := false }}
  {{- if not $server.hasPassword }}
    {{- $sentinel = dict "access" "open" "written" (get $written "sentinel.auth") }}
    {{- $letsIn := and (not $server.hasCustomConfig) (or $server.ports.hasPlain (not $server.authClients)) }}
    {{- $forgotten = and .derived.redis.hasPassword $letsIn (not $sentinel.written) }}
  {{- end }}
  {{- $_ := set .derived "logins" (dict "redis" $redis "sentinel" $sentinel "sentinelIsForgotten" $forgotten) }}
{{- end }}

{{/* Refuses values that lack a login of the installed StatefulSet and do not say so. "helm template" sees none; the pods check it too. */}}
{{- define "redisha.installed.logins" }}
  {{- $names := .derived.names }}
  {{- $variables := list }}
  {{- $installed := dict }}
  {{- if .Release.IsUpgrade }}
    {{- $installed = lookup "apps/v1" "StatefulSet" $names.namespace $names.server }}
  {{- end }}
  {{- range dig "spec" "template" "spec" "containers" list $installed }}
    {{- if has .name (list "redis" "sentinel") }}
      {{- range .env }}
        {{- $variables = append $variables .name }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $redis := .derived.logins.redis }}
  {{- $sentinel := .derived.logins.sentinel }}
  {{- $lost := list }}
  {{- $switches := list }}
  {{- if and (has "AUTH" $variables) (eq $redis.access "open") (not $redis.written) }}
    {{- $lost = append $lost "open Redis to everybody" }}
    {{- $switches = append $switches "auth: false" }}
  {{- else if and (has "AUTH_USER" $variables) (eq $redis.access "password") (not $redis.written) }}
    {{- $lost = append $lost "switch the user 'default' on again" }}
    {{- $switches = append $switches "acl.defaultUser: true" }}
  {{- end }}
  {{- if and (has "SENTINELAUTH" $variables) (eq $sentinel.access "open") (not $sentinel.written) }}
    {{- $lost = append $lost "open Sentinel to everybody" }}
    {{- $switches = append $switches "sentinel.auth: false" }}
  {{- end }}
  {{- if $lost }}
    {{- $problem := printf "StatefulSet %s has a login that these values lack: they would %s." $names.server (join " and " $lost) }}
    {{- $fix := "Give the values of the release with -f or --reset-then-reuse-values." }}
    {{- fail (printf "%s %s To give up the login, write '%s' into them." $problem $fix (join "' and '" $switches)) }}
  {{- end }}
{{- end }}
