<#import "objects/lib.yaml.ftl" as lib>
<#assign names = release.names, redis = release.redis, sentinel = release.sentinel>
<#-- The Secrets that the user has to make, each with the arguments of kubectl. -->
<#assign secrets = {}>
<#macro needs secret argument>
  <#assign secrets += {secret: (secrets[secret]!"") + " " + argument}>
</#macro>
<#list [redis.password!, sentinel.password!] as password>
  <#if password?has_content && !password.literal?? && !password.awaited>
    <#if !(secrets[password.secret]!"")?contains("=" + password.key + "=")><@needs password.secret "--from-literal=" + password.key + "=PASSWORD"/></#if>
  </#if>
</#list>
<#list values.acl.users![] as user>
  <#if !(secrets[user.existingSecret]!"")?contains("=" + (user.key!"password") + "=")><@needs user.existingSecret "--from-literal=" + (user.key!"password") + "=PASSWORD"/></#if>
</#list>
<#assign issued = values.tls.issuerRef.name?has_content>
<#if release.hasTls && !issued>
  <#list [release.tls.cert, release.tls.key, release.tls.ca, release.tls.dhParams]?filter(file -> file != "") as file>
    <@needs release.tls.secretName "--from-file=" + file?keep_after_last("/")/>
  </#list>
</#if>
<#if release.hasHaproxy && release.haproxy.mountsCertificate && !(issued && release.haproxy.tls.secretName == release.tls.secretName)>
  <@needs release.haproxy.tls.secretName "--from-file=" + release.haproxy.tls.certificate?keep_after_last("/")/>
</#if>
<#if values.restore.existingSecret>
  <#list release.restore.sources as source>
    <@needs release.restore.secret {
      "s3": "--from-literal=AWS_ACCESS_KEY_ID=ID --from-literal=AWS_SECRET_ACCESS_KEY=KEY",
      "ssh": "--from-file=SSH_KEY=id_ed25519",
      "redis": "--from-literal=REDIS_PASSWORD=PASSWORD"
    }[source]/>
  </#list>
</#if>
<#list [(values.backup.s3.existingSecret!""), (values.restore.s3.existingSecret!"")] as secret>
  <#if secret != "" && !(secrets[secret]!"")?contains("AWS_")><@needs secret "--from-literal=AWS_ACCESS_KEY_ID=ID --from-literal=AWS_SECRET_ACCESS_KEY=KEY"/></#if>
</#list>
<#if values.replicas == 0>
Release [=names.release] in namespace [=names.namespace] is stopped. To start it, set replicas to the number that it had.
<#else>
Release [=names.release] in namespace [=names.namespace]: [=release.replicas] Redis server<#if release.replicas != 1>s</#if>, each with a Sentinel.
</#if>
<#assign distribution = values.haproxy.service.trafficDistribution>
<#if release.hasHaproxy && release.kubeMinor == 0 && (distribution == "ifSupported"
    || distribution == "auto" && values.haproxy.kind == "DaemonSet" && values.serviceMesh != "linkerd")>

For Kubernetes 1.34 or newer, render with --kube-version. Clients then use the proxy of their own node
if there is one, and the loss of another node's proxy does not reach them.
</#if>
<#include "logins.txt.ftl">

Install it:
  <#if names.namespace != "default">
  kubectl create namespace [=names.namespace]
  </#if>
  <#list lib.awaitedSecrets()?values as command>
  [=command?trim]
  </#list>
  <#list secrets as secret, arguments>
  kubectl create secret generic [=secret] -n [=names.namespace][=arguments]
  </#list>
  kubectl apply -f manifests.yaml

<#include "usage.txt.ftl">
<#if release.hasPasswords && release.replicas != 1>

Only if these manifests add a password to a release that already runs: that port stays open to clients without it
until [=values.authOverlapSeconds] s after the last pod is replaced. 'redisha status' names the ports that are open.
  <#if on((redis.password.awaited)!)>
To keep such a release open, write auth: false instead of creating the Secret.
  </#if>
</#if>
