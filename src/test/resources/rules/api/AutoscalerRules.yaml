autoscaler-bounds:
  kube: 36
  of:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: fixed}
    spec: {minReplicas: 3, maxReplicas: 3}
  keeps:
    - metadata.name: default
      spec: {maxReplicas: 1}
    - metadata.name: nothing
      spec: {maxReplicas: 0}
  breaks:
    - metadata.name: upside-down
      spec.minReplicas: 5
    - metadata.name: zero
      spec.minReplicas: 0
    - spec.maxReplicas: 1
  mutants:
    - of: surrounded
      HorizontalPodAutoscaler/insight spec.minReplicas: 5

autoscaler-target:
  of:
    - {apiVersion: apps/v1, kind: Deployment, metadata: {name: haproxy}, spec: {}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: haproxy}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: haproxy}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: elsewhere}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: haproxi}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: foreign}
      spec: {maxReplicas: 5, scaleTargetRef: {apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: haproxy}}
  keeps:
    - Deployment/haproxy metadata: {name: haproxi, namespace: blog}
      HorizontalPodAutoscaler/haproxy metadata.namespace: shop
    - HorizontalPodAutoscaler/foreign spec.scaleTargetRef: {apiVersion: example.org/v1, kind: Deployments, name: other}
  breaks:
    - HorizontalPodAutoscaler/haproxy spec.scaleTargetRef.name: haproxi
      HorizontalPodAutoscaler/haproxy metadata.name: typo
      HorizontalPodAutoscaler/elsewhere spec.scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: gateway}
      HorizontalPodAutoscaler/elsewhere metadata.name: absent
      HorizontalPodAutoscaler/foreign spec.scaleTargetRef: {apiVersion: apps/v1, kind: Deploymnet, name: haproxy}
      HorizontalPodAutoscaler/foreign metadata.name: kind
  mutants:
    - of: surrounded
      HorizontalPodAutoscaler/insight spec.scaleTargetRef.name: insights
    - of: surrounded
      HorizontalPodAutoscaler/insight spec.scaleTargetRef.kind: Deploymnet

bad-autoscaler-metric:
  of:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: haproxy}
    spec:
      metrics:
        - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}
        - {type: Pods, pods: {metric: {name: sessions}, target: {averageValue: 500m}}}
        - {type: Object, object: {target: {value: 10}}}
        - {type: External, external: {target: {averageValue: 10}}}
        - {type: Unheard}
  breaks:
    - spec.metrics:
        - {type: Resource, pods: {metric: {name: sessions}, target: {averageValue: 100}}}
        - {type: Resource, resource: {name: cpu, target: {type: Utilization}}}
        - {type: ContainerResource, containerResource: {name: cpu, container: haproxy, target: {averageUtilization: 0}}}
        - {type: Pods, pods: {target: {averageUtilization: 80}}}
        - {type: Object, object: {target: {value: 10, averageValue: 10}}}
        - {type: External, external: {target: {value: -1}}}
  mutants:
    - of: surrounded
      HorizontalPodAutoscaler/insight spec.metrics[0].type: Pods
    - of: surrounded
      HorizontalPodAutoscaler/insight spec.metrics[0].resource.target.averageUtilization: null

replicas-fought-over:
  of:
    - {apiVersion: apps/v1, kind: Deployment, metadata: {name: haproxy}, spec: {replicas: null}}
    - {apiVersion: apps/v1, kind: Deployment, metadata: {name: other}, spec: {replicas: 3}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: haproxy}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: haproxy}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: elsewhere}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: other}}
  keeps:
    - add:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: other}
          spec:
            replicas: 1
            template: {spec: {initContainers: [{name: config, env: [{name: SENTINEL_ID_0, value: a}]}], containers: [{name: redis, image: redis}]}}
  breaks:
    - Deployment/haproxy spec.replicas: 3
      Deployment/other: null
      HorizontalPodAutoscaler/elsewhere: null
  mutants:
    - of: surrounded
      Deployment/insight spec.replicas: 1

utilization-without-request:
  of:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: haproxy}
      spec:
        template:
          spec:
            containers:
              - {name: haproxy, resources: {requests: {cpu: 100m}}}
              - {name: exporter, resources: {requests: {memory: 64Mi}}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: one}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: haproxy}
        metrics:
          - type: ContainerResource
            containerResource: {name: cpu, container: haproxy, target: {averageUtilization: 80}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: limited}
      spec:
        template:
          spec:
            containers:
              - {name: haproxy, resources: {limits: {cpu: 1}}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: all}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: limited}
        metrics:
          - {type: Resource, resource: {name: cpu, container: '', target: {averageUtilization: 80}}}
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: elsewhere}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: other}
        metrics:
          - {type: Resource, resource: {name: cpu, container: '', target: {averageUtilization: 80}}}
  breaks:
    - HorizontalPodAutoscaler/all spec.scaleTargetRef.name: haproxy
      HorizontalPodAutoscaler/one spec.metrics[0].containerResource.container: exporter
      Deployment/limited: null
      HorizontalPodAutoscaler/elsewhere: null
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.containers[insight].resources.requests.cpu: null
      about: HorizontalPodAutoscaler/insight
