<#-- The recording rules that tell whether clients can write. Each cause that blocks them is a series of redisha:writes_blocked, and
     redisha:writable is 1 while there is none. No rule needs a client that tries, and only the lack of a master is read from silence.
     The selectors members, of, masters, recorded and those of a standby come from alerts.yaml.ftl. -->
<#assign proxies = 'namespace="' + space + '",pod=~"' + release.names.haproxy + '-.+"'>
<#assign someProxyRoutes = "redisha:routing_proxies" + recorded + " > 0">
<#assign knowsProxies = release.hasHaproxy && !release.haproxy.hasCustomConfig>

<#-- The counters that rose between their last two scrapes, whatever the interval is. Those of a pod that is gone do not count. -->
<#function rising counter><#return "(irate(" + counter + "[5m]) > 0 and " + counter + ")"></#function>

<#-- The members that ran the exporter's INFO between the last two scrapes, but not this command. -->
<#function stoppedRunning members, command>
  <#return rising("redis_commands_total{" + members + ',cmd="info"}')
      + " unless on (pod) " + rising("redis_commands_total{" + members + ',cmd="' + command + '"}')>
</#function>

<#-- Redis counts the errors that it has answered by their first word. -->
<#function errors members, word><#return "redis_errors_total{" + members + ',err="' + word + '"}'></#function>

<#-- A master that has been replaced may still call itself one, and what it refuses harms nobody. -->
<#function onEvery masters, condition>
  <#return "count(" + masters + " and on (pod) (" + condition + ")) == count(" + masters + ")">
</#function>

<#macro record name expr cause="">
        - record: [=name]
          expr: [=expr]
          labels:
            namespace: [=release.names.namespace]
            fullname: [=release.names.full]
            <#if cause != "">
            cause: [=cause]
            </#if>
</#macro>
<#macro blocked cause expr>
<@record name="redisha:writes_blocked" expr="group(" + expr + ")" cause=cause/>
</#macro>

<#-- The role changes without a change of the values. A release that was seen as the standby remains it until it has a master. -->
<#if release.hasStandby>
  <#assign signs = standby + " or " + lagging + " or redis_master_link_up{" + members + ',master_host="localhost"}'>
  <#if release.hasOtherSide>
    <#assign signs += " or redis_master_link_up{" + members + ',master_host="' + values.standby.host + '"}'>
  </#if>
<@record name="redisha:standby" expr="group(" + signs + ") unless on () " + masters/>
  <#-- Only the proxies lead the clients of a standby to the source. -->
<@blocked cause="standby"
    expr=standby + knowsProxies?then(" unless on () (" + hearing + " or redis_master_sync_in_progress" + of + " == 1)", "")/>
</#if>

<#if knowsProxies>
  <#-- The condition of /readyz in haproxy.cfg. The series is missing while no proxy is scraped. -->
  <#assign claims = "haproxy_server_status{" + proxies + ',proxy="bk_redis_master",server=~"R[0-9]+",state="UP"}'>
  <#assign routes = claims + " == 1">
  <#if values.haproxy.onNoQuorum != "role">
    <#assign votes = "haproxy_backend_active_servers{" + proxies + ',proxy=~"check_if_redis_is_master_.+"}'>
    <#assign routes += " and on (pod, server) label_replace(" + votes + " >= " + release.majority?c
        + ', "server", "R$1", "proxy", ".+_(.+)")'>
  </#if>
  <#if release.joins>
    <#assign routes += " or haproxy_backend_active_servers{" + proxies + ',proxy="check_if_joining"} > 0'>
  </#if>
  <#if release.hasOtherSide>
    <#assign routes += " or (haproxy_backend_active_servers{" + proxies + ',proxy="check_if_standby"} > 0 unless on () ' + cutOff + ")">
  </#if>
<@record name="redisha:routing_proxies" expr="count(count by (pod) (" + routes + ")) or 0 * count(" + claims + ")"/>
<@blocked cause="no-route" expr=claims + " unless on () (" + routes + release.hasStandby?then(" or " + cutOff, "") + ")"/>

  <#-- Proxies that are gone look like proxies that nobody scrapes, but the master can tell: each check of a proxy ends with QUIT.
       Redis 6 does not count that command. There, proxies that were scraped earlier have left their two channels. -->
  <#assign unchecked = stoppedRunning(members, "quit") + " unless on (pod) redis_instance_info{" + members + ',redis_version=~"[0-6][.].*"}'>
  <#assign unheard = "redis_pubsub_channels" + of + " < 2 and on () count_over_time(redisha:routing_proxies" + recorded + "[1d])">
<@blocked cause="no-proxy" expr=onEvery(masters, unchecked + " or " + unheard) + " unless on () " + someProxyRoutes/>

  <#-- A proxy that is full, or whose certificate has expired, stays in the Service. So one is enough to turn clients away. -->
  <#if release.haproxy.maxClients != 0>
    <#assign clients = "max by (pod, proxy) (haproxy_frontend_current_sessions{" + proxies + ',proxy=~"ft_redis_(master|slave)"})'>
<@blocked cause="maxconn" expr="(sum by (pod) (" + clients + ") + 1) * 100 / 99 >= " + release.haproxy.maxClients?c/>
  </#if>
  <#if release.haproxy.hasTls>
<@blocked cause="certificate" expr="haproxy_server_check_code{" + proxies + ',proxy="own_certificate"} == 503'/>
  </#if>

  <#-- limit_of in haproxy_listen.lua admits no client from this number on. -->
<@blocked cause="maxclients"
    expr=onEvery(masters, "redis_connected_clients" + of + " >= floor(redis_max_clients" + of + " * 0.995) - 10")/>
</#if>

<#-- A master that is not scraped, or not yet, still shows in its replicas and proxies. They keep old connections, though, so they
     prove nothing while an exporter cannot get a new one. A master pings its replicas every 10 s. -->
<#assign witnesses = "0 <= redis_master_last_io_seconds_ago" + of + " <= 10" + knowsProxies?then(" or " + someProxyRoutes, "")>
<#assign serving = masters + " or ((" + witnesses + ") unless on () redis_up" + of + " == 0)">
<#if release.joins>
  <#-- Until a move switches over, clients write to the old server. -->
  <#assign serving += " or redis_master_link_up{" + members + ',master_host="' + values.join.host + '"}'>
</#if>
<#if release.hasStandby>
  <#assign serving += " or " + standby>
</#if>
<@blocked cause="no-master" expr="absent(" + serving + ")"/>
<@blocked cause="loading" expr=onEvery(masters, "redis_loading_dump_file" + of + " == 1")/>

<#-- CLIENT PAUSE also blocks the message that each Sentinel publishes every 2 s. -->
<@blocked cause="paused" expr=onEvery(masters, stoppedRunning(members, "publish") + " and on (pod) redis_blocked_clients" + of + " > 0")/>

<#-- A Redis that refuses writes because it cannot save refuses the PING of each Sentinel too. -->
<@blocked cause="disk" expr=onEvery(masters, rising(errors(members, "MISCONF")))/>

<#-- The exporter does not show the running setting, which may differ from the values. So refused and accepted writes come first. -->
<#assign conf = release.redis.hasCustomConfig?then(release.redis.customConfig, release.redis.configLines?join("\n"))>
<#assign conf = "min-replicas-max-lag 10\n" + conf?replace("min-slaves-", "min-replicas-")>
<#assign wanted = number(directive(conf, "min-replicas-to-write")), lag = number(directive(conf, "min-replicas-max-lag"))>
<#assign tooFew = rising(errors(members, "NOREPLICAS"))>
<#if wanted gt 0 && lag gt 0>
  <#assign behind = "redis_connected_slave_lag_seconds" + of + " > " + lag?c
      + " or redis_connected_slave_lag_seconds{" + members + ',slave_state!="online"}'>
  <#assign tooFew += " or redis_connected_slaves" + of + " < " + wanted?c
      + " or redis_connected_slaves" + of + " - count without (slave_ip, slave_port, slave_state) (" + behind + ") < " + wanted?c>
</#if>
<@blocked cause="replicas"
    expr=onEvery(masters, "(" + tooFew + ") unless on (pod) " + rising("redis_rdb_changes_since_last_save" + of))/>

<#-- Refused clients free their buffers when they leave. So a Redis that has refused a write is full within 1 % of its limit. -->
<#assign share = "(redis_memory_used_bytes" + of + " - redis_mem_not_counted_for_eviction_bytes" + of + ")"
    + " / (redis_memory_max_bytes" + of + " > 0)">
<#assign isFull = share + " > 1 or " + share + " > 0.99 and on (pod) " + errors(members, "OOM")>
<#assign policy = "redis_instance_info{" + members + ",maxmemory_policy=~">
<#assign canEvict = policy + '"allkeys.*"} or ' + policy + '"volatile.*"} and on (pod) redis_db_keys_expiring' + of + " > 0">
<@blocked cause="memory"
    expr=onEvery(masters, rising(errors(members, "OOM")) + " or (" + isFull + ") unless on (pod) (" + canEvict + ")")/>

<#-- In VictoriaMetrics a rule sees the results of the others only in a later round. There, the lack of a cause means nothing until this
     series has arrived too. So no cause may need a recorded series to appear in a new release. -->
<@record name="redisha:causes_checked" expr="vector(1)"/>
<@record name="redisha:writable" expr="0 * group(redisha:writes_blocked" + recorded + ") or group(redisha:causes_checked" + recorded + ")"/>
