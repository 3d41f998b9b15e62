bad-node-affinity:
  of: stateful-set
  keeps:
    - spec.template.spec.affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: disk, operator: In, values: [ssd]}
                  - {key: gpu, operator: DoesNotExist, values: []}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              preference:
                matchExpressions:
                  - {key: cores, operator: Gt, values: ['4']}
                  - {key: cores, operator: Lt, values: ['64']}
  breaks:
    - spec.template.spec.affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: disk, operator: In, values: []}
                  - {key: gpu, operator: DoesNotExist, values: [a]}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              preference:
                matchExpressions:
                  - {key: node cores, operator: Gt, values: ['4', '8']}
                  - {key: cores, operator: Lt, values: [many]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
        - matchExpressions: [{key: node-role.kubernetes.io/data, operator: Exists, values: ['true']}]

empty-node-affinity:
  of:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: cache}
    spec:
      template:
        spec:
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchFields: [{key: metadata.name, operator: In, values: [node-1]}]
              preferredDuringSchedulingIgnoredDuringExecution: []
          containers: [{name: redis}]
  breaks:
    - spec.template.spec.affinity.nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: []}
    - metadata.name: other
      spec.template.spec.affinity.nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: []}]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms: []

bad-toleration:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            tolerations:
              - {operator: Exists}
              - {key: dedicated, operator: Exists, value: ''}
              - {key: dedicated, value: redis-cache}
              - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
              - {key: example.com/sla, operator: Gt, value: '950'}
            containers: [{name: redis}]
  breaks:
    - spec:
        template:
          spec:
            tolerations:
              - {effect: NoSchedule}
              - {key: dedicated, operator: Exists, value: redis}
              - {key: dedicated redis, operator: Exists}
              - {key: dedicated, value: redis cache}
              - {key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 30}
              - {key: example.com/sla, operator: Gt, value: high}
            containers: [{name: redis}]
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.tolerations[0].operator: Exists
    - StatefulSet/orders-redis-ha-server spec.template.spec.tolerations:
        - {key: node.kubernetes.io/not-ready, operator: Exists, tolerationSeconds: 30}

bad-topology-key:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            affinity:
              podAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 1, podAffinityTerm: {topologyKey: topology.kubernetes.io/zone}}
              podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname}]}
            topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack}]
            containers: [{name: redis}]
  breaks:
    - spec:
        template:
          spec:
            affinity:
              podAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 1, podAffinityTerm: {topologyKey: topology.kubernetes.io/}}
              podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: ''}]}
            topologySpreadConstraints: [{maxSkew: 1}]
            containers: [{name: redis}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey: ''

bad-topology-spread:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            topologySpreadConstraints:
              - {topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, minDomains: 3}
              - {topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
              - topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
                matchLabelKeys: [pod-template-hash]
                labelSelector: {}
            containers: [{name: redis}]
  breaks:
    - spec:
        template:
          spec:
            topologySpreadConstraints:
              - {topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}
              - {topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}
              - topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
                minDomains: 3
                matchLabelKeys: [pod-template-hash]
            containers: [{name: redis}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.topologySpreadConstraints[0].whenUnsatisfiable: ScheduleAnyway
      StatefulSet/orders-redis-ha-server spec.template.spec.topologySpreadConstraints[0].minDomains: 3

spread-counts-nothing:
  of:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: cache}
    spec:
      template:
        spec:
          topologySpreadConstraints:
            - topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: redis-ha}}
          containers: [{name: redis}]
  breaks:
    - spec.template.spec.topologySpreadConstraints[0].labelSelector: null
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.topologySpreadConstraints[0].labelSelector: null

spread-misses-own-pods:
  of: stateful-set
  keeps:
    - spec:
        template:
          metadata: {labels: {app: redis-ha}}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis-ha}}}
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis-hb}}}
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: kubernetes.io/hostname
                      labelSelector: {matchLabels: {app: database}}
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: kubernetes.io/hostname
                      namespaces: [other]
                      labelSelector: {matchLabels: {app: redis-hc}}
            topologySpreadConstraints:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchExpressions: [{key: app, operator: In, values: [redis-ha]}]
      add:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: other}
          spec:
            template: {metadata: {labels: {app: redis-hb}}, spec: {}}
    - spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop, tier: web}}}
      add: [{apiVersion: v1, kind: Pod, metadata: {name: shop, labels: {app: shop}}, spec: {}}]
  breaks:
    - spec:
        template:
          metadata: {labels: {app: redis-ha}}
          spec:
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis-ha, release: cache}}}
                preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 100, podAffinityTerm: {topologyKey: topology.kubernetes.io/zone}}
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: topology.kubernetes.io/zone
                      labelSelector: {matchLabels: {app: redis-hs}}
            topologySpreadConstraints:
              - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: haproxy}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.topologySpreadConstraints[0].labelSelector.matchLabels.app: redis
    - StatefulSet/orders-redis-ha-server spec.template.metadata.labels.orders-redis-ha: null
