<#-- The scripts of the pods, in one ConfigMap for each purpose that the release has. -->
<#import "lib.yaml.ftl" as lib>
<#list files.scripts as purpose, ofPurpose>
---
apiVersion: v1
kind: ConfigMap
<@lib.metadata name=lib.scriptsName(purpose) labels=release.labels.shared + texts(values.configmap.labels) annotations=lib.verbatim()/>
data: [=node(ofPurpose)]
</#list>
