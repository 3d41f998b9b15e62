# OtherManifestsTest replaces the comments in capitals.
apiVersion: v1
kind: ConfigMap
metadata: {name: kv}
data:
  redis.conf: |
    appendonly yes
    #CONF
  sentinel.conf: |
    sentinel resolve-hostnames yes
    sentinel monitor kv kv-0.kv 6379 2
---
apiVersion: v1
kind: Service
metadata: {name: kv}
spec: {clusterIP: None, selector: {app: kv}, ports: [{name: redis, port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kv}
spec:
  serviceName: kv
  replicas: 3
  selector: {matchLabels: {app: kv}}
  template:
    metadata: {labels: {app: kv}}
    spec:
      initContainers:
      - name: prepare
        image: redis:7.2
        command: [sh, -c]
        args:
        - |
          cp /given/redis.conf /data/redis.conf
          cp /given/sentinel.conf /data/sentinel.conf
          [ "$HOSTNAME" = kv-0 ] || echo "replicaof kv-0.kv 6379" >> /data/redis.conf
          echo "replica-announce-ip 192.0.2.1${HOSTNAME#kv-}" >> /data/redis.conf
          #SCRIPT
        volumeMounts: &mounts [{name: given, mountPath: /given}, {name: data, mountPath: /data}]
      containers:
      - {name: redis, image: "redis:7.2", command: [redis-server, /data/redis.conf], ports: [{containerPort: 6379}], volumeMounts: *mounts}
      - {name: sentinel, image: "redis:7.2", command: [redis-sentinel, /data/sentinel.conf], volumeMounts: *mounts}
      volumes: [{name: given, configMap: {name: kv}}]
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: kv-0}, spec: {selector: {statefulset.kubernetes.io/pod-name: kv-0}, ports: [{port: 6379}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: kv-1}, spec: {selector: {statefulset.kubernetes.io/pod-name: kv-1}, ports: [{port: 6379}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: kv-2}, spec: {selector: {statefulset.kubernetes.io/pod-name: kv-2}, ports: [{port: 6379}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy}
data:
  a.cfg: |
    defaults closing
      default-server on-marked-down shutdown-sessions
    defaults plain
      mode tcp
  b.cfg: |
    #PROXY
---
apiVersion: v1
kind: Pod
metadata: {name: proxy}
spec:
  containers: [{name: proxy, image: "haproxy:3.0", args: [-f, /conf], volumeMounts: [{name: conf, mountPath: /conf}]}]
  volumes: [{name: conf, configMap: {name: proxy}}]
