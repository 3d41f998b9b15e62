<#-- Images, and single values that need nothing but a look at another one. -->
<#import "lib.ftl" as c>

<#macro oldest key, image, product, least, users>
  <#assign versioned = "^(?:.*/)?" + product?lower_case + r"(?:-alpine|-debian|-ubuntu)?:v?(\d{1,2}(?:\.\d{1,2})?)(?:[-._@][^/]*)?$">
  <#assign name = c.nameOf(image)>
  <#assign tag = name?replace(versioned, "$1", "r")>
  <#if name?matches(versioned) && versionNumber(tag?contains(".")?then(tag, tag + ".99")) lt versionNumber(least)>
    <@c.error "old-image", key, "is " + product + " " + tag + ", but " + users + " need " + product + " " + least + " or newer",
        "Give a newer tag, or remove it for the default."/>
  </#if>
</#macro>

<#-- Bots such as Renovate add a digest to the key in which they find an image. -->
<#macro pinned key, tagKey>
  <#assign repository = text(valueAt(values, key)!""), tag = text(valueAt(values, tagKey)!"")>
  <#assign withDigest = r"^(?:.*@)?(sha\d+:[A-Za-z0-9]*)$", whole = "|sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128}">
  <#assign ofRepository = repository?matches(withDigest)?then(repository?replace(withDigest, "$1", "r"), "")>
  <#assign ofTag = tag?matches(withDigest)?then(tag?replace(withDigest, "$1", "r"), "")>
  <#if !ofRepository?matches(whole) || !ofTag?matches(whole)>
    <@c.error "image-digest", ofTag?matches(whole)?then(key, tagKey), "has a digest that is not valid",
        "Write sha256: and 64 hexadecimal digits in lower case."/>
  <#elseif ofRepository + ofTag != "" && repository?matches("([^@]*/)?[^/@]*:[^/@]*(@.*)?")>
    <@c.error "image-digest", key, "has a tag, and gets a second one", "Write TAG@DIGEST in " + tagKey + "."/>
  <#elseif ofRepository != "" && ofTag != "" && ofRepository != ofTag>
    <@c.error "image-digest", key, "has another digest than " + tagKey, "Keep only the one in " + tagKey + "."/>
  <#elseif ofRepository != "" && ofTag == "" && tag != "">
    <@c.warning "image-digest", key, "has a digest, which decides the version that runs, whatever " + tagKey + " says",
        "Write TAG@DIGEST in " + tagKey + ", so that both change together."/>
  </#if>
</#macro>

<#-- Each image: the key that makes the release use it, and the keys of its repository and its tag. -->
<#list [["replicas", "image.repository", "image.tag"], ["haproxy.enabled", "haproxy.image.repository", "haproxy.image.tag"],
    ["exporter.enabled", "exporter.image", "exporter.tag"], ["sysctlImage.enabled", "sysctlImage.repository", "sysctlImage.tag"],
    ["backup.enabled", "backup.image.repository", "backup.image.tag"], ["restore.s3.source", "backup.image.repository", "backup.image.tag"],
    ["restore.ssh.source", "backup.image.repository", "backup.image.tag"],
    ["restore.s3.source", "restore.s3.image.repository", "restore.s3.image.tag"],
    ["restore.ssh.source", "restore.ssh.image.repository", "restore.ssh.image.tag"]] as keys>
  <#if (c.changed(keys[1]) || c.changed(keys[2])) && on(valueAt(values, keys[0]))>
    <@pinned keys[1], keys[2]/>
  </#if>
</#list>
<#if c.changed("image")>
  <@oldest "image.tag", values.image, "Redis", "6.2", "the scripts, which pause writes during a hand-over,"/>
  <#assign repository = c.repositoryOf(values.image)>
  <#if repository?matches("(.*/)?valkey/valkey") && text(values.image.tag) == facts.defaultTag>
    <@c.warning "valkey-tag", "image.repository", "is Valkey, but image.tag is " + facts.defaultTag + ", the default version of Redis",
        "Use the profile valkey, or give a version of Valkey in image.tag."/>
  <#elseif repository?matches(r"(.*/)?bitnami\w*/(redis|valkey).*")>
    <@c.warning "bitnami-image", "image.repository", "is an image of Bitnami, and those do not work here",
        "Remove image for the official one of Redis, or use the profile valkey."/>
  </#if>
  <#-- Only the entrypoint of such an image loads its modules, and the pods do not run it. -->
  <#assign withModules = "(redis-stack(-server)?|valkey-(bundle|extensions))">
  <#assign hasModules = repository?matches("(.*/)?" + withModules), isValkey = repository?matches("(.*/)?valkey[^/]*")>
  <#assign loadsModules = c.has(input.redis, "loadmodule|include") || (text(values.redis.customCommand) + text(values.redis.customArgs))?contains("loadmodule")>
  <#assign lines = isValkey?then("[/usr/lib/valkey/libjson.so, /usr/lib/valkey/libsearch.so]", "[/opt/redis-stack/lib/rejson.so, /opt/redis-stack/lib/redisearch.so]")>
  <#if on(values.redis.bundledModules) && (hasModules || isValkey || c.nameOf(values.image)?matches(r"(.*/)?redis:v?[67]([-._@].*)?"))>
    <#-- An image of the same name from another publisher may have other files. -->
    <@c.finding "no-bundled-modules", repository?matches("(.*/)?((redis|valkey)/" + withModules + "|valkey/valkey|library/redis)|redis"),
        "redis.bundledModules", "needs the official image of Redis 8 or newer, and Redis would not start with this one",
        hasModules?then("Set it to false, and set redis.config.loadmodule to a list such as " + lines + ".", "Set it to false, or remove image.")/>
  <#elseif hasModules && !loadsModules>
    <@c.warning "image-modules", "image.repository", "has modules that this release does not load, so commands such as JSON.SET are unknown",
        "Set redis.config.loadmodule to a list such as " + lines + isValkey?then(".", ", or remove image and set redis.bundledModules to true.")/>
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

<#list input.masked as key>
  <@c.error "values/secret", key, "has the stars that redisha prints in place of a secret",
      "Write the real value; 'redisha values --show-secrets' prints it."/>
</#list>
<#list input.starred as key>
  <@c.warning "stars", key, "has stars like those that redisha prints in place of a secret",
      "If they stand for one, write the real value; 'redisha values --show-secrets' prints it."/>
</#list>

<#list texts(values.ignoreChecks) as id, reason>
  <#if reason?trim == "">
    <@c.error "ignore-checks", "ignoreChecks." + id, "has no reason", "Say why this check does not apply."/>
  <#elseif facts.binding?seq_contains(id)>
    <@c.warning "ignore-checks", "ignoreChecks." + id, "has no effect, because such values cannot be rendered", "Remove it."/>
  <#elseif !facts.ids?seq_contains(id) && !id?contains("/")>
    <@c.warning "ignore-checks", "ignoreChecks." + id, "is not the id of a check", "Give the id that a message shows in brackets."/>
  </#if>
</#list>
