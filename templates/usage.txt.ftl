<#-- How to use a release, whoever has installed it. Needs the variables names, redis and sentinel. -->
<#assign domain = names.namespace + ".svc." + values.clusterDomain>
<#-- A command to one Sentinel; the password is where the command runs, so nobody has to type it. -->
<#macro ask index command>
  <#if sentinel.ports.dialledWithTls>
  <#-- The options for TLS depend on the version of redis-cli. -->
  kubectl exec -it -n [=names.namespace] [=names.member(index)] -c sentinel -- sh -c '. /health/settings.sh; . /health/connect.sh; exec_sentinel localhost [=command]'
  <#else>
  kubectl exec -it -n [=names.namespace] [=names.member(index)] -c sentinel -- <#if sentinel.hasPassword>sh -c 'REDISCLI_AUTH=$(cat /run/redisha/passwords/sentinel) </#if>redis-cli -p [=sentinel.ports.dialled] [=command]<#if sentinel.hasPassword>'</#if>
  </#if>
</#macro>
<#-- Unless it is ignored, the warning ha/too-few-members says this. -->
<#if release.replicas lt 3 && on(texts(values.ignoreChecks)["ha/too-few-members"])>
Nothing fails over: Redis is down while a member restarts. A failover needs three members, which you can add later at the same address.

</#if>
Connect here:
<#if release.hasHaproxy>
  [=names.haproxy].[=domain]:[=values.haproxy.servicePort]   always the master<#if release.haproxy.hasTls>, TLS</#if>
  <#if release.haproxy.hasReadOnly>
  [=names.haproxy].[=domain]:[=release.haproxy.readOnlyPort]   the replicas, read-only<#if release.haproxy.clientCa != "">, TLS</#if>
  </#if>
<#else>
  HAProxy is off, so clients must speak Sentinel: ask [=names.full].[=domain]:[=sentinel.ports.dialled]<#if sentinel.ports.dialledWithTls> (TLS)</#if>
  for the master of [=redis.masterGroup]. haproxy.enabled=true gives one plain endpoint.
</#if>
<#if release.hasHaproxy>
  <#assign service = values.haproxy.service>
  <#if service.trafficDistribution == "auto" && values.haproxy.kind == "Deployment" && values.serviceMesh != "linkerd" && release.haproxy.kubeMinor gte 34>

Clients get any proxy, so after the loss of a node some connections fail for a minute. To keep them on their own node,
set haproxy.kind=DaemonSet or, in a cluster without zones, haproxy.service.trafficDistribution=PreferSameNode.
  </#if>

  <#if (service.type!"") == "LoadBalancer">
From outside the cluster, port [=values.haproxy.servicePort] of this address:
  kubectl get service -n [=names.namespace] [=names.haproxy] -o jsonpath="{.status.loadBalancer.ingress[0]['ip','hostname']}"
  <#elseif (service.type!"") == "NodePort">
From outside the cluster, this port of any node:
  kubectl get service -n [=names.namespace] [=names.haproxy] -o jsonpath="{.spec.ports[0].nodePort}"
  <#else>
From your machine, localhost:[=values.haproxy.servicePort] while this runs:
  kubectl port-forward -n [=names.namespace] service/[=names.haproxy] [=values.haproxy.servicePort]
  </#if>
  <#if release.haproxy.hasMetrics && !release.haproxy.hasCustomConfig>

See the statistics of HAProxy at http://localhost:[=release.haproxy.metricsPort]/stats while this runs:
  kubectl port-forward -n [=names.namespace] <#if values.haproxy.kind == "DaemonSet">daemonset<#else>deployment</#if>/[=names.haproxy] [=release.haproxy.metricsPort]
  </#if>
</#if>
<#if redis.hasPassword>

Read the password:
  kubectl get secret -n [=names.namespace] [=redis.password.secret] -o jsonpath="{.data['[=redis.password.key?replace(".", "\\.")]']}" | base64 -d
</#if>

See which member is the master:
<@ask 0 "sentinel get-master-addr-by-name " + redis.masterGroup/>
<#if release.replicas gt 1>

Watch a failover:
<@ask release.replicas - 1 "subscribe +sdown +odown +switch-master"/>

Once all members are ready, cause one from a second terminal by deleting the pod of the master:
  kubectl delete pod -n [=names.namespace] [=names.member(0)]
</#if>

When something is wrong, follow the runbook with NS=[=names.namespace] and NAME=[=names.full]. It needs only kubectl:
  <#if release.runbookUrl != "">[=release.runbookUrl]<#else>docs/runbook.md in redisha's repository</#if>
