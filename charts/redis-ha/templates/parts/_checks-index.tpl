{{/* The checks of values, for redisha and for its chart. A file is read only if it has something to check: that keeps the start short. */}}

{{- define "redis-ha.checks-index" }}
{{- if eq .checkStage "directives" }}
  {{- if ne .input.lineNames "" }}
    {{- include "redis-ha.checks-directives" . }}
  {{- end }}
{{- else if eq .checkStage "values" }}
  {{- if .input.written }}
    {{- include "redis-ha.checks-effect" . }}
    {{- include "redis-ha.checks-options" . }}
  {{- end }}
  {{- if or (ne .input.lineNames "") .input.redis.custom .input.sentinel.custom }}
    {{- include "redis-ha.checks-lines" . }}
  {{- end }}
  {{- if regexMatch (printf "^(?:(?s).*(pass|auth|user|aclfile).*)$") .input.lineNames }}
    {{- include "redis-ha.checks-logins" . }}
  {{- end }}
  {{- if or (has "redis.disableCommands" .input.changed) (contains "rename-command" .input.lineNames) }}
    {{- include "redis-ha.checks-commands" . }}
  {{- end }}
  {{- if .Values.acl.users }}
    {{- include "redis-ha.checks-users" . }}
  {{- end }}
  {{- if and
      .Values.haproxy.enabled
      (regexMatch (printf "^(?:(?s).*haproxy\\.(\\w+Config|\\w+Interval|timeout|hardStopAfter).*)$") (join " " .input.changed)) }}
    {{- include "redis-ha.checks-haproxy" . }}
  {{- end }}
{{- else if eq .checkStage "release" }}
  {{- include "redis-ha.checks-release" . }}
  {{- if or .derived.hasTls (regexMatch (printf "^(?:(?is).*(tls|ssl).*)$") (join " " .input.changed)) }}
    {{- include "redis-ha.checks-tls" . }}
  {{- end }}
  {{- if or .Values.redis.maxmemoryPercent .Values.persistentVolume.chown }}
    {{- include "redis-ha.checks-platform" . }}
  {{- end }}
  {{- if .Values.backup.enabled }}
    {{- include "redis-ha.checks-backup" . }}
  {{- end }}
  {{- if or .Values.restore.s3.source .Values.restore.ssh.source .Values.restore.redis.source }}
    {{- include "redis-ha.checks-restore" . }}
  {{- end }}
{{- else if eq .checkStage "rules" }}
  {{- include "redis-ha.checks-rules" . }}
  {{- include "redis-ha.checks-kubernetes" . }}
{{- end }}
{{ end }}
