<#-- How to use a release, whoever has installed it. Needs the variables names, redis and sentinel. -->
<#assign domain = names.namespace + ".svc." + values.clusterDomain>
<#-- Unless it is ignored, the warning ha/too-few-members says this. -->
<#if release.replicas lt 3 && on(texts(values.ignoreChecks)["ha/too-few-members"])>
Nothing fails over: Redis is down while a member restarts. A failover needs three members, which you can add later at the same address.

</#if>
<#if release.hasStandby>
This is one side of a pair; 'redisha status' says which. A standby takes over only when told, as by a higher standby.takeOver.

</#if>
Connect here:
<#if release.hasHaproxy>
  [=names.haproxy].[=domain]:[=values.haproxy.servicePort]   always the master<#if release.haproxy.hasTls>, TLS</#if>
  <#if release.haproxy.hasReadOnly>
  [=names.haproxy].[=domain]:[=release.haproxy.readOnlyPort]   the replicas, read-only<#if release.haproxy.readOnlyHasTls>, TLS</#if>
  </#if>
<#else>
  HAProxy is off, so clients must speak Sentinel: ask [=names.full].[=domain]:[=sentinel.ports.dialled]<#if sentinel.ports.dialledWithTls> (TLS)</#if>
  for the master of [=redis.masterGroup]. haproxy.enabled=true gives one plain endpoint.
</#if>
<#assign exposed = release.hasHaproxy?then(values.haproxy.service.type!"", "")>
<#if exposed == "LoadBalancer">

From outside the cluster, port [=values.haproxy.servicePort] of this address:
  kubectl get service -n [=names.namespace] [=names.haproxy] -o jsonpath="{.status.loadBalancer.ingress[0]['ip','hostname']}"
<#elseif exposed == "NodePort">

From outside the cluster, this port of any node:
  kubectl get service -n [=names.namespace] [=names.haproxy] -o jsonpath="{.spec.ports[0].nodePort}"
</#if>
<#if redis.hasPassword>

Read the password:
  kubectl get secret -n [=names.namespace] [=redis.password.secret] -o jsonpath="{.data['[=redis.password.key?replace(".", "\\.")]']}" | base64 -d
</#if>

<#if release.hasHaproxy>
Try it with any Redis client at localhost:[=values.haproxy.servicePort], while this runs:
  kubectl port-forward -n [=names.namespace] service/[=names.haproxy] [=values.haproxy.servicePort]
<#else>
  <#assign question = "sentinel get-master-addr-by-name " + redis.masterGroup>
Try it by asking a Sentinel for the master:
  <#-- The password is where the command runs, so nobody has to type it. The options for TLS depend on the version of redis-cli. -->
  <#if sentinel.ports.dialledWithTls>
  kubectl exec -n [=names.namespace] [=names.member[0]] -c sentinel -- sh -c '. /health/settings.sh; . /health/connect.sh; exec_sentinel localhost [=question]'
  <#else>
  kubectl exec -n [=names.namespace] [=names.member[0]] -c sentinel -- <#if sentinel.hasPassword>sh -c 'REDISCLI_AUTH=$(cat /run/redisha/passwords/sentinel) </#if>redis-cli -p [=sentinel.ports.dialled] [=question]<#if sentinel.hasPassword>'</#if>
  </#if>
</#if>

<#assign runbook = (release.runbookUrl != "")?then(release.runbookUrl, "docs/runbook.md")>
Read on<#if release.runbookUrl == ""> in redisha's repository</#if>:
  [=runbook?replace("runbook.md", "operate.md")]   to monitor, change or remove the release
  [=runbook]   when something is wrong, with [=names.inRunbook]
