{{/* Values that fit a release into its cluster, and that need another value to have an effect. */}}

{{- define "redis-ha.checks-platform" }}
{{ if .Values.redis.maxmemoryPercent }}
  {{- $limit := ternary (regexReplaceAll (printf "^(\\d{%v}).*" (toString (add (regexReplaceAll "^.*[eE]\\+?(\\d\\d?)$|^.+$" (list
      (((.Values.redis.resources).limits).memory | default "") | join "") "$1" | toString | atoi) 1))) (regexReplaceAll "[eE].*"
        (replace "." "" (list (((.Values.redis.resources).limits).memory | default "") | join "")) "000000000000000") "$1") (list
          (((.Values.redis.resources).limits).memory | default "") | join "")
      (regexMatch (printf "^(?:\\d(\\.\\d+)?[eE]\\+?\\d\\d?)$") (list (((.Values.redis.resources).limits).memory | default "") | join "")) }}
  {{- if or
      .derived.redis.hasCustomConfig
      (gt (mul (regexReplaceAll "(?i)[kmg]?b?$" (list (.Values.redis.config).maxmemory | join "") "" | toString | atoi) (ternary 1 (index
        (dict "k" 1000 "kb" 1024 "m" 1000000 "mb" 1048576 "g" 1000000000 "gb" 1073741824)
        (regexReplaceAll "^\\d+" (lower (list (.Values.redis.config).maxmemory | join "")) "")) (kindIs "invalid" (index (dict
          "k" 1000
          "kb" 1024
          "m" 1000000
          "mb" 1048576
          "g" 1000000000
          "gb" 1073741824) (regexReplaceAll "^\\d+" (lower (list (.Values.redis.config).maxmemory | join "")) ""))))) 0) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "overridden"
        "key" "redis.maxmemoryPercent"
        "problem" (printf "has no effect, because %v is used instead"
          (ternary "redis.customConfig" "redis.config.maxmemory" .derived.redis.hasCustomConfig))
        "fix" "Remove one of the two."
        "at" "") }}
  {{- else if eq (div (mul (mul (ternary (regexReplaceAll ",(\\d{3}).*"
      (regexReplaceAll "$" (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." $limit) "$1,$2") "000") "$1" | toString | atoi)
      (ternary (replace "m" "" $limit | toString | atoi) 0 (regexMatch (printf "^(?:\\d+m)$") $limit))
      (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") $limit)) (ternary 1 (index (dict
        "k" 1000
        "Ki" 1024
        "M" 1000000
        "Mi" 1048576
        "G" 1000000000
        "Gi" 1073741824
        "T" 1000000000000
        "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $limit "")) (kindIs "invalid" (index (dict
          "k" 1000
          "Ki" 1024
          "M" 1000000
          "Mi" 1048576
          "G" 1000000000
          "Gi" 1073741824
          "T" 1000000000000
          "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $limit ""))))) (.Values.redis.maxmemoryPercent | toString | atoi)) 104857600000) 0 }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "no-effect"
        "key" "redis.maxmemoryPercent"
        "problem" "has no effect without a memory limit of Redis"
        "fix" "Set redis.resources.limits.memory to an amount such as 1Gi."
        "at" "") }}
  {{- end }}
{{- end }}
{{- if and
    .Values.persistentVolume.chown
    (not (not (kindIs "invalid" .derived.pods.containerSecurityContext.runAsUser)))
    (not (not (kindIs "invalid" .derived.pods.securityContext.runAsUser))) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "no-effect"
      "key" "persistentVolume.chown"
      "problem" "has no effect, because the pods have no runAsUser"
      "fix" "Set containerSecurityContext.runAsUser. On OpenShift, change the owner on the file server."
      "at" "") }}
{{- end }}
{{- end }}
