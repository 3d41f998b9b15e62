<#-- How many members a release has, and which features. -->

<#-- A stopped release has the Services and files of the usual three members. -->
<#assign members = (values.replicas == 0)?then(3, values.replicas)>
<#assign hasStandby = on(values.standby.enabled), joins = on(values.join.host)>
<@derive
    replicas = members
    indexes = 0..<members
    majority = (members / 2)?int + 1
    hasHaproxy = on(values.haproxy.enabled)
    hasExporter = on(values.exporter.enabled)
    hasBackups = on(values.backup.enabled)
    hasLiveSettings = on(values.liveSettings)
    joins = joins
    joinsWithTls = joins && on(values.join.tls)
    hasStandby = hasStandby
    hasOtherSide = hasStandby && on(values.standby.host)
    otherSideHasTls = hasStandby && on(values.standby.tls)/>

<#-- After a hand-over, Redis needs up to 10 s (shutdown-timeout), and the kubelet some more. Kubernetes waits 30 s by default. -->
<#assign grace = on(values.redis.terminationGracePeriodSeconds)?then(values.redis.terminationGracePeriodSeconds!0, 30)>
<@derive handOverSeconds = [15, [1, grace - 15]?max]?min/>
