<#-- HAProxy's configuration: it asks the Sentinels for the master, and leads clients there. -->
<#assign haproxy = release.haproxy, given = values.haproxy, holds = values.haproxy.holdSeconds != 0>
<#if haproxy.hasCustomConfig>
[=haproxy.customConfig?no_esc]
<#else>
<#function bind port><#return given.IPv6.enabled?then("[::]:", ":") + port></#function>
<#macro v6><#if given.IPv6.enabled> v4v6</#if></#macro>
<#function millis time><#return [(micros(time) / 1000)?long, 1]?max></#function>
<#assign checkMillis = millis(text(given.checkInterval))>
<#assign voteMillis = given.voteInterval?has_content?then(millis(text(given.voteInterval)), checkMillis)>
<#macro elected i>"${ELECTED_[=i][*]}"</#macro>
<#macro claims i>"${CLAIMS_[=i][*]}"</#macro>
<#-- The versions that need haproxy_closing.lua. -->
<#macro hangs>feature(LUA) && version_atleast(3.0) && version_before(3.2)</#macro>
<#-- The answers of a Redis that does not tell its role. -->
<#macro untold>max\ number\ of\ clients<#if !release.redis.hasPassword && given.onNoQuorum != "role">|-NOAUTH</#if></#macro>
<#macro auth variable>
  tcp-check send-lf %[var(proc.[=variable])]
</#macro>
<#macro tls server on=server.ports.dialledWithTls><#if on> ssl verify required ca-file [=(release.tls.ca == "")?then("@system-ca", release.tls.ca)] crt /usr/local/etc/haproxy/client.pem</#if></#macro>
<#macro far host on><@tls release.redis on/><#if on && !host?matches("[0-9.]+|.*:.*")> sni var(proc.server_name)</#if></#macro>
<#macro serverName host port on>
<#if on && !host?matches("[0-9.]+|.*:.*")>
# With SNI, HAProxy wants that name in the certificate. So clients' connections have SNI only once this check has passed.
backend check_server_name
  option tcp-check
  tcp-check connect ssl sni [=host?remove_ending(".")] linger
  tcp-check set-var(proc.server_name) str([=host?remove_ending(".")])
  # The first check comes within fastinter.
  server named [=host]:[=port] inter 10s fastinter 250ms<@tls release.redis on/>

</#if>
</#macro>
<#-- The times that Redis uses on a direct connection. Linux allows at most 32767 s. -->
<#macro keepAlive>
<#assign written = text((values.redis.config["tcp-keepalive"])!"")>
<#assign seconds = written?matches(r"\d{1,9}")?then([number(written), 32767]?min, 300)>
<#if seconds != 0>
  # Without keep-alive, a client that has vanished stays blocked in Redis and takes the next job.
  option clitcpka
  clitcpka-idle [=seconds]s
  clitcpka-intvl [=[(seconds / 3)?int, 1]?max]s
  clitcpka-cnt 3
</#if>
</#macro>
<#-- 'silence' is how long the checks bear a member that does not answer. No shorter outage may close a connection. Linux allows 127 probes. -->
<#macro probes>
<#assign fastMillis = given.checkFastInterval?has_content?then(millis(text(given.checkFastInterval)), checkMillis)>
<#assign failedMillis = [millis(text(given.timeout.check)), checkMillis]?max + fastMillis>
<#assign silence = [((checkMillis + given.checkFall * failedMillis + 999) / 1000)?long, 126]?min>
  # The connection of a waiting client can die in silence while the checks pass. These probes are answered even if Redis is busy.
  option srvtcpka
  srvtcpka-idle [=silence]s
  srvtcpka-intvl 1s
  srvtcpka-cnt [=silence + 1]
  ## The init container adds tcp-ut [=2 * silence + 1]s to each member, which does the same for a client that sends.
</#macro>
<#macro front> ssl crt [=haproxy.tls.certificate]<#if haproxy.clientCa != ""> verify required ca-file [=haproxy.clientCa]</#if></#macro>
# A member gets clients if it says that it is the master (bk_redis_master) and most Sentinels name it (check_if_redis_is_master_N).
# The checks find that out by themselves. Lua listens to the Sentinels and members, and tells the checks of a change at once.
#
# A hand-over from R0 to R1 goes like this:
#   1. The guard of R0 announces it. Lua sets proc.in_doubt, so new clients wait in ft_redis_master, at the rule lua.hold.
#   2. R0 closes its clients, and swaps roles with R1. In bk_redis_master, R0 goes down and R1 comes up.
#   3. The Sentinels name R1, so the servers of check_if_redis_is_master_1 come up. Now ELECTED_1 is true.
#   4. Lua clears proc.in_doubt. The clients that have waited go on to bk_redis_master, where 'use-server R1' takes them.
global
  # The routing condition of each member. Rules use it as "${ELECTED_N[*]}", which HAProxy replaces with these words.
  # Lua sets proc.closed_N while member N must get no clients whatever its votes are, as during an election.
<#list release.indexes as i>
  setenv ELECTED_[=i] "{ srv_is_up(bk_redis_master/R[=i]) } { nbsrv(check_if_redis_is_master_[=i]) ge [=release.majority] } !{ var(proc.closed_[=i]) -m bool }"
</#list>
<#if given.onNoQuorum == "role">
  # The same without the votes, for haproxy.onNoQuorum: role.
<#list release.indexes as i>
  setenv CLAIMS_[=i] "{ srv_is_up(bk_redis_master/R[=i]) } !{ var(proc.closed_[=i]) -m bool }"
</#list>
</#if>
  # What the Sentinels call each member. The init container fills this in, and HAProxy follows later changes.
<#list release.indexes as i>
  set-var proc.address_[=i] str(<#if release.sentinel.speaksHostnames>[=release.names.announceHost[i]]<#else>REPLACE_ANNOUNCE[=i]</#if>)
</#list>
.if feature(LUA) && version_atleast(3.1)
  # Lua sees booleans as in all earlier versions of HAProxy.
  tune.lua.bool-sample-conversion pre-3.1-bug
.endif
.if feature(LUA) && version_atleast(3.5)
  # Otherwise HAProxy may move into an empty folder, where Lua reaches neither its sockets nor the Secrets.
  chroot /
.endif
.if feature(LUA)
  # The settings of the Lua scripts. Times are in milliseconds.
  setenv REDISHA_MEMBERS [=release.replicas]
<#if release.sentinel.speaksHostnames>
<#list release.indexes as i>
  setenv REDISHA_HOST_[=i] [=release.names.announceHost[i]]
</#list>
</#if>
  setenv REDISHA_GROUP [=release.redis.masterGroup]
<#if given.onNoQuorum == "role">
  setenv REDISHA_ON_NO_QUORUM role
</#if>
<#if haproxy.maxClients != 0>
  setenv REDISHA_MAXCONN [=haproxy.maxClients]
</#if>
  setenv REDISHA_CONNECT_TIMEOUT [=millis(text(given.timeout.connect))]
  setenv REDISHA_CHECK_TIMEOUT [=[millis(text(given.timeout.check)), checkMillis]?max]
  setenv REDISHA_CHECK_INTERVAL [=checkMillis]
  setenv REDISHA_VOTE_INTERVAL [=voteMillis]
  setenv REDISHA_RECHECK_INTERVAL [=[[5 * checkMillis, 5000]?min, checkMillis]?max]
  stats socket /run/haproxy/redisha.sock mode 600 level admin
  lua-prepend-path /usr/local/etc/haproxy/?.lua
  lua-load /usr/local/etc/haproxy/haproxy_main.lua
.else
  setenv REDISHA_RECHECK_INTERVAL [=voteMillis]
.warning "This HAProxy has no Lua. It routes by votes and roles alone, and no connection waits for a master."
.endif
.if <@hangs/>
  # Without this script, these versions leave a client hanging if its master goes down during the connect.
  lua-load /usr/local/etc/haproxy/haproxy_closing.lua
.endif
<#if haproxy.maxconn != 0>
  # [=haproxy.maxClients] for clients, and the rest for Lua.
  maxconn [=haproxy.maxconn]
</#if>
<#if given.maxThreads?? && !(text(given.extraConfig) + haproxy.ownGlobal)?contains("nbthread")>
.if version_atleast(3.0)
  # HAProxy would start a thread for each processor of the node, whatever the limits of its container are.
  thread-hard-limit [=given.maxThreads]
.endif
</#if>
<#if given.hardStopAfter?has_content>
  hard-stop-after [=given.hardStopAfter]
</#if>
<#if release.hasSecrets>
<#include "haproxy_secrets.cfg.ftl">
</#if>
<#if haproxy.globalConfig != "">

[=haproxy.globalConfig?no_esc]
</#if>

defaults REDIS
  mode tcp
  timeout connect [=given.timeout.connect]
  timeout server [=given.timeout.server]
  timeout client [=given.timeout.client]
  timeout check [=given.timeout.check]
  timeout tunnel [=given.timeout.tunnel]
<#if given.timeout.queue?has_content>
  timeout queue [=given.timeout.queue]
</#if>
  # A name that does not resolve at the start may do so later.
  default-server check inter [=given.checkInterval] init-addr last,libc,none resolvers kubernetes

# HAProxy follows a name whose address changes. Trouble with DNS never takes away an address that is known.
resolvers kubernetes
  parse-resolv-conf
  timeout resolve [=values.announceServices.headless?then("1s", given.resolvers.enabled?then(given.resolvers.holdValid, "10s"))]
  hold other 24d
  hold refused 24d
  hold nx 24d
  hold timeout 24d

<#if given.resolvers.enabled>
# For the servers of haproxy.extraConfig.
resolvers kubedns
  parse-resolv-conf
  timeout resolve 1s
  timeout retry 1s
  hold valid [=given.resolvers.holdValid]

</#if>
# /healthz says that HAProxy runs, /readyz that it would let a client through to a master.<#if haproxy.maxClients != 0> /clients says how full it is.</#if>
listen health_check_http_url
  bind [=bind(haproxy.healthPort)?no_esc]<@v6/>
  mode http
  option disable-h2-upgrade
  monitor-uri /healthz
  option dontlognull
<#if haproxy.maxClients != 0>
<#if haproxy.hasReadOnly>
  http-request set-var(txn.readers) fe_conn(ft_redis_slave)
</#if>
  http-request return status 200 content-type text/plain lf-string "%[fe_conn(ft_redis_master)<#if haproxy.hasReadOnly>,add(txn.readers)</#if>] of [=haproxy.maxClients]\n" if { path /clients }
</#if>
<#if haproxy.hasTls>
  # 'redisha status' reads how many handshakes of clients fail. It comes through a forwarded port.
  stats uri /handshakes
  stats scope ft_redis_master
  http-request allow if { path_beg /handshakes } LOCALHOST
</#if>
<#list release.indexes as i>
  http-request set-var(txn.master) str(R[=i]) if <@elected i/>
</#list>
  http-request return status 200 content-type text/plain lf-string "%[var(txn.master)] is master\n" if { path /readyz } { var(txn.master) -m found }
<#if given.onNoQuorum == "role">
<#list release.indexes as i>
  http-request return status 200 content-type text/plain string "R[=i] calls itself master\n" if { path /readyz } <@claims i/>
</#list>
</#if>
<#if release.joins>
  http-request return status 200 content-type text/plain string "leads to the old server\n" if { path /readyz } { srv_is_up(check_if_joining/R0) }
</#if>
<#if release.hasOtherSide>
  http-request return status 200 content-type text/plain string "leads to the source\n" if { path /readyz } { nbsrv(bk_source) gt 0 }
</#if>
  http-request return status 503 content-type text/plain string "no master with [=release.majority] votes\n"

# Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
# healthy release. Only the whole answer counts, with its length and line ends, because 10.0.0.12 begins like 10.0.0.1.
# min-recv makes a wrong answer final: without it, a check waits for more until its time is over.
<#list release.indexes as i>
backend check_if_redis_is_master_[=i]
  option tcp-check
<#if release.sentinel.hasPassword>
<@auth "SENTINELAUTH"/>
</#if>
  tcp-check send SENTINEL\ get-master-addr-by-name\ [=release.redis.masterGroup]\r\nQUIT\r\n
<#if release.sentinel.hasPassword>
  tcp-check expect rstring \n[*]|-NOAUTH
</#if>
  tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_[=i]),length]\r\n%[var(proc.address_[=i])]\r\n
  default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"<@tls release.sentinel/>
<#list release.indexes as j>
  server R[=j] [=release.names.announceHost[j]]:[=release.sentinel.ports.dialled]
</#list>

</#list>
<#if release.joins>
# Until this release takes over from the old server, the first member is its replica, and clients are led there. Then their
# connections are closed.
backend check_if_joining
<@redis/>
  tcp-check expect min-recv 1 string role:slave\r\nmaster_host:[=values.join.host?no_esc]\r\nmaster_port:[=values.join.port]\r\n
  server R0 [=release.names.announceHost[0]]:[=release.redis.ports.dialled]

<@serverName text(values.join.host) values.join.port release.joinsWithTls/>
backend bk_old
<@closing/>
  server old [=values.join.host]:[=values.join.port] no-check track check_if_joining/R0 on-marked-down shutdown-sessions<@far text(values.join.host) release.joinsWithTls/>

</#if>
<#if release.hasOtherSide>
# While this release is the standby, clients are led to the source. A server here is up if its guard has recognized the source.
backend check_if_standby
  option tcp-check
<#if release.redis.hasPassword>
<@auth "AUTH"/>
</#if>
  tcp-check send CONFIG\ GET\ proc-title-template\r\nQUIT\r\n
  tcp-check expect string forwards=yes
  default-server fall [=given.checkFall] rise 1 fastinter 250ms downinter "$REDISHA_RECHECK_INTERVAL"<@tls release.redis/>
<#list release.indexes as i>
  server R[=i] [=release.names.announceHost[i]]:[=release.redis.ports.dialled]
</#list>

<@serverName text(values.standby.host) values.standby.port release.otherSideHasTls/>
# All servers are the source. Each follows one member, so that a take-over closes the connections to a source that is lost.
backend bk_source
<@closing/>
  default-server no-check resolve-opts allow-dup-ip on-marked-down shutdown-sessions<@far text(values.standby.host) release.otherSideHasTls/>
<#list release.indexes as i>
  server source_[=i] [=values.standby.host]:[=values.standby.port] track check_if_standby/R[=i]
</#list>

# While this release has no master, a member answers the guards of the other side. They name it in their first command, or take any.
backend bk_other_guard
  option redispatch 1
  default-server no-check<@tls release.redis/>
<#list release.indexes as i>
  use-server R[=i] if { var(txn.greeting) -m sub redisha-side-[=i]\r }
</#list>
<#list release.indexes as i>
  server R[=i] [=release.names.announceHost[i]]:[=release.redis.ports.dialled]
</#list>

</#if>
<#macro relay kind server>
listen lua_to_[=kind]
  retries 0
  timeout tunnel 2m
  timeout server-fin 1s
  default-server no-check weight 0<@tls server/>
  use-server %[so_name] if TRUE
<#list release.indexes as i>
  bind unix@/run/haproxy/[=kind]_R[=i].sock mode 600 name R[=i]
  server R[=i] [=release.names.announceHost[i]]:[=server.ports.dialled]
</#list>
<#if server.ports.dialledWithTls>
  # haproxy_secrets.lua adds a server of this name while it tries a new certificate.
  bind unix@/run/haproxy/[=kind]_trial.sock mode 600 name trial
<#if kind == "redis" || !release.redis.ports.dialledWithTls>
<#list release.indexes as i>
  tcp-response content set-var(proc.shown_R[=i]) ssl_s_der,base64 if { so_name R[=i] }
</#list>
</#if>
</#if>
</#macro>
.if feature(LUA)
# These two sections carry no clients. Lua reaches each server through a socket here, so that HAProxy does the DNS and TLS.
<@relay "sentinel" release.sentinel/>

<@relay "redis" release.redis/>
.endif

# Clients connect here. They go on only when there is a master for them.
frontend ft_redis_master
<#if haproxy.hasTls>
  bind [=bind(haproxy.port)?no_esc]<@front/><@v6/>
<#else>
  bind [=bind(haproxy.port)?no_esc]<@v6/>
</#if>
<@keepAlive/>
<@maxconn/>
<#if release.joins>
  tcp-request content accept if { srv_is_up(check_if_joining/R0) }
</#if>
<#if release.hasOtherSide>
  acl to_source nbsrv(bk_source) gt 0
<#list release.indexes as i>
  acl has_master srv_is_up(bk_redis_master/R[=i])
</#list>
  acl other_guard var(txn.greeting) -m reg ^.{2}\r\n.5\r\nhello\r\n.1\r\n2\r\n.7\r\nsetname\r\n.{3}\r\nredisha-side-
  tcp-request inspect-delay [=given.holdSeconds + 2]s
  tcp-request content set-var(txn.greeting) req.payload(0,0),bytes(0,56) if !has_master { req.len gt 0 }
  tcp-request content accept if other_guard
  tcp-request content accept if to_source !has_master
</#if>
<#if holds>
.if feature(LUA)
  # A connection that could not reach the master arrives here again, and waits for the next one.
  bind unix@/run/haproxy/second_try.sock mode 600 name second_try
  # Lua sets proc.in_doubt while the master hands over or has failed a check.
  acl in_doubt so_name -m str second_try
  acl in_doubt var(proc.in_doubt) -m bool
<#if !release.hasOtherSide>
  tcp-request inspect-delay [=given.holdSeconds + 2]s
</#if>
<#list release.indexes as i>
  tcp-request content accept if <@elected i/> !in_doubt
</#list>
  # The others wait until Lua knows a master, at most for so many milliseconds.
  tcp-request content lua.hold [=given.holdSeconds * 1000]
.endif
</#if>
<#if given.onNoQuorum == "role">
<#list release.indexes as i>
  tcp-request content accept if <@claims i/>
</#list>
<#else>
  # Without votes nobody knows which of two masters is right, so the client is turned away.
<#list release.indexes as i>
  tcp-request content accept if <@elected i/>
</#list>
</#if>
<#if release.hasOtherSide>
  # The release may have become the standby while the client waited.
  tcp-request content accept if to_source !has_master
</#if>
  tcp-request content reject
<#if release.hasOtherSide>
  use_backend bk_other_guard if other_guard
  use_backend bk_source if to_source !has_master
</#if>
<#if release.joins>
<#list release.indexes as i>
  use_backend bk_redis_master if <@elected i/>
</#list>
  use_backend bk_old if { srv_is_up(check_if_joining/R0) }
</#if>
  use_backend bk_redis_master

<#if haproxy.hasReadOnly>
frontend ft_redis_slave
  bind [=bind(haproxy.readOnlyPort)?no_esc]<#if haproxy.readOnlyHasTls><@front/></#if><@v6/>
<@keepAlive/>
<@maxconn/>
  use_backend bk_redis_slave

</#if>
<#macro maxconn>
<#if haproxy.maxClients != 0>
  # 1 % of the connections stays free for the health listener.
<#if haproxy.hasReadOnly>
  tcp-request connection set-var(sess.readers) fe_conn(ft_redis_slave)
</#if>
  acl full fe_conn(ft_redis_master)<#if haproxy.hasReadOnly>,add(sess.readers)</#if>,mul(100),div(99) ge [=haproxy.maxClients]
  tcp-request connection reject if full
</#if>
</#macro>
<#macro maxclients role>
<#if number(given.backendMaxConn) gt 0>
  default-server maxconn [=number(given.backendMaxConn)]
</#if>
.if feature(LUA)
  # Lua keeps this limit a little below maxclients of Redis, so that checks, Sentinels and replicas still get in.
  tcp-request content lua.refuse [=(role == "master")?then("master", "replicas")] if { be_conn(bk_redis_[=role]),sub(proc.limit_[=role]) gt 0 }
.endif
</#macro>
<#macro closing>
.if <@hangs/>
  filter lua.closing
  # With a filter, HAProxy drops a first command that arrives during the connect together with the end of the connection.
  # So it connects only when there is a command. A silent client waits 7.3 s, a time that coincides with no usual timer.
  tcp-request inspect-delay 7300ms
  tcp-request content accept if { req.len gt 0 }
.endif
</#macro>
<#macro redis>
<#if given.stickyBalancing>
  balance source
  hash-type consistent
</#if>
  default-server fall [=given.checkFall] rise 1<#if release.joins> downinter 250ms</#if><#if given.checkFastInterval?has_content> fastinter [=given.checkFastInterval]</#if> on-marked-down shutdown-sessions<@tls release.redis/>
  option tcp-check
<#if release.redis.hasPassword>
<@auth "AUTH"/>
</#if>
  tcp-check send PING\r\nINFO\ replication\r\nQUIT\r\n
  tcp-check expect rstring repl_backlog_active|<@untold/>
</#macro>
# A server here is up if its Redis says that it is the master and has loaded its data.
backend bk_redis_master
<#if holds>
.if feature(LUA)
  # After a failed connect nothing has been sent, so the connection can go back to the frontend and wait. It does so only once.
  option redispatch 1
  force-persist if { so_name -m str second_try }
  server second_try unix@/run/haproxy/second_try.sock no-check backup
.endif
</#if>
<@redis/>
<#if !release.sentinel.speaksHostnames>
.if !feature(LUA)
  # Without Lua, the checks follow new addresses. Only that of member N puts '=' before its address, and so sets proc.address_N.
  tcp-check set-var-fmt(check.address) %[bc_dst]
<#list release.indexes as i>
  tcp-check set-var(proc.address_[=i],ifnotempty) srv_id,sub([=i + 1]),iif(other,own=),concat(,check.address),field(2,=)
</#list>
.endif
</#if>
  # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
  tcp-check expect min-recv 1 rstring role:master\r\n|<@untold/>
  tcp-check expect min-recv 1 ! string -LOADING
<#if !release.joins>
  default-server downinter "$REDISHA_RECHECK_INTERVAL"
</#if>
<@probes/>
<@maxclients "master"/>
<@closing/>
  # With the weight 0, only the rules choose a server. Balancing over all that call themselves master would be a split brain.
  default-server weight 0
<#list release.indexes as i>
  use-server R[=i] if <@elected i/>
</#list>
<#if given.onNoQuorum == "role">
  # Without votes, every client gets the first member that calls itself master.
<#list release.indexes as i>
  use-server R[=i] if <@claims i/>
</#list>
</#if>
<#list release.indexes as i>
  server R[=i] [=release.names.announceHost[i]]:[=release.redis.ports.dialled]
</#list>

<#if haproxy.hasReadOnly>
backend bk_redis_slave
  option redispatch 1
<@redis/>
  tcp-check expect min-recv 1 string role:slave\r\n
  # A replica that has never finished a sync reports the time -1.
  tcp-check expect min-recv 1 ! rstring -LOADING|master_link_down_since_seconds:-1
<@probes/>
<@maxclients "slave"/>
<@closing/>
<#list release.indexes as i>
  server R[=i] [=release.names.announceHost[i]]:[=release.redis.ports.dialled]
</#list>

</#if>
<#include "haproxy_expiry.cfg.ftl">
<#if haproxy.hasMetrics>
frontend stats
  mode http
  option disable-h2-upgrade
  bind [=bind(haproxy.metricsPort)?no_esc]<@v6/>
  http-request use-service prometheus-exporter if { path [=given.metrics.scrapePath] }
  stats enable
  stats uri /stats
  stats refresh 10s

</#if>
[=(given.extraConfig!"")?no_esc]
</#if>
