{{/* HAProxy's configuration: it asks the Sentinels for the master, and leads clients there. */}}

{{/* The versions that leave a client hanging without haproxy_closing.lua. */}}
{{- define "redis-ha.haproxy.hangs" }}feature(LUA) && version_atleast(3.0) && version_before(3.2){{ end }}

{{- define "redis-ha.haproxy.v6" }}{{ if .given.IPv6.enabled }} v4v6{{ end }}{{ end }}

{{- define "redis-ha.haproxy.open" }}{ var(proc.open_{{ .i }}) -m found } !{ var(proc.replaced),strcmp(proc.address_{{ .i }}) eq 0 }{{ end }}

{{/* A member that says it is the master and that enough Sentinels name. */}}
{{- define "redis-ha.haproxy.elected" }}{ srv_is_up(bk_redis_master/R{{ .i }}) } { nbsrv(check_if_redis_is_master_{{ .i }}) ge {{ "" -}}
    {{ .derived.majority }} } {{ include "redis-ha.haproxy.open" . }}{{ end }}

{{/* For haproxy.onNoQuorum: role. */}}
{{- define "redis-ha.haproxy.claims" }}{ srv_is_up(bk_redis_master/R{{ .i }}) } {{ include "redis-ha.haproxy.open" . }}{{ end }}

{{- define "redis-ha.haproxy.auth" }}
  tcp-check send-lf %[var(proc.{{ include "redis-ha.shellWord" .variable }})]
{{- end }}

{{- define "redis-ha.haproxy.address" }}regsub("\nip\r\n",!),field(2,!),word(2,"\r\n"){{ end }}

{{- define "redis-ha.haproxy.tls" }}
    {{- if .on }} ssl verify required ca-file {{ include "redis-ha.shellWord" (ternary "@system-ca" .derived.tls.ca (eq .derived.tls.ca "")) }} {{ "" -}}
    crt /usr/local/etc/haproxy/client.pem{{ end }}{{ end }}

{{/* The answers of a Redis that does not tell its role. */}}
{{- define "redis-ha.haproxy.untold" }}max\ number\ of\ clients
    {{- if and (not .derived.redis.hasPassword) (ne .given.onNoQuorum "role") }}|-NOAUTH{{ end }}{{ end }}

{{- define "redis-ha.haproxy.redis" }}
{{- if .given.stickyBalancing }}
  balance source
  hash-type consistent
{{- end }}
  default-server fall {{ .given.checkFall }} rise 1
      {{- if .derived.joins }} downinter 250ms{{ end }}
      {{- if .given.checkFastInterval }} fastinter {{ include "redis-ha.shellWord" .given.checkFastInterval }}{{ end }} on-marked-down {{ "" -}}
      shutdown-sessions{{ include "redis-ha.haproxy.tls" (dict
        "server" .derived.redis
        "on" .derived.redis.ports.dialledWithTls
        "derived" .derived) }}
  option tcp-check
{{- if .derived.redis.hasPassword }}
{{- include "redis-ha.haproxy.auth" (dict "variable" "AUTH") }}
{{- end }}
{{- if .listens }}
  # While one master serves and nothing is in doubt, the check of a replica waits for a hand-over instead of asking again and again.
  tcp-check set-var(check.last) 'srv_name,strcmp(proc.calm_master),bool,iif("SUBSCRIBE redisha:hand-over",QUIT)'
  tcp-check send-lf PING\r\nINFO\ clients\r\nINFO\ replication\r\n%[var(check.last,QUIT)]\r\n
{{- else }}
  tcp-check send PING\r\nINFO\ clients\r\nINFO\ replication\r\nQUIT\r\n
{{- end }}
  tcp-check expect rstring repl_backlog_active|{{ include "redis-ha.haproxy.untold" . }}
{{- end }}

{{- define "redis-ha.haproxy.closing" }}
.if {{ include "redis-ha.haproxy.hangs" . }}
  filter lua.closing
  # With a filter, HAProxy drops a first command that arrives during the connect together with the end of the connection.
  # So it connects when there is a command. The limit for a silent client is a time that no usual timer has.
  tcp-request inspect-delay 7300ms
  tcp-request content accept if { req.len gt 0 }
.endif
{{- end }}

{{- define "redis-ha.haproxy.listen" }}
# These checks only listen, so their servers are down most of the time.
backend check_for_{{ include "redis-ha.shellWord" .name }}
  option tcp-check
  timeout check 5m
{{- if .derived.redis.hasPassword }}
{{- include "redis-ha.haproxy.auth" (dict "variable" "AUTH") }}
{{- end }}
  tcp-check send SUBSCRIBE\ redisha:{{ include "redis-ha.shellWord" .channel }}\r\n
  tcp-check expect rstring (^|\n)-(NOAUTH|NOPERM|BUSY)|\nmessage\r
  tcp-check expect min-recv 1 string \nmessage\r
  tcp-check set-var(proc.{{ include "redis-ha.shellWord" .variable }}) 'res.payload(0,0),word(-1,"\r\n")'
  tcp-check unset-var(proc.calm_master)
  default-server downinter 250ms fall 1 rise 1{{ include "redis-ha.haproxy.tls" (dict
      "server" .derived.redis
      "on" .derived.redis.ports.dialledWithTls
      "derived" .derived) }}
{{- range $i := .derived.indexes }}
  server R{{ $i }} {{ include "redis-ha.shellWord" (index $.derived.names.announceHost $i) }}:{{ $.derived.redis.ports.dialled }}
{{- end }}
{{ end }}

{{- define "redis-ha.haproxy.front" }} ssl crt {{ include "redis-ha.shellWord" .haproxy.tls.certificate }}
    {{- if ne .haproxy.clientCa "" }} verify required ca-file {{ include "redis-ha.shellWord" .haproxy.clientCa }}{{ end }}{{ end }}

{{- define "redis-ha.haproxy.maxconn" }}
{{- if not (kindIs "invalid" .given.maxconn) }}
  # 1 % of the connections stays free for the health listener.
{{- if .haproxy.hasReadOnly }}
  tcp-request connection set-var(sess.readers) fe_conn(ft_redis_slave)
{{- end }}
  tcp-request connection reject if { fe_conn(ft_redis_master){{ if .haproxy.hasReadOnly }},add(sess.readers){{ end }},mul(100),div(99) ge {{ .given.maxconn }} }
{{- end }}
{{- end }}

{{- define "redis-ha.haproxy.maxclients" }}
  # A Redis at maxclients refuses checks, Sentinels and replicas too. So 8 connections and 0.5 % stay free, and until its next
  # check this HAProxy takes at most a third of the rest.
  tcp-check set-var(check.own) be_conn(bk_redis_{{ include "redis-ha.shellWord" .role }})
  tcp-check set-var(check.all) 'res.payload(0,0),regsub("\nconnected_clients:",!),field(2,!),add(8)'
  tcp-check set-var(proc.limit_{{ include "redis-ha.shellWord" .role }}) {{ "" -}}
      'res.payload(0,0),regsub("\nmaxclients:",!),field(2,!),mul(995),div(1000),sub(check.all),div(3),add(check.own)'
  tcp-request content reject if { be_conn(bk_redis_{{ include "redis-ha.shellWord" .role }}),sub(proc.limit_{{ include "redis-ha.shellWord" .role }}) gt 0 }
{{- end }}

{{- define "redis-ha.haproxy.cfg" }}
{{- $haproxy := .derived.haproxy }}
{{- $given := .Values.haproxy }}
{{- $holds := ne .Values.haproxy.holdSeconds 0 }}
{{- $rests := not (empty (and $holds $given.voteInterval (not .derived.joins))) }}
{{- if $haproxy.hasCustomConfig }}
{{ $haproxy.customConfig }}
{{- else }}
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
.if {{ include "redis-ha.haproxy.hangs" . }}
  lua-load /usr/local/etc/haproxy/haproxy_closing.lua
.endif
{{- if not (kindIs "invalid" $given.maxconn) }}
  maxconn {{ $given.maxconn }}
{{- end }}
{{- if $given.hardStopAfter }}
  hard-stop-after {{ include "redis-ha.shellWord" $given.hardStopAfter }}
{{- end }}
{{- if .derived.hasSecrets }}
{{- include "redis-ha.haproxy_secrets.cfg" . }}
{{- end }}

defaults REDIS
  mode tcp
  timeout connect {{ include "redis-ha.shellWord" $given.timeout.connect }}
  timeout server {{ include "redis-ha.shellWord" $given.timeout.server }}
  timeout client {{ include "redis-ha.shellWord" $given.timeout.client }}
  timeout check {{ include "redis-ha.shellWord" $given.timeout.check }}
  timeout tunnel {{ include "redis-ha.shellWord" $given.timeout.tunnel }}
  # A name that does not resolve at the start may do so later.
  default-server check inter {{ include "redis-ha.shellWord" $given.checkInterval }} init-addr last,libc,none resolvers kubernetes

# Follows names whose address changes (so no 'hold obsolete'). Trouble with DNS never takes away an address that is known.
resolvers kubernetes
  parse-resolv-conf
  timeout resolve 10s
  hold other 24d
  hold refused 24d
  hold nx 24d
  hold timeout 24d

# /healthz says that HAProxy runs, /readyz that it would let a client through to a master.
listen health_check_http_url
  bind {{ printf "%v%v" (ternary "[::]:" ":" $given.IPv6.enabled) $haproxy.healthPort }}{{ include "redis-ha.haproxy.v6" (dict "given" $given) }}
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
{{- range $i := .derived.indexes }}
  http-request set-var(proc.address_{{ $i }}) var(proc.resolved_{{ $i }})
  http-request set-var(proc.open_{{ $i }}) var(proc.resolved_{{ $i }})
{{- end }}
.endif
  # An agent check reads the words of the first line.
  http-request return status 204 if agent
  http-after-response set-status 204 reason up if { status 204 }
  http-after-response set-status 204 reason down if { var(txn.down) -m found }
{{- range $i := .derived.indexes }}
  http-request return status 200 content-type text/plain string "R{{ $i }} is master\n" if { path /readyz } {{ "" -}}
      {{ include "redis-ha.haproxy.elected" (dict "i" $i "derived" $.derived) }}
{{- end }}
{{- if eq $given.onNoQuorum "role" }}
{{- range $i := .derived.indexes }}
  http-request return status 200 content-type text/plain string "R{{ $i }} calls itself master\n" if { path /readyz } {{ "" -}}
      {{ include "redis-ha.haproxy.claims" (dict "i" $i) }}
{{- end }}
{{- end }}
{{- if .derived.joins }}
  http-request return status 200 content-type text/plain string "leads to the old server\n" if { path /readyz } { srv_is_up(check_if_joining/R0) }
{{- end }}
  http-request return status 503 content-type text/plain string "no master with {{ .derived.majority }} votes\n"

# Each backend asks all Sentinels whether one member is the master: a server that is up is a vote for it. Most are down in a
# healthy release. Only the whole answer counts, length and line ends included, for 10.0.0.1 is how 10.0.0.12 begins.
# min-recv makes a wrong answer final: without it a check waits for more until its time is over.
# Each check also stores the address of the master that this Sentinel
#   named     names,
#   silent    has not heard from for a second or more,
#   replaced  is replacing. A forced failover of a master that answers is a hand-over, in which clients wait instead.
# regsub marks a match with '!', and field(-2,!) yields nothing without that mark.
# 'inter' also limits the time to connect, so only the votes that are down use the short interval.
{{- if $given.voteInterval }}
# While a member has no vote and the Sentinel names a master that answers, the check first waits for any event of that Sentinel.
{{- end }}
{{- range $i := .derived.indexes }}
backend check_if_redis_is_master_{{ $i }}
  option tcp-check
{{- if $.derived.sentinel.hasPassword }}
{{- include "redis-ha.haproxy.auth" (dict "variable" "SENTINELAUTH") }}
{{- end }}
{{- if $given.voteInterval }}
  tcp-check send SENTINEL\ master\ {{ include "redis-ha.shellWord" $.derived.redis.masterGroup }}\r\nPSUBSCRIBE\ *\r\n
  tcp-check expect string psubscribe
  tcp-check set-var(check.calm,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[1-3]\r",!),field(-2,!),regsub("\nf{{ "" -}}
      lags\r\n.6\r",!),field(-2,!),{{ include "redis-ha.haproxy.address" $ }}'
  tcp-check set-var(check.other) var(check.calm),strcmp(proc.address_{{ $i }}),bool
  tcp-check set-var(check.await) nbsrv(check_if_redis_is_master_{{ $i }}),not,and(check.other),iif(pmessage,psubscribe)
  tcp-check expect string-lf %[var(check.await,psubscribe)]
  tcp-check send PUNSUBSCRIBE\r\n
{{- end }}
  tcp-check send SENTINEL\ get-master-addr-by-name\ {{ include "redis-ha.shellWord" $.derived.redis.masterGroup }}\r\nSENTINEL\ master\ {{ "" -}}
      {{ include "redis-ha.shellWord" $.derived.redis.masterGroup }}\r\nQUIT\r\n
  tcp-check expect string \nparallel-syncs\r
  tcp-check set-var(proc.named) 'res.payload(0,0),regsub("[*]2\r\n",!),field(2,!),word(2,"\r\n")'
  tcp-check set-var(proc.silent,ifnotempty) 'res.payload(0,0),regsub("last-ping-sent\r\n.[4-9]",!),field(-2,!),{{ include "redis-ha.haproxy.address" $ }}'
  tcp-check set-var(proc.replaced,ifnotempty) 'res.payload(0,0),regsub("\nmaster,[a-z_,]*force_failover",!),field(1,!),regsub({{ "" -}}
      "failover-state\r\n.[0-9]+\r\n(wait|select|send)_",!),field(-2,!),{{ include "redis-ha.haproxy.address" $ }}'
  tcp-check expect min-recv 1 string-lf *2\r\n$%[var(proc.address_{{ $i }}),length]\r\n%[var(proc.address_{{ $i }})]\r\n
  tcp-check expect min-recv 1 ! rstring o_down,master(,disconnected)?\r
  default-server fall 1 rise 1
      {{- if $given.voteInterval }} downinter {{ include "redis-ha.shellWord" $given.voteInterval }}{{ end }}
      {{- include "redis-ha.haproxy.tls" (dict "server" $.derived.sentinel "on" $.derived.sentinel.ports.dialledWithTls "derived" $.derived) }}
{{- range $j := $.derived.indexes }}
  server R{{ $j }} {{ include "redis-ha.shellWord" (index $.derived.names.announceHost $j) }}:{{ $.derived.sentinel.ports.dialled }}
{{- end }}
{{ end }}
{{- if .derived.joins }}
# Until this release takes over from the old server, the first member is its replica, and clients are led there. Then their
# connections are closed.
backend check_if_joining
{{- include "redis-ha.haproxy.redis" (dict "listens" false "given" $given "derived" .derived) }}
  tcp-check expect min-recv 1 string role:slave\r\nmaster_host:{{ .Values.join.host }}\r\nmaster_port:{{ .Values.join.port }}\r\n
  server R0 {{ include "redis-ha.shellWord" (index .derived.names.announceHost 0) }}:{{ .derived.redis.ports.dialled }}

backend bk_old
{{- include "redis-ha.haproxy.closing" . }}
  server old {{ include "redis-ha.shellWord" .Values.join.host }}:{{ .Values.join.port }} no-check track check_if_joining/R0 on-marked-down {{ "" -}}
      shutdown-sessions{{ include "redis-ha.haproxy.tls" (dict "server" .derived.redis "on" .derived.joinsWithTls "derived" .derived) }}
{{ end }}
{{- if $holds }}
# A master publishes its address before it hands over. New connections then wait for its successor, for up to 3 s.
{{- include "redis-ha.haproxy.listen" (dict "name" "hand_over" "channel" "hand-over" "variable" "hands_over" "derived" .derived) }}
{{- end }}
{{- if $haproxy.hasReadOnly }}
# Each member publishes its address before it stops. New readers then go to the others.
{{- include "redis-ha.haproxy.listen" (dict "name" "leaving" "channel" "leaving" "variable" "leaves" "derived" .derived) }}
{{- end }}
frontend ft_redis_master
{{- if $haproxy.hasTls }}
  bind {{ printf "%v%v" (ternary "[::]:" ":" $given.IPv6.enabled) $haproxy.port }}
      {{- include "redis-ha.haproxy.front" (dict "haproxy" $haproxy) }}{{ include "redis-ha.haproxy.v6" (dict "given" $given) }}
{{- else }}
  bind {{ printf "%v%v" (ternary "[::]:" ":" $given.IPv6.enabled) $haproxy.port }}{{ include "redis-ha.haproxy.v6" (dict "given" $given) }}
{{- end }}
{{- include "redis-ha.haproxy.maxconn" (dict "given" $given "haproxy" $haproxy) }}
{{- $stage := ternary "content" "connection" $holds }}
{{- if .derived.joins }}
  tcp-request {{ include "redis-ha.shellWord" $stage }} accept if { srv_is_up(check_if_joining/R0) }
{{- end }}
{{- if $holds }}
.if feature(LUA)
  # A connection that could not reach the master arrives here again.
  bind unix@/run/haproxy/second_try.sock mode 600 name second_try
  acl in_doubt so_name -m str second_try
  acl in_doubt var(proc.master_in_doubt) -m found
  acl in_doubt var(proc.hands_over) -m found
  tcp-request inspect-delay {{ add $given.holdSeconds 2 }}s
{{- range $i := .derived.indexes }}
  tcp-request content accept if {{ include "redis-ha.haproxy.elected" (dict "i" $i "derived" $.derived) }} !in_doubt
{{- end }}
  tcp-request content lua.hold {{ mul $given.holdSeconds 1000 }} {{ if eq $given.onNoQuorum "role" }}role{{ else }}votes{{ end }}
.endif
{{- end }}
{{- if eq $given.onNoQuorum "role" }}
{{- range $i := .derived.indexes }}
  tcp-request {{ include "redis-ha.shellWord" $stage }} accept if {{ include "redis-ha.haproxy.claims" (dict "i" $i) }}
{{- end }}
{{- else }}
  # Without votes nobody knows which of two masters is right.
{{- range $i := .derived.indexes }}
  tcp-request {{ include "redis-ha.shellWord" $stage }} accept if {{ include "redis-ha.haproxy.elected" (dict "i" $i "derived" $.derived) }}
{{- end }}
{{- end }}
  tcp-request {{ include "redis-ha.shellWord" $stage }} reject
{{- if .derived.joins }}
{{- range $i := .derived.indexes }}
  use_backend bk_redis_master if {{ include "redis-ha.haproxy.elected" (dict "i" $i "derived" $.derived) }}
{{- end }}
  use_backend bk_old if { srv_is_up(check_if_joining/R0) }
{{- end }}
  use_backend bk_redis_master
{{ if $haproxy.hasReadOnly }}
frontend ft_redis_slave
  bind {{ printf "%v%v" (ternary "[::]:" ":" $given.IPv6.enabled) $haproxy.readOnlyPort }}
      {{- if ne $haproxy.clientCa "" }}{{ include "redis-ha.haproxy.front" (dict "haproxy" $haproxy) }}{{ end }}
      {{- include "redis-ha.haproxy.v6" (dict "given" $given) }}
{{- include "redis-ha.haproxy.maxconn" (dict "given" $given "haproxy" $haproxy) }}
.if feature(LUA)
  tcp-request content lua.steer_readers if { var(proc.leaves) -m found } || { var(proc.reader_in_doubt) -m found }
.endif
  use_backend bk_redis_slave
{{ end }}
backend bk_redis_master
{{- if $holds }}
.if feature(LUA)
  # After a failed connect nothing has been sent, so the connection can go back to the frontend and wait. It does so only once.
  option redispatch 1
  force-persist if { so_name -m str second_try }
  server second_try unix@/run/haproxy/second_try.sock no-check backup
.endif
{{- end }}
{{- include "redis-ha.haproxy.redis" (dict "listens" $rests "given" $given "derived" .derived) }}
{{- if and $given.voteInterval (not .derived.joins) }}
  default-server downinter {{ include "redis-ha.shellWord" $given.voteInterval }}
{{- end }}
{{- /* Checks that rest can afford a shorter interval than the default. Any other was chosen by the user. */}}
{{- if and $rests (eq $given.voteInterval "250ms") }}
.if feature(LUA)
  default-server downinter 100ms
.endif
{{- end }}
{{- if .derived.sentinel.speaksHostnames }}
{{- range $i := .derived.indexes }}
  tcp-check set-var(proc.resolved_{{ $i }}) str({{ include "redis-ha.shellWord" (index $.derived.names.announceHost $i) }})
{{- end }}
{{- else }}
  tcp-check set-var-fmt(check.server) %[srv_name]/%[bc_dst]
{{- range $i := .derived.indexes }}
  tcp-check set-var(proc.resolved_{{ $i }},ifnotempty) var(check.server),regsub(^R{{ $i }}/,!),field(2,!)
{{- end }}
{{- end }}
{{- if $rests }}
  tcp-check expect rstring role:master\r\n|{{ include "redis-ha.haproxy.untold" (dict "derived" .derived "given" $given) }}|\n(message\r|-NOPERM|-ERR)
{{- end }}
  # A Redis that is full, or has kept a password that the values have lost, does not tell its role. The votes decide then.
  tcp-check expect min-recv 1 rstring role:master\r\n|{{ include "redis-ha.haproxy.untold" (dict "derived" .derived "given" $given) }}
  tcp-check expect min-recv 1 ! string -LOADING
{{- if and $holds (ne $given.onNoQuorum "role") }}
  # A successor that has no replica yet would refuse all the writes that have waited for it.
  tcp-check set-var(check.too_early) srv_name,strcmp(proc.last_master),bool,iif(min_slaves_good_slaves:0,-LOADING)
  tcp-check expect min-recv 1 ! string-lf %[var(check.too_early,-LOADING)]
{{- end }}
  tcp-check set-var(proc.master_answers) var(proc.master_answers,0),add(1)
{{- include "redis-ha.haproxy.maxclients" (dict "role" "master") }}
{{- include "redis-ha.haproxy.closing" . }}
  default-server agent-check agent-addr 127.0.0.1 agent-port {{ $haproxy.healthPort }} agent-inter {{ if $given.voteInterval }}500ms
      {{- else }}{{ include "redis-ha.shellWord" $given.checkInterval }}{{ end }}
  # Weight 0: servers are chosen by rule alone. Balancing over all that call themselves master would be a split brain.
  default-server weight 0
  # A new master wins its votes sooner than the old one loses them. Of the two, take the one that was named last.
{{- range $i := .derived.indexes }}
  use-server R{{ $i }} if {{ include "redis-ha.haproxy.elected" (dict "i" $i "derived" $.derived) }} { var(proc.named),strcmp(proc.address_{{ $i }}) eq 0 }
{{- end }}
{{- range $i := .derived.indexes }}
  use-server R{{ $i }} if {{ include "redis-ha.haproxy.elected" (dict "i" $i "derived" $.derived) }}
{{- end }}
{{- if eq $given.onNoQuorum "role" }}
  # Without votes the first member that calls itself master is served, the same one for everybody.
{{- range $i := .derived.indexes }}
  use-server R{{ $i }} if {{ include "redis-ha.haproxy.claims" (dict "i" $i) }}
{{- end }}
{{- end }}
{{- range $i := .derived.indexes }}
  default-server agent-send "GET /agent/{{ $i }} HTTP/1.0\r\n\r\n"
  server R{{ $i }} {{ include "redis-ha.shellWord" (index $.derived.names.announceHost $i) }}:{{ $.derived.redis.ports.dialled }}
{{- end }}
{{ if $haproxy.hasReadOnly }}
backend bk_redis_slave
  option redispatch 1
{{- include "redis-ha.haproxy.redis" (dict "listens" false "given" $given "derived" .derived) }}
  tcp-check expect min-recv 1 string role:slave\r\n
  # -1: this replica has never finished a sync.
  tcp-check expect min-recv 1 ! rstring -LOADING|master_link_down_since_seconds:-1
{{- include "redis-ha.haproxy.maxclients" (dict "role" "slave") }}
{{- include "redis-ha.haproxy.closing" . }}
{{- range $i := .derived.indexes }}
  server R{{ $i }} {{ include "redis-ha.shellWord" (index $.derived.names.announceHost $i) }}:{{ $.derived.redis.ports.dialled }}
{{- end }}
{{ end }}
{{- if $haproxy.hasMetrics }}
frontend stats
  mode http
  bind {{ printf "%v%v" (ternary "[::]:" ":" $given.IPv6.enabled) $haproxy.metricsPort }}{{ include "redis-ha.haproxy.v6" (dict "given" $given) }}
  http-request use-service prometheus-exporter if { path {{ include "redis-ha.shellWord" $given.metrics.scrapePath }} }
  stats enable
  stats uri /stats
  stats refresh 10s
{{ end }}
{{ $given.extraConfig | default "" }}
{{- end }}
{{ end }}
