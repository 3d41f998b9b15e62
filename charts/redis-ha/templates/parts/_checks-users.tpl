{{/* The users in acl.users. */}}

{{- define "redis-ha.checks-users" }}
{{ if not .Values.auth }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "users-without-auth"
      "key" "acl.users"
      "problem" "limits nobody while auth is false: a client that does not log in has all rights"
      "fix" "Set auth to true, and name a Secret in existingSecret."
      "at" "") }}
{{- end }}
{{- if regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(aclfile|include)\n.*")) .input.redis.names }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "acl-file"
      "key" "acl.users"
      "problem" "cannot be combined with aclfile or include"
      "fix" "Keep all users in acl.users."
      "at" "") }}
{{- end }}
{{- if and
    (not .Values.acl.defaultUser)
    (or
      (regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(masteruser|primaryuser)\n.*")) .input.redis.names)
      (regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(auth-user)\n.*")) .input.sentinel.names)) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "link-user"
      "key" "acl.defaultUser"
      "problem" "is false, so replicas and Sentinels log in as the user 'redisha'"
      "fix" "Remove masteruser and auth-user."
      "at" "") }}
{{- end }}
{{ $taken := .input.redis.users }}
{{- range $userIndex, $user := .Values.acl.users }}
  {{- $item := printf "acl.users[%v]" $userIndex }}
  {{- $userName := $user.name | default "" }}
  {{- $given := $user.rules | default "" }}
  {{- if regexMatch (printf "^(?:default|redisha(-guard|-exporter)?)$") $userName }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "user-name"
        "key" (printf "%v.name" $item)
        "problem" "is the name of a user of the release itself"
        "fix" "Choose another name."
        "at" "") }}
  {{- else if has $userName $taken }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "user-twice"
        "key" (printf "%v.name" $item)
        "problem" "defines a user for the second time"
        "fix" "Write all rules of a user in one place."
        "at" "") }}
  {{- end }}
  {{- $taken = concat $taken (list $userName) }}
  {{- $rules := splitList " " (regexReplaceAll " +" (trim $given) " ") }}
  {{- $inSelector := false }}
  {{- $paired := true }}
  {{- range $rule := $rules }}
    {{- $paired = and $paired (not (ternary $inSelector (and (not $inSelector) (regexMatch (printf "^(?:([^~&%%].*)?\\))$") $rule)) (hasPrefix "(" $rule))) }}
    {{- $inSelector = and (or $inSelector (hasPrefix "(" $rule)) (not (hasSuffix ")" $rule)) }}
  {{- end }}
  {{- if regexMatch (printf "^(?:(?is).* ([><#!].*|nopass|reset(pass)?) .*)$") (printf " %v " (trim $given)) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "acl-password"
        "key" (printf "%v.rules" $item)
        "problem" "has a rule that sets or removes passwords"
        "fix" "Remove it; the password is in existingSecret."
        "at" "") }}
  {{- else if or (not (regexMatch (printf "^(?:[^\\x22'\\x00-\\x1f\\x7f]*)$") $given)) (not $paired) $inSelector }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "acl-rule"
        "key" (printf "%v.rules" $item)
        "problem" "has a quote, a line break or a bracket without its partner"
        "fix" "Write the rules in one line, or after >- in YAML."
        "at" "") }}
  {{- else }}
    {{- include "redis-ha.checks-acl.checkRules" (dict
        "words" $rules
        "skipped" 0
        "key" (printf "%v.rules" $item)
        "at" ""
        "label" ""
        "facts" $.facts
        "Values" $.Values
        "input" $.input) }}
  {{- end }}
{{- end }}
{{- end }}
