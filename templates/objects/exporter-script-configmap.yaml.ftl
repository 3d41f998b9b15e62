<#-- The Lua script of exporter.script. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasExporter && release.exporter.script?has_content>
apiVersion: v1
kind: ConfigMap
<@lib.metadata name=release.names.exporterScriptConfigMap labels=release.labels.object/>
data:
  script: [=release.exporter.script]
</#if>
