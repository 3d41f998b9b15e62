<#-- The passwords of Redis and Sentinel, and what each demands of its user "default". -->
<#import "lib.ftl" as r>
<#assign redis = release.redis, sentinel = release.sentinel>

<#-- A password comes from the user's Secret, or else from the values. With neither, the pods wait for a Secret of our name;
     only the chart can generate one instead, in _passwords.tpl. -->
<#macro derivePassword server keys prefix literal ourSecret>
  <@derive into = server hasPassword = on(keys.auth)/>
  <#if on(keys.auth)>
    <#assign existing = evaluatedText(prefix + "existingSecret")>
    <@derive into = server password = {
        "secret": r.or(existing, ourSecret),
        "key": keys.authKey,
        "awaited": existing == "" && literal == "",
        "generated": false}/>
    <#if existing == "" && literal != "">
      <@derive into = server.password literal = literal/>
    </#if>
    <#if !release.passwordSecrets?seq_contains(server.password.secret)>
      <@derive passwordSecrets = release.passwordSecrets + [server.password.secret]/>
    </#if>
  </#if>
</#macro>

<@derive passwordSecrets = []/>
<@derivePassword redis, values, "", text(values.redisPassword), release.names.full/>
<@derivePassword sentinel, values.sentinel, "sentinel.", text(values.sentinel.password), release.names.full + "-sentinel"/>
<@derive
    hasPasswords = redis.hasPassword || sentinel.hasPassword
    <#-- While the release joins, the clients of the old server still need the user "default". -->
    hasDefaultUser = release.joins || on(values.acl.defaultUser)/>

<#-- Members give up a login only for a value that the user has written out, so a forgotten values file opens nothing. -->
<#assign ofRedis = {"access": "off", "written": false}>
<#if !redis.hasPassword>
  <#assign ofRedis = {"access": "open", "written": isDecided("auth")}>
<#elseif release.hasDefaultUser>
  <#assign ofRedis = {"access": "password", "written": isDecided("acl.defaultUser")}>
</#if>
<#assign isOpenOnPurpose = !sentinel.hasPassword && isDecided("sentinel.auth")>
<#assign letsEverybodyIn = !sentinel.hasPassword && !sentinel.hasCustomConfig && (sentinel.ports.hasPlain || !sentinel.authClients)>
<@derive logins = {
    "redis": ofRedis,
    "sentinel": {"access": sentinel.hasPassword?then("password", "open"), "written": isOpenOnPurpose},
    "sentinelIsForgotten": redis.hasPassword && letsEverybodyIn && !isOpenOnPurpose}/>
