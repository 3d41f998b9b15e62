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

<#-- By default the old proxy stops first. If it is the only one, the new one starts first wherever it has a place.
     An update takes that back if the installed proxy would keep the new one away: ../update/keep.ftl. -->
<#if release.hasHaproxy && values.haproxy.replicas == 1>
  <#assign given = values.haproxy, proxies = release.haproxy.pods, limits = "haproxy.deploymentStrategy.rollingUpdate">
  <#assign hasDefaultLimits = (proxies.updateStrategy.rollingUpdate!{}).maxSurge??
      && !isGiven(limits + ".maxSurge")
      && !isGiven(limits + ".maxUnavailable")>

  <#-- An affinity to pods may rule out every node, and the values do not show that. -->
  <#assign additional = given.additionalAffinities!{}>
  <#assign dependsOnOtherPods = on(given.affinity) || on(without(additional, "nodeAffinity"))>

  <#-- The second proxy has a place if it may share the node of the first. -->
  <#assign mustSpread = false>
  <#list proxies.spread as constraint>
    <#assign mustSpread = mustSpread || constraint.whenUnsatisfiable == "DoNotSchedule">
  </#list>
  <#assign mayShareNode = !on(given.hardAntiAffinity) && !mustSpread>

  <#-- Or if members that are kept apart in the same way show that there is another node, and a proxy may run there. -->
  <#assign membersAreApart = release.replicas gt 1 && on(values.hardAntiAffinity) && !on(values.affinity)>
  <#assign hasTheirTopology = r.or(given.topologyKey, values.topologyKey) == values.topologyKey>
  <#assign hasTheirSelector = same(proxies.nodeSelector, release.pods.nodeSelector)>
  <#assign hasTheirTolerations = true>
  <#list release.pods.tolerations as toleration>
    <#assign hasTheirTolerations = hasTheirTolerations && has(proxies.tolerations, toleration)>
  </#list>
  <#assign hasTheirAffinity = same(additional, values.additionalAffinities!{})>
  <#-- Without any affinity a proxy has more nodes than the members, which only helps. But a required spread counts those nodes too,
       so it proves a place only if affinity and spread are exactly the members'. -->
  <#assign spreadsAsTheyDo = hasTheirAffinity && !on(given.topologySpreadConstraints)>
  <#assign mayUseTheirNodes = mustSpread?then(spreadsAsTheyDo, hasTheirAffinity || !on(additional))>
  <#assign hasAnotherNode = membersAreApart && hasTheirTopology && hasTheirSelector && hasTheirTolerations && mayUseTheirNodes>

  <#if hasDefaultLimits && !dependsOnOtherPods && (mayShareNode || hasAnotherNode)>
    <@derive into = proxies updateStrategy = proxies.updateStrategy + {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}/>
  </#if>
</#if>
