<#-- The ports and the certificates of HAProxy. -->
<#import "lib.ftl" as r>
<#if release.hasHaproxy>
  <#assign given = values.haproxy, customConfig = evaluatedText("haproxy.customConfig")>
  <#assign port = r.numberOr(given.containerPort, 6379), readOnlyPort = r.numberOr(given.readOnly.port, 6380)>
  <#assign hasReadOnly = on(given.readOnly.enabled), hasMetrics = on(given.metrics.enabled), hasTls = on(given.tls.enabled)>

  <#-- Metrics need no login, so they stay off a Service that can be reached from outside of the cluster. -->
  <#assign isPublic = r.or(given.service.type, "ClusterIP") != "ClusterIP" || on(r.items(given.service.externalIPs))>

  <#-- HAProxy would otherwise let in clients without the certificate that Redis demands. -->
  <#assign checksClients = hasTls && release.hasTls && r.or(given.tls.authClients, values.redis.authClients) == "yes">
  <#assign clientCa = "">
  <#if checksClients>
    <#assign clientCa = release.tls.ca>
  </#if>

  <#-- A maxconn of the user's global section limits the whole process, and Lua needs some of those connections. -->
  <#assign globalConfig = "">
  <#if customConfig == "">
    <#assign globalConfig = evaluatedText("haproxy.globalConfig")>
  </#if>
  <#assign ownGlobal = ("\n" + globalConfig)?replace("#.*", "", "r")
      ?replace(r"(?s)\n\s*(defaults|frontend|backend|listen|resolvers|peers|userlist|ring|log-forward)\b.*", "", "r")>
  <#assign ownMaxconn = directive(ownGlobal, "maxconn"), ofProcess = [number(ownMaxconn), 2147483647]?min, forLua = 8 * release.replicas>

  <@derive haproxy = {
      "globalConfig": globalConfig,
      "ownGlobal": ownGlobal,
      "maxClients": (ownMaxconn == "")?then(number(given.maxconn), [ofProcess - forLua, 0]?max),
      "maxconn": (ownMaxconn != "" || !given.maxconn??)?then(0, [number(given.maxconn) + forLua, 2147483647]?min),
      "port": port,
      "healthPort": 8888,
      "hasReadOnly": hasReadOnly,
      "readOnlyPort": hasReadOnly?then(readOnlyPort, 0),
      "readOnlyHasTls": hasTls && on(given.readOnly.tls) || clientCa != "",
      "clientPorts": [port] + hasReadOnly?then([readOnlyPort], []),
      "hasMetrics": hasMetrics,
      "metricsPort": hasMetrics?then(r.numberOr(given.metrics.port, 9101), 0),
      "hasMetricsService": hasMetrics && given.metrics.separateService!isPublic,
      "hasTls": hasTls,
      "mountsCertificate": hasTls,
      "clientCa": clientCa,
      "customConfig": customConfig,
      "hasCustomConfig": customConfig != "",
      <#-- /readyz fails while there is no master. A haproxy.cfg of the user knows only the path of DandyDeveloper's chart. -->
      "readinessPath": (customConfig == "")?then("/readyz", "/healthz")}/>

  <#if hasTls>
    <#assign ownSecret = evaluatedText("haproxy.tls.secretName"), folder = given.tls.certMountPath?remove_ending("/") + "/">
    <#if ownSecret == "" && on(values.tls.enabled) && release.linksNeedTls>
      <#-- HAProxy joins and renews the members' certificate anyway, to dial them. Clients get the same file. -->
      <@derive into = release.haproxy
          mountsCertificate = false
          tls = {"secretName": release.tls.secretName, "certificate": "/usr/local/etc/haproxy/front.pem", "isShared": true}/>
    <#elseif ownSecret == "" && release.hasTls && on(values.tls.issuerRef.name)>
      <#-- cert-manager adds a file with key and certificate to the members' Secret. -->
      <@derive into = release.haproxy
          tls = {"secretName": release.tls.secretName, "certificate": folder + "tls-combined.pem", "isShared": false}/>
    <#else>
      <@derive into = release.haproxy
          tls = {"secretName": ownSecret, "certificate": folder + text(given.tls.keyName), "isShared": false}/>
    </#if>
  </#if>
</#if>
