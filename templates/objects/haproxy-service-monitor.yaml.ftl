<#-- Lets Prometheus read the metrics of HAProxy. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasHaproxy && release.haproxy.hasServiceMonitor>
<@lib.serviceMonitor monitor=values.haproxy.metrics.serviceMonitor name=release.names.haproxy port=release.haproxy.metricsPort selector={"app": release.names.app, "release": release.names.release, "component": release.haproxy.hasMetricsService?then("haproxy-metrics", "haproxy")}/>
</#if>
