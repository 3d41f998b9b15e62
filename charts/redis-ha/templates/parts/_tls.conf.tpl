{{- define "redis-ha.tls.conf" }}
tls-cert-file {{ include "redis-ha.redisWord" .release.tls.cert }}
tls-key-file {{ include "redis-ha.redisWord" .release.tls.key }}
{{- if ne .release.tls.dhParams "" }}
tls-dh-params-file {{ include "redis-ha.redisWord" .release.tls.dhParams }}
{{- end }}
{{- if ne .release.tls.ca "" }}
tls-ca-cert-file {{ include "redis-ha.redisWord" .release.tls.ca }}
{{- end }}
{{- end }}
