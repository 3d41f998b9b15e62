<#-- The credentials with which a dump is fetched for a restore. -->
<#import "lib.yaml.ftl" as lib>
<#if release.restore.credentials?has_content>
apiVersion: v1
kind: Secret
<@lib.metadata name=release.restore.secret labels=release.labels.shared/>
type: Opaque
data:
  <#list release.restore.credentials as key, value>
  [=key]: [=base64(value)]
  </#list>
</#if>
