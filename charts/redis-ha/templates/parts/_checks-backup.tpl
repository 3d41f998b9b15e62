{{/* Scheduled backups that would be stored nowhere, or never run. */}}

{{- define "redis-ha.checks-backup" }}
{{- $backup := .Values.backup }}
{{ if eq (not (empty $backup.s3.destination)) (not (empty $backup.existingClaim)) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "backup-place"
      "key" "backup.enabled"
      "problem" "needs exactly one place for the backups"
      "fix" "Set either backup.s3.destination or backup.existingClaim."
      "at" "") }}
{{- end }}
{{- if not (regexMatch (printf "^(?:(?s)|s3://[^/].*)$") ($backup.s3.destination | default "")) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "backup-place"
      "key" "backup.s3.destination"
      "problem" "is not the address of a bucket"
      "fix" "Write s3://bucket/folder."
      "at" "") }}
{{- end }}
{{- if not (regexMatch (printf "^(?:@[a-z]+( \\w+)?|[\\w*?,/-]+( +[\\w*?,/-]+){4})$") ($backup.schedule | default "")) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "backup-schedule"
      "key" "backup.schedule"
      "problem" "is not a cron schedule"
      "fix" "Write five fields, such as \"0 3 * * *\"."
      "at" "") }}
{{- else if or (has "backup.schedule" .input.changed) .Values.prometheusRule.alerts }}
  {{- include "redis-ha.checks-schedule" . }}
{{- end }}
{{- end }}
