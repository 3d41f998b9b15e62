{{/* Frequent mistakes in values that Kubernetes would refuse or misread. Like rules.ftl, only the chart runs this file. */}}

{{- define "redis-ha.checks-kubernetes.container" }}
  {{- if and (regexMatch (printf "^(?:(.*/)?[^/@]*:[^/@]*)$") (.image.repository | default "")) .image.tag }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "api/bad-image"
        "key" (printf "%vimage.repository" .prefix)
        "problem" "has a tag, and gets a second one"
        "fix" (printf "Move the tag to %vimage.tag." .prefix)
        "at" "") }}
  {{- end }}
  {{- $context := .given.containerSecurityContext | default dict }}
  {{- $pod := .given.securityContext | default dict }}
  {{- if and
      (not .derived.onOpenShift)
      (eq (list
        (ternary (ternary 1 $pod.runAsUser (kindIs "invalid" $pod.runAsUser)) $context.runAsUser (kindIs "invalid" $context.runAsUser))
        | join "") "0")
      (ternary ($pod.runAsNonRoot | default false) $context.runAsNonRoot (kindIs "invalid" $context.runAsNonRoot)) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "api/root-though-non-root"
        "key" (printf "%vcontainerSecurityContext" .prefix)
        "problem" "has runAsUser 0 and runAsNonRoot, so the container would not start"
        "fix" "Write another runAsUser, or set runAsNonRoot to false."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-kubernetes.unit" }}
  {{- if and (regexMatch (printf "^(?:\\d+)$") .amount) (gt (.amount | toString | atoi) 0) (lt (.amount | toString | atoi) 1048576) }}
    {{- include "redis-ha.checks-lib.finding" (dict
        "id" "api/unit-missing"
        "isError" .isError
        "key" .key
        "problem" (printf "%v is a number of bytes" .amount)
        "fix" (printf "Did you mean '%vMi'?" .amount)
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-kubernetes" }}
{{ include "redis-ha.checks-kubernetes.container" (dict "prefix" "" "image" .Values.image "given" .Values "derived" .derived) }}
{{- include "redis-ha.checks-kubernetes.unit" (dict
    "key" "redis.resources.limits.memory"
    "amount" (list (((.Values.redis.resources).limits).memory | default "") | join "")
    "isError" true) }}
{{- include "redis-ha.checks-kubernetes.unit" (dict
    "key" "redis.resources.requests.memory"
    "amount" (list (((.Values.redis.resources).requests).memory | default "") | join "")
    "isError" false) }}
{{- include "redis-ha.checks-kubernetes.unit" (dict
    "key" "sentinel.resources.limits.memory"
    "amount" (list (((.Values.sentinel.resources).limits).memory | default "") | join "")
    "isError" true) }}
{{- if .Values.persistentVolume.enabled }}
  {{- include "redis-ha.checks-kubernetes.unit" (dict "key" "persistentVolume.size" "amount" (.Values.persistentVolume.size | default "") "isError" false) }}
{{- end }}
{{- if .derived.hasHaproxy }}
  {{- include "redis-ha.checks-kubernetes.container" (dict "prefix" "haproxy." "image" .Values.haproxy.image "given" .Values.haproxy "derived" .derived) }}
  {{- include "redis-ha.checks-kubernetes.unit" (dict
      "key" "haproxy.resources.limits.memory"
      "amount" (list (((.Values.haproxy.resources).limits).memory | default "") | join "")
      "isError" true) }}
{{- end }}
{{- range $key, $reason := .facts.dead }}
  {{- if has $key $.input.changed }}
    {{- include "redis-ha.checks-lib.warning" (dict "id" "values/dead-key" "key" $key "problem" $reason "fix" "" "at" "") }}
  {{- end }}
{{- end }}
{{- end }}
