{{/*
How the application of a parent chart connects. These names are a public interface. Each takes the context of this chart, which a parent
has as .Subcharts.NAME, where NAME is the alias if there is one: include "redis-ha.host" .Subcharts.redis
*/}}

{{/* The Service that leads to the master, without its namespace. */}}
{{- define "redis-ha.host" }}
  {{- (include "redisha.parent.address" . | fromJson).host }}
{{- end }}

{{- define "redis-ha.port" }}
  {{- (include "redisha.parent.address" . | fromJson).port | int }}
{{- end }}

{{/* rediss if that port has TLS, else redis. */}}
{{- define "redis-ha.scheme" }}
  {{- (include "redisha.parent.address" . | fromJson).scheme }}
{{- end }}

{{/* The Secret with the password of Redis; nothing if there is no password. */}}
{{- define "redis-ha.secretName" }}
  {{- $parent := dict "given" . }}
  {{- include "redisha.parent.context" $parent }}
  {{- with $parent.top }}
    {{- if .Values.auth }}
      {{- include "redisha.tpl" (list . .Values.existingSecret) | default (include "redis-ha.fullname" .) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The key of the password in that Secret; nothing if there is no password. */}}
{{- define "redis-ha.secretKey" }}
  {{- $parent := dict "given" . }}
  {{- include "redisha.parent.context" $parent }}
  {{- if $parent.top.Values.auth }}
    {{- $parent.top.Values.authKey }}
  {{- end }}
{{- end }}

{{- define "redisha.parent.address" }}
  {{- $parent := dict "given" . }}
  {{- include "redisha.parent.context" $parent }}
  {{- with include "redisha.address" $parent.top }}
    {{- . }}
  {{- else }}
    {{- $sentinel := printf "%s:%d" (include "redis-ha.fullname" .) (or $parent.top.Values.sentinel.port $parent.top.Values.sentinel.tlsPort) }}
    {{- printf "haproxy.enabled is false, so no Service leads only to the master. Set it to true, or let the application ask Sentinel at %s." $sentinel | fail }}
  {{- end }}
{{- end }}

{{/* Sets .top to the context .given with complete values. Helm renders a template deep in the parent's folders before those of this chart. */}}
{{- define "redisha.parent.context" }}
  {{- if not (and (kindIs "map" .given) (hasKey .given "Files") (.given.Files.Get "files/keys.json")) }}
    {{- fail "The helpers of redis-ha take the context of that chart. Pass .Subcharts.ALIAS, or (index .Subcharts \"redis-ha\") without an alias." }}
  {{- end }}
  {{- $_ := set . "top" .given }}
  {{- if not .given.derived }}
    {{- $_ = set . "top" (pick .given "Values" "Files" "Release" "Chart" "Capabilities") }}
    {{- $_ = set .top "Template" (dict "Name" .given.Chart.Name "BasePath" .given.Chart.Name) }}
    {{- include "redisha.values" .top }}
  {{- end }}
{{- end }}

{{/* The members of redisha's record model.Address, in JSON; nothing if no Service leads only to the master. */}}
{{- define "redisha.address" }}
  {{- $context := dict "Values" .Values "derived" (dict "names" (dict "full" (include "redis-ha.fullname" .))) }}
  {{- range list "members" "names" "address" }}
    {{- $_ := include (print "redisha.release-" .) $context }}
  {{- end }}
  {{- with $context.derived.address }}
    {{- toJson . }}
  {{- end }}
{{- end }}
