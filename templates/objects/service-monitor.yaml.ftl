<#-- Lets Prometheus read the metrics of Redis' exporter. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasExporter && release.exporter.hasServiceMonitor>
<@lib.serviceMonitor monitor=values.exporter.serviceMonitor name=release.names.full port=values.exporter.port selector={"app": release.names.app, "release": release.names.release, "exporter": "enabled"}/>
</#if>
