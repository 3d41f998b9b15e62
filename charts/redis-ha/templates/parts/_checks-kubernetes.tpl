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
  {{- else if and (regexMatch (printf "^(?:\\d+m)$") .amount) (not (hasSuffix "000m" .amount)) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "api/fraction-of-byte"
        "key" .key
        "problem" (printf "%v holds a fraction of a byte" .amount)
        "fix" (printf "Did you mean '%v'?" (replace "m" "Mi" .amount))
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-kubernetes.amounts" }}
  {{- range $name, $value := .given }}
    {{- $amount := list ($value | default "") | join "" }}
    {{- if and (ne $amount "") (not (regexMatch (printf "^(?:cpu|memory|ephemeral-storage|hugepages-.*|.*/.*)$") $name)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "api/bad-resource-name"
          "key" (printf "%v.%v" $.key $name)
          "problem" "is not a resource of a container"
          "fix" "Write cpu, memory or ephemeral-storage."
          "at" "") }}
    {{- else if not (regexMatch (printf "^(?:([+-]?[\\d.]+([eE][+-]?\\d+|[numkMGTPE]|[KMGTPE]i)?)?)$") (trim $amount)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "api/bad-quantity"
          "key" (printf "%v.%v" $.key $name)
          "problem" "is no amount that Kubernetes accepts"
          "fix" "Write it like 512Mi, 1Gi or 100m."
          "at" "") }}
    {{- else if eq $name "memory" }}
      {{- include "redis-ha.checks-kubernetes.unit" (dict "key" (printf "%v.memory" $.key) "amount" $amount "isError" $.areLimits) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-kubernetes.resources" }}
  {{- if has .key .input.changed }}
    {{- range $kind, $value := .given }}
      {{- if and (not (kindIs "invalid" $value)) (regexMatch (printf "^(?:requests|limits)$") $kind) }}
        {{- include "redis-ha.checks-kubernetes.amounts" (dict "key" (printf "%v.%v" $.key $kind) "given" $value "areLimits" (eq $kind "limits")) }}
      {{- else if and (not (kindIs "invalid" $value)) (ne $kind "claims") }}
        {{- include "redis-ha.checks-lib.error" (dict
            "id" "schema/unknown-key"
            "key" (printf "%v.%v" $.key $kind)
            "problem" "is not a key that Kubernetes knows here"
            "fix" "Write amounts below requests or limits."
            "at" "") }}
      {{- end }}
    {{- end }}
    {{- if and (not (kindIs "invalid" .given.requests)) (not (kindIs "invalid" .given.limits)) }}
      {{- range $name := list "cpu" "memory" }}
        {{- $most := mul (ternary (regexReplaceAll ",(\\d{3}).*" (regexReplaceAll "$"
            (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." (list (index (default dict $.given.limits) $name) | join "")) "$1,$2")
            "000") "$1" | toString | atoi) (ternary
              (replace "m" "" (list (index (default dict $.given.limits) $name) | join "") | toString | atoi) 0
              (regexMatch (printf "^(?:\\d+m)$") (list (index (default dict $.given.limits) $name) | join "")))
            (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") (list (index (default dict $.given.limits) $name) | join "")))
            (ternary 1 (index (dict
              "k" 1000
              "Ki" 1024
              "M" 1000000
              "Mi" 1048576
              "G" 1000000000
              "Gi" 1073741824
              "T" 1000000000000
              "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" (list (index (default dict $.given.limits) $name) | join "") "")) (kindIs
                "invalid" (index (dict
                  "k" 1000
                  "Ki" 1024
                  "M" 1000000
                  "Mi" 1048576
                  "G" 1000000000
                  "Gi" 1073741824
                  "T" 1000000000000
                  "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" (list (index (default dict $.given.limits) $name) | join "") "")))) }}
        {{- if and
            (gt $most 0)
            (gt (mul (ternary (regexReplaceAll ",(\\d{3}).*" (regexReplaceAll "$"
              (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." (list (index (default dict $.given.requests) $name) | join "")) "$1,$2")
              "000") "$1" | toString | atoi) (ternary
                (replace "m" "" (list (index (default dict $.given.requests) $name) | join "") | toString | atoi) 0
                (regexMatch (printf "^(?:\\d+m)$") (list (index (default dict $.given.requests) $name) | join "")))
              (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") (list (index (default dict $.given.requests) $name) | join "")))
              (ternary 1 (index (dict
                "k" 1000
                "Ki" 1024
                "M" 1000000
                "Mi" 1048576
                "G" 1000000000
                "Gi" 1073741824
                "T" 1000000000000
                "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" (list (index (default dict $.given.requests) $name) | join "") "")) (kindIs
                  "invalid" (index (dict
                    "k" 1000
                    "Ki" 1024
                    "M" 1000000
                    "Mi" 1048576
                    "G" 1000000000
                    "Gi" 1073741824
                    "T" 1000000000000
                    "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" (list (index (default dict $.given.requests) $name) | join "") "")))))
              $most) }}
          {{- include "redis-ha.checks-lib.error" (dict
              "id" "api/request-over-limit"
              "key" (printf "%v.requests.%v" $.key $name)
              "problem" "is more than the limit, so Kubernetes would refuse the pods"
              "fix" "Lower the request, or raise the limit."
              "at" "") }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-kubernetes.budgetKeys" }}
  {{- range $name, $value := .given }}
    {{- if and (not (kindIs "invalid" $value)) (not (regexMatch (printf "^(?:minAvailable|maxUnavailable|unhealthyPodEvictionPolicy|selector)$") $name)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "schema/unknown-key"
          "key" (printf "%v.%v" $.key $name)
          "problem" "is not a key of a PodDisruptionBudget"
          "fix" (printf "Write maxUnavailable or minAvailable. For no budget, set %v to null." $.key)
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-kubernetes" }}
{{ include "redis-ha.checks-kubernetes.container" (dict "prefix" "" "image" .Values.image "given" .Values "derived" .derived) }}
{{- include "redis-ha.checks-kubernetes.resources" (dict "key" "redis.resources" "given" (.Values.redis.resources | default dict) "input" .input) }}
{{- include "redis-ha.checks-kubernetes.resources" (dict "key" "sentinel.resources" "given" (.Values.sentinel.resources | default dict) "input" .input) }}
{{- include "redis-ha.checks-kubernetes.resources" (dict
    "key" "splitBrainDetection.resources"
    "given" (.Values.splitBrainDetection.resources | default dict)
    "input" .input) }}
{{- include "redis-ha.checks-kubernetes.resources" (dict "key" "init.resources" "given" (.Values.init.resources | default dict) "input" .input) }}
{{- include "redis-ha.checks-kubernetes.budgetKeys" (dict "key" "podDisruptionBudget" "given" (.Values.podDisruptionBudget | default dict)) }}
{{- if .derived.hasExporter }}
  {{- include "redis-ha.checks-kubernetes.resources" (dict "key" "exporter.resources" "given" (.Values.exporter.resources | default dict) "input" .input) }}
  {{- if and (regexMatch (printf "^(?:(.*/)?[^/@]*:[^/@]*)$") (.Values.exporter.image | default "")) .Values.exporter.tag }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "api/bad-image"
        "key" "exporter.image"
        "problem" "has a tag, and gets a second one"
        "fix" "Move the tag to exporter.tag."
        "at" "") }}
  {{- end }}
{{- end }}
{{- if .Values.backup.enabled }}
  {{- include "redis-ha.checks-kubernetes.resources" (dict "key" "backup.resources" "given" (.Values.backup.resources | default dict) "input" .input) }}
{{- end }}
{{- if .Values.persistentVolume.enabled }}
  {{- include "redis-ha.checks-kubernetes.unit" (dict "key" "persistentVolume.size" "amount" (.Values.persistentVolume.size | default "") "isError" false) }}
{{- end }}
{{- if .derived.hasHaproxy }}
  {{- include "redis-ha.checks-kubernetes.container" (dict "prefix" "haproxy." "image" .Values.haproxy.image "given" .Values.haproxy "derived" .derived) }}
  {{- include "redis-ha.checks-kubernetes.resources" (dict "key" "haproxy.resources" "given" (.Values.haproxy.resources | default dict) "input" .input) }}
  {{- include "redis-ha.checks-kubernetes.budgetKeys" (dict "key" "haproxy.podDisruptionBudget" "given" (.Values.haproxy.podDisruptionBudget | default dict)) }}
{{- end }}
{{- range $key, $reason := .facts.dead }}
  {{- if has $key $.input.changed }}
    {{- include "redis-ha.checks-lib.warning" (dict "id" "values/dead-key" "key" $key "problem" $reason "fix" "" "at" "") }}
  {{- end }}
{{- end }}
{{- end }}
