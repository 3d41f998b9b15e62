{{- define "redis-ha.settings.sh" }}
# What the scripts know about this release. HAProxy's pods read the first paragraph, and restart only when that changes.
# shellcheck disable=SC2034
NAMESPACE={{ include "redis-ha.shellWord" .release.names.namespace }}
FULL_NAME={{ include "redis-ha.shellWord" .release.names.full }}
REPLICAS={{ .release.replicas }}
BY_NAME={{ include "redis-ha.shellWord" (toString .release.sentinel.speaksHostnames) }}
TLS_CA={{ if .release.hasTls }}{{ include "redis-ha.shellWord" .release.tls.ca }}{{ end }}
TLS_CERT={{ if .release.hasTls }}{{ include "redis-ha.shellWord" .release.tls.cert }}{{ end }}
TLS_KEY={{ if .release.hasTls }}{{ include "redis-ha.shellWord" .release.tls.key }}{{ end }}
REDIS_TLS={{ if .release.redis.ports.dialledWithTls }}--tls{{ end }}
SENTINEL_TLS={{ if .release.sentinel.ports.dialledWithTls }}--tls{{ end }}
JOIN_TLS={{ if .release.joinsWithTls }}--tls{{ end }}
REDIS_WANTS_CERTIFICATE={{ include "redis-ha.shellWord" (toString .release.redis.authClients) }}
SENTINEL_WANTS_CERTIFICATE={{ include "redis-ha.shellWord" (toString .release.sentinel.authClients) }}

GROUP={{ include "redis-ha.shellWord" .release.redis.masterGroup }}
QUORUM={{ .release.sentinel.quorum }}
# The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
REDIS_PORT={{ .release.redis.ports.dialled }}
SENTINEL_PORT={{ .release.sentinel.ports.dialled }}
REPLICATION_PORT={{ .release.redis.replicationPort }}
{{- if .release.sentinel.tlsReplication }}
MONITORED_PORT={{ .release.redis.ports.tls }}
PEER_PORT={{ .release.sentinel.ports.tls }}
{{- else }}
MONITORED_PORT={{ .release.redis.ports.plain }}
PEER_PORT={{ .release.sentinel.ports.dialled }}
{{- end }}
REDIS_SECRET={{ if .release.redis.hasPassword }}{{ include "redis-ha.shellWord" .release.redis.password.secret }}{{ end }}
SENTINEL_SECRET={{ if .release.sentinel.hasPassword }}{{ include "redis-ha.shellWord" .release.sentinel.password.secret }}{{ end }}
NEVER_MASTER="{{ range $index := .release.redis.neverMaster }} {{ $index }}{{ end }} "
POD_MANAGEMENT={{ include "redis-ha.shellWord" .Values.podManagementPolicy }}
INTERVAL={{ .Values.splitBrainDetection.interval }}
RETRY_INTERVAL={{ .Values.splitBrainDetection.retryInterval }}
HAND_OVER_SECONDS={{ .release.handOverSeconds }}
QUICK_HAND_OVER={{ include "redis-ha.shellWord" (toString .Values.redis.quickHandOver) }}
RESTORES={{ include "redis-ha.shellWord" (toString (not (empty .release.restore.sources))) }}
BUNDLED_MODULES={{ include "redis-ha.shellWord" (toString .Values.redis.bundledModules) }}
JOIN_HOST={{ if .release.joins }}{{ include "redis-ha.shellWord" .Values.join.host }}{{ end }}
{{- if .release.joins }}
JOIN_PORT={{ .Values.join.port }}
REPLICA_PRIORITY={{ include "redis-ha.shellWord" (ternary 100 (index (default dict .Values.redis.config) "replica-priority") (kindIs "invalid" (index (default dict .Values.redis.config) "replica-priority"))) }}
TLS_REPLICATION={{ if .release.redis.ports.hasTls }}{{ if .release.redis.tlsReplication }}yes{{ else }}no{{ end }}{{ end }}
{{- end }}
{{ end }}
