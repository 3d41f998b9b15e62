apiVersion: v1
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
    sentinel auth-pass mymaster replace-default-auth
  init.sh: |
    #!/bin/sh
    GROUP=mymaster
    echo "sentinel monitor $GROUP $master 6379 2" >/data/conf/sentinel.conf
  hand-over.sh: |
    #!/bin/sh
    end=$(($(date +%s) + 15))
    if [ "$(redis-cli role | head -n 1)" = master ]; then
        redis-cli -h "$other" -p 26379 sentinel failover mymaster
    fi
---
apiVersion: apps/v1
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
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {app: cache}}
      initContainers:
        - name: config
          image: redis:8.2
          command: [sh, /scripts/init.sh]
          env:
            - {name: SENTINEL_ID_0, value: ID-first}
            - name: AUTH
              valueFrom: {secretKeyRef: {name: cache, key: auth}}
          volumeMounts: [{name: config, mountPath: /scripts}]
      containers:
        - name: redis
          image: redis:8.2
          command: [redis-server]
          args: [/data/conf/redis.conf]
          ports: [{name: redis, containerPort: 6379}]
          startupProbe:
            exec: {command: [sh, -c, redis-cli ping]}
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            exec: {command: [sh, -c, 'redis-cli ping | grep -e PONG -e LOADING -e MASTERDOWN']}
          resources: {limits: {memory: 1Gi}}
          lifecycle:
            preStop:
              exec: {command: [/bin/sh, /scripts/hand-over.sh]}
          volumeMounts: [{name: config, mountPath: /scripts}, {name: data, mountPath: /data}]
        - name: sentinel
          image: redis:8.2
          command: [redis-sentinel]
          args: [/data/conf/sentinel.conf]
          ports: [{name: sentinel, containerPort: 26379}]
          lifecycle:
            preStop:
              exec: {command: [/bin/sh, -c, sleep 20]}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes:
        - {name: config, configMap: {name: cache}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
