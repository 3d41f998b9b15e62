{{/* Values that have no effect because of another one. For passwords, TLS, persistence and restores that is an error, unless the user
     has written the other value too: then it is a decision, and a warning. */}}

{{- define "redis-ha.checks-effect.needs" }}
  {{- range $key := .keys }}
    {{- if and (not $.isOn) (has $key $.input.changed) }}
      {{- $flag := regexMatch (printf "^(?:.*(auth|enabled))$") $.other }}
      {{- include "redis-ha.checks-lib.finding" (dict
          "id" "no-effect"
          "isError" (and
            (regexMatch (printf "^(?:%v)$" $.facts.vital) (regexReplaceAll $.facts.notVital $key ""))
            (not (has $.other $.input.written)))
          "key" $key
          "problem" (printf "has no effect, because %v%v" $.other (ternary " is false" " is not set" $flag))
          "fix" (printf "Set %v%v, or remove this key." $.other (ternary " to true" "" $flag))
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-effect.overridden" }}
  {{- if and .isOn (has .key .input.changed) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "overridden"
        "key" .key
        "problem" (printf "has no effect, because %v is used instead" .by)
        "fix" "Remove one of the two."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-effect.ofOtherCharts" }}
  {{- if and (has .key .input.changed) (not (has .ours .input.written)) }}
    {{- include "redis-ha.checks-lib.finding" (dict
        "id" "global-value"
        "isError" .isError
        "key" .key
        "problem" "has no effect on this release"
        "fix" (printf "Set %v as well." .ours)
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-effect" }}
{{- $s3 := .Values.restore.s3 }}
{{- $claims := not (empty .Values.persistentVolume.enabled) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "auth"
    "isOn" (not (empty .Values.auth))
    "keys" (list "redisPassword")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "auth"
    "isOn" (not (empty (or .Values.auth .Values.restore.existingSecret)))
    "keys" (list "existingSecret")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "sentinel.auth"
    "isOn" (not (empty .Values.sentinel.auth))
    "keys" (list "sentinel.password" "sentinel.existingSecret")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "redis.tlsPort"
    "isOn" (not (empty .Values.redis.tlsPort))
    "keys" (list "redis.tlsReplication")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "sentinel.tlsPort"
    "isOn" (not (empty .Values.sentinel.tlsPort))
    "keys" (list "sentinel.tlsReplication")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "redis.tlsPort"
    "isOn" (not (empty (or .Values.redis.tlsPort .Values.sentinel.tlsPort)))
    "keys" (list "tls.secretName")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "haproxy.tls.enabled"
    "isOn" (not (empty .Values.haproxy.tls.enabled))
    "keys" (list "haproxy.tls.secretName")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "haproxy.enabled"
    "isOn" (not (empty .Values.haproxy.enabled))
    "keys" (list "haproxy.tls.enabled")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "persistentVolume.enabled"
    "isOn" $claims
    "keys" (list "persistentVolume.size" "persistentVolume.storageClass")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "restore.s3.source"
    "isOn" (not (empty $s3.source))
    "keys" (list "restore.s3.access_key" "restore.s3.secret_key" "restore.s3.endpoint" "restore.s3.existingSecret")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "restore.ssh.source"
    "isOn" (not (empty .Values.restore.ssh.source))
    "keys" (list "restore.ssh.key" "restore.ssh.knownHosts")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "backup.enabled"
    "isOn" (not (empty .Values.backup.enabled))
    "keys" (list "backup.existingClaim" "backup.s3.destination" "backup.schedule")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "backup.s3.destination"
    "isOn" (not (empty .Values.backup.s3.destination))
    "keys" (list "backup.s3.existingSecret" "backup.s3.endpoint")
    "input" .input
    "facts" .facts) }}
{{- include "redis-ha.checks-effect.needs" (dict
    "other" "join.host"
    "isOn" (not (empty .Values.join.host))
    "keys" (list "join.port")
    "input" .input
    "facts" .facts) }}
{{- if and (has "haproxy.service.nodePort" .input.changed) (ne (.Values.haproxy.service.type | default "") "NodePort") }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "no-effect"
      "key" "haproxy.service.nodePort"
      "problem" "has no effect, because the Service is of another type"
      "fix" "Set haproxy.service.type to NodePort, or remove this key."
      "at" "") }}
{{- end }}
{{- include "redis-ha.checks-effect.overridden" (dict
    "key" "redisPassword"
    "by" "existingSecret"
    "isOn" (not (empty (and .Values.auth .Values.existingSecret)))
    "input" .input) }}
{{- include "redis-ha.checks-effect.overridden" (dict
    "key" "sentinel.password"
    "by" "sentinel.existingSecret"
    "isOn" (not (empty (and .Values.sentinel.auth .Values.sentinel.existingSecret)))
    "input" .input) }}
{{- include "redis-ha.checks-effect.overridden" (dict
    "key" "restore.s3.secret_key"
    "by" "restore.s3.existingSecret"
    "isOn" (not (empty $s3.existingSecret))
    "input" .input) }}
{{- include "redis-ha.checks-effect.overridden" (dict
    "key" "haproxy.extraConfig"
    "by" "haproxy.customConfig"
    "isOn" (not (empty .Values.haproxy.customConfig))
    "input" .input) }}
{{- include "redis-ha.checks-effect.ofOtherCharts" (dict "key" "global.redis.password" "ours" "auth" "isError" (not .Values.auth) "input" .input) }}
{{- include "redis-ha.checks-effect.ofOtherCharts" (dict "key" "global.imageRegistry" "ours" "imageRegistry" "isError" false "input" .input) }}
{{- if $claims }}
  {{- include "redis-ha.checks-effect.ofOtherCharts" (dict
      "key" "global.storageClass"
      "ours" "persistentVolume.storageClass"
      "isError" (not .Values.persistentVolume.storageClass)
      "input" .input) }}
  {{- include "redis-ha.checks-effect.ofOtherCharts" (dict
      "key" "global.defaultStorageClass"
      "ours" "persistentVolume.storageClass"
      "isError" (not .Values.persistentVolume.storageClass)
      "input" .input) }}
  {{- /* An empty map does not count, since Helm cannot see it. */}}
  {{- $wantsClaims := regexMatch (printf "^(?:(?s)(.* )?persistentVolume\\..*)$") (join " " .input.written) }}
  {{- range $key := list "hostPath.path" "emptyDir" }}
    {{- if has $key $.input.changed }}
      {{- include "redis-ha.checks-lib.finding" (dict
          "id" "no-effect"
          "isError" (not $wantsClaims)
          "key" $key
          "problem" "has no effect, because the data is on a PersistentVolumeClaim"
          "fix" "Set persistentVolume.enabled to false, or remove this key."
          "at" "") }}
    {{- end }}
  {{- end }}
{{- end }}
{{/* A part such as the exporter has settings, and nobody has switched it on or off. */}}
{{- range $part := .input.switchedOff }}
  {{- $first := "" }}
  {{- range $key := index $.facts.parts $part | default list }}
    {{- $first = ternary $key $first (and (eq $first "") (has $key $.input.changed)) }}
  {{- end }}
  {{- include "redis-ha.checks-effect.needs" (dict
      "other" (printf "%v.enabled" $part)
      "isOn" (has (printf "%v.enabled" $part) $.input.written)
      "keys" (list $first)
      "input" $.input
      "facts" $.facts) }}
{{- end }}
{{- end }}
