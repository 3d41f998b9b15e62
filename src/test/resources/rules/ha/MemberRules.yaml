too-few-members:
  of: members
  keeps:
    - of: apart
      StatefulSet/redis: null
      StatefulSet/sentinel spec.replicas: 1
    # The line 'sentinel monitor' says which Redis belongs to the Sentinels.
    - of: apart
      add: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: sentinel-1}, spec: {template: {spec: {containers: [{name: redis, image: redis}]}}}}]
  breaks:
    - StatefulSet/cache-server spec.replicas: 1
    - StatefulSet/cache-server spec.replicas: 2
    # However the servers are started, they are recognised.
    - each: [redis, valkey, keydb]
      of: pods
      spec.replicas: 2
      spec.template.spec.containers: [{name: a, image: own, command: [EACH-server]}, {name: b, image: own, command: [EACH-sentinel]}]
    - each: [redis, valkey, keydb]
      of: small-members
      StatefulSet/cache spec.replicas: 2
      ConfigMap/cache data.'a.sh': exec EACH-server /conf/redis.conf
      ConfigMap/cache data.'b.sh': exec EACH-sentinel /conf/sentinel.conf
      StatefulSet/cache spec.template.spec.containers: [{name: a, image: own, command: [/conf/a.sh]}, {name: b, image: own, command: [/conf/b.sh]}]
    - each: [redis, valkey/valkey:8, eqalpha/keydb, redis/redis-stack, redis/redis-stack-server]
      of: pods
      spec.replicas: 2
      spec.template.spec.containers: [{name: a, image: EACH, args: [--appendonly, 'yes']}, {name: b, image: bitnami/redis-sentinel}]
    - each: [{containerPort: 26379}, {name: sentinel, containerPort: 5000}]
      of: pods
      spec.replicas: 2
      spec.template.spec.containers: [{name: a, image: own, ports: [{containerPort: 6379}]}, {name: b, image: own, ports: [EACH]}]
    - of: pods
      kind: Deployment
      spec.replicas: 2
    - of: apart
      StatefulSet/sentinel spec.replicas: 1
    # Without it, the names do.
    - of: apart
      ConfigMap/files data.'sentinel.conf'[redis-0.redis]: $MASTER
      add: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: sentinel-1}, spec: {template: {spec: {containers: [{name: redis, image: redis}]}}}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.replicas: 1
    - StatefulSet/orders-redis-ha-server spec.replicas: 2
    - StatefulSet/orders-redis-ha-server spec.replicas: null

even-members:
  of: members
  keeps:
    - StatefulSet/cache-server spec.replicas: 5
    - of: apart
      StatefulSet/redis: null
      StatefulSet/sentinel spec.replicas: 4
    - of: pods
      spec.replicas: 4
      spec.template.spec.containers[sentinel]: {name: metrics, image: redis_exporter, ports: [{name: sentinel-metrics, containerPort: 9121}]}
    - of: pods
      spec.replicas: 4
      spec.template.spec.containers[sentinel]: {name: logs, image: own, ports: [{name: http, containerPort: 80}]}
    - of: apart
      StatefulSet/sentinel spec.replicas: 4
      StatefulSet/sentinel metadata.namespace: blog
      StatefulSet/redis metadata.namespace: shop
    - of: pods
      kind: Deployment
      spec.replicas: 4
      spec.template.spec.containers[sentinel]: {name: logs, image: own, ports: [{containerPort: 26379}]}
  breaks:
    - StatefulSet/cache-server spec.replicas: 4
  mutants:
    - StatefulSet/orders-redis-ha-server spec.replicas: 4

members-scaled:
  of:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        replicas: 3
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            initContainers:
              - name: config
                env: [{name: SENTINEL_ID_0, value: a}, {name: SENTINEL_ID_1, value: b}, {name: SENTINEL_ID_2, value: c}]
            containers: [{name: redis, image: "redis:8.2"}]
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: cache}
      spec: {minReplicas: 3, maxReplicas: 3, scaleTargetRef: {kind: StatefulSet, name: cache}}
    - apiVersion: keda.sh/v1alpha1
      kind: ScaledObject
      metadata: {name: cache}
      spec: {scaleTargetRef: {name: cache}}
  keeps:
    - StatefulSet/cache spec.replicas: 0
    - StatefulSet/cache spec.replicas: null
    - HorizontalPodAutoscaler/cache spec.minReplicas: ${MEMBERS}
    - HorizontalPodAutoscaler/cache spec.maxReplicas: 6
      StatefulSet/cache spec.template.spec.initContainers: null
    - StatefulSet/cache spec.template.spec.initContainers[config].env[+]: {name: TZ, value: UTC}
  breaks:
    - HorizontalPodAutoscaler/cache spec.maxReplicas: 6
    - HorizontalPodAutoscaler/cache spec.minReplicas: null
    - HorizontalPodAutoscaler/cache spec.minReplicas: 2
    - ScaledObject/cache spec.scaleTargetRef.kind: StatefulSet
    - StatefulSet/cache spec.replicas: 5
    - each:
        - {triggers: [{type: cron}], minReplicaCount: 3, scaleTargetRef: {kind: StatefulSet, name: cache}}
        - {triggers: [{type: cron}, {type: cpu}], minReplicaCount: 3, scaleTargetRef: {kind: StatefulSet, name: cache}}
      ScaledObject/cache spec: EACH
    - each: [paused-replicas, paused]
      ScaledObject/cache spec.scaleTargetRef.kind: StatefulSet
      ScaledObject/cache metadata.annotations: {autoscaling.keda.sh/EACH: 'true'}
    - ScaledObject/cache spec: {maxReplicaCount: 3, scaleTargetRef: {kind: StatefulSet, name: cache}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.replicas: 7
    - StatefulSet/orders-redis-ha-server spec.replicas: 1

members-may-share-node:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.affinity: null
      StatefulSet/cache-server spec.template.spec.topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: cache}}
    - StatefulSet/cache-server spec.template.spec.affinity.podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.template.spec.affinity: null
  breaks:
    - StatefulSet/cache-server spec.template.spec.affinity: null
    - StatefulSet/cache-server spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector.matchLabels.app: redis
    - StatefulSet/cache-server spec.template.spec.affinity: null
      StatefulSet/cache-server spec.template.spec.topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.affinity: null
      StatefulSet/orders-redis-ha-server spec.template.spec.topologySpreadConstraints: null
    - StatefulSet/orders-redis-ha-server spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector.matchLabels.app: redis
      StatefulSet/orders-redis-ha-server spec.template.spec.topologySpreadConstraints: null

pods-start-in-parallel:
  of: members
  keeps:
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.podManagementPolicy: Parallel
  breaks:
    - StatefulSet/cache-server spec.podManagementPolicy: Parallel
  mutants:
    - ConfigMap/orders-redis-ha-scripts-member data.'offers.sh'[client setname copy:]: null
      about: StatefulSet/orders-redis-ha-server

evicted-first:
  of:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: cache}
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
              resources: {requests: {cpu: 100m, memory: 256Mi}}
            - name: sentinel
              image: redis:8.2
              command: [redis-sentinel, /conf/sentinel.conf]
              ports: [{name: sentinel, containerPort: 26379}]
  keeps:
    - spec.template.spec.containers[redis].resources: null
      spec.template.spec.containers[sentinel].resources: {limits: {memory: 64Mi}}
    - spec.template.spec.containers[redis].resources: null
      spec.template.spec.resources: {requests: {cpu: 100m, memory: 256Mi}}
    - of: [pods, small-service, small-proxies]
      StatefulSet/cache spec.template.spec.containers[redis].resources: {requests: {cpu: 100m, memory: 256Mi}}
      Deployment/proxy spec.template.spec.containers[haproxy].resources: {requests: {cpu: 100m, memory: 256Mi}}
  breaks:
    - spec.template.spec.containers[redis].resources: {}
    - of: [pods, small-service, small-proxies]
      StatefulSet/cache spec.template.spec.containers[redis].resources: {requests: {cpu: 100m, memory: 256Mi}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.initContainers[config-init].resources: {}
      Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].resources: {}

pod-security-level:
  of:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: cache}
    spec:
      replicas: 3
      serviceName: cache
      selector: {matchLabels: {app: cache}}
      template:
        metadata: {labels: {app: cache}}
        spec:
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: redis
              image: redis:8.2
              command: [redis-server, /conf/redis.conf]
              ports: [{name: redis, containerPort: 6379}]
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            - name: sentinel
              image: redis:8.2
              command: [redis-sentinel, /conf/sentinel.conf]
              ports: [{name: sentinel, containerPort: 26379}]
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  keeps:
    - of: small-proxies
      Deployment/proxy spec.template.spec.containers[haproxy].securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      Deployment/proxy spec.template.spec.securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
    - StatefulSet/cache: null
      add:
        - apiVersion: v1
          kind: Pod
          metadata: {name: of-others}
          spec: {hostNetwork: true, containers: [{name: agent, image: agent:1}]}
  breaks:
    - spec.template.spec.containers[sentinel].securityContext: {allowPrivilegeEscalation: true}
    - of: pods
      spec.template.spec.initContainers: [{name: config, image: redis:8.2}]
    - spec.template.spec.securityContext: null
      spec.template.spec.hostNetwork: true
      spec.template.spec.volumes: [{name: data, hostPath: {path: /data}}]
    - of: small-proxies
      Deployment/proxy spec.template.spec.containers[haproxy].securityContext: {privileged: true}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].securityContext.seccompProfile: null
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].securityContext.capabilities.add:
        - NET_ADMIN

clients-must-speak-sentinel:
  of: [members, services, proxies]
  keeps:
    - of: members
    - of: [members, services]
      StatefulSet/cache-server spec.replicas: 1
    - add: [{apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {containers: [{name: shop, env: [{name: REDIS_HOST, value: cache-announce-0}]}]}}]
  breaks:
    - ConfigMap/proxy: null
      Deployment/proxy: null
    - each: [REDIS_HOST, REDIS_ADDR, CACHE_SERVER, REDIS_URL, REDIS_URI, CACHE_ENDPOINT, REDIS_DSN]
      of: apart
      add: [{apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {containers: [{name: shop, env: [{name: EACH, value: redis}]}]}}]
    - each: ['redis://redis', 'redis:6379']
      of: apart
      add: [{apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {containers: [{name: shop, env: [{name: CACHE, value: EACH}]}]}}]
    # These clients get no warning.
    - of: apart
      add:
        - apiVersion: v1
          kind: Pod
          metadata: {name: shop}
          spec:
            containers:
              - {name: a, env: [{name: REDIS_HOST, value: redis}, {name: REDIS_SENTINEL, value: 'true'}]}
              - {name: b, env: [{name: CACHE_DRIVER, value: redis}, {name: A_HOST, value: sentinel}, {name: B_HOST, value: 'redis:26379'}]}
              - {name: c, image: redis_exporter, env: [{name: REDIS_ADDR, value: redis}]}
  mutants:
    - Deployment/orders-redis-ha-haproxy: null
      PodDisruptionBudget/orders-redis-ha-haproxy-pdb: null
      NetworkPolicy/orders-redis-ha-haproxy-network-policy: null
      Service/orders-redis-ha-haproxy: null
      about: StatefulSet/orders-redis-ha-server

members-without-budget:
  of:
    - members
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: cache}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: cache}}}
  keeps:
    - PodDisruptionBudget/cache: null
      StatefulSet/cache-server spec.replicas: 2
  breaks:
    - PodDisruptionBudget/cache: null
    - PodDisruptionBudget/cache spec.selector.matchLabels.app: proxy
  mutants:
    - PodDisruptionBudget/orders-redis-ha-pdb: null
      about: StatefulSet/orders-redis-ha-server
    - PodDisruptionBudget/orders-redis-ha-pdb spec.selector.matchLabels.release: order
      about: StatefulSet/orders-redis-ha-server

budget-allows-losing-quorum:
  of: members
  keeps:
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 1, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {minAvailable: 50%, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      StatefulSet/cache-server spec.replicas: 5
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 2, selector: {matchLabels: {app: cache}}}
  breaks:
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 2, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {minAvailable: 1, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 50%, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      StatefulSet/cache-server spec.replicas: 5
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {minAvailable: 2, selector: {matchLabels: {app: cache}}}
    - StatefulSet/cache-server spec.replicas: 5
      add: [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: cache}, spec: {maxUnavailable: 3, selector: {}}}]
    - StatefulSet/cache-server spec.replicas: 4
      add: [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: cache}, spec: {minAvailable: 50%, selector: {}}}]
  mutants:
    - PodDisruptionBudget/orders-redis-ha-pdb spec.maxUnavailable: 50%
    - PodDisruptionBudget/orders-redis-ha-pdb spec.minAvailable: 1
      PodDisruptionBudget/orders-redis-ha-pdb spec.maxUnavailable: null
    - PodDisruptionBudget/orders-redis-ha-pdb spec.maxUnavailable: 34%

budget-forbids-draining:
  of: members
  keeps:
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 1, selector: {matchLabels: {app: cache}}}
    - of: proxies
      Deployment/proxy spec.replicas: 0
      add: [{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: proxy}, spec: {minAvailable: 1, selector: {}}}]
  breaks:
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 0, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {minAvailable: 3, selector: {matchLabels: {app: cache}}}
    - ConfigMap/cache: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {minAvailable: 100%, selector: {matchLabels: {app: cache}}}
  mutants:
    - PodDisruptionBudget/orders-redis-ha-pdb spec.maxUnavailable: 0
    - PodDisruptionBudget/orders-redis-ha-pdb spec.minAvailable: 100%
      PodDisruptionBudget/orders-redis-ha-pdb spec.maxUnavailable: null
    - PodDisruptionBudget/orders-redis-ha-pdb spec.maxUnavailable: null

budget-counts-others:
  of: [small-members, small-service, small-proxies]
  keeps:
    - ConfigMap/proxy metadata.name: cache-proxy
      Deployment/proxy spec.selector.matchLabels: {app: cache, part: proxy}
      Deployment/proxy spec.template.metadata.labels: {app: cache, part: proxy}
      Deployment/proxy spec.template.spec.volumes[config].configMap.name: cache-proxy
      Deployment/proxy metadata.name: cache-proxy
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec:
            maxUnavailable: 1
            selector: {matchLabels: {app: cache}, matchExpressions: [{key: part, operator: DoesNotExist}]}
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: proxy}
          spec: {maxUnavailable: 1, selector: {matchLabels: {app: cache, part: proxy}}}
    - of: proxies
      Deployment/proxy spec:
        selector: {matchLabels: {tier: web}}
        template:
          metadata: {labels: {tier: web}}
          spec: {containers: [{name: shop, image: shop:1}]}
      Deployment/proxy metadata.name: shop
      ConfigMap/proxy: null
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: blog}
          spec:
            selector: {matchLabels: {tier: web}}
            template:
              metadata: {labels: {tier: web}}
              spec: {containers: [{name: blog, image: blog:1}]}
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: web}
          spec: {minAvailable: 1, selector: {matchLabels: {tier: web}}}
    - of: apart
      add:
        - {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: redis}, spec: {maxUnavailable: 1, selector: {matchLabels: {app: redis}}}}
        - {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: redis-replica}, spec: {template: {metadata: {labels: {app: redis}}, spec: {containers: [{name: redis, image: redis}]}}}}
  breaks:
    - ConfigMap/proxy metadata.name: cache-proxy
      Deployment/proxy spec.selector.matchLabels: {app: cache, part: proxy}
      Deployment/proxy spec.template.metadata.labels: {app: cache, part: proxy}
      Deployment/proxy spec.template.spec.volumes[config].configMap.name: cache-proxy
      Deployment/proxy metadata.name: cache-proxy
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec: {maxUnavailable: 1, selector: {matchLabels: {app: cache}}}
    - Deployment/proxy spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec: {containers: [{name: shop, image: shop:1}]}
      Deployment/proxy metadata.name: shop
      Service/cache-announce-0: null
      ConfigMap/proxy: null
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: all}
          spec: {minAvailable: 2, selector: {}}
  mutants:
    - PodDisruptionBudget/orders-redis-ha-pdb spec.selector.matchLabels: {release: orders}
    - PodDisruptionBudget/orders-redis-ha-haproxy-pdb spec.selector: {}

pod-not-replaced:
  of: apart
  keeps:
    - add: [{apiVersion: v1, kind: Pod, metadata: {name: redis-replica, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: x}]}, spec: {containers: [{name: redis, image: redis}]}}]
  breaks:
    - add: [{apiVersion: v1, kind: Pod, metadata: {name: redis-replica}, spec: {containers: [{name: redis, image: redis}]}}]
  mutants:
    - add: [{apiVersion: v1, kind: Pod, metadata: {name: orders-replica}, spec: {containers: [{name: redis, image: redis}]}}]
