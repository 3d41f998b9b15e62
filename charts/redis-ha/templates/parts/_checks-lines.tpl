{{/* Directives that are valid alone, but contradict what redisha writes or the way it runs the server. */}}

{{- define "redis-ha.checks-lines.ofAnyServer" }}
  {{- $own := index .Values .server.name }}
  {{- $name := .line.name }}
  {{- $yes := eq (lower .line.value) "yes" }}
  {{- $hasCertificates := not (and .server.complete (not (regexMatch (printf "^(?:%v)$" (printf "(?s).*\n(tls-cert-file)\n.*")) .server.names))) }}
  {{- if not .line.balanced }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "quotes"
        "isError" true
        "line" .line
        "problem" "has unbalanced quotes, so the server would not start"
        "fix" "Put the whole word in double quotes, such as \">it's\", with \\\" for a double quote in it.") }}
  {{- end }}
  {{- if or (eq $name "port") (and (eq $name "tls-port") (or $own.tlsPort (not $hasCertificates))) }}
    {{- $port := ternary "port" "tlsPort" (eq $name "port") }}
    {{- if ne .line.value (list (index $own $port | default 0) | join "") }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "other-port"
          "isError" true
          "line" .line
          "problem" (printf "sets another port than %v.%v, which Services, probes and the other members use" .server.name $port)
          "fix" (printf "Set %v.%v instead." .server.name $port)) }}
    {{- end }}
  {{- else if or (eq $name "tls-replication") (eq $name "tls-cluster") }}
    {{- $advice := printf "Set %v.tlsPort and %v.tlsReplication instead." .server.name .server.name }}
    {{- $linksUseTls := not (empty (and $own.tlsPort (or $own.tlsReplication (not .Values.redis.port) (not .Values.sentinel.port)))) }}
    {{- if and (eq $name "tls-replication") (ne $linksUseTls $yes) }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "tls-links"
          "isError" true
          "line" .line
          "problem" "does not fit the port at which the members reach each other"
          "fix" $advice) }}
    {{- else if and $yes (not $own.tlsPort) (not $hasCertificates) }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "tls-links"
          "isError" true
          "line" .line
          "problem" "needs certificates, and there are none"
          "fix" $advice) }}
    {{- end }}
  {{- else if regexMatch (printf
      (print "^(?:auth(key|clients)?|(redis)?password|existingsecret|tls(port|replication)?|mastergroupname|disablecommands|customconfig|rep"
        "licas)$")) $name }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "misplaced-key"
        "isError" true
        "line" .line
        "problem" "is a key of the values, not a directive"
        "fix" "Check its indentation.") }}
  {{- else if and (eq $name "daemonize") $yes }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "daemonize"
        "isError" true
        "line" .line
        "problem" "would end the container, whose first process is the server"
        "fix" "Remove it.") }}
  {{- else if and (eq $name "cluster-enabled") $yes }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "redis-cluster"
        "isError" true
        "line" .line
        "problem" "starts a Redis Cluster, which cannot work with Sentinel"
        "fix" "Remove it.") }}
  {{- else if regexMatch (printf "^(?:(replica-)?announce-(ip|port))$") $name }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "announce"
        "isError" false
        "line" .line
        "problem" "has no effect, because each member announces its own Service"
        "fix" "Remove it.") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-lines.ofRedis" }}
  {{- if eq .line.name "replicaof" }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "replicaof"
        "isError" true
        "line" .line
        "problem" "would make every member a replica"
        "fix" "Remove it; join.host starts a release as a copy of another server.") }}
  {{- else if and (regexMatch (printf "^(?:dbfilename|append(file|dir)name)$") .line.name) (regexMatch (printf "^(?:.*[/\\\\].*)$") .line.value) }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "file-name"
        "isError" true
        "line" .line
        "problem" "is a path, and Redis takes only a name"
        "fix" "Leave out the folder; the data is in /data.") }}
  {{- else if and (eq .line.name "dir") (not (regexMatch (printf "^(?:/data/?|\\./?)$") .line.value)) }}
    {{- if .input.redis.custom }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "data-folder"
          "isError" true
          "line" .line
          "problem" "would move the data away from /data, where the volume is mounted"
          "fix" "Write dir /data.") }}
    {{- else }}
      {{- include "redis-ha.checks-lib.ofLine" (dict
          "id" "data-folder"
          "isError" true
          "line" .line
          "problem" "would move the data away from the volume, which is mounted at /data"
          "fix" "Take it out.") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-lines.ofSentinel" }}
  {{- if or (eq .line.name "quorum") (and (eq .line.name "monitor") (or (not .server.custom) (eq .line.first (.Values.redis.masterGroupName | default "")))) }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "sentinel-monitor"
        "isError" true
        "line" .line
        "problem" "collides with the line 'sentinel monitor' that redisha writes"
        "fix" "Use redis.masterGroupName and sentinel.quorum.") }}
  {{- else if or (eq .line.name "myid") (and (not .server.custom) (regexMatch (printf "^(?:known-.*|.*-epoch)$") .line.name)) }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "sentinel-state"
        "isError" true
        "line" .line
        "problem" "is state that redisha writes for each Sentinel"
        "fix" "Remove it.") }}
  {{- else if and (not .server.custom) (hasPrefix "primary-reboot" .line.name) }}
    {{- include "redis-ha.checks-lib.ofLine" (dict
        "id" "directive-name"
        "isError" true
        "line" .line
        "problem" "is not a name that sentinel.config takes"
        "fix" "Write master-reboot-down-after-period.") }}
  {{- end }}
{{- end }}

{{/* Redis itself has another default for appendonly. */}}
{{- define "redis-ha.checks-lines.missing" }}
  {{- if and
      (ternary (and (has .key .input.written) (eq (list ((.Values.redis.config).appendonly | default "") | join "") "yes"))
        (has .key .input.changed) (eq .directive "appendonly"))
      .server.complete
      (not (contains (printf "\n%v\n" .directive) .server.names)) }}
    {{- include "redis-ha.checks-lib.finding" (dict
        "id" "replaced-file"
        "isError" .isError
        "key" .key
        "problem" (printf "has no effect on the server, because %v.customConfig replaces the whole file" .server.name)
        "fix" (printf "Add a line '%v' there." .directive)
        "at" "") }}
  {{- end }}
{{- end }}

{{/* What the values ask for, and a file of the user's own lacks. */}}
{{- define "redis-ha.checks-lines.replaced" }}
  {{- $file := printf "%v.customConfig" .server.name }}
  {{- include "redis-ha.checks-lines.missing" (dict
      "server" .server
      "key" (printf "%v.tlsPort" .server.name)
      "directive" "tls-port"
      "isError" true
      "input" .input
      "Values" .Values) }}
  {{- include "redis-ha.checks-lines.missing" (dict
      "server" .server
      "key" (printf "%v.port" .server.name)
      "directive" "port"
      "isError" true
      "input" .input
      "Values" .Values) }}
  {{- include "redis-ha.checks-lines.missing" (dict
      "server" .server
      "key" (printf "%v.disableCommands" .server.name)
      "directive" "rename-command"
      "isError" false
      "input" .input
      "Values" .Values) }}
  {{- range $name, $value := (index .Values .server.name).config | default dict }}
    {{- $key := printf "%v.config.%v" $.server.name (replace "." "\\." $name) }}
    {{- $directive := replace "slave" "replica" (lower $name) }}
    {{- include "redis-ha.checks-lines.missing" (dict
        "server" $.server
        "key" $key
        "directive" $directive
        "isError" (regexMatch (printf "^(?:%v)$" $.facts.vital) (regexReplaceAll $.facts.notVital $name ""))
        "input" $.input
        "Values" $.Values) }}
    {{- if and
        (has $key $.input.changed)
        (not (and $.server.complete (not (contains (printf "\n%v\n" $directive) $.server.names))))
        (not (contains ".config" (list (index $.Values $.server.name).customConfig | join ""))) }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "replaced-file"
          "key" $key
          "problem" (printf "has no effect, because %v replaces the whole file" $file)
          "fix" "Remove it."
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-lines" }}
{{ range $server := .input.servers }}
  {{- range $line := $server.lines }}
    {{- if $line.certain }}
      {{- include "redis-ha.checks-lines.ofAnyServer" (dict "server" $server "line" $line "Values" $.Values) }}
      {{- if eq $server.name "redis" }}
        {{- include "redis-ha.checks-lines.ofRedis" (dict "line" $line "input" $.input) }}
      {{- else }}
        {{- include "redis-ha.checks-lines.ofSentinel" (dict "server" $server "line" $line "Values" $.Values) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if $server.custom }}
    {{- include "redis-ha.checks-lines.replaced" (dict "server" $server "input" $.input "Values" $.Values "facts" $.facts) }}
  {{- end }}
{{- end }}
{{ end }}
