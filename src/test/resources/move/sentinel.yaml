# The shape of Bitnami's redis chart with Sentinel: one Service for all members, whose clients ask a Sentinel for the master.
apiVersion: v1
kind: Secret
metadata: {name: redis}
stringData: {redis-password: secret}
---
apiVersion: v1
kind: Service
metadata: {name: redis, annotations: {meta.helm.sh/release-name: redis}}
spec:
  selector: {app.kubernetes.io/instance: redis, app.kubernetes.io/component: node}
  ports: [{name: tcp-redis, port: 6379}, {name: tcp-sentinel, port: 26379}]
---
apiVersion: v1
kind: Service
metadata: {name: redis-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/instance: redis, app.kubernetes.io/component: node}
  ports: [{name: tcp-redis, port: 6379}, {name: tcp-sentinel, port: 26379}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: redis-scripts}
data:
  start.sh: |
    export REDISCLI_AUTH=$(cat "$REDIS_PASSWORD_FILE")
    if [ "$1" = ready ]; then
        redis-cli info replication | grep -q 'role:master\|master_link_status:up'
        exit
    fi
    own=$(hostname).redis-headless
    master=$(timeout 2 redis-cli -h redis -p 26379 sentinel get-master-addr-by-name mymaster 2>/dev/null | head -n 1)
    master=${master:-redis-node-0.redis-headless}
    if [ "$1" = node ]; then
        set -- --replicaof "$master" 6379
        [ "$master" != "$own" ] || set --
        exec redis-server --requirepass "$REDISCLI_AUTH" --masterauth "$REDISCLI_AUTH" --replica-announce-ip "$own" --repl-diskless-sync-delay 0 "$@"
    fi
    until getent hosts "$master" && getent hosts "$own"; do sleep 0.5; done
    cat >/tmp/sentinel.conf <<END
    requirepass $REDISCLI_AUTH
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $own
    sentinel monitor mymaster $master 6379 2
    sentinel auth-pass mymaster $REDISCLI_AUTH
    sentinel down-after-milliseconds mymaster 5000
    END
    exec redis-sentinel /tmp/sentinel.conf
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis-node}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  serviceName: redis-headless
  selector: {matchLabels: {app.kubernetes.io/instance: redis, app.kubernetes.io/component: node}}
  template:
    metadata: {labels: {app.kubernetes.io/instance: redis, app.kubernetes.io/component: node}}
    spec:
      terminationGracePeriodSeconds: 5
      containers:
        - name: redis
          image: redis:8.12
          command: [sh, /scripts/start.sh, node]
          env: [{name: REDIS_PASSWORD_FILE, value: /secrets/redis-password}]
          ports: [{name: redis, containerPort: 6379}]
          readinessProbe: {periodSeconds: 1, exec: {command: [sh, /scripts/start.sh, ready]}}
          volumeMounts: [{name: scripts, mountPath: /scripts}, {name: password, mountPath: /secrets}]
        - name: sentinel
          image: redis:8.12
          command: [sh, /scripts/start.sh]
          env: [{name: REDIS_PASSWORD_FILE, value: /secrets/redis-password}]
          ports: [{name: redis-sentinel, containerPort: 26379}]
          readinessProbe: {tcpSocket: {port: redis-sentinel}, periodSeconds: 1}
          volumeMounts: [{name: scripts, mountPath: /scripts}, {name: password, mountPath: /secrets}]
      volumes: [{name: scripts, configMap: {name: redis-scripts}}, {name: password, secret: {secretName: redis}}]
