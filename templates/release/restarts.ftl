<#-- Sets the members of "mounts": which scripts each kind of pod mounts, and the checksum that restarts it when something changes
     that it reads only at its start. The record render.Mounts describes them. -->

<#-- The same texts must give the same checksum in every version, or an upgrade would restart the pods for nothing. -->
<#macro deriveMounts name uses otherTexts>
  <#assign parts = [], purposes = []>
  <#list uses.read as file>
    <#assign content = files.main[file]!"">
    <#-- The lines that reach a running server restart no pod. -->
    <#if release.hasLiveSettings && liveLines[file]??>
      <#assign content = ("\n" + content)?replace(liveLines[file], "", "r")>
    </#if>
    <#assign parts = parts + [content]>
  </#list>
  <#list uses.mount as purpose>
    <#if files.scripts[purpose]??>
      <#assign purposes = purposes + [purpose]>
      <#list sorted(files.scripts[purpose]?keys) as file>
        <#assign parts = parts + [files.scripts[purpose][file]]>
      </#list>
    </#if>
  </#list>
  <@put into = mounts key = name value = {"scripts": purposes, "checksum": sha256((parts + otherTexts)?join("\n"))}/>
</#macro>

<#assign ofMembers = []>
<#list sorted(files.health?keys) as file>
  <#assign ofMembers = ofMembers + [files.health[file]]>
</#list>
<#if release.hasExporter>
  <#assign ofMembers = ofMembers + [release.exporter.script]>
</#if>
<@deriveMounts "members", fileTable.members, ofMembers/>
<@deriveMounts "proxies", fileTable.proxies, []/>

<#-- A haproxy.cfg of the user gets the passwords only at its start. Everybody who may read pods sees the checksum,
     so each guess of a password is made expensive, with nothing but the SHA-256 that Helm has. -->
<#if release.hasHaproxy && release.haproxy.hasCustomConfig>
  <#assign passwords = []>
  <#list [release.redis.password!{}, release.sentinel.password!{}] as password>
    <#assign passwords = passwords + on(password.literal)?then([text(password.literal)], [])>
  </#list>
  <#if passwords?has_content>
    <@derive into = mounts.proxies checksum = sha256(repeated(sha256(([mounts.proxies.checksum] + passwords)?join("\n")), 40000))/>
  </#if>
</#if>
