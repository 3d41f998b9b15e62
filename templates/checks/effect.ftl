<#-- Values that have no effect because of another one. For passwords, TLS, persistence and restores that is an error, unless the user
     has written the other value too: then it is a decision, and a warning. -->
<#import "lib.ftl" as c>

<#macro needs other, isOn, keys>
  <#list keys as key>
    <#if !isOn && c.changed(key)>
      <#assign flag = other?matches(".*(auth|enabled)")>
      <@c.finding "no-effect", key?replace(facts.notVital, "", "r")?matches(facts.vital) && !c.written(other), key,
          "has no effect, because " + other + flag?then(" is false", " is not set"),
          "Set " + other + flag?then(" to true", "") + ", or remove this key."/>
    </#if>
  </#list>
</#macro>

<#macro overridden key, by, isOn>
  <#if isOn && c.changed(key)>
    <@c.warning "overridden", key, "has no effect, because " + by + " is used instead", "Remove one of the two."/>
  </#if>
</#macro>

<#macro ofOtherCharts key, ours, isError, when="">
  <#if c.changed(key) && !c.written(ours)>
    <@c.finding "global-value", isError, key, "has no effect on this release", "Set " + ours + " as well" + when + "."/>
  </#if>
</#macro>

<#assign s3 = values.restore.s3, claims = on(values.persistentVolume.enabled)>
<@needs "auth", on(values.auth), ["redisPassword"]/>
<@needs "auth", on(values.auth) || on(values.restore.existingSecret), ["existingSecret"]/>
<@needs "sentinel.auth", on(values.sentinel.auth), ["sentinel.password", "sentinel.existingSecret"]/>
<@needs "redis.tlsPort", on(values.redis.tlsPort), ["redis.tlsReplication"]/>
<@needs "sentinel.tlsPort", on(values.sentinel.tlsPort), ["sentinel.tlsReplication"]/>
<@needs "redis.tlsPort", on(values.redis.tlsPort) || on(values.sentinel.tlsPort), ["tls.secretName"]/>
<@needs "haproxy.tls.enabled", on(values.haproxy.tls.enabled), ["haproxy.tls.secretName"]/>
<@needs "haproxy.enabled", on(values.haproxy.enabled), ["haproxy.tls.enabled"]/>
<@needs "persistentVolume.enabled", claims, ["persistentVolume.size", "persistentVolume.storageClass"]/>
<@needs "restore.s3.source", on(s3.source), ["restore.s3.access_key", "restore.s3.secret_key", "restore.s3.endpoint", "restore.s3.existingSecret"]/>
<@needs "restore.ssh.source", on(values.restore.ssh.source), ["restore.ssh.key", "restore.ssh.knownHosts"]/>
<@needs "backup.enabled", on(values.backup.enabled), ["backup.existingClaim", "backup.s3.destination", "backup.schedule"]/>
<@needs "backup.s3.destination", on(values.backup.s3.destination), ["backup.s3.existingSecret", "backup.s3.endpoint"]/>
<@needs "join.host", on(values.join.host), ["join.port"]/>
<#if c.changed("haproxy.service.nodePort") && text(values.haproxy.service.type) != "NodePort">
  <@c.warning "no-effect", "haproxy.service.nodePort", "has no effect, because the Service is of another type",
      "Set haproxy.service.type to NodePort, or remove this key."/>
</#if>
<@overridden "redisPassword", "existingSecret", on(values.auth) && on(values.existingSecret)/>
<@overridden "sentinel.password", "sentinel.existingSecret", on(values.sentinel.auth) && on(values.sentinel.existingSecret)/>
<@overridden "restore.s3.secret_key", "restore.s3.existingSecret", on(s3.existingSecret)/>
<@overridden "haproxy.extraConfig", "haproxy.customConfig", on(values.haproxy.customConfig)/>
<@ofOtherCharts "global.redis.password", "auth", !on(values.auth)/>
<@ofOtherCharts "global.imageRegistry", "imageRegistry", false/>
<#if claims>
  <@ofOtherCharts "global.storageClass", "persistentVolume.storageClass", false, " for a new release, and to null for an installed one"/>
  <@ofOtherCharts "global.defaultStorageClass", "persistentVolume.storageClass", false, " for a new release, and to null for an installed one"/>
  <#-- An empty map does not count, since Helm cannot see it. -->
  <#assign wantsClaims = input.written?join(" ")?matches(r"(?s)(.* )?persistentVolume\..*")>
  <#list ["hostPath.path", "emptyDir"] as key>
    <#if c.changed(key)>
      <@c.finding "no-effect", !wantsClaims, key, "has no effect, because the data is on a PersistentVolumeClaim",
          "Set persistentVolume.enabled to false, or remove this key."/>
    </#if>
  </#list>
</#if>

<#-- A part such as the exporter has settings, and nobody has switched it on or off. -->
<#list input.switchedOff as part>
  <#assign first = "">
  <#list facts.parts[part]![] as key>
    <#assign first = (first == "" && c.changed(key))?then(key, first)>
  </#list>
  <@needs part + ".enabled", c.written(part + ".enabled"), [first]/>
</#list>
