{{/*
The functions with which templates read a format. Each has a twin of the same name in redisha's render.Library, and LibraryTest holds
the two equal. Text of another form gives 0 or nothing; a number that is too large gives the largest one.
*/}}

{{/* A quantity of Kubernetes, such as 1.5Gi, 100m or 500e6, in thousandths and rounded up. */}}
{{- define "redisha.thousandths" }}
  {{- $number := regexFind `^\+?(\d+\.?\d*|\.\d+)([eE][+-]?\d+$)?` . }}
  {{- $unit := get (dict "n" 1e-9 "u" 1e-6 "m" 1e-3 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18
        "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 "Ei" 0x1p60) (trimPrefix $number .) }}
  {{- $amount := mulf (minf (float64 $number) 1e30) ($unit | default 0) 1000 | ceil }}
  {{- lt $amount 0x1p63 | ternary (int64 $amount) 9223372036854775807 }}
{{- end }}

{{/* An amount of memory as Redis reads it, such as 512mb, in bytes. */}}
{{- define "redisha.redisBytes" }}
  {{- $number := regexFind `^\d{1,18}` . }}
  {{- $units := dict "" 1 "b" 1 "k" 1000 "kb" 1024 "m" 1000000 "mb" 1048576 "g" 1000000000 "gb" 1073741824 }}
  {{- include "redisha.product" (list $number (trimPrefix $number . | lower | get $units)) }}
{{- end }}

{{/* A time as HAProxy reads it, such as 2s, in microseconds. */}}
{{- define "redisha.micros" }}
  {{- $number := regexFind `^\d+` . }}
  {{- $units := dict "us" 1 "" 1000 "ms" 1000 "s" 1000000 "m" 60000000 "h" 3600000000 "d" 86400000000 }}
  {{- include "redisha.product" (list $number (trimPrefix $number . | get $units)) }}
{{- end }}

{{/* Takes digits and a unit, which may be empty. */}}
{{- define "redisha.product" }}
  {{- $number := first . | atoi }}
  {{- if not (last .) }}
    {{- 0 }}
  {{- else if gt $number (div 9223372036854775807 (last .)) }}
    {{- 9223372036854775807 }}
  {{- else }}
    {{- mul $number (last .) }}
  {{- end }}
{{- end }}

{{/* 702 for 7.2 and 7.2.4, and 700 for 7. */}}
{{- define "redisha.versionNumber" }}
  {{- $parts := print (regexFind `^\d{1,3}(\.\d{1,3})*$` .) ".0" | splitList "." }}
  {{- add (index $parts 0 | atoi | mul 100) (index $parts 1 | atoi) }}
{{- end }}

{{/* Takes redis.conf or sentinel.conf, and today's name of a directive. Prints the arguments of its last line, without quotes. */}}
{{- define "redisha.directive" }}
  {{- $lastWord := last . | splitList " " | last }}
  {{- $text := first . | lower }}
  {{- $value := "" }}
  {{- if or (contains $lastWord $text) (contains "slave" $text) }}
    {{- range $whole := first . | splitList "\n" }}
      {{- if lower $whole | replace "slave" "replica" | contains $lastWord }}
        {{- $line := dict "whole" (trim $whole) }}
        {{- include "redisha.check.line" $line }}
        {{- if eq $line.directive (last $) }}
          {{- $value = join " " $line.arguments }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $value }}
{{- end }}

{{/* The minutes, hours, days, months and weekdays on which a CronJob runs, as JSON. An empty list without five valid fields. */}}
{{- define "redisha.cronFields" }}
  {{- $words := dict "@yearly" "0 0 1 1 *" "@annually" "0 0 1 1 *" "@monthly" "0 0 1 * *" "@weekly" "0 0 * * 0"
        "@daily" "0 0 * * *" "@midnight" "0 0 * * *" "@hourly" "0 * * * *" }}
  {{- $parts := regexFindAll `\S+` (get $words . | default . | lower) -1 }}
  {{- $fields := list }}
  {{- if eq (len $parts) 5 }}
    {{- range $index, $unit := list (dict "least" 0 "most" 59) (dict "least" 0 "most" 23) (dict "least" 1 "most" 31)
          (dict "least" 1 "most" 12 "names" (splitList " " "jan feb mar apr may jun jul aug sep oct nov dec"))
          (dict "least" 0 "most" 6 "names" (splitList " " "sun mon tue wed thu fri sat")) }}
      {{- with include "redisha.cronField" (set $unit "text" (index $parts $index)) }}
        {{- $fields = append $fields (fromJsonArray .) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- eq (len $fields) 5 | ternary $fields list | toJson }}
{{- end }}

{{/* The numbers of one field, whose items are like 5, 1-5, mon-fri or 0/10, as JSON. Nothing if an item is not valid. */}}
{{- define "redisha.cronField" }}
  {{- $text := .text }}
  {{- range $index, $name := .names }}
    {{- $text = regexReplaceAll (print `(^|[,-])` $name `\b`) $text (print "${1}" (add $index $.least)) }}
  {{- end }}
  {{- $isValid := true }}
  {{- $runs := list }}
  {{- range $item := splitList "," $text | compact }}
    {{- $step := splitList "/" $item }}
    {{- $ends := first $step | splitList "-" }}
    {{- $all := has (first $ends) (list "*" "?") }}
    {{- $first := $all | ternary $.least (first $ends | atoi) }}
    {{- $last := or $all (and (gt (len $step) 1) (eq (len $ends) 1)) | ternary $.most (last $ends | atoi) }}
    {{- if and (regexMatch `^([*?](-[^/]*)?|\+?\d{1,9}(-\+?\d{1,9})?)(/\+?0*[1-9]\d{0,8})?$` $item)
          (le $.least $first) (le $first $last) (le $last $.most) }}
      {{- $runs = untilStep $first (add1 $last | int) (rest $step | first | default "1" | atoi) | concat $runs }}
    {{- else }}
      {{- $isValid = false }}
    {{- end }}
  {{- end }}
  {{- $ascending := list }}
  {{- range add1 .most | int | until }}
    {{- if has . $runs }}
      {{- $ascending = append $ascending . }}
    {{- end }}
  {{- end }}
  {{- if $isValid }}
    {{- toJson $ascending }}
  {{- end }}
{{- end }}

{{/* A text as a part of a URI. */}}
{{- define "redisha.percentEncoded" }}
  {{- urlquery . | replace "+" "%20" }}
{{- end }}

{{/* The other way round. urlParse decodes %40 and the like in a fragment, but not in a password. */}}
{{- define "redisha.percentDecoded" }}
  {{- if not (regexReplaceAll "%[0-9A-Fa-f]{2}" . "" | contains "%") }}
    {{- (print "#" . | urlParse).fragment }}
  {{- end }}
{{- end }}
