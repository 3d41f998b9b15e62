<#-- The Services of HAProxy: the address for clients, and one for metrics. -->
<#import "lib.yaml.ftl" as lib>
<#if release.hasHaproxy>
<#assign haproxy = release.haproxy, service = values.haproxy.service, type = lib.or(service.type, "ClusterIP")>
<#macro metricsPort>
    - name: [=values.haproxy.metrics.portName]
      port: [=haproxy.metricsPort]
      protocol: TCP
      targetPort: metrics-port
</#macro>
apiVersion: v1
kind: Service
<@lib.metadata name=release.names.haproxy labels=release.labels.haproxyObject + texts(service.labels) annotations=lib.meshProxyPorts(values.haproxy.servicePort) + texts(service.annotations)/>
spec:
  type: [=type]
  <#if service.clusterIP?has_content>
  clusterIP: [=service.clusterIP]
  </#if>
  <#if service.ipFamilyPolicy?has_content>
  ipFamilyPolicy: [=service.ipFamilyPolicy]
  </#if>
  <#if service.ipFamilies?has_content>
  ipFamilies: [=node(service.ipFamilies)]
  </#if>
  <#if type == "LoadBalancer" && service.loadBalancerClass?has_content>
  loadBalancerClass: [=service.loadBalancerClass]
  </#if>
  <#if type == "LoadBalancer" && service.loadBalancerIP?has_content>
  loadBalancerIP: [=service.loadBalancerIP]
  </#if>
  <#if type == "LoadBalancer" && service.externalTrafficPolicy?has_content>
  externalTrafficPolicy: [=service.externalTrafficPolicy]
  </#if>
  <#if type == "LoadBalancer" && service.loadBalancerSourceRanges?has_content>
  loadBalancerSourceRanges: [=node(service.loadBalancerSourceRanges)]
  </#if>
  <#-- A node without a proxy falls back on its zone, which may have only one. Linkerd knows nothing but that fallback. -->
  <#if service.trafficDistribution == "ifSupported"
      || service.trafficDistribution == "auto" && values.haproxy.kind == "DaemonSet" && values.serviceMesh != "linkerd">
  <#-- An API server before 1.34 refuses the Service with this value. -->
  <#if release.kubeMinor gte 34>
  trafficDistribution: PreferSameNode
  <#elseif release.kubeMinor == 0>
  # The version of the cluster is not known. For Kubernetes 1.34 or newer, set haproxy.service.trafficDistribution=PreferSameNode.
  </#if>
  <#elseif service.trafficDistribution != "none" && service.trafficDistribution != "auto">
  trafficDistribution: [=service.trafficDistribution]
  </#if>
  <#if service.externalIPs?has_content>
  <#-- A list, or a map whose values count. -->
  <#if service.externalIPs?is_sequence>
  externalIPs: [=node(service.externalIPs)]
  <#else>
  externalIPs:
    <#list sorted(service.externalIPs?keys) as key>
    - [=service.externalIPs[key]]
    </#list>
  </#if>
  </#if>
  ports:
    - name: tcp-haproxy
      port: [=values.haproxy.servicePort]
      protocol: TCP
      targetPort: redis
      <#if type == "NodePort" && service.nodePort??>
      nodePort: [=service.nodePort]
      </#if>
    <#if haproxy.hasReadOnly>
    - name: tcp-haproxyreadonly
      port: [=haproxy.readOnlyPort]
      protocol: TCP
      targetPort: [=haproxy.readOnlyPort]
    </#if>
    <#if haproxy.hasMetrics && !haproxy.hasMetricsService>
<@metricsPort/>
    </#if>
    <#list values.haproxy.additionalPorts![] as port>
    - name: [=port.name]
      port: [=port.servicePort!port.containerPort]
      protocol: TCP
      targetPort: [=port.name]
    </#list>
  selector: [=node(release.labels.haproxyService)]
<#if haproxy.hasMetricsService>
---
apiVersion: v1
kind: Service
<@lib.metadata name=release.names.haproxy + "-metrics" labels=release.labels.haproxyObject + {"component": "haproxy-metrics"}/>
spec:
  type: ClusterIP
  ports:
<@metricsPort/>
  selector: [=node(release.labels.haproxyService)]
</#if>
</#if>
