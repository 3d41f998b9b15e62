<#-- What the notes say about ports that ask for no password. -->
<#assign logins = release.logins>
<#if logins.redis.access == "open" && logins.redis.written>

auth is false: everybody who reaches Redis can read and write without a password.
<#elseif logins.redis.access == "open">

Redis<#if !release.sentinel.hasPassword> and Sentinel have<#else> has</#if> no password. To set one, give auth: true. Helm then generates it, unless existingSecret names a Secret.
</#if>
