master-auth-missing:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[masterauth replace-default-auth]: null
      ConfigMap/cache data.'init.sh'[#!/bin/sh]: |-
        #!/bin/sh
        echo "masterauth $AUTH" >>/data/conf/redis.conf
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: null
      ConfigMap/cache data.'redis.conf'[masterauth replace-default-auth]: null
      add:
        - apiVersion: v1
          kind: ConfigMap
          metadata: {name: cache}
          data:
            redis.conf: |
              dir /data
              port 6379
              bind * -::*
              save 900 1
              maxmemory 500mb
              min-replicas-to-write 1
              min-replicas-max-lag 5
              repl-diskless-sync-delay 0
              rename-command FLUSHALL ""
              requirepass replace-default-auth
              masterauth replace-default-auth
            sentinel.conf: |
              port 26379
              sentinel down-after-milliseconds mymaster 5000
              sentinel failover-timeout mymaster 30000
              sentinel parallel-syncs mymaster 1
            init.sh: |
              #!/bin/sh
              GROUP=mymaster
              echo "sentinel monitor $GROUP $master 6379 2" >/data/conf/sentinel.conf
            sentinel-start.sh: |
              #!/bin/sh
              echo "sentinel auth-pass $GROUP $AUTH" >>/data/conf/sentinel.conf
            hand-over.sh: |
              #!/bin/sh
              end=$(($(date +%s) + 15))
              if [ "$(redis-cli role | head -n 1)" = master ]; then
                  redis-cli -h "$other" -p 26379 sentinel failover mymaster
              fi
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: cache-server}
          spec:
            serviceName: cache
            replicas: 3
            podManagementPolicy: OrderedReady
            selector: {matchLabels: {app: cache}}
            template:
              metadata: {labels: {app: cache}}
              spec:
                terminationGracePeriodSeconds: 60
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
                initContainers:
                  - name: config
                    image: redis:8.2
                    command: [sh, /scripts/init.sh]
                    env:
                      - {name: SENTINEL_ID_0, value: ID-first}
                      - {name: AUTH, valueFrom: {secretKeyRef: {name: cache, key: auth}}}
                    volumeMounts: [{name: config, mountPath: /scripts}]
                containers:
                  - name: redis
                    image: redis:8.2
                    command: [redis-server]
                    args: [/data/conf/redis.conf]
                    ports: [{name: redis, containerPort: 6379}]
                    startupProbe: {exec: {command: [sh, -c, redis-cli ping]}, periodSeconds: 2, failureThreshold: 300}
                    livenessProbe: {exec: {command: [sh, -c, 'redis-cli ping | grep -e PONG -e LOADING -e MASTERDOWN']}}
                    resources: {limits: {memory: 1Gi}}
                    lifecycle:
                      preStop: {exec: {command: [/bin/sh, /scripts/hand-over.sh]}}
                    volumeMounts: [{name: config, mountPath: /scripts}, {name: data, mountPath: /data}]
                  - name: sentinel
                    image: redis:8.2
                    command: [redis-sentinel]
                    args: [/data/conf/sentinel.conf]
                    ports: [{name: sentinel, containerPort: 26379}]
                    lifecycle:
                      preStop: {exec: {command: [/bin/sh, -c, sleep 20]}}
                    volumeMounts: [{name: data, mountPath: /data}]
                volumes: [{name: config, configMap: {name: cache}}]
            volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ""
      ConfigMap/cache data.'redis.conf'[masterauth replace-default-auth]: null
    - ConfigMap/cache data.'redis.conf'[masterauth replace-default-auth]: null
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: redis-cli config set masterauth "$AUTH"
    - of: apart
      ConfigMap/files data.'redis.sh': null
      ConfigMap/files data.'sentinel.conf'[sentinel resolve-hostnames yes]: sentinel auth-pass mymaster replace-me
      StatefulSet/redis spec.template.spec.containers[redis]: {name: redis, image: bitnami/redis, env: [{name: REDIS_REPLICATION_MODE, value: master}, {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: cache, key: auth}}}]}
  breaks:
    - ConfigMap/cache data.'redis.conf'[masterauth replace-default-auth]: null
    - ConfigMap/cache data.'sentinel.conf'[sentinel auth-pass mymaster replace-default-auth]: null
    - ConfigMap/cache data.'sentinel.conf'[sentinel auth-pass mymaster replace-default-auth]: null
      ConfigMap/cache data.'sentinel-start.sh': |
        #!/bin/sh
        sed -i "s/^sentinel auth-pass $GROUP .*/sentinel auth-pass $GROUP $AUTH/" /data/conf/sentinel.conf
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[masterauth replace-default-auth]: null
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[sentinel auth-pass orders replace-default-auth]: null

literal-password:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${AUTH}
      StatefulSet/cache-server spec.template.spec.initContainers[config].env[AUTH]: {name: AUTH, value: $(OTHER)}
    - StatefulSet/cache-server spec.template.spec.containers[redis].livenessProbe.exec.command[2]: 'redis-cli -a "$AUTH" ping | grep -e PONG -e LOADING -e MASTERDOWN'
    - of: proxies
    - each: ['REDIS_PASSWORD=$AUTH', 'PASSWORD=changeme', 'GREETING=hunter2-hunter2', 'redis-cli -a "x$AUTH" ping', 'redis-cli -a changeme ping']
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: EACH
    - ConfigMap/cache data.'redis.conf'[save 900 1]: user shop on >${AUTH} allkeys +@all
  breaks:
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass hunter2-hunter2
    - ConfigMap/cache data.'sentinel.conf'[mymaster replace-default-auth]: mymaster hunter2-hunter2
    - StatefulSet/cache-server spec.template.spec.initContainers[config].env[AUTH]: {name: AUTH, value: hunter2-hunter2}
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass "s3cr%t"
    - ConfigMap/cache data.'redis.conf'[masterauth replace-default-auth]: masterauth interchange
    - StatefulSet/cache-server spec.template.spec.initContainers[config].env[SENTINEL_ID_0].value: ID-sixth
      StatefulSet/cache-server spec.template.spec.containers[redis].livenessProbe.exec.command[2]: 'redis-cli -a hunter2-hunter2 ping | grep -e PONG -e LOADING -e MASTERDOWN'
    - of: proxies
      ConfigMap/proxy data.'haproxy.cfg'[send AUTH\ "${AUTH}"\r\n]: send "AUTH hunter2-hunter2\r\n"
      Deployment/proxy spec.template.spec.containers[haproxy].env: [{name: SENTINELAUTH, value: hunter2-hunter2}]
    - each: [REDISCLI_AUTH, REDIS_PASSWORD, DB_PASSWD, MASTERAUTH, REQUIREPASS]
      StatefulSet/cache-server spec.template.spec.containers[redis].env: [{name: EACH, value: hunter2-hunter2}]
    - each: ['REDIS_PASSWORD="hunter2-hunter2"', export REDIS_PASS=hunter2-hunter2, redis-cli --pass hunter2-hunter2 ping]
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: EACH
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${WORD}
      StatefulSet/cache-server spec.template.spec.initContainers[config].command: [sh, -c, WORD=hunter2-hunter2 /scripts/init.sh]
    - ConfigMap/cache data.'redis.conf'[save 900 1]: user shop on >hunter2-hunter2 allkeys +@all
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: sentinel sentinel-pass hunter2-hunter2
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-check send-lf %[var(proc.AUTH)]]: 'tcp-check send AUTH\ Tr0ub4dor&3\r\n'
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].env[AUTH].value: Tr0ub4dor&3
      Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].env[AUTH].valueFrom: null
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[replace-default-auth]: Tr0ub4dor&3
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[requirepass replace-default-sentinel-auth]: requirepass "correct horse"
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[AUTH].value: s3cr%t
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[AUTH].valueFrom: null
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[+]:
        name: REDIS_PASSWORD
        value: changes-are-good
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].command:
        - redis-server
        - /data/conf/redis.conf
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args: [--requirepass, Tr0ub4dor&3]
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].livenessProbe.exec.command:
        - redis-cli
        - -a
        - Tr0ub4dor&3
        - ping

password-not-expanded:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${AUTH}
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: envsubst </scripts/redis.conf >/data/conf/redis.conf
    - each: [eval, gomplate, dockerize, confd, perl, python3, 'sed s/\${AUTH}/x/', awk /requirepass/]
      ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${AUTH}
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: cat /scripts/redis.conf | EACH >/data/conf/redis.conf
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${AUTH}
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: cp /scripts/redis.conf /data/conf/redis.conf
      StatefulSet/cache-server spec.template.spec.initContainers[+]: {name: fill-in, image: own}
  breaks:
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${AUTH}
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: cp /scripts/redis.conf /data/conf/redis.conf
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: requirepass ${AUTH}
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: sed s/6379/7000/ /scripts/redis.conf >/data/conf/redis.conf
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: echo 'requirepass $AUTH' >>/data/conf/redis.conf
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args: [/data/conf/redis.conf, --masterauth, $PASSWORD]
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args: [/data/conf/redis.conf, --requirepass, "${PASSWORD}"]

haproxy-does-not-log-in:
  of: [members, services, proxies]
  keeps:
    - ConfigMap/cache data.'redis.conf'[requirepass replace-default-auth]: null
      ConfigMap/proxy data.'haproxy.cfg'[tcp-check send AUTH\ "${AUTH}"\r\n]: null
    - each: ['send-lf AUTH\ %[env(AUTH)]\r\n', send-binary 41555448, send-binary-lf 41555448]
      ConfigMap/proxy data.'haproxy.cfg'[send AUTH\ "${AUTH}"\r\n]: EACH
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[tcp-check send AUTH\ "${AUTH}"\r\n]: null
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: |-
        port 26379
        requirepass replace-default-sentinel-auth
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-check send-lf %[var(proc.AUTH)]]: null
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[tcp-check send-lf %[var(proc.SENTINELAUTH)]]: null
