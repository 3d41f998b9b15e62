{{/* Sets .derived by the templates parts/_release-*.tpl. It has the members of redisha's record model.Release. */}}
{{- define "redisha.derive" }}
  {{- include "redisha.derive.start" . }}
  {{- $_ := set .derived "extraObjects" (include "redisha.extraObjects" . | fromJsonArray) }}
  {{- $_ = include "redisha.release-index" . }}
{{- end }}

{{/* Gives those templates what only Helm knows, and .chartContext, with which _questions.tpl answers them. */}}
{{- define "redisha.derive.start" }}
  {{- $_ := set . "derived" (dict
        "madeBy" "@MADE_BY@"
        "checkedChart" "@CHECKED_CHART@"
        "runbookUrl" (empty .Chart.Home | ternary "" (print .Chart.Home "/blob/HEAD/docs/runbook.md"))
        "kubeMinor" (include "redisha.kubeMinor" . | atoi)
        "names" (dict
          "release" .Release.Name
          "namespace" .Release.Namespace
          "app" (include "redis-ha.name" .)
          "full" (include "redis-ha.fullname" .)
          "server" (include "redis-ha.statefulSetName" .)
          "dataVolume" (include "redis-ha.dataVolumeName" .)
          "serviceAccount" (include "redis-ha.serviceAccountName" .))) }}
  {{- $_ = set . "chartContext" (pick . "Values" "Release" "Capabilities" "Template" "Files" "Chart" "own" "kept" "derived") }}
{{- end }}

{{/* Sets .configFiles and .mounts, which have the members of redisha's records render.ConfigFiles and render.Mounts. */}}
{{- define "redisha.files" }}
  {{- $table := .Files.Get "files/config-maps.json" | fromJson }}
  {{- $_ := set . "fileTable" $table }}
  {{- $_ = set .chartContext "liveList" $table.liveList }}
  {{- $_ = set . "liveLines" (dict
        "redis.conf" $table.liveInRedis
        "sentinel.conf" (replace "GROUP" (regexQuoteMeta .derived.redis.masterGroup) $table.liveInSentinel)) }}
  {{- $_ = include "redisha.release-files" (set . "configFiles" dict) }}
  {{- $_ = include "redisha.release-restarts" (set . "mounts" dict) }}
{{- end }}

{{/*
The minor version of the cluster, 0 when it is only assumed. Without a cluster, Helm assumes a version v1.N.0 and lists no
kinds among the APIs. A cluster lists them, and Argo CD passes them on.
*/}}
{{- define "redisha.kubeMinor" }}
  {{- $version := .Capabilities.KubeVersion }}
  {{- if or (.Capabilities.APIVersions.Has "v1/Service") (not (regexMatch `^v1\.\d+\.0$` $version.Version)) }}
    {{- regexFind `\d+` $version.Minor }}
  {{- else }}
    {{- 0 }}
  {{- end }}
{{- end }}
