<#-- The ports and the configuration of Redis and Sentinel. -->
<#import "lib.ftl" as r>

<#-- What both kinds of server have. "name" is the key of its section in the values. -->
<#macro deriveServer server name given>
  <#assign plain = given.port, secure = given.tlsPort!0, customConfig = evaluatedText(name + ".customConfig")>
  <@derive into = server
      ports = {
          "plain": plain,
          "tls": secure,
          "hasPlain": plain != 0,
          "hasTls": secure != 0,
          "dialled": r.numberOr(plain, secure),
          "dialledWithTls": plain == 0}
      authClients = text(given.authClients) != "no"
      customConfig = customConfig
      hasCustomConfig = customConfig != ""
      configLines = []/>
</#macro>

<#-- Adds a line to the configuration. A line break would smuggle in a second directive; a check refuses it. -->
<#macro addLine server start directive value>
  <#if !(directive + value)?matches(r"(?s).*[\x00-\x08\x0a-\x1f].*")>
    <#assign arguments = value>
    <#-- The ConfigMap gets hashes in place of the passwords of an ACL rule, unless quotes make it hard to tell where one ends. -->
    <#if directive == "user" && !value?matches("(?s).*[\"'\t].*")>
      <#assign rules = []>
      <#list value?split(" ") as rule>
        <#assign isPlaceholder = rule?starts_with(">$") || rule?contains("replace-default-")>
        <#assign rules = rules + [(rule?starts_with(">") && !isPlaceholder)?then("#" + sha256(rule?remove_beginning(">")), rule)]>
      </#list>
      <#assign arguments = rules?join(" ")>
    </#if>
    <#assign blanks = r" \t\x{1680}\x{2000}-\x{2006}\x{2008}-\x{200a}\x{2028}\x{2029}\x{205f}\x{3000}">
    <#assign line = (start + " " + arguments)?replace("(^|[^" + blanks + "])[" + blanks + r"]+\z", "$1", "r")>
    <@derive into = server configLines = server.configLines + [line]/>
  </#if>
</#macro>

<@derive redis = {"masterGroup": evaluatedText("redis.masterGroupName")} sentinel = {}/>
<#assign redis = release.redis, sentinel = release.sentinel>
<@deriveServer redis, "redis", values.redis/>
<@deriveServer sentinel, "sentinel", values.sentinel/>

<#-- No server can dial both with and without TLS. So if one kind listens with TLS alone, all use TLS between them. -->
<@derive linksNeedTls = redis.ports.hasTls && !redis.ports.hasPlain || sentinel.ports.hasTls && !sentinel.ports.hasPlain/>

<#assign listening = []>
<#list [redis.ports.plain, sentinel.ports.plain, redis.ports.tls, sentinel.ports.tls] as port>
  <#assign listening = listening + (port == 0)?then([], [port])>
</#list>
<@derive memberPorts = listening/>

<#-- Redis. -->
<#assign replicatesWithTls = redis.ports.hasTls && (on(values.redis.tlsReplication) || release.linksNeedTls), neverMaster = []>
<#list text(values.ro_replicas)?replace(r"\D", " ", "r")?split(" ") as index>
  <#assign neverMaster = neverMaster + (index == "")?then([], [number(index)])>
</#list>
<@derive into = redis
    tlsReplication = replicatesWithTls
    replicationPort = replicatesWithTls?then(redis.ports.tls, redis.ports.plain)
    neverMaster = neverMaster/>
<#list settingsIn("redis.config") as setting>
  <#-- With the default of min-replicas-to-write, a single member would refuse every write. -->
  <#assign lacksReplicas = release.replicas == 1 && setting.name == "min-replicas-to-write">
  <@addLine redis, setting.name, setting.name, lacksReplicas?then("0", setting.value)/>
</#list>

<#-- Sentinel. The quorum 2 stands in every copy of the values of DandyDeveloper's chart, and is too many for a single member. -->
<#assign quorum = r.numberOr(values.sentinel.quorum, release.majority), ids = []>
<#list release.indexes as index>
  <#assign ids = ids + [r.sentinelId(index, on(values.sentinel.namespacedIds))]>
</#list>
<@derive into = sentinel
    quorum = (quorum lte release.replicas)?then(quorum, release.majority)
    tlsReplication = sentinel.ports.hasTls && on(values.sentinel.tlsReplication) || release.linksNeedTls
    speaksHostnames = on(values.sentinel.announceHostnames)
    ids = ids/>

<#-- A directive of sentinel.conf is about one master, about the Sentinel itself, or one that Redis has too. -->
<#assign aboutMaster = ["auth-pass", "auth-user", "client-reconfig-script", "down-after-milliseconds", "failover-timeout",
    "master-reboot-down-after-period", "notification-script", "parallel-syncs", "rename-command"]>
<#assign aboutSentinel = ["announce-hostnames", "announce-ip", "announce-port", "deny-scripts-reconfig", "resolve-hostnames",
    "sentinel-pass", "sentinel-user", "tls-verify-hostnames"]>
<#list settingsIn("sentinel.config") as setting>
  <#assign lineStart = setting.name>
  <#if aboutMaster?seq_contains(setting.name)>
    <#assign lineStart = "sentinel " + setting.name + " " + redis.masterGroup>
  <#elseif aboutSentinel?seq_contains(setting.name)>
    <#assign lineStart = "sentinel " + setting.name>
  </#if>
  <@addLine sentinel, lineStart, setting.name, setting.value/>
</#list>
