<#-- The ServiceAccount of the Redis pods. -->
<#import "lib.yaml.ftl" as lib>
<#if values.serviceAccount.create>
apiVersion: v1
kind: ServiceAccount
<@lib.metadata name=release.names.serviceAccount labels=release.labels.shared annotations=values.serviceAccount.annotations/>
<#if release.passwordSecrets?has_content>
secrets:
  <#list release.passwordSecrets as secret>
  - name: [=secret]
  </#list>
</#if>
<#if values.imagePullSecrets?has_content>
imagePullSecrets: [=node(values.imagePullSecrets)]
</#if>
</#if>
