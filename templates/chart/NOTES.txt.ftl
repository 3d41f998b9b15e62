<#-- What Helm prints after an install or upgrade. -->
<#assign names = release.names, redis = release.redis, sentinel = release.sentinel>
Release [=names.release] in namespace [=names.namespace]: [=release.replicas] Redis server<#if release.replicas != 1>s</#if>, each with a Sentinel.
<#if ignored?has_content>

WARNING: these keys are unknown and have no effect: [=ignored?join(", ")]
If a parent chart reads them, add values/unknown-key and a reason to ignoreChecks.
</#if>
<#list warnings as warning>

[=warning]
</#list>
<#include "../logins.txt.ftl">

<#include "../usage.txt.ftl">

Test it:
  helm test -n [=names.namespace] [=names.release]

Remove everything, including the data:
  helm uninstall -n [=names.namespace] [=names.release]
<#if values.persistentVolume.enabled>
  kubectl delete pvc -n [=names.namespace] -l release=[=names.release],app=[=names.app]
</#if>
<#list [redis.password!{}, sentinel.password!{}] as password>
  <#if on(password.generated)>
  kubectl delete secret -n [=names.namespace] [=password.secret]
  </#if>
</#list>
<#if nextStep?has_content>

ATTENTION: [=nextStep]
</#if>
