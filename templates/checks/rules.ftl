<#-- The rules of "redisha validate" that follow from the values alone. Only the chart runs this file: redisha applies the rules to the
     finished objects. Severities and remedies come from rules.yaml. As in redisha, an error of ha/ stops nothing. -->
<#import "lib.ftl" as c>
<#assign members = release.replicas, redis = release.redis, sentinel = release.sentinel>
<#assign redisConf = redis.hasCustomConfig?then(redis.customConfig, redis.configLines?join("\n"))>
<#assign sentinelConf = sentinel.hasCustomConfig?then(sentinel.customConfig, sentinel.configLines?join("\n"))>
<#assign redisKey = redis.hasCustomConfig?then("redis.customConfig, ", "redis.config.")>
<#assign sentinelKey = sentinel.hasCustomConfig?then("sentinel.customConfig, ", "sentinel.config.")>

<#-- The number that ends the last line of a directive; for Sentinel it follows the group. -->
<#function setting conf, name, fallback>
  <#return number((fallback + " " + directive(conf, name))?trim?split(" ")?last)>
</#function>

<#-- A number of pods, or a percentage of them that is rounded up. -->
<#function pods share, all><#return share?ends_with("%")?then(((number(share?replace("%", "")) * all + 99) / 100)?int, number(share))></#function>

<#macro budget key, given, all, mustStay>
  <#if (given.minAvailable)?? || (given.maxUnavailable)??>
    <#assign gone = (given.minAvailable)???then(all - pods(text(given.minAvailable), all), pods(text(given.maxUnavailable), all))>
    <#if all gt 0 && gone lte 0>
      <@c.rule "ha/budget-forbids-draining", key, "lets none of the " + all + " pods ever be drained"/>
    <#elseif mustStay gt 0 && all - gone lt mustStay>
      <@c.rule "ha/budget-allows-losing-quorum", key, "lets " + gone + " of " + all + " members be drained together, and " + mustStay
          + " have to stay"/>
    </#if>
  </#if>
</#macro>

<#if members lt 3>
  <@c.rule "ha/too-few-members", "replicas", "is " + members + ", so the release is down when one member is lost"/>
<#elseif members % 2 == 0>
  <@c.rule "ha/even-members", "replicas", "is " + members + ", which survives no more losses than " + (members - 1)/>
</#if>
<#list release.extraObjects as object>
  <#assign isKeda = text(object.kind) == "ScaledObject">
  <#if (isKeda || text(object.kind) == "HorizontalPodAutoscaler") && text(valueAt(object, "spec.scaleTargetRef.kind")) == "StatefulSet"
      && text(valueAt(object, "spec.scaleTargetRef.name")) == release.names.server
      && ["", release.names.namespace]?seq_contains(text(valueAt(object, "metadata.namespace")))>
    <#assign least = number(isKeda?then(object.spec.minReplicaCount!0, object.spec.minReplicas!1))>
    <#assign most = number(isKeda?then(object.spec.maxReplicaCount!100, object.spec.maxReplicas!0))>
    <#-- A scaler that is paused or follows only the clock may never reach its bounds. -->
    <#assign ofScaler = texts(valueAt(object, "metadata.annotations")), triggers = object.spec.triggers![]>
    <#assign onlyCron = triggers?is_sequence && triggers?has_content>
    <#if onlyCron>
      <#list triggers as trigger>
        <#assign onlyCron = onlyCron && (trigger!"")?is_hash && text(valueAt(trigger, "type")) == "cron">
      </#list>
    </#if>
    <#assign followsLoad = !onlyCron && !ofScaler["autoscaling.keda.sh/paused-replicas"]??
        && text(ofScaler["autoscaling.keda.sh/paused"]!"")?lower_case != "true">
    <#if most gt 0 && ([least, 1]?max != members || most != members)>
      <@c.gradedRule "ha/members-scaled", (!isKeda || followsLoad) && (most gt members || least gt 0 && least lt release.majority), "extraObjects",
          "has a " + text(object.kind) + " for " + least + " to " + most + " members, but the release is rendered for " + members/>
    </#if>
  </#if>
</#list>
<#if sentinel.quorum lt release.majority && c.written("sentinel.quorum")>
  <@c.rule "ha/quorum-not-majority", "sentinel.quorum", "is less than a majority of the " + members + " Sentinels"/>
</#if>
<@budget "podDisruptionBudget", values.podDisruptionBudget!{}, members, (members lt 3)?then(0, release.majority)/>

<#assign downAfter = setting(sentinelConf, "sentinel down-after-milliseconds", "30000")>
<#if downAfter lt c.threshold("LEAST_DOWN_AFTER_MILLIS")>
  <@c.rule "ha/sentinel-down-after", sentinelKey + "down-after-milliseconds", "is " + downAfter + ", so a short pause of the master starts a failover"/>
</#if>
<#assign factor = c.threshold("LEAST_FAILOVER_FACTOR")>
<#if setting(sentinelConf, "sentinel failover-timeout", "180000") lt factor * downAfter>
  <@c.rule "ha/sentinel-failover-timeout", sentinelKey + "failover-timeout", "is less than " + factor + " times down-after-milliseconds"/>
</#if>
<#if members gt 1 && c.nameOf(values.image)?matches(facts.keepsOldVotes)>
  <@c.rule "ha/sentinel-keeps-old-votes", "image.tag", "is a Valkey in which one Sentinel alone may replace a healthy master, so writes can be lost"/>
</#if>

<#assign inSync = setting(redisConf, "min-replicas-to-write", "0")>
<#assign lag = setting(redisConf, "min-replicas-max-lag", "10"), leastLag = c.threshold("LEAST_LAG_SECONDS")>
<#if members gt 2 && (inSync == 0 || lag == 0)>
  <@c.rule "ha/min-replicas-off", redisKey + "min-replicas-to-write", "is off, so an isolated master keeps accepting writes that are lost later"/>
</#if>
<#if inSync gte members>
  <@c.rule "ha/min-replicas-above-members", redisKey + "min-replicas-to-write", "is more than the replicas, so no write is ever accepted"/>
<#elseif inSync gt 0 && inSync == members - 1>
  <@c.rule "ha/min-replicas-need-all", redisKey + "min-replicas-to-write", "requires every replica, so writes stop whenever one restarts"/>
</#if>
<#if members gt 1 && inSync gt 0 && lag gt 0 && (lag lt leastLag || lag gt leastLag && lag * 1000 gt downAfter)>
  <@c.rule "ha/min-replicas-max-lag", redisKey + "min-replicas-max-lag",
      (lag lt leastLag)?then("is " + lag + ", and replicas report once a second", "lets an isolated master accept writes after it has been replaced")/>
</#if>

<#assign limit = c.memoryLimit(), given = redisBytes(directive(redisConf, "maxmemory"))>
<#assign maxmemory = (given == 0 && !redis.hasCustomConfig)?then(c.derivedMaxmemory() * 1048576, given)>
<#assign claims = on(values.persistentVolume.enabled), onEmptyDir = !claims && !on((values.hostPath.path)!)>
<#assign options = (values.redis.customCommand![])?join(" ") + " " + (values.redis.customArgs![])?join(" ")>
<#assign saves = directive(redisConf, "save") != "" || !redisConf?matches(r"(?is)(.*\n)?[ \t]*save(\s.*)?")>
<#assign copiesInFiles = saves?then(1, 0) + (directive(redisConf, "appendonly")?lower_case == "yes")?then(2, 0)>
<#assign inFiles = (onEmptyDir && text((values.emptyDir.medium)!) == "Memory")?then(copiesInFiles * maxmemory, 0)>
<#if limit lt c.threshold("LEAST_BYTES")>
<#elseif maxmemory == 0>
  <#if !options?contains("--maxmemory ") && directive(redisConf, "include") == "" && !c.hasPlaceholder(directive(redisConf, "maxmemory"))>
    <@c.rule "ha/maxmemory-unset", "redis.resources.limits.memory", "is set and maxmemory is not, so all members are killed when the data reaches it",
        redis.hasCustomConfig?then("Write a maxmemory of half the limit into redis.customConfig, where redis.maxmemoryPercent has no effect.", "")/>
  </#if>
<#elseif inFiles gt 0 && maxmemory lt limit && maxmemory gt ((limit - inFiles) * c.threshold("MOST_MAXMEMORY_PERCENT") / 100)?long>
  <@c.rule "ha/maxmemory-above-limit", redisKey + "maxmemory", "leaves too little room for the files on the emptyDir in memory, which count against the limit",
      "Set appendonly to \"no\" and save to '\"\"', or raise the limit to " + ((2 * maxmemory + inFiles) / 1048576)?long + "Mi."/>
<#elseif maxmemory gt (limit * c.threshold("MOST_MAXMEMORY_PERCENT") / 100)?long>
  <@c.gradedRule "ha/maxmemory-above-limit", maxmemory gte limit, redisKey + "maxmemory",
      (maxmemory gte limit)?then("is not below the memory limit, so Redis is killed before it evicts",
          "is close to the memory limit, so Redis can be killed while it saves")/>
</#if>
<#assign volume = (thousandths(claims?then(text(values.persistentVolume.size), text((values.emptyDir.sizeLimit)!))) / 1000)?long>
<#if (claims || onEmptyDir) && volume gte c.threshold("LEAST_BYTES") && volume lt maxmemory>
  <@c.rule "ha/volume-too-small", claims?then("persistentVolume.size", "emptyDir.sizeLimit"),
      "is less than maxmemory, so a save or a full copy can fill the volume"/>
</#if>
<#-- The startup probe passes while Redis loads. -->
<#assign times = values.redis.livenessProbe>
<#assign loading = ((maxmemory gt 0)?then(maxmemory, limit) / c.threshold("LOADED_BYTES_PER_SECOND"))?int>
<#if !on(values.redis.startupProbe.enabled) && on(times.enabled)
    && loading gt number(times.initialDelaySeconds) + number(times.periodSeconds!10) * number(times.failureThreshold!3)>
  <@c.rule "ha/startup-budget-too-short", "redis.livenessProbe", "kills Redis before it has loaded its data, which takes some " + loading + " s"/>
</#if>

<#assign candidates = 0>
<#list release.indexes as index>
  <#assign candidates += redis.neverMaster?seq_contains(index)?then(0, 1)>
</#list>
<#if directive(redisConf, "replica-priority") == "0">
  <@c.rule "ha/replica-never-promoted", redisKey + "replica-priority", "is 0 for every member, so none is ever promoted"/>
<#elseif members gt 1 && candidates lt 2>
  <@c.rule "ha/replica-never-promoted", "ro_replicas", "leaves no member to promote when the master fails", "Leave at least two members out of it."/>
</#if>
<#if directive(redisConf, "replica-read-only")?lower_case == "no">
  <@c.rule "ha/replicas-accept-writes", redisKey + "replica-read-only", "lets replicas accept writes, which the master never gets"/>
</#if>
<#list facts.needed + redis.hasPassword?then(facts.neededWithPassword, []) as command>
  <#if redisConf?contains("rename-command") && redisConf?matches(r"(?is)(.*\n)?[ \t]*rename-command[ \t]+\x22?" + command + r"\x22?[ \t].*")
      && !sentinelConf?contains("rename-command")>
    <@c.rule "ha/sentinel-command-disabled", redisKey + "rename-command", "takes away " + command?upper_case + ", which the release needs"/>
  <#elseif !redis.hasCustomConfig && !sentinelConf?contains("rename-command")
      && (values.redis.disableCommands![])?join(" ")?matches("(?is)(.* )?" + command + "( .*)?")>
    <@c.rule "ha/sentinel-command-disabled", "redis.disableCommands", "takes away " + command?upper_case + ", which the release needs"/>
  </#if>
</#list>

<#macro reachable key, conf, bind, server>
  <#assign bound = directive(conf, "bind")>
  <#if bound?has_content?then(bound, bind)?matches(r"(-?(127\.[0-9.]+|::1|localhost)\s*)+")>
    <@c.rule "ha/redis-bound-to-loopback", key + "bind", "accepts no connections from other pods"/>
  <#elseif directive(conf, "protected-mode")?lower_case == "yes" && !server.hasPassword
      && directive(conf, "requirepass") + directive(conf, "user") + directive(conf, "aclfile") == "">
    <@c.rule "ha/redis-bound-to-loopback", key + "protected-mode", "accepts no connections from other pods without a password",
        "Set a password, or write no."/>
  </#if>
</#macro>
<#if redis.hasCustomConfig && redisConf?replace(r"replace-default-|[$\{].*", " ", "r")
    ?matches(r"(?is)(.*\n)?[ \t]*(requirepass |masterauth |user [^\n]* >)\x22?[^\s\x22].*")>
  <@c.rule "ha/literal-password", "redis.customConfig", "has a password in plain text, which ends up in a ConfigMap"/>
</#if>
<@reachable redisKey, redisConf, "", redis/>
<@reachable on(values.sentinel.bind)?then("sentinel.", sentinelKey), sentinelConf, text(values.sentinel.bind), sentinel/>

<#assign grace = number(values.redis.terminationGracePeriodSeconds)>
<#if members gt 1 && !(values.redis.lifecycle.preStop)??>
  <@c.rule "ha/redis-without-pre-stop", "redis.lifecycle.preStop", "is missing, so an update removes the master without a hand-over"/>
<#elseif members gt 1 && (grace == 0)?then(30, grace) lt release.handOverSeconds + setting(redisConf, "shutdown-timeout", "10")>
  <@c.rule "ha/grace-too-short", "redis.terminationGracePeriodSeconds", "leaves too little time for the hand-over and the last save"/>
</#if>

<#-- Whether a rule of the members' policy may lead to DNS. The names of its ports are not known. -->
<#if release.networkPolicy??>
  <#assign protocols = [], hasOwnPolicy = false>
  <#list release.extraObjects as object>
    <#assign hasOwnPolicy = hasOwnPolicy || text(object.kind) == "NetworkPolicy">
  </#list>
  <#list release.networkPolicy.egress as rule>
    <#assign leadsOut = !rule.selectors?has_content || release.names.namespace == "kube-system">
    <#list rule.selectors as peer>
      <#assign leadsOut = leadsOut || (peer!"")?is_hash && (valueAt(peer, "ipBlock.cidr")?? || valueAt(peer, "namespaceSelector")??
          && text(texts(valueAt(peer, "namespaceSelector.matchLabels"))["kubernetes.io/metadata.name"]!"") != release.names.namespace)>
    </#list>
    <#if leadsOut && !rule.ports?has_content>
      <#assign protocols += ["UDP", "TCP"]>
    </#if>
    <#list rule.ports![] as entry>
      <#assign first = number(entry.port!0), last = number(entry.endPort!first)>
      <#list c.dnsPorts() as port>
        <#if leadsOut && (first == 0 || first lte port && port lte last)>
          <#assign protocols += [text(entry.protocol!"TCP")]>
        </#if>
      </#list>
    </#list>
  </#list>
  <#if hasOwnPolicy>
  <#elseif !protocols?seq_contains("UDP")>
    <@c.rule "ha/policy-bars-dns", "networkPolicy.egressRules", "has no rule that lets the members out to DNS, UDP port 53"/>
  <#elseif !protocols?seq_contains("TCP")>
    <@c.mildRule "ha/policy-bars-dns", "networkPolicy.egressRules", "lets the members ask DNS by UDP and not by TCP"/>
  </#if>
</#if>

<#assign wantsCertificate = redis.ports.hasTls && redis.authClients && text(values.redis.authClients) != "optional">

<#if release.hasHaproxy>
  <#assign proxy = values.haproxy, proxies = number(values.haproxy.replicas), strategy = values.haproxy.deploymentStrategy!{}>
  <#assign deployment = text(proxy.kind) != "DaemonSet", rolls = deployment && text((strategy.type)!) != "Recreate">
  <@budget "haproxy.podDisruptionBudget", proxy.podDisruptionBudget!{}, deployment?then(proxies, 0), 0/>
  <#if deployment && proxies == 1 && members gt 1>
    <#assign limits = release.haproxy.pods.updateStrategy.rollingUpdate!{}>
    <#assign stopsFirst = !rolls || text(limits.maxSurge!"25%")?matches("0%?") || text(limits.maxUnavailable!"25%")?matches(r"[1-9]\d*|100%")>
    <@c.rule "ha/haproxy-single-replica", "haproxy.replicas", "is 1, so the loss of that pod cuts off all clients"
        + stopsFirst?then(", and each update stops it before the new one is ready, so no client can connect meanwhile", ""),
        stopsFirst?then("", "Run 2 or 3 proxies.")/>
  </#if>
  <#assign unavailable = text((strategy.rollingUpdate.maxUnavailable)!"25%")>
  <#if rolls && unavailable?matches("0%?") && text((strategy.rollingUpdate.maxSurge)!"25%")?matches("0%?")>
    <@c.rule "api/bad-rolling-update", "haproxy.deploymentStrategy.rollingUpdate", "has 0 for both maxSurge and maxUnavailable, so no pod may be replaced"/>
  <#elseif rolls && proxies gt 1 && on(proxy.hardAntiAffinity) && !on(proxy.affinity) && !text((strategy.rollingUpdate.maxSurge)!"25%")?matches("0%?")
      && number(unavailable?replace("%", "")) * unavailable?ends_with("%")?then(proxies, 100) lt 100>
    <@c.rule "ha/haproxy-update-deadlocks", "haproxy.deploymentStrategy", "needs a node without a proxy for an update"/>
  </#if>
  <#if !release.haproxy.hasCustomConfig>
    <#if wantsCertificate && redis.ports.dialledWithTls && release.haproxy.clientCa == "">
      <@c.gradedRule "ha/haproxy-lends-certificate", !redis.hasPassword, "haproxy.tls.authClients",
          "is off, so HAProxy admits clients without a certificate, and presents its own to Redis" + redis.hasPassword?then("", ", and Redis asks for no password")/>
    </#if>
    <#if micros(proxy.timeout.check) gt micros(proxy.checkInterval)>
      <@c.rule "ha/haproxy-check-outlasts-interval", "haproxy.timeout.check", "is longer than haproxy.checkInterval, so it delays the next check"/>
    </#if>
    <#if release.haproxy.maxconn == 0 && directive(release.haproxy.ownGlobal, "maxconn") == "">
      <@c.rule "ha/haproxy-without-maxconn", "haproxy.maxconn", "is not set, so HAProxy may allocate more memory than it has"/>
    </#if>
    <#if !c.written("haproxy.lifecycle") && !on(proxy.init.image.repository) && !on(proxy.init.image.tag) && (proxy.lifecycle.preStop)??
        && number(proxy.terminationGracePeriodSeconds!30) * 1000000 lt micros(proxy.hardStopAfter) + 3000000>
      <@c.rule "ha/haproxy-grace-too-short", "haproxy.terminationGracePeriodSeconds", "ends before haproxy.hardStopAfter does"/>
    </#if>
  </#if>
  <#if release.haproxy.hasMetrics && !release.haproxy.hasMetricsService && text(proxy.service.type)?matches("LoadBalancer|NodePort")>
    <@c.rule "ha/haproxy-publishes-metrics", "haproxy.metrics.separateService", "is false, so the statistics of HAProxy are seen outside the cluster"/>
  </#if>
</#if>

<#macro smallestLimits key, given, container>
  <#assign millicores = c.threshold(container + "_MILLICORES"), mebibytes = c.threshold(container + "_MEBIBYTES")>
  <#assign cpu = thousandths((given.limits.cpu)!), bytes = thousandths((given.limits.memory)!)>
  <#if cpu gt 0 && cpu lt millicores>
    <@c.rule "ha/limit-too-small", key + ".resources.limits.cpu", "is less than " + millicores + "m, which delays each change of master"/>
  </#if>
  <#if bytes gt 0 && bytes lt mebibytes * 1048576000>
    <@c.rule "ha/limit-too-small", key + ".resources.limits.memory", "is less than " + mebibytes + "Mi, so the container can be killed"/>
  </#if>
</#macro>

<#macro needsShell key, image>
  <#assign name = on(values.imageRegistry)?then("", image.repository) + ":" + image.tag>
  <#if name?matches(r"dhi\.io/.*|.*\bdistroless\b.*") && !name?matches(r".*[:-](dev|debug|compat)\b.*")>
    <@c.rule "ha/image-without-shell", key, "has no shell, but the containers start with one"/>
  </#if>
</#macro>

<@smallestLimits "splitBrainDetection", values.splitBrainDetection.resources!{}, "GUARD"/>
<@smallestLimits "sentinel", values.sentinel.resources!{}, "SENTINEL"/>
<@needsShell "image", values.image/>
<#if release.hasHaproxy>
  <@smallestLimits "haproxy", values.haproxy.resources!{}, "HAPROXY"/>
  <#assign initImage = values.haproxy.init.image>
  <@needsShell (on(initImage.repository) || on(initImage.tag))?then("haproxy.init.image", "haproxy.image"), {
      "repository": on(initImage.repository)?then(initImage.repository, values.haproxy.image.repository),
      "tag": on(initImage.tag)?then(initImage.tag, values.haproxy.image.tag)}/>
<#elseif sentinel.tlsReplication && !sentinel.speaksHostnames && !sentinel.hasCustomConfig && on(values.tls.issuerRef.name)>
  <@c.rule "ha/certificate-lacks-addresses", "sentinel.announceHostnames",
      "is off, so Sentinel gives clients the IP address of the master, and the Certificate has only host names"/>
</#if>
