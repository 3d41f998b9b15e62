{{/* Refuses values that contradict each other. */}}
{{- define "redis-ha.checks" }}
  {{- range list "names" "servers" "members" "ports" "options" "backup" "switches" "directives" "users" "images" }}
    {{- include (print "redis-ha.checks." .) $ }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.names" }}
  {{- $names := .derived.names }}
  {{- if or (not (regexMatch "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$" $names.full)) (gt (len $names.full) 45) }}
    {{- fail (printf
        (print "The object names would begin with '%s', which Kubernetes would refuse. Choose a release name, nameOverride "
          "or fullnameOverride that gives at most 45 lower-case letters, digits and dashes.") $names.full) }}
  {{- end }}
  {{- if not (regexMatch "^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$" $names.app) }}
    {{- fail "nameOverride cannot be the value of a label. Use letters, digits, dashes, dots and underscores." }}
  {{- end }}
  {{- if not (regexMatch "^[A-Za-z0-9_.-]+$" .derived.redis.masterGroup) }}
    {{- fail "redis.masterGroupName is not a name that Sentinel accepts. Use letters, digits, dots, dashes and underscores." }}
  {{- end }}
  {{- /* Earlier charts of redisha ignored their alias. Under new names, the members would start with empty volumes. */}}
  {{- if and .Release.IsUpgrade (not .Values.nameOverride) (ne $names.app "redis-ha") }}
    {{- $earlier := print (include "redis-ha.fullname" (dict "Chart" (dict "Name" "redis-ha") "Release" .Release "Values" .Values)) "-server" }}
    {{- $installed := or (lookup "apps/v1" "StatefulSet" $names.namespace $names.server) (lookup "apps/v1" "StatefulSet" $names.namespace $earlier) }}
    {{- if eq (dig "metadata" "labels" "app" "" $installed) "redis-ha" }}
      {{- fail (printf
          (print "The StatefulSet %s exists, and the alias %s gives other names. To keep it and its data, set %[2]s.nameOverride=redis-ha. "
            "For a second Redis, set %[2]s.nameOverride=%[2]s.") $earlier .Chart.Name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.servers" }}
  {{- range $name, $keys := dict "redis" (list "" "redisPassword") "sentinel" (list "sentinel." "sentinel.password") }}
    {{- $server := get $.derived $name }}
    {{- if not $server.ports.dialled }}
      {{- fail (printf "%s.port is 0 and there is no %[1]s.tlsPort, so nothing would listen. Set one of them." $name) }}
    {{- end }}
    {{- if and $server.password (hasKey $server.password "literal") }}
      {{- if not $server.password.literal }}
        {{- fail (printf "%sauth is true, but there is no password. Name a Secret in %[1]sexistingSecret, or set %s." (first $keys) (last $keys)) }}
      {{- else if regexMatch `\p{Cc}` $server.password.literal }}
        {{- fail (print (last $keys) " has a line break or another control character. Use printable characters only.") }}
      {{- end }}
    {{- end }}
    {{- if and $server.ports.hasTls (or $server.authClients $server.tlsReplication) (not $server.hasCustomConfig) (not $.derived.tls.ca) }}
      {{- fail (printf "tls.caCertFile is empty, but %s checks certificates. Name the key of the Secret that holds the CA, such as ca.crt." $name) }}
    {{- end }}
  {{- end }}
  {{- if and .derived.sentinel.tlsReplication (not (and .derived.redis.ports.hasTls .derived.sentinel.ports.hasTls)) }}
    {{- fail "With a port of 0 or sentinel.tlsReplication, Sentinel uses TLS for all its connections. Set both redis.tlsPort and sentinel.tlsPort." }}
  {{- end }}
  {{- if and .derived.hasTls (not .derived.tls.secretName) }}
    {{- fail "tls.secretName is empty, but a TLS port is on. Name a Secret with certificate, key and CA." }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.members" }}
  {{- $replicas := .derived.replicas }}
  {{- $config := .Values.redis.config | default dict }}
  {{- /* A quorum of 2 and one replica are defaults of the redis-ha chart; for a single member they are lowered. */}}
  {{- if gt (int .Values.sentinel.quorum) (max $replicas 2) }}
    {{- fail (printf "sentinel.quorum is more than the %d Sentinels, so no failover could start. Lower it, or set it to null for a majority." $replicas) }}
  {{- end }}
  {{- if and (ge (get $config "min-replicas-to-write" | int) (max $replicas 2)) (not .Values.redis.customConfig) }}
    {{- fail (printf "With this redis.config.min-replicas-to-write, the master would refuse every write. Set it to at most %d." (sub $replicas 1)) }}
  {{- end }}
  {{- if not (kindIs "invalid" $config.dir) }}
    {{- fail "redis.config.dir would move the data away from the volume at /data. Remove it." }}
  {{- end }}
  {{- if not (regexMatch `^\s*(\d{1,4}(\s*[,\s]\s*\d{1,4})*\s*)?$` (.Values.ro_replicas | default "")) }}
    {{- fail `ro_replicas is not a list of member numbers. Write them with commas, such as "1,2".` }}
  {{- end }}
  {{- if and .derived.joins (or (eq $replicas 1) .derived.redis.neverMaster) }}
    {{- fail "join.host needs several members, each of which may become master. Set replicas to 3 and remove ro_replicas." }}
  {{- end }}
{{- end }}

{{/* The containers of a pod share their ports. */}}
{{- define "redis-ha.checks.ports" }}
  {{- $values := .Values }}
  {{- $pods := list (dict
        "redis.port" $values.redis.port "redis.tlsPort" $values.redis.tlsPort
        "sentinel.port" $values.sentinel.port "sentinel.tlsPort" $values.sentinel.tlsPort
        "exporter.port" (and $values.exporter.enabled $values.exporter.port)) }}
  {{- with .derived.haproxy }}
    {{- $ports := dict
        "the health listener" .healthPort
        "haproxy.containerPort" .port
        "haproxy.readOnly.port" .readOnlyPort
        "haproxy.metrics.port" .metricsPort }}
    {{- range $i, $port := $values.haproxy.additionalPorts }}
      {{- $_ := set $ports (printf "haproxy.additionalPorts[%d].containerPort" $i) $port.containerPort }}
    {{- end }}
    {{- $pods = append $pods $ports }}
  {{- end }}
  {{- range $pods }}
    {{- $owners := dict }}
    {{- range $owner, $port := . }}
      {{- with and $port (get $owners (toString $port)) }}
        {{- fail (printf "%s and %s are both port %d of one pod. Give each a port of its own." . $owner $port) }}
      {{- end }}
      {{- $_ := set $owners (toString $port) $owner }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.options" }}
  {{- $derived := .derived }}
  {{- range $key, $on := dict "join.tls" .Values.join.tls "exporter.sslEnabled" ($derived.exporter).ssl }}
    {{- if and $on (not $derived.redis.ports.hasTls) }}
      {{- fail (print $key " is true, but Redis has no TLS port. Set redis.tlsPort and tls.secretName.") }}
    {{- end }}
  {{- end }}
  {{- if and .Values.tls.issuerRef.name (not $derived.hasTls) }}
    {{- fail "tls.issuerRef.name has no effect, because no TLS port is on. Set redis.tlsPort." }}
  {{- end }}
  {{- if and $derived.hasHaproxy (eq (.Values.haproxy.tls.authClients | default "") "yes") (not $derived.haproxy.clientCa) }}
    {{- fail "haproxy.tls.authClients needs TLS in HAProxy and the CA of the members. Set haproxy.tls.enabled, redis.tlsPort and tls.caCertFile." }}
  {{- end }}
  {{- if and ($derived.haproxy).hasTls (not $derived.haproxy.tls.issued) (not (and $derived.haproxy.tls.secretName .Values.haproxy.tls.keyName)) }}
    {{- fail "haproxy.tls.enabled needs certificate and key in one PEM file. Name its Secret in haproxy.tls.secretName and its key in haproxy.tls.keyName." }}
  {{- end }}
  {{- if $derived.restore.sources }}
    {{- if ne ((.Values.redis.config).dbfilename | default "dump.rdb" | toString) "dump.rdb" }}
      {{- fail "redis.config.dbfilename is not dump.rdb, the name under which the dump is restored. Remove it until the data is there." }}
    {{- end }}
    {{- if not $derived.restore.secret }}
      {{- fail "restore.existingSecret is true, but the top-level existingSecret is empty. Name the Secret with the credentials there." }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.backup" }}
  {{- $backup := .Values.backup }}
  {{- if $backup.enabled }}
    {{- if eq (empty $backup.s3.destination) (empty $backup.existingClaim) }}
      {{- fail "backup.enabled needs exactly one place for the backups. Set either backup.s3.destination or backup.existingClaim." }}
    {{- end }}
    {{- if not (regexMatch "^(s3://[^/]|$)" $backup.s3.destination) }}
      {{- fail "backup.s3.destination is not the address of a bucket. Write s3://bucket/folder." }}
    {{- end }}
    {{- if not (regexMatch `^(@[a-z]+( \w+)?|[\w*?,/-]+( +[\w*?,/-]+){4})$` $backup.schedule) }}
      {{- fail `backup.schedule is not a cron schedule. Write five fields, such as "0 3 * * *".` }}
    {{- end }}
  {{- end }}
  {{- if and .Values.prometheusRule.alerts (not (and .Values.prometheusRule.enabled .Values.exporter.enabled)) }}
    {{- fail "prometheusRule.alerts needs prometheusRule.enabled and exporter.enabled. Set both to true." }}
  {{- end }}
{{- end }}

{{/* A password or certificate whose switch nobody has set would leave the release open. */}}
{{- define "redis-ha.checks.switches" }}
  {{- $values := .Values }}
  {{- range $switch, $needing := dict
        "auth" (dict "redisPassword" $values.redisPassword "existingSecret" (and (not $values.restore.existingSecret) $values.existingSecret))
        "sentinel.auth" (dict "sentinel.password" $values.sentinel.password "sentinel.existingSecret" $values.sentinel.existingSecret)
        "backup.enabled" (dict "backup.existingClaim" $values.backup.existingClaim "backup.s3.destination" $values.backup.s3.destination)
        "redis.tlsPort" (dict "tls.secretName" (and (not .derived.hasTls) $values.tls.secretName))
        "haproxy.tls.enabled" (dict "haproxy.tls.secretName" $values.haproxy.tls.secretName) }}
    {{- $given := $.given }}
    {{- $key := $.schema }}
    {{- $written := false }}
    {{- range splitList "." $switch }}
      {{- $written = and $given (hasKey $given .) }}
      {{- $given = and $given (get $given .) }}
      {{- $key = get $key.keys . }}
    {{- end }}
    {{- /* "auth:" without a value is no decision. */}}
    {{- $written = and $written (not (and (kindIs "invalid" $given) (hasKey $key "default"))) }}
    {{- range $path, $value := $needing }}
      {{- if and $value $key.late (not $written) }}
        {{- fail (printf "%s has no effect, because %s is not set. Set %[2]s, or remove %[1]s." $path $switch) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The directives that most often break a release. "redisha check" knows all. */}}
{{- define "redis-ha.checks.directives" }}
  {{- $redis := .derived.redis }}
  {{- if not $redis.hasCustomConfig }}
    {{- $lines := without $redis.configLines (print "port " $redis.ports.plain) | join "\n" }}
    {{- range $pattern, $problem := dict
          `(replicaof|slaveof) \S` "would make every member a replica. Use join.host to start as a copy of another server."
          `(daemonize|cluster-enabled) yes$` "cannot work with Sentinel in a container. Remove it."
          `notify-keyspace-events$` `needs a value. For an empty one, write '""'.`
          `port \d+$` "is not the port that Services and probes use. Set redis.port instead." }}
      {{- with regexFind (print "(?im)^" $pattern) $lines }}
        {{- fail (printf "redis.config.%s %s" (splitList " " . | first) $problem) }}
      {{- end }}
    {{- end }}
    {{- if and (not $redis.hasPassword) (regexMatch `(?im)^requirepass ["']?[^"'\s]` $lines) }}
      {{- fail "redis.config.requirepass would lock out Sentinel, HAProxy and the probes. Set auth and redisPassword or existingSecret instead." }}
    {{- end }}
    {{- if and $redis.hasPassword (regexMatch `(?im)^user default( .*)? nopass( [^>#\n]*)?$` $lines) }}
      {{- fail "auth is true, but redis.config.user lets the user default in without a password. Write >replace-default-auth for nopass." }}
    {{- end }}
  {{- else if and
      $redis.hasPassword
      (not (or .Values.redis.customArgs .Values.redis.customCommand))
      (not (regexMatch `(?im)^\s*(requirepass|user|aclfile|include)\s` $redis.customConfig)) }}
    {{- fail "auth is true, but redis.customConfig sets no password. Add the lines 'requirepass replace-default-auth' and 'masterauth replace-default-auth'." }}
  {{- end }}
  {{- with and
      $redis.hasPassword
      (gt .derived.replicas 1)
      (not (or .Values.sentinel.customArgs .Values.sentinel.customCommand))
      .derived.sentinel.customConfig }}
    {{- if not (regexMatch `(?i)auth-pass|include` .) }}
      {{- fail (printf
          (print "auth is true, but sentinel.customConfig has no password for the master. Add the line 'sentinel auth-pass "
            "%s replace-default-auth'.") $redis.masterGroup) }}
    {{- end }}
  {{- end }}
  {{- if and (.Values.sentinel.config).quorum (not .derived.sentinel.hasCustomConfig) }}
    {{- fail "sentinel.config.quorum is not a directive. Use sentinel.quorum." }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.users" }}
  {{- $acl := .Values.acl }}
  {{- if not (or $acl.users $acl.defaultUser) }}
    {{- fail "acl.defaultUser is false, and there is no other user. Add one to acl.users." }}
  {{- else if and $acl.users (not .Values.auth) }}
    {{- fail "acl.users limits nobody while auth is false. Set auth to true, and name a Secret in existingSecret." }}
  {{- else if and $acl.users (regexMatch `(?im)^\s*(aclfile|include)\s` (or .derived.redis.customConfig (join "\n" .derived.redis.configLines))) }}
    {{- fail "acl.users cannot be combined with aclfile or include. Keep all users in acl.users." }}
  {{- end }}
  {{- $names := list "default" "redisha" "redisha-guard" "redisha-exporter" }}
  {{- range $i, $user := $acl.users }}
    {{- if has $user.name $names }}
      {{- fail (printf "acl.users[%d].name is taken by the release or by another user. Choose another name." $i) }}
    {{- else if not (regexMatch
        (print `(?i)^ *(\(?([-+~&%][^ "'[:cntrl:]]*|on|off|(all|reset)(keys|channels|dbs)|(all|no)commands|clearselectors|(skip-)?sanitize-p`
          `ayload|db=[\d,]+)?\)?( +|$))+$`) $user.rules) }}
      {{- fail (printf "acl.users[%d].rules has a password, a quote, a line break or a word that is no ACL rule. Write rules such as: ~app:* +@all." $i) }}
    {{- end }}
    {{- $names = append $names $user.name }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks.images" }}
  {{- if regexMatch `(^|/)redis:([2-5]\.\d+|6\.0)([.-]|$)` (print .Values.image.repository ":" .Values.image.tag) }}
    {{- fail "image.tag is too old: the scripts need Redis 6.2. Give a newer tag, or remove it for the default." }}
  {{- end }}
  {{- with and .derived.hasHaproxy (not .derived.haproxy.hasCustomConfig) .Values.haproxy.image }}
    {{- if regexMatch `(^|/)haproxy:(1\.\d|2\.[0-5])([.-]|$)` (print .repository ":" .tag) }}
      {{- fail "haproxy.image.tag is too old: haproxy.cfg needs HAProxy 2.6. Give a newer tag, or remove it for the default." }}
    {{- end }}
  {{- end }}
{{- end }}
