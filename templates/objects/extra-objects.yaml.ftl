<#-- The objects that the user has added to the release. The scope of a custom resource is not known, so it gets the namespace, which
     Kubernetes drops where it has no meaning. -->
<#list release.extraObjects as object>
<#assign isOfCluster = (object.apiVersion + " " + object.kind)?matches(r"(v1|.*\.k8s\.io/\w+) (Namespace|Node|PersistentVolume|APIService|CSIDriver"
    + "|ClusterRole(Binding)?|CustomResourceDefinition|(Storage|Priority|Runtime|Ingress|VolumeAttributes)Class|(Validating|Mutating).*)")>
---
[=node(isOfCluster?then(object, object + {"metadata": {"namespace": release.names.namespace} + object.metadata}))]
</#list>
