tls-incomplete:
  of: small-members
  keeps:
    - ConfigMap/cache data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
        sentinel.conf: |
          port 0
          tls-port 26379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
    - ConfigMap/cache data.'redis.conf': |
        tls-port 6380
        tls-cert-file a.crt
        tls-key-file a.key
        tls-auth-clients no
    - ConfigMap/cache data.'redis.conf': |
        tls-port 0
    - ConfigMap/cache data.'sentinel.conf': |
        tls-port 26380
        tls-cert-file a.crt
        tls-key-file a.key
        tls-ca-cert-dir /tls
  breaks:
    - ConfigMap/cache data.'redis.conf': |
        port 0
        tls-port 6379
    - ConfigMap/cache data.'redis.conf': |
        tls-port 6380
        tls-cert-file a.crt
        tls-key-file a.key
    - ConfigMap/cache data.'redis.conf': |
        tls-port 6380
        tls-cert-file a.crt
        tls-key-file a.key
        tls-auth-clients no
        tls-replication yes
    - ConfigMap/cache data.'sentinel.conf': |
        port 26379
        tls-port 26380
        tls-cert-file a.crt
        tls-ca-cert-dir /tls
  mutants:
    - of: tls
      ConfigMap/secure-redis-ha-configmap data.'redis.conf'[tls-key-file /tls-certs/tls.key]: null
    - of: tls
      ConfigMap/secure-redis-ha-configmap data.'sentinel.conf'[tls-ca-cert-file /tls-certs/ca.crt]: null

links-speak-plainly:
  of: small-members
  keeps:
    - ConfigMap/cache data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
        sentinel.conf: |
          port 0
          tls-port 26379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
    - ConfigMap/cache data.'redis.conf': |
        port 6380
        tls-port 6379
        tls-cert-file /tls/tls.crt
        tls-key-file /tls/tls.key
        tls-ca-cert-file /tls/ca.crt
    - ConfigMap/cache data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
        sentinel.conf: |
          port 26379
          tls-replication yes
  breaks:
    - ConfigMap/cache data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
        sentinel.conf: |
          port 0
          tls-port 26379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
    - ConfigMap/cache data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
        sentinel.conf: |
          port 0
          tls-port 26379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication no
    - ConfigMap/cache data.'redis.conf': |
        port 0
        tls-port 6379
        tls-cert-file /tls/tls.crt
        tls-key-file /tls/tls.key
        tls-ca-cert-file /tls/ca.crt
      StatefulSet/cache spec.replicas: 1
  mutants:
    - of: tls
      ConfigMap/secure-redis-ha-configmap data.'redis.conf'[tls-replication yes]: null
    - of: tls
      ConfigMap/secure-redis-ha-configmap data.'sentinel.conf'[tls-replication yes]: tls-replication no

cli-speaks-plainly:
  of:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: cache}
      data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
        sentinel.conf: |
          port 26379
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        replicas: 3
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: redis
                image: redis:8.2
                command: [redis-server, /conf/redis.conf]
                ports: [{name: redis, containerPort: 6379}]
                lifecycle:
                  preStop: {exec: {command: [sh, -c, 'redis-cli -p 26379 sentinel failover mymaster']}}
              - name: sentinel
                image: redis:8.2
                command: [redis-sentinel, /conf/sentinel.conf]
                ports: [{name: sentinel, containerPort: 26379}]
            volumes: [{name: config, configMap: {name: cache}}]
  keeps:
    - ConfigMap/cache data.'sentinel.conf': |
        port 0
        tls-port 26379
        tls-cert-file /tls/tls.crt
        tls-key-file /tls/tls.key
        tls-ca-cert-file /tls/ca.crt
        tls-replication yes
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle: null
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe:
        exec: {command: [sh, -c, 'redis-cli --tls --cacert /tls/ca.crt ping']}
      StatefulSet/cache spec.template.spec.containers[sentinel].livenessProbe:
        exec: {command: [sh, -c, 'redis-cli --tls -p 26379 ping']}
    - ConfigMap/cache data.'alive.sh': |
        #!/bin/sh
        . /health/lib.sh
        ask ping | grep PONG
      ConfigMap/cache data.'lib.sh': |
        ask() { redis-cli --tls --cacert /tls/ca.crt "$@"; }
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle: null
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe:
        exec: {command: [sh, -c, '/health/alive.sh']}
    - ConfigMap/cache data.'redis.conf'[port 0]: port 6380
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle: null
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe:
        exec: {command: [sh, -c, 'redis-cli -p 6380 ping']}
    - StatefulSet/cache spec.template.spec.containers[redis].lifecycle: null
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe:
        exec: {command: [sh, -c, 'redis-cli -s /run/redis.sock ping']}
      StatefulSet/cache spec.template.spec.containers[sentinel].livenessProbe:
        exec: {command: [sh, -c, 'redis-cli -p 26379 ping']}
  breaks:
    - ConfigMap/cache data.'sentinel.conf': |
        port 0
        tls-port 26379
        tls-cert-file /tls/tls.crt
        tls-key-file /tls/tls.key
        tls-ca-cert-file /tls/ca.crt
        tls-replication yes
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle: null
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe:
        exec: {command: [sh, -c, 'redis-cli ping']}
      StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe:
        exec: {command: [sh, -c, 'valkey-cli -p 26379 ping']}
    - ConfigMap/cache data.'alive.sh': |
        #!/bin/sh
        # with --tls one day
        redis-cli -h 127.0.0.1 ping | grep PONG
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle: null
      StatefulSet/cache spec.template.spec.containers[redis].startupProbe:
        exec: {command: [sh, -c, '/health/alive.sh']}
    - StatefulSet/cache spec.template.spec.containers[redis].lifecycle.preStop.exec.command[2]: 'redis-cli -p 26379 sentinel failover mymaster; redis-cli -p $PORT role'
    - StatefulSet/cache spec.template.spec.containers[+]: {name: guard, image: redis:8.2, command: [sh, -c, 'redis-cli role; sleep 60']}
  mutants:
    - of: tls
      ConfigMap/secure-redis-ha-health-configmap data.'redis_liveness.sh': exec redis-cli ping
      about: StatefulSet/secure-redis-ha-server
    - of: tls
      ConfigMap/secure-redis-ha-configmap data.'settings.sh'[REDIS_TLS=--tls]: REDIS_TLS=
      ConfigMap/secure-redis-ha-configmap data.'settings.sh'[SENTINEL_TLS=--tls]: SENTINEL_TLS=
      about: StatefulSet/secure-redis-ha-server
    - of: tls
      StatefulSet/secure-redis-ha-server spec.template.spec.containers[redis].livenessProbe.exec.command:
        - redis-cli
        - ping
    - of: tls
      StatefulSet/secure-redis-ha-server spec.template.spec.containers[sentinel].readinessProbe.exec.command:
        - sh
        - -c
        - redis-cli -p 26379 ping

tcp-probe-on-tls-port:
  of: [small-members, small-service, small-proxies]
  keeps:
    - of: small-members
      ConfigMap/cache data.'redis.conf': |
        port 6379
        tls-port 6380
        tls-cert-file /tls/tls.crt
        tls-key-file /tls/tls.key
        tls-ca-cert-file /tls/ca.crt
        tls-replication yes
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe: {tcpSocket: {port: redis}}
      StatefulSet/cache spec.template.spec.containers[sentinel].livenessProbe: {tcpSocket: {port: 26379}}
    - ConfigMap/proxy data.'haproxy.cfg'[server R2 cache-announce-2:26379 check]: |-
        server R2 cache-announce-2:26379 check
        frontend clients
          bind :6379
          default_backend redis
      Deployment/proxy spec.template.spec.containers[haproxy].livenessProbe: {tcpSocket: {port: 6379}}
  breaks:
    - of: small-members
      ConfigMap/cache data:
        redis.conf: |
          port 0
          tls-port 6379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
        sentinel.conf: |
          port 0
          tls-port 26379
          tls-cert-file /tls/tls.crt
          tls-key-file /tls/tls.key
          tls-ca-cert-file /tls/ca.crt
          tls-replication yes
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe: {tcpSocket: {port: redis}}
      StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe: {tcpSocket: {port: 26379}}
    - ConfigMap/proxy data.'haproxy.cfg'[server R2 cache-announce-2:26379 check]: |-
        server R2 cache-announce-2:26379 check
        frontend clients
          bind :6380 ssl crt /tls/proxy.pem
          default_backend redis
      Deployment/proxy spec.template.spec.containers[haproxy].livenessProbe: {tcpSocket: {port: 6380}}
  mutants:
    - of: tls
      StatefulSet/secure-redis-ha-server spec.template.spec.containers[redis].livenessProbe.tcpSocket: {port: redis-tls}
      StatefulSet/secure-redis-ha-server spec.template.spec.containers[redis].livenessProbe.exec: null
    - of: tls
      Deployment/secure-redis-ha-haproxy spec.template.spec.containers[haproxy].livenessProbe: {tcpSocket: {port: 6379}}

haproxy-speaks-plainly:
  of: [members, services, proxies]
  keeps:
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: |-
        port 0
        tls-port 26379
      ConfigMap/proxy data.'haproxy.cfg'[default-server fall 1 rise 1]: default-server fall 1 rise 1 ssl verify required ca-file /tls/ca.crt
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "port 26379\ntls-port 26380"
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "port 0\ntls-port 26379"
      ConfigMap/proxy data.'haproxy.cfg'[default-server fall 1 rise 1]: default-server fall 1 rise 1 check-ssl
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "port 0\ntls-port 26379"
      ConfigMap/proxy data.'haproxy.cfg'[default-server check inter 1s]: default-server ssl check inter 1s
  breaks:
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: |-
        port 0
        tls-port 26379
    - ConfigMap/cache data.'redis.conf'[port 6379]: |-
        port 0
        tls-port 6379
  mutants:
    - of: tls
      ConfigMap/secure-redis-ha-configmap data.'haproxy.cfg'[ ssl ]: ' '

certificate-lacks-addresses:
  of: small-members
  keeps:
    - ConfigMap/cache data.'sentinel.conf': |
        tls-replication yes
        sentinel announce-hostnames yes
    - ConfigMap/cache data.'sentinel.conf': tls-replication yes
      StatefulSet/cache spec.template.spec.volumes[+]: {name: tls, secret: {secretName: tls}}
      add:
        - {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: cache}, spec: {secretName: tls, ipAddresses: [10.96.0.10]}}
    - ConfigMap/cache data.'sentinel.conf': tls-replication yes
      ConfigMap/cache data.'start.sh': redis-cli -p 26379 sentinel config set announce-hostnames yes
  breaks:
    - ConfigMap/cache data.'sentinel.conf': tls-replication yes
    - ConfigMap/cache data.'sentinel.conf': tls-replication yes
      StatefulSet/cache spec.template.spec.volumes[+]: {name: tls, secret: {secretName: tls}}
      add:
        - {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: cache}, spec: {secretName: tls, dnsNames: [cache]}}
  mutants:
    - of: tls
      about: ConfigMap/secure-redis-ha-configmap
      Deployment/secure-redis-ha-haproxy: null
