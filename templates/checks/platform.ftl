<#-- Values that fit a release into its cluster, and that need another value to have an effect. -->
<#import "lib.ftl" as c>

<#if on(values.redis.maxmemoryPercent)>
  <#if release.redis.hasCustomConfig || redisBytes(values.redis.config.maxmemory) gt 0>
    <@c.warning "overridden", "redis.maxmemoryPercent",
        "has no effect, because " + release.redis.hasCustomConfig?then("redis.customConfig", "redis.config.maxmemory") + " is used instead",
        "Remove one of the two."/>
  <#elseif c.derivedMaxmemory() == 0>
    <@c.warning "no-effect", "redis.maxmemoryPercent", "has no effect without a memory limit of Redis",
        "Set redis.resources.limits.memory to an amount such as 1Gi."/>
  </#if>
</#if>
<#if on(values.persistentVolume.chown) && !release.pods.containerSecurityContext.runAsUser?? && !release.pods.securityContext.runAsUser??>
  <@c.warning "no-effect", "persistentVolume.chown", "has no effect, because the pods have no runAsUser",
      "Set containerSecurityContext.runAsUser. On OpenShift, change the owner on the file server."/>
</#if>
