<#-- The exporter beside each Redis, the ServiceMonitors, and the rules for alerts. -->
<#import "lib.ftl" as r>

<#-- A cluster without the Prometheus operator would refuse the whole release. -->
<#function isMonitored monitor>
  <#return on(monitor.enabled) && (on(monitor.disableAPICheck) || clusterOffers("monitoring.coreos.com/v1"))>
</#function>

<#-- The port and the path of a probe follow those of the exporter, unless the user gave them. -->
<#macro deriveProbe name>
  <#assign probe = values.exporter[name]!{}, request = probe.httpGet!{}>
  <#list {"port": values.exporter.port, "path": values.exporter.scrapePath} as field, ofExporter>
    <#if request[field]?? && !isGiven("exporter." + name + ".httpGet." + field)>
      <#assign request = request + {field: ofExporter}>
      <#assign probe = probe + {"httpGet": request}>
    </#if>
  </#list>
  <@put into = release.exporter key = name value = probe/>
</#macro>

<#if release.hasExporter>
  <#assign given = values.exporter, ports = release.redis.ports, host = r.or(given.address, "localhost")>
  <#assign hasSsl = on(given.sslEnabled) || ports.dialledWithTls, options = texts(given.extraArgs), args = []>
  <#assign namesOwnLogin = false>
  <#list sorted(options?keys) as option>
    <#assign args = args + ["--" + option + "=" + options[option]]>
    <#assign namesOwnLogin = namesOwnLogin || option?starts_with("redis.")>
  </#list>
  <@derive exporter = {
      "ssl": hasSsl,
      "address": hasSsl?then("rediss://" + host + ":" + ports.tls, "redis://" + host + ":" + ports.plain),
      <#-- Only the Redis in the exporter's pod knows its account, and only if our start script runs. -->
      "hasAccount": release.redis.hasPassword
          && ["localhost", "127.0.0.1"]?seq_contains(host)
          && !on(values.redis.customArgs)
          && !namesOwnLogin,
      "args": args,
      "script": text(given.script),
      "hasServiceMonitor": isMonitored(given.serviceMonitor)}/>
  <@deriveProbe "livenessProbe"/>
  <@deriveProbe "readinessProbe"/>
</#if>

<#if release.hasHaproxy>
  <@derive into = release.haproxy hasServiceMonitor = release.haproxy.hasMetrics && isMonitored(values.haproxy.metrics.serviceMonitor)/>
</#if>

<#if on(values.prometheusRule.enabled)>
  <@derive alertRules = evaluatedList("prometheusRule.rules")/>
</#if>
