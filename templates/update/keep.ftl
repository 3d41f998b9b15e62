<#-- The defaults that an update replaces, because the installed release needs another value. "helm upgrade" and --from each gather
     the facts of the record check.Found, and apply what this writes, unless the user has written the key.
     A kept value is a comma and a JSON list with key, value and note. -->
<#import "../release/lib.ftl" as r>
<#import "../checks/lib.ftl" as c>

<#macro keepWithNote key value note>
, [=node([key, value, found.byHelm?then("KEPT: ", "redisha: ") + note])]
</#macro>

<#macro keep key value reason of="">
  <@keepWithNote key, value, found.byHelm?then(
      key + " is " + text(value) + ", as in the installed release, because ",
      "keeping " + key + "=" + text(value) + of + ", since ") + reason + ". Add it to your values."/>
</#macro>

<#-- No default lowers a version. An older Redis may not read the data, and an older HAProxy may not read the user's configuration. -->
<#macro keepImage key container wanted program>
  <#assign installed = text(found.images[container]!"")?split("/")?last, name = text(wanted.repository)?split("/")?last + ":">
  <#assign tag = installed?remove_beginning(name)>
  <#if installed?starts_with(name) && c.rankOf(text(wanted.tag)) gt 0 && c.rankOf(tag) gt c.rankOf(text(wanted.tag))>
    <@keep key, tag, "the default " + text(wanted.tag) + " is an older " + program/>
  </#if>
</#macro>

<#assign ofMembers = " of StatefulSet " + found.name>

<#-- Helm asks for all stages but "proxy" and "rollout" before it has derived more than the first names. -->
<#if keepStage == "logins" && found.byAnotherChart>
  <#assign hasPassword = found.variables?seq_contains("AUTH") || found.variables?seq_contains("AUTH_FILE")>

  <#-- What another chart has installed without a password stays open, if the values name none.
       An expression in existingSecret may come to nothing, which only a derived release shows. -->
  <#assign namesNone = !on(values.redisPassword) && !on(values.existingSecret) || on(valueAt(release, "redis.password.awaited"))>
  <#if !hasPassword && on(values.auth) && namesNone>
    <@keep "auth", false, found.byHelm?then("its clients", "the clients" + ofMembers) + " have no password"/>
  </#if>

  <#-- Where Redis has a password and Sentinel has none, the default lets nobody change Sentinel without a login. -->
  <#assign sentinelWasOpen = hasPassword && !found.variables?seq_contains("SENTINELAUTH")>
  <#assign sentinelGetsLimits = !on(values.sentinel.auth) && !on(values.sentinel.openToChanges)>
  <#if sentinelWasOpen && sentinelGetsLimits>
    <@keep "sentinel.openToChanges", true,
        "scripts may change " + found.byHelm?then("its Sentinels", "the Sentinels" + ofMembers) + " without a login"/>
  </#if>

<#elseif keepStage == "ids">
  <#-- A Sentinel that came back with another id would be counted twice. -->
  <#assign otherKind = !on(values.sentinel.namespacedIds)>
  <#if found.textWithIds?contains(r.sentinelId(0, otherKind))>
    <@keep "sentinel.namespacedIds", otherKind, "the Sentinels know each other by their ids", ofMembers/>
  </#if>

<#elseif keepStage == "image">
  <@keepImage "image.tag", "redis", values.image, "server"/>

<#elseif keepStage == "proxyImage" && on(values.haproxy.enabled)>
  <@keepImage "haproxy.image.tag", "haproxy", values.haproxy.image, "HAProxy"/>

<#elseif keepStage == "headless">
  <#if text(found.announce.clusterIP) == "None" && !on(values.announceServices.headless)>
    <@keep "announceServices.headless", true, "Kubernetes cannot give a headless Service an address"/>
  </#if>

<#elseif keepStage == "proxy" && release.hasHaproxy && !found.hasProxies>
  <#-- HAProxy is on by default. But where Redis demands a certificate and HAProxy would not, adding it would let everybody in. -->
  <#assign demandsCertificate = release.redis.ports.dialledWithTls && release.redis.authClients && text(values.redis.authClients) != "optional">
  <#if demandsCertificate && release.haproxy.clientCa == "">
    <@keep "haproxy.enabled", false, "HAProxy would show its own certificate for clients that have none"/>
  </#if>

<#elseif keepStage == "rollout" && release.hasHaproxy && text(values.haproxy.kind) != "DaemonSet">
  <#assign surge = "haproxy.deploymentStrategy.rollingUpdate.maxSurge", pods = release.haproxy.pods>
  <#assign startsFirstByDefault = text(valueAt(values, surge)) == "0" && number(valueAt(pods.updateStrategy, "rollingUpdate.maxSurge")) == 1>

  <#-- A required anti-affinity of the installed proxy keeps the new one away, even if the new one has none. -->
  <#assign apartBy = [], isRepelled = false>
  <#list r.items(valueAt(pods.affinity, "podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")) as term>
    <#assign apartBy = apartBy + [text(valueAt(term, "topologyKey"))]>
  </#list>
  <#list found.proxiesApartBy as topologyKey>
    <#assign isRepelled = isRepelled || !apartBy?seq_contains(topologyKey)>
  </#list>
  <#if startsFirstByDefault && isRepelled>
    <@keepWithNote surge, 0, "this update stops the installed proxy first, since its anti-affinity could leave the new one without a node."
        + " Clients cannot connect until the new one is ready."/>
  </#if>
</#if>
