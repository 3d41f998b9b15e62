<#-- With which rights the pods of the members and of HAProxy run, and how many of them may be evicted. -->

<#-- OpenShift chooses the users of containers itself, and refuses one that runs as root. -->
<#assign adapts = text(((values.global.compatibility!{}).openshift!{}).adaptSecurityContext)>
<@derive onOpenShift = adapts == "force" || adapts == "auto" && clusterOffers("security.openshift.io/v1")/>

<#macro deriveSecurityContext pods name given>
  <#assign context = without(given[name]!{}, "enabled")>
  <#if release.onOpenShift>
    <#assign context = without(context, "fsGroup", "runAsUser", "runAsGroup")>
  </#if>
  <#if release.onOpenShift && same(context.seLinuxOptions, {})>
    <#assign context = without(context, "seLinuxOptions")>
  </#if>
  <#-- A privileged container has all rights, so limits of them would be a contradiction. -->
  <#if same(context.privileged, true)>
    <#assign context = without(context, "capabilities", "seLinuxOptions")>
  </#if>
  <@put into = pods key = name value = context/>
</#macro>

<#macro derivePods owner given isEvicted>
  <@derive into = owner pods = {"disruptionBudget": {}}/>
  <@deriveSecurityContext owner.pods, "securityContext", given/>
  <@deriveSecurityContext owner.pods, "containerSecurityContext", given/>
  <#assign budget = isEvicted?then(given.podDisruptionBudget!{}, {})>
  <#list budget as field, limit>
    <#-- A budget has only one of its two limits. The default is a maxUnavailable, so that gives way. -->
    <#assign givesWay = field == "maxUnavailable" && budget.minAvailable??>
    <#if limit?? && !givesWay>
      <@put into = owner.pods.disruptionBudget key = field value = limit/>
    </#if>
  </#list>
</#macro>

<@derivePods release, values, true/>
<#if release.hasHaproxy>
  <#-- A drain does not evict the pods of a DaemonSet. -->
  <@derivePods release.haproxy, values.haproxy, text(values.haproxy.kind) != "DaemonSet"/>
</#if>

<#if !on(values.persistentVolume.enabled)>
  <#assign folder = evaluatedText("hostPath.path")>
  <#if folder != "">
    <@derive hostPath = {"path": folder}/>
    <#-- The init container that changes the owner runs as root. -->
    <#assign user = text((values.containerSecurityContext!{}).runAsUser), group = text((values.securityContext!{}).fsGroup)>
    <#if on(values.hostPath.chown) && !release.onOpenShift && user != "">
      <@derive into = release.hostPath owner = user + (group == "")?then("", ":" + group)/>
    </#if>
  </#if>
</#if>
