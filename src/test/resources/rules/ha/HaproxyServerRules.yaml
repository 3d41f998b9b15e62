haproxy-binds-twice:
  of: proxies
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[bind :8888]: bind :6379
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[bind [::]:9101 v4v6]: 'bind [::]:8888 v4v6'
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[bind [::]:9101 v4v6]: 'bind *:6379'

haproxy-cuts-idle-clients:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[client 330s]: client 1m
    # Of several files, HAProxy reads those that its command names.
    - ConfigMap/proxy data.'old.cfg': &impatient "backend old\n  timeout server 1s\n  tcp-check expect string role:master"
      Deployment/proxy spec.template.spec.containers[haproxy].args: [-f, /usr/local/etc/haproxy/haproxy.cfg]
    - ConfigMap/proxy data.'z.cfg': "backend more\n  tcp-check expect string role:master"
      ConfigMap/proxy data.'a.cfg': "defaults\n  timeout client 1s"
      Deployment/proxy spec.template.spec.containers[haproxy].args: [-f, /etc/haproxy/haproxy.cfg, -f, /etc/haproxy/z.cfg, -f, /etc/haproxy/a.cfg]
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[client 330s]: client 30s
    - ConfigMap/proxy data.'haproxy.cfg'[server 330s]: server 5000
    - each: [/usr/local/etc/haproxy, /usr/local/etc/haproxy/old.cfg]
      ConfigMap/proxy data.'old.cfg': *impatient
      Deployment/proxy spec.template.spec.containers[haproxy].args: [-f, EACH]
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[timeout client 330s]: timeout client 30s
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[timeout tunnel 1h]: null

haproxy-ipv6-without-brackets:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[R0 cache-announce-0:6379]: R0 [fd00::10]:6379
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[R0 cache-announce-0:6379]: R0 fd00::10:6379
    - ConfigMap/proxy data.'haproxy.cfg'[S1 cache-announce-1:26379]: S1 fd00::11
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[server R1 orders-redis-ha-announce-1.shop.svc:26379]: server R1 fd00:10:96::5:26379

haproxy-keeps-old-sessions:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[default-server fall 3 rise 1 on-marked-down shutdown-sessions]: default-server fall 3 rise 1
      ConfigMap/proxy data.'haproxy.cfg'[server R0 cache-announce-0:6379]: server R0 cache-announce-0:6379 on-marked-down shutdown-sessions
      ConfigMap/proxy data.'haproxy.cfg'[server R1 cache-announce-1:6379]: server R1 cache-announce-1:6379 on-marked-down shutdown-sessions
      ConfigMap/proxy data.'haproxy.cfg'[server R2 cache-announce-2:6379]: server R2 cache-announce-2:6379 on-marked-down shutdown-sessions
    - ConfigMap/proxy data.'haproxy.cfg'[maxconn 4096]: setenv CUT "on-marked-down shutdown-sessions"
      ConfigMap/proxy data.'haproxy.cfg'[rise 1 on-marked-down shutdown-sessions]: rise 1 "${CUT[*]}"
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[default-server fall 3 rise 1 on-marked-down shutdown-sessions]: default-server fall 3 rise 1
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[ on-marked-down shutdown-sessions]: ''

haproxy-publishes-metrics:
  of:
    - proxies
    - apiVersion: v1
      kind: Service
      metadata: {name: proxy}
      spec: {type: LoadBalancer, ports: [{name: redis, port: 6379}], selector: {app: proxy}}
    - apiVersion: v1
      kind: Service
      metadata: {name: proxy-metrics}
      spec: {ports: [{port: 80, targetPort: 9101}], selector: {app: proxy}}
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: &stats |-
        frontend stats
          mode http
          bind :9101
          http-request use-service prometheus-exporter if { path /metrics }
        frontend clients
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: |-
        frontend stats
          mode http
          bind :9101
          stats enable
          stats auth admin:secret
        frontend clients
      Service/proxy-metrics spec.type: NodePort
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: *stats
      Service/proxy-metrics spec.type: NodePort
      add:
        - apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: proxy}
          spec:
            podSelector: {matchLabels: {app: proxy}}
            ingress:
              - {ports: [{port: 6379}]}
              - {ports: [{port: 9101}], from: [{namespaceSelector: {}}]}
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: "frontend stats\n  bind :9101\n  stats uri /\nfrontend clients"
      Service/proxy-metrics spec.type: NodePort
    - each: [http-request deny unless allowed, tcp-request connection reject unless allowed, 'acl inside src 10.0.0.0/8', 'acl known http_auth(users)']
      ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: "frontend stats\n  mode http\n  bind :9101\n  stats uri /\n  EACH\nfrontend clients"
      Service/proxy-metrics spec.type: NodePort
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: *stats
      Service/proxy-metrics spec.type: NodePort
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: |-
        listen stats
          mode http
          bind *:9101
          stats uri /
        frontend clients
      Service/proxy-metrics spec.externalIPs: [192.0.2.7]
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: *stats
      Service/proxy-metrics spec.type: LoadBalancer
      add:
        - apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: proxy}
          spec: {podSelector: {}, ingress: [{ports: [{port: 9101}], from: [{ipBlock: {cidr: 0.0.0.0/0}}]}]}
  mutants:
    - Service/orders-redis-ha-haproxy spec.type: LoadBalancer
      NetworkPolicy/orders-redis-ha-haproxy-network-policy: null
      about: Service/orders-redis-ha-haproxy

haproxy-resolves-once:
  of: proxies
  keeps:
    - ConfigMap/proxy: null
      add:
        - apiVersion: v1
          kind: ConfigMap
          metadata: {name: proxy}
          data:
            haproxy.cfg: |
              global
                maxconn 4096
                hard-stop-after 20s
              resolvers kubernetes
                parse-resolv-conf
              defaults
                mode tcp
                timeout connect 4s
                timeout client 330s
                timeout server 330s
                timeout check 1s
                default-server check inter 1s
              listen health
                bind :8888
                mode http
                monitor-uri /healthz
                http-request return status 200 if { path /readyz } { nbsrv(redis) ge 1 }
              backend vote_0
                option tcp-check
                tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
                tcp-check expect string $9\r\n10.96.0.10\r\n
                default-server fall 1 rise 1
                server S0 10.96.0.10:26379
                server S1 10.96.0.11:26379
                server S2 10.96.0.12:26379
              backend vote_1
                option tcp-check
                tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
                tcp-check expect string $9\r\n10.96.0.11\r\n
                default-server fall 1 rise 1
                server S0 10.96.0.10:26379
                server S1 10.96.0.11:26379
                server S2 10.96.0.12:26379
              backend vote_2
                option tcp-check
                tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster\r\nQUIT\r\n
                tcp-check expect string $9\r\n10.96.0.12\r\n
                default-server fall 1 rise 1
                server S0 10.96.0.10:26379
                server S1 10.96.0.11:26379
                server S2 10.96.0.12:26379
              frontend clients
                bind [::]:6379 v4v6
                acl voted_0 nbsrv(vote_0) ge 2
                acl voted_1 nbsrv(vote_1) ge 2
                acl voted_2 nbsrv(vote_2) ge 2
                tcp-request connection reject unless voted_0 or voted_1 or voted_2
                default_backend redis
              backend redis
                option tcp-check
                tcp-check send AUTH\ "${AUTH}"\r\n
                tcp-check expect string +OK
                tcp-check send INFO\ replication\r\nQUIT\r\n
                tcp-check expect string role:master\r\n
                default-server fall 3 rise 1 on-marked-down shutdown-sessions
                use-server R0 if { srv_is_up(R0) } { nbsrv(vote_0) ge 2 }
                use-server R1 if { srv_is_up(R1) } { nbsrv(vote_1) ge 2 }
                use-server R2 if { srv_is_up(R2) } { nbsrv(vote_2) ge 2 }
                server R0 10.96.0.10:6379
                server R1 10.96.0.11:6379
                server R2 10.96.0.12:6379
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[default-server check inter 1s init-addr last,libc,none resolvers kubernetes]: default-server check inter 1s
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[ resolvers kubernetes]: ''
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[init-addr last,libc,none resolvers kubernetes]: init-addr libc

haproxy-server-unknown:
  of: [members, services, proxies]
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[R2 cache-announce-2:6379]: R2 cache-announce-2.first.svc:6379
    - each: [R2 10.96.0.12:6379, R2 old-redis:6379 track vote_0/S0]
      ConfigMap/proxy data.'haproxy.cfg'[R2 cache-announce-2:6379]: EACH
    - ConfigMap/proxy data.'haproxy.cfg'[frontend clients]: "backend check_server_name\n  server old old-redis:6379\nfrontend clients"
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[R1 cache-announce-1:6379]: R1 cache-anounce-1:6379
      ConfigMap/proxy data.'haproxy.cfg'[R2 cache-announce-2:6379]: R2 cache-announce-3.first.svc:6379
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[server R1 orders-redis-ha-announce-1.shop]: server R1 orders-redis-ha-anounce-1.shop
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[announce-2.shop.svc:6379]: announce-3.shop.svc:6379

haproxy-without-maxconn:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[maxconn 4096]: null
      Deployment/proxy spec.template.spec.containers[haproxy].args: [haproxy, -f, /usr/local/etc/haproxy, -n, '4096']
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[maxconn 4096]: null
    - ConfigMap/proxy data.'haproxy.cfg'[global]: null
      ConfigMap/proxy data.'haproxy.cfg'[maxconn 4096]: null
      ConfigMap/proxy data.'haproxy.cfg'[hard-stop-after 20s]: null
    - ConfigMap/proxy data.'haproxy.cfg'[maxconn 4096]: null
      Deployment/proxy spec.template.spec.containers[haproxy].args: [haproxy, -f, /usr/local/etc/haproxy]
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[maxconn 4120]: null
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[maxconn 4120]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[defaults REDIS]: |-
        defaults REDIS
          maxconn 4096
