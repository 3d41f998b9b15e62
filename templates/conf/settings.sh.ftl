<#-- The variables of the scripts in the pods. -->
# What the scripts know about this release.
# shellcheck disable=SC2034
NAMESPACE=[=release.names.namespace]
FULL_NAME=[=release.names.full]
STATEFUL_SET=[=release.names.server]
REPLICAS=[=release.replicas]
BY_NAME=[=release.sentinel.speaksHostnames?c]
<#if values.announceServices.headless>
HEADLESS=true
</#if>
<#if text(values.ipFamilyPolicy)?contains("Dual")>
DUAL_STACK=true
</#if>
TLS_CA=<#if release.hasTls>[=release.tls.ca]</#if>
TLS_CERT=<#if release.hasTls>[=release.tls.cert]</#if>
TLS_KEY=<#if release.hasTls>[=release.tls.key]</#if>
REDIS_TLS=<#if release.redis.ports.dialledWithTls>--tls</#if>
SENTINEL_TLS=<#if release.sentinel.ports.dialledWithTls>--tls</#if>
JOIN_TLS=<#if release.joinsWithTls || release.otherSideHasTls>--tls</#if>
REDIS_WANTS_CERTIFICATE=[=release.redis.authClients?c]
SENTINEL_WANTS_CERTIFICATE=[=release.sentinel.authClients?c]
GROUP=[=release.redis.masterGroup]
QUORUM=[=release.sentinel.quorum]
# The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
REDIS_PORT=[=release.redis.ports.dialled]
SENTINEL_PORT=[=release.sentinel.ports.dialled]
REPLICATION_PORT=[=release.redis.replicationPort]
<#if release.sentinel.tlsReplication>
MONITORED_PORT=[=release.redis.ports.tls]
PEER_PORT=[=release.sentinel.ports.tls]
<#else>
MONITORED_PORT=[=release.redis.ports.plain]
PEER_PORT=[=release.sentinel.ports.dialled]
</#if>
REDIS_SECRET=<#if release.redis.hasPassword>[=release.redis.password.secret]</#if>
SENTINEL_SECRET=<#if release.sentinel.hasPassword>[=release.sentinel.password.secret]</#if>
REDIS_ACCESS=[=release.logins.redis.access]
REDIS_ACCESS_WRITTEN=[=release.logins.redis.written?c]
SENTINEL_ACCESS=[=release.logins.sentinel.access]
SENTINEL_ACCESS_WRITTEN=[=release.logins.sentinel.written?c]
NEVER_MASTER="<#list release.redis.neverMaster as index> [=index]</#list> "
POD_MANAGEMENT=[=values.podManagementPolicy]
INTERVAL=[=values.splitBrainDetection.interval]
RETRY_INTERVAL=[=values.splitBrainDetection.retryInterval]
HAND_OVER_SECONDS=[=release.handOverSeconds]
QUICK_HAND_OVER=[=values.redis.quickHandOver?c]
RESTORES=[=release.restore.sources?has_content?c]
BUNDLED_MODULES=[=values.redis.bundledModules?c]
CUSTOM_COMMAND=[=(values.redis.customCommand?has_content || values.redis.customArgs?has_content)?c]
JOIN_HOST=<#if release.joins>[=values.join.host]</#if>
<#if release.joins>
JOIN_PORT=[=values.join.port]
TLS_REPLICATION=<#if release.redis.ports.hasTls><#if release.redis.tlsReplication>yes<#else>no</#if></#if>
</#if>
