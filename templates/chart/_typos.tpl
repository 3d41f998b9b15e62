{{/*
Refuses an unknown key that is probably a known one with a typo or in the wrong place, or that asks for a password, TLS or
persistence. Any other is noted in .ignored. A JSON Schema could only refuse all of them, and values files that work with
the redis-ha chart have some: anchors, notes, keys of its older versions.

In files/keys.json, "places" says where a name belongs, and "foreign" has the fix for keys of other charts; none if it is harmless.
*/}}
{{- define "redisha.values.unknown" }}
  {{- $path := print .path .name }}
  {{- $harmless := or (hasPrefix "x-" .name) (has (toJson .value) (list "null" `""` "[]" "{}")) }}
  {{- $explained := hasKey .top.schema.foreign $path }}
  {{- $wanted := .value }}
  {{- if kindIs "map" .value }}
    {{- $wanted = and (dig "enabled" true .value) (values .value | compact) }}
    {{- range keys .value }}
      {{- $explained = or $explained (hasKey $.top.schema.foreign (print $path "." .)) }}
    {{- end }}
  {{- end }}
  {{- if and (not .path) (not $harmless) }}
    {{- include "redisha.values.nested" . }}
  {{- end }}
  {{- /* The kind of an object is no misplaced tls.issuerRef.kind. */}}
  {{- if not (or $harmless $explained (and (eq $path "kind") .top.Values.apiVersion) (gt (len .name) 40)) }}
    {{- $typed := lower .name | replace "-" "" | replace "_" "" }}
    {{- $similar := include "redisha.values.similar" $typed }}
    {{- $key := .top.schema }}
    {{- $parent := "" }}
    {{- $meant := get $key.places .name }}
    {{- range $step := splitList "." .path }}
      {{- $known := dict }}
      {{- range $name, $_ := $key.keys }}
        {{- if and (ne $name $.name) (or (ne $name "enabled") (and $parent (not $step))) }}
          {{- $_ = set $known (lower $name | replace "-" "" | replace "_" "") (print $parent $name) }}
        {{- end }}
      {{- end }}
      {{- /* Further up, a short word is close to too many others. */}}
      {{- $found := and (or (not $step) (ge (len $.name) 5)) (keys $known | sortAlpha | join "\n" | regexFind $similar) }}
      {{- $meant = or (get $known $typed) (get $known ($found | default "")) $meant }}
      {{- $key = dig "keys" $step dict $key }}
      {{- $parent = print $parent $step "." }}
    {{- end }}
    {{- with $meant }}
      {{- fail (printf "%s: unknown key. Did you mean '%s'? If it only holds an anchor, begin its name with x-." $path .) }}
    {{- end }}
  {{- end }}
  {{- if not $harmless }}
    {{- $fix := dig $path "Look up the right key in values.yaml, or begin the name of a note or anchor with x-." .top.schema.foreign }}
    {{- if and $wanted $fix (regexMatch "(?i)passw|requirepass|auth$|existingsecret|tls|persist|storage|restore|appendonly" $path) }}
      {{- fail (printf "%s: unknown key, so the release would not have what it asks for. %s" $path $fix) }}
    {{- end }}
    {{- $_ := set .top "ignored" (append .top.ignored $path) }}
  {{- end }}
{{- end }}

{{/* Refuses a HelmRelease, an Application or the values of a parent chart, in which redisha itself would find the values. */}}
{{- define "redisha.values.nested" }}
  {{- if kindIs "map" .value }}
    {{- $object := and .top.Values.apiVersion .top.Values.kind (has .name (list "spec" "data")) }}
    {{- if or $object (eq .name "redis-ha") (and (deepEqual .value.auth true) (not .top.Values.auth)) }}
      {{- fail (printf "%s: unknown key, and Helm does not look for values below it. Put them at the top level of a file." .name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* A regular expression for lines that differ from a word by one typo in three letters, and by two at most. */}}
{{- define "redisha.values.similar" }}
  {{- $words := dict (regexReplaceAll "[^a-z0-9]" . "#") true }}
  {{- range until (div (len .) 3 | min 2 | int) }}
    {{- range $word := keys $words }}
      {{- $_ := set $words (print $word "?") true }}
      {{- range $i, $letter := splitList "" $word }}
        {{- $before := substr 0 $i $word }}
        {{- $after := trimPrefix (print $before $letter) $word }}
        {{- $next := trunc 1 $after }}
        {{- $_ = set $words (print $before "?" $after) true }}
        {{- $_ = set $words (print $before "?" $letter $after) true }}
        {{- $_ = set $words (print $before $next $letter (trimPrefix $next $after)) true }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- keys $words | sortAlpha | join "|" | replace "?" ".?" | printf "(?m)^(%s)$" }}
{{- end }}

{{/*
How many letters must be inserted, left out, changed or swapped to make a known word of a typed one; case, dashes and underscores
do not count. Takes both words and a limit. Of any distance above the limit, it prints only the limit plus one.
*/}}
{{- define "redisha.distance" }}
  {{- $typed := index . 0 | lower | replace "-" "" | replace "_" "" | splitList "" }}
  {{- $known := index . 1 | lower | replace "-" "" | replace "_" "" | splitList "" }}
  {{- $limit := index . 2 }}
  {{- $distance := add1 $limit }}
  {{- /* Each letter that the other word lacks is a mistake. That rules out most words at little cost. */}}
  {{- $least := max (sub (len $typed) (len $known)) (sub (len $known) (len $typed)) }}
  {{- if and $typed (le $least $limit) }}
    {{- $least = regexReplaceAll (join "" $typed | regexQuoteMeta | printf "[%s]") (join "" $known) "" | splitList "" | len }}
  {{- end }}
  {{- if le $least $limit }}
    {{- $twoAbove := list }}
    {{- $above := until (len $known | add1 | int) }}
    {{- range $i, $letter := $typed }}
      {{- $row := list (add1 $i) }}
      {{- range $j, $other := $known }}
        {{- $best := min (add1 (last $row)) (add1 (index $above (add1 $j))) (add (index $above $j) (eq $letter $other | ternary 0 1)) }}
        {{- if and $i $j (eq $letter (index $known (sub $j 1))) (eq $other (index $typed (sub $i 1))) }}
          {{- $best = min $best (add1 (index $twoAbove (sub $j 1))) }}
        {{- end }}
        {{- $row = append $row $best }}
      {{- end }}
      {{- $twoAbove = $above }}
      {{- $above = $row }}
    {{- end }}
    {{- $distance = min $distance (last $above) }}
  {{- end }}
  {{- $distance }}
{{- end }}
