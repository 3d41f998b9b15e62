{{/* The variables of the scripts in the pods. */}}

{{- define "redis-ha.settings.sh" }}
# What the scripts know about this release. HAProxy's pods read the first paragraph, and restart only when that changes.
# shellcheck disable=SC2034
NAMESPACE={{ include "redis-ha.shellWord" .derived.names.namespace }}
FULL_NAME={{ include "redis-ha.shellWord" .derived.names.full }}
REPLICAS={{ .derived.replicas }}
BY_NAME={{ include "redis-ha.shellWord" (toString .derived.sentinel.speaksHostnames) }}
TLS_CA={{ if .derived.hasTls }}{{ include "redis-ha.shellWord" .derived.tls.ca }}{{ end }}
TLS_CERT={{ if .derived.hasTls }}{{ include "redis-ha.shellWord" .derived.tls.cert }}{{ end }}
TLS_KEY={{ if .derived.hasTls }}{{ include "redis-ha.shellWord" .derived.tls.key }}{{ end }}
REDIS_TLS={{ if .derived.redis.ports.dialledWithTls }}--tls{{ end }}
SENTINEL_TLS={{ if .derived.sentinel.ports.dialledWithTls }}--tls{{ end }}
JOIN_TLS={{ if .derived.joinsWithTls }}--tls{{ end }}
REDIS_WANTS_CERTIFICATE={{ include "redis-ha.shellWord" (toString .derived.redis.authClients) }}
SENTINEL_WANTS_CERTIFICATE={{ include "redis-ha.shellWord" (toString .derived.sentinel.authClients) }}

GROUP={{ include "redis-ha.shellWord" .derived.redis.masterGroup }}
QUORUM={{ .derived.sentinel.quorum }}
# The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
REDIS_PORT={{ .derived.redis.ports.dialled }}
SENTINEL_PORT={{ .derived.sentinel.ports.dialled }}
REPLICATION_PORT={{ .derived.redis.replicationPort }}
{{- if .derived.sentinel.tlsReplication }}
MONITORED_PORT={{ .derived.redis.ports.tls }}
PEER_PORT={{ .derived.sentinel.ports.tls }}
{{- else }}
MONITORED_PORT={{ .derived.redis.ports.plain }}
PEER_PORT={{ .derived.sentinel.ports.dialled }}
{{- end }}
{{- /* Running pods of 1.0.0 give up their password when they find nothing after the = of these two lines. */}}
REDIS_SECRET=
    {{- if .derived.redis.hasPassword }}{{ include "redis-ha.shellWord" .derived.redis.password.secret }}
    {{- else if not .derived.logins.redis.written }}""{{ end }}
SENTINEL_SECRET=
    {{- if .derived.sentinel.hasPassword }}{{ include "redis-ha.shellWord" .derived.sentinel.password.secret }}
    {{- else if not .derived.logins.sentinel.written }}""{{ end }}
REDIS_ACCESS={{ include "redis-ha.shellWord" .derived.logins.redis.access }}
REDIS_ACCESS_WRITTEN={{ include "redis-ha.shellWord" (toString .derived.logins.redis.written) }}
SENTINEL_ACCESS={{ include "redis-ha.shellWord" .derived.logins.sentinel.access }}
SENTINEL_ACCESS_WRITTEN={{ include "redis-ha.shellWord" (toString .derived.logins.sentinel.written) }}
NEVER_MASTER="{{ range $index := .derived.redis.neverMaster }} {{ $index }}{{ end }} "
POD_MANAGEMENT={{ include "redis-ha.shellWord" .Values.podManagementPolicy }}
INTERVAL={{ .Values.splitBrainDetection.interval }}
RETRY_INTERVAL={{ .Values.splitBrainDetection.retryInterval }}
HAND_OVER_SECONDS={{ .derived.handOverSeconds }}
QUICK_HAND_OVER={{ include "redis-ha.shellWord" (toString .Values.redis.quickHandOver) }}
RESTORES={{ include "redis-ha.shellWord" (toString (not (empty .derived.restore.sources))) }}
BUNDLED_MODULES={{ include "redis-ha.shellWord" (toString .Values.redis.bundledModules) }}
JOIN_HOST={{ if .derived.joins }}{{ include "redis-ha.shellWord" .Values.join.host }}{{ end }}
{{- if .derived.joins }}
JOIN_PORT={{ .Values.join.port }}
REPLICA_PRIORITY={{ include "redis-ha.shellWord" (ternary 100 (index (default dict .Values.redis.config) "replica-priority")
    (kindIs "invalid" (index (default dict .Values.redis.config) "replica-priority"))) }}
TLS_REPLICATION={{ if .derived.redis.ports.hasTls }}{{ if .derived.redis.tlsReplication }}yes{{ else }}no{{ end }}{{ end }}
{{- end }}
{{ end }}
