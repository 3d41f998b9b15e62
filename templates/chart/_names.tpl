{{/* Parent charts and expressions in values call these by name, some with a context that they have made themselves. */}}

{{/* The alias that a parent chart has given to this one, else redis-ha. */}}
{{- define "redis-ha.chartName" }}
  {{- eq .Chart.Name ((.Chart.Annotations).generatedAs | default "") | ternary "redis-ha" .Chart.Name }}
{{- end }}

{{/* The label "app" of the Redis pods. */}}
{{- define "redis-ha.name" }}
  {{- .Values.nameOverride | default (include "redis-ha.chartName" .) | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* What the names of all objects begin with. */}}
{{- define "redis-ha.fullname" }}
  {{- $name := .Values.nameOverride | default (include "redis-ha.chartName" .) }}
  {{- $full := contains $name .Release.Name | ternary .Release.Name (print .Release.Name "-" $name) }}
  {{- .Values.fullnameOverride | default $full | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "redis-ha.statefulSetName" }}
  {{- print (include "redis-ha.fullname" .) "-" (hasKey .Values "statefulSetSuffix" | ternary .Values.statefulSetSuffix "server") | trimSuffix "-" }}
{{- end }}

{{- define "redis-ha.dataVolumeName" }}
  {{- .Values.dataVolumeOverride | default "data" | trimSuffix "-" }}
{{- end }}

{{- define "redis-ha.serviceAccountName" }}
  {{- or .Values.serviceAccount.name (and .Values.serviceAccount.create (include "redis-ha.fullname" .)) "default" }}
{{- end }}

{{- define "redis-ha.masterGroupName" }}
  {{- include "redisha.tpl" (list . .Values.redis.masterGroupName) }}
{{- end }}

{{- define "chartref" }}
  {{- print .Chart.Name "-" .Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "labels.standard" }}
  {{- printf "app: %s\nheritage: %q\nrelease: %q\nchart: %s" (include "redis-ha.name" .) .Release.Service .Release.Name (include "chartref" .) }}
{{- end }}
