{{/* Images, and single values that need nothing but a look at another one. */}}

{{- define "redis-ha.checks-options.oldest" }}
  {{- $versioned := printf "^(?:.*/)?%v(?:-alpine|-debian|-ubuntu)?:v?(\\d{1,2}(?:\\.\\d{1,2})?)(?:[-._@][^/]*)?$" (lower .product) }}
  {{- $name := printf "%v:%v" (.image.repository | default "") (.image.tag | default "") }}
  {{- $tag := regexReplaceAll $versioned $name "$1" }}
  {{- if and
      (regexMatch (printf "^(?:%v)$" $versioned) $name)
      (lt (add (mul (index (splitList "." (ternary $tag (printf "%v.99" $tag) (contains "." $tag))) 0 | toString | atoi) 100)
        (index (splitList "." (printf "%v.0" (ternary $tag (printf "%v.99" $tag) (contains "." $tag)))) 1 | toString | atoi)) (add
          (mul (index (splitList "." .least) 0 | toString | atoi) 100) (index (splitList "." (printf "%v.0" .least)) 1 | toString | atoi))) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "old-image"
        "key" .key
        "problem" (printf "is %v %v, but %v need %v %v or newer" .product $tag .users .product .least)
        "fix" "Give a newer tag, or remove it for the default."
        "at" "") }}
  {{- end }}
{{- end }}

{{/* A name with an expression is left to the rules about the finished objects. */}}
{{- define "redis-ha.checks-options.objectName" }}
  {{- if and
      .isUsed
      (ne .name "")
      (not (contains "{{" .name))
      (not (regexMatch (printf "^(?:[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)$") .name)) }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "object-name"
        "key" .key
        "problem" "is a name that no object in Kubernetes can have"
        "fix" "Give a name of lower-case letters, digits, dashes and dots."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-options" }}
{{ if has "image" .input.changed }}
  {{- include "redis-ha.checks-options.oldest" (dict
      "key" "image.tag"
      "image" .Values.image
      "product" "Redis"
      "least" "6.2"
      "users" "the scripts, which pause writes during a hand-over,") }}
  {{- $repository := .Values.image.repository | default "" }}
  {{- if and (regexMatch (printf "^(?:(.*/)?valkey/valkey)$") $repository) (eq (.Values.image.tag | default "") .facts.defaultTag) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "valkey-tag"
        "key" "image.repository"
        "problem" (printf "is Valkey, but image.tag is %v, the default version of Redis" .facts.defaultTag)
        "fix" "Use the profile valkey, or give a version of Valkey in image.tag."
        "at" "") }}
  {{- else if regexMatch (printf "^(?:(.*/)?bitnami\\w*/(redis|valkey).*)$") $repository }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "bitnami-image"
        "key" "image.repository"
        "problem" "is an image of Bitnami, and those do not work here"
        "fix" "Remove image for the official one of Redis, or use the profile valkey."
        "at" "") }}
  {{- end }}
{{- end }}
{{- if and (has "haproxy.image" .input.changed) .Values.haproxy.enabled (not .Values.haproxy.customConfig) }}
  {{- include "redis-ha.checks-options.oldest" (dict
      "key" "haproxy.image.tag"
      "image" .Values.haproxy.image
      "product" "HAProxy"
      "least" "2.6"
      "users" "the directives in haproxy.cfg") }}
{{- end }}
{{ $storageClass := .Values.persistentVolume.storageClass | default "" }}
{{- include "redis-ha.checks-options.objectName" (dict
    "key" "existingSecret"
    "name" (.Values.existingSecret | default "")
    "isUsed" (not (empty .Values.auth))) }}
{{- include "redis-ha.checks-options.objectName" (dict
    "key" "sentinel.existingSecret"
    "name" (.Values.sentinel.existingSecret | default "")
    "isUsed" (not (empty .Values.sentinel.auth))) }}
{{- include "redis-ha.checks-options.objectName" (dict
    "key" "tls.secretName"
    "name" (.Values.tls.secretName | default "")
    "isUsed" (not (empty (or .Values.redis.tlsPort .Values.sentinel.tlsPort)))) }}
{{- include "redis-ha.checks-options.objectName" (dict
    "key" "haproxy.tls.secretName"
    "name" (.Values.haproxy.tls.secretName | default "")
    "isUsed" (not (empty (and .Values.haproxy.enabled .Values.haproxy.tls.enabled)))) }}
{{- include "redis-ha.checks-options.objectName" (dict
    "key" "persistentVolume.storageClass"
    "name" $storageClass
    "isUsed" (not (empty (and .Values.persistentVolume.enabled (ne $storageClass "-"))))) }}
{{- include "redis-ha.checks-options.objectName" (dict
    "key" "backup.existingClaim"
    "name" (.Values.backup.existingClaim | default "")
    "isUsed" (not (empty .Values.backup.enabled))) }}
{{ if lt .Values.authOverlapSeconds 180 }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "short-overlap"
      "key" "authOverlapSeconds"
      "problem" "may be over before HAProxy's pods see a changed Secret, and they refuse clients until they do"
      "fix" "Give at least 180."
      "at" "") }}
{{- end }}
{{- if and (not .Values.acl.users) (not .Values.acl.defaultUser) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "no-user"
      "key" "acl.defaultUser"
      "problem" "is false, and there is no other user"
      "fix" "Add one to acl.users."
      "at" "") }}
{{- end }}
{{- if and
    (not .input.sentinel.custom)
    (not (regexMatch (printf "^(?:[^\\x22']*((\\x22[^\\x22]*\\x22|'[^']*')(\\s[^\\x22']*|$))*)$") (.Values.sentinel.bind | default ""))) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "quotes"
      "key" "sentinel.bind"
      "problem" "has unbalanced quotes"
      "fix" "Write the addresses without quotes."
      "at" "") }}
{{- end }}
{{ range $id, $reason := .Values.ignoreChecks | default dict }}
  {{- if eq (trim $reason) "" }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "ignore-checks"
        "key" (printf "ignoreChecks.%v" $id)
        "problem" "has no reason"
        "fix" "Say why this check does not apply."
        "at" "") }}
  {{- else if has $id $.facts.binding }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ignore-checks"
        "key" (printf "ignoreChecks.%v" $id)
        "problem" "has no effect, because such values cannot be rendered"
        "fix" "Remove it."
        "at" "") }}
  {{- else if and (not (has $id $.facts.ids)) (not (contains "/" $id)) }}
    {{- include "redis-ha.checks-lib.warning" (dict
        "id" "ignore-checks"
        "key" (printf "ignoreChecks.%v" $id)
        "problem" "is not the id of a check"
        "fix" "Give the id that a message shows in brackets."
        "at" "") }}
  {{- end }}
{{- end }}
{{- end }}
