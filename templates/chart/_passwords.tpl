{{/*
Gives a password to each server that needs one and has none in the values: that of the installed release, or else a new one. Where Helm
sees no cluster, every rendering would make another, so the chart renders no Secret, and the pods wait for that of the user.
*/}}
{{- define "redisha.passwords" }}
  {{- range $server := list "redis" "sentinel" }}
    {{- $password := (get $.derived $server).password | default dict }}
    {{- if $password.awaited }}
      {{- $search := dict "top" $ "server" $server "password" $password }}
      {{- include "redisha.passwords.installed" $search }}
      {{- if or $search.isOfUser (not (or $password.literal (include "redisha.seesCluster" $))) }}
        {{- $_ := unset $password "literal" }}
      {{- else }}
        {{- $_ := set (set (set $password "awaited" false) "generated" true) "literal" ($password.literal | default (randAlphaNum 32)) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{/*
Sets .password.literal to what the installed pods use, also if that is in another Secret or key, so that no application is locked out.
Without such pods, it takes the Secret that an earlier install has left. Sets .isOfUser if the user has created that Secret, which Helm
cannot take over. One that replaces a generated Secret does not count, since Helm would delete it if the chart left it out.
*/}}
{{- define "redisha.passwords.installed" }}
  {{- $names := .top.derived.names }}
  {{- include "redisha.passwords.source" . }}
  {{- $source := .source | default (dict "name" .password.secret "key" .password.key) }}
  {{- $secret := lookup "v1" "Secret" $names.namespace $source.name }}
  {{- $_ := set .password "literal" (dig "data" $source.key "" $secret | b64dec) }}
  {{- $isMade := or (dig "metadata" "labels" "release" "" $secret) (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $secret) }}
  {{- $_ = set . "isOfUser" (and $secret (eq $source.name .password.secret) (not $isMade) (or (not .source) .wasAwaited)) }}
  {{- if and .isStillAwaited (not $secret) (eq $source.name .password.secret) }}
    {{- $_ = set . "isOfUser" true }}
  {{- else if and .source (not .password.literal) }}
    {{- $read := printf "kubectl exec -n %s %s -c redis -- cat /run/redisha/passwords/%s" $names.namespace (first $names.member) .server }}
    {{- $store := printf "kubectl create secret generic %s -n %s --from-file=%s=/dev/stdin" $source.name $names.namespace $source.key }}
    {{- $adopt := list }}
    {{- if and (empty $secret) (eq $source.name .password.secret) }}
      {{- $object := printf "secret %s -n %s" $source.name $names.namespace }}
      {{- $adopt = list (printf "  kubectl label %s app.kubernetes.io/managed-by=Helm" $object)
            (printf "  kubectl annotate %s meta.helm.sh/release-name=%s meta.helm.sh/release-namespace=%s helm.sh/resource-policy=keep"
              $object $names.release $names.namespace) }}
    {{- end }}
    {{- list
          (printf "StatefulSet %s uses the password in the key '%s' of Secret %s, and that is gone." $names.server $source.key $source.name)
          "A new password would lock the applications out. Running pods still have the old one, and this puts it back:"
          (printf "  %s |" $read)
          (printf "    %s%s" $store (empty $secret | ternary "" " --dry-run=client -o yaml | kubectl apply --server-side --force-conflicts -f -"))
          (join "\n" $adopt)
          (printf "If no pod runs, look for the Secret in 'helm get manifest -n %s %s', or create it with a new password." $names.namespace $names.release)
          | compact | join "\n" | print "\n" | fail }}
  {{- else if ne $source.name .password.secret }}
    {{- $note := printf "KEPT: the password of %s is copied from Secret %s to Secret %s. From now on, change it there." (title .server) $source.name .password.secret }}
    {{- $_ = set .top "warnings" (append .top.warnings $note) }}
  {{- end }}
{{- end }}

{{/*
Sets .source to the name and key of the Secret from which the installed pods get the password, if they have one. Pods of DandyDeveloper's
chart have it in a variable. "helm template --dry-run=server" is no upgrade, so this does not rely on .installed.
*/}}
{{- define "redisha.passwords.source" }}
  {{- $names := .top.derived.names }}
  {{- $members := lookup "apps/v1" "StatefulSet" $names.namespace $names.server }}
  {{- $_ := set . "wasAwaited" (dig "metadata" "annotations" (printf "redisha.dev/create-%s-secret" .server) "" $members) }}
  {{- $_ = set . "isStillAwaited" (and .wasAwaited (not (dig "status" "readyReplicas" 0 $members))) }}
  {{- $pod := dig "spec" "template" "spec" dict $members }}
  {{- $variable := eq .server "redis" | ternary "AUTH" "SENTINELAUTH" }}
  {{- range $pod.containers }}
    {{- range has .name (list "redis" "sentinel") | ternary .env list }}
      {{- if eq .name $variable }}
        {{- $_ := set $ "source" (.valueFrom).secretKeyRef }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- range $pod.volumes }}
    {{- range eq .name "redisha-passwords" | ternary (.projected).sources list }}
      {{- $secret := .secret | default dict }}
      {{- range $secret.items }}
        {{- if eq .path $.server }}
          {{- $_ := set $ "source" (dict "name" $secret.name "key" .key) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
