{{/* The alerts for Prometheus: the user's own, and those of prometheusRule.alerts. */}}
{{- include "redis-ha.prepare" . }}
{{- if not (kindIs "invalid" .derived.alertRules) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{- include "redis-ha.lib.metadata" (dict
    "name" .derived.names.full
    "labels" (include "redis-ha.merge" (list (.Values.extraLabels | default dict) (.Values.prometheusRule.additionalLabels | default dict))
      | fromJson)
    "annotations" dict
    "namespace" (.Values.prometheusRule.namespace | default "")) }}
spec:
  groups:
    {{- if or .derived.alertRules (not .Values.prometheusRule.alerts) }}
    - name: {{ .derived.names.full | quote }}
      {{- if .Values.prometheusRule.interval }}
      interval: {{ .Values.prometheusRule.interval | quote }}
      {{- end }}
      rules: {{- include "redis-ha.yaml" .derived.alertRules | nindent 8 }}
    {{- end }}
{{- if .Values.prometheusRule.alerts }}
{{- include "redis-ha.alerts.yaml" . }}
{{- end }}
{{- end }}
