no-containers:
  of:
    apiVersion: v1
    kind: Pod
    metadata: {name: cache}
    spec: {containers: [{name: redis, image: redis}]}
  breaks:
    - spec.containers: []
    - of: stateful-set
      spec.template.spec: {containers: [], initContainers: [{name: init, image: redis}]}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers: []

container-name-twice:
  of: stateful-set
  keeps:
    - spec.template.spec:
        initContainers: [{name: config-init, image: redis}]
        containers:
          - {name: redis, image: redis:8.2-alpine}
          - {name: sentinel, image: redis:8.2-alpine}
          - {name: sentinel-2, image: redis:8.2-alpine}
  breaks:
    - spec.template.spec:
        initContainers: [{name: redis, image: redis}]
        containers:
          - {name: redis, image: redis:8.2-alpine}
          - {name: sentinel, image: redis:8.2-alpine}
          - {name: sentinel, image: redis:8.2-alpine}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].name: redis

container-without-image:
  of: stateful-set
  keeps:
    - spec.template.spec: {initContainers: [{name: init, image: redis}], containers: [{name: redis, image: redis}]}
  breaks:
    - spec.template.spec: {initContainers: [{name: init, image: ''}], containers: [{name: redis}]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].image: null

bad-image:
  of: stateful-set
  keeps:
    - spec.template.spec:
        containers:
          - {name: c0, image: redis}
          - {name: c1, image: 'redis:8.2-alpine'}
          - {name: c2, image: 'public.ecr.aws/docker/library/redis:8.8.0-alpine'}
          - {name: c3, image: 'localhost:5000/redis'}
          - {name: c4, image: 'registry:5000/team/redis_x/a__b/c--d.e:_T.a-G'}
          - {name: c5, image: 'redis@sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a'}
          - {name: c6, image: 'quay.io/redis:8@sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a'}
          - {name: c7, image: '[2001:db8::1]:5000/redis'}
          - {name: c8, image: 'EXAMPLE.com/redis'}
          - {name: c9, image: 'redis:8.2'}
        volumes: [{name: model, image: {reference: redis}}]
    - metadata.annotations: {image.openshift.io/triggers: '[]'}
      spec.template.spec.containers[redis].image: ' '
  breaks:
    - spec.template.spec:
        containers:
          - {name: c0, image: 'redis:'}
          - {name: c1, image: 'Redis:8.2'}
          - {name: c2, image: 'library/Redis'}
          - {name: c3, image: 'redis:8.2 '}
          - {name: c4, image: 'redis@sha256:abc'}
          - {name: c5, image: 'https://quay.io/redis'}
          - {name: c6, image: '{{ .Values.image }}:8'}
          - {name: c7, image: 'redis:-8'}
          - {name: c8, image: 'registry.example.com:50/'}
          - {name: c9, image: 'quay.io//redis'}
          - {name: c10, image: 'qu_ay.io/redis'}
          - {name: c11, image: ':8.2'}
          - {name: c12, image: 'redis/_x'}
        volumes: [{name: model, image: {reference: 'redis:'}}]
    - metadata.annotations: {image.openshift.io/triggers: '[]'}
      spec.template.spec.containers[redis].image: 'redis:'
    - spec.template.spec.containers[redis].image: ' '
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].image: 'public.ecr.aws/docker/library/redis:'
    - Deployment/orders-redis-ha-haproxy spec.template.spec.initContainers[config-init].image: docker://haproxy:3.3

container-restart-policy:
  of: stateful-set
  kube: 33
  keeps:
    - spec.template.spec.initContainers: [{name: exporter, image: redis:8.2-alpine, restartPolicy: Always}]
  breaks:
    - spec.template.spec.containers[redis].restartPolicy: Always
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[split-brain-fix].restartPolicy: Always
      kube: 33

ephemeral-containers:
  of: stateful-set
  keeps:
    - spec.template.spec.ephemeralContainers: []
  breaks:
    - spec.template.spec.ephemeralContainers: [{name: debug, image: busybox}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.ephemeralContainers: [{name: debug, image: busybox:1.37}]

container-port-twice:
  of: stateful-set
  keeps:
    - spec.template.spec.containers:
        - {name: redis, image: redis:8.2-alpine, ports: [{containerPort: 6379}]}
        - name: sentinel
          image: redis:8.2-alpine
          ports:
            - {containerPort: 6379, protocol: UDP}
            - {containerPort: 53, hostPort: 53}
            - {containerPort: 53, hostPort: 54}
  breaks:
    - spec.template.spec.containers:
        - {name: redis, image: redis:8.2-alpine, ports: [{containerPort: 6379}]}
        - {name: sentinel, image: redis:8.2-alpine, ports: [{containerPort: 6379, protocol: TCP}]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].ports[sentinel].containerPort: 6379

host-ip-without-host-port:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].ports: [{containerPort: 6379, hostIP: 10.0.0.1, hostPort: 6379}]
  breaks:
    - spec.template.spec.containers[redis].ports: [{containerPort: 6379, hostIP: 10.0.0.1}]
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].ports[redis].hostIP: 10.0.0.1

host-network-port:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].ports: [{containerPort: 6379, hostPort: 6379}]
      spec.template.spec.hostNetwork: true
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector: {matchLabels: {app: cache}}
            template:
              metadata: {labels: {app: cache}}
              spec:
                hostNetwork: true
                containers:
                  - {name: redis, image: redis:8.2-alpine, ports: [{containerPort: 6379, hostPort: 0}]}
        - apiVersion: v1
          kind: Pod
          metadata: {name: cache}
          spec:
            containers:
              - {name: redis, image: redis:8.2-alpine, ports: [{containerPort: 6379, hostPort: 6380}]}
  breaks:
    - spec.template.spec.containers[redis].ports: [{containerPort: 6379, hostPort: 6380}]
      spec.template.spec.hostNetwork: true
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.hostNetwork: true
      Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].ports[redis].hostPort: 6380

host-port-twice:
  of: stateful-set
  keeps:
    - spec.template.spec.containers:
        - {name: redis, image: redis:8.2-alpine, ports: [{containerPort: 6379, hostPort: 6379, hostIP: 10.0.0.1}]}
        - {name: sentinel, image: redis:8.2-alpine, ports: [{containerPort: 26379, hostPort: 6379, hostIP: 10.0.0.2}]}
        - {name: exporter, image: redis:8.2-alpine, ports: [{containerPort: 9121, hostPort: 0}]}
        - {name: other, image: redis:8.2-alpine, ports: [{containerPort: 9122, hostPort: 0}]}
  breaks:
    - spec.template.spec.containers:
        - {name: redis, image: redis:8.2-alpine, ports: [{containerPort: 6379, hostPort: 6379}]}
        - {name: sentinel, image: redis:8.2-alpine, ports: [{containerPort: 26379, hostPort: 6379, protocol: TCP}]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].ports[redis].hostPort: 6379
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].ports[sentinel].hostPort: 6379

port-name-shared:
  of: stateful-set
  keeps:
    - spec.template.spec.containers:
        - {name: redis, image: redis:8.2-alpine, ports: [{name: redis, containerPort: 6379}]}
        - {name: sentinel, image: redis:8.2-alpine, ports: [{name: sentinel, containerPort: 26379}]}
  breaks:
    - spec.template.spec.containers:
        - {name: redis, image: redis:8.2-alpine, ports: [{name: tcp, containerPort: 6379}]}
        - {name: sentinel, image: redis:8.2-alpine, ports: [{name: tcp, containerPort: 26379}]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].ports[sentinel].name: redis

port-name-twice:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].ports:
        - {name: redis, containerPort: 6379}
        - {name: redis-tls, containerPort: 6380}
  breaks:
    - spec.template.spec.containers[redis].ports:
        - {name: redis, containerPort: 6379}
        - {name: redis, containerPort: 6380}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].ports[metrics-port].name: probe
