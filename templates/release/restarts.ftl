<#-- Sets the members of "mounts": which scripts each kind of pod mounts, and what its template carries of the files that it reads only
     at its start. Their checksum restarts it, and with their copy it can be made again after the ConfigMap has changed. The record
     render.Mounts describes them. -->

<#-- More tools read pods than ConfigMaps, so nothing is copied where the user may have written a password into a file. -->
<#function mayHavePassword file content>
  <#return (file == "haproxy.cfg")?then(
      release.hasHaproxy && [text(values.haproxy.customConfig), text(values.haproxy.globalConfig), text(values.haproxy.extraConfig)]?join("\n")
          ?replace(r"(?i)(auth )?\$\W?(SENTINEL)?AUTH\b", "", "r")?matches(r"(?is).*(auth|pass|secret|token).*"),
      file?ends_with(".conf") && ("\n" + content)?replace(r"(?m)^[\w .-]* \W?replace-default-(sentinel-)?auth\W?$", "", "r")?matches(
          r"(?is).*\n[\s#]*(sentinel\s+)?(\S*(pass|masterauth|primaryauth|secret|token)|user\s|rename-command\s+\S+\s+\W?\w|loadmodule[ \t]+\S+[ \t]+\S).*"))>
</#function>

<#-- The same texts must give the same checksum in every version, or an upgrade would restart the pods for nothing. -->
<#macro deriveMounts name uses otherTexts>
  <#assign parts = [], purposes = [], packed = [], isPrivate = false>
  <#list uses.read as file>
    <#assign content = files.main[file]!"">
    <#-- The lines that reach a running server restart no pod. -->
    <#if release.hasLiveSettings && liveLines[file]??>
      <#assign content = ("\n" + content)?replace(liveLines[file], "", "r")>
    </#if>
    <#assign parts = parts + [content]>
    <#-- In Base64, no tool takes a part of it for a variable of its own. Of the comments in haproxy.cfg, only those with ## stay. -->
    <#if files.main[file]??>
      <#assign needed = (file == "haproxy.cfg")?then(text(content)?replace(r"(?m)^ *# .*\n", "", "r"), content)>
      <#assign packed = packed + [file + ":" + base64(needed)], isPrivate = isPrivate || mayHavePassword(file, text(content))>
    </#if>
  </#list>
  <#list uses.mount as purpose>
    <#if files.scripts[purpose]??>
      <#assign purposes = purposes + [purpose]>
      <#list sorted(files.scripts[purpose]?keys) as file>
        <#assign parts = parts + [files.scripts[purpose][file]]>
      </#list>
    </#if>
  </#list>
  <#-- Linux starts no program with a variable of 128 KiB. -->
  <#assign copy = (isPrivate || packed?join(" ")?length gte 131000)?then("", packed?join(" "))>
  <@put into = mounts key = name value = {"scripts": purposes, "checksum": sha256((parts + otherTexts)?join("\n")), "files": copy}/>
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
