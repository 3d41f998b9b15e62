<#-- Names, members, passwords, ports and pods of a release. -->
<#import "lib.ftl" as c>
<#assign names = release.names, redis = release.redis, others = release.replicas - 1>

<#assign origin = on(values.fullnameOverride)?then("fullnameOverride", on(values.nameOverride)?then("nameOverride", "release name"))>
<#if !names.full?matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?")>
  <@c.error "names", "", "the object names would begin with '" + c.shown(names.full) + "', which Kubernetes would refuse",
      "Choose a release name or fullnameOverride of small letters, digits and dashes.", origin/>
<#elseif names.full?matches(r"\d.*")>
  <@c.warning "names", "", "the Services would be called " + names.full + "-..., and most clusters refuse a Service whose name begins with a digit",
      "Choose a release name or fullnameOverride that begins with a letter.", origin/>
</#if>
<#-- The revision label of the pods adds 11 characters to the name of the StatefulSet, as a Job does to that of its CronJob. A label and
     the name of a Service hold 63. -->
<#assign added = [names.server?length - names.full?length + 11, text(names.announce?last)?length - names.full?length,
    release.hasBackups?then(18, 0), (release.hasHaproxy && on(valueAt(release, "haproxy.hasMetricsService")))?then(16, 0)]?max>
<#if !names.app?matches("[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?")>
  <@c.error "names", "nameOverride", "'" + c.shown(names.app) + "' is no value that a label can have",
      "Use letters, digits, dashes, dots and underscores, such as cache-1."/>
<#elseif names.full?length + added gt 63>
  <@c.error "names", "", "the object names would begin with '" + c.shown(names.full) + "', which is " + names.full?length
      + " characters long; Kubernetes would refuse the pods or the Services that are named after it",
      "Choose a release name or fullnameOverride that keeps it within " + (63 - added) + " characters"
      + (values.statefulSetSuffix == "server")?then(".", ", or a shorter statefulSetSuffix."), origin/>
</#if>
<#if names.dataVolume?matches("config|health|tls-certs|host-sys|script-mount|redisha-.*") || names.dataVolume == "conf" && on(values.configInMemory)>
  <@c.error "names", "dataVolumeOverride", "is the name of another volume of the members",
      "Choose another name" + (names.dataVolume == "conf")?then(", or set configInMemory to false.", ".")/>
</#if>
<#if !redis.masterGroup?matches("[A-Za-z0-9_.-]+")>
  <@c.error "names", "redis.masterGroupName", "'" + c.shown(redis.masterGroup) + "' is not a name that Sentinel accepts",
      "Use letters, digits, dots, dashes and underscores, such as mymaster."/>
</#if>
<#if text(values.enabled) == "false">
  <@c.warning "disabled", "enabled", "is false, so a parent chart would leave this release out", ""/>
</#if>
<#list input.changed as key>
  <#if key?matches(r"(labels|extraLabels|haproxy\.labels)\.(app|release)|haproxy\.labels\.component")>
    <@c.warning "selector-label", key, "is a label by which the Services find their pods, so this one is left out", "Use another key for your label."/>
  </#if>
</#list>

<#assign isStopped = values.replicas == 0>
<#if isStopped>
  <#assign retention = values.persistentVolumeClaimRetentionPolicy!{}, cause = "">
  <#if !on(values.persistentVolume.enabled)>
    <#assign cause = (release.hostPath??)?then("the next pods may start on other nodes than their folders", "the members have no volumes")>
  <#elseif on(retention.enabled) && text(retention.whenScaled) == "Delete">
    <#assign cause = "persistentVolumeClaimRetentionPolicy.whenScaled is Delete">
  <#elseif !c.savesData(c.givenConfig())>
    <#assign cause = "Redis does not save to its volume">
  </#if>
  <#if cause != "">
    <@c.error "stop-erases-data", "replicas", "is 0, which would lose the data, since " + cause,
        "Keep the members running. If the data may go, add stop-erases-data and a reason to ignoreChecks."/>
  </#if>
</#if>

<#-- One replica and a quorum of 2 stand in every copy of the values of DandyDeveloper's chart, so they are lowered. -->
<#assign minReplicas = "redis.config.min-replicas-to-write", wanted = number((values.redis.config["min-replicas-to-write"])!)>
<#if !isStopped && wanted gt others && !redis.hasCustomConfig && c.written(minReplicas)>
  <#assign there = (others == 1)?then("1 replica", (others == 0)?then("no", text(others)) + " replicas")>
  <@c.finding "min-replicas", wanted gt 1, minReplicas,
      (wanted gt 1)?then("is " + wanted + ", but a master here has " + there + ", so every write would be refused",
          "would refuse every write with no replicas; 0 is used"),
      "Give it at most " + others + ", one less than replicas."/>
</#if>
<#assign quorum = number(values.sentinel.quorum)>
<#assign tooMany = "is " + quorum + ", more than the " + release.replicas + " Sentinels that there are">
<#if isStopped>
<#elseif quorum gt [release.replicas, 2]?max>
  <@c.error "quorum", "sentinel.quorum", tooMany + ", so no failover could ever start", "Give at most " + release.replicas + ", or null for a majority."/>
<#elseif quorum gt release.replicas && c.written("sentinel.quorum")>
  <@c.warning "quorum", "sentinel.quorum", tooMany + "; 1 is used", "Set it to null for a majority."/>
<#elseif quorum gt 0 && quorum lt release.majority && !c.written("sentinel.quorum")>
  <@c.warning "quorum", "sentinel.quorum",
      "is " + quorum + ", less than a majority of the " + release.replicas + " Sentinels, so a few that are cut off raise false alarms",
      "Set it to null for a majority."/>
</#if>
<#if !text(values.ro_replicas)?matches(r"\s*(\d{1,4}(\s*[,\s]\s*\d{1,4})*\s*)?")>
  <@c.error "ro-replicas", "ro_replicas", "is not a list of member numbers",
      "Write numbers from 0 to " + others + " with commas between, such as \"1,2\"."/>
<#else>
  <#list redis.neverMaster as index>
    <#if !isStopped && index gt others>
      <@c.warning "ro-replicas", "ro_replicas", "names a member that does not exist", "Members are numbered from 0 to " + others + "."/>
    </#if>
  </#list>
</#if>
<#if release.joins && (others == 0 || redis.neverMaster?has_content)>
  <@c.error "join-members", "join.host", "is for a release of several members, each of which may become master",
      "Set replicas to 3 and take out ro_replicas until the release has taken over."/>
</#if>

<#if release.logins.sentinelIsForgotten && values.sentinel.openToChanges && (redis.password.literal!"in a Secret") != "">
  <@c.warning "open-sentinel", "sentinel.auth", "is not set, so Sentinel has no password: whoever reaches it can replace the master",
      "Set it to true" + on((redis.password.generated)!)?then("", " with sentinel.existingSecret") + ", or write sentinel.auth: false.",
      c.written("sentinel.openToChanges")?then("sentinel.openToChanges", "auth")/>
</#if>
<@server input.redis, release.redis, "masterauth"/>
<@server input.sentinel, release.sentinel, "sentinel auth-pass " + redis.masterGroup/>
<#macro server given, decided, masterLine>
  <#assign login = given.login, own = values[given.name]>
  <#if !decided.ports.hasPlain && !decided.ports.hasTls>
    <@c.error "no-port", given.name + ".port", "is 0 and there is no tlsPort, so nothing would listen",
        "Give " + given.name + ".tlsPort a port, or " + given.name + ".port another than 0."/>
  </#if>
  <#if decided.hasPassword && decided.password.literal??>
    <#if decided.password.literal?matches(r"(?s).*\p{Cc}.*")>
      <@c.error "line-break", login.key, "holds a line break or another control character, which no configuration file can carry",
          "Use printable characters only."/>
    </#if>
  </#if>
  <#list given.broken as key>
    <@c.error "line-break", key, "holds a line break, which would begin another directive", "Write one entry per directive; a list gives several lines."/>
  </#list>
  <#-- Here, expressions in the file are evaluated. Lines may also come from another file or the command line. -->
  <#assign file = "\n" + decided.customConfig>
  <#if decided.hasCustomConfig && !on(own.customArgs) && !on(own.customCommand) && !file?matches(r"(?is).*\n\s*include\s.*")>
    <#if decided.hasPassword && !file?matches(r"(?is).*\n\s*(requirepass|aclfile|user\s+[\x22']?default[\x22']?)\s.*")>
      <@c.error "password-line", given.name + ".customConfig", "sets no password, although " + login.prefix + "auth is true",
          "Add the line 'requirepass " + login.mark + "', or write " + login.prefix + "auth: false."/>
    </#if>
    <#if redis.hasPassword && others gt 0 && !file?matches(r"(?is).*\n\s*(masterauth|primaryauth|sentinel\s+auth-pass)\s.*")>
      <@c.error "password-line", given.name + ".customConfig", "has no password for the master, although auth is true",
          "Add the line '" + masterLine + " " + input.redis.login.mark + "'."/>
    </#if>
  </#if>
</#macro>

<#-- The containers of a pod share their ports. Of two keys, the one that the user wrote is the one to change. -->
<#macro distinct keys, ports>
  <#list ports as port>
    <#assign first = port?index>
    <#list ports as other>
      <#assign first = (other == port)?then([first, other?index]?min, first)>
    </#list>
    <#if port != 0 && first != port?index>
      <#assign earlier = text(keys[first]), later = text(keys[port?index])>
      <#assign swap = c.written(earlier) && !c.written(later?replace(r"\[.*", "", "r"))>
      <@c.error "same-port", swap?then(earlier, later), "wants port " + port + ", which " + swap?then(later, earlier) + " of the same pod has as well",
          "Give each listener a port of its own."/>
    </#if>
  </#list>
</#macro>
<@distinct ["redis.port", "redis.tlsPort", "sentinel.port", "sentinel.tlsPort", "exporter.port"],
    [redis.ports.plain, redis.ports.tls, release.sentinel.ports.plain, release.sentinel.ports.tls,
        release.hasExporter?then(number(values.exporter.port), 0)]/>

<#macro pods prefix, budget, strategyKey, strategy>
  <#if c.written(prefix + "podDisruptionBudget.maxUnavailable") && (budget.maxUnavailable)?? && (budget.minAvailable)??>
    <@c.error "budget", prefix + "podDisruptionBudget.maxUnavailable", "stands beside minAvailable, and Kubernetes allows one of the two",
        "Keep maxUnavailable: 1, which lets a node drain and keeps the majority."/>
  </#if>
  <#if c.written(strategyKey + ".rollingUpdate") && (strategy.rollingUpdate)?? && !text((strategy.type)!)?matches("|RollingUpdate")>
    <@c.error "update-strategy", strategyKey + ".rollingUpdate", "has no meaning when the type is " + strategy.type,
        "Take it out, or set the type to RollingUpdate."/>
  </#if>
</#macro>
<@pods "", values.podDisruptionBudget!{}, "redis.updateStrategy", values.redis.updateStrategy!{}/>

<#macro monitor key, wanted, rendered>
  <#if wanted && !rendered>
    <@c.warning "no-monitor-api", key + ".enabled",
        "is true, but monitoring.coreos.com/v1 is not among the cluster's APIs, so no ServiceMonitor is rendered",
        "Say --api-versions monitoring.coreos.com/v1, or set " + key + ".disableAPICheck."/>
  </#if>
</#macro>
<#if release.hasExporter>
  <@monitor "exporter.serviceMonitor", on(values.exporter.serviceMonitor.enabled), release.exporter.hasServiceMonitor/>
</#if>
<#if on(values.prometheusRule.alerts)>
  <#assign runbook = text(values.prometheusRule.runbookUrl)>
  <#if runbook?replace(r"\{\{.*?\}\}", "", "r")?contains("{{")>
    <@c.warning "runbook-url", "prometheusRule.runbookUrl", "opens two braces and does not close them, so Prometheus refuses the alerts",
        "Write each brace as %7B."/>
  </#if>
  <#if runbook?contains("#")>
    <@c.warning "runbook-url", "prometheusRule.runbookUrl", "has a #, but each alert adds the # of its own section",
        "Remove the # and what follows it."/>
  </#if>
  <#list ["prometheusRule", "exporter"] as part>
    <#if !on(values[part].enabled)>
      <@c.error "alerts", "prometheusRule.alerts", "needs " + part + ".enabled", "Set " + part + ".enabled to true."/>
    </#if>
  </#list>
</#if>

<#if release.hasHaproxy>
  <#assign proxy = release.haproxy>
  <#assign proxyKeys = ["the health listener", "haproxy.containerPort", "haproxy.readOnly.port", "haproxy.metrics.port"]>
  <#assign proxyPorts = [proxy.healthPort, proxy.port, proxy.readOnlyPort, proxy.metricsPort]>
  <#list values.haproxy.additionalPorts![] as more>
    <#assign proxyKeys += ["haproxy.additionalPorts[" + more?index + "].containerPort"], proxyPorts += [number(more.containerPort)]>
  </#list>
  <@distinct proxyKeys, proxyPorts/>
  <@pods "haproxy.", values.haproxy.podDisruptionBudget!{}, "haproxy.deploymentStrategy", values.haproxy.deploymentStrategy!{}/>
  <@monitor "haproxy.metrics.serviceMonitor", proxy.hasMetrics && on(values.haproxy.metrics.serviceMonitor.enabled), proxy.hasServiceMonitor/>
</#if>

<#-- Expressions are evaluated by now, so this also finds stars that come from other values. The second form is base64. -->
<#list release.extraObjects as object>
  <#list [(object.data)!"", (object.stringData)!""] as data>
    <#if text(object.kind) == "Secret" && data?is_hash>
      <#list data as name, value>
        <#if (value!"")?is_string && text(value!"")?matches(r"(\*{8}|KioqKioqKio=)\s*")>
          <@c.error "values/secret", "extraObjects", "has a Secret with the stars that redisha prints in place of a secret",
              "Write the real value; 'redisha values --show-secrets' prints it."/>
        </#if>
      </#list>
    </#if>
  </#list>
</#list>
