{{/* The part of haproxy.cfg that loads passwords and certificates. */}}

{{- define "redis-ha.haproxy_secrets.login" }}
  set-var-fmt proc.{{ include "redis-ha.shellWord" .variable }} *3\r\n$4\r\nAUTH\r\n${{ len .user }}\r\n
      {{- include "redis-ha.shellWord" .user }}\r\n$%[env({{ include "redis-ha.shellWord" .variable }}),length]\r\n%[env(
      {{- include "redis-ha.shellWord" .variable }})]\r\n
{{- end }}

{{- define "redis-ha.haproxy_secrets.cfg" }}
  # haproxy_secrets.lua keeps logins and certificates current. A login is an array of byte strings, for blanks and quotes.
{{- if .derived.redis.hasPassword }}
{{- include "redis-ha.haproxy_secrets.login" (dict "variable" "AUTH" "user" (ternary "default" "redisha" .derived.hasDefaultUser)) }}
{{- end }}
{{- if .derived.sentinel.hasPassword }}
{{- include "redis-ha.haproxy_secrets.login" (dict "variable" "SENTINELAUTH" "user" "default") }}
{{- end }}
  setenv REDISHA_OVERLAP {{ .Values.authOverlapSeconds }}
{{- if .derived.proxyDialsWithTls }}
  setenv REDISHA_CERT {{ include "redis-ha.shellWord" .derived.tls.cert }}
  setenv REDISHA_KEY {{ include "redis-ha.shellWord" .derived.tls.key }}
{{- if or .derived.redis.authClients .derived.sentinel.authClients }}
  setenv REDISHA_SHOWS_CERT yes
{{- end }}
{{- if ne .derived.tls.ca "" }}
  setenv REDISHA_CA {{ include "redis-ha.shellWord" .derived.tls.ca }}
{{- end }}
{{- end }}
{{- if .derived.haproxy.hasTls }}
  setenv REDISHA_FRONT_CERT {{ include "redis-ha.shellWord" .derived.haproxy.tls.certificate }}
{{- if and (ne .derived.haproxy.clientCa "") (not (and .derived.proxyDialsWithTls (eq .derived.haproxy.clientCa .derived.tls.ca))) }}
  setenv REDISHA_FRONT_CA {{ include "redis-ha.shellWord" .derived.haproxy.clientCa }}
{{- end }}
{{- end }}
.if feature(LUA)
  stats socket /run/haproxy/redisha.sock mode 600 level admin
  lua-load /usr/local/etc/haproxy/haproxy_secrets.lua
.else
.warning "This HAProxy has no Lua. Restart its pods after each change of a password or certificate."
.endif
{{- end }}
