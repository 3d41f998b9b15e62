bad-label:
  of: stateful-set
  keeps:
    - metadata.labels: {app.kubernetes.io/version: redis-8.2, team: data}
      spec.template:
        metadata: {labels: {app: cache, owner: team_data, empty: ''}}
        spec: {nodeSelector: {disk: ssd}, containers: [{name: redis, image: redis}]}
      spec.volumeClaimTemplates:
        - metadata:
            name: data
            labels: {team.io/name: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}
  breaks:
    - metadata.labels: {app.kubernetes.io/version: redis:8.2, /team: data}
      spec.template.metadata.labels.owner: team data
      spec.template.spec: {nodeSelector: {disk_: ssd}, containers: [{name: redis, image: redis}]}
      spec.volumeClaimTemplates:
        - metadata:
            name: data
            labels: {Team.io/name: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}
  mutants:
    - StatefulSet/orders-redis-ha-server metadata.labels.owner: Team Orders
    - Deployment/orders-redis-ha-haproxy spec.template.metadata.labels.'app.kubernetes.io/version': haproxy:3.3.10

bad-annotation:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache, annotations: {checksum/config: 'any text: at all', Example.COM/Owner: x}}
    data: {redis.conf: 'port 6379'}
  breaks:
    - metadata.annotations: {checksum config: abc, a/b/c: x}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.metadata.annotations.'checksum/config/haproxy': abc

too-large-for-apply:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache, annotations: {note: x}}
    data: {text: x, script: x}
  keeps:
    - grow: {data.text: 261900}
    - metadata.annotations.'argocd.argoproj.io/sync-options': ServerSideApply=true
      grow: {data.text: 262144}
  breaks:
    - grow: {data.text: 262144}
    - data.script: "<<<<<<<<>>>>>>>>&&&&&&&&"
      grow: {data.text: 261900}
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.more: x
      grow: {ConfigMap/orders-redis-ha-configmap data.more: 262144}

null-entry:
  of:
    - apiVersion: v1
      kind: Service
      metadata: {name: cache}
      spec: {ports: [{port: 6379}], selector: {app: cache, role: ''}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {redis.conf: ''}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache, labels: null}
      spec:
        selector: {matchLabels: {app: ''}}
        template:
          metadata: {labels: {app: ''}, annotations: null}
          spec:
            containers:
              - {name: redis, image: redis, env: [{name: EMPTY, value: null}]}
  breaks:
    - Service/cache spec.selector: {app: cache, role: null}
    - ConfigMap/cache data: {redis.conf: }
    - Deployment/cache metadata.labels: {team: null}
      Deployment/cache spec:
        selector: {matchLabels: {app: null}}
        template:
          metadata: {labels: {app: ''}}
          spec: {nodeSelector: {disk: ~}, containers: [{name: redis, image: redis}]}
  mutants:
    - Service/orders-redis-ha spec.selector: {app: null}
    - ConfigMap/orders-redis-ha-configmap data: {sentinel.conf: null}

bad-selector:
  of: stateful-set
  keeps:
    - spec.template.spec.affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchExpressions: [{key: app, operator: In, values: [cache]}]
      add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec:
            maxUnavailable: 1
            selector:
              matchLabels: {app: redis-8}
              matchExpressions: [{key: app, operator: In, values: [cache]}]
        - apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: cache}
          spec:
            podSelector: {}
            ingress:
              - from:
                  - namespaceSelector: {matchExpressions: [{key: team, operator: Exists}]}
        - apiVersion: v1
          kind: Service
          metadata: {name: cache}
          spec: {ports: [{port: 6379}], selector: {app: cache}}
  breaks:
    - add:
        - apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata: {name: cache}
          spec:
            maxUnavailable: 1
            selector: {matchLabels: {app: redis:8}, matchExpressions: [{key: app, operator: In, values: []}]}
    - add:
        - apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata: {name: cache}
          spec:
            podSelector: {}
            ingress:
              - from:
                  - namespaceSelector:
                      matchExpressions: [{key: my team, operator: Exists, values: [data]}]
    - add:
        - apiVersion: v1
          kind: Service
          metadata: {name: cache}
          spec: {ports: [{port: 6379}], selector: {app: -cache}}
    - spec.template.spec.affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchExpressions: [{key: app, operator: In, values: []}]}
    - each: [StatefulSet, Deployment, DaemonSet, ReplicaSet, Job, PersistentVolumeClaim, ServiceMonitor, PodMonitor]
      kind: EACH
      spec.selector: {matchExpressions: [{key: app, operator: NotIn, values: [my cache]}]}
    - spec.selector: {matchExpressions: [{key: app, operator: NotIn}, {key: app, operator: DoesNotExist, values: [cache]}]}
  mutants:
    - NetworkPolicy/orders-redis-ha-haproxy-network-policy spec.ingress[1].from[0].namespaceSelector.matchLabels.uses-redis: orders & carts
    - PodDisruptionBudget/orders-redis-ha-haproxy-pdb spec.selector.matchExpressions: [{key: app, operator: In}]

empty-selector:
  of:
    - stateful-set
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        selector: {matchExpressions: [{key: app, operator: Exists}]}
        template:
          metadata: {labels: {app: cache}}
          spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
  breaks:
    - StatefulSet/cache spec.selector: {}
    - Deployment/cache spec.selector: {matchLabels: {}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.selector: {}

selector-misses-template:
  of: stateful-set
  keeps:
    - spec.template.metadata.labels.tier: db
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector:
              matchExpressions: [{key: app, operator: In, values: [cache]}]
            template:
              metadata: {labels: {app: cache}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
    - kind: Job
      spec.template.metadata.labels: null
  breaks:
    - spec.template.metadata.labels.app: cash
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector:
              matchExpressions: [{key: tier, operator: In, values: [db]}]
            template:
              metadata: {labels: {app: cache}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
    - each: [DaemonSet, ReplicaSet]
      kind: EACH
      spec.template.metadata.labels.app: cash
  mutants:
    - StatefulSet/orders-redis-ha-server spec.selector.matchLabels.app: redis
    - Deployment/orders-redis-ha-haproxy spec.template.metadata.labels.component: null

selectors-overlap:
  of:
    - stateful-set
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        selector: {matchLabels: {app: cache, part: proxy}}
        template:
          metadata: {labels: {app: cache, part: proxy}}
          spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
  breaks:
    - Deployment/cache spec.selector.matchLabels.part: null
      Deployment/cache spec.template.metadata.labels.part: null
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.selector.matchLabels: {release: orders}
      Deployment/orders-redis-ha-haproxy spec.template.metadata.labels.app: redis-ha
      about: StatefulSet/orders-redis-ha-server

annotations-too-large:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache, annotations: {note: x}}
  keeps:
    - grow: {metadata.annotations.note: 262140}
  breaks:
    - grow: {metadata.annotations.note: 262141}
  mutants:
    - ConfigMap/orders-redis-ha-configmap metadata.annotations.'example.com/applied': x
      grow: {ConfigMap/orders-redis-ha-configmap metadata.annotations.'example.com/applied': 262144}
