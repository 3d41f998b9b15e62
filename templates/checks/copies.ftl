<#-- Values with which Redis cannot refuse a master that has other data. In the pod, can_gate in state/gate.sh decides the same. -->
<#import "lib.ftl" as c>

<#assign cause = "", reason = "">
<#list input.redis.lines as line>
  <#assign setsLogin = line.name?matches("aclfile|requirepass|(master|primary)auth") && line.first != "" && line.first != "replace-default-auth">
  <#if setsLogin || line.name?matches("(master|primary)user") || (line.name == "user" && line.first == "default")>
    <#assign cause = line.key, reason = "sets logins of your own">
  <#elseif line.name == "include">
    <#assign cause = line.key, reason = "includes a file that may set logins">
  <#elseif line.name == "rename-command" && line.first?matches("(?i)config|shutdown")>
    <#assign cause = line.key, reason = "renames " + line.first>
  </#if>
</#list>
<#list values.redis.disableCommands![] as command>
  <#if !input.redis.custom && text(command)?matches("(?i)config|shutdown")>
    <#assign cause = "redis.disableCommands", reason = "switches off " + text(command)>
  </#if>
</#list>
<#if on(values.redis.customCommand) || on(values.redis.customArgs)>
  <#assign cause = on(values.redis.customCommand)?then("redis.customCommand", "redis.customArgs"), reason = "changes how Redis starts">
</#if>
<#if cause != "" && release.replicas != 1>
  <@c.warning "unprotected-copies", cause,
      reason + ", so a running member that follows a master with older or other data loses its copy without a report, and each restart needs a full copy",
      "Remove it if you can; auth, acl.users and redis.config cover most needs. Otherwise keep backups."/>
</#if>
