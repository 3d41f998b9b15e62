{{/*
Runs the checks of values, which are in parts/_checks-*.tpl. It fails with all errors of the first step that has any, and collects the
warnings for the notes. files/facts.json and files/directives.json have what the checks know about Redis and about the keys.
*/}}
{{- define "redisha.check" }}
  {{- $top := first . }}
  {{- $errors := list }}
  {{- $refused := list }}
  {{- $advice := "\n\nTo ignore a check, add its id and a reason to ignoreChecks." }}
  {{- range $stage := rest . }}
    {{- $earlier := $refused }}
    {{- range include "redisha.checks-index" (set $top "checkStage" $stage) | printf "[[]%s]" | fromJsonArray | rest }}
      {{- $finding := dict "id" (index . 0) "isError" (index . 1) "key" (index . 2) "problem" (index . 3) "fix" (index . 4) "isGuess" (index . 6) }}
      {{- $key := include "redisha.shown" (list $top $finding.key) }}
      {{- $text := list (and $key (print $key ":")) (print $finding.problem ".") $finding.fix | compact | join " " }}
      {{- $text = printf "%s [%s]" $text $finding.id }}
      {{- $ignored := get ($top.Values.ignoreChecks | default dict) $finding.id | trim }}
      {{- if has $finding.id $top.facts.binding }}
        {{- $ignored = "" }}
        {{- $advice = "" }}
      {{- end }}
      {{- if or (has $finding.key $earlier) (and $ignored (ne $finding.id "values/unknown-key")) }}
      {{- else if and $finding.isError (not $ignored) (not (hasPrefix "ha/" $finding.id)) }}
        {{- $errors = append $errors $text }}
        {{- $refused = append $refused $finding.key }}
      {{- else }}
        {{- $label := and $finding.isError (not $ignored) | ternary "ERROR: " (ternary "NOTE: " "WARNING: " $finding.isGuess) }}
        {{- $_ := set $top "warnings" (print $label $text | append $top.warnings | uniq) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if $errors }}
    {{- print "\n" (uniq $errors | join "\n") $advice | fail }}
  {{- end }}
{{- end }}

{{/*
Adds the warnings to the annotations of the StatefulSet, since "helm template" and Argo CD show no notes. Its pods do not get them, so
none restarts. What an upgrade keeps is left out, so that the same values give the same text. Kubernetes limits the size of annotations.
*/}}
{{- define "redisha.check.annotate" }}
  {{- $lines := list }}
  {{- range .ignored }}
    {{- $lines = printf "WARNING: this key is unknown and has no effect: %s [values/unknown-key]" . | append $lines }}
  {{- end }}
  {{- $notes := list }}
  {{- range .warnings }}
    {{- if hasPrefix "NOTE:" . }}
      {{- $notes = append $notes . }}
    {{- else if not (hasPrefix "KEPT:" .) }}
      {{- $lines = append $lines . }}
    {{- end }}
  {{- end }}
  {{- /* A step of CI fails on the annotation with the warnings, so notes have their own. */}}
  {{- if $notes }}
    {{- $_ := set .Values.redis "annotations" (set (.Values.redis.annotations | default dict | deepCopy) "redisha.dev/notes" (join "\n" $notes | trunc 5000)) }}
  {{- end }}
  {{- if $lines }}
    {{- $most := 50 }}
    {{- $text := "" }}
    {{- range chunk $most $lines | first }}
      {{- $text = print $text (trunc 1000 .) "\n" }}
    {{- end }}
    {{- if gt (len $lines) $most }}
      {{- $text = printf "%sand %d more\n" $text (sub (len $lines) $most) }}
    {{- end }}
    {{- $text = print $text "To ignore a check, add its id and a reason to ignoreChecks." }}
    {{- $_ := set .Values.redis "annotations" (set (.Values.redis.annotations | default dict | deepCopy) "redisha.dev/warnings" $text) }}
  {{- end }}
{{- end }}

{{/* Sets .facts, and .input, which has the members of redisha's record check.Input. */}}
{{- define "redisha.check.input" }}
  {{- $_ := set . "warnings" list }}
  {{- $_ = set . "facts" (.Files.Get "files/facts.json" | fromJson) }}
  {{- $input := dict "written" list "changed" list "switchedOff" list "emptied" list "masked" list "starred" list "lineNames" "" }}
  {{- $_ = set . "input" $input }}
  {{- /* Each profile of this chart leaves a mark, so that its values do not count as the user's. */}}
  {{- $profiles := .profiles }}
  {{- range $name, $_ := get .given "x-profiles" | default dict }}
    {{- $profiles = printf "profiles/%s.yaml" $name | $.Files.Get | fromYaml | append $profiles }}
  {{- end }}
  {{- /* .schema shares its defaults with .Values by now. What the maker of this chart has written counts as the user's. */}}
  {{- $defaults := dict }}
  {{- include "redisha.check.defaults" (set (.Files.Get "files/keys.json" | fromJson) "default" $defaults) }}
  {{- range $name, $section := .facts.standard }}
    {{- $_ := set $defaults $name $section }}
  {{- end }}
  {{- include "redisha.check.written" (dict "top" . "path" "" "typed" (omit .Values "x-profiles") "given" .given
        "defaults" $defaults "profiles" $profiles) }}
  {{- include "redisha.check.masked" (dict "top" . "path" "" "value" (omit .Values "global")) }}
  {{- range $path := .facts.protective }}
    {{- $names := splitList "." $path }}
    {{- $map := $.given }}
    {{- $key := $.schema }}
    {{- range initial $names }}
      {{- $map = get ($map | default dict) . }}
      {{- $key = get $key.keys . }}
    {{- end }}
    {{- $key = last $names | get $key.keys }}
    {{- /* Helm removes a key of values.yaml that the user sets to null. */}}
    {{- if and (kindIs "map" $map) (last $names | index $map | include "redisha.values.empty")
          (or (last $names | hasKey $map) (and $key.default (not $key.late)))
          (not (include "redisha.valueAt" (list $.Values $path) | fromJsonArray | first)) }}
      {{- $_ := set $input "emptied" (append $input.emptied $path) }}
    {{- end }}
  {{- end }}
  {{- range $part, $_ := .facts.parts }}
    {{- if has $part $input.changed }}
      {{- $value := $.Values }}
      {{- range splitList "." $part }}
        {{- $value = get $value . }}
      {{- end }}
      {{- if deepEqual $value.enabled false }}
        {{- $_ := set $input "switchedOff" (append $input.switchedOff $part) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- range $name, $login := dict
        "redis" (dict "prefix" "" "key" "redisPassword" "mark" "replace-default-auth" "required" .Values.auth
          "inSecret" (not (empty .Values.existingSecret)) "literal" (.Values.redisPassword | default ""))
        "sentinel" (dict "prefix" "sentinel." "key" "sentinel.password" "mark" "replace-default-sentinel-auth" "required" .Values.sentinel.auth
          "inSecret" (not (empty .Values.sentinel.existingSecret)) "literal" (.Values.sentinel.password | default "")) }}
    {{- $server := dict "name" $name "login" $login }}
    {{- include "redisha.check.server" (dict "server" $server "own" (get $.Values $name) "written" $input.written) }}
    {{- $_ := set $input $name $server }}
    {{- $_ = set $input "lineNames" (trim $server.names | print $input.lineNames) }}
  {{- end }}
  {{- $_ = set $input "servers" (list $input.redis $input.sentinel) }}
  {{- if $input.lineNames }}
    {{- $_ = set .facts "directives" (.Files.Get "files/directives.json" | fromJson).directives }}
  {{- end }}
{{- end }}

{{/* Adds the texts and keys in .value that have the stars of "redisha values" to .input.masked or .input.starred. */}}
{{- define "redisha.check.masked" }}
  {{- if or (kindIs "invalid" .value) (not (toJson .value | print .path | contains "********")) }}
  {{- else if not (or (kindIs "map" .value) (kindIs "slice" .value)) }}
    {{- $path := trimPrefix "." .path }}
    {{- if print $path " " .value | regexMatch .top.facts.maskedPassword }}
      {{- $_ := set .top.input "masked" (append .top.input.masked $path) }}
    {{- else if print $path "\n" .value | regexMatch .top.facts.mask }}
      {{- $_ := set .top.input "starred" (append .top.input.starred $path) }}
    {{- end }}
  {{- else }}
    {{- range $name, $value := .value }}
      {{- $path := kindIs "map" $.value | ternary (toString $name | replace "." `\.` | print $.path ".") $.path }}
      {{- if not (toString $name | hasPrefix "x-") }}
        {{- include "redisha.check.masked" (dict "top" $.top "path" $path "value" $value) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Completes the default of a map in keys.json with those of its keys. */}}
{{- define "redisha.check.defaults" }}
  {{- range $name, $key := .keys }}
    {{- if hasKey $key "default" }}
      {{- $_ := set $.default $name $key.default }}
      {{- if and $key.keys (kindIs "map" $key.default) }}
        {{- include "redisha.check.defaults" $key }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/*
Adds the keys of one map to .input.written and .input.changed. Helm has merged the user's values with the defaults, so a value counts as
written if it is another one. Switches are not in values.yaml, and count if they are there at all; null counts if it can remove them.
*/}}
{{- define "redisha.check.written" }}
  {{- $input := .top.input }}
  {{- $switches := get .top.facts.switches .path | default dict }}
  {{- $names := keys .typed }}
  {{- range $name, $_ := $switches }}
    {{- if not (hasKey $.typed $name) }}
      {{- $names = append $names $name }}
    {{- end }}
  {{- end }}
  {{- range $name := sortAlpha $names }}
    {{- $given := index $.given $name }}
    {{- $default := index $.defaults $name }}
    {{- if or (hasKey $switches $name) (not (deepEqual $given $default)) (hasKey $.top.facts.switches (print $.path $name ".")) }}
      {{- $path := replace "." `\.` $name | print $.path }}
      {{- $value := index $.typed $name }}
      {{- $before := list (len $input.written) (len $input.changed) }}
      {{- $inProfiles := list }}
      {{- range $.profiles }}
        {{- if and (kindIs "map" .) (hasKey . $name) }}
          {{- $inProfiles = index . $name | append $inProfiles }}
        {{- end }}
      {{- end }}
      {{- $written := false }}
      {{- $changed := false }}
      {{- if and $value (kindIs "map" $value) }}
        {{- include "redisha.check.written" (dict "top" $.top "path" (print $path ".") "typed" $value "profiles" $inProfiles
              "given" (kindIs "map" $given | ternary $given dict) "defaults" (kindIs "map" $default | ternary $default dict)) }}
        {{- $written = gt (len $input.written) (first $before) }}
        {{- $changed = gt (len $input.changed) (last $before) }}
      {{- else if not (has $given $inProfiles) }}
        {{- $written = ne (toJson $value) (toJson $default) }}
        {{- $changed = and $written $value }}
        {{- if and (hasKey $switches $name) (hasKey $.given $name) }}
          {{- $written = or $written (get $switches $name) (not (kindIs "invalid" $given)) }}
        {{- end }}
      {{- end }}
      {{- if $written }}
        {{- $_ := set $input "written" (append $input.written $path) }}
      {{- end }}
      {{- if $changed }}
        {{- $_ := set $input "changed" (append $input.changed $path) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Completes .server with the members of redisha's record check.ServerFile. */}}
{{- define "redisha.check.server" }}
  {{- $server := .server }}
  {{- $file := .own.customConfig | default "" }}
  {{- $found := list }}
  {{- $broken := list }}
  {{- range $name, $value := .own.config }}
    {{- $key := replace "." `\.` $name | print $server.name ".config." }}
    {{- if has $key $.written }}
      {{- range kindIs "slice" $value | ternary $value (list $value) | toStrings }}
        {{- if regexMatch `[\x00-\x08\x0a-\x1f]` (print $name .) }}
          {{- $broken = append $broken $key }}
        {{- else if not $file }}
          {{- $found = append $found (dict "key" $key "label" "" "directive" (lower $name) "whole" (print $name " " .) "certain" true) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $conditional := regexMatch `\{\{-?\s*(if|with|range|/\*)` $file }}
  {{- range $index, $text := splitList "\n" $file }}
    {{- if and (trim $text) (not (trim $text | hasPrefix "#")) }}
      {{- $found = append $found (dict "key" (print $server.name ".customConfig") "label" (printf "its line %d " (add1 $index))
            "whole" (trim $text) "certain" (not (or $conditional (contains "{{" $text)))) }}
    {{- end }}
  {{- end }}
  {{- $names := "\n" }}
  {{- $users := list }}
  {{- range $found }}
    {{- include "redisha.check.line" . }}
    {{- $names = print $names .name "\n" }}
    {{- if eq .name "user" }}
      {{- $users = append $users .first }}
    {{- end }}
  {{- end }}
  {{- $more := or .own.customArgs .own.customCommand (contains "\ninclude\n" $names) (contains "{{" $names) }}
  {{- range $name, $value := dict "custom" (ne $file "") "lines" $found "broken" $broken "names" $names "users" $users "complete" (not $more) }}
    {{- $_ := set $server $name $value }}
  {{- end }}
{{- end }}

{{/* Splits .whole into words as Redis does, and adds the members of redisha's record check.Line. */}}
{{- define "redisha.check.line" }}
  {{- $quoted := `"(?:\\.|[^"\\])*"|'(?:\\'|[^'\\]|\\+[^'\\])*'` }}
  {{- $words := list }}
  {{- range regexFindAll (print `(?:` $quoted `|["'].*|[^ \t\r"'])+`) .whole -1 }}
    {{- $words = append $words (regexReplaceAll `"((?:\\.|[^"\\])*)"|'([^']*)'` . "${1}${2}" | replace `\"` `"` | replace `\\` `\`) }}
  {{- end }}
  {{- $name := first $words | lower }}
  {{- $words = rest $words }}
  {{- if and (eq $name "sentinel") $words }}
    {{- $name = print "sentinel " (first $words | lower) }}
    {{- $words = rest $words }}
  {{- end }}
  {{- if regexMatch `^(slaveof|min-slaves-(to-write|max-lag)|repl-ping-slave-period|slave-[a-z-]+)$` $name }}
    {{- $name = replace "slave" "replica" $name }}
  {{- end }}
  {{- $first := first $words | default "" }}
  {{- range $member, $value := dict
        "directive" (.directive | default $name) "name" (replace "sentinel " "" $name) "text" .whole "at" "" "nameAt" "" "valueAt" ""
        "arguments" ($words | default list) "first" $first "value" (last $words | default "") "innerWords" (regexFindAll `\S+` $first -1)
        "balanced" (regexMatch (print `^(?:[^"']|(?:` $quoted `)(?:\s|$))*$`) .whole) }}
    {{- $_ := set $ $member $value }}
  {{- end }}
{{- end }}

{{/* Takes a word, a list of known words and a number of mistakes. Prints the first known word with the fewest, unless all have more. */}}
{{- define "redisha.closest" }}
  {{- $allowed := index . 2 }}
  {{- $best := "" }}
  {{- /* One search leaves the few words in which no more letters than that are foreign to the typed one. */}}
  {{- $letters := first . | lower | replace "-" "" | replace "\n" "" | regexQuoteMeta | printf "[%s_-]*" }}
  {{- $near := printf "(?im)^%s(.%s){0,%d}$" $letters $letters (int $allowed) }}
  {{- range $known := regexFindAll $near (index . 1 | join "\n") -1 }}
    {{- $mistakes := include "redisha.distance" (list (first $) $known $allowed) | atoi }}
    {{- if le $mistakes $allowed }}
      {{- $best = $known }}
      {{- $allowed = sub $mistakes 1 }}
    {{- end }}
  {{- end }}
  {{- $best }}
{{- end }}

{{/* Takes a map and a path with dots. Prints a JSON list whose only item is the value there, or null. */}}
{{- define "redisha.valueAt" }}
  {{- $value := first . }}
  {{- range last . | splitList "." }}
    {{- $value = index (kindIs "map" $value | ternary $value dict) . }}
  {{- end }}
  {{- list $value | toJson }}
{{- end }}

{{/* Takes the context and the path of a key. Prints it without a password that a slip has joined to it. */}}
{{- define "redisha.shown" }}
  {{- $top := first . }}
  {{- if not $top.facts }}
    {{- $_ := set $top "facts" ($top.Files.Get "files/facts.json" | fromJson) }}
  {{- end }}
  {{- regexReplaceAll $top.facts.afterName (last .) "${1}..." }}
{{- end }}
