<#-- The objects that the user has added to the release. -->
<#list release.extraObjects as object>
---
[=node(object + {"metadata": {"namespace": release.names.namespace} + object.metadata})]
</#list>
