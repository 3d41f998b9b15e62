{{/* What an upgrade keeps of the installed release. parts/_update-keep.tpl decides about all but the fields that cannot change. */}}

{{/* Replaces defaults and the values of profiles before anything is derived from them. */}}
{{- define "redisha.installed.keep" }}
  {{- $fixed := dict }}
  {{- if not (get (.Values.ignoreChecks | default dict) "api/stateful-set-field-changed") }}
    {{- $fixed = include "redisha.installed.values" .installed | fromJson }}
  {{- end }}
  {{- $proxies := dict }}
  {{- if .Values.haproxy.enabled }}
    {{- $name := print (include "redis-ha.fullname" .) "-haproxy" }}
    {{- if eq (toString .Values.haproxy.kind) "DaemonSet" }}
      {{- $proxies = lookup "apps/v1" "DaemonSet" .Release.Namespace $name }}
    {{- end }}
    {{- with lookup "apps/v1" "Deployment" .Release.Namespace $name }}
      {{- $proxies = . }}
      {{- $_ := set $fixed "haproxy.componentInSelector" (hasKey (dig "spec" "selector" "matchLabels" dict .) "component") }}
    {{- end }}
  {{- end }}
  {{- if eq (get $fixed "dataVolumeOverride") (include "redis-ha.dataVolumeName" .) }}
    {{- $_ := unset $fixed "dataVolumeOverride" }}
  {{- end }}
  {{- range $path, $value := $fixed }}
    {{- $now := include "redisha.valueAt" (list $.Values $path) | fromJsonArray | first }}
    {{- if and (or $now $value) (not (deepEqual $now $value)) }}
      {{- $note := printf "KEPT: %s is %s, as in the installed release, because Kubernetes cannot change it." $path (toJson $value) }}
      {{- include "redisha.installed.set" (list $ $path $value (print $note " Add it to your values.")) }}
    {{- end }}
  {{- end }}

  {{- include "redisha.installed.find" (list . $proxies) }}
  {{- /* In what another chart has installed, half a protection is a warning, if the values do not decide that. */}}
  {{- if and .found.byAnotherChart (not (hasKey .own "allowHalfProtection")) }}
    {{- $_ := set .Values "allowHalfProtection" true }}
  {{- end }}
  {{- include "redisha.derive.start" . }}
  {{- include "redisha.installed.decide" (list . "logins" "ids" "image" "proxyImage" "headless") }}
  {{- /* The checks and the members must take this for the user's decision. */}}
  {{- if hasKey .kept "auth" }}
    {{- $_ := set .own "auth" false }}
    {{- $_ = set .input.redis.login "required" false }}
  {{- end }}
{{- end }}

{{/* Replaces the defaults of HAProxy, which depend on what is derived. */}}
{{- define "redisha.installed.keepProxies" }}
  {{- $before := len .kept }}
  {{- include "redisha.installed.decide" (list . "rollout" "proxy") }}
  {{- if gt (len .kept) $before }}
    {{- include "redisha.derive" . }}
  {{- end }}
{{- end }}

{{/* Takes the context and the Deployment of HAProxy. Sets .found, which has the members of redisha's record check.Found. */}}
{{- define "redisha.installed.find" }}
  {{- $top := first . }}
  {{- $pod := dig "spec" "template" "spec" dict $top.installed }}
  {{- $variables := list }}
  {{- range $pod.containers }}
    {{- range has .name (list "redis" "sentinel") | ternary .env list }}
      {{- $variables = append $variables .name }}
    {{- end }}
  {{- end }}
  {{- $images := dict }}
  {{- range $pod.containers }}
    {{- $_ := set $images .name .image }}
  {{- end }}
  {{- range dig "spec" "template" "spec" "containers" list (last .) }}
    {{- if eq .name "haproxy" }}
      {{- $_ := set $images .name .image }}
    {{- end }}
  {{- end }}
  {{- $apartBy := list }}
  {{- range dig "spec" "template" "spec" "affinity" "podAntiAffinity" "requiredDuringSchedulingIgnoredDuringExecution" list (last .) }}
    {{- $apartBy = append $apartBy .topologyKey }}
  {{- end }}
  {{- $service := lookup "v1" "Service" $top.Release.Namespace (print (include "redis-ha.fullname" $top) "-haproxy") }}
  {{- $_ := set $top "found" (dict
        "byHelm" true
        "name" $top.installed.metadata.name
        "byAnotherChart" (ne (dig "metadata" "labels" "heritage" "" $top.installed) "redisha")
        "variables" $variables
        "textWithIds" (toJson $pod.initContainers)
        "hasProxies" (not (empty $service))
        "proxiesApartBy" $apartBy
        "images" $images
        "announce" $top.announce) }}
{{- end }}

{{/* Takes the context and some stages of parts/_update-keep.tpl, and applies what they keep. */}}
{{- define "redisha.installed.decide" }}
  {{- $top := first . }}
  {{- range rest . }}
    {{- range include "redisha.update-keep" (set $top "keepStage" .) | printf "[[]%s]" | fromJsonArray | rest }}
      {{- include "redisha.installed.set" (prepend . $top) }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Takes the context, the path of a key, a value and a note. Does nothing if the user has written the key, or frozen it at another value. */}}
{{- define "redisha.installed.set" }}
  {{- $top := first . }}
  {{- $path := index . 1 }}
  {{- $value := index . 2 }}
  {{- $name := splitList "." $path | last }}
  {{- $map := $top.Values }}
  {{- $own := $top.own }}
  {{- range splitList "." $path | initial }}
    {{- $map = get $map . }}
    {{- $own = get $own . | default dict }}
  {{- end }}
  {{- $isAsked := and (hasKey $own $name) (not (deepEqual (index $own $name) dict)) }}
  {{- if ne (index $map $name | toJson) (toJson $value) }}
    {{- range $frozen, $_ := $top.schema.frozen }}
      {{- $isAsked = or $isAsked (hasPrefix (print $frozen ".") (print $path ".")) }}
    {{- end }}
  {{- end }}
  {{- if not $isAsked }}
    {{- $_ := set $map $name $value }}
    {{- $_ = set $top.kept $path true }}
    {{- $_ = set $top "warnings" (append $top.warnings (last .)) }}
  {{- end }}
{{- end }}

{{/* The fields of a StatefulSet that Kubernetes cannot change, as the values that render them, in JSON. */}}
{{- define "redisha.installed.values" }}
  {{- $values := dict "podManagementPolicy" (.spec.podManagementPolicy | default "OrderedReady") "persistentVolume.enabled" false }}
  {{- /* A post-renderer may have added further claims. */}}
  {{- $name := dig "metadata" "name" "" (first (.spec.volumeClaimTemplates | default list) | default dict) }}
  {{- range dig "spec" "template" "spec" "containers" list . }}
    {{- range eq .name "redis" | ternary .volumeMounts list }}
      {{- $name = eq .mountPath "/data" | ternary .name $name }}
    {{- end }}
  {{- end }}
  {{- range .spec.volumeClaimTemplates }}
    {{- if eq .metadata.name $name }}
      {{- $_ := set $values "dataVolumeOverride" $name }}
      {{- $_ = set $values "persistentVolume.enabled" true }}
      {{- $_ = set $values "persistentVolume.size" .spec.resources.requests.storage }}
      {{- $_ = set $values "persistentVolume.accessModes" .spec.accessModes }}
      {{- /* In values, a dash stands for the empty class name. */}}
      {{- $_ = set $values "persistentVolume.storageClass" (eq (toJson .spec.storageClassName) `""` | ternary "-" .spec.storageClassName) }}
      {{- $_ = set $values "persistentVolume.labels" (.metadata.labels | default dict) }}
      {{- $_ = set $values "persistentVolume.annotations" (.metadata.annotations | default dict) }}
    {{- end }}
  {{- end }}
  {{- toJson $values }}
{{- end }}
