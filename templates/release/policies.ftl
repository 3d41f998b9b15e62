<#-- The rules that the values add to the network policies. -->

<#macro derivePolicy owner path given>
  <@derive into = owner networkPolicy = {}/>
  <#list ["ingress", "egress"] as direction>
    <#assign rules = []>
    <#list given[direction + "Rules"]![] as rule>
      <#assign selectors = evaluatedList(path + "." + direction + "Rules[" + rule?index + "].selectors")>
      <#assign rules = rules + [{"selectors": selectors, "ports": rule.ports![]}]>
    </#list>
    <@put into = owner.networkPolicy key = direction value = rules/>
  </#list>
</#macro>

<#if on(values.networkPolicy.enabled)>
  <@derivePolicy release, "networkPolicy", values.networkPolicy/>
</#if>
<#if release.hasHaproxy>
  <@derive into = release.haproxy hasNetworkPolicy = on(values.haproxy.networkPolicy.enabled)/>
  <#if release.haproxy.hasNetworkPolicy>
    <@derivePolicy release.haproxy, "haproxy.networkPolicy", values.haproxy.networkPolicy/>
  </#if>
</#if>
