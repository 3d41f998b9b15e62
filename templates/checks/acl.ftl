<#-- The rules of a user, of which later ones win (ACLSetUser in acl.c). No message repeats a rule that might be a password. -->
<#import "lib.ftl" as c>

<#-- The rules behind the last one that matches, each between blanks. -->
<#function behind rules, pattern><#return rules?replace("(?is)^.* (reset|" + pattern + ") ", " ", "r")></#function>

<#function holds rules, grants, revokes><#return behind(rules, revokes)?matches("(?is).* (" + grants + ") .*")></#function>

<#-- Reports the first rule that Redis refuses: of a line "user NAME ...", where "skipped" is 1, or of an item of acl.users. -->
<#macro checkRules words, skipped, key, at, label>
  <#assign wrong = 0, before = " ">
  <#list words as word>
    <#if word?index gte skipped && wrong == 0>
      <#assign command = word?lower_case?replace("^[+-]", "", "r")>
      <#-- Redis refuses a pattern for a user that has all keys, or all channels, already. A selector in brackets starts anew. -->
      <#assign followsAll = !before?contains(" (")
          && (word?matches("[~%].*") && word != "~*" && holds(before, r"allkeys|~\*", "resetkeys")
              || word?starts_with("&") && word != "&*" && holds(before, r"allchannels|&\*", "resetchannels"))>
      <#assign wellFormed = word?matches("(?i)on|off|nopass|(all|reset)(keys|channels|dbs)|(all|no)commands|reset(pass)?|clearselectors")
          || word?matches(r"(?is)(skip-)?sanitize-payload|[><~&(].*|[#!](?-i:[0-9a-f]{64})|%[rw]+~.*|[+-].+|db=.*|.*\)|")>
      <#-- Other unknown names may be new, or belong to a module. -->
      <#assign unknown = word?matches(r"[+-]@?\w+") && command != "@all" && !facts.commands?seq_contains(command)>
      <#if followsAll || !wellFormed || unknown && !c.mayHaveNewCommands() && closest(command, facts.commands, 1) != "">
        <#assign wrong = word?index + 1 - skipped>
      </#if>
      <#-- Only what "followsAll" looks for is kept, since it is searched again for each pattern. -->
      <#if word?matches(r"(?is)(reset|all|\(|.* ).*|[~&]\*")>
        <#assign before += word + " ">
      </#if>
    </#if>
  </#list>
  <#if wrong gt 0>
    <@c.error "acl-rule", key, label + "has an ACL rule that Redis refuses: number " + wrong + (skipped == 0)?then("", " after the name"),
        "Write rules such as: " + (skipped == 0)?then("~app:* +@all.", "on >password ~* +@all."), at/>
  <#elseif words?join(" ")?matches(r"(?is)(.* )?(%[rw]+~|\(|-\w+\||clearselectors( |$)).*")
      && c.nameOf(values.image)?matches(r"(.*/)?redis:v?6([-._@].*)?")>
    <@c.error "acl-rule", key, label + "has an ACL rule that came with Redis 7.0, and image.tag is older",
        "Give a newer tag, or do without %R~, %W~, selectors in brackets and -command|subcommand.", at/>
  <#elseif skipped == 0 || c.mayHaveNewCommands()>
    <#list words as word>
      <#assign name = word?replace(r"^\(|\|.*|\)$", "", "r")>
      <#if name?matches("[+-][^.]+") && !(facts.commands + ["@all"])?seq_contains(name?lower_case?replace("^[+-]", "", "r"))>
        <@c.finding "acl-command", !c.mayHaveNewCommands() && !on(values.redis.bundledModules) && c.lacks(input.redis, "loadmodule"), key,
            "names '" + c.shown(name)?replace("^[+-]", "", "r") + "', which is no command or category that redisha knows",
            "Correct it: Redis does not start with an unknown one. ACL CAT lists the categories.", at/>
      </#if>
    </#list>
  </#if>
</#macro>

<#-- A pattern of channels as a regular expression. A class of characters counts as any character, but one of letters and digits is not the first "_". -->
<#function channelPattern rule>
  <#return rule?replace(r"^&|\\", "", "r")?replace(r"^\[(a-z|A-Z|0-9|[a-zA-Z0-9])+\]", "-", "r")
      ?replace(r"\[[^\]]*\]?", "?", "r")?replace(r"[^\w:*?]", "-", "r")?replace("?", ".")?replace(r"\*+", ".*", "r")>
</#function>

<#-- Sentinels trust the messages on this channel of the master. The rules outside of brackets count together, and so do those of a selector. -->
<#macro checkHello rules, key>
  <#assign all = " " + rules?join(" ") + " ", mayPublish = false>
  <#assign selectors = behind(all, "clearselectors")?replace(r"(^|\) ).*?( \(|$)", "\n", "r")?split("\n")>
  <#list [all?replace(r" \(.*?\)", "", "r")] + selectors as each>
    <#assign part = " " + each + " ">
    <#if holds(part, r"allcommands|\+(@all|@pubsub|@fast|publish)", "nocommands|-(@all|@pubsub|@fast|publish)")>
      <#list behind(part, "resetchannels")?split(" ") as rule>
        <#assign mayPublish = mayPublish || rule?lower_case == "allchannels" || rule?starts_with("&") && "__sentinel__:hello"?matches(channelPattern(rule))>
      </#list>
    </#if>
  </#list>
  <#if mayPublish>
    <@c.warning "acl-sentinel-channel", key, "lets this user publish on __sentinel__:hello, so it can tell the Sentinels to follow another master",
        "Give it only the channels that it needs, such as &app:*, or end its rules with -publish."/>
  </#if>
</#macro>
