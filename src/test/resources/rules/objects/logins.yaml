apiVersion: v1
kind: ConfigMap
metadata: {name: cache}
data:
  redis.conf: |
    port 6379
    requirepass replace-default-auth
  sentinel.conf: |
    port 26379
    sentinel monitor mymaster cache-0.cache 6379 2
    requirepass replace-default-sentinel-auth
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  replicas: 3
  template:
    spec:
      containers:
        - name: redis
          image: redis:7.4
          command: [redis-server, /conf/redis.conf]
          volumeMounts: [{name: config, mountPath: /conf}]
        - name: sentinel
          image: redis:7.4
          command: [redis-sentinel, /conf/sentinel.conf]
          volumeMounts: [{name: config, mountPath: /conf}]
      volumes: [{name: config, configMap: {name: cache}}]
