{{/* The rules of "redisha validate" that follow from the values alone. Only the chart runs this file: redisha applies the rules to the
     finished objects. MistakesInBothWaysTest holds the two equal. As there, an error of ha/ stops nothing. */}}

{{- define "redis-ha.checks-rules.budget" }}
  {{- if or (not (kindIs "invalid" .given.minAvailable)) (not (kindIs "invalid" .given.maxUnavailable)) }}
    {{- $gone := ternary (sub .all (ternary
        (div (add (mul (replace "%" "" (list .given.minAvailable | join "") | toString | atoi) .all) 99) 100) (list
          .given.minAvailable | join "" | toString | atoi) (hasSuffix "%" (list .given.minAvailable | join "")))) (ternary
            (div (add (mul (replace "%" "" (list .given.maxUnavailable | join "") | toString | atoi) .all) 99) 100) (list
              .given.maxUnavailable | join "" | toString | atoi) (hasSuffix "%" (list .given.maxUnavailable | join "")))
        (not (kindIs "invalid" .given.minAvailable)) }}
    {{- if and (gt .all 0) (le $gone 0) }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "ha/budget-forbids-draining"
          "key" .key
          "problem" (printf "lets none of the %v pods ever be drained" .all)
          "fix" "Write maxUnavailable: 1."
          "at" "") }}
    {{- else if and (gt .mustStay 0) (lt (sub .all $gone) .mustStay) }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "ha/budget-allows-losing-quorum"
          "key" .key
          "problem" (printf "lets %v of %v members be drained together, and %v have to stay" $gone .all .mustStay)
          "fix" "Write maxUnavailable: 1."
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-rules.reachable" }}
  {{- if regexMatch (printf "^(?:(-?(127\\.[0-9.]+|::1|localhost)\\s*)+)$") (ternary (lower
      (trim (regexReplaceAll "[\\x22']" (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*bind[ \\t]+([^\\r\\n]*).*$") .conf "$1") "")))
      .bind (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*bind[ \\t].*")) (printf "%v\n" .conf))) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "ha/redis-bound-to-loopback"
        "key" (printf "%vbind" .key)
        "problem" "accepts no connections from other pods"
        "fix" "Remove it."
        "at" "") }}
  {{- else if and
      (eq (ternary (lower (trim
        (regexReplaceAll "[\\x22']" (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*protected-mode[ \\t]+([^\\r\\n]*).*$") .conf "$1") "")))
        "" (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*protected-mode[ \\t].*")) (printf "%v\n" .conf))) "yes")
      (not .server.hasPassword)
      (eq (ternary (lower (trim (regexReplaceAll "[\\x22']"
        (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*(?:requirepass|user|aclfile)[ \\t]+([^\\r\\n]*).*$") .conf "$1") ""))) ""
        (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*(?:requirepass|user|aclfile)[ \\t].*")) (printf "%v\n" .conf))) "") }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "ha/redis-bound-to-loopback"
        "key" (printf "%vprotected-mode" .key)
        "problem" "accepts no connections from other pods without a password"
        "fix" "Set a password, or write no."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-rules.smallestLimits" }}
  {{- $cpu := mul (ternary (regexReplaceAll ",(\\d{3}).*" (regexReplaceAll "$"
      (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." (list ((.given.limits).cpu | default "") | join "")) "$1,$2") "000") "$1"
      | toString | atoi) (ternary (replace "m" "" (list ((.given.limits).cpu | default "") | join "") | toString | atoi) 0
        (regexMatch (printf "^(?:\\d+m)$") (list ((.given.limits).cpu | default "") | join "")))
      (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") (list ((.given.limits).cpu | default "") | join ""))) (ternary 1 (index
        (dict "k" 1000 "Ki" 1024 "M" 1000000 "Mi" 1048576 "G" 1000000000 "Gi" 1073741824 "T" 1000000000000 "Ti" 1099511627776)
        (regexReplaceAll "^[\\d.]+" (list ((.given.limits).cpu | default "") | join "") "")) (kindIs "invalid" (index (dict
          "k" 1000
          "Ki" 1024
          "M" 1000000
          "Mi" 1048576
          "G" 1000000000
          "Gi" 1073741824
          "T" 1000000000000
          "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" (list ((.given.limits).cpu | default "") | join "") "")))) }}
  {{- $bytes := mul (ternary (regexReplaceAll ",(\\d{3}).*" (regexReplaceAll "$"
      (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." (list ((.given.limits).memory | default "") | join "")) "$1,$2") "000") "$1"
      | toString | atoi) (ternary (replace "m" "" (list ((.given.limits).memory | default "") | join "") | toString | atoi) 0
        (regexMatch (printf "^(?:\\d+m)$") (list ((.given.limits).memory | default "") | join "")))
      (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") (list ((.given.limits).memory | default "") | join ""))) (ternary 1
        (index (dict "k" 1000 "Ki" 1024 "M" 1000000 "Mi" 1048576 "G" 1000000000 "Gi" 1073741824 "T" 1000000000000 "Ti" 1099511627776)
          (regexReplaceAll "^[\\d.]+" (list ((.given.limits).memory | default "") | join "") "")) (kindIs "invalid" (index (dict
            "k" 1000
            "Ki" 1024
            "M" 1000000
            "Mi" 1048576
            "G" 1000000000
            "Gi" 1073741824
            "T" 1000000000000
            "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" (list ((.given.limits).memory | default "") | join "") "")))) }}
  {{- if and (gt $cpu 0) (lt $cpu .millicores) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ha/limit-too-small"
        "key" (printf "%v.resources.limits.cpu" .key)
        "problem" (printf "is less than %vm, which delays each change of master" .millicores)
        "fix" "Raise the limit, or remove it."
        "at" "") }}
  {{- end }}
  {{- if and (gt $bytes 0) (lt $bytes (mul .mebibytes 1048576000)) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ha/limit-too-small"
        "key" (printf "%v.resources.limits.memory" .key)
        "problem" (printf "is less than %vMi, so the container can be killed" .mebibytes)
        "fix" "Raise the limit, or remove it."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-rules.needsShell" }}
  {{- $name := printf "%v:%v" (ternary "" .image.repository (not (empty .Values.imageRegistry))) .image.tag }}
  {{- if and (regexMatch (printf "^(?:dhi\\.io/.*|.*\\bdistroless\\b.*)$") $name) (not (regexMatch (printf "^(?:.*[:-](dev|debug|compat)\\b.*)$") $name)) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ha/image-without-shell"
        "key" .key
        "problem" "has no shell, but the containers start with one"
        "fix" "Use the official image, or a variant with the programs that docs/platforms.md lists."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-rules" }}
{{- $members := .derived.replicas }}
{{- $redis := .derived.redis }}
{{- $sentinel := .derived.sentinel }}
{{- $redisConf := ternary $redis.customConfig (join "\n" $redis.configLines) $redis.hasCustomConfig }}
{{- $sentinelConf := ternary $sentinel.customConfig (join "\n" $sentinel.configLines) $sentinel.hasCustomConfig }}
{{- $redisKey := ternary "redis.customConfig, " "redis.config." $redis.hasCustomConfig }}
{{- $sentinelKey := ternary "sentinel.customConfig, " "sentinel.config." $sentinel.hasCustomConfig }}
{{ if lt $members 3 }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/too-few-members"
      "key" "replicas"
      "problem" (printf "is %v, so the loss of one member is an outage of all" $members)
      "fix" "Run 3 members."
      "at" "") }}
{{- else if eq (mod $members 2) 0 }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/even-members"
      "key" "replicas"
      "problem" (printf "is %v, which survives no more losses than %v" $members (sub $members 1))
      "fix" "Run one member more, or one fewer."
      "at" "") }}
{{- end }}
{{- if and (lt $sentinel.quorum .derived.majority) (has "sentinel.quorum" .input.written) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/quorum-not-majority"
      "key" "sentinel.quorum"
      "problem" (printf "is less than a majority of the %v Sentinels" $members)
      "fix" "Set it to null."
      "at" "") }}
{{- end }}
{{- include "redis-ha.checks-rules.budget" (dict
    "key" "podDisruptionBudget"
    "given" (.Values.podDisruptionBudget | default dict)
    "all" $members
    "mustStay" (ternary 0 .derived.majority (lt $members 3))) }}
{{ $downAfter := ternary (lower (trim (regexReplaceAll "[\\x22']"
    (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*sentinel down-after-milliseconds \\S+[ \\t]+([^\\r\\n]*).*$") $sentinelConf "$1") "")))
    "30000" (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*sentinel down-after-milliseconds \\S+[ \\t].*"))
      (printf "%v\n" $sentinelConf)) | toString | atoi }}
{{- if lt $downAfter 2000 }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "ha/sentinel-down-after"
      "key" (printf "%vdown-after-milliseconds" $sentinelKey)
      "problem" (printf "is %v, so a short pause makes a master dead" $downAfter)
      "fix" "Write 5000, or 2000 to 3000 on a quiet network."
      "at" "") }}
{{- end }}
{{- if lt (ternary (lower (trim (regexReplaceAll "[\\x22']"
    (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*sentinel failover-timeout \\S+[ \\t]+([^\\r\\n]*).*$") $sentinelConf "$1") "")))
    "180000"
    (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*sentinel failover-timeout \\S+[ \\t].*")) (printf "%v\n" $sentinelConf))
    | toString | atoi) (mul 3 $downAfter) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/sentinel-failover-timeout"
      "key" (printf "%vfailover-timeout" $sentinelKey)
      "problem" "is less than 3 times down-after-milliseconds"
      "fix" (printf "Write %v." (max 30000 (mul 3 $downAfter)))
      "at" "") }}
{{- end }}
{{- if and
    (gt $members 1)
    (regexMatch (printf "^(?:%v)$" .facts.keepsOldVotes)
      (printf "%v:%v" (.Values.image.repository | default "") (.Values.image.tag | default ""))) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/sentinel-keeps-old-votes"
      "key" "image.tag"
      "problem" "is a Valkey in which one Sentinel alone may replace a healthy master after a failover"
      "fix" "Use Valkey 9.0 for a new release."
      "at" "") }}
{{- end }}
{{ $inSync := ternary (lower (trim (regexReplaceAll "[\\x22']"
    (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*min-(?:replicas|slaves)-to-write[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") ""))) "0"
    (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*min-(?:replicas|slaves)-to-write[ \\t].*")) (printf "%v\n" $redisConf))
    | toString | atoi }}
{{- $lag := ternary (lower (trim (regexReplaceAll "[\\x22']"
    (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*min-(?:replicas|slaves)-max-lag[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") ""))) "10"
    (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*min-(?:replicas|slaves)-max-lag[ \\t].*")) (printf "%v\n" $redisConf))
    | toString | atoi }}
{{- if and (gt $members 2) (or (eq $inSync 0) (eq $lag 0)) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/min-replicas-off"
      "key" (printf "%vmin-replicas-to-write" $redisKey)
      "problem" "is off, so what an isolated master accepts is lost without limit"
      "fix" "Write min-replicas-to-write 1 and min-replicas-max-lag 5."
      "at" "") }}
{{- end }}
{{- if ge $inSync $members }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "ha/min-replicas-above-members"
      "key" (printf "%vmin-replicas-to-write" $redisKey)
      "problem" "is more than the replicas, so no write is ever accepted"
      "fix" "Write 1, or 0 for a release of one member."
      "at" "") }}
{{- else if and (gt $inSync 0) (eq $inSync (sub $members 1)) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/min-replicas-need-all"
      "key" (printf "%vmin-replicas-to-write" $redisKey)
      "problem" "asks for all replicas, so each restart of one stops all writes"
      "fix" "Write 1 with three members."
      "at" "") }}
{{- end }}
{{- if and (gt $members 1) (gt $inSync 0) (or (eq $lag 1) (gt (mul $lag 1000) (max $downAfter 2000))) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/min-replicas-max-lag"
      "key" (printf "%vmin-replicas-max-lag" $redisKey)
      "problem"
      (ternary "is 1, and replicas report once a second" "lets an isolated master accept writes after it has been replaced" (eq $lag 1))
      "fix" (printf "Write %v, the seconds of down-after-milliseconds." (max 2 (div $downAfter 1000)))
      "at" "") }}
{{- end }}
{{ $memory := ternary (regexReplaceAll (printf "^(\\d{%v}).*" (toString (add (regexReplaceAll "^.*[eE]\\+?(\\d\\d?)$|^.+$" (list
    (((.Values.redis.resources).limits).memory | default "") | join "") "$1" | toString | atoi) 1)))
    (regexReplaceAll "[eE].*" (replace "." "" (list (((.Values.redis.resources).limits).memory | default "") | join "")) "000000000000000")
    "$1") (list (((.Values.redis.resources).limits).memory | default "") | join "")
    (regexMatch (printf "^(?:\\d(\\.\\d+)?[eE]\\+?\\d\\d?)$") (list (((.Values.redis.resources).limits).memory | default "") | join "")) }}
{{- $limit := div (mul (ternary (regexReplaceAll ",(\\d{3}).*"
    (regexReplaceAll "$" (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." $memory) "$1,$2") "000") "$1" | toString | atoi)
    (ternary (replace "m" "" $memory | toString | atoi) 0 (regexMatch (printf "^(?:\\d+m)$") $memory))
    (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") $memory)) (ternary 1 (index (dict
      "k" 1000
      "Ki" 1024
      "M" 1000000
      "Mi" 1048576
      "G" 1000000000
      "Gi" 1073741824
      "T" 1000000000000
      "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $memory "")) (kindIs "invalid" (index (dict
        "k" 1000
        "Ki" 1024
        "M" 1000000
        "Mi" 1048576
        "G" 1000000000
        "Gi" 1073741824
        "T" 1000000000000
        "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $memory ""))))) 1000 }}
{{- $given := mul (regexReplaceAll "(?i)[kmg]?b?$" (ternary (lower (trim
    (regexReplaceAll "[\\x22']" (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*maxmemory[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") "")))
    "0" (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*maxmemory[ \\t].*")) (printf "%v\n" $redisConf))) "" | toString | atoi)
    (ternary 1 (index (dict "k" 1000 "kb" 1024 "m" 1000000 "mb" 1048576 "g" 1000000000 "gb" 1073741824) (regexReplaceAll "^\\d+" (lower
      (ternary (lower (trim
        (regexReplaceAll "[\\x22']" (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*maxmemory[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") "")))
        "0" (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*maxmemory[ \\t].*")) (printf "%v\n" $redisConf)))) "")) (kindIs
          "invalid" (index (dict "k" 1000 "kb" 1024 "m" 1000000 "mb" 1048576 "g" 1000000000 "gb" 1073741824) (regexReplaceAll "^\\d+" (lower
            (ternary (lower (trim (regexReplaceAll "[\\x22']"
              (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*maxmemory[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") ""))) "0"
              (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*maxmemory[ \\t].*")) (printf "%v\n" $redisConf)))) "")))) }}
{{- $maxmemory := ternary (mul (div (mul (mul (ternary (regexReplaceAll ",(\\d{3}).*"
    (regexReplaceAll "$" (regexReplaceAll "^(\\d+)\\.?(\\d*).*$" (printf "%v." $memory) "$1,$2") "000") "$1" | toString | atoi)
    (ternary (replace "m" "" $memory | toString | atoi) 0 (regexMatch (printf "^(?:\\d+m)$") $memory))
    (regexMatch (printf "^(?:\\d+(\\.\\d+)?([kMGT]|[KMGT]i)?)$") $memory)) (ternary 1 (index (dict
      "k" 1000
      "Ki" 1024
      "M" 1000000
      "Mi" 1048576
      "G" 1000000000
      "Gi" 1073741824
      "T" 1000000000000
      "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $memory "")) (kindIs "invalid" (index (dict
        "k" 1000
        "Ki" 1024
        "M" 1000000
        "Mi" 1048576
        "G" 1000000000
        "Gi" 1073741824
        "T" 1000000000000
        "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $memory ""))))) (.Values.redis.maxmemoryPercent | toString | atoi)) 104857600000)
    1048576) $given (and (eq $given 0) (not $redis.hasCustomConfig)) }}
{{- if and (ge $limit 1048576) (gt $maxmemory (mul (div $limit 5) 3)) }}
  {{- include "redis-ha.checks-lib.finding" (dict
      "id" "ha/maxmemory-above-limit"
      "isError" (ge $maxmemory $limit)
      "key" (printf "%vmaxmemory" $redisKey)
      "problem" (ternary "is not below the memory limit, so Redis is killed before it evicts"
        "is close to the memory limit, so Redis can be killed while it saves" (ge $maxmemory $limit))
      "fix" (printf "Write %vmb, or raise redis.resources.limits.memory." (div $limit 2097152))
      "at" "") }}
{{- end }}
{{- $probe := ternary "startupProbe" "livenessProbe" (not (empty .Values.redis.startupProbe.enabled)) }}
{{- $times := index .Values.redis $probe }}
{{- $loading := div (ternary $maxmemory $limit (gt $maxmemory 0)) 31457280 }}
{{- if and
    $times.enabled
    (gt $loading (add ($times.initialDelaySeconds | toString | atoi) (mul
      (ternary 10 $times.periodSeconds (kindIs "invalid" $times.periodSeconds) | toString | atoi)
      (ternary 3 $times.failureThreshold (kindIs "invalid" $times.failureThreshold) | toString | atoi)))) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/startup-budget-too-short"
      "key" (printf "redis.%v" $probe)
      "problem" (printf "kills Redis before it has loaded its data, which takes some %v s" $loading)
      "fix" "Raise periodSeconds or failureThreshold."
      "at" "") }}
{{- end }}
{{ $candidates := 0 }}
{{- range $index := .derived.indexes }}
  {{- $candidates = add $candidates (ternary 0 1 (has $index $redis.neverMaster)) }}
{{- end }}
{{- if eq (ternary (lower (trim (regexReplaceAll "[\\x22']"
    (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*(?:replica|slave)-priority[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") ""))) ""
    (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*(?:replica|slave)-priority[ \\t].*")) (printf "%v\n" $redisConf))) "0" }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "ha/replica-never-promoted"
      "key" (printf "%vreplica-priority" $redisKey)
      "problem" "is 0 for every member, so none is ever promoted"
      "fix" "Remove it."
      "at" "") }}
{{- else if and (gt $members 1) (lt $candidates 2) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "ha/replica-never-promoted"
      "key" "ro_replicas"
      "problem" "leaves no member to promote when the master fails"
      "fix" "Leave at least two members out of it."
      "at" "") }}
{{- end }}
{{- if eq (ternary (lower (trim (regexReplaceAll "[\\x22']"
    (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*(?:replica|slave)-read-only[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") ""))) ""
    (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*(?:replica|slave)-read-only[ \\t].*")) (printf "%v\n" $redisConf))) "no" }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/replicas-accept-writes"
      "key" (printf "%vreplica-read-only" $redisKey)
      "problem" "lets replicas accept writes, which the master never gets"
      "fix" "Remove it."
      "at" "") }}
{{- end }}
{{- range $command := concat .facts.needed (ternary .facts.neededWithPassword list $redis.hasPassword) }}
  {{- if and
      (contains "rename-command" $redisConf)
      (ne (ternary (lower (trim (regexReplaceAll "[\\x22']" (regexReplaceAll
        (printf "(?is)^(?:.*\\n)?[ \\t]*%v[ \\t]+([^\\r\\n]*).*$" (printf "rename-command[ \\t]+\\x22?%v\\x22?" $command)) $redisConf "$1")
        ""))) "-" (regexMatch
          (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*%v[ \\t].*" (printf "rename-command[ \\t]+\\x22?%v\\x22?" $command)))
          (printf "%v\n" $redisConf))) "-")
      (not (contains "rename-command" $sentinelConf)) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "ha/sentinel-command-disabled"
        "key" (printf "%vrename-command" $redisKey)
        "problem" (printf "takes away %v, which the release needs" (upper $command))
        "fix" "Remove the line; use ACLs to restrict users."
        "at" "") }}
  {{- end }}
{{- end }}
{{ if and
    $redis.hasCustomConfig
    (regexMatch (printf "^(?:(?is)(.*\\n)?[ \\t]*(requirepass |masterauth |user [^\\n]* >)\\x22?[^\\s\\x22].*)$")
      (regexReplaceAll "replace-default-|[$\\{].*" $redisConf " ")) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/literal-password"
      "key" "redis.customConfig"
      "problem" "has a password in plain text, which ends up in a ConfigMap"
      "fix" "Keep it in a Secret: see existingSecret and acl.users."
      "at" "") }}
{{- end }}
{{- include "redis-ha.checks-rules.reachable" (dict "key" $redisKey "conf" $redisConf "bind" "" "server" $redis) }}
{{- include "redis-ha.checks-rules.reachable" (dict
    "key" (ternary "sentinel." $sentinelKey (not (empty .Values.sentinel.bind)))
    "conf" $sentinelConf
    "bind" (.Values.sentinel.bind | default "")
    "server" $sentinel) }}
{{ $grace := .Values.redis.terminationGracePeriodSeconds | toString | atoi }}
{{- if and (gt $members 1) (not (not (kindIs "invalid" (.Values.redis.lifecycle).preStop))) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/redis-without-pre-stop"
      "key" "redis.lifecycle.preStop"
      "problem" "is missing, so an update removes the master without a hand-over"
      "fix" "Leave the key out for the default."
      "at" "") }}
{{- else if and
    (gt $members 1)
    (lt (ternary 30 $grace (eq $grace 0)) (add .derived.handOverSeconds (ternary (lower (trim (regexReplaceAll "[\\x22']"
      (regexReplaceAll (printf "(?is)^(?:.*\\n)?[ \\t]*shutdown-timeout[ \\t]+([^\\r\\n]*).*$") $redisConf "$1") ""))) "10"
      (regexMatch (printf "^(?:%v)$" (printf "(?is)(.*\\n)?[ \\t]*shutdown-timeout[ \\t].*")) (printf "%v\n" $redisConf)) | toString | atoi))) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/grace-too-short"
      "key" "redis.terminationGracePeriodSeconds"
      "problem" "leaves too little time for the hand-over and the last save"
      "fix" "Write 60, or shutdown-timeout and 30 s more."
      "at" "") }}
{{- end }}
{{ $wantsCertificate := and $redis.ports.hasTls $redis.authClients (ne (.Values.redis.authClients | default "") "optional") }}
{{ if .derived.hasHaproxy }}
  {{- $proxy := .Values.haproxy }}
  {{- $proxies := .Values.haproxy.replicas | toString | atoi }}
  {{- $strategy := .Values.haproxy.deploymentStrategy | default dict }}
  {{- $deployment := ne ($proxy.kind | default "") "DaemonSet" }}
  {{- $rolls := and $deployment (ne ($strategy.type | default "" | default "") "Recreate") }}
  {{- include "redis-ha.checks-rules.budget" (dict
      "key" "haproxy.podDisruptionBudget"
      "given" ($proxy.podDisruptionBudget | default dict)
      "all" (ternary $proxies 0 $deployment)
      "mustStay" 0) }}
  {{- if and $deployment (eq $proxies 1) (gt $members 1) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ha/haproxy-single-replica"
        "key" "haproxy.replicas"
        "problem" "is 1, so the loss of that pod cuts off all clients"
        "fix" "Run 2 or 3 proxies."
        "at" "") }}
  {{- end }}
  {{- $unavailable := list (ternary "25%" ($strategy.rollingUpdate).maxUnavailable (kindIs "invalid" ($strategy.rollingUpdate).maxUnavailable)) | join "" }}
  {{- if and
      $rolls
      (regexMatch (printf "^(?:0%%?)$") $unavailable)
      (regexMatch (printf "^(?:0%%?)$") (list
        (ternary "25%" ($strategy.rollingUpdate).maxSurge (kindIs "invalid" ($strategy.rollingUpdate).maxSurge)) | join "")) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "api/bad-rolling-update"
        "key" "haproxy.deploymentStrategy.rollingUpdate"
        "problem" "has 0 for both maxSurge and maxUnavailable, so no pod may be replaced"
        "fix" "Write maxUnavailable: 1."
        "at" "") }}
  {{- else if and
      $rolls
      (gt $proxies 1)
      $proxy.hardAntiAffinity
      (not $proxy.affinity)
      (not (regexMatch (printf "^(?:0%%?)$") (list
        (ternary "25%" ($strategy.rollingUpdate).maxSurge (kindIs "invalid" ($strategy.rollingUpdate).maxSurge)) | join "")))
      (lt (mul (replace "%" "" $unavailable | toString | atoi) (ternary $proxies 100 (hasSuffix "%" $unavailable))) 100) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ha/haproxy-update-deadlocks"
        "key" "haproxy.deploymentStrategy"
        "problem" "needs a node without a proxy for an update"
        "fix" "Write maxSurge: 0 and maxUnavailable: 1."
        "at" "") }}
  {{- end }}
  {{- if not .derived.haproxy.hasCustomConfig }}
    {{- if and $wantsCertificate $redis.ports.dialledWithTls (eq .derived.haproxy.clientCa "") }}
      {{- include "redis-ha.checks-lib.finding" (dict
          "id" "ha/haproxy-lends-certificate"
          "isError" (not $redis.hasPassword)
          "key" "haproxy.tls.authClients"
          "problem" (printf "is off, so HAProxy shows its own certificate for clients that have none%v"
            (ternary "" ", and Redis asks for no password" $redis.hasPassword))
          "fix" "Set haproxy.tls.enabled, and haproxy.tls.authClients to yes."
          "at" "") }}
    {{- end }}
    {{- if gt (mul (regexReplaceAll "[a-z]+$" ($proxy.timeout.check | default "") "" | toString | atoi) (ternary 1000 (index (dict
        "us" 1
        "s" 1000000
        "m" 60000000
        "h" 3600000000
        "d" 86400000000) (regexReplaceAll "^\\d+" ($proxy.timeout.check | default "") "")) (kindIs "invalid" (index (dict
          "us" 1
          "s" 1000000
          "m" 60000000
          "h" 3600000000
          "d" 86400000000) (regexReplaceAll "^\\d+" ($proxy.timeout.check | default "") ""))))) (mul
            (regexReplaceAll "[a-z]+$" ($proxy.checkInterval | default "") "" | toString | atoi) (ternary 1000 (index (dict
              "us" 1
              "s" 1000000
              "m" 60000000
              "h" 3600000000
              "d" 86400000000) (regexReplaceAll "^\\d+" ($proxy.checkInterval | default "") "")) (kindIs "invalid" (index (dict
                "us" 1
                "s" 1000000
                "m" 60000000
                "h" 3600000000
                "d" 86400000000) (regexReplaceAll "^\\d+" ($proxy.checkInterval | default "") ""))))) }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "ha/haproxy-check-outlasts-interval"
          "key" "haproxy.timeout.check"
          "problem" "is longer than haproxy.checkInterval, so it delays the next check"
          "fix" "Give at most haproxy.checkInterval."
          "at" "") }}
    {{- end }}
    {{- if not $proxy.maxconn }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "ha/haproxy-without-maxconn"
          "key" "haproxy.maxconn"
          "problem" "is not set, so HAProxy may allocate more memory than it has"
          "fix" "Write 4096."
          "at" "") }}
    {{- end }}
    {{- if and
        (not (has "haproxy.lifecycle" .input.written))
        (not (kindIs "invalid" ($proxy.lifecycle).preStop))
        (lt (mul (ternary 30 $proxy.terminationGracePeriodSeconds (kindIs "invalid" $proxy.terminationGracePeriodSeconds) | toString | atoi)
          1000000) (add (mul (regexReplaceAll "[a-z]+$" ($proxy.hardStopAfter | default "") "" | toString | atoi) (ternary 1000 (index (dict
            "us" 1
            "s" 1000000
            "m" 60000000
            "h" 3600000000
            "d" 86400000000) (regexReplaceAll "^\\d+" ($proxy.hardStopAfter | default "") "")) (kindIs "invalid" (index (dict
              "us" 1
              "s" 1000000
              "m" 60000000
              "h" 3600000000
              "d" 86400000000) (regexReplaceAll "^\\d+" ($proxy.hardStopAfter | default "") ""))))) 3000000)) }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "ha/haproxy-grace-too-short"
          "key" "haproxy.terminationGracePeriodSeconds"
          "problem" "ends before haproxy.hardStopAfter does"
          "fix" "Raise it, or lower haproxy.hardStopAfter."
          "at" "") }}
    {{- end }}
  {{- end }}
  {{- if and
      .derived.haproxy.hasMetrics
      (not .derived.haproxy.hasMetricsService)
      (regexMatch (printf "^(?:LoadBalancer|NodePort)$") ($proxy.service.type | default "")) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ha/haproxy-publishes-metrics"
        "key" "haproxy.metrics.separateService"
        "problem" "is false, so the statistics of HAProxy are seen outside the cluster"
        "fix" "Set it to true."
        "at" "") }}
  {{- end }}
{{- end }}

{{ include "redis-ha.checks-rules.smallestLimits" (dict
    "key" "splitBrainDetection"
    "given" (.Values.splitBrainDetection.resources | default dict)
    "millicores" 500
    "mebibytes" 64) }}
{{- include "redis-ha.checks-rules.smallestLimits" (dict
    "key" "sentinel"
    "given" (.Values.sentinel.resources | default dict)
    "millicores" 200
    "mebibytes" 32) }}
{{- include "redis-ha.checks-rules.needsShell" (dict "key" "image" "image" .Values.image "Values" .Values) }}
{{- if .derived.hasHaproxy }}
  {{- include "redis-ha.checks-rules.smallestLimits" (dict
      "key" "haproxy"
      "given" (.Values.haproxy.resources | default dict)
      "millicores" 200
      "mebibytes" 32) }}
  {{- include "redis-ha.checks-rules.needsShell" (dict "key" "haproxy.image" "image" .Values.haproxy.image "Values" .Values) }}
{{- else if and $sentinel.tlsReplication (not $sentinel.speaksHostnames) (not $sentinel.hasCustomConfig) .Values.tls.issuerRef.name }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "ha/certificate-lacks-addresses"
      "key" "sentinel.announceHostnames"
      "problem" "is off, so Sentinel gives clients the IP address of the master, and the Certificate has only host names"
      "fix" "Set sentinel.resolveHostnames and sentinel.announceHostnames to true, or let clients connect through HAProxy."
      "at" "") }}
{{- end }}
{{- end }}
