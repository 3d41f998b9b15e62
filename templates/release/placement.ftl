<#-- On which nodes the pods run. docs/reference/placement.md has the table of what HAProxy takes from the members. -->
<#import "lib.ftl" as r>

<#-- The user's affinity stands alone. Only without one, additionalAffinities count, and a term keeps the pods apart. -->
<#macro deriveAffinity pods given path selector topologyKey needsTerm>
  <#if on(given.affinity)>
    <@derive into = pods affinity = evaluatedMap(path)/>
  <#else>
    <@derive into = pods affinity = given.additionalAffinities!{}/>
    <#if needsTerm>
      <@keepApart pods, selector, topologyKey, on(given.hardAntiAffinity)/>
    </#if>
  </#if>
</#macro>

<#-- Adds a term of anti-affinity behind those of the user. -->
<#macro keepApart pods selector topologyKey isRequired>
  <#assign term = {"labelSelector": {"matchLabels": selector}, "topologyKey": topologyKey}>
  <#assign when = "requiredDuringSchedulingIgnoredDuringExecution">
  <#if !isRequired>
    <#assign when = "preferredDuringSchedulingIgnoredDuringExecution", term = {"weight": 100, "podAffinityTerm": term}>
  </#if>
  <#assign ofUser = r.entries(pods.affinity.podAntiAffinity)>
  <@derive into = pods affinity = pods.affinity + {"podAntiAffinity": ofUser + {when: r.items(ofUser[when]) + [term]}}/>
</#macro>

<#function constraints spread selector>
  <#return on(spread.enabled)?then([{
      "maxSkew": [1, number(spread.maxSkew)]?max,
      "topologyKey": r.or(spread.topologyKey, "topology.kubernetes.io/zone"),
      "whenUnsatisfiable": r.or(spread.whenUnsatisfiable, "ScheduleAnyway"),
      "labelSelector": {"matchLabels": selector}}
      + on(spread.matchLabelKeys)?then({"matchLabelKeys": spread.matchLabelKeys![]}, {})
      + on(spread.nodeTaintsPolicy)?then({"nodeTaintsPolicy": text(spread.nodeTaintsPolicy)}, {})], [])>
</#function>

<#-- The members. -->
<#assign members = release.pods, hostname = "kubernetes.io/hostname">
<@derive into = members
    nodeSelector = texts(values.nodeSelector)
    tolerations = values.tolerations![]
    spread = constraints(values.topologySpreadConstraints, release.labels.redisMembers)
    priorityClassName = r.or(values.priorityClassName, values.global.priorityClassName)/>
<@deriveAffinity members, values, "affinity", release.labels.redisMembers, values.topologyKey, true/>

<#-- Members on one node would mount the same hostPath. Users who patch in a folder for each ignore the check. -->
<#assign haveOwnNodes = on(values.hardAntiAffinity) && !on(values.affinity) && values.topologyKey == hostname>
<#assign haveOwnFolders = texts(values.ignoreChecks)["shared-folder"]??>
<#if release.hostPath?? && release.replicas gt 1 && !haveOwnNodes && !haveOwnFolders>
  <@keepApart members, release.labels.redisMembers, hostname, true/>
</#if>

<#if release.hasHaproxy>
  <#assign proxy = values.haproxy, hasOwnSelector = on(texts(proxy.nodeSelector))>

  <#-- The members' node selector comes with their tolerations, also beside the empty list that a parent chart has as its default.
       Every node that can run the images has the same kubernetes.io/os, so that label chooses no pool. -->
  <#assign followsPool = !hasOwnSelector && on(without(members.nodeSelector, "kubernetes.io/os"))>
  <#assign tolerations = proxy.tolerations!members.tolerations>
  <#list members.tolerations as toleration>
    <#if followsPool && !has(tolerations, toleration)>
      <#assign tolerations = tolerations + [toleration]>
    </#if>
  </#list>

  <#-- Without its own switch, HAProxy's map changes that of the members. It makes proxies wait only if it says so itself. -->
  <#assign ownSpread = proxy.topologySpreadConstraints!{}, spread = values.topologySpreadConstraints>
  <#if ownSpread.enabled??>
    <#assign spread = ownSpread>
  <#elseif on(ownSpread)>
    <#assign spread = without(spread, "whenUnsatisfiable")>
    <#list ownSpread as field, value>
      <#assign spread = spread + (text(value) == "")?then({}, {field: value!""})>
    </#list>
  </#if>

  <#-- The pods of a DaemonSet are apart already. -->
  <#assign isOnEachNode = text(proxy.kind) == "DaemonSet">
  <@derive into = release.haproxy.pods
      nodeSelector = hasOwnSelector?then(texts(proxy.nodeSelector), members.nodeSelector)
      tolerations = tolerations
      spread = isOnEachNode?then([], constraints(spread, release.labels.haproxySelector))
      priorityClassName = r.or(proxy.priorityClassName, values.global.priorityClassName)/>
  <@deriveAffinity release.haproxy.pods, proxy, "haproxy.affinity", release.labels.haproxySelector,
      r.or(proxy.topologyKey, values.topologyKey), !isOnEachNode/>
</#if>
