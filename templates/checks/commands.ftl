<#-- Disabled and renamed commands. Redis does not start when it is told to rename one that it does not have, or no longer has. -->
<#import "lib.ftl" as c>

<#macro renamed command, earlier, key, at>
  <#assign name = command?lower_case>
  <#if earlier?seq_contains(name)>
    <@c.error "command-twice", key, "disables or renames " + c.shown(command) + " a second time, so Redis would not start",
        "Name it once; redis.disableCommands has FLUSHDB and FLUSHALL by default.", at/>
  <#elseif !facts.commands?seq_contains(name)>
    <@c.finding "unknown-command", !name?matches(r"[\w-]+") || !c.mayHaveNewCommands() && closest(name, facts.commands, 1) != "", key,
        "names '" + c.shown(command) + "', which is no command that redisha knows; Redis does not start with an unknown one",
        "Give one command per item, without a subcommand.", at/>
  </#if>
</#macro>

<#assign seen = [], needed = []>
<#list values.redis.disableCommands![] as command>
  <#if !input.redis.custom>
    <@renamed text(command), seen, "redis.disableCommands", "redis.disableCommands[" + command?index + "]"/>
    <#assign seen += [command?lower_case]>
  </#if>
  <#if (facts.needed + (on(values.auth) || on(values.sentinel.auth))?then(facts.neededWithPassword, []))?seq_contains(command?lower_case)>
    <#assign needed += [command]>
  </#if>
</#list>
<#list input.redis.lines as line>
  <#if line.certain && line.name == "rename-command">
    <@renamed line.first, seen, line.key, line.at/>
    <#assign seen += [line.first?lower_case]>
  </#if>
</#list>
<#if needed?has_content>
  <@c.warning "needed-command", "redis.disableCommands",
      "switches off " + needed?join(", ") + ", without which Sentinel, replicas, probes"
          + needed?join(" ")?matches(r"(?i).*\bacl\b.*")?then(", a change of the password", "") + " or the hand-over cannot work",
      "Take it out; an ACL can keep clients from it."/>
</#if>
