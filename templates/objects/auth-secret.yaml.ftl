<#-- The password of Redis, unless existingSecret names a Secret that has it. -->
<#import "lib.yaml.ftl" as lib>
<#if release.redis.hasPassword && release.redis.password.literal??>
apiVersion: v1
kind: Secret
<@lib.metadata name=release.redis.password.secret labels=release.labels.object annotations=values.authSecretAnnotations/>
type: Opaque
data:
  [=release.redis.password.key]: [=base64(release.redis.password.literal)]
</#if>
