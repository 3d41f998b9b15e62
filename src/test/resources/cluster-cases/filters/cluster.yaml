# The cluster for the pods of cases.yaml. Each node has a label "node" with its name, by which a case chooses it.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: plain}}
- {apiVersion: v1, kind: Node, metadata: {name: any, labels: {node: any}}, status: &size {allocatable: {cpu: "64", memory: 4Gi, pods: "110", hugepages-2Mi: 1Gi}}}

# RuntimeClass and PriorityClass
- {apiVersion: v1, kind: Node, metadata: {name: sandbox, labels: {node: sandbox, sandbox: "yes"}}, spec: {taints: [{key: sandbox, effect: NoSchedule}]}, status: *size}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: light}, handler: runsc, overhead: {podFixed: {memory: 1Gi}}}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: heavy}, handler: runsc, overhead: {podFixed: {memory: 5Gi}}}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: selects}, handler: runsc, scheduling: {nodeSelector: {sandbox: "yes"}}}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: tolerates}, handler: runsc, scheduling: {nodeSelector: {sandbox: "yes"}, tolerations: [{key: sandbox, operator: Exists}]}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: usual}, value: 0, globalDefault: true}

# Limits of volumes: each of these nodes has one volume attached.
- {apiVersion: v1, kind: Node, metadata: {name: two-disks, labels: {node: two-disks}}, status: *size}
- {apiVersion: v1, kind: Node, metadata: {name: one-disk, labels: {node: one-disk}}, status: *size}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: two-disks}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: a, allocatable: {count: 2}}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: one-disk}, spec: {drivers: [{name: ebs.csi.aws.com, nodeID: b, allocatable: {count: 1}}]}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ebs.csi.aws.com, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: built-in}, provisioner: kubernetes.io/aws-ebs, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: first}, spec: {accessModes: &once [ReadWriteOnce], capacity: &gi {storage: 1Gi}, storageClassName: disk, csi: {driver: ebs.csi.aws.com, volumeHandle: a}, claimRef: {namespace: plain, name: first}}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: second}, spec: {accessModes: *once, capacity: *gi, storageClassName: disk, csi: {driver: ebs.csi.aws.com, volumeHandle: b}, claimRef: {namespace: plain, name: second}}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: first, namespace: plain}, spec: {accessModes: *once, resources: {requests: *gi}, storageClassName: disk, volumeName: first}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: second, namespace: plain}, spec: {accessModes: *once, resources: {requests: *gi}, storageClassName: disk, volumeName: second}}
- {apiVersion: v1, kind: Pod, metadata: {name: first, namespace: plain}, spec: {nodeName: two-disks, containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: first}}]}}
- {apiVersion: v1, kind: Pod, metadata: {name: second, namespace: plain}, spec: {nodeName: one-disk, containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: second}}]}}

# Free storage
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: lvm.example.org}, spec: {storageCapacity: true}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: lvm}, provisioner: lvm.example.org, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: {name: any, namespace: plain}, storageClassName: lvm, nodeTopology: {matchLabels: {node: any}}, capacity: 100Gi, maximumVolumeSize: 5Gi}

# Two default classes, of which the newer one makes volumes for the node "any".
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: default-a, creationTimestamp: "2020-01-01T00:00:00Z", annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
  provisioner: example.org/files
  volumeBindingMode: WaitForFirstConsumer
  allowedTopologies: [{matchLabelExpressions: [{key: node, values: [zone-a]}]}]
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: default-b, creationTimestamp: "2021-01-01T00:00:00Z", annotations: {storageclass.beta.kubernetes.io/is-default-class: "true"}}
  provisioner: example.org/files
  volumeBindingMode: WaitForFirstConsumer
  allowedTopologies: [{matchLabelExpressions: [{key: node, values: [any]}]}]

# Raw devices
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: raw}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: raw-1}, spec: {accessModes: *once, capacity: *gi, storageClassName: raw, volumeMode: Block, csi: {driver: raw.example.org, volumeHandle: a}}}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: raw-2}, spec: {accessModes: *once, capacity: *gi, storageClassName: raw, volumeMode: Block, csi: {driver: raw.example.org, volumeHandle: b}}}

# A volume with the old label of a zone
- {apiVersion: v1, kind: Node, metadata: {name: zone-a, labels: {node: zone-a, topology.kubernetes.io/zone: a}}, status: *size}
- {apiVersion: v1, kind: Node, metadata: {name: zone-b, labels: {node: zone-b, topology.kubernetes.io/zone: b}}, status: *size}
- {apiVersion: v1, kind: PersistentVolume, metadata: {name: zonal, labels: {failure-domain.beta.kubernetes.io/zone: a}}, spec: {accessModes: [ReadWriteMany], capacity: *gi, nfs: {server: files, path: /a}, claimRef: {namespace: plain, name: zonal}}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: zonal, namespace: plain}, spec: {accessModes: [ReadWriteMany], resources: {requests: *gi}, storageClassName: "", volumeName: zonal}}

# Quotas
- {apiVersion: v1, kind: Namespace, metadata: {name: scoped}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: no-high, namespace: scoped}, spec: {hard: {pods: "0"}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: no-best-effort, namespace: scoped}, spec: {hard: {pods: "0"}, scopes: [BestEffort]}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: no-cross, namespace: scoped}, spec: {hard: {pods: "0"}, scopes: [CrossNamespacePodAffinity]}}
- {apiVersion: v1, kind: Namespace, metadata: {name: no-usual}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: no-usual, namespace: no-usual}, spec: {hard: {pods: "0"}, scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [usual]}]}}}
- {apiVersion: v1, kind: Namespace, metadata: {name: amounts}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: amounts, namespace: amounts}, spec: {hard: {requests.cpu: "2", hugepages-2Mi: 4Mi, lvm.storageclass.storage.k8s.io/requests.storage: 2Gi}}}
