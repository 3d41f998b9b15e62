<#-- Values that fit a release into its cluster, and that need another value to have an effect. -->
<#import "lib.ftl" as c>

<#-- What only follows from redis.containerMemory may be overridden. -->
<#if c.hasDefaultMaxmemory() && !release.redis.hasCustomConfig && c.hasPlaceholder(text(valueAt(values, "redis.resources.limits.memory")))>
  <@c.guess "default-maxmemory", "redis.resources.limits.memory", "is a placeholder, so Redis gets no maxmemory unless that is filled in before rendering",
      "Write redis.config.maxmemory too."/>
</#if>
<#if on(values.redis.maxmemoryPercent) && c.written("redis.maxmemoryPercent")>
  <#if release.redis.hasCustomConfig || redisBytes((values.redis.config.maxmemory)!0) gt 0>
    <@c.warning "overridden", "redis.maxmemoryPercent",
        "has no effect, because " + release.redis.hasCustomConfig?then("redis.customConfig", "redis.config.maxmemory") + " is used instead",
        "Remove one of the two."/>
  <#elseif c.derivedMaxmemory() == 0>
    <@c.warning "no-effect", "redis.maxmemoryPercent", "has no effect without a memory limit of Redis",
        "Set redis.resources.limits.memory to an amount such as 1Gi."/>
  </#if>
</#if>
<#if on(values.persistentVolume.chown) && !release.pods.containerSecurityContext.runAsUser?? && !release.pods.securityContext.runAsUser??>
  <@c.warning "no-effect", "persistentVolume.chown", "has no effect, because the pods have no runAsUser",
      "Set containerSecurityContext.runAsUser. On OpenShift, change the owner on the file server."/>
</#if>

<#-- With a hostPath, the model adds a required term to the anti-affinity. It changes nothing for users who have one already. -->
<#if release.hostPath?? && (on(values.affinity) || !on(values.hardAntiAffinity)) && release.replicas gt 1>
  <#assign terms = valueAt(release.pods.affinity, "podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")![]>
  <#if terms?is_sequence && terms?size == 1>
    <@c.warning "shared-folder", "hostPath.path",
        "would be one folder for all members on a node, so each gets a node of its own, and the release needs " + release.replicas + " nodes",
        "With fewer nodes, use persistentVolume. Otherwise " + on(values.affinity)?then("add a required podAntiAffinity to affinity.", "set hardAntiAffinity to true.")/>
  </#if>
</#if>

<#assign startup = values.redis.startupProbe, readiness = values.redis.readinessProbe>
<#if release.replicas == 1>
<#elseif on(readiness.override)>
  <#if c.hasOwnGuardProbe()>
    <@c.warning "ready-too-early", "redis.readinessProbe.override",
        "and splitBrainDetection.readinessProbe both have your own checks, so an update may stop the next member before the last one has its data",
        "Remove one of the two, or let one of them test that the file /data/conf/ready exists."/>
  </#if>
<#elseif !on(readiness.enabled) && (!on(startup.enabled) || on(startup.override))>
  <@c.warning "ready-too-early", "redis.readinessProbe.enabled",
      "is false and the startup probe is " + on(startup.override)?then("your own", "off too") + ", so an update stops the next member before the last one has its data",
      "Switch redis.readinessProbe" + on(startup.override)?then("", " or redis.startupProbe") + " on."/>
</#if>

<#if on(values.redis.availabilityZone.enabled) && c.nameOf(values.image)?matches(r"(.*/)?(redis(-stack(-server)?)?:|valkey:7\b).*")>
  <@c.error "valkey-only", "redis.availabilityZone.enabled", "needs Valkey 8 or newer, since other servers do not start with the setting availability-zone",
      "Remove it, or use such an image."/>
</#if>

<#if text(values.ipFamilyPolicy)?contains("Dual") && directive(c.givenConfig(), "bind")?matches(r"[\d.*\s-]+")>
  <@c.warning "bind-family", "ipFamilyPolicy", "makes the members go by IPv6 in a cluster that has it, but with its setting bind Redis listens only on IPv4",
      "Remove bind, or add -::* to it."/>
</#if>

<#if release.hasHaproxy && directive(release.haproxy.ownGlobal, "maxconn") != "">
  <#if directive(release.haproxy.ownGlobal, "maxconn")?matches(r"[1-9]\d*") && release.haproxy.maxClients == 0>
    <@c.error "haproxy-config", "haproxy.globalConfig", "has a maxconn that HAProxy's own connections to the members use up",
        "Write more than " + 8 * release.replicas + "."/>
  <#elseif c.changed("haproxy.maxconn")>
    <@c.warning "overridden", "haproxy.maxconn", "has no effect, because the maxconn of haproxy.globalConfig is used instead", "Remove one of the two."/>
  </#if>
</#if>

<#if on(values.passwordsAsFiles) && release.hasPasswords>
  <#list ["redis.customCommand", "redis.customArgs", "redis.lifecycle", "sentinel.customCommand", "sentinel.customArgs", "sentinel.lifecycle",
      "splitBrainDetection.livenessProbe", "splitBrainDetection.readinessProbe", "splitBrainDetection.startupProbe",
      "redis.livenessProbe.override", "redis.readinessProbe.override", "redis.startupProbe.override", "sentinel.livenessProbe.override",
      "sentinel.readinessProbe.override", "sentinel.startupProbe.override", "haproxy.lifecycle", "haproxy.livenessProbe"] as key>
    <#assign command = text(valueAt(values, key))>
    <#-- A command may fill the variable itself, or read the scripts that do. -->
    <#if command?matches(r"(?s).*\$[{(]?(SENTINEL)?AUTH\b.*") && !command?matches(r"(?s).*(\b(SENTINEL)?AUTH=|/(connect|redisha)\.sh).*")>
      <@c.error "password-variable", key, "reads $AUTH or $SENTINELAUTH, which no container has with passwordsAsFiles",
          "Read the file /run/redisha/passwords/redis or /run/redisha/passwords/sentinel instead."/>
    </#if>
  </#list>
  <#if release.hasExporter && release.redis.hasPassword && !release.exporter.hasAccount>
    <@c.error "password-variable", "passwordsAsFiles", "leaves the exporter without a password, because it has no user of its own in this release",
        "Remove redis.customArgs, an exporter.address other than localhost, and the options redis.* of exporter.extraArgs; or switch the exporter off."/>
  </#if>
</#if>

<#-- musl tries the search list only for a name with fewer dots than ndots. A restore completes a name that ends in .svc. -->
<#if text(values.image.tag)?contains("alpine") && ((values.dnsConfig.options)!"")?is_sequence>
  <#assign hostKey = release.hasOtherSide?then("standby.host", "join.host"), host = text(valueAt(values, hostKey))>
  <#list values.dnsConfig.options as option>
    <#if (option!"")?is_hash && text((option.name)!"") == "ndots" && text((option.value)!"")?matches("[012]")>
      <#if release.sentinel.speaksHostnames>
        <@c.error "few-dots", "dnsConfig.options", "sets ndots below 3, so an image of Alpine cannot resolve the names that sentinel.announceHostnames gives to the members",
            "Set ndots to 3 or more, or switch sentinel.announceHostnames off."/>
      <#elseif host?matches(r".*\.svc")>
        <@c.warning "few-dots", "dnsConfig.options", "sets ndots below 3, so an image of Alpine does not resolve " + hostKey,
            "Set ndots to 3 or more, or end " + hostKey + " with the cluster's domain."/>
      <#elseif text(option.value) == "0" || text(option.value) == "1" && (host + " " + text(values.restore.redis.source))?matches(r"(?s)(.*[/@])?[\w-]+\.[\w-]+([:/ ].*)?")>
        <@c.warning "few-dots", "dnsConfig.options", "sets ndots so low that an image of Alpine does not resolve the short name of a Service",
            "Set ndots to 2 or more."/>
      </#if>
    </#if>
  </#list>
</#if>

<#assign hasOwnPolicy = false>
<#list release.extraObjects as object>
  <#assign hasOwnPolicy = hasOwnPolicy || text(object.kind)?ends_with("NetworkPolicy")>
</#list>

<#macro needsWayOut policy, key, hasRestore>
  <#assign onlyDns = true>
  <#list policy.egress as rule>
    <#assign onlyDns = onlyDns && rule.ports?has_content>
    <#list rule.ports![] as port>
      <#assign onlyDns = onlyDns && text((port.port)!"")?matches(c.dnsPorts()?join("|"))>
    </#list>
  </#list>
  <#if onlyDns && text(values.serviceMesh)?matches("istio|linkerd")>
    <@c.warning "policy-bars-mesh", key, "lets the pods reach nothing but DNS, so their sidecars cannot reach the control plane of the mesh",
        "Add a rule for it, and keep those for DNS.", "serviceMesh"/>
  </#if>
  <#if onlyDns && hasRestore>
    <@c.warning "policy-bars-restore", key, "lets the members reach nothing but DNS, so they cannot fetch the dump of the restore",
        "Add a rule for the source, and keep those for DNS; docs/security.md has an example.", "networkPolicy.enabled"/>
  </#if>
</#macro>

<#-- The policies are not opened for a restore, since its source stays in the values for good, nor for a mesh, whose control plane may be
     anywhere. -->
<#if release.networkPolicy?? && !hasOwnPolicy>
  <@needsWayOut release.networkPolicy, "networkPolicy.egressRules", release.restore.sources?has_content/>
</#if>
<#if release.hasHaproxy && release.haproxy.hasNetworkPolicy && !hasOwnPolicy>
  <@needsWayOut release.haproxy.networkPolicy, "haproxy.networkPolicy.egressRules", false/>
</#if>

<#-- Clients outside the cluster are no pods. A rule without selectors admits everybody. A load balancer of its own class may run
     in pods. -->
<#if release.hasHaproxy && release.haproxy.hasNetworkPolicy && c.isExposed(values.haproxy.service)>
  <#assign admitsAddresses = false>
  <#list release.haproxy.networkPolicy.ingress as rule>
    <#assign admitsAddresses = admitsAddresses || !rule.selectors?has_content>
    <#list rule.selectors as peer>
      <#assign admitsAddresses = admitsAddresses || (peer!"")?is_hash && valueAt(peer, "ipBlock")??>
    </#list>
  </#list>
  <#if !admitsAddresses && !hasOwnPolicy>
    <@c.finding "policy-bars-outsiders", false, "haproxy.service." + text(values.haproxy.service.type)?matches("LoadBalancer|NodePort")?then("type", "externalIPs"),
        "brings clients from outside the cluster, but the network policy of HAProxy admits only pods",
        "Admit their addresses with an ipBlock in haproxy.networkPolicy.ingressRules; docs/clients.md has an example.", "",
        on(values.haproxy.service.loadBalancerClass)/>
  </#if>
</#if>

<#-- Linux refuses to run a file that has a capability which its container lacks. -->
<#if release.hasHaproxy && c.nameOf(values.haproxy.image)?matches(r"(cgr\.dev/.*|(.*/)?chainguard)/haproxy(-fips)?:.*")
    && !text(values.haproxy.image.tag)?contains("nocaps")>
  <#assign capabilities = (values.haproxy.containerSecurityContext.capabilities)!{}, names = r"(?is).*\b(ALL|NET_BIND_SERVICE)\b.*">
  <#if text((capabilities.drop)!"")?matches(names) && !text((capabilities.add)!"")?matches(names)>
    <@c.warning "missing-capability", "haproxy.image.repository", "is Chainguard's HAProxy, which does not start without the capability NET_BIND_SERVICE",
        "Use its variant -nocaps, or set haproxy.containerSecurityContext.capabilities.add to [NET_BIND_SERVICE]."/>
  </#if>
</#if>

<#-- bench/limits has measured a third of this limit with 4,000 clients. -->
<#if release.hasHaproxy && on(values.redis.containerMemory) && text(valueAt(values, "haproxy.resources.limits.memory")) == "1Gi"
    && release.haproxy.maxClients gt 8192>
  <@c.warning "proxy-memory", "haproxy.maxconn", "is more than twice the 4096 clients for which redis.containerMemory gives HAProxy a limit of 1Gi",
      "Set haproxy.resources.limits.memory to " + ((release.haproxy.maxClients + 4095) / 4096)?int + "Gi."/>
</#if>

<#if !release.redis.hasPassword && c.exposesAnybody()>
  <@c.warning "open-endpoint", "haproxy.service." + text(values.haproxy.service.type)?matches("LoadBalancer|NodePort")?then("type", "externalIPs"),
      "makes Redis reachable from outside the cluster, and it asks for neither a password nor a client certificate",
      "Set auth to true, or keep the Service inside the cluster."/>
</#if>

<#-- rclone takes about 70 MiB before it has copied anything. -->
<#assign memory = (thousandths(text(values.redis.containerMemory)) / 1000)?long>
<#list {"backup.resources": on(values.backup.enabled), "init.resources": on(values.restore.s3.source) || on(values.restore.ssh.source)} as key, copies>
  <#if copies && memory gt 0 && memory lt 100000000 && !c.written(key)>
    <@c.warning "copy-memory", "redis.containerMemory", "is also the memory limit of the container that copies a dump, which needs more",
        "Write at least 128Mi, or set " + key + ".limits.memory to that."/>
  </#if>
</#list>
