<#-- The updates that "helm upgrade" and --from refuse. Each way only gathers the facts, which are those of the record check.Change.
     This file has the refusals that need the values, and change.ftl the others. -->
<#import "lib.ftl" as c>
<#import "refusal.ftl" as r>
<#include "change.ftl">

<#assign server = release.names.server, isForced = change.next.forced, oldConfig = change.files["redis.conf"]!"">
<#assign metadata = change.installed.metadata!{}, pod = ((change.installed.spec!{}).template!{}).spec!{}>

<#-- A later version may have pods that call files which this release lacks. The label begins with the chart's name or its alias. -->
<#assign checked = release.checkedChart, chartVersion = text((metadata.labels!{}).chart)?replace(r"^.*?-(\d+\.\d+\.\d+).*$", "$1", "r")>
<#if text((metadata.labels!{}).heritage) != "redisha" && chartVersion?matches(r"\d+\.\d+\.\d+")
    && c.rankOf(chartVersion) gt c.rankOf(checked) && !on(texts(values.ignoreChecks)["adoption/unchecked-chart"])>
  <@r.refuse "version", "", "StatefulSet " + server + " is of version " + chartVersion + " of DandyDeveloper's chart, and this redisha has been checked only up to "
          + checked + ". Pods of a later version may fail during the rollout",
      "Use a newer redisha. To adopt it anyway, make a backup and add this line to the values of this chart, which a parent chart has below its name: ignoreChecks: {adoption/unchecked-chart: REASON}"/>
</#if>

<#if change.replaced != "" && !isForced>
  <@r.refuse "name", "", "StatefulSet " + change.replaced + " is installed, but these values would start " + server + " without its data and logins",
      r.withValues() + " They need its fullnameOverride or nameOverride, and its statefulSetSuffix. " + r.anyway()/>
</#if>

<#-- Forgotten values name no Secret, and a new password would lock the clients out. Helm copies the installed one if auth is written. -->
<#assign own = release.redis.password!{}>
<#if on(own.awaited) || on(own.generated) && !change.written?seq_contains("auth")>
  <#list (((change.installed.spec!{}).template!{}).spec!{}).volumes![] as volume>
    <#list (volume.projected!{}).sources![] as source>
      <#list (source.secret!{}).items![] as item>
        <#if text(volume.name) == "redisha-passwords" && text(item.path) == "redis" && text(source.secret.name) != text(own.secret)>
          <@r.refuse "login", "", "StatefulSet " + server + " has a login that these values lack: its password is in Secret " + text(source.secret.name),
              r.withValues() + " They need that Secret in existingSecret or passwordSecret. To give up the login, write 'auth: false' into them."/>
        </#if>
      </#list>
    </#list>
  </#list>
</#if>

<#-- A default does not lock out the clients of an installed release. -->
<#if change.installed?has_content && !r.hasPassword("AUTH") && release.redis.hasPassword>
  <#if !change.written?seq_contains("auth") && !on(values.passwordSecret)>
    <@r.refuse "default", "", "StatefulSet " + server + " has no password. These values do not set auth, and its default would lock the clients out",
        "Write 'auth: false' to keep the release open, or 'auth: true' to give it a password, which its clients then need."/>
  <#elseif release.replicas gt 1 && c.exposesAnybody() && !c.isExposed(change.service)>
    <@r.refuse "exposed", "", "these values expose Service " + release.names.haproxy + " while they turn the password on. Everybody outside the cluster"
            + " could get in without it, until " + values.authOverlapSeconds + " s after the last pod is replaced",
        "Turn the password on first. Expose the Service in a second update, when 'redisha status' no longer names an open port."/>
  </#if>
</#if>

<#if change.wasOpen && !isForced && r.hasPassword("AUTH") && release.replicas gt 1 && c.exposesAnybody() && !c.isExposed(change.service)>
  <@r.refuse "overlap", "", "these values expose Service " + release.names.haproxy + ", but StatefulSet " + server
          + " may still let clients in without its new password",
      "Wait until " + values.authOverlapSeconds + " s after its last pod was replaced. If 'redisha status' names no open port, you can set"
          + " redis.forceUpdate=true."/>
</#if>

<#if !change.byHelm && change.service?has_content && r.hasPassword("AUTH") && release.replicas gt 1 && c.exposesAnybody() && !c.isExposed(change.service)>
  <@r.refuse "advice", "", "these values expose Service " + release.names.haproxy + ". A release whose password is new lets clients in without it, until "
          + values.authOverlapSeconds + " s after its last pod was replaced, and the manifests do not show that.",
      "Apply this only when 'redisha status' names no open port."/>
</#if>

<#-- Nor does a default make it refuse writes that it takes today. -->
<#if oldConfig != "" && !release.redis.hasCustomConfig>
  <#assign oldSize = redisBytes(directive(oldConfig, "maxmemory")), oldPolicy = directive(oldConfig, "maxmemory-policy")>
  <#if oldSize == 0 && c.hasDefaultMaxmemory() && c.derivedMaxmemory() gt 0>
    <@r.refuse "default", "", "StatefulSet " + server + " has no maxmemory. With its memory limit the default is " + c.derivedMaxmemory()
            + "mb, and a Redis with more data refuses writes",
        "Write 'redis.maxmemoryPercent: 50' if the data fits into that, or 'redis.config.maxmemory: 0' to go on without one."/>
  <#elseif oldSize gt 0 && oldPolicy == "volatile-lru" && !change.written?seq_contains("redis.config.maxmemory-policy")
      && directive(text(files.main["redis.conf"]), "maxmemory-policy") == "noeviction">
    <@r.refuse "default", "", "StatefulSet " + server + " evicts keys with a TTL when it is full. These values name no policy, and with the default it would refuse writes",
        "Write 'redis.config.maxmemory-policy: volatile-lru' to go on evicting, or 'redis.config.maxmemory-policy: noeviction' to keep all keys."/>
  </#if>
</#if>

<#-- Kubernetes would refuse the StatefulSet only when the other objects have been applied. -->
<#assign id = "api/stateful-set-field-changed">
<#if !on(texts(values.ignoreChecks)[id])>
  <#if change.changesSelector>
    <@r.refuse "field", "nameOverride", "the installed StatefulSet has another selector or serviceName, and Kubernetes cannot change that",
        "Use the release name, nameOverride and fullnameOverride of the installed release. [" + id + "]"/>
  </#if>
  <#assign orphan = "run 'kubectl delete statefulset " + server + " -n " + release.names.namespace + " --cascade=orphan' before you ">
  <#assign newVolumes = "; for new ones, follow \"Replace a volume or a node\" in docs/operate.md.">
  <#assign volumes = {
      "dataVolumeOverride": " New pods then get new PVCs without the data, so first follow \"Save the data\" in the runbook.",
      "persistentVolume.enabled": " New pods then start without the files of the old ones, so first follow \"Save the data\" in the runbook.",
      "persistentVolume.size": " Existing PVCs keep their size, and cannot shrink; to enlarge them, follow \"Grow the volumes\" in docs/operate.md.",
      "persistentVolume.storageClass": " Existing PVCs keep their class" + newVolumes,
      "persistentVolume.accessModes": " Existing PVCs keep their access modes" + newVolumes,
      "persistentVolume.labels": " Existing PVCs keep their labels; change those with 'kubectl label pvc'.",
      "persistentVolume.annotations": " Existing PVCs keep their annotations; change those with 'kubectl annotate pvc'."}>
  <#list change.fields as key, before>
    <@r.refuse "field", key, "the installed StatefulSet has " + before + ", and Kubernetes cannot change that",
        "Use the installed value. Or " + change.byHelm?then(orphan + "upgrade", "render without --from, and " + orphan + "apply")
            + "; the pods keep running." + (volumes[key]!"") + " [" + id + "]"/>
  </#list>
</#if>

<#assign isHeadless = text(change.announce.clusterIP) == "None">
<#assign families = [(change.announce.ipFamilies![])?join(" "), (values.ipFamilies![])?join(" ")]>
<#if change.replaced != "">
<#elseif change.announce?has_content && isHeadless != on(values.announceServices.headless)>
  <@r.refuse "service", "", "these values change announceServices.headless, and Kubernetes cannot change that in a Service",
      "Write " + isHeadless?c + ". To change it, first stop the release with 'replicas: 0' and delete its announce Services"
          + change.byHelm?then(".", ", and then render without --from.")/>
<#elseif !families?seq_contains("") && text(families[0])?split(" ")[0] != text(families[1])?split(" ")[0]>
  <@r.refuse "service", "", "these values change the first of ipFamilies, and Kubernetes cannot change that in a Service",
      "Begin with " + text(families[0])?split(" ")[0] + ". To change it, first stop the release with 'replicas: 0' and delete the Services of its members"
          + change.byHelm?then(".", ", and then render without --from.")/>
</#if>

<#-- keep.ftl replaces only a default of the same image. The tag may also be that of a generated chart, or the mirror have another name. -->
<#list (((change.installed.spec!{}).template!{}).spec!{}).containers![] as container>
  <#assign image = text(container.image)?replace("@.*", "", "r"), tag = image?replace("^.*[:/]", "", "r")>
  <#assign isSameServer = image?contains("valkey") == text(values.image.repository)?contains("valkey")>
  <#assign wanted = (c.rankOf(text(values.image.tag)) / 1000)?int>
  <#if text(container.name) == "redis" && text((metadata.labels!{}).heritage) != "redisha" && !isForced && isSameServer && wanted gt 0
      && tag?matches(r"v?\d+\.\d.*") && wanted lt (c.rankOf(tag) / 1000)?int>
    <@r.refuse "version", "", "StatefulSet " + server + " has the image tag " + tag + ", and the older " + text(values.image.tag) + " may not read its data",
        "Adopt it with the installed tag as image.tag. " + r.anyway()/>
  </#if>
</#list>

<#-- Redis 6 keeps counting the old id of a Sentinel, so two of three are no majority until the roll-out has ended. -->
<#list pod.initContainers![] as container>
  <#if !isForced && release.replicas gt 1 && text(container.image)?matches(r"(.*/)?redis:v?6([-.@][^/]*)?")>
    <#list container.env![] as variable>
      <#if text(variable.name) == "SENTINEL_ID_0" && !release.sentinel.ids?seq_contains(text(variable.value))>
        <@r.refuse "ids", "", "StatefulSet " + server + " runs Redis 6, and these values give its Sentinels new ids, which blocks a failover during the update",
            "Keep sentinel.namespacedIds as it is installed until the release runs Redis 7 or newer. " + r.anyway()/>
      </#if>
    </#list>
  </#if>
</#list>

<#-- The check stop-erases-data has judged the values, but the pods that stop are the installed ones. -->
<#assign stops = values.replicas == 0>
<#if stops && oldConfig != "" && number((change.installed.spec!{}).replicas!1) gt 0 && !c.savesData(oldConfig)
    && !on(texts(values.ignoreChecks)["stop-erases-data"])>
  <@r.refuse "stop", "", "the installed Redis of StatefulSet " + server + " does not save, so stopping its members would erase the data",
      "Turn saving on in an update of its own, and stop the release when that has finished. [stop-erases-data]"/>
</#if>

<#-- With podManagementPolicy Parallel, Kubernetes replaces the last pod whether or not the others run. -->
<#assign spec = change.installed.spec!{}, status = change.installed.status!{}, strategy = release.pods.updateStrategy>
<#assign members = number(spec.replicas!1), ready = number(status.readyReplicas!0), staying = [members, release.replicas]?min>
<#-- With so many members down, the majority is lost when one more stops. -->
<#assign tooMany = [release.replicas - release.majority, 1]?max>
<#if !isForced && !stops && ready * 2 gt members && members - ready gte tooMany>
  <#assign replacesPods = text(spec.podManagementPolicy) == "Parallel" && text(strategy.type) != "OnDelete"
      && number((strategy.rollingUpdate!{}).partition!0) lt staying>
  <#-- A change during a roll-out may be its rollback or its fix. A roll-out that OnDelete has held back begins when that setting goes. -->
  <#assign isRollingOut = text(status.currentRevision) != text(status.updateRevision)>
  <#assign begins = isRollingOut?then(!change.changesPods && text((spec.updateStrategy!{}).type) == "OnDelete", change.changesPods)>
  <#-- The update is safe if it begins with a member that is down, or removes those that are. -->
  <#assign down = 0, lastIsDown = false, podsAreKnown = false>
  <#list change.pods as pod>
    <#if pod?index lt staying>
      <#assign lastIsDown = pod != "ready", down += lastIsDown?then(1, 0), podsAreKnown = podsAreKnown || pod != "missing">
    </#if>
  </#list>
  <#if replacesPods && begins && !(podsAreKnown && (lastIsDown || down lt tooMany))>
    <@r.refuse "majority", "", "StatefulSet " + server + " has " + ready + " of " + members + " members ready, and these values change its pods."
            + " The update can stop another member, which costs the majority",
        "Wait until all members are ready. If this change is what the missing member needs, apply it with"
            + " redis.updateStrategy.type=OnDelete and delete that pod. " + r.anyway()/>
  </#if>
</#if>

<#-- Kubernetes replaces no further pod until the new one is ready, and that may wait for old members which crash. Many who deploy may not
     read pods, so the command finds them. -->
<#assign current = text(status.currentRevision), latest = text(status.updateRevision)>
<#if !stops && ready lt members && current != "" && (change.changesPods || current != latest)>
  <#assign hasMajority = ready * 2 gt members, hasClaims = spec.volumeClaimTemplates?has_content, hasHostPath = false>
  <#assign oldPods = (spec.template!{}).spec!{}>
  <#list oldPods.volumes![] as volume>
    <#assign hasHostPath = hasHostPath || text(volume.name) == release.names.dataVolume && volume.hostPath??>
  </#list>
  <#-- The installed redis.conf says what Redis saves on its volume, unless another file or an argument overrules it. -->
  <#assign isKnown = directive(oldConfig, "dir")?matches("/data(/.*)?") && directive(oldConfig, "include") == "">
  <#list oldPods.containers![] as container>
    <#assign words = (container.command![])?join(" ") + " " + (container.args![])?join(" ")>
    <#assign isKnown = isKnown && !(text(container.name) == "redis" && words?contains("--"))>
  </#list>
  <#-- The old pods must have written their data, and the new ones must read it. A dump is old, and the last save may fail. -->
  <#assign newConfig = c.givenConfig()>
  <#assign isErased = !hasClaims || isKnown && !c.savesData(oldConfig) || !c.savesData(newConfig)
      || c.appends(oldConfig) && !c.appends(newConfig)>
  <#assign isOnDisk = isKnown && !isErased && c.appends(oldConfig)>

  <#assign few = "StatefulSet " + server + " has " + ready + " of " + members + " members ready. If members crash or cannot start, the update may never reach them">
  <#assign replaces = few + ". After the update, this command replaces the old pods", place = " -n " + release.names.namespace>
  <#assign old = "pod" + place + " -l 'controller-revision-hash in (" + current + ")'">
  <#if change.changesPods && current != latest>
    <#-- A return to earlier values makes an old revision the new one. -->
    <#assign old = "pod" + place + " -l 'controller-revision-hash in (" + current + "," + latest + "),controller-revision-hash!='"
        + "\"$(kubectl get statefulset" + place + " " + server + " -o 'jsonpath={.status.updateRevision}')\"">
  </#if>
  <#assign deleteThem = " { print $1 }' | xargs -r kubectl delete pod" + place + " --wait=false">
  <#if isErased && !hasMajority>
    <#assign harm = hasHostPath?then("New pods may start on other nodes, without their data", "Deleting their pods would erase their data")>
    <@r.refuse "advice", "", few + ". " + harm + ", so first follow \"Save the data\" in the runbook.", ""/>
  <#elseif isOnDisk && hasMajority>
    <@r.refuse "advice", "", replaces + " that are not ready, and loses no data:",
        "kubectl get " + old + " --no-headers | awk '{ split($2, n, \"/\") } n[1] < n[2]" + deleteThem/>
  <#elseif isOnDisk && current == latest>
    <#-- Of members that run out of memory in turn, one may be ready for a moment. -->
    <@r.refuse "advice", "", replaces + ", and their data stays on the volumes:", "kubectl delete " + old + " --wait=false"/>
  <#else>
    <#-- That includes a roll-out, in which older pods may have begun with another redis.conf than the installed one. -->
    <@r.refuse "advice", "", replaces + " whose Redis container does not run. Repeat it while old pods crash. The others may have data"
            + " only in memory; for them, follow \"Undo an update\" in the runbook:",
        "kubectl get " + old + " --no-headers -o 'custom-columns=:.metadata.name,:.status.containerStatuses[?(@.name==\"redis\")].state.running'"
            + " | awk '$2 == \"<none>\"" + deleteThem/>
  </#if>
</#if>

<#-- The rule ha/change-splits-members, which redisha applies to the finished objects before anything is applied. Helm prints its notes
     when it is too late. So it stops, but only if new pods cannot reach the members of a release that works. -->
<#function dialled conf><#return (directive(conf, "port") == "0")?then(directive(conf, "tls-port") + " with TLS", directive(conf, "port"))></#function>
<#function links conf><#return (directive(conf, "tls-replication") == "yes")?then("TLS on port " + directive(conf, "tls-port"), "clear text")></#function>
<#function groupIn conf><#return directive(conf, "sentinel down-after-milliseconds")?replace(" .*", "", "r")></#function>
<#assign splitId = "ha/change-splits-members">
<#if change.byHelm && change.installed?has_content && members gt 0 && !stops && release.replicas gt 1 && !on(texts(values.ignoreChecks)[splitId])>
  <#assign splits = [], isUnreachable = false>
  <#list ["redis", "sentinel"] as name>
    <#assign before = change.files[name + ".conf"]!"", after = text(files.main[name + ".conf"])>
    <#if dialled(before) != "" && dialled(after) != "">
      <#if dialled(before) != dialled(after)>
        <#assign isSamePort = text(dialled(before))?split(" ")[0] == text(dialled(after))?split(" ")[0]>
        <#assign splits += [isSamePort?then(name + dialled(after)?contains("TLS")?then(" from clear text to TLS", " from TLS to clear text"),
            "the port of " + name + " from " + dialled(before) + " to " + dialled(after))]>
        <#assign isUnreachable = isUnreachable || dialled(after) != directive(before, "tls-port") + " with TLS">
      <#elseif links(before) != links(after)>
        <#assign splits += ["the connections of " + name + " from " + links(before) + " to " + links(after)]>
      </#if>
    </#if>
  </#list>
  <#assign oldGroup = groupIn(change.files["sentinel.conf"]!""), newGroup = groupIn(text(files.main["sentinel.conf"]))>
  <#if oldGroup != "" && newGroup != oldGroup && newGroup == release.redis.masterGroup>
    <#assign splits += ["the group name from " + oldGroup + " to " + newGroup], isUnreachable = true>
  </#if>
  <#if splits?has_content>
    <#assign split = "old and new members cannot work together, because this changes " + splits?join("; ")>
    <#assign keepsData = spec.volumeClaimTemplates?has_content && c.savesData(oldConfig)
        && text((spec.persistentVolumeClaimRetentionPolicy!{}).whenScaled) != "Delete">
    <#assign downtime = "\"Change TLS, a port or the group name\" in docs/operate.md">
    <#-- A change during a roll-out may be the way back. With OnDelete, the user decides when the pods stop. -->
    <#if isUnreachable && !isForced && ready * 2 gt members && current == latest && text(strategy.type) != "OnDelete">
      <@r.refuse "split", "", split, keepsData?then(
          "This needs a downtime and two upgrades. First set only 'replicas: 0', which keeps the data. When the pods are gone,"
              + " make this change and set replicas back. ",
          "Stopping all members could erase the data, so copy it to a new release, or follow " + downtime + ". ") + r.anyway() + " [" + splitId + "]"/>
    <#else>
      <@r.refuse "advice", "", split + ".", "If the roll-out does not finish, follow " + downtime + "."/>
    </#if>
  </#if>

  <#list pod.volumes![] as volume>
    <#if text(volume.name) == "redisha-passwords">
      <#list (volume.projected!{}).sources![] as source>
        <#list (source.secret!{}).items![] as item>
          <#assign password = (text(item.path) == "redis")?then(release.redis.password!{}, release.sentinel.password!{})>
          <#if text(item.path)?matches("redis|sentinel") && password?has_content
              && (text(password.secret) != text(source.secret.name) || text(password.key) != text(item.key))>
            <@r.refuse "advice", "", "the password of " + text(item.path) + " comes from another Secret or key, which the installed pods do not see.",
                "Give both the same password until the roll-out has finished, and change it afterwards."/>
          </#if>
        </#list>
      </#list>
    </#if>
  </#list>
</#if>
