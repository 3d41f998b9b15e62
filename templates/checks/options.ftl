<#-- Images, and single values that need nothing but a look at another one. -->
<#import "lib.ftl" as c>

<#macro oldest key, image, product, least, users>
  <#assign versioned = "^(?:.*/)?" + product?lower_case + r"(?:-alpine|-debian|-ubuntu)?:v?(\d{1,2}(?:\.\d{1,2})?)(?:[-._@][^/]*)?$">
  <#assign name = text(image.repository) + ":" + text(image.tag)>
  <#assign tag = name?replace(versioned, "$1", "r")>
  <#if name?matches(versioned) && versionNumber(tag?contains(".")?then(tag, tag + ".99")) lt versionNumber(least)>
    <@c.error "old-image", key, "is " + product + " " + tag + ", but " + users + " need " + product + " " + least + " or newer",
        "Give a newer tag, or remove it for the default."/>
  </#if>
</#macro>

<#if c.changed("image")>
  <@oldest "image.tag", values.image, "Redis", "6.2", "the scripts, which pause writes during a hand-over,"/>
  <#assign repository = text(values.image.repository)>
  <#if repository?matches("(.*/)?valkey/valkey") && text(values.image.tag) == facts.defaultTag>
    <@c.warning "valkey-tag", "image.repository", "is Valkey, but image.tag is " + facts.defaultTag + ", the default version of Redis",
        "Use the profile valkey, or give a version of Valkey in image.tag."/>
  <#elseif repository?matches(r"(.*/)?bitnami\w*/(redis|valkey).*")>
    <@c.warning "bitnami-image", "image.repository", "is an image of Bitnami, and those do not work here",
        "Remove image for the official one of Redis, or use the profile valkey."/>
  </#if>
</#if>
<#if c.changed("haproxy.image") && on(values.haproxy.enabled) && !on(values.haproxy.customConfig)>
  <@oldest "haproxy.image.tag", values.haproxy.image, "HAProxy", "2.6", "the directives in haproxy.cfg"/>
</#if>

<#if values.authOverlapSeconds lt 180>
  <@c.warning "short-overlap", "authOverlapSeconds",
      "may be over before HAProxy's pods see a changed Secret, and they refuse clients until they do", "Give at least 180."/>
</#if>
<#if !on(values.acl.users) && !on(values.acl.defaultUser)>
  <@c.error "no-user", "acl.defaultUser", "is false, and there is no other user", "Add one to acl.users."/>
</#if>
<#if !input.sentinel.custom && !text(values.sentinel.bind)?matches(r"[^\x22']*((\x22[^\x22]*\x22|'[^']*')(\s[^\x22']*|$))*")>
  <@c.error "quotes", "sentinel.bind", "has unbalanced quotes", "Write the addresses without quotes."/>
</#if>

<#list texts(values.ignoreChecks) as id, reason>
  <#if reason?trim == "">
    <@c.error "ignore-checks", "ignoreChecks." + id, "has no reason", "Say why this check does not apply."/>
  <#elseif facts.binding?seq_contains(id)>
    <@c.warning "ignore-checks", "ignoreChecks." + id, "has no effect, because such values cannot be rendered", "Remove it."/>
  <#elseif !facts.ids?seq_contains(id) && !id?contains("/")>
    <@c.warning "ignore-checks", "ignoreChecks." + id, "is not the id of a check", "Give the id that a message shows in brackets."/>
  </#if>
</#list>
