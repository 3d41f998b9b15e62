<#-- The headless Service of all members, at which clients find the Sentinels. -->
<#import "lib.yaml.ftl" as lib>
apiVersion: v1
kind: Service
<@lib.metadata name=release.names.full labels=release.labels.object + release.hasExporter?then({"exporter": "enabled"}, {}) + texts(values.serviceLabels) annotations=lib.meshMemberPorts() + texts(values.serviceAnnotations)/>
spec:
  type: ClusterIP
  clusterIP: None
  <@lib.memberFamilies/>
  <@lib.memberPorts exporterPort="http-exporter-port"/>
  selector: [=node(release.labels.redisMembers)]
