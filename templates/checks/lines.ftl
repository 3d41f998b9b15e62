<#-- Directives that are valid alone, but contradict what redisha writes or the way it runs the server. -->
<#import "lib.ftl" as c>

<#list input.servers as server>
  <#list server.lines as line>
    <@fluxVariable line.key, line.label, line.text, line.at/>
    <#if line.certain>
      <@ofAnyServer server, line/>
      <#if server.name == "redis">
        <@ofRedis line/>
      <#else>
        <@ofSentinel server, line/>
      </#if>
    </#if>
  </#list>
  <#if server.custom>
    <@replaced server/>
  </#if>
</#list>

<#list ["sentinel.bind", "redis.masterGroupName", "haproxy.tls.certMountPath"] as key>
  <#if c.changed(key)>
    <@fluxVariable key, "", text(valueAt(values, key)), ""/>
  </#if>
</#list>

<#macro fluxVariable key, label, given, at>
  <#if given?matches(r"(?s).*\$\{[A-Za-z_].*")>
    <@c.warning "flux-variable", key,
        label + "has a variable that Flux does not replace, because substitution is switched off for the ConfigMap with this setting",
        "Write the value itself. In a HelmRelease, Flux replaces variables in the values.", at/>
  </#if>
</#macro>

<#macro ofAnyServer server, line>
  <#assign own = values[server.name], name = line.name, yes = line.value?lower_case == "yes">
  <#assign hasCertificates = !c.lacks(server, "tls-cert-file")>
  <#if !line.balanced>
    <@c.ofLine "quotes", true, line, "has unbalanced quotes, so the server would not start",
        "Put the whole word in double quotes, such as \">it's\", with \\\" for a double quote in it."/>
  </#if>
  <#if name == "port" || name == "tls-port" && (on(own.tlsPort) || !hasCertificates)>
    <#assign port = (name == "port")?then("port", "tlsPort")>
    <#if line.value != text(own[port]!0)>
      <@c.ofLine "other-port", true, line,
          "sets another port than " + server.name + "." + port + ", which Services, probes and the other members use",
          "Set " + server.name + "." + port + " instead."/>
    </#if>
  <#elseif name == "tls-replication" || name == "tls-cluster">
    <#assign advice = on(own.tlsPort)?then("Set " + server.name + ".tlsReplication instead.", "Set tls.enabled and tls.secretName instead.")>
    <#assign linksUseTls = on(own.tlsPort) && (on(own.tlsReplication) || !on(values.redis.port) || !on(values.sentinel.port))>
    <#if name == "tls-replication" && linksUseTls != yes>
      <@c.ofLine "tls-links", true, line, "does not fit the port at which the members reach each other", advice/>
    <#elseif yes && !on(own.tlsPort) && !hasCertificates>
      <@c.ofLine "tls-links", true, line, "needs certificates, and there are none", advice/>
    </#if>
  <#elseif name?matches("auth(key|clients)?|(redis)?password|existingsecret|tls(port|replication)?|mastergroupname|disablecommands|customconfig|replicas")>
    <@c.ofLine "misplaced-key", true, line, "is a key of the values, not a directive", "Check its indentation."/>
  <#elseif name == "daemonize" && yes>
    <@c.ofLine "daemonize", true, line, "would end the container, whose first process is the server", "Remove it."/>
  <#elseif name == "cluster-enabled" && yes>
    <@c.ofLine "redis-cluster", true, line, "starts a Redis Cluster, which cannot work with Sentinel", "Remove it."/>
  <#elseif name?matches("(replica-)?announce-(ip|port)")>
    <@c.ofLine "announce", false, line, "has no effect, because each member announces its own Service", "Remove it."/>
  </#if>
</#macro>

<#macro ofRedis line>
  <#if line.name == "replicaof">
    <@c.ofLine "replicaof", true, line, "would make every member a replica",
        "Remove it; join.host starts a release as a copy of another server, and standby.host keeps it one."/>
  <#elseif line.name?matches("dbfilename|append(file|dir)name") && line.value?matches(r".*[/\\].*")>
    <@c.ofLine "file-name", true, line, "is a path, and Redis takes only a name", "Leave out the folder; the data is in /data."/>
  <#elseif line.name == "preload-file" && line.value != "">
    <@c.ofLine "preload-file", true, line, "would load that file at every start, and so erase all writes since the last one",
        "Remove it. To begin with a dump, use the section restore or 'redisha restore'."/>
  <#elseif line.name == "rdbcompression" && line.value?matches("(?i)lz4|zstd")>
    <@c.ofLine "packed-dump", true, line, "would pack the whole dump, so that 'redisha restore' could not read it", "Write \"yes\"."/>
  <#elseif line.name == "dir" && !line.value?matches(r"/data/?|\./?")>
    <#if input.redis.custom>
      <@c.ofLine "data-folder", true, line, "would move the data away from /data, where the volume is mounted", "Write dir /data."/>
    <#else>
      <@c.ofLine "data-folder", true, line, "would move the data away from the volume, which is mounted at /data", "Take it out."/>
    </#if>
  </#if>
</#macro>

<#macro ofSentinel server, line>
  <#if line.name == "quorum" || line.name == "monitor" && (!server.custom || line.first == text(values.redis.masterGroupName))>
    <@c.ofLine "sentinel-monitor", true, line, "collides with the line 'sentinel monitor' that redisha writes",
        "Use redis.masterGroupName and sentinel.quorum."/>
  <#elseif line.name == "myid" || !server.custom && line.name?matches("known-.*|.*-epoch")>
    <@c.ofLine "sentinel-state", true, line, "is state that redisha writes for each Sentinel", "Remove it."/>
  <#elseif !server.custom && line.name?starts_with("primary-reboot")>
    <@c.ofLine "directive-name", true, line, "is not a name that sentinel.config takes", "Write master-reboot-down-after-period."/>
  </#if>
</#macro>

<#-- What the values ask for, and a file of the user's own lacks. -->
<#macro replaced server>
  <#assign file = server.name + ".customConfig">
  <@missing server, server.name + ".tlsPort", "tls-port", true/>
  <@missing server, server.name + ".port", "port", true/>
  <#if on(values.tls.enabled) && !c.written(server.name + ".tlsPort") && (c.lacks(server, "tls-port") || c.lacks(server, "port"))>
    <@c.error "replaced-file", "tls.enabled", "has no effect on the server, because " + file + " replaces the whole file",
        "Add the lines 'port 0', 'tls-port " + text(values[server.name].tlsPort!0) + "' and 'tls-replication yes' there, with the files of the certificate."/>
  </#if>
  <@missing server, server.name + ".disableCommands", "rename-command", false/>
  <#list texts(values[server.name].config) as name, value>
    <#assign key = server.name + ".config." + name?replace(".", r"\."), directive = name?lower_case?replace("slave", "replica")>
    <@missing server, key, directive, name?replace(facts.notVital, "", "r")?matches(facts.vital)/>
    <#if c.changed(key) && !(server.complete && !server.names?contains("\n" + directive + "\n"))
        && !text(values[server.name].customConfig)?contains(".config")>
      <@c.warning "replaced-file", key, "has no effect, because " + file + " replaces the whole file", "Remove it."/>
    </#if>
  </#list>
</#macro>

<#-- Redis itself has another default for appendonly. -->
<#macro missing server, key, directive, isError>
  <#if (directive == "appendonly")?then(c.written(key) && text((values.redis.config.appendonly)!) == "yes", c.changed(key))
      && server.complete && !server.names?contains("\n" + directive + "\n")>
    <@c.finding "replaced-file", isError, key, "has no effect on the server, because " + server.name + ".customConfig replaces the whole file",
        "Add a line '" + c.shown(directive) + "' there."/>
  </#if>
</#macro>
