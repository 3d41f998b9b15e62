<#-- The users in acl.users. -->
<#import "lib.ftl" as c>
<#import "acl.ftl" as acl>

<#if !on(values.auth)>
  <@c.error "users-without-auth", "acl.users", "limits nobody while auth is false: a client that does not log in has all rights",
      "Set auth to true, and name a Secret in existingSecret."/>
</#if>
<#if c.has(input.redis, "aclfile|include")>
  <@c.error "acl-file", "acl.users", "cannot be combined with aclfile or include", "Keep all users in acl.users."/>
</#if>
<#if !on(values.acl.defaultUser) && (c.has(input.redis, "masteruser|primaryuser") || c.has(input.sentinel, "auth-user"))>
  <@c.error "link-user", "acl.defaultUser", "is false, so replicas and Sentinels log in as the user 'redisha'", "Remove masteruser and auth-user."/>
</#if>

<#assign taken = input.redis.users>
<#list values.acl.users as user>
  <#assign item = "acl.users[" + user?index + "]", userName = text(user.name), given = text(user.rules)>
  <#if userName?matches("default|redisha(-guard|-exporter)?")>
    <@c.error "user-name", item + ".name", "is the name of a user of the release itself", "Choose another name."/>
  <#elseif taken?seq_contains(userName)>
    <@c.error "user-twice", item + ".name", "defines a user for the second time", "Write all rules of a user in one place."/>
  </#if>
  <#assign taken += [userName], rules = given?trim?replace(" +", " ", "r")?split(" "), inSelector = false, paired = true>
  <#list rules as rule>
    <#assign paired = paired && !rule?starts_with("(")?then(inSelector, !inSelector && rule?matches(r"([^~&%].*)?\)"))>
    <#assign inSelector = (inSelector || rule?starts_with("(")) && !rule?ends_with(")")>
  </#list>
  <#if (" " + given?trim + " ")?matches("(?is).* ([><#!].*|nopass|reset(pass)?) .*")>
    <@c.error "acl-password", item + ".rules", "has a rule that sets or removes passwords", "Remove that rule; the password is in existingSecret."/>
  <#elseif !given?matches(r"[^\x22'\x00-\x1f\x7f]*") || !paired || inSelector>
    <@c.error "acl-rule", item + ".rules", "has a quote, a line break or a bracket without its partner",
        "Write the rules in one line, or after >- in YAML."/>
  <#else>
    <@acl.checkRules rules, 0, item + ".rules", "", ""/>
    <@acl.checkHello rules, item + ".rules"/>
  </#if>
</#list>
