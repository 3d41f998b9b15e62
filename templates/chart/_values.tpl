{{/*
Replaces .Values with a copy in which each value has the type of its key: Helm reads every number as a float, and users write
"true" for true. .own keeps the original, .given has the short keys and profiles under it, and _typos.tpl judges unknown keys. files/keys.json has the
profiles, in "ownProfile" what those of this chart give where a short key may win, and in "frozen" each frozen path with the argument of
--freeze and its value. It says of each key:

  types        its types in the schema; the table "kinds" says what Helm usually reads them as
  keys         the keys below it; "any" stands for all other keys, "items" for the items of a list
  default      its value in this chart; for a map, without what its keys have
  required     null cannot remove it
  late         its default is not in values.yaml, because Helm would merge it with what the user gives
  completed    it is null by default, and has the defaults of its keys once it is given
  yesNo        true and false are written as yes and no
*/}}
{{- define "redisha.values" }}
  {{- $_ := set . "schema" (.Files.Get "files/keys.json" | fromJson) }}
  {{- $_ = set . "ignored" list }}
  {{- $_ = set . "refused" list }}
  {{- $_ = set . "own" .Values }}
  {{- $_ = set . "given" (toJson .Values | fromJson) }}
  {{- /* --reuse-values puts the values.yaml of the installed chart in the place of ours. Earlier charts had few keys in it. */}}
  {{- $reused := not (or (hasKey .Values "enableServiceLinks") (hasKey .Values "authOverlapSeconds")) }}
  {{- $chosen := list }}
  {{- $part := "values" }}
  {{- range $name := kindIs "slice" .own.profile | ternary .own.profile (list .own.profile) | toStrings | uniq }}
    {{- with get $.schema.profiles $name }}
      {{- $chosen = append $chosen $name }}
      {{- $part = .standsForDefaults | ternary "besideDefaults" $part }}
    {{- end }}
  {{- end }}
  {{- if has "argo-cd" $chosen }}
    {{- $chosen = append (without $chosen "argo-cd") "argo-cd" }}
  {{- end }}
  {{- $_ = set . "profiles" list }}
  {{- include "redisha.short" . }}
  {{- range reverse $chosen }}
    {{- $profile := get (get $.schema.profiles .) $part }}
    {{- $_ = set $ "profiles" (append $.profiles $profile) }}
    {{- include "redisha.values.under" (dict "value" $.given "below" (toJson $profile | fromJson) "key" $.schema "all" $reused) }}
  {{- end }}
  {{- $_ = set . "profiles" (append .profiles .schema.ownProfile) }}
  {{- include "redisha.values.under" (dict "value" .given "below" (toJson .schema.ownProfile | fromJson) "key" .schema "all" $reused) }}
  {{- $_ = set . "Values" (toJson .given | fromJson) }}
  {{- include "redisha.values.map" (dict "top" . "value" .Values "key" .schema "path" "" "fill" $reused) }}
  {{- range $path, $frozen := .schema.frozen }}
    {{- $value := $.Values }}
    {{- range splitList "." $path }}
      {{- $value = index ($value | default dict) . }}
    {{- end }}
    {{- if include "redisha.values.differ" (list $value (last $frozen)) }}
      {{- $fix := print "Leave it out, or generate the chart again without --freeze " (first $frozen) "." }}
      {{- $_ = set $ "refused" (printf "%s is frozen in this chart at %s. %s" $path (last $frozen | toJson) $fix | append $.refused) }}
    {{- end }}
  {{- end }}
  {{- with .refused }}
    {{- $text := join "\n" . }}
    {{- if contains ": unknown key" $text }}
      {{- $text = print $text "\n\nIf a parent chart reads such a key, add values/unknown-key and a reason to ignoreChecks." }}
    {{- end }}
    {{- print "the values cannot be installed.\n\n" $text | fail }}
  {{- end }}
{{- end }}

{{/* Gives the map .value what it lacks of .below. A key of values.yaml that it lacks was removed with null, and comes back only with .all. */}}
{{- define "redisha.values.under" }}
  {{- range $name, $below := .below }}
    {{- $key := get ($.key.keys | default dict) $name | default dict }}
    {{- $value := index $.value $name }}
    {{- if and (kindIs "map" $value) (kindIs "map" $below) }}
      {{- include "redisha.values.under" (dict "value" $value "below" $below "key" $key "all" $.all) }}
    {{- else if and (not (hasKey $.value $name)) (or $.all $key.late (not (hasKey $key "default"))) }}
      {{- $_ := set $.value $name $below }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Corrects the entries of the map .value. With .fill, each missing key gets its default. */}}
{{- define "redisha.values.map" }}
  {{- $map := .value }}
  {{- range $name, $key := .key.keys }}
    {{- $value := index $map $name }}
    {{- $kind := index $.top.schema.kinds $key.types }}
    {{- $usual := kindIs $kind $value }}
    {{- if and $usual (eq $kind "float64") }}
      {{- $_ := set $map $name (int $value) }}
    {{- else if or $key.keys (and $value (or $key.any $key.items)) (not $usual) }}
      {{- $fill := or $key.completed (and $.fill (not $key.late)) }}
      {{- if kindIs "invalid" $value }}
        {{- $hasDefault := hasKey $key "default" }}
        {{- if and $hasDefault (or $key.required (and (or $key.late $.fill) (not (hasKey $map $name)))) }}
          {{- $value = $key.default }}
          {{- $fill = true }}
        {{- else if and $hasDefault (eq $key.types "boolean") }}
          {{- $value = false }}
        {{- else if or $key.required (and $hasDefault (or $key.late $.fill)) }}
          {{- $_ := unset $map $name }}
        {{- end }}
      {{- end }}
      {{- if not (kindIs "invalid" $value) }}
        {{- $entry := dict "top" $.top "value" $value "key" $key "path" (print $.path $name ".") "fill" $fill }}
        {{- include "redisha.values.one" $entry }}
        {{- $_ := set $map $name $entry.value }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $named := .key.keys | default dict }}
  {{- range $name, $value := $map }}
    {{- if hasKey $named $name }}
    {{- else if not (hasKey $.key "any") }}
      {{- include "redisha.values.unknown" (dict "top" $.top "key" $.key "path" $.path "name" $name "value" $value) }}
    {{- else if not $.key.any }}
    {{- else if kindIs "invalid" $value }}
      {{- $_ := unset $map $name }}
    {{- else }}
      {{- $entry := dict "top" $.top "value" $value "key" $.key.any "path" (print $.path $name ".") }}
      {{- include "redisha.values.one" $entry }}
      {{- $_ := set $map $name $entry.value }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Sets .value to the same in the type of .key. values.schema.json has refused what does not fit at all. */}}
{{- define "redisha.values.one" }}
  {{- $value := .value }}
  {{- $kind := kindOf $value }}
  {{- $types := .key.types }}
  {{- if eq $kind "float64" }}
    {{- if or (contains "integer" $types) (contains "number" $types) }}
      {{- $value = eq $value (float64 (int $value)) | ternary (int $value) $value }}
    {{- else }}
      {{- $value = contains "string" $types | ternary (toJson $value) (eq $value 1.0) }}
    {{- end }}
  {{- else if and (eq $kind "map") (contains "object" $types) }}
    {{- if or .key.keys (and $value .key.any) }}
      {{- include "redisha.values.map" . }}
    {{- end }}
  {{- else if and (eq $kind "slice") (contains "array" $types) }}
    {{- if and $value .key.items }}
      {{- $value = list }}
      {{- range $i, $each := .value }}
        {{- $item := dict "top" $.top "value" $each "key" $.key.items "path" (printf "%s[%d]." (trimSuffix "." $.path) $i) }}
        {{- include "redisha.values.one" $item }}
        {{- $value = append $value $item.value }}
      {{- end }}
    {{- end }}
  {{- else if eq $kind "bool" }}
    {{- if .key.yesNo }}
      {{- $value = ternary "yes" "no" $value }}
    {{- else if not (contains "boolean" $types) }}
      {{- $value = toString $value }}
    {{- end }}
  {{- else if and (eq $kind "string") (contains "string" $types) }}
  {{- else if not $value }}
    {{- $value = index (dict "boolean" false "string" "" "array" list "object" dict) $types }}
  {{- else if contains "integer" $types }}
    {{- $value = toString $value | atoi }}
    {{- $allowed := dig "minimum" $value .key | max $value }}
    {{- $allowed = dig "maximum" $allowed .key | min $allowed }}
    {{- if ne $value $allowed }}
      {{- $limit := printf "at %s %d" (lt $value $allowed | ternary "least" "most") $allowed }}
      {{- $_ := set .top "refused" (printf "%s: %d is out of range. Write %s." (trimSuffix "." .path) $value $limit | append .top.refused) }}
    {{- end }}
  {{- else }}
    {{- $value = has (lower $value) (list "true" "yes" "on") }}
  {{- end }}
  {{- $_ := set . "value" $value }}
{{- end }}

{{/* Prints something if two values differ. Helm 4 drops the nulls of values.yaml, so null and missing are the same. */}}
{{- define "redisha.values.differ" }}
  {{- if and (kindIs "map" (first .)) (kindIs "map" (last .)) }}
    {{- range keys (first .) (last .) | uniq }}
      {{- include "redisha.values.differ" (list (index $ 0 .) (index $ 1 .)) }}
    {{- end }}
  {{- else if ne (toJson (first .)) (toJson (last .)) }}
    {{- "differs" }}
  {{- end }}
{{- end }}
