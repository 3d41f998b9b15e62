{{/* The configuration that each Redis server starts from. */}}

{{- define "redis-ha.redis.conf" }}
{{- if .derived.redis.hasCustomConfig }}
{{ .derived.redis.customConfig }}
{{- else }}
dir "/data"
port {{ .derived.redis.ports.plain }}
{{- if not .derived.redis.hasPassword }}
# Else Redis answers to its own pod only. The official image is built this way, others are not.
protected-mode no
{{- end }}
{{- if .derived.redis.ports.hasTls }}
tls-port {{ .derived.redis.ports.tls }}
{{- include "redis-ha.tls.conf" . }}
{{- if not .derived.redis.authClients }}
tls-auth-clients no
{{- end }}
tls-replication {{ include "redis-ha.redisWord" (ternary "yes" "no" .derived.redis.tlsReplication) }}
{{- end }}
{{- range $command := .Values.redis.disableCommands | default list }}
{{- /* A replica drops a disabled command, and with it the whole transaction. join.sh reads the comment. */}}
{{- if and $.derived.joins (hasPrefix "FLUSH" (upper $command)) }}
# without join: rename-command {{ include "redis-ha.redisWord" $command }} ""
{{- else }}
rename-command {{ include "redis-ha.redisWord" $command }} ""
{{- end }}
{{- end }}
{{- $megabytes := 0 }}
{{- if and
    (not (kindIs "invalid" .Values.redis.maxmemoryPercent))
    (eq (mul (regexReplaceAll "(?i)[kmg]?b?$" (list (.Values.redis.config).maxmemory | join "") "" | toString | atoi) (ternary 1 (index
      (dict "k" 1000 "kb" 1024 "m" 1000000 "mb" 1048576 "g" 1000000000 "gb" 1073741824)
      (regexReplaceAll "^\\d+" (lower (list (.Values.redis.config).maxmemory | join "")) "")) (kindIs "invalid" (index (dict
        "k" 1000
        "kb" 1024
        "m" 1000000
        "mb" 1048576
        "g" 1000000000
        "gb" 1073741824) (regexReplaceAll "^\\d+" (lower (list (.Values.redis.config).maxmemory | join "")) ""))))) 0) }}
{{- $limit := ternary (regexReplaceAll (printf "^(\\d{%v}).*" (toString (add (regexReplaceAll "^.*[eE]\\+?(\\d\\d?)$|^.+$" (list
    (((.Values.redis.resources).limits).memory | default "") | join "") "$1" | toString | atoi) 1)))
    (regexReplaceAll "[eE].*" (replace "." "" (list (((.Values.redis.resources).limits).memory | default "") | join "")) "000000000000000")
    "$1") (list (((.Values.redis.resources).limits).memory | default "") | join "")
    (regexMatch (printf "^(?:\\d(\\.\\d+)?[eE]\\+?\\d\\d?)$") (list (((.Values.redis.resources).limits).memory | default "") | join "")) }}
{{- $megabytes = div (mul (mul (ternary (regexReplaceAll ",(\\d{3}).*"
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
        "Ti" 1099511627776) (regexReplaceAll "^[\\d.]+" $limit ""))))) (.Values.redis.maxmemoryPercent | toString | atoi)) 104857600000 }}
{{- end }}
{{- range $line := .derived.redis.configLines }}
{{- if or (eq $megabytes 0) (not (hasPrefix "maxmemory " $line)) }}
{{ $line }}
{{- end }}
{{- end }}
{{- if ne $megabytes 0 }}
maxmemory {{ $megabytes }}mb
{{- end }}
{{- if .derived.redis.hasPassword }}
# init.sh puts the password here; it is in the Secret only.
requirepass replace-default-auth
masterauth replace-default-auth
{{- end }}
{{- end }}
{{ end }}
