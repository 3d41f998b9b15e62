{{/*
Every template begins with this. Once per chart, it completes .Values (_values.tpl) and adds .derived and the
files of the ConfigMaps (_release.tpl) to the context. It also looks up .installed, the StatefulSet, and .announce, the spec of its first
Service. It keeps what of them must not change, and compares the values with them.
*/}}
{{- define "redisha.prepare" }}
  {{- if not .derived }}
    {{- include "redisha.values" . }}
    {{- include "redisha.check.input" . }}
    {{- $_ := set . "kept" dict }}
    {{- /* An install can take over objects that another tool has applied. */}}
    {{- $_ = set . "installed" (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "redis-ha.statefulSetName" .)) }}
    {{- $_ = set . "announce" (lookup "v1" "Service" .Release.Namespace (print (include "redis-ha.fullname" .) "-announce-0") | dig "spec" dict) }}
    {{- if .installed }}
      {{- include "redisha.installed.keep" . }}
    {{- end }}
    {{- include "redisha.check" (list . "directives" "values") }}
    {{- include "redisha.derive" . }}
    {{- if .installed }}
      {{- include "redisha.installed.keepProxies" . }}
    {{- end }}
    {{- include "redisha.passwords" . }}
    {{- include "redisha.check" (list . "release" "halves" "rules") }}
    {{- include "redisha.conflicts" . }}
    {{- include "redisha.files" . }}
    {{- if or .Release.IsUpgrade .installed .announce }}
      {{- include "redisha.update" . }}
    {{- end }}
    {{- /* The templates of a parent chart run after ours, and find the defaults that values.yaml only shows. */}}
    {{- if contains "/charts/" .Template.BasePath }}
      {{- include "redisha.values.under" (dict "value" .own "below" .Values "key" dict "all" true) }}
    {{- end }}
    {{- include "redisha.check.annotate" . }}
  {{- end }}
{{- end }}

{{/* A list of maps as one, in JSON. Unlike with "merge", a later entry replaces an earlier one as a whole. */}}
{{- define "redisha.merge" }}
  {{- $all := dict }}
  {{- range $map := . }}
    {{- range $key, $value := $map }}
      {{- $_ := set $all $key $value }}
    {{- end }}
  {{- end }}
  {{- toJson $all }}
{{- end }}

{{/* A value as YAML. JSON serves for texts that toYaml, indenting or Helm's trimming of documents would change,
and for those with unusual spaces, which need quotes to be seen. */}}
{{- define "redisha.yaml" }}
  {{- $json := toJson . }}
  {{- if not . }}
    {{- $json }}
  {{- else if or (contains "\x7f" $json) (contains "\xc2" $json) (contains "\xe2" $json) (contains "\xef" $json) (contains "\u3000" $json) (contains `\u202` $json) }}
    {{- include "redisha.json" . }}
  {{- else }}
    {{- $yaml := toYaml . }}
    {{- or (ne $yaml (trim $yaml)) (contains "<<:" $yaml) (contains "<no value>" $yaml) | ternary $json $yaml }}
  {{- end }}
{{- end }}

{{/* A value as JSON, without the characters that JSON allows and YAML does not. */}}
{{- define "redisha.json" }}
  {{- $json := toJson . }}
  {{- if not (kindIs "int" .) }}
    {{- range regexFindAll `[\x{7f}-\x{9f}\x{feff}\x{fffe}\x{ffff}]` $json -1 | uniq }}
      {{- $json = replace . (quote . | trimAll `"`) $json }}
    {{- end }}
  {{- end }}
  {{- $json }}
{{- end }}

{{/* One word of a shell script or of haproxy.cfg. */}}
{{- define "redisha.shellWord" }}
  {{- if regexMatch "^[A-Za-z0-9_./:@%+,=-]+$" (toString .) }}
    {{- . }}
  {{- else }}
    {{- replace "'" `'\''` . | squote }}
  {{- end }}
{{- end }}

{{/* One argument in redis.conf or sentinel.conf. */}}
{{- define "redisha.redisWord" }}
  {{- if regexMatch "^[A-Za-z0-9_./:@%+,=-]+$" (toString .) }}
    {{- . }}
  {{- else }}
    {{- $text := replace `\` `\\` . | replace `"` `\"` }}
    {{- range regexFindAll `[\x00-\x1f]` $text -1 | uniq }}
      {{- $text = replace . (printf `\x%x` .) $text }}
    {{- end }}
    {{- printf `"%s"` $text }}
  {{- end }}
{{- end }}

{{/* A text of the values with its expressions evaluated. Takes the context and the text. */}}
{{- define "redisha.tpl" }}
  {{- $text := last . | default "" }}
  {{- if contains "{{" $text }}
    {{- $context := pick (first .) "Values" "Release" "Capabilities" "Template" "Files" }}
    {{- $chart := dict "Name" (include "redis-ha.chartName" (first .)) "Version" "@VERSION@" "AppVersion" (first .).Chart.AppVersion }}
    {{- tpl $text (set $context "Chart" $chart) }}
  {{- else }}
    {{- $text }}
  {{- end }}
{{- end }}

{{/* The same for each text in a list, at any depth, as JSON. */}}
{{- define "redisha.tplEach" }}
  {{- $json := last . | default list | toJson }}
  {{- range regexFindAll `"(\\.|[^"\\])*"|[^"]+` $json -1 }}
    {{- if contains "{{" . }}
      {{- include "redisha.tpl" (list (first $) (printf "[%s]" . | fromJsonArray | first)) | toJson }}
    {{- else }}
      {{- . }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The items of extraObjects that are ours, with their expressions evaluated, as JSON. Others may be a parent chart's; a check warns of them. */}}
{{- define "redisha.extraObjects" }}
  {{- $objects := list }}
  {{- range kindIs "slice" .Values.extraObjects | ternary .Values.extraObjects list }}
    {{- $item := kindIs "map" . | ternary . dict }}
    {{- if and (kindIs "string" $item.apiVersion) (kindIs "string" $item.kind) (kindIs "map" $item.metadata) }}
      {{- if not (include "redisha.needsOtherChart" (list $ $item)) }}
        {{- $objects = append $objects $item }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- include "redisha.refuseForeignFields" $objects }}
  {{- include "redisha.tplEach" (list . $objects) }}
{{- end }}

{{/* The expressions in all texts and keys of a value that run whatever the values are. In each text they end with the first condition. */}}
{{- define "redisha.certainActions" }}
  {{- if or (kindIs "map" .) (kindIs "slice" .) }}
    {{- range $key, $value := . }}
      {{- include "redisha.certainActions" $key }}
      {{- include "redisha.certainActions" $value }}
    {{- end }}
  {{- else if contains "{{" (toString .) }}
    {{- $certain := true }}
    {{- range regexFindAll (include "redisha.action" .) . -1 }}
      {{- $code := regexReplaceAllLiteral (include "redisha.literal" .) . "" }}
      {{- if and $certain (not (regexMatch `[\s({](and|or)\b` $code)) }}{{ . }}{{ end }}
      {{- if regexMatch `[\s{](if|with|range|define|block)\b` $code }}{{ $certain = false }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* A pattern for an expression with its braces. */}}
{{- define "redisha.action" }}
  {{- print `\{\{(` (include "redisha.literal" .) `|[^}])*\}\}` }}
{{- end }}

{{/* A pattern for the texts in quotes and the comments within an expression. */}}
{{- define "redisha.literal" }}
  {{- print `"(\\.|[^"\\])*"|/\*(?s:.*?)\*/|` "`[^`]*`" }}
{{- end }}

{{/*
Takes the context and an object. Prints something if it calls a template that no chart of the release has, or reads a field of a key
that this chart lacks, so that Helm would stop. An unknown template whose name begins as ours do is a typo, and does stop it.
*/}}
{{- define "redisha.needsOtherChart" }}
  {{- $top := first . }}
  {{- $actions := include "redisha.certainActions" (last .) }}
  {{- $literal := include "redisha.literal" . }}
  {{- range regexFindAll (print `\b(include|template)\s+"[^"]+"(\s+[.$][\s|)}])?|` $literal) $actions -1 | uniq }}
    {{- $name := regexFind `"[^"]+"` . }}
    {{- $isOurs := hasPrefix `"redis-ha.` $name }}
    {{- if not (regexMatch `^\w` .) }}
    {{- else if not (hasSuffix `"` .) }}
      {{- /* A definition that is only white space does not replace another one, so it is printed only if there is none. */}}
      {{- $blank := "\t \t" }}
      {{- $probe := printf "{{ define %s }}%s{{ end }}{{ include %s . }}" $name $blank $name }}
      {{- if eq (include "redisha.tpl" (list $top $probe)) $blank }}
        {{- if $isOurs }}
          {{- printf "extraObjects: there is no template %s. Use one of those that docs/reference/scripts.md lists as stable." $name | fail }}
        {{- end }}
        {{- "yes" }}
      {{- end }}
    {{- else if not (or $isOurs (contains "/charts/" $top.Template.BasePath) (has $name (list `"chartref"` `"labels.standard"`))) }}
      {{- "yes" }}
    {{- end }}
  {{- end }}
  {{- $code := regexReplaceAllLiteral $literal $actions "" }}
  {{- range regexFindAll `\.Values\.\w+\.` $code -1 }}
    {{- $key := index (splitList "." .) 2 }}
    {{- if not (or (hasKey $top.Values $key) (hasKey $top.schema.keys $key)) }}yes{{ end }}
  {{- end }}
{{- end }}

{{/* Helm writes nothing for an unknown field, so an expression that is meant for an ExternalSecret would become an empty password. */}}
{{- define "redisha.refuseForeignFields" }}
  {{- if or (kindIs "map" .) (kindIs "slice" .) }}
    {{- range . }}
      {{- include "redisha.refuseForeignFields" . }}
    {{- end }}
  {{- else if and (kindIs "string" .) (contains "{{" (toString .)) }}
    {{- $code := regexReplaceAllLiteral (include "redisha.literal" .) (regexFindAll (include "redisha.action" .) . -1 | join "") "" }}
    {{- /* In these blocks the dot is another value, whose fields are not known. */}}
    {{- if not (regexMatch `[\s{](range|with|define|block)\b` $code) }}
      {{- range regexFindAll `[\s({]\.[A-Za-z_]\w*` $code -1 }}
        {{- $field := substr 1 -1 . }}
        {{- if not (has $field (list ".Values" ".Release" ".Chart" ".Capabilities" ".Template" ".Files")) }}
          {{- printf `extraObjects: unknown field '%s'. If another program fills it in, write {{ "{{ %s }}" }}.` $field $field | fail }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
