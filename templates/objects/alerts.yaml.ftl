<#-- A group of the PrometheusRule. Metrics that begin with kube_ are those of kube-state-metrics. -->
<#assign space = release.names.namespace, full = release.names.full>
<#assign members = 'namespace="' + space + '",pod=~"' + release.names.server + '-[0-9]+"'>
<#assign of = "{" + members + "}", masters = "redis_instance_info{" + members + ',role="master"}'>
<#assign recorded = '{namespace="' + space + '",fullname="' + full + '"}'>
<#-- The members whose guard raises this error now, which it does every few seconds. Scrapes may be closer together than that. -->
<#function raising counter><#return "((irate(" + counter + "[5m]) > 0 or increase(" + counter + "[30s]) > 0) and " + counter + ")"></#function>
<#assign lagging = raising("redis_errors_total{" + members + ',err="STANDBYBEHIND"}')>
<#assign standby = "redisha:standby" + recorded>
<#assign cutOff = 'redisha:writes_blocked{namespace="' + space + '",fullname="' + full + '",cause="standby"}'>
<#-- A replica passes the pings of the source on, and sends none of its own. So all members notice a silent source. -->
<#assign hearing = "0 <= redis_master_last_io_seconds_ago" + of + " <= 30">
<#macro alert name severity wait expr summary fix section>
  <#assign runbook = values.prometheusRule.runbookUrl?has_content?then(values.prometheusRule.runbookUrl, release.runbookUrl)>
        - alert: [=name]
          expr: [=expr]
          for: [=wait]
          labels:
            severity: [=severity]
            namespace: [=release.names.namespace]
            release: [=release.names.release]
          annotations:
            summary: [=summary]
            description: [=fix + " See docs/runbook.md#" + section + " of redisha, with " + release.names.inRunbook + "."]
            <#if runbook != "">
            runbook_url: [=runbook + "#" + section]
            </#if>
</#macro>
    - name: [=full + "-alerts"]
      <#if values.prometheusRule.interval?has_content>
      interval: [=values.prometheusRule.interval]
      </#if>
      rules:
<#include "writable.yaml.ftl">
<#assign writable = "redisha:writable" + recorded>
<#-- It counts 90 s of the last 2 minutes, since a pod that restarts again and again would reset a "for". A release that has never
     taken writes is being installed, and gets 10 minutes. -->
<#assign isInstalled = "max_over_time(" + writable + "[1h] offset 2m) == 1 or count_over_time(" + writable + "[1h] offset 10m)">
<#-- With a long interval, one evaluation during a failover would fill that time. -->
<#assign isSeenTwice = "count_over_time(" + writable + "[10m]) - sum_over_time(" + writable + "[10m]) > 1">
<#assign causes = "{{ range query `last_over_time(redisha:writes_blocked" + recorded + "[2m])` | sortByLabel `cause` }}"
    + " {{ .Labels.cause }}{{ end }}">
<#-- RedisStandbyBehind speaks for a standby without its source. That time does not count after a take-over either. -->
<#assign unlessCutOff = release.hasStandby?then(" unless on () count_over_time(" + cutOff + "[2m])", "")>
<#assign isBehind = standby + " unless on () (" + hearing + " unless on (pod) " + lagging + ")">
<@alert name="RedisClientsCannotWrite" severity="critical" wait="0s" section="clients-cannot-write"
    expr="count_over_time((" + writable + " == 0)[2m:10s]) >= 9 and " + isSeenTwice + " and (" + isInstalled + ")" + unlessCutOff
    summary="Clients cannot write to " + full
    fix="Cause:" + causes + ". Run 'redisha status -n " + space + "'."/>
<#if release.hasHaproxy && release.haproxy.hasServiceMonitor && !release.haproxy.hasCustomConfig>
<@alert name="RedisProxiesNotScraped" severity="warning" wait="10m" section="haproxy-does-not-route"
    expr="absent(redisha:routing_proxies" + recorded + ")"
    summary="Prometheus sees no proxy of " + full
    fix="Some outages raise no alert now. Check the endpoints of HAProxy's Service, and the labels of its ServiceMonitor."/>
</#if>
<@alert name="RedisNoMaster" severity="warning" wait="1m" section="clients-cannot-write"
    expr="absent(" + masters + ")" + release.hasStandby?then(" unless on () " + standby, "")
    summary=full + " has no master"
    fix="Writes fail. If the release is healthy, make Prometheus scrape its exporters with the labels namespace and pod."/>
<#if release.replicas != 1>
<@alert name="RedisTwoMasters" severity="critical" wait="1m" section="two-masters"
    expr="count(count by (pod) (" + masters + ")) > 1"
    summary=full + " has more than one master"
    fix="Writes to the wrong one will be lost. Check the network between the members, and which master the Sentinels name."/>
<@alert name="RedisReplicaOutOfSync" severity="warning" wait="3m" section="a-replica-is-not-in-sync"
    expr="count by (pod) (redis_master_link_up" + of + " == 0 or redis_master_last_io_seconds_ago" + of + " > 30)"
        + release.hasStandby?then(" unless on () (" + isBehind + ")", "")
    summary="{{ $labels.pod }} is not in sync with the master"
    fix="A failover to it would lose writes. Read the log of its container redis."/>
<#assign needed = [release.majority, release.sentinel.quorum]?max>
<#assign few = [needed, release.replicas - 1]?min>
<#-- Only a kubelet changes the status of a container. On a lost node, just the condition of the pod turns false. -->
<@alert name="RedisQuorumAtRisk" severity="warning" wait="3m" section="a-member-is-not-ready"
    expr="sum(min by (pod) (redis_up" + of + " or kube_pod_status_ready{" + members + ',condition="true"})) <= ' + few?c
    summary=full + " cannot lose another member"
    fix="A failover needs " + needed?c + " Sentinels, and {{ $value }} members are up. Drain no node until the others are back."/>
</#if>
<@alert name="RedisMemoryNearLimit" severity="warning" wait="3m" section="memory-is-full"
    expr="max by (pod) (redis_memory_used_bytes" + of + " / (redis_memory_max_bytes" + of + " > 0) unless on (pod) redis_instance_info{" + members + ',maxmemory_policy=~"allkeys.*"}) > 0.9'
        + " or max by (pod) (redis_memory_used_rss_bytes" + of + ") / max by (pod) (kube_pod_container_resource_limits{" + members + ',container="redis",resource="memory"}) > 0.9'
    summary="{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its memory"
    fix="At the limit writes fail or Redis is killed. Raise redis.config.maxmemory and redis.resources.limits.memory, or delete keys."/>
<#assign unsaved = "count by (pod) (redis_rdb_last_bgsave_status" + of + " == 0 or redis_aof_last_write_status" + of + " == 0 or redis_aof_last_bgrewrite_status" + of + " == 0)">
<@alert name="RedisSavesFail" severity="critical" wait="1m" section="a-volume-is-full"
    expr=unsaved + " and on (pod) " + masters
    summary="{{ $labels.pod }} cannot save its data"
    fix="It is the master, and may refuse writes. If the volume is full, enlarge it or free space."/>
<#if release.replicas != 1>
<@alert name="RedisSavesFail" severity="warning" wait="1m" section="a-volume-is-full"
    expr=unsaved + " unless on (pod) " + masters
    summary="{{ $labels.pod }} cannot save its data"
    fix="It is a replica, so clients can still write. If the volume is full, enlarge it or free space."/>
</#if>
<#-- The guard has Redis answer one such error in each of its rounds (raise_alert). -->
<#assign rounds = [600, 3 * values.splitBrainDetection.interval]?max>
<@alert name="RedisDataSetAside" severity="warning" wait="1m" section="a-copy-was-set-aside"
    expr="count by (pod) (increase(redis_errors_total{" + members + ',err="SETASIDE"}[' + rounds?c + "s]) > 0)"
    summary="{{ $labels.pod }} has set aside a copy that may have writes that the release lacks"
    fix="The copy is kept, so this can wait. Save the copy, then decide whether to delete or restore it."/>
<#if release.replicas != 1>
<@alert name="RedisCommandRejected" severity="warning" wait="1m" section="a-replica-has-rejected-a-command"
    expr="count by (pod) (increase(redis_errors_total{" + members + ',err="DIVERGED"}[' + rounds?c + "s]) > 0)"
    summary="{{ $labels.pod }} has rejected a command of its master, so it lacks writes"
    fix="If it has become the master since, the release lacks them too. Run 'redisha status -n " + space + "'."/>
</#if>
<#if release.hasStandby>
<#-- If the cluster of the source is lost with its Prometheus, no other alert tells of it. -->
<@alert name="RedisStandbyBehind" severity="critical" wait="1m" section="the-standby-is-behind"
    expr="group(" + isBehind + ")"
    summary="The standby " + full + " is behind its source, or has no link to it"
    fix="If the source is lost, so are the writes that the standby lacks. Nothing takes over by itself. Run 'redisha status -n " + space + "'."/>
<@alert name="RedisTwoSources" severity="critical" wait="1m" section="both-sides-take-writes"
    expr="group" + raising("redis_errors_total{" + members + ',err="TWOSOURCES"}')
    summary=full + " and the server at standby.host both take writes"
    fix="Their data drifts apart, and only one side can keep its writes. Stop the writers of the other one."/>
</#if>
<#if values.backup.enabled>
<#assign job = '{namespace="' + space + '",cronjob="' + full + '-backup"}'>
<@alert name="RedisNoRecentBackup" severity="warning" wait="1m" section="backups-fail"
    expr="time() - max(kube_cronjob_status_last_successful_time" + job + " or kube_cronjob_created" + job + ") > 3600 * " + values.backup.maxAgeHours?c
    summary=full + " has had no backup for {{ $value | humanizeDuration }}"
    fix="Run 'kubectl logs -n " + space + " -l app=" + full + "-backup --all-containers --ignore-errors' for the cause. After the fix, run 'kubectl create job -n " + space + " --from=cronjob/" + full + "-backup backup-now'."/>
</#if>
