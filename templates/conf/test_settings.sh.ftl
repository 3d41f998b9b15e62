<#-- The variables of the script that "helm test" runs. -->
RELEASE=[=release.names.release]
PROXY=<#if release.hasHaproxy>[=release.names.haproxy]</#if>
<#if release.hasHaproxy>
PROXY_PORT=[=values.haproxy.servicePort]
PROXY_WANTS_CERTIFICATE=<#if release.haproxy.clientCa != "">true<#else>false</#if>
PROXY_TLS=<#if release.haproxy.hasTls>--tls</#if>
</#if>
