<#-- A customCommand or customArgs that endangers data, or gets the other half of "sh SCRIPT" although it may be meant for the server. -->
<#import "lib.ftl" as c>
<#import "../objects/start.ftl" as start>

<#-- Any word but the first may be a password. -->
<#function shown words>
  <#return c.shown(words?join(" ")?replace(r"[\s\p{Cc}]+", " ", "r"))?replace("^(.{200}).+", "$1...", "r")>
</#function>

<#macro half server, given, script, starter, program>
  <#assign problem = ", and redisha cannot tell whether that starts the server">
  <#if start.isForShell(given)>
  <#elseif on(given.customCommand) && !on(given.customArgs)>
    <@c.warning "unknown-start", server + ".customCommand", "gives the command line '" + shown(given.customCommand) + " " + script + "'" + problem,
        "If the command passes its arguments to the server, " + (starter == "")?then("", "begin it with [" + starter + "] and ")
            + "set customArgs to [/data/conf/" + server + ".conf]. If it runs them with a shell, set customArgs to [" + script + "]."/>
  <#elseif on(given.customArgs) && !on(given.customCommand)>
    <@c.warning "unknown-start", server + ".customArgs", "gives the command line 'sh " + shown(given.customArgs) + "'" + problem,
        "If the arguments are for the server, set customCommand to [" + (starter == "")?then("", starter + ", ") + program
            + "]. If they are for a shell, set it to [sh]."/>
  </#if>
</#macro>

<#list ["customCommand", "customArgs"] as key>
  <#assign given = (values.redis[key]![])?join(" ")?lower_case>
  <#if given?matches(r"(?s).*--rdbcompression\W+(lz4|zstd).*")>
    <@c.error "packed-dump", "redis." + key, "has an --rdbcompression that would pack the whole dump, so that 'redisha restore' could not read it",
        "Remove it."/>
  </#if>
  <#if given?contains("--preload-file")>
    <@c.error "preload-file", "redis." + key, "has --preload-file, which would erase at every start all writes since the last one",
        "Remove it. To begin with a dump, use the section restore or 'redisha restore'."/>
  </#if>
</#list>

<#if !start.isForRedis(values.redis)>
  <@half "redis", values.redis, "/readonly-config/redis_start.sh", "sh, /readonly-config/redis_start.sh", "redis-server"/>
</#if>
<#if release.mendsSentinelConfig && !start.isForServer(values.sentinel)>
  <@half "sentinel", values.sentinel, "/health/sentinel_start.sh", "", "redis-sentinel"/>
</#if>
