<#-- How new pods replace the old ones. -->
<#import "lib.ftl" as r>

<#-- Only RollingUpdate has parameters, so those of a default give way to another type that the user chose. -->
<#macro deriveStrategy pods given>
  <#assign hasNoUseForThem = !same(given.type!"RollingUpdate", "RollingUpdate") && given.rollingUpdate??>
  <@derive into = pods updateStrategy = hasNoUseForThem?then(without(given, "rollingUpdate"), given)/>
</#macro>

<@deriveStrategy release.pods, values.redis.updateStrategy!{}/>
<#if release.hasHaproxy>
  <@deriveStrategy release.haproxy.pods, values.haproxy.deploymentStrategy!{}/>
</#if>

<#-- By default the old proxy stops first. If it is the only one, the new one starts first wherever it has a place. -->
<#if release.hasHaproxy && values.haproxy.replicas == 1>
  <#assign proxy = values.haproxy, proxies = release.haproxy.pods, limits = "haproxy.deploymentStrategy.rollingUpdate">
  <#assign hasDefaultLimits = (proxies.updateStrategy.rollingUpdate!{}).maxSurge??
      && !isGiven(limits + ".maxSurge")
      && !isGiven(limits + ".maxUnavailable")>

  <#-- An affinity to pods may rule out every node, and the values do not show that. -->
  <#assign additional = proxy.additionalAffinities!{}>
  <#assign dependsOnOtherPods = on(proxy.affinity) || on(without(additional, "nodeAffinity"))>

  <#-- The second proxy has a place if it may share the node of the first. -->
  <#assign mustSpread = false>
  <#list proxies.spread as constraint>
    <#assign mustSpread = constraint.whenUnsatisfiable == "DoNotSchedule">
  </#list>
  <#assign mayShareNode = !on(proxy.hardAntiAffinity) && !mustSpread>

  <#-- Or if members that are kept apart in the same way show that there is another node, and a proxy may run there. -->
  <#assign membersAreApart = release.replicas gt 1 && on(values.hardAntiAffinity) && !on(values.affinity)>
  <#assign hasTheirTopology = r.or(proxy.topologyKey, values.topologyKey) == values.topologyKey>
  <#assign hasTheirSelector = same(proxies.nodeSelector, release.pods.nodeSelector)>
  <#assign hasTheirTolerations = true>
  <#list release.pods.tolerations as toleration>
    <#assign hasTheirTolerations = hasTheirTolerations && has(proxies.tolerations, toleration)>
  </#list>
  <#-- A required spread counts the nodes that the affinity allows. So then both must be the members', and otherwise no affinity will do too. -->
  <#assign hasTheirAffinity = same(additional, values.additionalAffinities!{})>
  <#assign hasTheirChoice = mustSpread?then(hasTheirAffinity && !on(proxy.topologySpreadConstraints), hasTheirAffinity || !on(additional))>
  <#assign hasAnotherNode = membersAreApart && hasTheirTopology && hasTheirSelector && hasTheirTolerations && hasTheirChoice>

  <#if hasDefaultLimits && !dependsOnOtherPods && (mayShareNode || hasAnotherNode)>
    <@derive into = proxies updateStrategy = proxies.updateStrategy + {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}/>
  </#if>
</#if>
