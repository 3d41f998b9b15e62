<#-- The variables of the restore script. This text is an argument of a container, where the kubelet reads $$ as $, and Flux would replace a variable in braces. -->
KIND=[=source]
NAMESPACE=[=release.names.namespace]
if [ -n "$POD_NAMESPACE" ]; then NAMESPACE=$POD_NAMESPACE; fi
SERVICE=[=release.names.full].$NAMESPACE.svc
TIMEOUT=[=values.restore.timeout]
<#if source == "s3">
SOURCE=[=values.restore.s3.source?replace("$", "$$")]
OWNER="$NAMESPACE"_[=release.names.full]
ENDPOINT=[=(values.restore.s3.endpoint!"")?replace("$", "$$")]
REGION=[=(values.restore.s3.region!"")?replace("$", "$$")]
<#elseif source == "ssh">
SOURCE=[=values.restore.ssh.source?replace("$", "$$")]
KNOWN_HOSTS=[=(values.restore.ssh.knownHosts!"")?replace("$", "$$")]
<#else>
SOURCE=[=release.restore.redis.host]
SOURCE_PORT=[=release.restore.redis.port]
SOURCE_USER=[=release.restore.redis.user?replace("$", "$$")]
SOURCE_PASSWORD=[=release.restore.redis.password?replace("$", "$$")]
</#if>
