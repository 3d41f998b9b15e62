bad-object-name:
  kube: 35
  of: stateful-set
  keeps:
    - metadata.name: cache-server
      spec.selector.matchLabels.app: cache-server
      spec.template.metadata.labels.app: cache-server
      add:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: redis-ha.v2}, data: {redis.conf: 'port 6379'}}
        - apiVersion: v1
          kind: Service
          metadata: {name: cache-0}
          spec: {ports: [{port: 6379}], selector: {app: cache}}
        - apiVersion: v1
          kind: Service
          metadata: {name: cache-announce}
          spec: {ports: [{port: 6379}], selector: {app: cache}}
        - {apiVersion: v1, kind: Namespace, metadata: {name: team-cache}}
        - {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: 'cache:reader'}, rules: []}
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          data: {redis.conf: 'port 6379'}
  breaks:
    - add: [{apiVersion: v1, kind: ConfigMap, metadata: {name: Redis_HA}, data: {redis.conf: 'port 6379'}}]
    - add:
        - apiVersion: v1
          kind: Service
          metadata: {name: 0-cache}
          spec: {ports: [{port: 6379}], selector: {app: cache}}
    - add:
        - apiVersion: v1
          kind: Service
          metadata: {name: cache.announce}
          spec: {ports: [{port: 6379}], selector: {app: cache}}
    - add:
        - apiVersion: batch/v1
          kind: CronJob
          metadata: {name: nightly-export-of-all-the-orders-to-the-data-warehouse}
          spec:
            schedule: 0 3 * * *
            jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: 'a:1'}]}}}}
    - metadata.name: cache.server
      spec.selector.matchLabels.app: cache.server
      spec.template.metadata.labels.app: cache.server
    - add: [{apiVersion: v1, kind: Namespace, metadata: {name: team.cache}}]
    - add: [{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: 'cache/reader'}, rules: []}]
    - add:
        - apiVersion: v1
          kind: ConfigMap
          metadata:
            name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
          data: {redis.conf: 'port 6379'}
    - each: [Secret, ServiceAccount, Deployment, DaemonSet, ReplicaSet, Job, Pod, NetworkPolicy, Ingress, PersistentVolume, PersistentVolumeClaim, HorizontalPodAutoscaler, ServiceMonitor, PodMonitor, PrometheusRule]
      kind: EACH
      metadata.name: My_Cache
    - each: [RoleBinding, ClusterRole, ClusterRoleBinding, PodDisruptionBudget]
      kind: EACH
      metadata.name: my/cache
    - add: [{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: My_Cache}}]
  mutants:
    - ConfigMap/orders-redis-ha-configmap metadata.name: Orders_Config
    - kube: 35
      Service/orders-redis-ha-announce-0 metadata.name: 0-announce

object-without-name:
  of: stateful-set
  keeps:
    - add:
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {redis.conf: 'port 6379'}}
        - apiVersion: v1
          kind: Pod
          metadata: {generateName: cache-test-}
          spec: {containers: [{name: ping, image: redis}]}
        - {apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization, resources: [statefulset.yaml]}
  breaks:
    - add: [{apiVersion: v1, kind: ConfigMap, data: {redis.conf: 'port 6379'}}]
    - add:
        - apiVersion: v1
          kind: Service
          metadata: {name: '', labels: {app: cache}}
          spec: {ports: [{port: 6379}]}
  mutants:
    - ServiceAccount/orders-redis-ha-haproxy metadata.name: null

bad-namespace:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache, namespace: team-cache}
    data: {redis.conf: 'port 6379'}
  breaks:
    - metadata.namespace: Team_Cache
  mutants:
    - ConfigMap/orders-redis-ha-configmap metadata.namespace: team/shop

namespace-of-cluster-object:
  of:
    - {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: cache-nodes}, rules: []}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache, namespace: cache}, data: {redis.conf: 'port 6379'}}
  breaks:
    - ClusterRole/cache-nodes metadata.namespace: cache
    - each: [Namespace, ClusterRoleBinding, PersistentVolume, StorageClass, PriorityClass, RuntimeClass, IngressClass, CustomResourceDefinition]
      ConfigMap/cache kind: EACH
  mutants:
    - of: surrounded
      ClusterRole/insight-nodes metadata.namespace: data

same-object-twice:
  of:
    - {apiVersion: v1, kind: Service, metadata: {name: cache}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}}
  keeps:
    - add: [{apiVersion: v1, kind: Service, metadata: {name: cache-ro}}]
    - add: [{apiVersion: v1, kind: Service, metadata: {name: cache, namespace: other}}]
  breaks:
    - add: [{apiVersion: v1, kind: Service, metadata: {name: cache}}]
  mutants:
    - add: [{apiVersion: v1, kind: ServiceAccount, metadata: {name: orders-redis-ha, namespace: shop}}]

statefulset-name-too-long:
  of: stateful-set
  keeps:
    - metadata.name: platform-team-production-cache-redis-ha-server-bluex
      spec.selector.matchLabels.app: platform-team-production-cache-redis-ha-server-bluex
      spec.template.metadata.labels.app: platform-team-production-cache-redis-ha-server-bluex
  breaks:
    - metadata.name: platform-team-production-cache-redis-ha-server-blue-x
      spec.selector.matchLabels.app: platform-team-production-cache-redis-ha-server-blue-x
      spec.template.metadata.labels.app: platform-team-production-cache-redis-ha-server-blue-x
  mutants:
    - StatefulSet/orders-redis-ha-server metadata.name: platform-team-production-orders-service-redis-ha-server

surprising-host-name:
  of: stateful-set
  keeps:
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache-haproxy}
          spec:
            selector: {matchLabels: {app: cache-haproxy}}
            template:
              metadata: {labels: {app: cache-haproxy}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
        - apiVersion: v1
          kind: Pod
          metadata: {name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
          spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
  breaks:
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache.haproxy}
          spec:
            selector: {matchLabels: {app: cache.haproxy}}
            template:
              metadata: {labels: {app: cache.haproxy}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
    - add:
        - apiVersion: v1
          kind: Pod
          metadata: {name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
          spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
  mutants:
    - Deployment/orders-redis-ha-haproxy metadata.name: orders.redis-ha.haproxy

bad-owner:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: cache
      ownerReferences:
        - {apiVersion: apps/v1, kind: StatefulSet, name: cache, uid: 1f0c0a7e, controller: true}
        - {apiVersion: apps/v1, kind: Deployment, name: cache, uid: 2f0c0a7e, controller: false}
  breaks:
    - metadata.ownerReferences[0].name: ''
      metadata.ownerReferences[1].controller: true
  mutants:
    - ConfigMap/orders-redis-ha-configmap metadata.ownerReferences:
        - {apiVersion: apps/v1, kind: StatefulSet, name: orders-redis-ha-server, uid: ''}

bad-finalizer:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache, finalizers: [example.com/keep, keep_me]}
    data: {redis.conf: 'port 6379'}
  breaks:
    - metadata.finalizers[1]: keep me
  mutants:
    - StatefulSet/orders-redis-ha-server metadata.finalizers: [do not delete]
