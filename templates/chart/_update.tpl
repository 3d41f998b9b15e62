{{/* Refuses an upgrade that would cost the majority, or replace all members by empty ones. "helm template" sees no cluster and refuses nothing. */}}

{{/* With podManagementPolicy Parallel, Kubernetes replaces the last pod whether or not the others run. */}}
{{- define "redisha.update" }}
  {{- $names := .derived.names }}
  {{- $installed := .installed }}
  {{- $ready := dig "status" "readyReplicas" 0 $installed | int }}
  {{- $before := dig "spec" "replicas" 1 $installed | int }}
  {{- $isBroken := le $ready (div $before 2) }}
  {{- /* With so many members down, the majority is lost when one more stops. */}}
  {{- $tooMany := sub .derived.replicas .derived.majority | max 1 }}
  {{- if not (or .Values.redis.forceUpdate $installed) }}
    {{- include "redisha.update.renames" . }}
  {{- else if not (or .Values.redis.forceUpdate $isBroken (lt (sub $before $ready) $tooMany)) }}
    {{- $update := dict "top" . "installed" $installed "staying" (min $before .derived.replicas | int) "tooMany" $tooMany }}
    {{- if include "redisha.update.replacesPods" $update }}
      {{- if not (include "redisha.update.podsShowItIsSafe" $update) }}
        {{- fail (list
              (printf "StatefulSet %s has %d of %d members ready, and these values change its pods." $names.server $ready $before)
              "The update can stop another member, which costs the majority. Wait until all members are ready."
              "If this change is what the missing member needs, apply it with redis.updateStrategy.type=OnDelete and delete that pod."
              "To update anyway, set redis.forceUpdate=true." | join " ") }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The StatefulSet beside a new subchart may be that of another subchart. */}}
{{- define "redisha.update.renames" }}
  {{- $names := .derived.names }}
  {{- if not (contains "/charts/" .Template.BasePath) }}
    {{- $all := lookup "apps/v1" "StatefulSet" $names.namespace "" }}
    {{- range $all.items }}
      {{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
        {{- fail (list
              (printf "These values would delete StatefulSet %s and start %s without its data and logins." .metadata.name $names.server)
              "Give the values of the release, with its fullnameOverride or nameOverride, by -f or --reset-then-reuse-values."
              "To update anyway, set redis.forceUpdate=true." | join " ") }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* A change during a roll-out may be its rollback or its fix. A roll-out that OnDelete has held back begins when that setting goes. */}}
{{- define "redisha.update.replacesPods" }}
  {{- $isRollingOut := ne (dig "status" "currentRevision" "" .installed) (dig "status" "updateRevision" "" .installed) }}
  {{- $isHeldBack := eq (dig "spec" "updateStrategy" "type" "" .installed) "OnDelete" }}
  {{- $wanted := include (print .top.Template.BasePath "/statefulset.yaml") .top | fromYaml }}
  {{- $strategy := $wanted.spec.updateStrategy | default dict }}
  {{- $old := dict }}
  {{- $new := dict }}
  {{- include "redisha.update.fields" (dict "fields" $old "path" "" "key" "" "value" .installed.spec.template) }}
  {{- include "redisha.update.fields" (dict "fields" $new "path" "" "key" "" "value" $wanted.spec.template) }}
  {{- if and
        (eq (.installed.spec.podManagementPolicy | default "") "Parallel")
        (ne ($strategy.type | default "") "OnDelete")
        (lt (int ($strategy.rollingUpdate).partition) .staying)
        ($isRollingOut | ternary (and $isHeldBack (deepEqual $old $new)) (not (deepEqual $old $new))) }}
    {{- true }}
  {{- end }}
{{- end }}

{{/* The update begins with a member that is down, or it removes those that are. */}}
{{- define "redisha.update.podsShowItIsSafe" }}
  {{- $names := .top.derived.names }}
  {{- $seen := false }}
  {{- $down := until .staying }}
  {{- range $index := until .staying }}
    {{- $pod := lookup "v1" "Pod" $names.namespace (index $names.member $index) }}
    {{- $seen = or $seen (not (empty $pod)) }}
    {{- range dig "status" "conditions" list $pod }}
      {{- if and (eq .type "Ready") (eq .status "True") }}
        {{- $down = without $down $index }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if and $seen (or (has (sub .staying 1 | int) $down) (lt (len $down) .tooMany)) }}
    {{- true }}
  {{- end }}
{{- end }}

{{/* Puts each single value of a pod template into .fields, in a form that is equal for a manifest and for what the API server made of it. */}}
{{- define "redisha.update.fields" }}
  {{- $defaults := list "apiVersion=v1" "defaultMode=420" "dnsPolicy=ClusterFirst" "failureThreshold=3" "imagePullPolicy=IfNotPresent"
        "path=/" "periodSeconds=10" "protocol=TCP" "restartPolicy=Always" "schedulerName=default-scheduler" "scheme=HTTP"
        "successThreshold=1" "terminationGracePeriodSeconds=30" "terminationMessagePath=/dev/termination-log"
        "terminationMessagePolicy=File" "timeoutSeconds=1" }}
  {{- $ignored := list "serviceAccount" "kubectl.kubernetes.io/restartedAt" }}
  {{- if or (kindIs "map" .value) (kindIs "slice" .value) }}
    {{- range $key, $value := .value }}
      {{- include "redisha.update.fields" (dict "fields" $.fields "path" (print $.path "." $key) "key" (toString $key) "value" $value) }}
    {{- end }}
  {{- else if not (kindIs "invalid" .value) }}
    {{- $text := kindIs "string" .value | ternary .value (toJson .value) }}
    {{- if or (contains ".resources." .path) (eq .key "sizeLimit") }}
      {{- /* The API server writes 0.5 as 500m, and 1024Mi as 1Gi. The name of a claim is no quantity, and stays. */}}
      {{- $amount := include "redisha.thousandths" $text }}
      {{- $text = or (ne $amount "0") (hasPrefix "0" $text) | ternary $amount $text }}
    {{- end }}
    {{- if not (or (has $text (list "" "0" "false")) (has .key $ignored) (has (print .key "=" $text) $defaults)) }}
      {{- $_ := set .fields .path $text }}
    {{- end }}
  {{- end }}
{{- end }}
