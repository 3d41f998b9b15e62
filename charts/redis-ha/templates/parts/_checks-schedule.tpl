{{/* A schedule of backups that never runs, or less often than the alert expects. */}}

{{- define "redis-ha.checks-schedule" }}
{{- $cron := regexReplaceAll " +" (replace "?" "*" (lower (.Values.backup.schedule | default ""))) " " }}
{{- range $word, $fields := dict
    "@hourly" "0 * * * *"
    "@daily" "0 0 * * *"
    "@midnight" "0 0 * * *"
    "@weekly" "0 0 * * 0"
    "@monthly" "0 0 1 * *"
    "@yearly" "0 0 1 1 *"
    "@annually" "0 0 1 1 *" }}
  {{- $cron = replace $word (list $fields | join "") $cron }}
{{- end }}
{{- range $dayIndex, $day := splitList " " "sun mon tue wed thu fri sat" }}
  {{- $cron = replace $day (toString $dayIndex) $cron }}
{{- end }}
{{- range $monthIndex, $month := splitList " " "jan feb mar apr may jun jul aug sep oct nov dec" }}
  {{- $cron = replace $month (toString (add $monthIndex 1)) $cron }}
{{- end }}
{{ $hours := 0 }}
{{- $never := false }}
{{- if regexMatch (printf "^(?:@every \\d+h)$") $cron }}
  {{- $hours = regexReplaceAll "\\D" $cron "" | toString | atoi }}
{{- else if regexMatch (printf "^(?:[\\d*,/-]+( [\\d*,/-]+){4})$") $cron }}
  {{- /* Of hour, day, month and weekday: the first that runs, the longest step to the next, and the step from the last to the first. */}}
  {{- $parts := splitList " " $cron }}
  {{- $firsts := list }}
  {{- $steps := list }}
  {{- $wraps := list }}
  {{- $longestMonth := 29 }}
  {{- range $limitsIndex, $limits := list (list 0 23) (list 1 31) (list 1 12) (list 0 6) }}
    {{- $least := index $limits 0 | toString | atoi }}
    {{- $most := index $limits 1 | toString | atoi }}
    {{- $first := 99 }}
    {{- $last := 99 }}
    {{- $longest := 0 }}
    {{- range $eachIndex, $each := splitList " " "0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31" }}
      {{- $n := $eachIndex }}
      {{- $runs := false }}
      {{- range $itemIndex, $item := splitList "," (replace "*" (printf "%v-%v" (toString $least) (toString $most)) (index $parts (add $limitsIndex 1))) }}
        {{- $ends := splitList "-" (printf "%v-%v" (index (splitList "/" $item) 0) (ternary (toString $most) $item (contains "/" $item))) }}
        {{- $from := index $ends 0 | toString | atoi }}
        {{- $step := max (index (splitList "/" (printf "%v/1" $item)) 1 | toString | atoi) 1 }}
        {{- $runs = or $runs (and (ge $n $from) (le $n (min (index $ends 1 | toString | atoi) $most)) (eq (mod (sub $n $from) $step) 0)) }}
      {{- end }}
      {{- if $runs }}
        {{- $longest = max $longest (sub $n $last) }}
        {{- $first = min $first $n }}
        {{- $last = $n }}
        {{- if and (eq $limitsIndex 2) (ne $n 2) }}
          {{- $longestMonth = max $longestMonth (ternary 30 31 (has $n (list 4 6 9 11))) }}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- $wrap := sub (add (sub (add $first $most) $least) 1) $last }}
    {{- $firsts = concat $firsts (list $first) }}
    {{- $wraps = concat $wraps (list $wrap) }}
    {{- $steps = concat $steps (list (max $longest $wrap)) }}
  {{- end }}
  {{- /* If both day and weekday are given, either is enough; the pauses are not worked out then. */}}
  {{- if and (not (has 99 $firsts)) (or (hasPrefix "*" (index $parts 2)) (hasPrefix "*" (index $parts 4))) }}
    {{- $days := add (max (index $steps 1 | toString | atoi) (index $steps 3 | toString | atoi)) (mul (sub (index $steps 2 | toString | atoi) 1) 30) }}
    {{- $hours = ternary (index $steps 0 | toString | atoi) (add (mul (sub $days 1) 24) (index $wraps 0 | toString | atoi)) (eq $days 1) }}
    {{- $never = gt (index $firsts 1 | toString | atoi) $longestMonth }}
  {{- end }}
{{- end }}
{{ if $never }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "backup-schedule"
      "key" "backup.schedule"
      "problem" "never runs, because its months do not have that day"
      "fix" "Choose a day up to 28."
      "at" "") }}
{{- else if and .Values.prometheusRule.alerts (gt $hours (.Values.backup.maxAgeHours | toString | atoi)) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "backup-age"
      "key" (ternary "backup.schedule" "backup.maxAgeHours" (has "backup.schedule" .input.changed))
      "problem" (printf "the schedule pauses for %v hours, so RedisNoRecentBackup would fire although backups work" (toString $hours))
      "fix" (printf "Set backup.maxAgeHours to %v." (toString (add $hours 2 (mul (div $hours 720) 24))))
      "at" "") }}
{{- end }}
{{- end }}
