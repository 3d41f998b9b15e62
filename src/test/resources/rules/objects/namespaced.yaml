apiVersion: v1
kind: ConfigMap
metadata: {name: cache, namespace: shop}
data:
  redis.conf: |
    port 6379
  sentinel.conf: |
    port 26379
    sentinel monitor mymaster cache-0.cache.shop.svc 6379 2
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, namespace: shop}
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
        - name: sentinel
          image: redis:8.2
          command: [redis-sentinel, /conf/sentinel.conf]
          ports: [{name: sentinel, containerPort: 26379}]
      volumes:
        - {name: config, configMap: {name: cache}}
        - {name: tls, secret: {secretName: tls}}
---
apiVersion: v1
kind: Service
metadata: {name: cache, namespace: shop, labels: {app: cache}}
spec:
  clusterIP: None
  selector: {app: cache}
  ports: [{name: redis, port: 6379}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy, namespace: shop}
data:
  haproxy.cfg: |
    backend redis
      option tcp-check
      tcp-check expect string role:master
      server R0 cache-0.cache.shop.svc:6379 check
      server R1 cache-1.cache.shop.svc:6379 check
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: proxy, namespace: shop}
spec:
  selector: {matchLabels: {app: proxy}}
  template:
    metadata: {labels: {app: proxy}}
    spec:
      containers: [{name: haproxy, image: haproxy:3.2}]
      volumes:
        - {name: config, configMap: {name: proxy}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: cache, namespace: shop}
spec:
  secretName: tls
  dnsNames: [cache.shop.svc]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: cache, namespace: shop}
spec:
  namespaceSelector: {matchNames: [shop]}
  selector: {matchLabels: {app: cache}}
  endpoints: [{port: redis}]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: cache, namespace: shop}
spec:
  groups:
    - name: cache
      rules:
        - {alert: Down, expr: 'up{job="cache",namespace="shop"} == 0'}
