image-without-shell:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.initContainers[config].image: dhi.io/redis:8.2.2-debian13-dev
    - StatefulSet/cache-server spec.template.spec.initContainers[config].image: gcr.io/distroless/base:debug
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: dhi.io/redis:8.2.2-debian13
  breaks:
    - StatefulSet/cache-server spec.template.spec.initContainers[config].image: dhi.io/redis:8.2.2-debian13
    - StatefulSet/cache-server spec.template.spec.initContainers[config].image: example.com/redis:8.2-distroless
    - StatefulSet/cache-server spec.template.spec.initContainers[config]: {name: config, image: 'dhi.io/redis:8', command: [/bin/bash, /scripts/init.sh]}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.initContainers[config-init].image: dhi.io/haproxy:3.2.6-debian13

limit-too-small:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].resources: {limits: {cpu: 0.2, memory: 32Mi}}
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].resources: {limits: {cpu: 0}, requests: {memory: 1Mi}}
    - StatefulSet/cache-server spec.template.spec.containers[+]: {name: split-brain-fix, image: "redis:8.2", command: [sh], resources: {limits: {cpu: 20m}}}
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: 'redis-cli client setname copy:1'
      StatefulSet/cache-server spec.template.spec.containers[+]: {name: logs, image: 'busybox:1', resources: {limits: {cpu: 10m, memory: 4Mi}}}
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].resources: {limits: {cpu: 20m, memory: 8Mi}}
    - of: [members, services, proxies]
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: 'redis-cli client setname copy:1'
      StatefulSet/cache-server spec.template.spec.containers[+]: {name: split-brain-fix, image: 'redis:8.2', resources: {limits: {cpu: 10m}}}
      Deployment/proxy spec.template.spec.containers[haproxy].resources: {limits: {memory: 4Mi}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[split-brain-fix].resources: {limits: {cpu: 20m, memory: 16Mi}}
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].resources: {limits: {cpu: 20m}}
