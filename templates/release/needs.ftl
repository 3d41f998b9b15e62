<#-- Which pods need certificates and passwords. -->
<#assign redis = release.redis, sentinel = release.sentinel>
<#assign proxyHasTls = release.hasHaproxy && release.haproxy.hasTls>
<#assign proxyChecksClients = release.hasHaproxy && release.haproxy.clientCa != "">
<#assign membersHaveSecrets = release.hasPasswords || release.hasTls>

<#-- HAProxy dials the members, the old server of a join, and the other side of a pair. -->
<#assign proxyDialsWithTls = redis.ports.dialledWithTls || sentinel.ports.dialledWithTls || release.joinsWithTls || release.otherSideHasTls>

<#-- The user's own start of Sentinel gets the script only where Sentinel has written a password into its configuration. -->
<#assign hasOwnStart = on(values.sentinel.customCommand) || on(values.sentinel.customArgs)>
<@derive
    membersHaveSecrets = membersHaveSecrets
    hasSecrets = membersHaveSecrets || proxyHasTls
    proxyDialsWithTls = proxyDialsWithTls
    proxyHasMemberCertificates = proxyDialsWithTls || proxyChecksClients
    <#-- Through HAProxy, the test pod does not ask Redis itself. -->
    testDialsWithTls = sentinel.ports.dialledWithTls || proxyChecksClients || !release.hasHaproxy && redis.ports.dialledWithTls
    mendsSentinelConfig = hasOwnStart?then(redis.hasPassword && !sentinel.hasCustomConfig, membersHaveSecrets)/>
