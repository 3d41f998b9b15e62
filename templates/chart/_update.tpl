{{/* Gathers the facts by which parts/_checks-update.tpl judges an upgrade. "helm template" sees no cluster and refuses nothing. */}}

{{/* Sets .change, which has the members of redisha's record check.Change, and .nextStep for the notes. Fails with the refusals. */}}
{{- define "redisha.update" }}
  {{- $_ := set . "change" (dict "byHelm" true "replaced" "" "installed" .installed "files" dict "variables" list "fields" dict "pods" list
        "newPolicies" list "service" dict "announce" .announce "written" list "wasOpen" true
        "next" (dict "name" .derived.names.server "set" dict "service" dict "forced" (not (empty .Values.redis.forceUpdate))
          "leavesData" (not (empty (get (.Values.ignoreChecks | default dict) "update/data-left-behind")))
          "hasOwnProxyConfig" (not (empty (.derived.haproxy).hasCustomConfig)))) }}
  {{- range list "auth" "redis.config.maxmemory-policy" }}
    {{- if ne (include "redisha.valueAt" (list $.own .)) "[null]" }}
      {{- $_ := set $.change "written" (append $.change.written .) }}
    {{- end }}
  {{- end }}
  {{- if .installed }}
    {{- include "redisha.update.compare" . }}
  {{- else if not .Values.redis.forceUpdate }}
    {{- include "redisha.update.replaced" . }}
  {{- end }}
  {{- /* A lookup fails without the right to it, so pods and revisions are read only if they can lift a refusal. */}}
  {{- $refusals := include "redisha.checks-update" . }}
  {{- if contains `["majority"` $refusals }}
    {{- include "redisha.update.pods" . }}
  {{- end }}
  {{- if contains `["overlap"` $refusals }}
    {{- $_ := set .change "wasOpen" (include "redisha.update.wasOpen" . | ne "") }}
  {{- end }}
  {{- $lines := list }}
  {{- range include "redisha.checks-update" . | printf "[[]%s]" | fromJsonArray | rest }}
    {{- $key := index . 1 }}
    {{- if eq (first .) "advice" }}
      {{- $_ := set $ "nextStep" (print (index . 2) "\n  " (index . 3) | trim | list $.nextStep | compact | join "\n\nATTENTION: ") }}
    {{- else }}
      {{- $lines = print (and $key (print $key ": ")) (index . 2) ". " (index . 3) | append $lines }}
    {{- end }}
  {{- end }}
  {{- with join "\n" $lines }}
    {{- print "\n" . (regexMatch ` \[(api|ha)/` . | ternary "\n\nTo ignore a check, add its id and a reason to ignoreChecks." "") | fail }}
  {{- end }}
{{- end }}

{{/* The StatefulSet beside a new subchart may be that of another subchart, unless our announce Service leads to it. */}}
{{- define "redisha.update.replaced" }}
  {{- $earlier := dig "selector" "statefulset.kubernetes.io/pod-name" "" .change.announce | trimSuffix "-0" }}
  {{- if and $earlier (ne $earlier .derived.names.server) }}
    {{- $_ := set .change "replaced" $earlier }}
  {{- else if not (contains "/charts/" .Template.BasePath) }}
    {{- $extra := list }}
    {{- range .derived.extraObjects }}
      {{- $extra = print .kind "/" .metadata.name | append $extra }}
    {{- end }}
    {{- $all := lookup "apps/v1" "StatefulSet" .derived.names.namespace "" }}
    {{- range $all.items }}
      {{- $isOurs := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
      {{- if and $isOurs (not (has (print "StatefulSet/" .metadata.name) $extra)) }}
        {{- $_ := set $.change "replaced" .metadata.name }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Compares the installed StatefulSet with the one of these values. */}}
{{- define "redisha.update.compare" }}
  {{- $wanted := include (print .Template.BasePath "/statefulset.yaml") . | fromYaml }}
  {{- $_ := set .change.next "set" $wanted }}
  {{- $_ = set .change.next "service" (include (print .Template.BasePath "/haproxy-service.yaml") . | fromYaml | dig "spec" dict) }}
  {{- with lookup "v1" "ConfigMap" .derived.names.namespace .derived.names.configMap }}
    {{- $_ := set $.change "files" (.data | default dict) }}
  {{- end }}
  {{- with lookup "v1" "Service" .derived.names.namespace .derived.names.haproxy }}
    {{- $_ := set $.change "service" .spec }}
  {{- end }}
  {{- /* Whoever may install a policy may read it. */}}
  {{- range $owner, $policy := dict .derived.names.full .derived.networkPolicy .derived.names.haproxy (.derived.haproxy).networkPolicy }}
    {{- $name := print $owner "-network-policy" }}
    {{- if $policy }}
      {{- if not (lookup "networking.k8s.io/v1" "NetworkPolicy" $.derived.names.namespace $name) }}
        {{- $_ := set $.change "newPolicies" (append $.change.newPolicies $name) }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $_ = set .change "variables" .found.variables }}

  {{- $old := include "redisha.installed.values" .installed | fromJson }}
  {{- range $key, $new := include "redisha.installed.values" $wanted | fromJson }}
    {{- $value := get $old $key }}
    {{- $differs := not (deepEqual $value $new) }}
    {{- if eq $key "persistentVolume.size" }}
      {{- $before := include "redisha.thousandths" (toString $value) | atoi }}
      {{- $after := include "redisha.thousandths" (toString $new) | atoi }}
      {{- $differs = and $before $after (ge (sub (max $before $after) (min $before $after)) 1000) }}
    {{- else if kindIs "map" $value }}
      {{- $differs = include "redisha.update.lacks" (list $value $new) }}
    {{- end }}
    {{- if and $differs (hasKey $old $key) }}
      {{- $_ := set $.change.fields $key (toJson $value) }}
    {{- end }}
  {{- end }}
  {{- $selectors := list (dig "spec" "selector" "matchLabels" dict .installed) $wanted.spec.selector.matchLabels }}
  {{- $otherService := ne (dig "spec" "serviceName" "" .installed) $wanted.spec.serviceName }}
  {{- $_ = set .change "changesSelector" (or $otherService (ne (include "redisha.update.lacks" $selectors) "")) }}

  {{- $oldPods := dict }}
  {{- $newPods := dict }}
  {{- include "redisha.update.fields" (dict "fields" $oldPods "path" "" "key" "" "value" .installed.spec.template) }}
  {{- include "redisha.update.fields" (dict "fields" $newPods "path" "" "key" "" "value" $wanted.spec.template) }}
  {{- $_ = set .change "changesPods" (not (deepEqual $oldPods $newPods)) }}
{{- end }}

{{/* Prints something if the first map lacks an entry of the second. Further entries may come from a post-renderer or a webhook. */}}
{{- define "redisha.update.lacks" }}
  {{- range $name, $text := last . }}
    {{- if ne (get (first $) $name) $text }}
      {{- $name }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* Adds the state of each member to .change.pods. */}}
{{- define "redisha.update.pods" }}
  {{- range $name := .derived.names.member }}
    {{- $pod := lookup "v1" "Pod" $.derived.names.namespace $name }}
    {{- $state := empty $pod | ternary "missing" "unready" }}
    {{- range dig "status" "conditions" list $pod }}
      {{- if and (eq .type "Ready") (eq .status "True") }}
        {{- $state = "ready" }}
      {{- end }}
    {{- end }}
    {{- $_ := set $.change "pods" (append $.change.pods $state) }}
  {{- end }}
{{- end }}

{{/*
Prints something if the members have had no password in an earlier revision, and their overlap may still run. The StatefulSet's status
changes with each new pod, and its managedFields have the time of that.
*/}}
{{- define "redisha.update.wasOpen" }}
  {{- $isRecent := ne (dig "status" "currentRevision" "" .installed) (dig "status" "updateRevision" "" .installed) }}
  {{- range dig "metadata" "managedFields" list .installed }}
    {{- $age := sub (now | unixEpoch) (toDate "2006-01-02T15:04:05Z07:00" (toString .time) | unixEpoch) }}
    {{- $isRecent = or $isRecent (le $age (int64 $.Values.authOverlapSeconds)) }}
  {{- end }}
  {{- if and $isRecent (gt (dig "metadata" "generation" 1 .installed | int) 1) }}
    {{- range (lookup "apps/v1" "ControllerRevision" .derived.names.namespace "").items }}
      {{- $isOurs := dig "metadata" "ownerReferences" list . | toJson | contains (printf `"name":%q` $.derived.names.server) }}
      {{- if and $isOurs (not (toJson .data | regexMatch `"name":"AUTH(_FILE)?"`)) }}
        {{- .metadata.name }}
      {{- end }}
    {{- end }}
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
