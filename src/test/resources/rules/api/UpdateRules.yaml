claim-changed:
  of:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: backup}
      spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 10Gi}}}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: seed}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  keeps:
    - PersistentVolumeClaim/backup spec:
        accessModes: [ReadWriteOnce]
        volumeMode: Filesystem
        resources: {requests: {storage: 20G}}
    - PersistentVolumeClaim/seed spec.resources.requests.storage: 1024Mi
    - PersistentVolumeClaim/seed spec.volumeName: disk
  breaks:
    - PersistentVolumeClaim/backup spec:
        accessModes: [ReadWriteMany]
        storageClassName: slow
        resources: {requests: {storage: 9G}}
    - PersistentVolumeClaim/seed spec.storageClassName: fast
    - PersistentVolumeClaim/seed spec.volumeMode: Block
    - each: [selector, dataSource, dataSourceRef]
      PersistentVolumeClaim/seed spec.EACH: {name: other}
  mutants:
    - of: surrounded
      PersistentVolumeClaim/backup spec.resources.requests.storage: 5Gi

cluster-ip-changed:
  of:
    - {apiVersion: v1, kind: Service, metadata: {name: pinned}, spec: {clusterIP: 10.96.0.10}}
    - {apiVersion: v1, kind: Service, metadata: {name: headless, namespace: data}, spec: {clusterIP: None}}
    - {apiVersion: v1, kind: Service, metadata: {name: plain}, spec: {type: ClusterIP}}
    - {apiVersion: v1, kind: Service, metadata: {name: plain-to-pinned}, spec: {type: ClusterIP}}
    - apiVersion: v1
      kind: Service
      metadata: {name: elsewhere}
      spec: {type: ExternalName, externalName: cache.example.com}
  keeps:
    - Service/pinned spec: {type: ClusterIP}
    - Service/plain spec.type: NodePort
    - Service/elsewhere spec: {clusterIP: None}
    - Service/pinned spec.clusterIP: None
      Service/pinned metadata.name: new
  breaks:
    - Service/pinned spec.clusterIP: 10.96.0.11
    - Service/headless spec: {type: ClusterIP}
    - Service/plain spec: {clusterIP: None}
    - Service/plain-to-pinned spec: {clusterIP: 10.96.0.12}
  mutants:
    - Service/orders-redis-ha spec.clusterIP: null
    - Service/orders-redis-ha-haproxy spec.clusterIP: None

fixed-field-changed:
  of:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: import, uid: 1c8ab0f6}
      spec:
        completionMode: NonIndexed
        template:
          metadata: {labels: {controller-uid: 8d1e}}
          spec:
            restartPolicy: Never
            dnsPolicy: ClusterFirst
            containers: [{name: import, image: 'import:1', args: [--all], resources: {limits: {memory: 1Gi}}}]
    - {apiVersion: v1, kind: Pod, metadata: {name: shell}, spec: {containers: [{name: shell, image: 'busybox:1.37'}]}}
    - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: ebs.csi.aws.com}
    - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1}
    - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}
    - {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, handler: kata}
    - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /a}}}
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: hook, annotations: {helm.sh/hook: pre-upgrade}}
      spec: {template: {spec: {containers: [{name: hook, image: 'hook:1'}]}}}
  keeps:
    - Job/import spec:
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 30
            containers: [{name: import, image: 'import:1', args: [--all], env: [], resources: {limits: {memory: 1024Mi}}}]
      Pod/shell spec.containers[0].image: busybox:1.38
      Job/hook spec.template.spec.containers[0].image: hook:2
      StorageClass/fast reclaimPolicy: Delete
    - Pod/shell spec.activeDeadlineSeconds: 60
      Pod/shell spec.tolerations: [{operator: Exists}]
      Pod/shell spec.restartPolicy: Always
      Pod/shell spec.dnsPolicy: ClusterFirst
      Pod/shell spec.schedulerName: default-scheduler
      Pod/shell spec.containers[0].imagePullPolicy: IfNotPresent
      Pod/shell spec.containers[0].terminationMessagePath: /dev/termination-log
      Pod/shell spec.containers[0].terminationMessagePolicy: File
      StorageClass/fast volumeBindingMode: Immediate
      PersistentVolume/disk spec.volumeMode: Filesystem
  breaks:
    - Job/import spec.template.spec.containers[0].image: import:2
      Pod/shell spec.containers[0].command: [sleep, infinity]
      StorageClass/fast reclaimPolicy: Retain
      PersistentVolume/disk spec.hostPath.path: /b
    - Job/import spec.template.spec.containers[0].args: [--some]
    - Job/import spec.template.spec.containers[0].resources.limits.memory: 2Gi
      Job/import metadata.annotations: {team: shop}
    - Job/import spec.template.spec.containers[0].name: other
    - Job/import spec.completionMode: Indexed
      Job/import spec.backoffLimitPerIndex: 1
      Job/import spec.podFailurePolicy: {rules: [{action: Ignore}]}
    - StorageClass/fast provisioner: other.org
      StorageClass/fast parameters: {type: gp3}
      StorageClass/fast volumeBindingMode: WaitForFirstConsumer
    - each: [csi, nfs, local]
      PersistentVolume/disk spec.EACH: {path: /a}
    - PriorityClass/high value: 2
      PriorityClass/high preemptionPolicy: Never
      IngressClass/nginx spec.controller: example.org/other
      RuntimeClass/kata handler: other
  mutants:
    - of: surrounded
      Job/seed spec.template.spec.containers[0].image: redis:8.4-alpine

immutable-data-changed:
  of:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: cache-config, namespace: data}
      immutable: true
      data: {redis.conf: port 6379, sentinel.conf: port 26379}
    - {apiVersion: v1, kind: Secret, metadata: {name: cache-auth}, immutable: true, data: {auth: cmVkaXM=}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-scripts}, data: {init.sh: 'true'}}
  keeps:
    - ConfigMap/cache-config metadata.labels: {app: redis-ha}
      Secret/cache-auth data: null
      Secret/cache-auth stringData: {auth: redis}
      ConfigMap/cache-scripts data.'init.sh': 'false'
  breaks:
    - ConfigMap/cache-config data.'redis.conf': port 6380
    - Secret/cache-auth immutable: null
      Secret/cache-auth data: null
      Secret/cache-auth stringData: {auth: secret}
  mutants:
    - of: surrounded
      ConfigMap/backup data.'backup.sh': redis-cli --rdb /backup/dump.rdb

role-ref-changed:
  of:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: cache, namespace: data}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: cache}
  keeps:
    - roleRef.apiGroup: null
      subjects: [{kind: ServiceAccount, name: cache}]
  breaks:
    - roleRef.name: cache-redis-ha
    - roleRef.kind: ClusterRole
  mutants:
    - of: surrounded
      RoleBinding/cache-redis-ha roleRef.name: cache-redis-ha-haproxy

secret-type-changed:
  of:
    - {apiVersion: v1, kind: Secret, metadata: {name: cache-tls}, type: Opaque}
    - {apiVersion: v1, kind: Secret, metadata: {name: cache-auth}}
  keeps:
    - Secret/cache-tls type: null
    - Secret/cache-auth type: Opaque
    - Secret/cache-tls type: kubernetes.io/ssh-auth
      Secret/cache-tls metadata.name: cache-ssh
  breaks:
    - Secret/cache-tls type: kubernetes.io/tls
  mutants:
    - of: surrounded
      Secret/insight-tls type: Opaque

selector-changed:
  of:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: cache}
    spec:
      selector: {matchLabels: {app: cache}}
      template:
        metadata: {labels: {app: cache}}
        spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
  keeps:
    - spec.template.metadata.labels.part: proxy
    - metadata.name: new
      spec.selector.matchLabels.app: new
      spec.template.metadata.labels.app: new
  breaks:
    - spec.selector.matchLabels.part: proxy
      spec.template.metadata.labels.part: proxy
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.selector.matchLabels.component: null

stateful-set-field-changed:
  of:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache, namespace: data}
      spec:
        serviceName: cache
        replicas: 3
        selector: {matchLabels: {app: redis-ha}}
        volumeClaimTemplates:
          - metadata: {name: data, labels: {app: redis-ha}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: labelled}
      spec:
        volumeClaimTemplates:
          - {metadata: {name: data, labels: {chart: redis-ha-4.39.0}}, spec: {storageClassName: fast}}
          - {metadata: {name: logs}, spec: {storageClassName: fast}}
  kube: 32
  keeps:
    - StatefulSet/cache spec.replicas: 5
      StatefulSet/cache spec.volumeClaimTemplates[0].spec.volumeMode: Filesystem
      StatefulSet/cache spec.podManagementPolicy: OrderedReady
      StatefulSet/cache spec.minReadySeconds: 10
      StatefulSet/cache spec.revisionHistoryLimit: 10
  breaks:
    - StatefulSet/cache spec.serviceName: cache-headless
      StatefulSet/cache spec.replicas: null
      StatefulSet/cache spec.selector.matchLabels.release: cache
      StatefulSet/cache spec.volumeClaimTemplates[0].spec.resources.requests.storage: 20Gi
      StatefulSet/cache spec.podManagementPolicy: Parallel
      StatefulSet/cache spec.revisionHistoryLimit: 3
    - StatefulSet/labelled spec.volumeClaimTemplates[0].metadata.labels.chart: redis-ha-4.40.0
      StatefulSet/labelled spec.volumeClaimTemplates[1].metadata.name: scratch
    - StatefulSet/labelled spec.volumeClaimTemplates[0].spec.storageClassName: slow
    - StatefulSet/labelled spec.volumeClaimTemplates[0].metadata.annotations: {team: shop}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].spec.resources.requests.storage: 40Gi
    - StatefulSet/orders-redis-ha-server spec.serviceName: orders-redis-ha-headless
    - StatefulSet/orders-redis-ha-server spec.podManagementPolicy: OrderedReady
