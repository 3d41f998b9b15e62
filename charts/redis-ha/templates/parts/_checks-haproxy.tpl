{{/* Values with which HAProxy refuses its configuration. */}}

{{- define "redis-ha.checks-haproxy.time" }}
  {{- if or
      (gt (mul (regexReplaceAll "[a-z]+$" .value "" | toString | atoi) (ternary 1000
        (index (dict "us" 1 "s" 1000000 "m" 60000000 "h" 3600000000 "d" 86400000000) (regexReplaceAll "^\\d+" .value ""))
        (kindIs "invalid" (index (dict "us" 1 "s" 1000000 "m" 60000000 "h" 3600000000 "d" 86400000000) (regexReplaceAll "^\\d+" .value "")))))
        2147483647000)
      (regexMatch (printf "^(?:0*[1-9]\\d{12,}[a-z]*|0*[1-9]\\d{7,}[smhd])$") .value) }}
    {{- include "redis-ha.checks-lib.error" (dict "id" "haproxy-time" "key" .key "problem" "is longer than HAProxy allows" "fix" "Give at most 24d." "at" "") }}
  {{- else if and (hasSuffix "Interval" .key) (regexMatch (printf "^(?:0+[a-z]*)$") .value) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "haproxy-time"
        "key" .key
        "problem" "is 0, which HAProxy refuses"
        "fix" "Give a time such as 1s."
        "at" "") }}
  {{- else if and (regexMatch (printf "^(?:.*(client|server|tunnel))$") .key) (regexMatch (printf "^(?:[1-9]\\d{0,2})$") .value) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "haproxy-time"
        "key" .key
        "problem" (printf "has no unit, so HAProxy closes a connection after %v ms" .value)
        "fix" (printf "Write %vs." .value)
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-haproxy" }}
{{- $proxy := .Values.haproxy }}
{{- $custom := not (empty .Values.haproxy.customConfig) }}
{{- $file := ternary "customConfig" "extraConfig" $custom }}
{{- $sections := printf
    (print "(frontend|listen)\\s+(ft_redis_master|health_check_http_url)|resolvers\\s+kubernetes|(backend|listen)\\s+(bk_redis_master|check_"
      "if_redis_is_master_0)%v%v") (ternary "|(frontend|listen)\\s+stats" "" (not (empty $proxy.metrics.enabled)))
    (ternary "|(frontend\\s+ft|backend\\s+bk)_redis_slave" "" (not (empty $proxy.readOnly.enabled))) }}
{{ range $lineIndex, $line := splitList "\n" (list (index $proxy $file) | join "") }}
  {{- if and
      (not (contains "{{" $line))
      (regexMatch (printf "^(?:(?s).*[\\x22'].*)$")
        (regexReplaceAll "\\x22[^\\x22]*\\x22|'[^']*'|#.*" (regexReplaceAll "\\\\." $line "") "")) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "haproxy-config"
        "key" (printf "haproxy.%v" $file)
        "problem" (printf "has an unclosed quote in its line %v" (add $lineIndex 1))
        "fix" "Close it, or write a backslash before it."
        "at" "") }}
  {{- else if and (not $custom) (regexMatch (printf "^(?:%v)$" (printf "(?s)\\s*(%v)(\\s.*)?" $sections)) $line) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "haproxy-config"
        "key" (printf "haproxy.%v" $file)
        "problem" (printf "repeats a section that redisha writes, in its line %v" (add $lineIndex 1))
        "fix" "Give yours another name."
        "at" "") }}
  {{- end }}
{{- end }}

{{ if not $custom }}
  {{- range $name := list "checkInterval" "checkFastInterval" "voteInterval" "hardStopAfter" }}
    {{- include "redis-ha.checks-haproxy.time" (dict "key" (printf "haproxy.%v" $name) "value" (list (index $proxy $name) | join "")) }}
  {{- end }}
  {{- range $name := list "connect" "server" "client" "check" "tunnel" }}
    {{- include "redis-ha.checks-haproxy.time" (dict "key" (printf "haproxy.timeout.%v" $name) "value" (list (index $proxy.timeout $name) | join "")) }}
  {{- end }}
{{- end }}
{{- end }}
