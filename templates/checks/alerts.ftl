<#-- Values with which the alert RedisClientsCannotWrite misses outages. -->
<#import "lib.ftl" as c>

<#assign unseen = ", so no alert fires when the proxies turn clients away from a healthy master">
<#assign probe = "Let a client of your own watch that, and add this check to ignoreChecks.">
<#if !release.hasHaproxy>
  <@c.warning "alerts-blind-spot", "prometheusRule.alerts",
      "sees the Sentinels only through HAProxy, which is off, so no alert fires when they stop telling clients the master", probe/>
<#elseif release.haproxy.hasCustomConfig>
  <@c.warning "alerts-blind-spot", "prometheusRule.alerts", "does not know how haproxy.customConfig routes" + unseen, probe/>
<#elseif on(values.exporter.serviceMonitor.enabled) && !(release.haproxy.hasMetrics && on(values.haproxy.metrics.serviceMonitor.enabled))>
  <@c.warning "alerts-blind-spot", "prometheusRule.alerts", "has no ServiceMonitor for HAProxy" + unseen,
      "Set haproxy.metrics.enabled, and give haproxy.metrics.serviceMonitor the settings of exporter.serviceMonitor."/>
<#elseif !release.haproxy.hasMetrics>
  <@c.warning "alerts-blind-spot", "prometheusRule.alerts", "gets no metrics of HAProxy" + unseen,
      "Set haproxy.metrics.enabled, and let Prometheus scrape the proxies."/>
</#if>
