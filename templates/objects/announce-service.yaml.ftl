<#-- The name and, unless it is headless, the address that one member keeps over restarts. It answers also before the member is ready. -->
<#import "lib.yaml.ftl" as lib>
<#list release.indexes as index>
---
apiVersion: v1
kind: Service
<@lib.metadata name=release.names.announce[index] labels=release.labels.object annotations=lib.meshMemberPorts() + texts(values.serviceAnnotations)/>
spec:
  <#if values.announceServices.headless>
  clusterIP: None
  <#else>
  type: ClusterIP
  </#if>
  <@lib.memberFamilies/>
  publishNotReadyAddresses: true
  <@lib.memberPorts exporterPort="http-exporter"/>
    <#list lib.keptPorts() as port>
    - name: [="tcp-default-" + port?c]
      port: [=port]
      protocol: TCP
      targetPort: [=port]
    </#list>
  selector: [=node(release.labels.redisSelector + {"statefulset.kubernetes.io/pod-name": release.names.member[index]})]
</#list>
