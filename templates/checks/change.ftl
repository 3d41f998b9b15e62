<#-- Judges an update by the objects before and after it, so that manifests without their values get the same verdict. The facts are
     those of the record check.Change, and the new files in files.main. -->
<#import "lib.ftl" as c>
<#import "refusal.ftl" as r>

<#assign server = change.next.name, isForced = change.next.forced>
<#assign pod = ((change.installed.spec!{}).template!{}).spec!{}, newPod = ((change.next.set.spec!{}).template!{}).spec!{}>
<#assign oldConfig = change.files["redis.conf"]!"", nextConfig = text(files.main["redis.conf"]!"")>
<#assign newMembers = number((change.next.set.spec!{}).replicas!1), hasStandby = files.main["standby_settings.sh"]??>

<#-- Only pods of 2.0.0 and later work beside today's. If a tool has removed the annotation, a variable shows that they are recent. -->
<#assign metadata = change.installed.metadata!{}, madeBy = text((metadata.annotations!{})["redisha.dev/version"])>
<#if !isForced && text((metadata.labels!{}).heritage) == "redisha" && number((change.installed.spec!{}).replicas!1) gt 0>
  <#if madeBy?matches(r"[01]\..*") || madeBy == "" && !change.variables?seq_contains("REQUESTED_MEBIBYTES")>
    <@r.refuse "version", "", "StatefulSet " + server + " runs " + (madeBy == "")?then("an older redisha", "redisha " + madeBy)
            + ", and this version updates only 2.0.0 and later in place",
        "Update it with 2.0.0 first ('git checkout 1910a1a6'), and wait until that roll-out has finished. " + r.anyway()/>
  </#if>
</#if>

<#-- Whether the new pods get this access although the values do not ask for it. -->
<#function isByDefault program, access>
  <#return text(files.main["settings.sh"]!"")?matches("(?s).*\n" + program + "_ACCESS='?" + access + "'?\n" + program + "_ACCESS_WRITTEN='?false'?\n.*")>
</#function>

<#-- A login goes only for a value that is written out. The pods check that too. -->
<#assign lost = [], switches = []>
<#if r.hasPassword("AUTH") && isByDefault("REDIS", "open")>
  <#assign lost += ["open Redis to everybody"], switches += ["auth: false"]>
<#elseif change.variables?seq_contains("AUTH_USER") && isByDefault("REDIS", "password")>
  <#assign lost += ["switch the user 'default' on again"], switches += ["acl.defaultUser: true"]>
</#if>
<#if r.hasPassword("SENTINELAUTH") && isByDefault("SENTINEL", "open")>
  <#assign lost += ["open Sentinel to everybody"], switches += ["sentinel.auth: false"]>
</#if>
<#if lost?has_content>
  <@r.refuse "login", "", "StatefulSet " + server + " has a login that these values lack: they would " + lost?join(" and "),
      r.withValues() + " To give up the login, write '" + switches?join("' and '") + "' into them."/>
</#if>

<#-- What the containers of Redis and Sentinel and the volumes have, before and after. -->
<#assign ports = [{}, {}], limits = [0, 0], folders = ["", ""], users = [[], []], getsPassword = false>
<#list [pod, newPod] as spec>
  <#assign itsPorts = {}, limit = 0, dataVolume = "", folder = "", itsUsers = []>
  <#list spec.containers![] as container>
    <#list text(container.name)?matches("redis|sentinel")?then(container.ports![], []) as port>
      <#assign itsPorts += {text(port.name): text(port.containerPort)}>
    </#list>
    <#if text(container.name) == "redis">
      <#assign limit = (thousandths(text(valueAt(container, "resources.limits.memory"))) / 1000)?long>
      <#list container.volumeMounts![] as mount>
        <#assign dataVolume = (text(mount.mountPath) == "/data")?then(text(mount.name), dataVolume)>
      </#list>
      <#list container.env![] as variable>
        <#assign getsPassword = getsPassword || spec?index == 1 && text(variable.name)?matches("AUTH(_FILE)?") && !r.hasPassword("AUTH")>
      </#list>
    </#if>
  </#list>
  <#list spec.volumes![] as volume>
    <#assign folder = (text(volume.name) == dataVolume)?then(text(valueAt(volume, "hostPath.path"))?remove_ending("/"), folder)>
    <#list (text(volume.name) == "redisha-passwords")?then((volume.projected!{}).sources![], []) as source>
      <#list (source.secret!{}).items![] as item>
        <#assign itsUsers += text(item.path)?starts_with("user-")?then([text(item.path)?remove_beginning("user-")], [])>
      </#list>
    </#list>
  </#list>
  <#assign ports = [ports[1], itsPorts], limits = [limits[1], limit], folders = [folders[1], folder], users = [users[1], itsUsers]>
</#list>

<#-- Among several members, one that finds no files copies them from the master. -->
<#assign oldMembers = number((change.installed.spec!{}).replicas!1)>
<#if change.installed?has_content && (oldMembers lt 2 || newMembers lt 2) && c.savesData(oldConfig) && !change.next.leavesData
    && (folders[0] != "" || (change.installed.spec!{}).volumeClaimTemplates?has_content)>
  <#assign moved = (folders[0] != folders[1])?then(["hostPath.path"], [])>
  <#assign defaults = {"dir": "/data", "appenddirname": "appendonlydir", "appendfilename": "appendonly.aof", "dbfilename": "dump.rdb"}>
  <#list c.appends(oldConfig)?then(["dir", "appenddirname", "appendfilename"], ["dir", "dbfilename"]) as name>
    <#assign was = directive(oldConfig, name), becomes = directive(nextConfig, name)>
    <#if nextConfig != "" && (was == "")?then(text(defaults[name]), was) != (becomes == "")?then(text(defaults[name]), becomes)>
      <#assign moved += [name]>
    </#if>
  </#list>
  <#if moved?has_content>
    <@r.refuse "data", "", "these values change " + moved?join(" and ") + " of StatefulSet " + server + ", so Redis would start without its data",
        "Keep the old value. Or stop the release with 'replicas: 0', move the files, and add update/data-left-behind to ignoreChecks."/>
  </#if>
</#if>

<#assign sizes = [redisBytes(directive(oldConfig, "maxmemory")), redisBytes(directive(nextConfig, "maxmemory"))], shrunk = []>
<#list [["the memory limit of Redis", limits], ["maxmemory", sizes]] as memory>
  <#if memory[1][1] gt 0 && memory[1][1] * 2 lte memory[1][0]>
    <#assign shrunk += [text(memory[0]) + " from " + (memory[1][0] / 1048576)?long + " MiB to " + (memory[1][1] / 1048576)?long + " MiB"]>
  </#if>
</#list>
<#if shrunk?has_content>
  <@r.refuse "advice", "update/less-memory", "these values lower " + shrunk?join(", and ") + ".",
      "Check with used_memory of INFO that the data fits. Otherwise Redis evicts keys, refuses writes, or is killed."/>
</#if>

<#-- Changes that cut clients off. Helm refuses none, since the clients may be ready for it. -->
<#assign cutOff = "update/clients-cut-off", closed = [], renumbered = []>
<#list ["redis", "redis-tls", "sentinel", "sentinel-tls"] as name>
  <#assign key = name?ends_with("-tls")?then(name?replace("-tls", ".tlsPort"), name + ".port")>
  <#if ports[0][name]?? && !ports[1][name]??>
    <#assign closed += [key]>
  <#elseif ports[0][name]?? && text(ports[0][name]) != text(ports[1][name])>
    <#assign renumbered += [key]>
  </#if>
</#list>
<#-- Behind HAProxy, these ports have clients only if some bypass it. -->
<#assign oldProxy = change.files["haproxy.cfg"]!"", direct = (oldProxy == "")?then(cutOff, "update/clients-at-risk")>
<#if closed?has_content>
  <@r.refuse "advice", direct, "these values switch off " + closed?join(", ") + " of StatefulSet " + server + ", so clients that connect there are cut off.",
      closed?join(" ")?contains("tlsPort")?then(r.withValues(), "Switch them to TLS.")/>
</#if>
<#if renumbered?has_content>
  <@r.refuse "advice", direct, "these values change " + renumbered?join(", ") + " of StatefulSet " + server + ", so clients that connect there are cut off.",
      "Give them the new port."/>
</#if>
<#if change.installed?has_content && newMembers == 1 && getsPassword>
  <@r.refuse "advice", cutOff, "these values give Redis a password, so clients without the password are cut off when its pod restarts.",
      "A release with one member has no time in which it accepts both."/>
</#if>
<#list users[0] as user>
  <#if !users[1]?seq_contains(user)>
    <@r.refuse "advice", cutOff, "these values remove the user " + text(user) + ", so its clients are cut off.", "Give them another login."/>
  </#if>
</#list>

<#-- The first line "bind" of a frontend of haproxy.cfg, or nothing. -->
<#function bindOf frontend, conf>
  <#return conf?matches(r"(?s).*\nfrontend " + frontend + r"\n(\s*#[^\n]*\n)*\s*bind .*")?then(
      conf?replace(r"(?s)^.*\nfrontend " + frontend + r"\n(?:\s*#[^\n]*\n)*\s*(bind [^\n]*).*$", "$1", "r"), "")>
</#function>
<#assign newProxy = text(files.main["haproxy.cfg"]!"")>
<#list [["ft_redis_master", "the master"], ["ft_redis_slave", "reads"]] as frontend>
  <#assign was = bindOf(frontend[0], oldProxy), becomes = bindOf(frontend[0], newProxy)>
  <#assign entry = "HAProxy's port for " + frontend[1], hasTls = becomes?contains(" ssl ")>
  <#assign otherSide = (hasStandby && frontend?index == 0)?then(" The other side of the pair is such a client; change its standby.tls.", "")>
  <#if was == "">
  <#elseif becomes == "">
    <#-- A configuration of the user may have another name for the frontend. -->
    <#if !change.next.hasOwnProxyConfig>
      <@r.refuse "advice", cutOff, "these values remove " + entry + ", so its clients are cut off.", "Give them another address."/>
    </#if>
  <#elseif hasTls != was?contains(" ssl ")>
    <@r.refuse "advice", cutOff, "these values make " + entry + hasTls?then(" accept only TLS", " accept no TLS") + ", so its clients are cut off.",
        "Switch them " + hasTls?then("to TLS.", "to plain connections.") + otherSide/>
  <#elseif becomes?contains(" verify required") && !was?contains(" verify required")>
    <@r.refuse "advice", cutOff, "these values make " + entry + " demand a client certificate, so clients without one are cut off.",
        "Give each a certificate from the CA of the members."/>
  </#if>
</#list>

<#list change.service.ports![] as old>
  <#list text(old.name)?starts_with("tcp-haproxy")?then(change.next.service.ports![], []) as port>
    <#list ["port", "nodePort"] as key>
      <#if text(port.name) == text(old.name) && old[key]?? && port[key]?? && text(old[key]) != text(port[key])>
        <@r.refuse "advice", cutOff, "these values change the " + key + " of HAProxy's Service from " + text(old[key]) + " to " + text(port[key])
                + ", so its clients are cut off.", "Give them the new port."/>
      </#if>
    </#list>
  </#list>
</#list>
<#if change.next.service?has_content && c.isExposed(change.service) && !c.isExposed(change.next.service)>
  <@r.refuse "advice", cutOff, "these values no longer expose HAProxy's Service, so clients outside the cluster are cut off.", "Give them another address."/>
</#if>

<#if change.newPolicies?has_content>
  <@r.refuse "advice", "update/clients-at-risk", "these values add NetworkPolicy " + change.newPolicies?join(" and ") + ", so clients that they do not name are cut off.",
      "Check that they name every client" + hasStandby?then(", and the other side of the pair.", ".")
          + change.byHelm?then("", " If the release has such a policy already, give it to --from too.")/>
</#if>
