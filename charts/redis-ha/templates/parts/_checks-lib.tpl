{{/* What all checks use. They write a finding as a comma and a JSON list; "at" is its place, if that is not the place of the key. */}}

{{- define "redis-ha.checks-lib.finding" }}
, {{ include "redis-ha.json" (list .id .isError .key .problem .fix .at) }}
{{- end }}

{{- define "redis-ha.checks-lib.error" }}
  {{- include "redis-ha.checks-lib.finding" (dict "id" .id "isError" true "key" .key "problem" .problem "fix" .fix "at" .at) }}
{{- end }}

{{- define "redis-ha.checks-lib.warning" }}
  {{- include "redis-ha.checks-lib.finding" (dict "id" .id "isError" false "key" .key "problem" .problem "fix" .fix "at" .at) }}
{{- end }}

{{/* A finding about a line of config or customConfig. */}}
{{- define "redis-ha.checks-lib.ofLine" }}
  {{- include "redis-ha.checks-lib.finding" (dict
      "id" .id
      "isError" .isError
      "key" .line.key
      "problem" (printf "%v%v" .line.label .problem)
      "fix" .fix
      "at" .line.at) }}
{{- end }}
