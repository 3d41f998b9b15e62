{{/* Sets the files of the two ConfigMaps, the scripts of containers that mount neither, and the checksums of the pods. */}}
{{- define "redis-ha.files" }}
  {{- range $name, $paths := dict
        "files" (concat (list
          "conf/redis.conf"
          "conf/sentinel.conf"
          "conf/settings.sh"
          "scripts/connect.sh"
          "scripts/redisha.sh"
          "scripts/init.sh"
          "scripts/redis_start.sh"
          "scripts/fix-split-brain.sh"
          "scripts/observe.sh"
          "scripts/decide.sh"
          "scripts/act.sh"
          "scripts/step_down.sh"
          "scripts/hand_over.sh"
          "scripts/volume.sh"
          "scripts/upkeep.sh"
          "scripts/trigger-failover-if-master.sh"
          "scripts/join.sh"
          "scripts/replace.sh"
          "scripts/replace_request.sh"
          "scripts/backup.sh"
          "scripts/store.sh"
          "conf/haproxy.cfg"
          "scripts/haproxy_closing.lua"
          "scripts/haproxy_hold.lua"
          "scripts/haproxy_init.sh") (ternary (list
          "conf/secret_settings.sh"
          "scripts/secrets.sh"
          "scripts/passwords.sh"
          "scripts/accounts.sh"
          "scripts/logins.sh"
          "scripts/certificates.sh"
          "scripts/haproxy_secrets.lua") list .release.hasSecrets))
        "healthFiles" (list
          "conf/settings.sh"
          "scripts/connect.sh"
          "scripts/redisha.sh"
          "scripts/redis_liveness.sh"
          "scripts/redis_readiness.sh"
          "scripts/sentinel_liveness.sh"
          "scripts/sentinel_readiness.sh"
          "scripts/sentinel_remember.sh"
          "scripts/sentinel_prestop.sh"
          "scripts/sentinel_start.sh") }}
    {{- $files := dict }}
    {{- range $paths }}
      {{- if or $.release.hasHaproxy (ne . "conf/haproxy.cfg") }}
        {{- $_ := set $files (base .) (include "redis-ha.text" (list $ .)) }}
      {{- end }}
    {{- end }}
    {{- $_ := set $ $name $files }}
  {{- end }}
  {{- $_ := set . "serviceTestScript" (include "redis-ha.text" (list .
          "conf/settings.sh"
          "conf/test_settings.sh"
          "scripts/connect.sh"
          "scripts/service_test.sh")) }}
  {{- $_ = set . "restoreScripts" dict }}
  {{- range .release.restore.sources }}
    {{- $_ = set $.restoreScripts . (include "redis-ha.text" (list (set $ "source" .)
          "conf/restore_settings.sh"
          "scripts/store.sh"
          "scripts/restore.sh")) }}
  {{- end }}

  {{- $members := list }}
  {{- $proxies := list }}
  {{- range list .files .healthFiles }}
    {{- range $name, $text := . }}
      {{- $members = append $members $text }}
      {{- if hasPrefix "haproxy" $name }}
        {{- $proxies = append $proxies $text }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $_ = set . "checksum" (append $members (.release.exporter).script | join "\n" | sha256sum) }}
  {{- $_ = set . "proxyChecksum" (include "redis-ha.checksum" (list . (append $proxies (get .files "settings.sh" | splitList "\n\n" | first)))) }}
{{- end }}

{{/* Files one after the other: scripts as they are, the others from their templates. Takes the context and their paths. */}}
{{- define "redis-ha.text" }}
  {{- range rest . }}
    {{- if hasPrefix "scripts/" . }}
      {{- (first $).Files.Get (print "files/" .) }}
    {{- else }}
      {{- include (print "redis-ha." (base .)) (first $) | trimPrefix "\n" }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Of texts and, for a haproxy.customConfig, passwords. Everybody who may read pods sees it, so each guess of a password is made expensive. */}}
{{- define "redis-ha.checksum" }}
  {{- $release := (first .).release }}
  {{- $sum := last . | join "\n" | sha256sum }}
  {{- with and ($release.haproxy).hasCustomConfig (list ($release.redis.password).literal ($release.sentinel.password).literal | compact) }}
    {{- $sum = prepend . $sum | join "\n" | sha256sum | repeat 40000 | sha256sum }}
  {{- end }}
  {{- $sum }}
{{- end }}
