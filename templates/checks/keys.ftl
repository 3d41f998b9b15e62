<#-- What follows from the schema for each changed key: x-needs names its switch, and x-kind the kind of its text. A finding is a
     warning unless x-refused has its id. No message repeats a text, which may hold a password. -->
<#import "lib.ftl" as c>

<#macro demand id, key, rule, fits, problem, fix>
  <#if !fits>
    <@c.finding id, rule.refused?seq_contains(id), key, problem, fix/>
  </#if>
</#macro>

<#macro ofKind key, rule, given>
  <#if rule.kind?matches("line|url") && given?matches(r"(?s).*\p{Cc}.*")>
    <@demand "line-break", key, rule, false, "holds a line break or another control character", "Write it in one line, or after >- in YAML."/>
  <#elseif c.hasPlaceholder(given)>
  <#elseif rule.kind == "schedule">
    <@demand "backup-schedule", key, rule, given?matches(r"@[a-z]+( \w+)?|[\w*?,/-]+( +[\w*?,/-]+){4}"),
        "is not a cron schedule", "Write five fields, such as \"0 3 * * *\"."/>
  <#elseif given?contains("{{")>
    <#-- An expression is left to the rules about the finished objects. -->
  <#elseif rule.kind == "name" || rule.kind == "class" && given != "-">
    <@demand "object-name", key, rule, given?matches(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*"),
        "is a name that no object in Kubernetes can have", "Give a name of lower-case letters, digits, dashes and dots."/>
  <#elseif rule.kind == "host">
    <@demand "dns-name", key, rule, given?matches(r"(\*\.)?[\w-]+(\.[\w-]+)*\.?|\[[\w:.]+\]"),
        "is not a host name", "Write a name such as redis.example.com, without scheme and port."/>
  <#elseif rule.kind == "url">
    <@demand "url", key, rule, given?matches(r"s3://arn:.+|(\w+://)?([^\s/]*@)?([\w.-]+|\[[\w:.%]+\])(:\d+)?(/.*)?"),
        "is not a URL", "Write it as scheme://host, with a port and a path if it has them."/>
  <#elseif rule.kind == "image">
    <@demand "image-name", key, rule, given?matches(r"[\w.:@/\[\]-]+"),
        "has a character that the name of an image cannot have", "Write it without spaces, quotes and line breaks."/>
  </#if>
</#macro>

<#macro check key, rule>
  <#assign isUsed = true, hasSwitch = !rule.needs?has_content>
  <#list rule.needs as path>
    <#assign hasSwitch = hasSwitch || on(valueAt(values, path))>
  </#list>
  <#list rule.parts as path>
    <#assign isUsed = isUsed && on(valueAt(values, path))>
  </#list>
  <#if !hasSwitch>
    <#-- If the user has written the switch too, it is a decision. -->
    <#assign named = rule.needs?seq_contains("tls.enabled")?then("tls.enabled", text(rule.needs[0]))>
    <@c.switchedOff key, named, rule.refused?seq_contains("no-effect") && !c.written(rule.needs[0]) && !c.written(named)/>
  <#elseif isUsed && rule.kind != "">
    <#assign value = valueAt(values, key)!"">
    <#if value?is_string>
      <@ofKind key, rule, text(value)/>
    <#elseif value?is_sequence>
      <#list value as item>
        <@ofKind key + "[" + item?index + "]", rule, text(item)/>
      </#list>
    </#if>
  </#if>
</#macro>

<#assign rules = facts.keyRules>
<#list input.changed as key>
  <#if rules[key]??>
    <@check key, rules[key]/>
  </#if>
</#list>
