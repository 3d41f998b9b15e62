{{/* What the notes say about ports that ask for no password. */}}

{{- define "redis-ha.logins.txt" }}
{{- $logins := .derived.logins }}
{{- if and (eq $logins.redis.access "open") $logins.redis.written }}

auth is false: everybody who reaches Redis can read and write without a password.
{{- end }}
{{- if and .derived.hasPasswords (ne .derived.replicas 1) }}

If this adds a password to a running release, that port stays open to everybody without it
until {{ .Values.authOverlapSeconds }} s after the last pod is replaced. 'redisha status' names the ports that are open.
{{- end }}
{{- end }}
