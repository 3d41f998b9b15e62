{{/* Disabled and renamed commands. Redis does not start when it is told to rename one that it does not have, or no longer has. */}}

{{- define "redis-ha.checks-commands.renamed" }}
  {{- $name := lower .command }}
  {{- if has $name .earlier }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "command-twice"
        "key" .key
        "problem" (printf "disables or renames %v a second time, so Redis would not start" .command)
        "fix" "Name it once; redis.disableCommands has FLUSHDB and FLUSHALL by default."
        "at" .at) }}
  {{- else if not (has $name .facts.commands) }}
    {{- include "redis-ha.checks-lib.finding" (dict
        "id" "unknown-command"
        "isError" (or (not (regexMatch (printf "^(?:[\\w-]+)$") $name)) (ne (include "redis-ha.closest" (list $name .facts.commands 1)) ""))
        "key" .key
        "problem" (printf "names '%v', which is no command that redisha knows; Redis does not start with an unknown one" .command)
        "fix" "Give one command per item, without a subcommand."
        "at" .at) }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-commands" }}
{{- $seen := list }}
{{- $needed := list }}
{{- range $commandIndex, $command := .Values.redis.disableCommands | default list }}
  {{- if not $.input.redis.custom }}
    {{- include "redis-ha.checks-commands.renamed" (dict
        "command" ($command | default "")
        "earlier" $seen
        "key" "redis.disableCommands"
        "at" (printf "redis.disableCommands[%v]" $commandIndex)
        "facts" $.facts) }}
    {{- $seen = concat $seen (list (lower $command)) }}
  {{- end }}
  {{- if has (lower $command) (concat $.facts.needed (ternary $.facts.neededWithPassword list (not (empty (or $.Values.auth $.Values.sentinel.auth))))) }}
    {{- $needed = concat $needed (list $command) }}
  {{- end }}
{{- end }}
{{- range $line := .input.redis.lines }}
  {{- if and $line.certain (eq $line.name "rename-command") }}
    {{- include "redis-ha.checks-commands.renamed" (dict "command" $line.first "earlier" $seen "key" $line.key "at" $line.at "facts" $.facts) }}
    {{- $seen = concat $seen (list (lower $line.first)) }}
  {{- end }}
{{- end }}
{{- if $needed }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "needed-command"
      "key" "redis.disableCommands"
      "problem" (printf "switches off %v, without which Sentinel, replicas, probes%v or the hand-over cannot work" (join ", " $needed)
        (ternary ", a change of the password" "" (regexMatch (printf "^(?:(?i).*\\bacl\\b.*)$") (join " " $needed))))
      "fix" "Take it out; an ACL can keep clients from it."
      "at" "") }}
{{- end }}
{{- end }}
