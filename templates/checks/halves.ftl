<#-- Values that do only a part of what they were most likely written for. Each finding names the short way to the whole. A protection that
     is missing is an error, unless a written false says so. A password in plain text and alerts that cannot fire are warnings; the rest
     are notes. -->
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
</#if>
<#if hasOldNames && release.tls.secretName != "">
  <@c.guess "tls-file-names", "tls.secretName", "must have the keys redis.crt and redis.key, or the pods do not start",
      "For a Secret of the type kubernetes.io/tls, set tls.enabled to true. Otherwise write tls.certFile: redis.crt."/>
</#if>
<#if hasFront && !hasOwnFront && release.haproxy.tls.certificate?ends_with("/tls.crt")>
  <@c.guess "tls-file-names", "haproxy.tls.keyName", "must hold the private key too, or HAProxy does not start, and tls.crt usually does not",
      "For a Secret of the type kubernetes.io/tls, remove haproxy.tls, set tls.enabled to true and name it in tls.secretName."/>
</#if>

<#if on(values.tls.enabled) && !redis.ports.hasTls>
  <@c.unprotected "unused-tls", "tls.enabled", "does not encrypt Redis, because redis.tlsPort is written without a port",
      "Remove redis.port and redis.tlsPort from your values."/>
</#if>

<#-- Passwords. -->
<#if !on(values.passwordSecret)>
<#elseif !redis.hasPassword>
  <@c.unprotected "unused-password", "passwordSecret", "does not protect Redis, because auth is false", "Remove one of the two."/>
<#else>
  <#if !sentinel.hasPassword>
    <@c.warning "unused-password", "passwordSecret", "does not protect Sentinel, because sentinel.auth is false", "Remove that key from your values." + intended/>
  </#if>
  <#if text(values.existingSecret) != text(values.passwordSecret)>
    <@c.unprotected "two-secrets", "passwordSecret", "does not reach Redis, which takes its password from existingSecret",
        "Remove existingSecret. For two passwords, name the Secret of Redis here and that of Sentinel in sentinel.existingSecret."/>
  </#if>
</#if>

<#if release.restore.sources?seq_contains("ssh") && text(values.restore.ssh.knownHosts)?trim == "">
  <@c.unprotected "unchecked-host", "restore.ssh.knownHosts", "is missing, so the data would come from whichever server answers at that name",
      "Write the lines that ssh-keyscan prints for it, once you have compared them with its keys." + intended, "restore.ssh.source"/>
</#if>

<#-- The pods set no limits where the configuration may decide the logins itself (wants_limits in secrets.sh). -->
<#if redis.hasPassword && !sentinel.hasPassword && !values.sentinel.openToChanges>
  <#assign opening = "", hasOwnLogin = false>
  <#list input.sentinel.lines as line>
    <#assign isDefaultUser = line.name == "user" && line.first == "default">
    <#assign hasOwnLogin = hasOwnLogin || line.name?matches("requirepass|aclfile")
        || isDefaultUser && !(line.arguments?seq_contains("nopass") && line.text?matches(r".*(\+@all|allcommands).*"))>
    <#if isDefaultUser || line.name?matches("include|sentinel-(user|pass)") || line.name == "rename-command" && line.first?matches("(?i)acl|auth|sentinel")>
      <#assign opening = line.key>
    </#if>
  </#list>
  <#if opening != "" && !hasOwnLogin>
    <@c.unprotected "unlimited-sentinel", opening, "keeps the pods from limiting Sentinel, so whoever reaches it may be able to replace the master",
        input.sentinel.users?seq_contains("default")?then("Take the user 'default' out of it.", "Set sentinel.auth to true.")
            + " To keep it as it is, write sentinel.openToChanges: true."/>
  </#if>
</#if>

<#assign exporterVersion = r"v?(1\.\d{1,2})\.\d+([-@].*)?">
<#if release.hasExporter && (redis.hasPassword || release.networkPolicy??) && text(values.exporter.tag)?matches(exporterVersion)>
  <#if versionNumber(text(values.exporter.tag)?replace(exporterVersion, "$1", "r")) lt versionNumber("1.83")>
    <@c.unprotected "open-exporter", "exporter.tag", "is older than v1.83.0, so its path /scrape gives keys and values to whoever may read metrics",
        "Give a newer tag, or remove it for the default." + intended/>
  </#if>
</#if>

<#list input.emptied as key>
  <#if key != "networkPolicy.clients" && !on(values.allowHalfProtection)>
    <@c.error "empty-protection", key, "is empty, so it is not clear whether you want this protection", "Write true or false."/>
  </#if>
</#list>

<#-- Network policies. -->
<#assign guardsMembers = release.networkPolicy??, guardsProxy = release.hasHaproxy && release.haproxy.hasNetworkPolicy>
<#assign hasClients = on(values.networkPolicy.clients), setClients = "Name who may connect in networkPolicy.clients, such as [{namespace: shop}]">
<#if input.emptied?seq_contains("networkPolicy.clients") && !guardsMembers && !c.written("networkPolicy.enabled")>
  <@c.unprotected "empty-protection", "networkPolicy.clients", "is empty, so there is no policy and every pod of the cluster may connect",
      setClients + ". For no policy, write networkPolicy.enabled: false."/>
</#if>
<#-- A false beside a policy that is on is a decision. It keeps a warning, since it may be a copy of a default. -->
<#if release.hasHaproxy && !guardsProxy && (guardsMembers || hasClients)>
  <@c.finding "open-proxy", !(on(values.allowHalfProtection) || guardsMembers && c.written("haproxy.networkPolicy.enabled")),
      hasClients?then("networkPolicy.clients", "networkPolicy.enabled"),
      "does not cover HAProxy, so every pod of the cluster reaches the master through it",
      useShort("networkPolicy.clients", setClients, "haproxy.networkPolicy.enabled") + intended/>
</#if>
<#if !guardsMembers && (guardsProxy || hasClients)>
  <@c.finding "open-members", !(on(values.allowHalfProtection) || guardsProxy && c.written("networkPolicy.enabled")),
      hasClients?then("networkPolicy.clients", "haproxy.networkPolicy.enabled"),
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
  <#if c.hasDefaultMaxmemory()>
    <@c.warning "default-maxmemory", "redis.resources.limits.memory",
        "comes with a maxmemory of " + c.derivedMaxmemory() + "mb, which is half of it, so an installed release with more data refuses writes",
        "Write redis.maxmemoryPercent: 50 to agree, or a size in redis.config.maxmemory, where 0 means none."/>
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
