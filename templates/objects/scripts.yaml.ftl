<#-- The scripts of the pods, in one ConfigMap for each purpose that the release has. -->
<#import "lib.yaml.ftl" as lib>
<#list files.scripts as purpose, ofPurpose>
---
apiVersion: v1
kind: ConfigMap
<@lib.metadata name=lib.scriptsName(purpose) labels=release.labels.shared + texts(values.configmap.labels) annotations=lib.verbatim()/>
data:
  <#-- No value of the user is in a script, so it can stand here as it is. That is much quicker than writing it as YAML. -->
  <#list ofPurpose as name, script>
    <#assign indented = script?remove_ending("\n")?replace("\n", "\n    ")?replace("\n    \n", "\n\n")?replace("\n    \n", "\n\n")>
  [=name?no_esc]: |
    [=indented?no_esc]
  </#list>
</#list>
