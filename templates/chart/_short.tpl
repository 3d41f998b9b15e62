{{/* Gives .given what its short keys set, where the user has written nothing. files/keys.json has their values, with "=KEY" for that of another key. */}}
{{- define "redisha.short" }}
  {{- range $path, $values := .schema.shortKeys }}
    {{- $value := include "redisha.valueAt" (list $.own $path) | fromJsonArray | first }}
    {{- if hasSuffix ".enabled" $path | ternary (has (toString $value | lower) (list "true" "yes" "on" "1")) $value }}
      {{- $json := toJson $values }}
      {{- range regexFindAll `"=[\w.]+"` $json -1 | uniq }}
        {{- $other := trimAll `"=` . }}
        {{- $copy := include "redisha.valueAt" (list $.own $other) | fromJsonArray | first }}
        {{- $json = replace . (or $copy (dig $other "default" dict $.schema.keys) | toJson) $json }}
      {{- end }}
      {{- $hidden := dict "paths" list }}
      {{- $_ := set $ "profiles" (fromJson $json | append $.profiles) }}
      {{- include "redisha.short.under" (dict "value" $.given "below" (fromJson $json) "key" $.schema "path" "" "hidden" $hidden) }}
      {{- if and $hidden.paths (include "redisha.short.reusesDefaults" $) }}
        {{- $problem := printf "%s: would do only a part of its job, because the values have the defaults of an earlier chart for %s." $path (join ", " $hidden.paths) }}
        {{- $fix := "Write --reset-then-reuse-values in place of --reuse-values, or remove those keys from your values." }}
        {{- $_ = set $ "refused" (print $problem " " $fix | append $.refused) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Gives the map .value what it lacks of .below, unless the user has removed it. .hidden gets the paths at which a default stands in the way. */}}
{{- define "redisha.short.under" }}
  {{- range $name, $below := .below }}
    {{- $key := get ($.key.keys | default dict) $name | default dict }}
    {{- $value := index $.value $name }}
    {{- $isEmpty := include "redisha.values.empty" $value }}
    {{- if and (kindIs "map" $value) (kindIs "map" $below) }}
      {{- include "redisha.short.under" (dict "value" $value "below" $below "key" $key "path" (print $.path $name ".") "hidden" $.hidden) }}
    {{- else if and (kindIs "invalid" $value) $key.required (ne $key.types "boolean") }}
      {{- $_ := set $.value $name $below }}
    {{- else if and (not (hasKey $.value $name)) (or $key.late (not (hasKey $key "default"))) }}
      {{- $_ := set $.value $name $below }}
    {{- else if and (ne (toJson $value) (toJson $below)) (or $isEmpty (eq (toJson $value) (toJson $key.default))) }}
      {{- $_ := set $.hidden "paths" (print $.path $name | append $.hidden.paths) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* --reuse-values puts the values.yaml of the installed chart in the place of ours. That of DandyDeveloper's chart has all of these keys. */}}
{{- define "redisha.short.reusesDefaults" }}
  {{- $hasAll := .Release.IsUpgrade }}
  {{- range list "sentinel.port" "sentinel.authKey" "tls.keyFile" "haproxy.metrics.serviceMonitor.disableAPICheck" }}
    {{- $hasAll = and $hasAll (include "redisha.valueAt" (list $.own .) | ne "[null]") }}
  {{- end }}
  {{- if $hasAll }}yes{{ end }}
{{- end }}
