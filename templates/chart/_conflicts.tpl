{{/*
Refuses a step that would damage a Service or Secret which already has one of the release's names. Helm does not stop for an object that
belongs to the same release, and those of a subchart that this one replaces do.
*/}}
{{- define "redisha.conflicts" }}
  {{- $names := .derived.names }}
  {{- $rename := printf "nameOverride: %s" (eq $names.app "redis-ha" | ternary "redisha" "redis-ha") }}
  {{- if .Values.fullnameOverride }}
    {{- $rename = "another fullnameOverride" }}
  {{- end }}
  {{- $search := dict "top" . "problems" list "rename" (printf "Give this chart other names: set %s in its values." $rename) }}
  {{- $service := lookup "v1" "Service" $names.namespace $names.full }}
  {{- $address := dig "spec" "clusterIP" "" $service }}
  {{- /* If one of ours has an address, a post-renderer gives it that. */}}
  {{- if and $address (ne $address "None") (ne (dig "metadata" "labels" "heritage" "" $service) "redisha") }}
    {{- $problem := "Service %s exists and has a cluster IP. This chart needs a headless Service of that name, and Kubernetes cannot change that. %s" }}
    {{- $_ := set $search "problems" (list (printf $problem $names.full $search.rename)) }}
  {{- end }}
  {{- range $name := list $names.full (print $names.full "-sentinel") }}
    {{- if has $name $.derived.passwordSecrets }}
      {{- with lookup "v1" "Secret" $names.namespace $name }}
        {{- include "redisha.conflicts.secret" (set $search "secret" .) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- with $search.problems }}
    {{- print "\n" (join "\n" .) | fail }}
  {{- end }}
{{- end }}

{{/* Adds to .problems if Helm would overwrite the password of another chart in .secret, or delete .secret although the pods need it. */}}
{{- define "redisha.conflicts.secret" }}
  {{- $derived := .top.derived }}
  {{- $names := $derived.names }}
  {{- $name := .secret.metadata.name }}
  {{- $labels := .secret.metadata.labels | default dict }}
  {{- $annotations := .secret.metadata.annotations | default dict }}
  {{- $writtenKey := "" }}
  {{- $keyName := "" }}
  {{- range $prefix, $password := dict "" $derived.redis.password "sentinel." $derived.sentinel.password }}
    {{- if and $password (eq ($password).secret $name) (hasKey ($password | default dict) "literal") }}
      {{- $writtenKey = $password.key }}
      {{- $keyName = print $prefix "authKey" }}
    {{- end }}
  {{- end }}
  {{- $isOurs := eq (get $labels "heritage") "redisha" }}
  {{- $members := lookup "apps/v1" "StatefulSet" $names.namespace $names.server }}
  {{- $problem := "" }}
  {{- if ne (get $annotations "meta.helm.sh/release-name") $names.release }}
    {{- /* Helm neither takes nor deletes it. */}}
  {{- else if $writtenKey }}
    {{- if and .secret.data (not (or $isOurs $members (hasKey (.secret.data | default dict) $writtenKey))) }}
      {{- $problem = printf "Secret %s is that of another chart, and would lose its keys (%s). %s To keep using its password instead, set %s to its key."
            $name (keys .secret.data | sortAlpha | join ", ") .rename $keyName }}
    {{- end }}
  {{- else if ne (get $annotations "helm.sh/resource-policy") "keep" }}
    {{- /* A parent chart or extraObjects may make a Secret of this name, and then it stays. */}}
    {{- $replacesChart := ne (dig "metadata" "labels" "heritage" "" $members) "redisha" }}
    {{- $isLeaving := or $isOurs (and $replacesChart (has $names.app (list $labels.app (get $labels "app.kubernetes.io/name")))) }}
    {{- range $derived.extraObjects }}
      {{- $isLeaving = and $isLeaving (ne (print .kind "/" .metadata.name) (print "Secret/" $name)) }}
    {{- end }}
    {{- if $isLeaving }}
      {{- $why := contains "/charts/" .top.Template.BasePath | ternary "unless your parent chart makes it" "since the chart no longer makes it" }}
      {{- $problem = print (printf "existingSecret names Secret %s, but this upgrade would delete it, %s." $name $why)
            " Tell Helm to keep it, and upgrade again:\n"
            (printf "  kubectl annotate secret %s -n %s helm.sh/resource-policy=keep" $name $names.namespace) }}
    {{- end }}
  {{- end }}
  {{- $_ := set . "problems" (append .problems $problem | compact) }}
{{- end }}
