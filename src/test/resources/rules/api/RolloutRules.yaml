bad-rolling-update:
  of: stateful-set
  keeps:
    - spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 1}}}
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: surge}
          spec: {strategy: {rollingUpdate: {maxSurge: 200%, maxUnavailable: 0}}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: default}
          spec: {strategy: {rollingUpdate: {maxSurge: 0}}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: all}
          spec: {strategy: {rollingUpdate: {maxSurge: 0%, maxUnavailable: 100%}}}
  breaks:
    - spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0%}}}
    - metadata.name: other
      spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 150%}}}
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: stuck}
          spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0%}}}
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: quoted}
          spec: {strategy: {rollingUpdate: {maxSurge: '1', maxUnavailable: -1}}}
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: half}
          spec: {strategy: {rollingUpdate: {maxSurge: 12.5%, maxUnavailable: 101%}}}
    - kind: DaemonSet
      spec.updateStrategy: {rollingUpdate: {maxUnavailable: 0}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.strategy.rollingUpdate.maxUnavailable: 0
    - Deployment/orders-redis-ha-haproxy spec.strategy.rollingUpdate.maxSurge: '1'

strategy-mixed-up:
  of: stateful-set
  keeps:
    - spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}}
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: haproxy}
          spec: {strategy: {type: Recreate, rollingUpdate: null}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: other}
          spec: {strategy: {rollingUpdate: {maxSurge: 1}}}
        - apiVersion: apps/v1
          kind: DaemonSet
          metadata: {name: agent}
          spec: {updateStrategy: {type: OnDelete, rollingUpdate: {maxUnavailable: 1}}}
  breaks:
    - spec: {updateStrategy: {type: OnDelete, rollingUpdate: {partition: 0}}}
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: haproxy}
          spec: {strategy: {type: Recreate, rollingUpdate: {}}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.strategy.type: Recreate
    - StatefulSet/orders-redis-ha-server spec.updateStrategy: {type: OnDelete, rollingUpdate: {partition: 0}}

deadline-before-ready:
  of:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: haproxy}
    spec: {progressDeadlineSeconds: 61, minReadySeconds: 60}
  keeps:
    - metadata.name: slow
      spec: {minReadySeconds: 599}
    - metadata.name: plain
      spec: {progressDeadlineSeconds: 1}
  breaks:
    - spec.progressDeadlineSeconds: 60
    - metadata.name: slow
      spec: {minReadySeconds: 900}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.minReadySeconds: 30
      Deployment/orders-redis-ha-haproxy spec.progressDeadlineSeconds: 20

partition-holds-all:
  of: stateful-set
  keeps:
    - spec: {replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}}}
    - metadata.name: numbered
      spec: {replicas: 3, ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 7}}}
    - metadata.name: parked
      spec: {replicas: 0, updateStrategy: {rollingUpdate: {partition: 1}}}
  breaks:
    - spec: {replicas: 3, updateStrategy: {rollingUpdate: {partition: 3}}}
    - metadata.name: numbered
      spec: {replicas: 3, ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 8}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.updateStrategy.rollingUpdate.partition: 3
