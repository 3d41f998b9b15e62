{{/* Sets the files of the two ConfigMaps (.mainFiles, .healthFiles), the scripts of containers that mount neither, and the checksums of the pods. */}}
{{- define "redisha.files" }}
  {{- $_ := set . "liveList" (list @LIVE_LIST@ | join ",") }}
  {{- range $name, $paths := dict
        "mainFiles" (concat (list @MAIN@) (ternary (list @SECRETS@) list .derived.hasSecrets) (ternary (list @LIVE@) list (not (empty .Values.liveSettings))))
        "healthFiles" (list @HEALTH@) }}
    {{- $files := dict }}
    {{- range $paths }}
      {{- $isNeeded := or $.derived.hasHaproxy (ne . "conf/haproxy.cfg") }}
      {{- /* The Lua of released versions is only for a haproxy.customConfig that names it. */}}
      {{- if hasPrefix "scripts/haproxy/released/" . }}
        {{- $isNeeded = and $.derived.hasHaproxy (contains (base . | trimPrefix "haproxy_") (($.derived.haproxy).customConfig | default "")) }}
      {{- end }}
      {{- if $isNeeded }}
        {{- $text := include "redisha.text" (list $ .) }}
        {{- /* A ConfigMap has little room, so scripts lose their comments, their empty lines and their indentation. */}}
        {{- if hasPrefix "scripts/" . }}
          {{- /* A pattern that begins with a fixed character is found much faster. */}}
          {{- $text = regexReplaceAllLiteral "(?m)\n(?: *(?:#|(?:#|--) .*))?$" (print "\n" $text) "" }}
          {{- $text = print (regexReplaceAllLiteral "\n +" $text "\n" | trimAll "\n") "\n" }}
        {{- end }}
        {{- $_ := set $files (base .) $text }}
      {{- end }}
    {{- end }}
    {{- $_ := set $ $name $files }}
  {{- end }}
  {{- $_ = set . "serviceTestScript" (include "redisha.text" (list . @TEST@)) }}
  {{- $_ = set . "restoreScripts" dict }}
  {{- range .derived.restore.sources }}
    {{- $_ = set $.restoreScripts . (include "redisha.text" (list (set $ "source" .) @RESTORE@)) }}
  {{- end }}

  {{- /* The lines that reach a running server, and so restart no pod. */}}
  {{- $live := dict
        "redis.conf" (print @LIVE_REDIS@)
        "sentinel.conf" (print @LIVE_SENTINEL@ | replace "GROUP" (regexQuoteMeta .derived.redis.masterGroup)) }}
  {{- $members := list }}
  {{- $proxies := list }}
  {{- range list .mainFiles .healthFiles }}
    {{- range $name, $text := . }}
      {{- if hasPrefix "haproxy" $name }}
        {{- $proxies = append $proxies $text }}
      {{- else if and $.Values.liveSettings (hasKey $live $name) }}
        {{- $members = append $members (regexReplaceAllLiteral (get $live $name) (print "\n" $text) "") }}
      {{- else }}
        {{- $members = append $members $text }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $_ = set . "checksum" (append $members (.derived.exporter).script | join "\n" | sha256sum) }}
  {{- $_ = set . "proxyChecksum" (include "redisha.checksum" (list . (append $proxies (get .mainFiles "settings.sh" | splitList "\n\n" | first)))) }}
{{- end }}

{{/* Files one after the other: scripts as they are, the others from their templates. Takes the context and their paths. */}}
{{- define "redisha.text" }}
  {{- range rest . }}
    {{- if hasPrefix "scripts/" . }}
      {{- (first $).Files.Get (print "files/" .) }}
    {{- else }}
      {{- include (print "redisha." (base .)) (first $) | trimPrefix "\n" }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Of texts and, for a haproxy.customConfig, passwords. Everybody who may read pods sees it, so each guess of a password is made expensive. */}}
{{- define "redisha.checksum" }}
  {{- $derived := (first .).derived }}
  {{- $sum := last . | join "\n" | sha256sum }}
  {{- with and ($derived.haproxy).hasCustomConfig (list ($derived.redis.password).literal ($derived.sentinel.password).literal | compact) }}
    {{- $sum = prepend . $sum | join "\n" | sha256sum | repeat @REPEATS@ | sha256sum }}
  {{- end }}
  {{- $sum }}
{{- end }}
