haproxy-ignores-role:
  of:
    - apiVersion: v1
      kind: Service
      metadata: {name: cache}
      spec: {ports: [{port: 6379}], selector: {app: cache}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        replicas: 1
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - {name: redis, image: redis:8.2, command: [redis-server, --port, '6379']}
              - {name: sentinel, image: redis:8.2, command: [redis-sentinel, /data/sentinel.conf]}
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: proxy}
      data:
        haproxy.cfg: |
          defaults
            mode tcp
          frontend clients
            bind [::]:6379 v4v6
            default_backend redis
          backend redis
            server R0 cache:6379 check
          backend sentinel
            server S0 cache:26379 check
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: proxy}
      spec:
        selector: {matchLabels: {app: proxy}}
        template:
          metadata: {labels: {app: proxy}}
          spec:
            containers:
              - {name: haproxy, image: haproxy:3.2, volumeMounts: [{name: config, mountPath: /usr/local/etc/haproxy}]}
            volumes: [{name: config, configMap: {name: proxy}}]
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg': |
        defaults
          mode tcp
        frontend clients
          bind [::]:6379 v4v6
          default_backend redis
        backend redis
          option tcp-check
          tcp-check send INFO\ replication\r\n
          tcp-check expect string role:master
          server R0 cache-0.cache:6379 check
          server R1 cache-1.cache:6379 check
          server R2 cache-2.cache:6379 check
      Service/cache: null
      StatefulSet/cache: null
    - StatefulSet/cache spec.replicas: 3
      ConfigMap/proxy data.'haproxy.cfg'[server R0 cache:6379 check]: |-
        server R0 cache:6379 check
          option tcp-check
          tcp-check expect string role:master
    - StatefulSet/cache spec.replicas: 3
      ConfigMap/proxy data.'haproxy.cfg': |
        defaults
          mode tcp
        frontend clients
          bind [::]:6379 v4v6
          default_backend redis
        backend redis
          option tcp-check
          tcp-check send-binary 524f4c450d0a
          tcp-check expect binary 6d6173746572
          server R0 cache:6379 check
          server R1 cache:6379 check
          server R2 cache:6379 check
    - StatefulSet/cache spec.replicas: 3
      ConfigMap/proxy data.'haproxy.cfg': |
        defaults
          mode tcp
        frontend clients
          bind [::]:6379 v4v6
          default_backend redis
        backend redis
          option external-check
          external-check command /scripts/is-master.sh
          server R0 cache:6379 check
          server R1 cache:6379 check
          server R2 cache:6379 check
    - StatefulSet/cache spec.replicas: 3
      ConfigMap/proxy data.'haproxy.cfg'[cache:6379 check]: cache:6379 check agent-check agent-port 9999
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg': |
        defaults
          mode tcp
        frontend clients
          bind [::]:6379 v4v6
          default_backend redis
        backend redis
          option redis-check
          server R0 cache-0.cache:6379 check
          server R1 cache-1.cache:6379 check
          server R2 cache-2.cache:6379 check
      Service/cache: null
      StatefulSet/cache: null
    - StatefulSet/cache spec.replicas: 3
    - StatefulSet/cache spec.replicas: 2
    - StatefulSet/cache spec.replicas: 3
      StatefulSet/cache spec.template.spec.containers[redis].command: [redis-server, --port, '7000', --tls-port, '6379']
    - StatefulSet/cache spec.replicas: 3
      ConfigMap/proxy data.'haproxy.cfg'[backend redis]: listen redis
    - StatefulSet/cache spec.replicas: 3
      Deployment/proxy spec.template.spec.containers[haproxy]: {name: proxy, image: 'example.com/proxy:1', command: [/usr/sbin/haproxy]}
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[SENTINEL\ get-master-addr-by-name\ ]: 'ECHO\ '
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[role:master]: loading:0

haproxy-ignores-sentinel:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg': "backend redis\n  tcp-check expect string role:master\n  server R0 cache:6379 check"
  breaks:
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
                default-server check inter 1s init-addr last,libc,none resolvers kubernetes
              listen health
                bind :8888
                mode http
                monitor-uri /healthz
                http-request return status 200 if { path /readyz } { nbsrv(redis) ge 1 }
              frontend clients
                bind [::]:6379 v4v6
                default_backend redis
              backend redis
                option tcp-check
                tcp-check send AUTH\ "${AUTH}"\r\n
                tcp-check expect string +OK
                tcp-check send INFO\ replication\r\nQUIT\r\n
                tcp-check expect string role:master\r\n
                default-server fall 3 rise 1 on-marked-down shutdown-sessions
                server R0 cache-announce-0:6379
                server R1 cache-announce-1:6379
                server R2 cache-announce-2:6379
    - ConfigMap/proxy data.'haproxy.cfg'[acl voted_0 nbsrv(vote_0) ge 2]: null
      ConfigMap/proxy data.'haproxy.cfg'[acl voted_1 nbsrv(vote_1) ge 2]: null
      ConfigMap/proxy data.'haproxy.cfg'[acl voted_2 nbsrv(vote_2) ge 2]: null
      ConfigMap/proxy data.'haproxy.cfg'[tcp-request connection reject unless voted_0 or voted_1 or voted_2]: null
      ConfigMap/proxy data.'haproxy.cfg'[use-server R0 if { srv_is_up(R0) } { nbsrv(vote_0) ge 2 }]: null
      ConfigMap/proxy data.'haproxy.cfg'[use-server R1 if { srv_is_up(R1) } { nbsrv(vote_1) ge 2 }]: null
      ConfigMap/proxy data.'haproxy.cfg'[use-server R2 if { srv_is_up(R2) } { nbsrv(vote_2) ge 2 }]: null
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[use-server R0 if "${ELECTED_0]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[use-server R1 if "${ELECTED_1]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[use-server R2 if "${ELECTED_2]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-request content accept if "${ELECTED_0]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-request content accept if "${ELECTED_1]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-request content accept if "${ELECTED_2]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-request content reject]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[default-server weight 0]: null

haproxy-asks-wrong-port:
  of: [small-members, small-service, small-proxies]
  keeps:
    - ConfigMap/cache data:
        redis.conf: |
          port 7000
        sentinel.conf: |
          port 17000
      StatefulSet/cache spec.template.spec.containers[redis].ports[redis].containerPort: 7000
      StatefulSet/cache spec.template.spec.containers[sentinel].ports[sentinel].containerPort: 17000
      Service/cache-announce-0 spec.ports[redis].targetPort: redis
      Service/cache-announce-0 spec.ports[sentinel].targetPort: 17000
    - ConfigMap/cache data.'redis.conf': |
        port 6379
        tls-port 6380
        tls-cert-file /tls/tls.crt
        tls-key-file /tls/tls.key
        tls-ca-cert-file /tls/ca.crt
        tls-replication yes
      ConfigMap/proxy data.'haproxy.cfg'[R0 cache-announce-0:6379]: R0 cache-announce-0:6380
      ConfigMap/proxy data.'haproxy.cfg'[R1 cache-announce-1:6379]: R1 cache-announce-1:6380
      ConfigMap/proxy data.'haproxy.cfg'[R2 cache-announce-2:6379]: R2 cache-announce-2:6380
    - ConfigMap/proxy data.'haproxy.cfg'[:26379 check]: ':6379 check port 26379'
    - ConfigMap/proxy data.'haproxy.cfg'[:26379 check]: ':6379 check'
      ConfigMap/proxy data.'haproxy.cfg'[tcp-check send SENTINEL]: "tcp-check connect port 26379\n  tcp-check send SENTINEL"
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-check send INFO]: "tcp-check connect port 26379\n  tcp-check connect\n  tcp-check send INFO"
    - ConfigMap/cache data.'redis.conf': "port 6379\ntls-port 6380"
      ConfigMap/proxy data.'haproxy.cfg'[:6379 check]: ':6380 check'
  breaks:
    - ConfigMap/cache data.'sentinel.conf': |
        port 26380
      StatefulSet/cache spec.template.spec.containers[sentinel].ports[sentinel].containerPort: 26380
      Service/cache-announce-0 spec.ports[sentinel].port: 26380
    - ConfigMap/proxy data.'haproxy.cfg'[R0 cache-announce-0:6379]: R0 cache-announce-0:6380
      ConfigMap/proxy data.'haproxy.cfg'[R1 cache-announce-1:6379]: R1 cache-announce-1:6380
      ConfigMap/proxy data.'haproxy.cfg'[R2 cache-announce-2:6379]: R2 cache-announce-2:6380
    - ConfigMap/proxy data.'haproxy.cfg'[:26379 check]: ':26379 check port 6379'
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-check send SENTINEL]: "tcp-check connect port 6379\n  tcp-check send SENTINEL"
    # The ConfigMap that both mount shows which release is behind these addresses.
    - ConfigMap/proxy data.'haproxy.cfg'[cache-announce-0:6379]: 10.96.0.10:6380
      ConfigMap/proxy data.'haproxy.cfg'[cache-announce-0:26379]: 10.96.0.10:26379
      Deployment/proxy spec.template.spec.volumes[+]: {name: shared, configMap: {name: cache}}
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[announce-1.shop.svc:26379]: announce-1.shop.svc:26380
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[announce-0.shop.svc:6379]: announce-0.shop.svc:6380

haproxy-check-outlasts-interval:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[check 1s]: check 2000
      ConfigMap/proxy data.'haproxy.cfg'[inter 1s]: inter 2s
    - ConfigMap/proxy data.'haproxy.cfg'[timeout check 1s]: "timeout check 9s\n  timeout check 1s"
    - ConfigMap/proxy data.'haproxy.cfg'[default-server check inter 1s]: "default-server inter 100ms\n  default-server check inter 1s"
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[check 1s]: check 2s
    - ConfigMap/proxy data.'haproxy.cfg'[inter 1s]: inter 200ms
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[timeout check 1s]: timeout check 2s
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[check inter 1s]: check inter 250
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[announce-1.shop.svc:6379]: announce-1.shop.svc:6379 inter 500ms

haproxy-gives-up-quickly:
  of: small-proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[expect string role:master]: |-
        expect string role:master
          default-server inter 1s fall 3
    - ConfigMap/proxy data.'haproxy.cfg'[:26379 check]: ':26379 check inter 500ms fall 1'
    - ConfigMap/proxy data.'haproxy.cfg'[:6379 check]: ':6379 check inter 1s fall 2'
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[expect string role:master]: |-
        expect string role:master
          default-server inter 1s fall 1
    - ConfigMap/proxy data.'haproxy.cfg'[expect string role:master]: |-
        expect string role:master
          default-server inter 200ms
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[default-server fall 3 rise 1]: default-server fall 1 rise 1
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[check inter 1s]: check inter 300ms

haproxy-falls-through:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-request connection reject unless voted_0 or voted_1 or voted_2]: null
      ConfigMap/proxy data.'haproxy.cfg'[default-server fall 3 rise 1 on-marked-down shutdown-sessions]: default-server fall 3 rise 1 on-marked-down shutdown-sessions weight 0
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-request connection reject unless voted_0 or voted_1 or voted_2]: |-
        tcp-request connection accept if voted_0
          tcp-request connection reject
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-request connection reject]: null
      ConfigMap/proxy data.'haproxy.cfg'[use-server]: null
      ConfigMap/proxy data.'haproxy.cfg'[default-server fall 3]: "use-server R0 if { src 10.0.0.0/8 }\n  default-server fall 3"
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-request connection reject unless voted_0 or voted_1 or voted_2]: null
    - ConfigMap/proxy data.'haproxy.cfg'[reject unless voted_0 or voted_1 or voted_2]: reject if { src 10.0.0.0/8 }
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-request content reject]: null
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[default-server weight 0]: null

haproxy-votes-not-majority:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[ge 2]: gt 1
    - ConfigMap/proxy data.'haproxy.cfg'[ge 2]: ge 3
      ConfigMap/proxy data.'haproxy.cfg'[server S2 cache-announce-2:26379]: |-
        server S2 cache-announce-2:26379
          server S3 cache-announce-3:26379
          server S4 cache-announce-4:26379
    - ConfigMap/proxy data.'haproxy.cfg'[{ nbsrv(redis) ge 1 }]: '{ nbsrv(vote_0) ge 1 }'
    - each: ['3', 1-3, '9', '${SLOTS}']
      of: [members, services, proxies]
      ConfigMap/proxy data.'haproxy.cfg'[server S0 cache-announce-0:26379]: server-template S EACH cache-announce-0:26379
      ConfigMap/proxy data.'haproxy.cfg'[server S1]: null
      ConfigMap/proxy data.'haproxy.cfg'[server S2]: null
    - ConfigMap/proxy data.'haproxy.cfg'[server S0 cache-announce-0:26379]: server-template S 9 cache:26379
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[server S2 cache-announce-2:26379]: |-
        server S2 cache-announce-2:26379
          server S3 cache-announce-3:26379
          server S4 cache-announce-4:26379
    - ConfigMap/proxy data.'haproxy.cfg'[nbsrv(vote_0) ge 2]: nbsrv(vote_0) ge 3
    - ConfigMap/proxy data.'haproxy.cfg'[nbsrv(vote_1) ge 2]: nbsrv(vote_1) gt 0
    - of: [members, services, proxies]
      StatefulSet/cache-server spec.replicas: 5
      ConfigMap/proxy data.'haproxy.cfg'[server S0 cache-announce-0:26379]: server-template S 2-5 cache-announce-0:26379
      ConfigMap/proxy data.'haproxy.cfg'[server S1]: null
      ConfigMap/proxy data.'haproxy.cfg'[server S2]: null
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[nbsrv(check_if_redis_is_master_1) ge 2]: nbsrv(check_if_redis_is_master_1) ge 1
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[nbsrv(check_if_redis_is_master_0) ge 2]: nbsrv(check_if_redis_is_master_0) ge 3

haproxy-matches-prefix:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[string $9\r\n10.96.0.12\r\n]: string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[string $9\r\n10.96.0.10\r\n]: string 10.96.0.10
    - ConfigMap/proxy data.'haproxy.cfg'[string $9\r\n10.96.0.11\r\n]: string fd00::11
    - ConfigMap/proxy data.'haproxy.cfg'[string $9\r\n10.96.0.12\r\n]: string REPLACE_ANNOUNCE2
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[string-lf *2\r\n$%[var(proc.address_0),length]\r\n%[var(proc.address_0)]\r\n]: string REPLACE_ANNOUNCE0
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[string-lf *2\r\n$%[var(proc.address_2),length]\r\n%[var(proc.address_2)]\r\n]: string 10.96.0.12

haproxy-waits-for-more:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[mymaster\r\nQUIT\r\n]: mymaster\r\n
      ConfigMap/proxy data.'haproxy.cfg'[expect string $9]: expect min-recv 4 string $9
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[mymaster\r\nQUIT\r\n]: mymaster\r\n
    - ConfigMap/proxy data.'haproxy.cfg'[mymaster\r\nQUIT\r\n]: |-
        mymaster\r\n
          tcp-check send QUIT\r\n
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[name\ orders\r\nQUIT\r\n]: name\ orders\r\n
      ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[expect min-recv 1 string]: expect string

haproxy-votes-slowly:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[default-server fall 1 rise 1]: null
      ConfigMap/proxy data.'haproxy.cfg'[:26379]: ':26379 fall 1 rise 1'
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[default-server fall 1 rise 1]: null
    - ConfigMap/proxy data.'haproxy.cfg'[default-server fall 1 rise 1]: default-server fall 1
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[default-server fall 1 rise 1 downinter]: default-server fall 3 rise 2 downinter
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[default-server fall 1 rise 1 downinter "$REDISHA_RECHECK_INTERVAL"]: null
