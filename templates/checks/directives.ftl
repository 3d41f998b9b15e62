<#-- Lines with which Redis or Sentinel does not start, by schemas/directives.txt. -->
<#import "lib.ftl" as c>
<#assign image = c.nameOf(values.image)>
<#assign product = image?contains("valkey")?then("valkey", "redis")>
<#-- Images with other names have version numbers of their own, and count as the newest. The tag 7 is the newest 7.x. -->
<#assign versioned = r"^(?:.*/)?(?:redis|valkey):v?(\d{1,3}(?:\.\d{1,3})?)(?:\D.*)?$">
<#assign tag = image?matches(versioned)?then(image?replace(versioned, "$1", "r"), "")>
<#assign running = (tag == "")?then(99999, [versionNumber(tag) + tag?contains(".")?then(0, 99), 600]?max)>
<#assign modules = on((values.redis.config.loadmodule)!) || text(values.redis.customConfig)?contains("loadmodule")>
<#assign mayKnowMore = modules || versionNumber(tag) gt versionNumber(facts.newest[product]) || image?matches(".*(stack|bundle).*")>

<#-- Valkey began as Redis 7.2. -->
<#function applies entry>
  <#return (entry.product == product)?then(versionNumber(entry.version) lte running, product == "valkey" && versionNumber(entry.version) lte 702)>
</#function>

<#list input.servers as server>
  <#list server.lines as line>
    <#-- A key of sentinel.config is a setting of Sentinel, or one of any server. -->
    <#assign short = server.name == "sentinel" && !server.custom>
    <#assign own = "sentinel " + line.directive>
    <#assign kinds = "", later = "", ofSentinel = false>
    <#list [line.directive?replace("-.*", "-*", "r"), line.directive, short?then(own, "")] as name>
      <#list facts.directives[name]![] as entry>
        <#if applies(entry)>
          <#assign kinds = entry.kinds, ofSentinel = name == own>
        <#elseif entry.product == product && later == "" && !name?ends_with("*")>
          <#assign later = entry.version>
        </#if>
      </#list>
    </#list>
    <#assign label = server.custom?then(line.directive + " ", "")>
    <#-- Modules call their settings module.setting. What is filled in later has no fault. -->
    <#if line.directive?contains(".") || server.custom && (line.directive?contains("$") || (line.directive + line.text)?contains("{{"))>
    <#elseif kinds != "" && c.hasPlaceholder(line.text)>
    <#elseif ofSentinel && !line.key?ends_with(line.directive)>
      <@c.error "directive-name", line.key, "has capital letters in its name", "Write it in lower case.", line.valueAt/>
    <#elseif kinds == "-">
      <@c.error "values/unknown-key", line.key, label + "no longer exists in this version", "Take it out.", line.nameAt/>
    <#elseif kinds != "">
      <@arguments line, label, (ofSentinel && kinds?starts_with("master "))?then(["master"], []) + line.arguments, kinds, server.custom/>
    <#elseif later != "">
      <@c.error "values/unknown-key", line.key, label + "is new in version " + later + ", and the image is older",
          "Take it out, or use a newer image.", line.nameAt/>
    <#else>
      <@unknown line, label, short/>
    </#if>
  </#list>
</#list>

<#-- With more than two mistakes, it may be a directive that is newer than the table. -->
<#macro unknown line, label, short>
  <#assign typed = line.directive?replace("^sentinel ", "", "r"), names = []>
  <#list facts.directives as name, entries>
    <#assign known = false>
    <#list entries as entry>
      <#assign known = known || applies(entry)>
    </#list>
    <#if known && (short || name?starts_with("sentinel ") == (typed != line.directive))>
      <#assign names += [name?replace("sentinel ", "")]>
    </#if>
  </#list>
  <#assign forgiven = (typed?replace("[-_]", "", "r")?length / 3)?int>
  <#assign similar = closest(typed, names, [forgiven, 3]?min)>
  <#assign typo = !mayKnowMore && similar != "" && closest(typed, [similar], 2) != "">
  <@c.finding "values/unknown-key", typo, line.key,
      (similar == "")?then(line.label, label)
      + typo?then("is no directive, and Redis does not start with it",
          "is unknown to redisha; Redis does not start with it, unless it is new or of a module"),
      (similar == "")?then("", "Did you mean '" + similar + "'?"), line.nameAt/>
</#macro>

<#macro arguments line, label, given, kinds, custom>
  <#assign repeated = kinds?ends_with(" ..."), any = kinds?ends_with("words"), each = kinds?split(" ")>
  <#assign count = each?size - (repeated || any)?then(1, 0)>
  <#-- One text in quotes may hold them all. -->
  <#assign words = (repeated && given?size == 1)?then(line.innerWords, given)>
  <#if any && words?size lt count || repeated && words?size % count != 0 || !any && !repeated && words?size != count>
    <#assign advice = (count == 1)?then("Put a text with blanks in double quotes.", "Write all of them, with blanks between.")>
    <#if (" " + words?join(" "))?contains(" #")>
      <#assign advice = "Give the comment a line of its own.">
    <#elseif each[0] == "master" && words?size lt count>
      <#assign advice = "Begin with the name of the master, such as mymaster.">
    <#elseif count == 1 && words?size == 0 && (each[0] == "text" || each[0]?starts_with("[") && ""?matches(each[0]))>
      <#assign advice = "For an empty text, write " + custom?then("\"\".", "'\"\"', with both kinds of quotes.")>
    <#elseif count == 1 && words?size == 0>
      <#assign advice = "Add the value, or remove the setting.">
    </#if>
    <@c.error "directive-value", line.key,
        label + "takes " + count + (count == 1)?then(" value", " values") + repeated?then(" each time", "") + ", not " + words?size,
        advice, line.valueAt/>
  <#elseif !any>
    <#list words as word>
      <#if !(custom && word?contains("$"))>
        <@argument line, label, text(word), each[word?index % count]/>
      </#if>
    </#list>
  </#if>
</#macro>

<#macro argument line, label, value, kind>
  <#assign wanted = "", hint = "">
  <#if kind?starts_with("[")>
    <#assign wanted = value?matches(kind)?then("", "text of the form " + kind)>
  <#elseif kind?contains("|")>
    <#assign choices = kind?split("|")>
    <#if !kind?lower_case?split("|")?seq_contains(value?lower_case)>
      <#assign wanted = (choices?size == 2)?then(choices?join(" or "), "one of " + choices?join(", "))>
      <#assign meant = closest(value, choices, [(value?replace("[-_]", "", "r")?length / 3)?int, 3]?min)>
      <#assign hint = (meant == "")?then("", "Did you mean '" + meant + "'?")>
      <#if kind == "yes|no" && value?matches("(?i)on|off|true|false|0|1")>
        <#assign hint = value?matches("(?i)on|true|1")?then("Write yes.", "Write no.")>
      </#if>
    </#if>
  <#elseif kind != "text" && kind != "master" && !(kind?ends_with("%") && value?matches(r"\d+%"))>
    <#assign least = number(kind?replace(r"\.\..*", "", "r")), most = number(kind?replace(r".*\.\.", "", "r"))>
    <#assign memory = kind?contains("memory"), amount = value?starts_with("-")?then(number(value), redisBytes(value))>
    <#assign what = memory?then("an amount of memory such as 512mb", "a whole number")>
    <#if !value?matches(memory?then(r"(?i)\d{1,18}[kmg]?b?|-[1-9]\d{0,17}", r"0|-?[1-9]\d{0,17}"))>
      <#assign wanted = what>
    <#elseif amount lt least || most != 0 && amount gt most>
      <#assign wanted = what + (most == 0)?then(", at least " + least, " from " + least + " to " + most)>
    </#if>
    <#if memory && value?matches(r"(?i)\d+[kmg]ib?")>
      <#assign hint = "Write " + value?lower_case?replace("ib?$", "b", "r") + ".">
    </#if>
  </#if>
  <#if wanted != "">
    <@c.error "directive-value", line.key,
        label + "takes " + wanted + (hint != "" || value?matches(facts.harmless))?then(", not '" + value + "'", ""), hint, line.valueAt/>
  </#if>
</#macro>
