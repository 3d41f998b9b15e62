{{/* Names, members, passwords, ports and pods of a release. */}}

{{- define "redis-ha.checks-release.server" }}
  {{- $login := .given.login }}
  {{- $own := index .Values .given.name }}
  {{- if and (not .decided.ports.hasPlain) (not .decided.ports.hasTls) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "no-port"
        "key" (printf "%v.port" .given.name)
        "problem" "is 0 and there is no tlsPort, so nothing would listen"
        "fix" (printf "Give %v.tlsPort a port, or %v.port another than 0." .given.name .given.name)
        "at" "") }}
  {{- end }}
  {{- if and .decided.hasPassword (not (kindIs "invalid" .decided.password.literal)) }}
    {{- if eq .decided.password.literal "" }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "no-password"
          "key" (printf "%vauth" $login.prefix)
          "problem" "needs a password and there is none"
          "fix" (printf "Name a Secret in %vexistingSecret, or give %v." $login.prefix $login.key)
          "at" "") }}
    {{- else if regexMatch (printf "^(?:(?s).*\\p{Cc}.*)$") .decided.password.literal }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "line-break"
          "key" $login.key
          "problem" "holds a line break or another control character, which no configuration file can carry"
          "fix" "Use printable characters only."
          "at" "") }}
    {{- end }}
  {{- end }}
  {{- range $key := .given.broken }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "line-break"
        "key" $key
        "problem" "holds a line break, which would begin another directive"
        "fix" "Write one entry per directive; a list gives several lines."
        "at" "") }}
  {{- end }}
  {{- /* Here, expressions in the file are evaluated. Lines may also come from another file or the command line. */}}
  {{- $file := printf "\n%v" .decided.customConfig }}
  {{- if and .decided.hasCustomConfig (not $own.customArgs) (not $own.customCommand) (not (regexMatch (printf "^(?:(?is).*\\n\\s*include\\s.*)$") $file)) }}
    {{- if and .decided.hasPassword (not (regexMatch (printf "^(?:(?is).*\\n\\s*(requirepass|aclfile|user\\s+[\\x22']?default[\\x22']?)\\s.*)$") $file)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "password-line"
          "key" (printf "%v.customConfig" .given.name)
          "problem" (printf "sets no password, although %vauth is true" $login.prefix)
          "fix" (printf "Add the line 'requirepass %v'." $login.mark)
          "at" "") }}
    {{- end }}
    {{- if and .redis.hasPassword (gt .others 0) (not (regexMatch (printf "^(?:(?is).*\\n\\s*(masterauth|primaryauth|sentinel\\s+auth-pass)\\s.*)$") $file)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "password-line"
          "key" (printf "%v.customConfig" .given.name)
          "problem" "has no password for the master, although auth is true"
          "fix" (printf "Add the line '%v %v'." .masterLine .input.redis.login.mark)
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The containers of a pod share their ports. Of two keys, the one that the user wrote is the one to change. */}}
{{- define "redis-ha.checks-release.distinct" }}
  {{- range $portIndex, $port := .ports }}
    {{- $first := $portIndex }}
    {{- range $otherIndex, $other := $.ports }}
      {{- $first = ternary (min $first $otherIndex) $first (eq $other $port) }}
    {{- end }}
    {{- if and (ne $port 0) (ne $first $portIndex) }}
      {{- $earlier := index $.keys $first | default "" }}
      {{- $later := index $.keys $portIndex | default "" }}
      {{- $swap := and (has $earlier $.input.written) (not (has (regexReplaceAll "\\[.*" $later "") $.input.written)) }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "same-port"
          "key" (ternary $earlier $later $swap)
          "problem" (printf "wants port %v, which %v of the same pod has as well" $port (ternary $later $earlier $swap))
          "fix" "Give each listener a port of its own."
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-release.pods" }}
  {{- if and
      (has (printf "%vpodDisruptionBudget.maxUnavailable" .prefix) .input.written)
      (not (kindIs "invalid" .budget.maxUnavailable))
      (not (kindIs "invalid" .budget.minAvailable)) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "budget"
        "key" (printf "%vpodDisruptionBudget.maxUnavailable" .prefix)
        "problem" "stands beside minAvailable, and Kubernetes allows one of the two"
        "fix" "Keep maxUnavailable: 1, which lets a node drain and keeps the majority."
        "at" "") }}
  {{- end }}
  {{- if and
      (has (printf "%v.rollingUpdate" .strategyKey) .input.written)
      (not (kindIs "invalid" .strategy.rollingUpdate))
      (not (regexMatch (printf "^(?:|RollingUpdate)$") (.strategy.type | default "" | default ""))) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "update-strategy"
        "key" (printf "%v.rollingUpdate" .strategyKey)
        "problem" (printf "has no meaning when the type is %v" .strategy.type)
        "fix" "Take it out, or set the type to RollingUpdate."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-release.monitor" }}
  {{- if and .wanted (not .rendered) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "no-monitor-api"
        "key" (printf "%v.enabled" .key)
        "problem" "is true, but monitoring.coreos.com/v1 is not among the cluster's APIs, so no ServiceMonitor is rendered"
        "fix" (printf "Say --api-versions monitoring.coreos.com/v1, or set %v.disableAPICheck." .key)
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-release" }}
{{- $names := .derived.names }}
{{- $redis := .derived.redis }}
{{- $others := sub .derived.replicas 1 }}
{{- $origin := ternary "fullnameOverride" (ternary "nameOverride" "release name" (not (empty .Values.nameOverride))) (not (empty .Values.fullnameOverride)) }}
{{- if not (regexMatch (printf "^(?:[a-z0-9]([-a-z0-9]*[a-z0-9])?)$") $names.full) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "names"
      "key" ""
      "problem" (printf "the object names would begin with '%v', which Kubernetes would refuse" $names.full)
      "fix" "Choose a release name or fullnameOverride of small letters, digits and dashes."
      "at" $origin) }}
{{- else if regexMatch (printf "^(?:\\d.*)$") $names.full }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "names"
      "key" ""
      "problem"
      (printf "the Services would be called %v-..., and most clusters refuse a Service whose name begins with a digit" $names.full)
      "fix" "Choose a release name or fullnameOverride that begins with a letter."
      "at" $origin) }}
{{- end }}
{{- if not (regexMatch (printf "^(?:[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)$") $names.app) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "names"
      "key" "nameOverride"
      "problem" (printf "'%v' is no value that a label can have" $names.app)
      "fix" "Use letters, digits, dashes, dots and underscores, such as cache-1."
      "at" "") }}
{{- /* The revision label of the StatefulSet is this, "-server-" and ten characters, and a label holds 63. */}}
{{- else if gt (len $names.full) 45 }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "names"
      "key" ""
      "problem" (printf
        (print "the object names would begin with '%v', which is %v characters long; Kubernetes would refuse the pods of "
          "a StatefulSet of that name") $names.full (len $names.full))
      "fix" "Choose a release name or fullnameOverride that keeps it within 45 characters."
      "at" $origin) }}
{{- end }}
{{- if not (regexMatch (printf "^(?:[A-Za-z0-9_.-]+)$") $redis.masterGroup) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "names"
      "key" "redis.masterGroupName"
      "problem" (printf "'%v' is not a name that Sentinel accepts" $redis.masterGroup)
      "fix" "Use letters, digits, dots, dashes and underscores, such as mymaster."
      "at" "") }}
{{- end }}
{{- if eq (list .Values.enabled | join "") "false" }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "disabled"
      "key" "enabled"
      "problem" "is false, so a parent chart would leave this release out"
      "fix" ""
      "at" "") }}
{{- end }}
{{- range $key := .input.changed }}
  {{- if regexMatch (printf "^(?:(labels|extraLabels|haproxy\\.labels)\\.(app|release)|haproxy\\.labels\\.component)$") $key }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "selector-label"
        "key" $key
        "problem" "is a label by which the Services find their pods, so this one is left out"
        "fix" "Use another key for your label."
        "at" "") }}
  {{- end }}
{{- end }}
{{/* One replica and a quorum of 2 stand in every copy of the values of DandyDeveloper's chart, so they are lowered. */}}
{{- $minReplicas := "redis.config.min-replicas-to-write" }}
{{- $wanted := index (default dict .Values.redis.config) "min-replicas-to-write" | default "" | toString | atoi }}
{{- if and (gt $wanted $others) (not $redis.hasCustomConfig) (has $minReplicas .input.written) }}
  {{- $there := ternary "1 replica" (printf "%v replicas" (ternary "no" (list $others | join "") (eq $others 0))) (eq $others 1) }}
  {{- include "redis-ha.checks-lib.finding" (dict
      "id" "min-replicas"
      "isError" (gt $wanted 1)
      "key" $minReplicas
      "problem" (ternary (printf "is %v, but a master here has %v, so every write would be refused" $wanted $there)
        "would refuse every write with no replicas; 0 is used" (gt $wanted 1))
      "fix" (printf "Give it at most %v, one less than replicas." $others)
      "at" "") }}
{{- end }}
{{- $quorum := .Values.sentinel.quorum | toString | atoi }}
{{- $tooMany := printf "is %v, more than the %v Sentinels that there are" $quorum .derived.replicas }}
{{- if gt $quorum (max .derived.replicas 2) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "quorum"
      "key" "sentinel.quorum"
      "problem" (printf "%v, so no failover could ever start" $tooMany)
      "fix" (printf "Give at most %v, or null for a majority." .derived.replicas)
      "at" "") }}
{{- else if and (gt $quorum .derived.replicas) (has "sentinel.quorum" .input.written) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "quorum"
      "key" "sentinel.quorum"
      "problem" (printf "%v; 1 is used" $tooMany)
      "fix" "Set it to null for a majority."
      "at" "") }}
{{- else if and (gt $quorum 0) (lt $quorum .derived.majority) (not (has "sentinel.quorum" .input.written)) }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "quorum"
      "key" "sentinel.quorum"
      "problem"
      (printf "is %v, less than a majority of the %v Sentinels, so a few that are cut off raise false alarms" $quorum .derived.replicas)
      "fix" "Set it to null for a majority."
      "at" "") }}
{{- end }}
{{- if not (regexMatch (printf "^(?:\\s*(\\d{1,4}(\\s*[,\\s]\\s*\\d{1,4})*\\s*)?)$") (.Values.ro_replicas | default "")) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "ro-replicas"
      "key" "ro_replicas"
      "problem" (printf "'%v' is not a list of member numbers" .Values.ro_replicas)
      "fix" (printf "Write numbers from 0 to %v with commas between, such as \"1,2\"." $others)
      "at" "") }}
{{- else }}
  {{- range $index := $redis.neverMaster }}
    {{- if gt $index $others }}
      {{- include "redis-ha.checks-lib.warning" (dict
          "id" "ro-replicas"
          "key" "ro_replicas"
          "problem" "names a member that does not exist"
          "fix" (printf "Members are numbered from 0 to %v." $others)
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if and .derived.joins (or (eq $others 0) $redis.neverMaster) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "join-members"
      "key" "join.host"
      "problem" "is for a release of several members, each of which may become master"
      "fix" "Set replicas to 3 and take out ro_replicas until the release has taken over."
      "at" "") }}
{{- end }}
{{ if and
    .derived.logins.sentinelIsForgotten
    (has "auth" .input.written)
    (ne (ternary "in a Secret" $redis.password.literal (kindIs "invalid" $redis.password.literal)) "") }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "open-sentinel"
      "key" "sentinel.auth"
      "problem" "is not set, so Sentinel has no password: whoever reaches it can replace the master"
      "fix" "Set it to true with sentinel.existingSecret, or write sentinel.auth: false."
      "at" "auth") }}
{{- end }}
{{- include "redis-ha.checks-release.server" (dict
    "given" .input.redis
    "decided" .derived.redis
    "masterLine" "masterauth"
    "Values" .Values
    "redis" $redis
    "others" $others
    "input" .input) }}
{{- include "redis-ha.checks-release.server" (dict
    "given" .input.sentinel
    "decided" .derived.sentinel
    "masterLine" (printf "sentinel auth-pass %v" $redis.masterGroup)
    "Values" .Values
    "redis" $redis
    "others" $others
    "input" .input) }}
{{- include "redis-ha.checks-release.distinct" (dict
    "keys" (list "redis.port" "redis.tlsPort" "sentinel.port" "sentinel.tlsPort" "exporter.port")
    "ports" (list
      $redis.ports.plain
      $redis.ports.tls
      .derived.sentinel.ports.plain
      .derived.sentinel.ports.tls
      (ternary (.Values.exporter.port | toString | atoi) 0 .derived.hasExporter))
    "input" .input) }}
{{ include "redis-ha.checks-release.pods" (dict
    "prefix" ""
    "budget" (.Values.podDisruptionBudget | default dict)
    "strategyKey" "redis.updateStrategy"
    "strategy" (.Values.redis.updateStrategy | default dict)
    "input" .input) }}
{{ if .derived.hasExporter }}
  {{- include "redis-ha.checks-release.monitor" (dict
      "key" "exporter.serviceMonitor"
      "wanted" (not (empty .Values.exporter.serviceMonitor.enabled))
      "rendered" .derived.exporter.hasServiceMonitor) }}
{{- end }}
{{- if .Values.prometheusRule.alerts }}
  {{- range $part := list "prometheusRule" "exporter" }}
    {{- if not (index $.Values $part).enabled }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "alerts"
          "key" "prometheusRule.alerts"
          "problem" (printf "needs %v.enabled" $part)
          "fix" "Set that to true."
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}
{{ if .derived.hasHaproxy }}
  {{- $proxy := .derived.haproxy }}
  {{- $proxyKeys := list "the health listener" "haproxy.containerPort" "haproxy.readOnly.port" "haproxy.metrics.port" }}
  {{- $proxyPorts := list $proxy.healthPort $proxy.port $proxy.readOnlyPort $proxy.metricsPort }}
  {{- range $moreIndex, $more := .Values.haproxy.additionalPorts | default list }}
    {{- $proxyKeys = concat $proxyKeys (list (printf "haproxy.additionalPorts[%v].containerPort" $moreIndex)) }}
    {{- $proxyPorts = concat $proxyPorts (list ($more.containerPort | toString | atoi)) }}
  {{- end }}
  {{- include "redis-ha.checks-release.distinct" (dict "keys" $proxyKeys "ports" $proxyPorts "input" .input) }}
  {{- include "redis-ha.checks-release.pods" (dict
      "prefix" "haproxy."
      "budget" (.Values.haproxy.podDisruptionBudget | default dict)
      "strategyKey" "haproxy.deploymentStrategy"
      "strategy" (.Values.haproxy.deploymentStrategy | default dict)
      "input" .input) }}
  {{- include "redis-ha.checks-release.monitor" (dict
      "key" "haproxy.metrics.serviceMonitor"
      "wanted" (not (empty (and $proxy.hasMetrics .Values.haproxy.metrics.serviceMonitor.enabled)))
      "rendered" $proxy.hasServiceMonitor) }}
{{- end }}
{{- end }}
