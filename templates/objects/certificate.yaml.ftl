<#-- The certificate that cert-manager issues for Redis, Sentinel and HAProxy. -->
<#import "lib.yaml.ftl" as lib>
<#macro names service>
    - [=service]
    - [=service + "." + release.names.namespace]
    - [=service + "." + release.names.namespace + ".svc"]
    - [=service + "." + release.names.namespace + ".svc." + values.clusterDomain]
</#macro>
<#if release.hasTls && values.tls.issuerRef.name?has_content>
apiVersion: cert-manager.io/v1
kind: Certificate
<@lib.metadata name=release.names.full labels=release.labels.object/>
spec:
  secretName: [=release.tls.secretName]
  issuerRef: [=node(values.tls.issuerRef)]
  commonName: [=release.names.full]
  usages: [digital signature, key encipherment, server auth, client auth]
  <#if release.hasHaproxy && release.haproxy.mountsCertificate>
  additionalOutputFormats:
    - type: CombinedPEM
  </#if>
  dnsNames:
    - localhost
    <@names release.names.full/>
    <#list release.indexes as i>
    <@names release.names.announce[i]/>
    <@names release.names.member[i] + "." + release.names.full/>
    </#list>
    <#if release.hasHaproxy>
    <@names release.names.haproxy/>
    </#if>
    <#list values.tls.extraDnsNames![] as name>
    - [=name]
    </#list>
</#if>
