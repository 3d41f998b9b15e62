{{/* Sets the files of the two ConfigMaps (.mainFiles, .healthFiles), the scripts of containers that mount neither, and the checksums of the pods. */}}
{{- define "redis-ha.files" }}
  {{- range $name, $paths := dict
        "mainFiles" (concat (list
          "conf/redis.conf"
          "conf/sentinel.conf"
          "conf/settings.sh"
          "scripts/lib/connect.sh"
          "scripts/lib/members.sh"
          "scripts/lib/redisha.sh"
          "scripts/lib/server_config.sh"
          "scripts/lib/own_copy.sh"
          "scripts/hooks/ground.sh"
          "scripts/secrets/access.sh"
          "scripts/secrets/access.awk"
          "scripts/hooks/init.sh"
          "scripts/hooks/redis_start.sh"
          "scripts/guard/fix-split-brain.sh"
          "scripts/guard/observe.sh"
          "scripts/guard/sentinel_reply.awk"
          "scripts/guard/redis_reply.awk"
          "scripts/decide/observation.awk"
          "scripts/decide/copies.awk"
          "scripts/decide/start.awk"
          "scripts/decide/repair.awk"
          "scripts/decide/election.awk"
          "scripts/decide/stop.awk"
          "scripts/guard/rounds.sh"
          "scripts/guard/start.sh"
          "scripts/guard/act.sh"
          "scripts/guard/step_down.sh"
          "scripts/guard/hand_over.sh"
          "scripts/guard/volume.sh"
          "scripts/guard/data_files.sh"
          "scripts/guard/upkeep.sh"
          "scripts/hooks/trigger-failover-if-master.sh"
          "scripts/guard/join.sh"
          "scripts/backup/replace.sh"
          "scripts/backup/replace_request.sh"
          "scripts/backup/backup.sh"
          "scripts/backup/store.sh"
          "conf/haproxy.cfg"
          "scripts/haproxy/haproxy_closing.lua"
          "scripts/haproxy/haproxy_hold.lua"
          "scripts/haproxy/haproxy_routing.lua"
          "scripts/haproxy/haproxy_init.sh") (ternary (list
          "conf/secret_settings.sh"
          "scripts/secrets/secrets.sh"
          "scripts/secrets/passwords.sh"
          "scripts/secrets/accounts.sh"
          "scripts/secrets/logins.sh"
          "scripts/secrets/certificates.sh"
          "scripts/haproxy/haproxy_secrets.lua") list .derived.hasSecrets))
        "healthFiles" (list
          "conf/settings.sh"
          "scripts/lib/connect.sh"
          "scripts/lib/members.sh"
          "scripts/lib/redisha.sh"
          "scripts/lib/server_config.sh"
          "scripts/hooks/redis_liveness.sh"
          "scripts/hooks/redis_readiness.sh"
          "scripts/hooks/sentinel_liveness.sh"
          "scripts/hooks/sentinel_readiness.sh"
          "scripts/hooks/sentinel_remember.sh"
          "scripts/hooks/sentinel_prestop.sh"
          "scripts/hooks/sentinel_start.sh") }}
    {{- $files := dict }}
    {{- range $paths }}
      {{- if or $.derived.hasHaproxy (ne . "conf/haproxy.cfg") }}
        {{- $text := include "redis-ha.text" (list $ .) }}
        {{- /* A ConfigMap has little room, so scripts lose their comments and half of their indentation. */}}
        {{- if hasPrefix "scripts/" . }}
          {{- /* A pattern that begins with a fixed character is found much faster. */}}
          {{- $text = regexReplaceAllLiteral "(?m)\n *(?:#|(?:#|--) .*)$" (print "\n" $text) "" }}
          {{- $text = print (trimAll "\n" $text) "\n" | replace "    " "  " }}
        {{- end }}
        {{- $_ := set $files (base .) $text }}
      {{- end }}
    {{- end }}
    {{- $_ := set $ $name $files }}
  {{- end }}
  {{- $_ := set . "serviceTestScript" (include "redis-ha.text" (list .
          "conf/settings.sh"
          "conf/test_settings.sh"
          "scripts/lib/connect.sh"
          "scripts/hooks/service_test.sh")) }}
  {{- $_ = set . "restoreScripts" dict }}
  {{- range .derived.restore.sources }}
    {{- $_ = set $.restoreScripts . (include "redis-ha.text" (list (set $ "source" .)
          "conf/restore_settings.sh"
          "scripts/backup/store.sh"
          "scripts/backup/restore.sh")) }}
  {{- end }}

  {{- $members := list }}
  {{- $proxies := list }}
  {{- range list .mainFiles .healthFiles }}
    {{- range $name, $text := . }}
      {{- $members = append $members $text }}
      {{- if hasPrefix "haproxy" $name }}
        {{- $proxies = append $proxies $text }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $_ = set . "checksum" (append $members (.derived.exporter).script | join "\n" | sha256sum) }}
  {{- $_ = set . "proxyChecksum" (include "redis-ha.checksum" (list . (append $proxies (get .mainFiles "settings.sh" | splitList "\n\n" | first)))) }}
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
  {{- $derived := (first .).derived }}
  {{- $sum := last . | join "\n" | sha256sum }}
  {{- with and ($derived.haproxy).hasCustomConfig (list ($derived.redis.password).literal ($derived.sentinel.password).literal | compact) }}
    {{- $sum = prepend . $sum | join "\n" | sha256sum | repeat 40000 | sha256sum }}
  {{- end }}
  {{- $sum }}
{{- end }}
