{{/* Ports, certificates and who uses TLS with whom. */}}

{{- define "redis-ha.checks-tls.needsCa" }}
  {{- if and .server.ports.hasTls (or .server.authClients .server.tlsReplication) (not .server.hasCustomConfig) (eq .derived.tls.ca "") }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "no-ca"
        "key" "tls.caCertFile"
        "problem" (printf "is empty, but %v is to check the certificates %v and would not start without a CA" .name
          (ternary (printf "of its clients (%v.authClients: \"no\" would change that)" .name) "of the other members" .server.authClients))
        "fix" "Name the key of the Secret that holds the CA, such as ca.crt."
        "at" "") }}
  {{- end }}
{{- end }}

{{- define "redis-ha.checks-tls" }}
{{- $redis := .derived.redis }}
{{- $sentinel := .derived.sentinel }}
{{- $issued := not (empty .Values.tls.issuerRef.name) }}
{{- /* Sentinel has one switch for all that it dials: the Redis servers and the other Sentinels. */}}
{{- if and $sentinel.tlsReplication (not $sentinel.ports.hasTls) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "tls-links"
      "key" "sentinel.tlsPort"
      "problem" "is missing, but redis.port is 0: a Sentinel that speaks TLS to Redis does so to the other Sentinels, too"
      "fix" "Give sentinel.tlsPort a port, such as 26385."
      "at" "redis.port") }}
{{- else if and $sentinel.tlsReplication (not $redis.ports.hasTls) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "tls-links"
      "key" "redis.tlsPort"
      "problem" (printf "is missing, but %v: a Sentinel that speaks TLS to the other Sentinels does so to Redis, too"
        (ternary "sentinel.tlsReplication is true" "sentinel.port is 0" $sentinel.ports.hasPlain))
      "fix" "Give redis.tlsPort a port, such as 6385."
      "at" (ternary "sentinel.tlsReplication" "sentinel.port" $sentinel.ports.hasPlain)) }}
{{- else if ne $sentinel.tlsReplication $redis.tlsReplication }}
  {{- include "redis-ha.checks-lib.warning" (dict
      "id" "tls-links"
      "key" (printf "%v.tlsReplication" (ternary "sentinel" "redis" $sentinel.tlsReplication))
      "problem" (printf
        (print "is true, but %v.tlsReplication is not: replicas announce one port and Sentinels dial it in the language of "
          "the other, so no failover can work") (ternary "redis" "sentinel" $sentinel.tlsReplication))
      "fix" "Give both the same value."
      "at" "") }}
{{- end }}

{{ if .derived.hasTls }}
  {{- if eq .derived.tls.secretName "" }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "no-certificate"
        "key" "tls.secretName"
        "problem" "names no Secret, but a TLS port is on and redisha makes no certificates"
        "fix" "Make a Secret with certificate, key and CA (cert-manager does) and name it here."
        "at" (printf "%v.tlsPort" (ternary "redis" "sentinel" $redis.ports.hasTls))) }}
  {{- end }}
  {{- include "redis-ha.checks-tls.needsCa" (dict "name" "redis" "server" $redis "derived" .derived) }}
  {{- include "redis-ha.checks-tls.needsCa" (dict "name" "sentinel" "server" $sentinel "derived" .derived) }}
{{- else if $issued }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "no-tls-port"
      "key" "tls.issuerRef.name"
      "problem" "has no effect, because no TLS port is on"
      "fix" "Set redis.tlsPort."
      "at" "") }}
{{- end }}
{{- if and .Values.join.tls (not $redis.ports.hasTls) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "no-tls-port"
      "key" "join.tls"
      "problem" "is true, but the members have no certificates to trust"
      "fix" "Set redis.tlsPort and tls.secretName."
      "at" "") }}
{{- end }}
{{- if and .derived.hasExporter .Values.exporter.sslEnabled (not $redis.ports.hasTls) }}
  {{- include "redis-ha.checks-lib.error" (dict
      "id" "no-tls-port"
      "key" "exporter.sslEnabled"
      "problem" "is true, but Redis has no TLS port to speak to"
      "fix" "Give redis.tlsPort a port and tls.secretName a Secret, or leave sslEnabled off."
      "at" "") }}
{{- end }}
{{ if .derived.hasHaproxy }}
  {{- if and (eq (.Values.haproxy.tls.authClients | default "") "yes") (eq .derived.haproxy.clientCa "") }}
    {{- include "redis-ha.checks-lib.error" (dict
        "id" "no-ca"
        "key" "haproxy.tls.authClients"
        "problem" "needs TLS in HAProxy, and the CA of the members to check certificates with"
        "fix" "Set haproxy.tls.enabled, redis.tlsPort and tls.caCertFile."
        "at" "") }}
  {{- end }}
  {{- if and .derived.haproxy.hasTls (not (and $issued .derived.hasTls (hasSuffix "/tls-combined.pem" .derived.haproxy.tls.certificate))) }}
    {{- if eq .derived.haproxy.tls.secretName "" }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "no-certificate"
          "key" "haproxy.tls.secretName"
          "problem" "names no Secret, but haproxy.tls.enabled is true"
          "fix" "Name the Secret that holds certificate and key in one PEM file."
          "at" "haproxy.tls.enabled") }}
    {{- end }}
    {{- if not .Values.haproxy.tls.keyName }}
      {{- include "redis-ha.checks-lib.error" (dict
          "id" "no-certificate"
          "key" "haproxy.tls.keyName"
          "problem" "names no file, but haproxy.tls.enabled is true"
          "fix" "Name the key of the Secret that holds the PEM file, such as bundle.pem."
          "at" "haproxy.tls.enabled") }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
