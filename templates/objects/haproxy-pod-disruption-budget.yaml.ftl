<#-- How many HAProxy pods may be evicted at once. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasHaproxy && release.haproxy.pods.disruptionBudget?has_content>
apiVersion: policy/v1
kind: PodDisruptionBudget
<@lib.metadata name=release.names.haproxy + "-pdb" labels=release.labels.haproxyObject/>
spec: [=node(release.haproxy.pods.disruptionBudget + {"selector": {"matchLabels": release.labels.haproxySelector}})]
</#if>
