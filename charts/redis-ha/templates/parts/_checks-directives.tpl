{{/* Lines with which Redis or Sentinel does not start, by schemas/directives.txt. */}}

{{- define "redis-ha.checks-directives.argument" }}
  {{- $wanted := "" }}
  {{- $hint := "" }}
  {{- if hasPrefix "[" .kind }}
    {{- $wanted = ternary "" (printf "text of the form %v" .kind) (regexMatch (printf "^(?:%v)$" .kind) .value) }}
  {{- else if contains "|" .kind }}
    {{- $choices := splitList "|" .kind }}
    {{- if not (has (lower .value) (splitList "|" (lower .kind))) }}
      {{- $wanted = ternary (join " or " $choices) (printf "one of %v" (join ", " $choices)) (eq (len $choices) 2) }}
      {{- $meant := include "redis-ha.closest" (list .value $choices (min (div (len (regexReplaceAll "[-_]" .value "")) 3) 3)) }}
      {{- $hint = ternary "" (printf "Did you mean '%v'?" $meant) (eq $meant "") }}
      {{- if and (eq .kind "yes|no") (regexMatch (printf "^(?:(?i)on|off|true|false|0|1)$") .value) }}
        {{- $hint = ternary "Write yes." "Write no." (regexMatch (printf "^(?:(?i)on|true|1)$") .value) }}
      {{- end }}
    {{- end }}
  {{- else if and (ne .kind "text") (ne .kind "master") (not (and (hasSuffix "%" .kind) (regexMatch (printf "^(?:\\d+%%)$") .value))) }}
    {{- $least := regexReplaceAll "\\.\\..*" .kind "" | toString | atoi }}
    {{- $most := regexReplaceAll ".*\\.\\." .kind "" | toString | atoi }}
    {{- $memory := contains "memory" .kind }}
    {{- $amount := mul (regexReplaceAll "(?i)[kmg]?b?$" .value "" | toString | atoi) (ternary 1 (index (dict
        "k" 1000
        "kb" 1024
        "m" 1000000
        "mb" 1048576
        "g" 1000000000
        "gb" 1073741824) (regexReplaceAll "^\\d+" (lower .value) "")) (kindIs "invalid" (index (dict
          "k" 1000
          "kb" 1024
          "m" 1000000
          "mb" 1048576
          "g" 1000000000
          "gb" 1073741824) (regexReplaceAll "^\\d+" (lower .value) "")))) }}
    {{- $what := ternary "an amount of memory such as 512mb" "a whole number" $memory }}
    {{- if not (regexMatch (printf "^(?:%v)$" (ternary "(?i)\\d{1,18}[kmg]?b?|-[1-9]\\d{0,17}" "0|-?[1-9]\\d{0,17}" $memory)) .value) }}
      {{- $wanted = $what }}
    {{- else if or (lt $amount $least) (and (ne $most 0) (gt $amount $most)) }}
      {{- $wanted = printf "%v%v" $what (ternary (printf ", at least %v" $least) (printf " from %v to %v" $least $most) (eq $most 0)) }}
    {{- end }}
    {{- if and $memory (regexMatch (printf "^(?:(?i)\\d+[kmg]ib?)$") .value) }}
      {{- $hint = printf "Write %v." (regexReplaceAll "ib?$" (lower .value) "b") }}
    {{- end }}
  {{- end }}
  {{- if ne $wanted "" }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "directive-value"
        "key" .line.key
        "problem" (printf "%vtakes %v, not '%v'" .label $wanted .value)
        "fix" $hint
        "at" .line.valueAt) }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-directives.arguments" }}
  {{- $repeated := hasSuffix " ..." .kinds }}
  {{- $any := hasSuffix "words" .kinds }}
  {{- $each := splitList " " .kinds }}
  {{- $count := sub (len $each) (ternary 1 0 (or $repeated $any)) }}
  {{- /* One text in quotes may hold them all. */}}
  {{- $words := ternary .line.innerWords .given (and $repeated (eq (len .given) 1)) }}
  {{- if or (and $any (lt (len $words) $count)) (and $repeated (ne (mod (len $words) $count) 0)) (and (not $any) (not $repeated) (ne (len $words) $count)) }}
    {{- $advice := ternary "Put a text with blanks in double quotes." "Write all of them, with blanks between." (eq $count 1) }}
    {{- if contains " #" (printf " %v" (join " " $words)) }}
      {{- $advice = "Give the comment a line of its own." }}
    {{- else if and (eq (index $each 0) "master") (lt (len $words) $count) }}
      {{- $advice = "Begin with the name of the master, such as mymaster." }}
    {{- end }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "directive-value"
        "key" .line.key
        "problem" (printf "%vtakes %v%v%v, not %v" .label $count (ternary " value" " values" (eq $count 1))
          (ternary " each time" "" $repeated) (len $words))
        "fix" $advice
        "at" .line.valueAt) }}
  {{- else if not $any }}
    {{- range $wordIndex, $word := $words }}
      {{- if not (and $.custom (contains "$" $word)) }}
        {{- include "redis-ha.checks-directives.argument" (dict
            "line" $.line
            "label" $.label
            "value" (list $word | join "")
            "kind" (index $each (mod $wordIndex $count))) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* With more than two mistakes, it may be a directive that is newer than the table. */}}
{{- define "redis-ha.checks-directives.unknown" }}
  {{- $typed := regexReplaceAll "^sentinel " .line.directive "" }}
  {{- $names := list }}
  {{- range $name, $entries := .facts.directives }}
    {{- $known := false }}
    {{- range $entry := $entries }}
      {{- $known = or
          $known
          (ternary (le (add (mul (index (splitList "." $entry.version) 0 | toString | atoi) 100)
            (index (splitList "." (printf "%v.0" $entry.version)) 1 | toString | atoi)) $.running) (and
              (eq $.product "valkey")
              (le (add (mul (index (splitList "." $entry.version) 0 | toString | atoi) 100)
                (index (splitList "." (printf "%v.0" $entry.version)) 1 | toString | atoi)) 702)) (eq $entry.product $.product)) }}
    {{- end }}
    {{- if and $known (or $.short (eq (hasPrefix "sentinel " $name) (ne $typed $.line.directive))) }}
      {{- $names = concat $names (list (replace "sentinel " "" $name)) }}
    {{- end }}
  {{- end }}
  {{- $forgiven := div (len (regexReplaceAll "[-_]" $typed "")) 3 }}
  {{- $similar := include "redis-ha.closest" (list $typed $names (min $forgiven 3)) }}
  {{- $typo := and (not .mayKnowMore) (ne $similar "") (ne (include "redis-ha.closest" (list $typed (list $similar) 2)) "") }}
  {{- include "redis-ha.checks-lib.finding" (dict
      "id" "values/unknown-key"
      "isError" $typo
      "key" .line.key
      "problem" (printf "%v%v" .label (ternary "is no directive, and Redis does not start with it"
        "is unknown to redisha; Redis does not start with it, unless it is new or of a module" $typo))
      "fix" (ternary "" (printf "Did you mean '%v'?" $similar) (eq $similar ""))
      "at" .line.nameAt) }}
{{- end }}

{{- define "redis-ha.checks-directives" }}
{{- $image := printf "%v:%v" (.Values.image.repository | default "") (.Values.image.tag | default "") }}
{{- $product := ternary "valkey" "redis" (contains "valkey" $image) }}
{{- /* Images with other names have version numbers of their own, and count as the newest. The tag 7 is the newest 7.x. */}}
{{- $versioned := "^(?:.*/)?(?:redis|valkey):v?(\\d{1,3}(?:\\.\\d{1,3})?)(?:\\D.*)?$" }}
{{- $tag := ternary (regexReplaceAll $versioned $image "$1") "" (regexMatch (printf "^(?:%v)$" $versioned) $image) }}
{{- $running := ternary 99999 (max (add
    (add (mul (index (splitList "." $tag) 0 | toString | atoi) 100) (index (splitList "." (printf "%v.0" $tag)) 1 | toString | atoi))
    (ternary 0 99 (contains "." $tag))) 600) (eq $tag "") }}
{{- $modules := not (empty (or ((.Values.redis.config).loadmodule | default "") (contains "loadmodule" (.Values.redis.customConfig | default "")))) }}
{{- $mayKnowMore := or
    $modules
    (gt (add (mul (index (splitList "." $tag) 0 | toString | atoi) 100) (index (splitList "." (printf "%v.0" $tag)) 1 | toString | atoi))
      (add (mul (index (splitList "." (index .facts.newest $product | default "")) 0 | toString | atoi) 100)
        (index (splitList "." (printf "%v.0" (index .facts.newest $product | default ""))) 1 | toString | atoi)))
    (regexMatch (printf "^(?:.*(stack|bundle).*)$") $image) }}
{{ range $server := .input.servers }}
  {{- range $line := $server.lines }}
    {{- /* A key of sentinel.config is a setting of Sentinel, or one of any server. */}}
    {{- $short := and (eq $server.name "sentinel") (not $server.custom) }}
    {{- $own := printf "sentinel %v" $line.directive }}
    {{- $kinds := "" }}
    {{- $later := "" }}
    {{- $ofSentinel := false }}
    {{- range $name := list (regexReplaceAll "-.*" $line.directive "-*") $line.directive (ternary $own "" $short) }}
      {{- range $entry := index $.facts.directives $name | default list }}
        {{- if ternary (le (add (mul (index (splitList "." $entry.version) 0 | toString | atoi) 100)
            (index (splitList "." (printf "%v.0" $entry.version)) 1 | toString | atoi)) $running) (and
              (eq $product "valkey")
              (le (add (mul (index (splitList "." $entry.version) 0 | toString | atoi) 100)
                (index (splitList "." (printf "%v.0" $entry.version)) 1 | toString | atoi)) 702)) (eq $entry.product $product) }}
          {{- $kinds = $entry.kinds }}
          {{- $ofSentinel = eq $name $own }}
        {{- else if and (eq $entry.product $product) (eq $later "") (not (hasSuffix "*" $name)) }}
          {{- $later = $entry.version }}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- $label := ternary (printf "%v " $line.directive) "" $server.custom }}
    {{- /* Modules call their settings module.setting. What is filled in later has no fault. */}}
    {{- if or
        (contains "." $line.directive)
        (and $server.custom (or (contains "$" $line.directive) (contains "{{" (printf "%v%v" $line.directive $line.text)))) }}
    {{- else if and $ofSentinel (not (hasSuffix $line.directive $line.key)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "directive-name"
          "key" $line.key
          "problem" "has capital letters in its name"
          "fix" "Write it in lower case."
          "at" $line.valueAt) }}
    {{- else if eq $kinds "-" }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "values/unknown-key"
          "key" $line.key
          "problem" (printf "%vis gone from this version" $label)
          "fix" "Take it out."
          "at" $line.nameAt) }}
    {{- else if ne $kinds "" }}
      {{- include "redis-ha.checks-directives.arguments" (dict
          "line" $line
          "label" $label
          "given" (concat (ternary (list "master") list (and $ofSentinel (hasPrefix "master " $kinds))) $line.arguments)
          "kinds" $kinds
          "custom" $server.custom) }}
    {{- else if ne $later "" }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "values/unknown-key"
          "key" $line.key
          "problem" (printf "%vis new in version %v, and the image is older" $label $later)
          "fix" "Take it out, or use a newer image."
          "at" $line.nameAt) }}
    {{- else }}
      {{- include "redis-ha.checks-directives.unknown" (dict
          "line" $line
          "label" $label
          "short" $short
          "facts" $.facts
          "product" $product
          "running" $running
          "mayKnowMore" $mayKnowMore) }}
    {{- end }}
  {{- end }}
{{- end }}
{{ end }}
