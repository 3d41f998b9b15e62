service-selects-nothing:
  of: stateful-set
  keeps:
    - spec.replicas: 3
      add:
        - apiVersion: v1
          kind: Service
          metadata: {name: cache}
          spec: {ports: [{port: 6379}], selector: {app: cache}}
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: asleep}
          spec:
            serviceName: cache
            selector: {matchLabels: {app: asleep}}
            template:
              metadata: {labels: {app: asleep}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
            replicas: 0
        - apiVersion: v1
          kind: Service
          metadata: {name: asleep}
          spec: {ports: [{port: 6379}], selector: {app: asleep, statefulset.kubernetes.io/pod-name: asleep-1}}
        - apiVersion: v1
          kind: Service
          metadata: {name: cache-announce-2}
          spec: {ports: [{port: 6379}], selector: {app: cache, statefulset.kubernetes.io/pod-name: cache-2}}
        - apiVersion: v1
          kind: Service
          metadata: {name: elsewhere}
          spec: {type: ExternalName, externalName: cache.example.com, selector: {app: other}}
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: quoted}
          spec:
            serviceName: quoted
            selector: {matchLabels: {app: quoted}}
            template:
              metadata: {labels: {app: quoted}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
            replicas: '3'
        - apiVersion: v1
          kind: Service
          metadata: {name: quoted-announce-2}
          spec: {ports: [{port: 6379}], selector: {app: quoted, statefulset.kubernetes.io/pod-name: quoted-2}}
        - {apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: k8s}}
        - apiVersion: v1
          kind: Service
          metadata: {name: of-an-operator}
          spec: {ports: [{port: 9090}], selector: {app.kubernetes.io/name: prometheus, app: cache}}
    - add:
        - {apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: shop}, spec: {template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: shop}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}}}
  breaks:
    - metadata.namespace: cache
      spec.template.spec.containers[redis].ports: [{containerPort: 6379}]
      spec.replicas: 3
      add:
        - apiVersion: v1
          kind: Service
          metadata: {name: cache}
          spec: {ports: [{port: 6379}], selector: {app: cash}}
        - apiVersion: v1
          kind: Service
          metadata: {name: cache-ro}
          spec: {ports: [{port: 6379}], selector: {app: caches}}
        - apiVersion: v1
          kind: Service
          metadata: {name: jobs, namespace: jobs}
          spec: {ports: [{port: 6379}], selector: {tier: web}}
        - apiVersion: v1
          kind: Service
          metadata: {name: cache-announce-3}
          spec: {ports: [{port: 6379}], selector: {app: cache, statefulset.kubernetes.io/pod-name: cache-3}}
    # No pods are like those that it selects, so they may be elsewhere.
    - add:
        - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}}}
        - {apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: blog}, spec: {template: {metadata: {labels: {app: blog}}, spec: {containers: [{name: blog}]}}}}
    - metadata.namespace: blog
      add: [{apiVersion: v1, kind: Service, metadata: {name: cache, namespace: shop}, spec: {selector: {app: cache}}}]
    - spec.replicas: 0
      add: [{apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {selector: {app: cache, role: master}}}]
  mutants:
    - Service/orders-redis-ha spec.selector.app: redis
    - Service/orders-redis-ha-announce-2 spec.selector.'statefulset.kubernetes.io/pod-name': orders-redis-ha-2
    - Service/orders-redis-ha-haproxy spec.selector.component: proxy

governing-service:
  of:
    - apiVersion: v1
      kind: Service
      metadata: {name: cache-redis-ha}
      spec: {clusterIP: None, selector: {app: redis-ha}}
    - {apiVersion: v1, kind: Service, metadata: {name: by-hand}, spec: {clusterIP: None}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache-redis-ha
        template: {metadata: {labels: {app: redis-ha}}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: manual}
      spec:
        serviceName: by-hand
        template: {metadata: {labels: {app: redis-ha}}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: none}
      spec:
        serviceName: ''
        template: {metadata: {labels: {app: redis-ha}}}
  keeps:
    - StatefulSet/manual spec.serviceName: peers
    - Service/cache-redis-ha metadata: {name: cache-redis-hb, namespace: blog}
      StatefulSet/cache metadata.namespace: shop
  breaks:
    - Service/by-hand spec: {selector: {app: redis-ha}}
      Service/by-hand metadata.name: cache-metrics
      StatefulSet/cache spec.serviceName: cache-redis-hs
      StatefulSet/cache metadata.name: typo
      StatefulSet/manual spec.serviceName: peers
      StatefulSet/manual spec.replicas: 3
      StatefulSet/manual metadata.name: absent
      StatefulSet/none spec.serviceName: cache-metrics
      StatefulSet/none metadata.name: addressed
      add:
        - apiVersion: v1
          kind: Service
          metadata: {name: cache-haproxy}
          spec: {clusterIP: None, selector: {app: haproxy}}
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: stranger}
          spec:
            serviceName: cache-haproxy
            template: {metadata: {labels: {app: redis-ha}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.serviceName: orders-redis
    - Service/orders-redis-ha spec.clusterIP: null
      about: StatefulSet/orders-redis-ha-server

bad-app-protocol:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec:
      ports:
        - {name: redis, port: 6379, appProtocol: redis}
        - {name: sentinel, port: 26379, appProtocol: example.com/sentinel}
  breaks:
    - spec.ports: [{port: 6379, appProtocol: redis protocol}]
  mutants:
    - Service/orders-redis-ha spec.ports[tcp-server].appProtocol: redis://

bad-node-port:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache-haproxy}
    spec: {type: NodePort, ports: [{port: 6379, nodePort: 30679}]}
  keeps:
    - metadata.name: cache
      spec: {ports: [{port: 6379, nodePort: 0}]}
    - each: [30000, 32767]
      spec.ports[0].nodePort: EACH
  breaks:
    - metadata.name: cache
      spec.type: null
    - spec.ports[0].nodePort: 6379
  mutants:
    - of: home-lab
      Service/cache-redis-ha-haproxy spec.type: ClusterIP
    - of: home-lab
      Service/cache-redis-ha-haproxy spec.ports[tcp-haproxy].nodePort: 6379

bad-target-port:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec:
      ports:
        - {name: number, port: 6379, targetPort: 6379}
        - {name: named, port: 26379, targetPort: sentinel}
        - {name: same, port: 6380}
  breaks:
    - spec.ports:
        - {name: quoted, port: 6379, targetPort: '6379'}
        - {name: high, port: 6380, targetPort: 70000}
        - {name: form, port: 26379, targetPort: Sentinel_Port}
  mutants:
    - Service/orders-redis-ha spec.ports[tcp-sentinel].targetPort: '26379'

service-port-names:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache-announce-0}
    spec: {ports: [{name: redis, port: 6379}, {name: sentinel, port: 26379}]}
  keeps:
    - metadata.name: cache
      spec.ports: [{port: 6379}]
  breaks:
    - metadata.name: cache
      spec.ports[0].name: null
    - spec.ports[1].name: redis
  mutants:
    - Service/orders-redis-ha spec.ports[tcp-server].name: null
    - Service/orders-redis-ha-announce-0 spec.ports[tcp-sentinel].name: tcp-server

service-port-twice:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec:
      type: NodePort
      ports:
        - {name: redis, port: 6379, nodePort: 30001}
        - {name: redis-udp, port: 6379, nodePort: 30001, protocol: UDP}
        - {name: sentinel, port: 26379, nodePort: 0}
        - {name: metrics, port: 9121, nodePort: 0}
  breaks:
    - spec.ports:
        - {name: redis, port: 6379, nodePort: 30001}
        - {name: tls, port: 6379, protocol: TCP}
        - {name: sentinel, port: 26379, nodePort: 30001}
  mutants:
    - Service/orders-redis-ha spec.ports[tcp-sentinel].port: 6379

service-without-ports:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec: {clusterIP: None, selector: {app: redis-ha}}
  keeps:
    - metadata.name: cache-elsewhere
      spec: {type: ExternalName, externalName: cache.example.com}
    - metadata.name: cache-master
      spec: {ports: [{port: 6379}]}
  breaks:
    - spec.clusterIP: null
  mutants:
    - Service/orders-redis-ha-announce-0 spec.ports: []

target-port-missing:
  of:
    - apiVersion: v1
      kind: Service
      metadata: {name: cache}
      spec:
        selector: {app: redis-ha}
        ports:
          - {name: redis, port: 6379, targetPort: redis}
          - {name: sentinel, port: 26379, protocol: TCP, targetPort: sentinel}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        template:
          metadata: {labels: {app: redis-ha}}
          spec:
            containers:
              - {name: redis, ports: [{name: redis, containerPort: 6379}]}
              - {name: sentinel, ports: [{name: sentinel, containerPort: 26379}]}
  keeps:
    - Service/cache spec.ports[redis].targetPort: 7000
  breaks:
    - Service/cache spec.ports[redis].targetPort: redis-tls
      Service/cache spec.ports[sentinel].protocol: UDP
      Service/web: null
  mutants:
    - Service/orders-redis-ha-announce-1 spec.ports[tcp-server].targetPort: redis-tls
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].ports[redis].name: tcp-redis
      about: Service/orders-redis-ha-haproxy

target-port-undeclared:
  of:
    - apiVersion: v1
      kind: Service
      metadata: {name: cache}
      spec: {selector: {app: redis-ha}, ports: [{name: redis, port: 6379}, {name: metrics, port: 80, targetPort: 9121}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80}]}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        template:
          metadata: {labels: {app: redis-ha}}
          spec:
            containers:
              - {name: redis, ports: [{name: redis, containerPort: 6379}]}
              - {name: exporter, ports: [{containerPort: 9121}]}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web}]}
  breaks:
    - Service/cache spec.ports: [{name: redis, port: 6380}, {name: metrics, port: 9121, targetPort: 9212}]
      Service/web: null
      Deployment/web: null
  mutants:
    - Service/orders-redis-ha-haproxy spec.ports[tcp-haproxy].targetPort: 6380
