<#-- Passwords and users in config and customConfig. The release logs in as the user "default", with the password from the values. -->
<#import "lib.ftl" as c>
<#import "acl.ftl" as acl>

<#list input.servers as server>
  <#assign users = []>
  <#list server.lines as line>
    <#if !line.certain>
    <#elseif line.name == "requirepass">
      <@password server, line, server.login, false/>
    <#elseif line.name?matches("masterauth|primaryauth|auth-pass")>
      <@password server, line, input.redis.login, c.has(server, "masteruser|primaryuser|auth-user")/>
    <#elseif line.name?matches("masteruser|primaryuser|auth-user")>
      <#if on(values.auth) && !line.value?matches("|default") && c.lacks(input.redis, "aclfile") && !input.redis.users?seq_contains(line.value)>
        <@c.ofLine "unknown-user", true, line, "names a user that Redis does not have", "Remove it, or add the user to redis.config.user."/>
      </#if>
    <#elseif line.name == "aclfile" && line.value != "">
      <#if c.has(server, "user")>
        <@c.ofLine "acl-file", true, line, "cannot be combined with 'user' lines", "Keep all users in one of the two places."/>
      <#elseif server.login.required>
        <@c.ofLine "acl-file", false, line,
            "switches the password off for some seconds after each start, unless the ACL file gives it to the user 'default'",
            "Put 'user default on >PASSWORD ~* &* +@all' into that file, or list the users in "
                + (server.name == "redis")?then("acl.users.", "sentinel.config.user.")/>
      </#if>
    <#elseif line.name == "user" && users?seq_contains(line.first)>
      <@c.ofLine "user-twice", true, line, "defines a user for the second time", "Write all rules of a user in one line."/>
    <#elseif line.name == "user">
      <#assign users += [line.first]>
      <@acl.checkRules line.arguments, 1, line.key, line.at, line.label/>
      <#if line.first == "default">
        <@defaultUser server, line, server.login/>
      </#if>
    </#if>
  </#list>
</#list>

<#function isPassword word, login><#return word == login.mark || !login.inSecret && word == login.literal></#function>

<#macro password server, line, login, ofOtherUser>
  <#if !login.required>
    <#if line.value != "" && !ofOtherUser>
      <@c.ofLine "other-password", true, line, "sets a password that the rest of the release does not know",
          "Set " + login.prefix + "auth to true, and give the password in " + login.prefix + "existingSecret or " + login.key + "."/>
    </#if>
  <#elseif isPassword(line.value, login)>
  <#elseif !server.custom>
    <@c.ofLine "other-password", true, line, "has no effect, because redisha writes the password of the release after it", "Remove it."/>
  <#elseif !ofOtherUser>
    <@otherPassword line, login.mark, line.value != "" && login.inSecret/>
  </#if>
</#macro>

<#-- It may be right if one of the two cannot be seen: it is in a Secret, or a hash. -->
<#macro otherPassword line, mark, mayBeRight>
  <@c.ofLine "other-password", !mayBeRight, line,
      mayBeRight?then("may lack", "lacks") + " the password with which scripts, replicas, Sentinels and HAProxy log in",
      "Write " + mark + ", which stands for that password."/>
</#macro>

<#macro defaultUser server, line, login>
  <#assign rules = line.arguments?join(" ") + " ">
  <#-- Sentinels find each other through a channel. Before Redis 7, a user has all channels without asking. -->
  <#assign able = text(values.image.tag)?matches(r"6\b.*") || acl.holds(rules, r"allchannels|&\*|&__sentinel__\S*", "resetchannels")>
  <#list server.lines as other>
    <#assign able = able || other.name == "acl-pubsub-default" && other.value == "allchannels">
  </#list>
  <#list facts.neededRights as names>
    <#assign able = able && acl.holds(rules, r"allcommands|\+(@all|" + names + r")(\|\S*)?", "nocommands|-(@all|" + names + ")")>
  </#list>
  <#assign open = acl.holds(rules, "nopass", r"resetpass|[>#]\S*"), known = false, hidden = false>
  <#list line.arguments as rule>
    <#if rule?matches("(?i)reset|resetpass|nopass")>
      <#assign known = false, hidden = false>
    <#elseif rule?matches("[>#].*")>
      <#assign known = known || isPassword(rule?replace("^[>#]", "", "r"), login), hidden = hidden || rule?starts_with("#") || login.inSecret>
    </#if>
  </#list>
  <#if !able || !acl.holds(rules, "on", "off") || !login.required && !open>
    <@c.ofLine "default-user", true, line, "locks out scripts, replicas, Sentinels and HAProxy, which log in as the user 'default'",
        "Remove this user, and set its password with " + login.prefix + "auth."
            + (server.name == "redis")?then(" acl.defaultUser switches it off.", "")/>
  <#elseif login.required && open>
    <@c.ofLine "default-user", true, line, "switches the password off, although " + login.prefix + "auth is true",
        "Write >" + login.mark + " instead of nopass."/>
  <#elseif login.required && !known>
    <@otherPassword line, ">" + login.mark, hidden/>
  </#if>
</#macro>
