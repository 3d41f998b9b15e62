{{/* The rules of a user, of which later ones win (ACLSetUser in acl.c). No message repeats a rule that might be a password. */}}

{{/* Reports the first rule that Redis refuses: of a line "user NAME ...", where "skipped" is 1, or of an item of acl.users. */}}
{{- define "redis-ha.checks-acl.checkRules" }}
  {{- $wrong := 0 }}
  {{- $before := " " }}
  {{- range $wordIndex, $word := .words }}
    {{- if and (ge $wordIndex $.skipped) (eq $wrong 0) }}
      {{- $command := regexReplaceAll "^[+-]" (lower $word) "" }}
      {{- /* Redis refuses a pattern for a user that has all keys, or all channels, already. A selector in brackets starts anew. */}}
      {{- $followsAll := and
          (not (contains " (" $before))
          (or
            (and
              (regexMatch (printf "^(?:[~%%].*)$") $word)
              (ne $word "~*")
              (regexMatch (printf "^(?:%v)$" (printf "(?is).* (allkeys|~\\*) .*"))
                (regexReplaceAll (printf "(?is)^.* (reset|resetkeys) ") $before " ")))
            (and
              (hasPrefix "&" $word)
              (ne $word "&*")
              (regexMatch (printf "^(?:%v)$" (printf "(?is).* (allchannels|&\\*) .*"))
                (regexReplaceAll (printf "(?is)^.* (reset|resetchannels) ") $before " ")))) }}
      {{- $wellFormed := or
          (regexMatch (printf "^(?:(?i)on|off|nopass|(all|reset)(keys|channels|dbs)|(all|no)commands|reset(pass)?|clearselectors)$") $word)
          (regexMatch (printf "^(?:(?is)(skip-)?sanitize-payload|[><~&(].*|[#!](?-i:[0-9a-f]{64})|%%[rw]+~.*|[+-].+|db=.*|.*\\)|)$") $word) }}
      {{- /* Other unknown names may be new, or belong to a module. */}}
      {{- $unknown := and (regexMatch (printf "^(?:[+-]@?\\w+)$") $word) (ne $command "@all") (not (has $command $.facts.commands)) }}
      {{- if or $followsAll (not $wellFormed) (and $unknown (ne (include "redis-ha.closest" (list $command $.facts.commands 1)) "")) }}
        {{- $wrong = sub (add $wordIndex 1) $.skipped }}
      {{- end }}
      {{- $before = printf "%v%v" $before (printf "%v " $word) }}
    {{- end }}
  {{- end }}
  {{- if gt $wrong 0 }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "acl-rule"
        "key" .key
        "problem" (printf "%vhas an ACL rule that Redis refuses: number %v%v" .label $wrong (ternary "" " after the name" (eq .skipped 0)))
        "fix" (printf "Write rules such as: %v" (ternary "~app:* +@all." "on >password ~* +@all." (eq .skipped 0)))
        "at" .at) }}
  {{- else if eq .skipped 0 }}
    {{- range $word := .words }}
      {{- $name := regexReplaceAll "^\\(|\\|.*|\\)$" $word "" }}
      {{- if and (regexMatch (printf "^(?:[+-][^.]+)$") $name) (not (has (regexReplaceAll "^[+-]" (lower $name) "") (concat $.facts.commands (list "@all")))) }}
        {{- include "redis-ha.checks-lib.finding" (dict
            "id" "acl-command"
            "isError" (and
              (not $.Values.redis.bundledModules)
              (and $.input.redis.complete (not (regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(loadmodule)\n.*")) $.input.redis.names))))
            "key" $.key
            "problem" (printf "names '%v', which is no command or category that redisha knows" (regexReplaceAll "^[+-]" $name ""))
            "fix" "Correct it: Redis does not start with an unknown one. ACL CAT lists the categories."
            "at" $.at) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
