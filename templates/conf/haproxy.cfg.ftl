<#-- HAProxy's configuration: it asks the Sentinels for the master, and leads clients there. -->
<#assign haproxy = release.haproxy, given = values.haproxy, holds = values.haproxy.holdSeconds != 0>
<#assign rests = holds && given.voteInterval?has_content && !release.joins>
<#if haproxy.hasCustomConfig>
[=haproxy.customConfig?no_esc]
<#else>
<#function bind port><#return given.IPv6.enabled?then("[::]:", ":") + port></#function>
<#macro v6><#if given.IPv6.enabled> v4v6</#if></#macro>
<#macro open i>{ var(proc.open_[=i]) -m found } !{ var(proc.replaced),strcmp(proc.address_[=i]) eq 0 }</#macro>
<#-- A member that says it is the master and that enough Sentinels name. -->
<#macro elected i>{ srv_is_up(bk_redis_master/R[=i]) } { nbsrv(check_if_redis_is_master_[=i]) ge [=release.majority] } <@open i/></#macro>
<#-- For haproxy.onNoQuorum: role. -->
<#macro claims i>{ srv_is_up(bk_redis_master/R[=i]) } <@open i/></#macro>
<#-- The versions that leave a client hanging without haproxy_closing.lua. -->
<#macro hangs>feature(LUA) && version_atleast(3.0) && version_before(3.2)</#macro>
<#-- The answers of a Redis that does not tell its role. -->
<#macro untold>max\ number\ of\ clients<#if !release.redis.hasPassword && given.onNoQuorum != "role">|-NOAUTH</#if></#macro>
<#macro auth variable>
  tcp-check send-lf %[var(proc.[=variable])]
</#macro>
<#macro tls server on=server.ports.dialledWithTls><#if on> ssl verify required ca-file [=(release.tls.ca == "")?then("@system-ca", release.tls.ca)] crt /usr/local/etc/haproxy/client.pem</#if></#macro>
<#-- The times that Redis uses on a direct connection. Linux allows at most 32767 s. -->
<#macro keepAlive>
<#assign written = text((values.redis.config["tcp-keepalive"])!"")>
<#assign seconds = written?matches(r"\d{1,9}")?then([number(written), 32767]?min, 300)>
<#if seconds != 0>
  # Without this, a client that has vanished stays blocked in Redis and takes the next job.
  option clitcpka
  clitcpka-idle [=seconds]s
  clitcpka-intvl [=[(seconds / 3)?int, 1]?max]s
  clitcpka-cnt 3
</#if>
</#macro>
<#macro front> ssl crt [=haproxy.tls.certificate]<#if haproxy.clientCa != ""> verify required ca-file [=haproxy.clientCa]</#if></#macro>
global
.if feature(LUA) && version_atleast(3.1)
  # Scripts see booleans as in all earlier versions.
  tune.lua.bool-sample-conversion pre-3.1-bug
.endif
.if feature(LUA)
  lua-load /usr/local/etc/haproxy/haproxy_routing.lua
.else
.warning "This HAProxy has no Lua. It routes by votes and roles alone, and no connection waits for a master."
.endif
.if <@hangs/>
  lua-load /usr/local/etc/haproxy/haproxy_closing.lua
.endif
<#if given.maxconn??>
  maxconn [=given.maxconn]
</#if>
<#if given.maxThreads?? && !text(given.extraConfig)?contains("nbthread")>
.if version_atleast(3.0)
  # HAProxy starts a thread for each processor of the node, whatever the limits of its container are.
  thread-hard-limit [=given.maxThreads]
.endif
</#if>
<#if given.hardStopAfter?has_content>
  hard-stop-after [=given.hardStopAfter]
</#if>
<#if release.hasSecrets>
<#include "haproxy_secrets.cfg.ftl">
</#if>

defaults REDIS
  mode tcp
  timeout connect [=given.timeout.connect]
  timeout server [=given.timeout.server]
  timeout client [=given.timeout.client]
  timeout check [=given.timeout.check]
  timeout tunnel [=given.timeout.tunnel]
  # A name that does not resolve at the start may do so later.
  default-server check inter [=given.checkInterval] init-addr last,libc,none resolvers kubernetes

# Follows names whose address changes (so no 'hold obsolete'). Trouble with DNS never takes away an address that is known.
resolvers kubernetes
  parse-resolv-conf
  timeout resolve 10s
  hold other 24d
  hold refused 24d
  hold nx 24d
  hold timeout 24d

# /healthz says that HAProxy runs, /readyz that it would let a client through to a master.<#if given.maxconn??> /clients says how full it is.</#if>
listen health_check_http_url
  bind [=bind(haproxy.healthPort)?no_esc]<@v6/>
  mode http
  monitor-uri /healthz
  option dontlognull
  # The agent check of each member asks here. lua.review sets its proc.address_N and proc.open_N, and says whether it is down.
  acl agent path_beg /agent/
  http-request deny if agent !{ src 127.0.0.1 }
.if feature(LUA)
  http-request lua.review if agent
.else
  http-request unset-var(proc.replaced)
<#list release.indexes as i>
  http-request set-var(proc.address_[=i]) var(proc.resolved_[=i])
  http-request set-var(proc.open_[=i]) var(proc.resolved_[=i])
</#list>
.endif
  # An agent check reads the words of the first line.
  http-request return status 204 if agent
  http-after-response set-status 204 reason up if { status 204 }
  http-after-response set-status 204 reason down if { var(txn.down) -m found }
<#if given.maxconn??>
<#if haproxy.hasReadOnly>
  http-request set-var(txn.readers) fe_conn(ft_redis_slave)
</#if>
  http-request return status 200 content-type text/plain lf-string "%[fe_conn(ft_redis_master)<#if haproxy.hasReadOnly>,add(txn.readers)</#if>] of [=given.maxconn]\n" if { path /clients }
</#if>
<#list release.indexes as i>
  http-request return status 200 content-type text/plain string "R[=i] is master\n" if { path /readyz } <@elected i/>
</#list>
<#if given.onNoQuorum == "role">
<#list release.indexes as i>
  http-request return status 200 content-type text/plain string "R[=i] calls itself master\n" if { path /readyz } <@claims i/>
</#list>
</#if>
<#if release.joins>
  http-request return status 200 content-type text/plain string "leads to the old server\n" if { path /readyz } { srv_is_up(check_if_joining/R0) }
</#if>
  http-request return status 503 content-type text/plain string "no master with [=release.majority] votes\n"

# Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
# healthy release. Only the whole answer counts, length and line ends included, for 10.0.0.1 is how 10.0.0.12 begins.
# min-recv makes a wrong answer final: without it a check waits for more until its time is over.
# Each check also stores the address of the master that this Sentinel
#   named     names,
#   silent    has not heard from for a second or more,
#   replaced  is replacing. A forced failover of a master that answers is a hand-over, in which clients wait instead.
# regsub marks a match with '!', and field(-2,!) yields nothing without that mark.
# 'inter' also limits the time to connect, so only the votes that are down use the short interval.
<#if given.voteInterval?has_content>
# While a member has no vote and the Sentinel names a master that answers, the check first waits for any event of that Sentinel.
</#if>
<#macro address>regsub("\nip\r\n",!),field(2,!),word(2,"\r\n")</#macro>
<#list release.indexes as i>
backend check_if_redis_is_master_[=i]
  option tcp-check
<#if release.sentinel.hasPassword>
<@auth "SENTINELAUTH"/>
</#if>
<#if given.voteInterval?has_content>
  tcp-check send SENTINEL\ master\ [=release.redis.masterGroup]\r\nPSUBSCRIBE\ *\r\n
  tcp-check expect string psubscribe
  tcp-check set-var(check.calm,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[1-3]\r",!),field(-2,!),regsub("\nflags\r\n.6\r",!),field(-2,!),<@address/>'
  tcp-check set-var(check.other) var(check.calm),strcmp(proc.address_[=i]),bool
  tcp-check set-var(check.await) nbsrv(check_if_redis_is_master_[=i]),not,and(check.other),iif(pmessage,psubscribe)
  tcp-check expect string-lf %[var(check.await,psubscribe)]
  tcp-check send PUNSUBSCRIBE\r\n
</#if>
  tcp-check send SENTINEL\ get-master-addr-by-name\ [=release.redis.masterGroup]\r\nSENTINEL\ master\ [=release.redis.masterGroup]\r\nQUIT\r\n
  tcp-check expect string \nparallel-syncs\r
  tcp-check set-var(proc.named) 'res.payload(0,0),regsub("[*]2\r\n",!),field(2,!),word(2,"\r\n")'
  tcp-check set-var(proc.silent,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[4-9]",!),field(-2,!),<@address/>'
  tcp-check set-var(proc.replaced,ifnotempty) 'res.payload(0,0),regsub("\nmaster,[a-z_,]*force_failover",!),field(1,!),regsub("failover-state\r\n.[0-9]+\r\n(wait|select|send)_",!),field(-2,!),<@address/>'
  tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_[=i]),length]\r\n%[var(proc.address_[=i])]\r\n
  tcp-check expect min-recv 1 ! rstring o_down,master(,disconnected)?\r
  default-server fall 1 rise 1<#if given.voteInterval?has_content> downinter [=given.voteInterval]</#if><@tls release.sentinel/>
<#list release.indexes as j>
  server R[=j] [=release.names.announceHost(j)]:[=release.sentinel.ports.dialled]
</#list>

</#list>
<#if release.joins>
# Until this release takes over from the old server, the first member is its replica, and clients are led there. Then their
# connections are closed.
backend check_if_joining
<@redis/>
  tcp-check expect min-recv 1 string role:slave\r\nmaster_host:[=values.join.host?no_esc]\r\nmaster_port:[=values.join.port]\r\n
  server R0 [=release.names.announceHost(0)]:[=release.redis.ports.dialled]

backend bk_old
<@closing/>
  server old [=values.join.host]:[=values.join.port] no-check track check_if_joining/R0 on-marked-down shutdown-sessions<@tls release.redis release.joinsWithTls/>

</#if>
<#macro listen name channel variable>
# These checks only listen, so their servers are down most of the time.
backend check_for_[=name]
  option tcp-check
  timeout check 5m
<#if release.redis.hasPassword>
<@auth "AUTH"/>
</#if>
  tcp-check send SUBSCRIBE\ redisha:[=channel]\r\n
  tcp-check expect rstring (^|\n)-(NOAUTH|NOPERM|BUSY)|\nmessage\r
  tcp-check expect min-recv 1 string \nmessage\r
  tcp-check set-var(proc.[=variable]) 'res.payload(0,0),word(-1,"\r\n")'
  tcp-check unset-var(proc.calm_master)
  default-server downinter 250ms fall 1 rise 1<@tls release.redis/>
<#list release.indexes as i>
  server R[=i] [=release.names.announceHost(i)]:[=release.redis.ports.dialled]
</#list>

</#macro>
<#if holds>
# A master publishes its address before it hands over. New connections then wait for its successor, for up to 3 s.
<@listen "hand_over" "hand-over" "hands_over"/>
</#if>
<#if haproxy.hasReadOnly>
# Each member publishes its address before it stops. New readers then go to the others.
<@listen "leaving" "leaving" "leaves"/>
</#if>
frontend ft_redis_master
<#if haproxy.hasTls>
  bind [=bind(haproxy.port)?no_esc]<@front/><@v6/>
<#else>
  bind [=bind(haproxy.port)?no_esc]<@v6/>
</#if>
<@keepAlive/>
<@maxconn/>
<#assign stage = holds?then("content", "connection")>
<#if release.joins>
  tcp-request [=stage] accept if { srv_is_up(check_if_joining/R0) }
</#if>
<#if holds>
.if feature(LUA)
  # A connection that could not reach the master arrives here again.
  bind unix@/run/haproxy/second_try.sock mode 600 name second_try
  acl in_doubt so_name -m str second_try
  acl in_doubt var(proc.master_in_doubt) -m found
  acl in_doubt var(proc.hands_over) -m found
  tcp-request inspect-delay [=given.holdSeconds + 2]s
<#list release.indexes as i>
  tcp-request content accept if <@elected i/> !in_doubt
</#list>
  tcp-request content lua.hold [=given.holdSeconds * 1000] <#if given.onNoQuorum == "role">role<#else>votes</#if>
.endif
</#if>
<#if given.onNoQuorum == "role">
<#list release.indexes as i>
  tcp-request [=stage] accept if <@claims i/>
</#list>
<#else>
  # Without votes nobody knows which of two masters is right.
<#list release.indexes as i>
  tcp-request [=stage] accept if <@elected i/>
</#list>
</#if>
  tcp-request [=stage] reject
<#if release.joins>
<#list release.indexes as i>
  use_backend bk_redis_master if <@elected i/>
</#list>
  use_backend bk_old if { srv_is_up(check_if_joining/R0) }
</#if>
  use_backend bk_redis_master

<#if haproxy.hasReadOnly>
frontend ft_redis_slave
  bind [=bind(haproxy.readOnlyPort)?no_esc]<#if haproxy.clientCa != ""><@front/></#if><@v6/>
<@keepAlive/>
<@maxconn/>
.if feature(LUA)
  tcp-request content lua.steer_readers if { var(proc.leaves) -m found } || { var(proc.reader_in_doubt) -m found }
.endif
  use_backend bk_redis_slave

</#if>
<#macro maxconn>
<#if given.maxconn??>
  # 1 % of the connections stays free for the health listener.
<#if haproxy.hasReadOnly>
  tcp-request connection set-var(sess.readers) fe_conn(ft_redis_slave)
</#if>
  acl full fe_conn(ft_redis_master)<#if haproxy.hasReadOnly>,add(sess.readers)</#if>,mul(100),div(99) ge [=given.maxconn]
  tcp-request connection set-var(proc.refused_at_maxconn) int([=given.maxconn]) if full
  tcp-request connection reject if full
</#if>
</#macro>
<#macro maxclients role>
  # A Redis at maxclients refuses checks, Sentinels and replicas too. So 8 connections and 0.5 % stay free, and until its next
  # check this HAProxy takes at most a third of the rest.
  tcp-check set-var(check.own) be_conn(bk_redis_[=role])
  tcp-check set-var(check.all) 'res.payload(0,0),regsub("\nconnected_clients:",!),field(2,!),add(8)'
  tcp-check set-var(proc.limit_[=role]) 'res.payload(0,0),regsub("\nmaxclients:",!),field(2,!),mul(995),div(1000),sub(check.all),div(3),add(check.own)'
  acl full be_conn(bk_redis_[=role]),sub(proc.limit_[=role]) gt 0
  tcp-request content set-var(proc.refused_at_maxclients) str([=(role == "master")?then("master", "replicas")]) if full
  tcp-request content reject if full
</#macro>
<#macro closing>
.if <@hangs/>
  filter lua.closing
  # With a filter, HAProxy drops a first command that arrives during the connect together with the end of the connection.
  # So it connects when there is a command. The limit for a silent client is a time that no usual timer has.
  tcp-request inspect-delay 7300ms
  tcp-request content accept if { req.len gt 0 }
.endif
</#macro>
<#macro redis listens=false>
<#if given.stickyBalancing>
  balance source
  hash-type consistent
</#if>
  default-server fall [=given.checkFall] rise 1<#if release.joins> downinter 250ms</#if><#if given.checkFastInterval?has_content> fastinter [=given.checkFastInterval]</#if> on-marked-down shutdown-sessions<@tls release.redis/>
  option tcp-check
<#if release.redis.hasPassword>
<@auth "AUTH"/>
</#if>
<#if listens>
  # While one master serves and nothing is in doubt, the check of a replica waits for a hand-over instead of asking again and again.
  tcp-check set-var(check.last) 'srv_name,strcmp(proc.calm_master),bool,iif("SUBSCRIBE redisha:hand-over",QUIT)'
  tcp-check send-lf PING\r\nINFO\ clients\r\nINFO\ replication\r\n%[var(check.last,QUIT)]\r\n
<#else>
  tcp-check send PING\r\nINFO\ clients\r\nINFO\ replication\r\nQUIT\r\n
</#if>
  tcp-check expect rstring repl_backlog_active|<@untold/>
</#macro>
backend bk_redis_master
<#if holds>
.if feature(LUA)
  # After a failed connect nothing has been sent, so the connection can go back to the frontend and wait. It does so only once.
  option redispatch 1
  force-persist if { so_name -m str second_try }
  server second_try unix@/run/haproxy/second_try.sock no-check backup
.endif
</#if>
<@redis rests/>
<#if given.voteInterval?has_content && !release.joins>
  default-server downinter [=given.voteInterval]
</#if>
<#-- Checks that rest can afford 100 ms in place of anything up to the default, 250 ms. A longer time was chosen to save work. -->
<#if rests && text(given.voteInterval)?matches(r"0*(1\d\d|2[0-4]\d|250)(ms)?|0*(1\d{5}|2[0-4]\d{4}|250000)us")>
.if feature(LUA)
  default-server downinter 100ms
.endif
</#if>
<#if release.sentinel.speaksHostnames>
<#list release.indexes as i>
  tcp-check set-var(proc.resolved_[=i]) str([=release.names.announceHost(i)])
</#list>
<#else>
  tcp-check set-var-fmt(check.server) %[srv_name]/%[bc_dst]
<#list release.indexes as i>
  tcp-check set-var(proc.resolved_[=i],ifnotempty) var(check.server),regsub(^R[=i]/,!),field(2,!)
</#list>
</#if>
<#if rests>
  tcp-check expect rstring role:master\r\n|<@untold/>|\n(message\r|-NOPERM|-ERR)
</#if>
  # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
  tcp-check expect min-recv 1 rstring role:master\r\n|<@untold/>
  tcp-check expect min-recv 1 ! string -LOADING
<#if holds && given.onNoQuorum != "role">
  # A successor that has no replica yet would refuse all the writes that have waited for it.
  tcp-check set-var(check.too_early) srv_name,strcmp(proc.last_master),bool,iif(min_slaves_good_slaves:0,-LOADING)
  tcp-check expect min-recv 1 ! string-lf %[var(check.too_early,-LOADING)]
</#if>
  tcp-check set-var(proc.master_answers) var(proc.master_answers,0),add(1)
<@maxclients "master"/>
<@closing/>
  default-server agent-check agent-addr 127.0.0.1 agent-port [=haproxy.healthPort] agent-inter <#if given.voteInterval?has_content>500ms<#else>[=given.checkInterval]</#if>
  # Weight 0: servers are chosen by rule alone. Balancing over all that call themselves master would be a split brain.
  default-server weight 0
  # A new master wins its votes sooner than the old one loses them. Of the two, take the one that was named last.
<#list release.indexes as i>
  use-server R[=i] if <@elected i/> { var(proc.named),strcmp(proc.address_[=i]) eq 0 }
</#list>
<#list release.indexes as i>
  use-server R[=i] if <@elected i/>
</#list>
<#if given.onNoQuorum == "role">
  # Without votes the first member that calls itself master is served, the same one for everybody.
<#list release.indexes as i>
  use-server R[=i] if <@claims i/>
</#list>
</#if>
<#list release.indexes as i>
  default-server agent-send "GET /agent/[=i] HTTP/1.0\r\n\r\n"
  server R[=i] [=release.names.announceHost(i)]:[=release.redis.ports.dialled]
</#list>

<#if haproxy.hasReadOnly>
backend bk_redis_slave
  option redispatch 1
<@redis/>
  tcp-check expect min-recv 1 string role:slave\r\n
  # -1: this replica has never finished a sync.
  tcp-check expect min-recv 1 ! rstring -LOADING|master_link_down_since_seconds:-1
<@maxclients "slave"/>
<@closing/>
<#list release.indexes as i>
  server R[=i] [=release.names.announceHost(i)]:[=release.redis.ports.dialled]
</#list>

</#if>
<#if haproxy.hasMetrics>
frontend stats
  mode http
  bind [=bind(haproxy.metricsPort)?no_esc]<@v6/>
  http-request use-service prometheus-exporter if { path [=given.metrics.scrapePath] }
  stats enable
  stats uri /stats
  stats refresh 10s

</#if>
[=(given.extraConfig!"")?no_esc]
</#if>
