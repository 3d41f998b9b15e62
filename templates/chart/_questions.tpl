{{/*
What the translated templates ask of Helm. redisha's classes render.Questions and render.ConfigFiles give the same answers. Each takes
.chartContext first. Most then take the path of a key.
*/}}

{{/* The text of a key, with its expressions evaluated. */}}
{{- define "redisha.evaluatedText" }}
  {{- $found := dict "value" (first .).Values "path" (last .) }}
  {{- include "redisha.find" $found }}
  {{- include "redisha.tpl" (list (first .) $found.value) }}
{{- end }}

{{/* The same for each text in a list, as JSON. */}}
{{- define "redisha.evaluatedList" }}
  {{- $found := dict "value" (first .).Values "path" (last .) }}
  {{- include "redisha.find" $found }}
  {{- include "redisha.tplEach" (list (first .) $found.value) }}
{{- end }}

{{/* A map as JSON. It may be given as a text that becomes YAML once its expressions are evaluated. */}}
{{- define "redisha.evaluatedMap" }}
  {{- $found := dict "value" (first .).Values "path" (last .) }}
  {{- include "redisha.find" $found }}
  {{- $map := $found.value }}
  {{- if kindIs "string" $map }}
    {{- $map = include "redisha.evaluatedText" . | fromYaml }}
    {{- if $map.Error }}
      {{- fail (printf "%s is not a YAML map. Write it as keys and values." (last .)) }}
    {{- end }}
  {{- end }}
  {{- toJson ($map | default dict) }}
{{- end }}

{{/* The name and the value of each line that a map of directives gives, as JSON. A list gives several, and null gives none. */}}
{{- define "redisha.settingsIn" }}
  {{- $found := dict "value" (first .).Values "path" (last .) }}
  {{- include "redisha.find" $found }}
  {{- $settings := list }}
  {{- range $name, $value := $found.value }}
    {{- range kindIs "slice" $value | ternary $value (list $value) | toStrings }}
      {{- $settings = append $settings (dict "name" $name "value" .) }}
    {{- end }}
  {{- end }}
  {{- toJson $settings }}
{{- end }}

{{/* Whether the user has written the key, if only as null, or an upgrade keeps it. Helm knows that only of keys that are not in values.yaml. */}}
{{- define "redisha.isGiven" }}
  {{- $found := dict "value" (first .).own "path" (last .) }}
  {{- include "redisha.find" $found }}
  {{- or $found.exists (hasKey (first .).kept (last .)) }}
{{- end }}

{{/* Whether the user has given a switch a value, and has not left it empty. */}}
{{- define "redisha.isDecided" }}
  {{- $found := dict "value" (first .).own "path" (last .) }}
  {{- include "redisha.find" $found }}
  {{- or (kindIs "bool" $found.value) (eq (toString $found.value) "0") (not (empty $found.value)) }}
{{- end }}

{{- define "redisha.clusterOffers" }}
  {{- (first .).Capabilities.APIVersions.Has (last .) }}
{{- end }}

{{/* Takes paths of files, and the source of a restore. Prints scripts as they are, and the others from their templates. */}}
{{- define "redisha.textOf" }}
  {{- $context := set (first .) "source" (last .) }}
  {{- range index . 1 }}
    {{- if hasPrefix "scripts/" . }}
      {{- $context.Files.Get (print "files/" .) }}
    {{- else }}
      {{- include (print "redisha." (base .)) $context | trimPrefix "\n" }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Replaces .value with what it has at .path, such as a.b[0].c, and sets .exists. */}}
{{- define "redisha.find" }}
  {{- range .path | replace "[" "." | replace "]" "" | splitList "." }}
    {{- if kindIs "slice" $.value }}
      {{- $_ := set $ "value" (index $.value (atoi .)) }}
    {{- else }}
      {{- $map := kindIs "map" $.value | ternary $.value dict }}
      {{- $_ := set (set $ "exists" (hasKey $map .)) "value" (index $map .) }}
    {{- end }}
  {{- end }}
{{- end }}
