{{/* Passwords and users in config and customConfig. The release logs in as the user "default", with the password from the values. */}}

{{/* It may be right if one of the two cannot be seen: it is in a Secret, or a hash. */}}
{{- define "redis-ha.checks-logins.otherPassword" }}
  {{- include "redis-ha.checks-lib.ofLine" (dict
      "id" "other-password"
      "isError" (not .mayBeRight)
      "line" .line
      "problem"
      (printf "%v the password with which scripts, replicas, Sentinels and HAProxy log in" (ternary "may lack" "lacks" .mayBeRight))
      "fix" (printf "Write %v, which stands for that password." .mark)) }}
{{- end }}

{{- define "redis-ha.checks-logins.password" }}
  {{- if not .login.required }}
    {{- if and (ne .line.value "") (not .ofOtherUser) }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "other-password"
          "isError" true
          "line" .line
          "problem" "sets a password that the rest of the release does not know"
          "fix" (printf "Set %vauth to true, and give the password in %vexistingSecret or %v." .login.prefix .login.prefix .login.key)) }}
    {{- end }}
  {{- else if or (eq .line.value .login.mark) (and (not .login.inSecret) (eq .line.value .login.literal)) }}
  {{- else if not .server.custom }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "other-password"
        "isError" true
        "line" .line
        "problem" "has no effect, because redisha writes the password of the release after it"
        "fix" "Remove it.") }}
  {{- else if not .ofOtherUser }}
    {{- include "redis-ha.checks-logins.otherPassword" (dict "line" .line "mark" .login.mark "mayBeRight" (and (ne .line.value "") .login.inSecret)) }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-logins.defaultUser" }}
  {{- $rules := printf "%v " (join " " .line.arguments) }}
  {{- /* Sentinels find each other through a channel. Before Redis 7, a user has all channels without asking. */}}
  {{- $able := or
      (regexMatch (printf "^(?:6\\b.*)$") (.Values.image.tag | default ""))
      (regexMatch (printf "^(?:%v)$" (printf "(?is).* (allchannels|&\\*|&__sentinel__\\S*) .*"))
        (regexReplaceAll (printf "(?is)^.* (reset|resetchannels) ") $rules " ")) }}
  {{- range $other := .server.lines }}
    {{- $able = or $able (and (eq $other.name "acl-pubsub-default") (eq $other.value "allchannels")) }}
  {{- end }}
  {{- range $names := .facts.neededRights }}
    {{- $able = and
        $able
        (regexMatch (printf "^(?:%v)$" (printf "(?is).* (%v) .*" (printf "allcommands|\\+(@all|%v)(\\|\\S*)?" $names)))
          (regexReplaceAll (printf "(?is)^.* (reset|%v) " (printf "nocommands|-(@all|%v)" $names)) $rules " ")) }}
  {{- end }}
  {{- $open := regexMatch (printf "^(?:%v)$" (printf "(?is).* (nopass) .*")) (regexReplaceAll (printf "(?is)^.* (reset|resetpass|[>#]\\S*) ") $rules " ") }}
  {{- $known := false }}
  {{- $hidden := false }}
  {{- range $rule := .line.arguments }}
    {{- if regexMatch (printf "^(?:(?i)reset|resetpass|nopass)$") $rule }}
      {{- $known = false }}
      {{- $hidden = false }}
    {{- else if regexMatch (printf "^(?:[>#].*)$") $rule }}
      {{- $known = or
          $known
          (or
            (eq (regexReplaceAll "^[>#]" $rule "") $.login.mark)
            (and (not $.login.inSecret) (eq (regexReplaceAll "^[>#]" $rule "") $.login.literal))) }}
      {{- $hidden = or $hidden (hasPrefix "#" $rule) $.login.inSecret }}
    {{- end }}
  {{- end }}
  {{- if or
      (not $able)
      (not (regexMatch (printf "^(?:%v)$" (printf "(?is).* (on) .*")) (regexReplaceAll (printf "(?is)^.* (reset|off) ") $rules " ")))
      (and (not .login.required) (not $open)) }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "default-user"
        "isError" true
        "line" .line
        "problem" "locks out scripts, replicas, Sentinels and HAProxy, which log in as the user 'default'"
        "fix" (printf "Remove this user, and set its password with %vauth.%v" .login.prefix
          (ternary " acl.defaultUser switches it off." "" (eq .server.name "redis")))) }}
  {{- else if and .login.required $open }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "default-user"
        "isError" true
        "line" .line
        "problem" (printf "switches the password off, although %vauth is true" .login.prefix)
        "fix" (printf "Write >%v instead of nopass." .login.mark)) }}
  {{- else if and .login.required (not $known) }}
    {{- include "redis-ha.checks-logins.otherPassword" (dict "line" .line "mark" (printf ">%v" .login.mark) "mayBeRight" $hidden) }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-logins" }}
{{ range $server := .input.servers }}
  {{- $users := list }}
  {{- range $line := $server.lines }}
    {{- if not $line.certain }}
    {{- else if eq $line.name "requirepass" }}
      {{- include "redis-ha.checks-logins.password" (dict "server" $server "line" $line "login" $server.login "ofOtherUser" false) }}
    {{- else if regexMatch (printf "^(?:masterauth|primaryauth|auth-pass)$") $line.name }}
      {{- include "redis-ha.checks-logins.password" (dict
          "server" $server
          "line" $line
          "login" $.input.redis.login
          "ofOtherUser" (regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(masteruser|primaryuser|auth-user)\n.*")) $server.names)) }}
    {{- else if regexMatch (printf "^(?:masteruser|primaryuser|auth-user)$") $line.name }}
      {{- if and
          $.Values.auth
          (not (regexMatch (printf "^(?:|default)$") $line.value))
          (and $.input.redis.complete (not (regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(aclfile)\n.*")) $.input.redis.names)))
          (not (has $line.value $.input.redis.users)) }}
        {{- include "redis-ha.checks-lib.ofLine" (dict
            "id" "unknown-user"
            "isError" true
            "line" $line
            "problem" "names a user that Redis does not have"
            "fix" "Remove it, or add the user to redis.config.user.") }}
      {{- end }}
    {{- else if and (eq $line.name "aclfile") (ne $line.value "") }}
      {{- if regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(user)\n.*")) $server.names }}
        {{- include "redis-ha.checks-lib.ofLine" (dict
            "id" "acl-file"
            "isError" true
            "line" $line
            "problem" "cannot be combined with 'user' lines"
            "fix" "Keep all users in one of the two places.") }}
      {{- else if $server.login.required }}
        {{- include "redis-ha.checks-lib.ofLine" (dict
            "id" "acl-file"
            "isError" false
            "line" $line
            "problem" "switches the password off for some seconds after each start, unless the ACL file gives it to the user 'default'"
            "fix" (printf "Put 'user default on >PASSWORD ~* &* +@all' into that file, or list the users in %v"
              (ternary "acl.users." "sentinel.config.user." (eq $server.name "redis")))) }}
      {{- end }}
    {{- else if and (eq $line.name "user") (has $line.first $users) }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "user-twice"
          "isError" true
          "line" $line
          "problem" "defines a user for the second time"
          "fix" "Write all rules of a user in one line.") }}
    {{- else if eq $line.name "user" }}
      {{- $users = concat $users (list $line.first) }}
      {{- include "redis-ha.checks-acl.checkRules" (dict
          "words" $line.arguments
          "skipped" 1
          "key" $line.key
          "at" $line.at
          "label" $line.label
          "facts" $.facts
          "Values" $.Values
          "input" $.input) }}
      {{- if eq $line.first "default" }}
        {{- include "redis-ha.checks-logins.defaultUser" (dict "server" $server "line" $line "login" $server.login "Values" $.Values "facts" $.facts) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{ end }}
