haproxy-single-replica:
  of: proxies
  keeps:
    - Deployment/proxy spec.replicas: 1
      add:
        - apiVersion: autoscaling/v2
          kind: HorizontalPodAutoscaler
          metadata: {name: proxy}
          spec: {minReplicas: 2, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: proxy}}
    - of: [members, services, proxies]
      StatefulSet/cache-server spec.replicas: 1
      Deployment/proxy spec.replicas: 1
    - Deployment/proxy kind: DaemonSet
      Deployment/proxy spec.replicas: null
    - Deployment/proxy spec.replicas: 1
      ConfigMap/proxy data.'haproxy.cfg': "backend web\n  server web web:80 check"
  breaks:
    - Deployment/proxy spec.replicas: 1
    - each: [{type: Recreate}, {rollingUpdate: {maxUnavailable: 1}}, {rollingUpdate: {maxSurge: 1, maxUnavailable: 25%}}]
      Deployment/proxy spec.replicas: 1
      Deployment/proxy spec.strategy: EACH
    - each: [tcp-check expect string +PONG, tcp-check expect string role:slave, option redis-check, tcp-check send SENTINEL\ get-master-addr-by-name\ mymaster]
      Deployment/proxy spec.replicas: 1
      ConfigMap/proxy data.'haproxy.cfg': "backend redis\n  EACH\n  server R0 cache:6379 check"
    - Deployment/proxy spec.replicas: 1
      add: [{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: shop}, spec: {scaleTargetRef: {name: shop}}}]
    - Deployment/proxy spec.replicas: 1
      Deployment/proxy metadata.namespace: shop
      add: [{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: proxy, namespace: blog}, spec: {scaleTargetRef: {name: proxy}}}]
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.replicas: 1
    - Deployment/orders-redis-ha-haproxy spec.replicas: null

haproxy-update-deadlocks:
  of: proxies
  keeps:
    - Deployment/proxy spec.strategy: {type: Recreate}
    - Deployment/proxy spec.strategy: null
      Deployment/proxy spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector.matchLabels.app: other
    - Deployment/proxy spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 1}
    - Deployment/proxy spec.strategy.rollingUpdate: {maxSurge: 0, maxUnavailable: 25%}
    - each: [1, 4]
      Deployment/proxy spec.strategy: null
      Deployment/proxy spec.replicas: EACH
    - Deployment/proxy spec.strategy: null
      Deployment/proxy spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].matchLabelKeys: [pod-template-hash]
  breaks:
    - Deployment/proxy spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    - Deployment/proxy spec.strategy: null
    - Deployment/proxy spec.strategy: null
      Deployment/proxy spec.replicas: 2
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    - Deployment/orders-redis-ha-haproxy spec.strategy: null

haproxy-stops-at-once:
  of: proxies
  keeps:
    - Deployment/proxy spec.template.spec.containers: [{name: logs, image: own, command: [tail]}, {name: proxy, image: 'haproxy:3.2', lifecycle: {preStop: {sleep: {seconds: 5}}}}]
  breaks:
    - Deployment/proxy spec.template.spec.containers[haproxy].lifecycle: null
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].lifecycle: null

haproxy-grace-too-short:
  of: proxies
  keeps:
    - Deployment/proxy spec.template.spec.containers[haproxy].lifecycle.preStop.exec.command[2]: sleep 15
    - Deployment/proxy spec.template.spec.terminationGracePeriodSeconds: 23
  breaks:
    - Deployment/proxy spec.template.spec.terminationGracePeriodSeconds: 20
    - Deployment/proxy spec.template.spec.terminationGracePeriodSeconds: null
      Deployment/proxy spec.template.spec.containers[haproxy].lifecycle.preStop.exec.command[2]: sleep 15; kill -USR1 1; while kill -0 1; do sleep 1; done
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.terminationGracePeriodSeconds: 10
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[hard-stop-after 20s]: hard-stop-after 1m
      about: Deployment/orders-redis-ha-haproxy

haproxy-liveness-asks-redis:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[monitor-uri /healthz]: http-request return status 200 if { path /healthz }
      ConfigMap/proxy data.'haproxy.cfg'[path /readyz]: null
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg'[monitor-uri /healthz]: |-
        monitor-uri /healthz
          monitor fail if { nbsrv(redis) lt 1 }
    - Deployment/proxy spec.template.spec.containers[haproxy].livenessProbe.httpGet.path: /readyz
    - ConfigMap/proxy data.'haproxy.cfg'[nbsrv(redis) ge 1]: srv_is_up(redis/R0)
      Deployment/proxy spec.template.spec.containers[haproxy].livenessProbe.httpGet.path: /readyz
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].livenessProbe.httpGet.path: /readyz

haproxy-ready-without-master:
  of: proxies
  keeps:
    - ConfigMap/proxy data.'haproxy.cfg'[monitor-uri /healthz]: |-
        monitor-uri /healthz
          monitor fail if { nbsrv(redis) lt 1 }
      Deployment/proxy spec.template.spec.containers[haproxy].readinessProbe.httpGet.path: /healthz
  breaks:
    - Deployment/proxy spec.template.spec.containers[haproxy].readinessProbe.httpGet.path: /healthz
    - Deployment/proxy spec.template.spec.containers[haproxy].readinessProbe: {tcpSocket: {port: 6379}}
    - Deployment/proxy spec.template.spec.containers[haproxy].readinessProbe: null
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].readinessProbe.httpGet.path: /healthz
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].readinessProbe:
        tcpSocket: {port: redis}
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].readinessProbe: null
