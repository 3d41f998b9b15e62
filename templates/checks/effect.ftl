<#-- Values that have no effect because of another one, where that is more than the switch that keys.ftl checks. -->
<#import "lib.ftl" as c>

<#macro overridden key, by, isOn>
  <#if isOn && c.changed(key) && c.written(by)>
    <@c.warning "overridden", key, "has no effect, because " + by + " is used instead", "Remove one of the two."/>
  <#elseif isOn && c.changed(key) && by?ends_with("existingSecret") && !by?starts_with("restore.") && on(values.passwordSecret)>
    <@c.warning "overridden", key, "has no effect, because passwordSecret is used instead", "Remove one of the two."/>
  <#elseif isOn && c.changed(key)>
    <@c.warning "overridden", key, "has no effect, because a profile sets " + by + " to " + text(valueAt(values, by)),
        "Remove it, or set " + by + " to \"\"."/>
  </#if>
</#macro>

<#macro ofOtherCharts key, ours, isError, when="">
  <#if c.changed(key) && !c.written(ours)>
    <@c.finding "global-value", isError, key, "has no effect on this release", "Set " + ours + " as well" + when + "."/>
  </#if>
</#macro>

<#assign s3 = values.restore.s3, claims = on(values.persistentVolume.enabled)>
<#if c.changed("haproxy.service.nodePort") && text(values.haproxy.service.type) != "NodePort">
  <@c.warning "no-effect", "haproxy.service.nodePort", "has no effect, because the Service is of another type",
      "Set haproxy.service.type to NodePort, or remove this key."/>
</#if>
<#assign spread = values.haproxy.topologySpreadConstraints!{}>
<#if c.changed("haproxy.topologySpreadConstraints") && !spread.enabled?? && !on(values.topologySpreadConstraints.enabled)>
  <@c.warning "no-effect", "haproxy.topologySpreadConstraints", "has no effect, because neither this spread nor the top-level one is enabled",
      "Add enabled: true to it, or remove it."/>
</#if>
<@overridden "redisPassword", "existingSecret", on(values.auth) && on(values.existingSecret)/>
<#list ["redis", "sentinel"] as server>
  <#if on(values.tls.enabled) && !c.written(server + ".tlsPort") && on(values[server].port) && number(values[server].port) == number(values[server].tlsPort)>
    <@c.error "same-port", server + ".port", "keeps the port without TLS that tls.enabled needs for TLS", "Remove " + server + ".port from your values."/>
  </#if>
</#list>
<#if c.changed("passwordSecret") && on(values.auth) && !on(values.existingSecret)>
  <@c.error "no-effect", "passwordSecret", "has no effect, because existingSecret is written and empty", "Remove existingSecret."/>
</#if>
<#if c.changed("passwordSecret") && on(values.sentinel.auth) && !on(values.sentinel.existingSecret) && !on(values.sentinel.password)>
  <@c.error "no-effect", "sentinel.existingSecret", "is empty, which keeps passwordSecret from Sentinel", "Remove sentinel.existingSecret."/>
</#if>
<#if on(values.redis.containerMemory) && thousandths(text(values.redis.containerMemory)) lt thousandths("32Mi")>
  <@c.error "too-little-memory", "redis.containerMemory", "is too little for Redis and the containers that prepare it", "Write at least 32Mi."/>
</#if>
<@overridden "sentinel.password", "sentinel.existingSecret", on(values.sentinel.auth) && on(values.sentinel.existingSecret)/>
<@overridden "restore.s3.secret_key", "restore.s3.existingSecret", on(s3.existingSecret)/>
<@overridden "haproxy.extraConfig", "haproxy.customConfig", on(values.haproxy.customConfig)/>
<@overridden "haproxy.globalConfig", "haproxy.customConfig", on(values.haproxy.customConfig)/>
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

<#-- Redis ignores the case of a name, and the default is written last. Two spellings of the user's own may be meant to add up. -->
<#list texts(values.redis.config) as name, value>
  <#assign lower = name?lower_case, preset = text((values.redis.config[lower])!)>
  <#if name != lower && preset != "" && preset != text(value) && !lower?contains(".") && !c.changed("redis.config." + lower)
      && !on(values.redis.customConfig)>
    <@c.warning "directive-name", "redis.config." + name, "has capital letters, so it does not replace the default of " + c.shown(lower),
        "Write it in lower case."/>
  </#if>
</#list>

<#-- A part such as the exporter has settings, and nobody has switched it on or off. -->
<#list input.switchedOff as part>
  <#assign first = "">
  <#list facts.parts[part]![] as below>
    <#assign key = part + "." + below>
    <#assign first = (first == "" && c.changed(key))?then(key, first)>
  </#list>
  <#-- Rules for who may connect ask for a policy. -->
  <#assign ingress = part + ".ingressRules", hasRules = c.changed(ingress) && (part == "networkPolicy" || on(values.haproxy.enabled))>
  <#if first != "" && !c.written(part + ".enabled")>
    <@c.switchedOff hasRules?then(ingress, first), part + ".enabled", hasRules && !on(values.allowHalfProtection)/>
  </#if>
</#list>
