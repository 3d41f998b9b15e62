<#-- Values with which HAProxy refuses its configuration. -->
<#import "lib.ftl" as c>
<#assign proxy = values.haproxy, custom = on(values.haproxy.customConfig)>
<#assign kinds = ["global", "defaults", "frontend", "backend", "listen", "userlist"]>
<#assign sections = r"(frontend|listen)\s+(ft_redis_master|health_check_http_url)|resolvers\s+kubernetes"
    + r"|(backend|listen)\s+(bk_redis_master|check_if_redis_is_master_0|lua_to_redis|lua_to_sentinel)"
    + on(proxy.resolvers.enabled)?then(r"|resolvers\s+kubedns", "")
    + on(proxy.metrics.enabled)?then(r"|(frontend|listen)\s+stats", "")
    + on(proxy.readOnly.enabled)?then(r"|(frontend\s+ft|backend\s+bk)_redis_slave", "")>

<#list custom?then(["customConfig"], ["globalConfig", "extraConfig"]) as file>
  <#list text(proxy[file])?split("\n") as line>
    <#assign first = line?replace(r"(?s)^\s*([\w-]*).*$", "$1", "r")>
    <#if !line?contains("{{") && line?replace(r"\\.", "", "r")?replace(r"\x22[^\x22]*\x22|'[^']*'|#.*", "", "r")?matches(r"(?s).*[\x22'].*")>
      <@c.error "haproxy-config", "haproxy." + file, "has an unclosed quote in its line " + (line?index + 1),
          "Close it, or write a backslash before it."/>
    <#elseif !kinds?seq_contains(first) && first != "" && !text(proxy[file])?contains("/*") && closest(first, kinds, 1) != "">
      <@c.error "haproxy-config", "haproxy." + file, "begins its line " + (line?index + 1) + " with a word that HAProxy does not know",
          "Did you mean '" + closest(first, kinds, 1) + "'?"/>
    <#elseif !custom && line?matches(r"(?s)\s*(" + sections + r")(\s.*)?")>
      <@c.error "haproxy-config", "haproxy." + file, "repeats a section that redisha writes, in its line " + (line?index + 1),
          "Give yours another name."/>
    </#if>
  </#list>
</#list>

<#macro time key, value>
  <#if micros(value) gt 2147483647000>
    <@c.error "haproxy-time", key, "is longer than HAProxy allows", "Give at most 24d."/>
  <#elseif key?matches(".*(Interval|holdValid)") && value?matches("0+[a-z]*")>
    <@c.error "haproxy-time", key, "is 0, which HAProxy refuses", "Give a time such as 1s."/>
  <#elseif key?matches(".*(client|server|tunnel)") && value?matches(r"[1-9]\d{0,2}")>
    <@c.warning "haproxy-time", key, "has no unit, so HAProxy closes a connection after " + value + " ms", "Write " + value + "s."/>
  </#if>
</#macro>

<#if !custom>
  <#list ["checkInterval", "checkFastInterval", "voteInterval", "hardStopAfter"] as name>
    <@time "haproxy." + name, text(proxy[name])/>
  </#list>
  <#list ["connect", "server", "client", "check", "tunnel", "queue"] as name>
    <@time "haproxy.timeout." + name, text(proxy.timeout[name])/>
  </#list>
  <@time "haproxy.resolvers.holdValid", text(proxy.resolvers.holdValid)/>
</#if>
