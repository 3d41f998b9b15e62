<#-- How many Redis pods may be evicted at once. -->
<#import "lib.yaml.ftl" as lib>
<#if release.pods.disruptionBudget?has_content>
apiVersion: policy/v1
kind: PodDisruptionBudget
<@lib.metadata name=release.names.full + "-pdb" labels=release.labels.object/>
spec: [=node(release.pods.disruptionBudget + {"selector": {"matchLabels": release.labels.redisSelector}})]
</#if>
