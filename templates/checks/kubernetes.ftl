<#-- Frequent mistakes in values that Kubernetes would refuse or misread. Like rules.ftl, only the chart runs this file. -->
<#import "lib.ftl" as c>

<#macro unit key, amount, isError>
  <#if amount?matches(r"\d+") && number(amount) gt 0 && number(amount) lt 1048576>
    <@c.finding "api/unit-missing", isError, key, amount + " is a number of bytes", "Did you mean '" + amount + "Mi'?"/>
  </#if>
</#macro>

<#macro container prefix, image, given>
  <#if text(image.repository)?matches("(.*/)?[^/@]*:[^/@]*") && on(image.tag)>
    <@c.error "api/bad-image", prefix + "image.repository", "has a tag, and gets a second one", "Move the tag to " + prefix + "image.tag."/>
  </#if>
  <#assign context = given.containerSecurityContext!{}, pod = given.securityContext!{}>
  <#if !release.onOpenShift && text(context.runAsUser!pod.runAsUser!1) == "0" && on(context.runAsNonRoot!pod.runAsNonRoot!false)>
    <@c.error "api/root-though-non-root", prefix + "containerSecurityContext", "has runAsUser 0 and runAsNonRoot, so the container would not start",
        "Write another runAsUser, or set runAsNonRoot to false."/>
  </#if>
</#macro>

<@container "", values.image, values/>
<@unit "redis.resources.limits.memory", text((values.redis.resources.limits.memory)!), true/>
<@unit "redis.resources.requests.memory", text((values.redis.resources.requests.memory)!), false/>
<@unit "sentinel.resources.limits.memory", text((values.sentinel.resources.limits.memory)!), true/>
<#if on(values.persistentVolume.enabled)>
  <@unit "persistentVolume.size", text(values.persistentVolume.size), false/>
</#if>
<#if release.hasHaproxy>
  <@container "haproxy.", values.haproxy.image, values.haproxy/>
  <@unit "haproxy.resources.limits.memory", text((values.haproxy.resources.limits.memory)!), true/>
</#if>
<#list facts.dead as key, reason>
  <#if c.changed(key)>
    <@c.warning "values/dead-key", key, reason, ""/>
  </#if>
</#list>
