announce-service-missing:
  of: [members, services]
  breaks:
    - StatefulSet/cache-server spec.replicas: 5
    - Service/cache-announce-2 spec.selector.'statefulset.kubernetes.io/pod-name': cache-sever-2
    - Service/cache-announce-2: null
      Service/cache-announce-0 spec.selector: {app: cache, apps.kubernetes.io/pod-index: '0'}
      Service/cache-announce-1 spec.selector: {app: cache, apps.kubernetes.io/pod-index: '1'}
  mutants:
    - Service/orders-redis-ha-announce-1: null
      about: StatefulSet/orders-redis-ha-server
    - StatefulSet/orders-redis-ha-server spec.replicas: 5
    - Service/orders-redis-ha-announce-2 spec.selector.'statefulset.kubernetes.io/pod-name': orders-redis-ha-server-3
      about: StatefulSet/orders-redis-ha-server

announce-service-crossed:
  of: [members, services]
  keeps:
    - StatefulSet/cache-server spec.ordinals: {start: 1}
      Service/cache-announce-0 spec.selector.'statefulset.kubernetes.io/pod-name': cache-server-3
      Service/cache-announce-0 metadata.name: cache-announce-3
    - StatefulSet/cache-server spec.ordinals: {start: 1}
      Service/cache-announce-1 metadata.name: cache-first
  breaks:
    - Service/cache-announce-1 spec.selector.'statefulset.kubernetes.io/pod-name': cache-server-2
      Service/cache-announce-2 spec.selector.'statefulset.kubernetes.io/pod-name': cache-server-1
  mutants:
    - Service/orders-redis-ha-announce-1 spec.selector.'statefulset.kubernetes.io/pod-name': orders-redis-ha-server-0
      Service/orders-redis-ha-announce-0 spec.selector.'statefulset.kubernetes.io/pod-name': orders-redis-ha-server-1

announce-service-hides-unready:
  of: [members, services]
  breaks:
    - Service/cache-announce-0 spec.publishNotReadyAddresses: null
    - Service/cache-announce-0 spec.publishNotReadyAddresses: false
      Service/cache-announce-1 spec.publishNotReadyAddresses: false
      Service/cache-announce-2 spec.publishNotReadyAddresses: false
    - each: [readinessProbe, livenessProbe]
      Service/cache-announce-0 spec.publishNotReadyAddresses: null
      StatefulSet/cache-server spec.template.spec.containers[redis].startupProbe: null
      StatefulSet/cache-server spec.template.spec.containers[sentinel].EACH: {tcpSocket: {port: 26379}}
  mutants:
    - Service/orders-redis-ha-announce-1 spec.publishNotReadyAddresses: false
    - Service/orders-redis-ha-announce-2 spec.publishNotReadyAddresses: null

hostnames-not-resolved:
  of: small-members
  keeps:
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel resolve-hostnames yes
        sentinel announce-hostnames yes
        sentinel monitor mymaster cache-0.cache.named.svc 6379 2
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel monitor mymaster 10.96.0.10 6379 2
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel monitor mymaster fd00::10 6379 2
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel monitor mymaster ${MASTER} 6379 2
    - ConfigMap/cache data.'init.sh': |
        #!/bin/sh
        echo "sentinel resolve-hostnames yes" >/data/sentinel.conf
        echo "sentinel monitor mymaster cache-0.cache 6379 2" >>/data/sentinel.conf
    - ConfigMap/cache data.'sentinel.conf': sentinel monitor mymaster cache-0.cache 6379 2
      StatefulSet/cache spec.template.spec.containers[sentinel].image: redis:6.0
  breaks:
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel monitor mymaster cache-0.cache.named.svc 6379 2
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel announce-hostnames yes
        sentinel monitor mymaster 10.96.0.10 6379 2
    - ConfigMap/cache data.'sentinel.conf': |
        sentinel resolve-hostnames no
        sentinel monitor mymaster cache-0 6379 2
    - ConfigMap/cache data.'init.sh': |
        #!/bin/sh
        echo "sentinel monitor mymaster cache-0.cache 6379 2" >>/data/sentinel.conf
  mutants:
    - ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM]: sentinel monitor $GROUP orders-redis-ha-announce-0 6379 2
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[port 26379]: |-
        port 26379
        sentinel announce-hostnames yes
