<#-- Values that do only a part of what they were most likely written for. Each finding names the short way to the whole. A password in
     plain text, an open port behind a policy and alerts that cannot fire are warnings; the rest are notes. -->
<#import "lib.ftl" as c>
<#assign redis = release.redis, sentinel = release.sentinel, intended = " To keep it as it is, add this check to ignoreChecks.">

<#-- A short key gives way to what is written, also to a copy of a default. -->
<#function useShort key, setIt, written>
  <#return on(valueAt(values, key))?then("Remove " + written + " from your values.", setIt + c.written(written)?then(", and remove " + written + ".", "."))>
</#function>

<#-- TLS. A configuration of the user has ports of its own. -->
<#assign hasFront = release.hasHaproxy && release.haproxy.hasTls, hasOwnFront = release.hasHaproxy && release.haproxy.hasCustomConfig>
<#assign tlsKey = on(values.tls.enabled)?then("tls.enabled", redis.ports.hasTls?then("redis.tlsPort", sentinel.ports.hasTls?then("sentinel.tlsPort", "haproxy.tls.enabled")))>
<#assign secrets = redis.hasPassword?then("the password and the data", "the data")>
<#assign hasOldNames = release.hasTls && release.tls.cert == "/tls-certs/redis.crt" && !c.written("tls.certFile")>
<#assign setTls = "Set tls.enabled to true" + release.hasTls?then(hasOldNames?then(", which reads tls.crt and tls.key of the Secret", ""), " and name a Secret in tls.secretName")>
<#assign keepCertificates = (redis.ports.hasTls && redis.authClients && !c.written("redis.authClients"))?then(
    " To go on demanding client certificates, set redis.authClients and sentinel.authClients to \"yes\".", "")>
<#if release.hasTls || hasFront || on(values.tls.enabled)>
  <#if redis.ports.hasPlain && !redis.hasCustomConfig || sentinel.ports.hasPlain && !sentinel.hasCustomConfig>
    <#assign plain = redis.ports.hasPlain?then("Redis", "Sentinel"), ports = redis.ports.hasPlain?then("redis.port", "sentinel.port")>
    <@c.finding "plain-members", false, tlsKey,
        (tlsKey == "haproxy.tls.enabled")?then("encrypts only the way from clients to HAProxy", "leaves the plain port of " + plain + " open")
            + ", so the pods send each other " + redis.ports.hasPlain?then(secrets, sentinel.hasPassword?then("its password", "its state")) + " in plain text",
        useShort("tls.enabled", setTls, ports) + " An installed release needs a downtime for that." + keepCertificates + intended, "",
        !(redis.ports.hasPlain && redis.hasPassword || sentinel.ports.hasPlain && sentinel.hasPassword)/>
  </#if>
  <#if !release.hasHaproxy || hasOwnFront>
  <#elseif !hasFront>
    <@c.finding "plain-proxy", false, tlsKey, "does not reach HAProxy, so clients send it " + secrets + " in plain text",
        useShort("tls.enabled", setTls, "haproxy.tls.enabled") + " Clients then need TLS, and the certificate needs the name of HAProxy's Service."
            + keepCertificates + intended, "", !redis.hasPassword/>
  <#elseif release.haproxy.hasReadOnly && !release.haproxy.readOnlyHasTls>
    <@c.finding "plain-read-port", false, "haproxy.readOnly.enabled", "opens a port without TLS, so its clients send " + secrets + " in plain text",
        "Set haproxy.readOnly.tls to true. Its clients then need TLS." + intended, "", !redis.hasPassword/>
  </#if>
  <#if release.hasOtherSide && !release.otherSideHasTls>
    <@c.finding "plain-standby", false, "standby.host", "is dialled without TLS, so " + secrets + " travel between the two sides in plain text",
        useShort("tls.enabled", setTls, "standby.tls") + " The other side then needs TLS too." + intended, "", !redis.hasPassword/>
  </#if>
  <#list [["backup.enabled", "backup.s3.endpoint"], ["restore.s3.source", "restore.s3.endpoint"]] as keys>
    <#if on(valueAt(values, keys[0])) && text(valueAt(values, keys[1])!"")?starts_with("http://")>
      <@c.guess "plain-store", keys[1], "begins with http://, so the dump travels in plain text", "Use an address with https://." + intended/>
    </#if>
  </#list>
  <#if !redis.hasPassword && !c.written("auth") && !redis.hasCustomConfig && !c.has(input.redis, "user|aclfile|requirepass|include")
      && release.hasHaproxy?then(hasFront && release.haproxy.clientCa == "", redis.ports.hasTls && !redis.authClients)>
    <@c.guess "tls-without-login", tlsKey, "encrypts, but asks for neither a password nor a client certificate, so everybody gets in",
        "Name a Secret with a password in passwordSecret, or write auth: false."/>
  </#if>
</#if>
<#if hasOldNames && release.tls.secretName != "">
  <@c.guess "tls-file-names", "tls.secretName", "must have the keys redis.crt and redis.key, or the pods do not start",
      "For a Secret of the type kubernetes.io/tls, set tls.enabled to true. Otherwise write tls.certFile: redis.crt."/>
</#if>
<#if hasFront && !hasOwnFront && release.haproxy.tls.certificate?ends_with("/tls.crt")>
  <@c.guess "tls-file-names", "haproxy.tls.keyName", "must hold the private key too, or HAProxy does not start, and tls.crt usually does not",
      "For a Secret of the type kubernetes.io/tls, remove haproxy.tls, set tls.enabled to true and name it in tls.secretName."/>
</#if>

<#if on(values.passwordSecret) && !(redis.hasPassword && sentinel.hasPassword)>
  <@c.warning "unused-password", "passwordSecret", "does not protect " + redis.hasPassword?then("Sentinel, because sentinel.auth", "Redis, because auth") + " is false",
      "Remove that key from your values." + intended/>
</#if>

<#-- Network policies. -->
<#assign guardsMembers = release.networkPolicy??, guardsProxy = release.hasHaproxy && release.haproxy.hasNetworkPolicy>
<#assign hasClients = on(values.networkPolicy.clients), setClients = "Name who may connect in networkPolicy.clients, such as [{namespace: shop}]">
<#if release.hasHaproxy && !guardsProxy && (guardsMembers || hasClients)>
  <@c.warning "open-proxy", hasClients?then("networkPolicy.clients", "networkPolicy.enabled"),
      "does not cover HAProxy, so every pod of the cluster reaches the master through it",
      useShort("networkPolicy.clients", setClients, "haproxy.networkPolicy.enabled") + intended/>
</#if>
<#if !guardsMembers && (guardsProxy || hasClients)>
  <@c.warning "open-members", hasClients?then("networkPolicy.clients", "haproxy.networkPolicy.enabled"),
      "does not cover the members, so every pod of the cluster reaches Redis and Sentinel directly",
      useShort("networkPolicy.clients", setClients, "networkPolicy.enabled") + intended/>
</#if>
<#if guardsProxy && !hasClients && !release.haproxy.networkPolicy.ingress?has_content>
  <@c.guess "no-clients", "haproxy.networkPolicy.enabled", "admits no application to HAProxy", setClients + "." + intended/>
</#if>

<#-- Alerts. -->
<#assign rule = values.prometheusRule, monitor = values.exporter.serviceMonitor, proxyMonitor = values.haproxy.metrics.serviceMonitor>
<#assign hasOperator = on(values.prometheusOperator.enabled), setOperator = "Set prometheusOperator.enabled to true">
<#assign hasRules = on(rule.enabled) && (on(rule.alerts) || on(rule.rules)), hasMonitor = release.hasExporter && on(monitor.enabled)>
<#if on(rule.enabled) && !hasRules>
  <@c.warning "no-alerts", hasOperator?then("prometheusOperator.enabled", "prometheusRule.enabled"), "makes a PrometheusRule without any rule, so no alert can fire",
      useShort("prometheusOperator.enabled", setOperator, "prometheusRule.alerts") + intended/>
<#elseif hasOperator && hasRules && !hasMonitor>
  <@c.warning "no-alerts", "prometheusOperator.enabled", "makes no ServiceMonitor for the exporter, so the alerts get no metrics",
      "Remove exporter.serviceMonitor.enabled from your values." + intended/>
</#if>

<#-- kube-prometheus-stack selects all three objects by the label "release". Another Prometheus may select each kind in another way. -->
<#assign selected = []>
<#if hasMonitor>
  <#assign selected += [{"key": "exporter.serviceMonitor.labels", "labels": texts(monitor.labels), "loss": "the metrics of Redis"}]>
</#if>
<#if release.hasHaproxy && release.haproxy.hasMetrics && on(proxyMonitor.enabled)>
  <#assign selected += [{"key": "haproxy.metrics.serviceMonitor.labels", "labels": texts(proxyMonitor.labels), "loss": "the metrics of HAProxy"}]>
</#if>
<#if hasRules>
  <#assign selected += [{"key": "prometheusRule.additionalLabels", "labels": texts(rule.additionalLabels), "loss": "the alerts"}]>
</#if>
<#assign giver = "", isStack = false, lacking = [], lost = []>
<#list selected as object>
  <#if !object.labels?has_content>
    <#assign lacking += [text(object.key)], lost += [text(object.loss)]>
  <#elseif giver == "" || !isStack && object.labels["release"]??>
    <#assign giver = text(object.key), isStack = object.labels["release"]??>
  </#if>
</#list>
<#if giver != "" && lacking?has_content>
  <@c.finding "prometheus-labels", false, giver,
      "is not repeated in " + lacking?join(" and ") + ", so a Prometheus that selects by these labels does not load " + lost?join(" and "),
      "Write the labels in prometheusOperator.labels instead" + hasOperator?then(".", ", and set prometheusOperator.enabled to true.") + intended, "", !isStack/>
</#if>

<#-- Memory. -->
<#assign hasSize = on(values.redis.containerMemory), given = redisBytes((values.redis.config.maxmemory)!0)>
<#assign setSize = "Write the memory of Redis in redis.containerMemory, which gives every container requests and a memory limit">
<#if !redis.hasCustomConfig && (given gt 0 || c.derivedMaxmemory() gt 0)>
  <#if !c.written("redis.config.maxmemory-policy") && !c.has(input.redis, "maxmemory-policy|include") && text((values.redis.config["maxmemory-policy"])!) == "volatile-lru">
    <@c.finding "eviction-policy", false, "redis.config.maxmemory-policy",
        "is not chosen, so a full Redis evicts keys with a TTL, such as locks and sessions, and refuses writes when no such key is left",
        "Write noeviction for data that must stay, allkeys-lru for a cache, or volatile-lru.",
        hasSize?then("redis.containerMemory", (given gt 0)?then("redis.config.maxmemory", "redis.maxmemoryPercent")), !hasSize/>
  </#if>
  <#assign request = (thousandths(text(valueAt(values, "redis.resources.requests.memory")!"")) / 1000)?long>
  <#if !c.written("redis.resources") && request gt 0 && request lt given>
    <@c.guess "partial-resources", "redis.config.maxmemory", "is more than the memory that Redis requests, so a full node evicts its pod early",
        setSize + ". Half of it is for data, unless you keep maxmemory."/>
  </#if>
</#if>
<#if c.changed("redis.resources")>
  <#assign hasCpuLimit = on(valueAt(values, "redis.resources.limits.cpu")), unlimited = []>
  <#list ["sentinel", "splitBrainDetection", "init"] + release.hasExporter?then(["exporter"], []) + release.hasHaproxy?then(["haproxy", "haproxy.init"], []) as part>
    <#if !on(valueAt(values, text(part) + ".resources.limits"))>
      <#assign unlimited += [text(part) + ".resources"]>
    </#if>
  </#list>
  <#-- Redis needs a memory limit for its own sake. A CPU limit is usually there for a quota, which demands limits of every container. -->
  <#if hasCpuLimit && unlimited?has_content>
    <@c.guess "partial-resources", "redis.resources", "limits only one container; there are no limits in " + unlimited?join(", "),
        setSize + ". A quota on limits.cpu also needs a CPU limit in each of those keys."/>
  <#elseif !hasCpuLimit && !(valueAt(values, "redis.resources.requests.cpu"))??>
    <@c.guess "partial-resources", "redis.resources", "replaces the default as a whole, so Redis requests no CPU",
        "Add requests.cpu. Or write the memory of Redis in redis.containerMemory instead."/>
  </#if>
</#if>

<#-- Placement. The proxies of a DaemonSet belong on the nodes of the clients. -->
<#if release.hasHaproxy>
  <#assign proxies = release.haproxy.pods>
  <#if (release.pods.priorityClassName == "") != (proxies.priorityClassName == "")>
    <#assign ofMembers = proxies.priorityClassName == "">
    <@c.guess "partial-priority", ofMembers?then("priorityClassName", "haproxy.priorityClassName"),
        "does not apply to " + ofMembers?then("HAProxy, through which all clients connect", "the members, which have the data"),
        "Write it in global.priorityClassName, which applies to both." + intended/>
  </#if>
  <#if on(valueAt(release.pods.affinity, "nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution")) && text(values.haproxy.kind) != "DaemonSet"
      && !on(valueAt(proxies.affinity, "nodeAffinity")) && !on(values.haproxy.nodeSelector)>
    <@c.guess "partial-affinity", on(values.affinity)?then("affinity", "additionalAffinities"), "chooses the nodes of the members, but not those of HAProxy",
        "Choose the nodes with nodeSelector, which applies to all pods, or repeat the nodeAffinity in haproxy.additionalAffinities." + intended/>
  </#if>
</#if>
