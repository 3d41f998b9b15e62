<#-- Volumes and containers of the user that look for a script where 1.2.0 had all of them: in NAME-configmap, and in the volume config. -->
<#import "lib.ftl" as c>
<#assign names = release.names>

<#-- The entries of a list that may be missing or of another type. -->
<#function listAt value, path><#return (valueAt(value, path)![])?is_sequence?then(valueAt(value, path)![], [])></#function>

<#function homeOf script><#return (facts.scripts[script] == "")?then("", names.full + "-" + facts.scripts[script])></#function>

<#function remedy script>
  <#return (homeOf(script) == "")?then("Do without it, since this version has no such script.",
      "Mount it from the ConfigMap " + homeOf(script)
          + (facts.scripts[script] == "scripts-backup")?then(", which needs backup.enabled", "")
          + (facts.scripts[script] == "scripts-standby")?then(", which needs standby.enabled", "")
          + (facts.scripts[script] == "scripts-join")?then(", which needs join.host", "") + ".")>
</#function>

<#-- A pod does not start without a key that it asks for. -->
<#macro volume key, label, given>
  <#assign sources = [given] + listAt(given, "projected.sources"), isWhole = false, hasScripts = false>
  <#list sources as source>
    <#assign name = text(valueAt(source, "configMap.name")), items = listAt(source, "configMap.items")>
    <#assign hasScripts = hasScripts || name == names.healthConfigMap || name?starts_with(names.full + "-scripts-")>
    <#if name == names.configMap>
      <#assign isWhole = isWhole || !on(items)>
      <#list items as item>
        <#assign script = text(valueAt(item, "key"))>
        <#if facts.scripts[script]??>
          <@c.finding "moved-script", !facts.stubs?seq_contains(script) && !on(valueAt(source, "configMap.optional")), key,
              label + "asks for the script " + script + ", which has left " + name, remedy(script)/>
        </#if>
      </#list>
    </#if>
  </#list>
  <#if isWhole && !hasScripts>
    <@c.warning "moved-script", key, label + "mounts all of " + names.configMap + ", which has the configuration but no longer the scripts",
        "For connect.sh and redisha.sh, make it a projected volume that also has " + names.healthConfigMap
            + "; the other scripts are in " + names.full + "-scripts-*. If it needs only configuration files, list them under items."/>
  </#if>
</#macro>

<#-- The scripts of other pods, and of features that are off, are not in the volume of the members. -->
<#function isMissing script>
  <#return (facts.scripts[script]!"unknown")?matches("|scripts-(backup|proxy|custom-proxy)" + release.joins?then("", "|scripts-join")
      + release.hasStandby?then("", "|scripts-standby"))>
</#function>

<#-- A command cannot run without a file that is one of its words. Elsewhere in a text, the file may be optional. The user may also mount a file there. -->
<#macro calls key, folder, given, words, mounts>
  <#assign all = text(given), mounted = []>
  <#if all?contains(folder)>
    <#list mounts as mount>
      <#assign mounted = mounted + [text(valueAt(mount, "mountPath"))]>
    </#list>
    <#list facts.scripts as script, home>
      <#if all?contains(folder + script) && isMissing(script) && !mounted?seq_contains(folder + script)>
        <@c.finding "moved-script", words?seq_contains(folder + script) && !facts.stubs?seq_contains(script), key,
            "names " + folder + script + ", which has left the volume config", remedy(script)/>
      </#if>
    </#list>
  </#if>
</#macro>

<#macro container key, given, mounts, words>
  <#list mounts as mount>
    <#assign script = text(valueAt(mount, "subPath"))>
    <#if text(valueAt(mount, "name")) != "config">
    <#elseif script == "">
      <@calls key, text(valueAt(mount, "mountPath"))?replace("/$", "", "r") + "/", given, words, mounts/>
    <#elseif isMissing(script)>
      <@c.finding "moved-script", !facts.stubs?seq_contains(script), key, "mounts " + script + ", which has left the volume config", remedy(script)/>
    </#if>
  </#list>
</#macro>

<#list values.extraVolumes![] as given>
  <@volume "extraVolumes[" + given?index + "]", "", given/>
</#list>
<#list release.extraObjects as object>
  <#list ["spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec", "spec.workflowSpec"] as pod>
    <#list listAt(object, pod + ".volumes") as given>
      <@volume "extraObjects", text(object.kind) + " " + text(object.metadata.name) + " ", given!{}/>
    </#list>
  </#list>
</#list>
<#list ["extraContainers", "extraInitContainers"] as key>
  <#list listAt(values, key) as given>
    <@container key + "[" + given?index + "]", given, listAt(given, "volumeMounts"), [] + listAt(given, "command") + listAt(given, "args")/>
  </#list>
</#list>
<#list ["redis", "sentinel"] as server>
  <#assign own = values[server]>
  <@container server + ".extraVolumeMounts", [text(own.customCommand), text(own.customArgs), text(own.lifecycle)], listAt(own, "extraVolumeMounts"), []/>
</#list>
<#list ["redis.customCommand", "redis.customArgs", "redis.lifecycle.postStart.exec.command", "redis.lifecycle.preStop.exec.command",
    "splitBrainDetection.livenessProbe.exec.command", "splitBrainDetection.readinessProbe.exec.command"] as key>
  <#if c.changed(key)>
    <@calls key, "/readonly-config/", listAt(values, key), listAt(values, key), listAt(values, key?replace(r"\..*", "", "r") + ".extraVolumeMounts")/>
  </#if>
</#list>
