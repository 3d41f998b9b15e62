{{/* The TLS settings that redis.conf and sentinel.conf share. */}}

{{- define "redis-ha.tls.conf" }}
tls-cert-file {{ include "redis-ha.redisWord" .derived.tls.cert }}
tls-key-file {{ include "redis-ha.redisWord" .derived.tls.key }}
{{- if ne .derived.tls.dhParams "" }}
tls-dh-params-file {{ include "redis-ha.redisWord" .derived.tls.dhParams }}
{{- end }}
{{- if ne .derived.tls.ca "" }}
tls-ca-cert-file {{ include "redis-ha.redisWord" .derived.tls.ca }}
{{- end }}
{{- end }}
