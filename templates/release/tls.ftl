<#-- The certificate files that Redis and Sentinel share. -->
<#import "lib.ftl" as r>

<#-- Every container that needs the Secret mounts it in the same folder. -->
<#function mounted name="">
  <#return (name == "")?then("", "/tls-certs/" + name)>
</#function>

<@derive hasTls = release.redis.ports.hasTls || release.sentinel.ports.hasTls/>
<#if release.hasTls && on(values.tls.issuerRef.name)>
  <#-- cert-manager writes the Secret, with its own names for the files. -->
  <@derive tls = {
      "secretName": r.or(evaluatedText("tls.secretName"), release.names.full + "-tls"),
      "cert": mounted("tls.crt"),
      "key": mounted("tls.key"),
      "ca": mounted("ca.crt"),
      "dhParams": ""}/>
<#elseif release.hasTls>
  <@derive tls = {
      "secretName": evaluatedText("tls.secretName"),
      "cert": mounted(values.tls.certFile),
      "key": mounted(values.tls.keyFile),
      "ca": mounted(values.tls.caCertFile),
      "dhParams": mounted(values.tls.dhParamsFile)}/>
</#if>
