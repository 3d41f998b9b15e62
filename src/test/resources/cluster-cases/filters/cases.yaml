# What Kubernetes 1.36 did with a StatefulSet of one pod in cluster.yaml. Without "refused", the pod got a node.
#   pod: fields of its spec; claim: fields of its claim template; namespace: by default "plain"
#   refused: words of the API server or the scheduler
overhead-small: {pod: {runtimeClassName: light, nodeSelector: {node: any}}}
overhead-large: {pod: {runtimeClassName: heavy, nodeSelector: {node: any}}, refused: Insufficient memory}
overhead-other:
  pod: {runtimeClassName: light, overhead: {memory: 1Mi}}
  refused: "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"
runtime-tolerates: {pod: {runtimeClassName: tolerates}}
runtime-does-not-tolerate: {pod: {runtimeClassName: selects}, refused: 1 node(s) had untolerated taint}
runtime-selects-another: {pod: {runtimeClassName: tolerates, nodeSelector: {node: any}}, refused: didn't match Pod's node affinity/selector}
runtime-conflict:
  pod: {runtimeClassName: tolerates, nodeSelector: {sandbox: "no"}}
  refused: "conflict: runtimeClass.scheduling.nodeSelector[sandbox] = yes; pod.spec.nodeSelector[sandbox] = no"
runtime-missing: {pod: {runtimeClassName: other}, refused: 'pod rejected: RuntimeClass "other" not found'}

priority-exists: {pod: {priorityClassName: high}}
priority-of-the-system: {pod: {priorityClassName: system-cluster-critical}}
priority-missing: {pod: {priorityClassName: other}, refused: no PriorityClass with name other was found}

volumes-below-limit: {pod: {nodeSelector: {node: two-disks}}, claim: {storageClassName: disk}}
volumes-at-limit: {pod: {nodeSelector: {node: one-disk}}, claim: {storageClassName: disk}, refused: exceed max volume count}
volumes-built-in: {pod: {nodeSelector: {node: one-disk}}, claim: {storageClassName: built-in}, refused: exceed max volume count}
volumes-attached-already: {pod: {nodeSelector: {node: one-disk}, volumes: [{name: v, persistentVolumeClaim: {claimName: second}}]}}

storage-free: {pod: {}, claim: {storageClassName: lvm}}
storage-too-large: {pod: {}, claim: {storageClassName: lvm, resources: {requests: {storage: 6Gi}}}, refused: did not have enough free storage}
storage-not-reported: {pod: {nodeSelector: {node: zone-a}}, claim: {storageClassName: lvm}, refused: did not have enough free storage}

default-class-newest: {pod: {nodeSelector: {node: any}}, claim: {}}
default-class-older: {pod: {nodeSelector: {node: zone-a}}, claim: {}, refused: didn't find available persistent volumes to bind}

mode-block: {pod: {}, claim: {storageClassName: raw, volumeMode: Block}}
mode-file-system: {pod: {}, claim: {storageClassName: raw}, refused: didn't find available persistent volumes to bind}

zone-same: {pod: {nodeSelector: {node: zone-a}, volumes: &zonal [{name: v, persistentVolumeClaim: {claimName: zonal}}]}}
zone-none: {pod: {nodeSelector: {node: any}, volumes: *zonal}}
zone-other: {pod: {nodeSelector: {node: zone-b}, volumes: *zonal}, refused: had no available volume zone}

scope-none: {namespace: scoped, pod: {containers: &small [{name: c, image: i, resources: {requests: {cpu: 10m}}}]}}
scope-priority: {namespace: scoped, pod: {containers: *small, priorityClassName: high}, refused: "exceeded quota: no-high"}
scope-default-priority: {namespace: no-usual, pod: {}, refused: "exceeded quota: no-usual"}
scope-best-effort: {namespace: scoped, pod: {}, refused: "exceeded quota: no-best-effort"}
scope-other-namespaces:
  namespace: scoped
  pod:
    containers: *small
    affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: node, namespaces: [plain]}]}}
  refused: "exceeded quota: no-cross"

quota-pod-level: {namespace: amounts, pod: {resources: {requests: {cpu: 1}}}}
quota-pod-level-large: {namespace: amounts, pod: {resources: {requests: {cpu: 3}}}, refused: "requested: requests.cpu=3"}
quota-class: {namespace: amounts, pod: {containers: *small}, claim: {storageClassName: lvm}}
quota-class-large:
  namespace: amounts
  pod: {containers: *small}
  claim: {storageClassName: lvm, resources: {requests: {storage: 3Gi}}}
  refused: "requested: lvm.storageclass.storage.k8s.io/requests.storage=3Gi"
quota-huge-pages: {namespace: amounts, pod: {containers: [{name: c, image: i, resources: {limits: {cpu: 10m, hugepages-2Mi: 2Mi}}}]}}
quota-huge-pages-large:
  namespace: amounts
  pod: {containers: [{name: c, image: i, resources: {limits: {cpu: 10m, hugepages-2Mi: 6Mi}}}]}
  refused: "requested: hugepages-2Mi=6Mi"
