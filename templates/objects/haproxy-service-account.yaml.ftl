<#-- The ServiceAccount of the HAProxy pods. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasHaproxy && values.haproxy.serviceAccount.create>
apiVersion: v1
kind: ServiceAccount
<@lib.metadata name=release.names.haproxyServiceAccount labels=release.labels.haproxyShared/>
</#if>
