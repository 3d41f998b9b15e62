# For each reason for which a pod stays Pending, the cases that lead to it. The cluster has the nodes a, b and c.
#   nodes: fields for all nodes, or under a name for one      objects: more objects of the cluster
#   set: the release's values, without volumes unless they say so      pod: the spec of a StatefulSet's pods, in their place
#   first: the first change that was tried, if any is found; '...' stands for any text      step: a part of the step
#   second: the next change, where it matters. FollowedAdviceTest makes every change that is proposed.
CORDONED:
  - {nodes: {c: {spec: {unschedulable: true}}}, first: kubectl uncordon c, step: kubectl uncordon c}
  - nodes: {all: {spec: {unschedulable: true, taints: [{key: db, effect: NoSchedule}]}}}
    first: "kubectl uncordon a b c\n--set 'tolerations[0].key=db,..."
    step: kubectl uncordon a b c
NODE_DOWN:
  - nodes: {c: {spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}}}
    first: repair what 'kubectl describe node c' reports under Conditions
    step: kubectl describe node c
PRIORITY_CLASS:
  - {set: priorityClassName=high, first: --set priorityClassName=null, step: Set priorityClassName}
RUNTIME_CLASS:
  - {set: runtimeClassName=gvisor, first: --set runtimeClassName=null, step: Set runtimeClassName}
RUNTIME_CONFLICT:
  - objects: [{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: kata}, scheduling: {nodeSelector: {pool: kata}}}]
    pod: {runtimeClassName: kata, nodeSelector: {pool: db}}
    step: nodeSelector
QUOTA_NEEDS_AMOUNTS:
  - objects: [&limits {kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: 20Gi}}}]
    first: ...--set init.resources.limits.memory=512Mi ...--set redis.resources.limits.memory=512Mi ...--set redis.maxmemoryPercent=50
    step: init.resources
  - objects: [{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: 4Gi}}}]
    set: redis.config.maxmemory=1gb
    first: "kubectl patch resourcequota q -n default -p '{\"spec\":{\"hard\":{\"limits.memory\":\"7552Mi\"}}}'\n...--set redis.resources.limits.memory=2Gi ..."
    step: init.resources
  # The values come before the quota, which a tenant cannot raise.
  - objects: [&cpus {kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.cpu: "4"}}}]
    first: --set ...--set redis.resources.limits.cpu=250m ...
    second: "kubectl patch resourcequota q ...\n...--set redis.resources.limits.cpu=1 ..."
    step: init.resources
  - objects: [{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: 2Gi}}}]
    first: --set ...--set redis.resources.limits.memory=256Mi ...
    step: init.resources
  # The memory that this key sets stays as it is.
  - objects: [*cpus]
    set: redis.containerMemory=1Gi,redis.config.maxmemory-policy=noeviction,backup.enabled=true,backup.existingClaim=b
    first: --set ...--set redis.resources.limits.cpu=250m --set redis.resources.limits.memory=1Gi ...--set backup.resources.limits.cpu=250m...
    step: backup.resources
  # Only the backups and the test pod have no amounts.
  - objects: [{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {requests.cpu: "2"}}}]
    set: backup.enabled=true,backup.existingClaim=b,init.resources.requests.cpu=10m,haproxy.init.resources.requests.cpu=10m
    first: --set haproxy.tests.resources.requests.cpu=10m --set backup.resources.requests.cpu=20m
    step: in backup.resources.
  # Nobody knows whether the data of a running member fits into a limit.
  - objects:
      - *limits
      - kind: Pod
        metadata: {name: redis-ha-server-0, ownerReferences: [{kind: StatefulSet, name: redis-ha-server, controller: true}]}
        spec: {nodeName: a, containers: [{name: redis}]}
    step: redis.resources
REQUEST_ABOVE_LIMIT:
  - objects: [&small {kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, default: {memory: 256Mi}}]}}]
    set: redis.resources.requests.memory=1Gi
    first: --set redis.resources.requests.memory=1Gi --set redis.resources.limits.memory=2Gi --set redis.maxmemoryPercent=50
    step: redis.resources
  # The member is older than the LimitRange, so the default limit says nothing about its data.
  - objects:
      - *small
      - kind: Pod
        metadata: {name: redis-ha-server-1, ownerReferences: [{kind: StatefulSet, name: redis-ha-server, controller: true}]}
        spec: {nodeName: a, containers: [{name: redis}]}
    set: redis.resources.requests.memory=1Gi
    step: redis.resources
  # The largest limit that is allowed is above the default, but below maxmemory.
  - objects: [{kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {memory: 1Gi}, default: {memory: 256Mi}}]}}]
    set: redis.resources.requests.memory=512Mi,redis.config.maxmemory=2gb
    step: redis.resources
LIMIT_RANGE:
  - objects: [{kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, min: {cpu: 50m}, defaultRequest: {cpu: 50m}}]}}]
    first: ...--set sentinel.resources.requests.cpu=50m --set sentinel.resources.requests.memory=32Mi ...
    step: kubectl edit limitrange -n default
  # The only limit that is allowed has no room for the data.
  - objects: [{kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {memory: 1Gi}, default: {memory: 1Gi}}]}}]
    set: redis.resources.limits.memory=4Gi,redis.config.maxmemory=2gb
    step: kubectl edit limitrange -n default
CLAIM_SIZE:
  - objects: [{kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 5Gi}}]}}]
    set: persistentVolume.enabled=true
    step: persistentVolume.size
QUOTA_EXCEEDED:
  - objects: [{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: "4"}}, status: {used: {pods: "1"}}}]
    first: kubectl patch resourcequota q -n default -p '{"spec":{"hard":{"pods":"8"}}}'
    step: kubectl edit resourcequota -n default
  # Each container gets its limit from the LimitRange.
  - objects: [*cpus, {kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, default: {cpu: "1"}, defaultRequest: {cpu: 10m}}]}}]
    first: --set ...--set redis.resources.limits.cpu=250m ...
    second: kubectl patch resourcequota q ...
    step: lower redis.resources
  # There is room for the members and the proxies, and none for a backup.
  - objects: [{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: "6"}}}]
    set: backup.enabled=true,backup.existingClaim=b
    first: --set haproxy.replicas=2
    second: kubectl patch resourcequota q -n default -p '{"spec":{"hard":{"pods":"7"}}}'
    step: kubectl edit resourcequota -n default
  # Less memory for HAProxy is enough, and so is less for Redis.
  - objects: [{kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: 8Gi}}}]
    set: redis.containerMemory=2Gi
    first: --set haproxy.resources.limits.memory=448Mi
    second: --set redis.containerMemory=1280Mi
    step: kubectl edit resourcequota -n default
POD_SECURITY:
  - objects: [{kind: Namespace, metadata: {name: default, labels: {pod-security.kubernetes.io/enforce: baseline}}}]
    pod: {hostPID: true}
    step: kubectl label --overwrite namespace default
CLAIM_MISSING:
  - {pod: &mounts {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}, step: kubectl get pvc -n default}
CLAIM_UNBOUND:
  - objects: [&fast {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}, provisioner: disk.example.org,
        volumeBindingMode: WaitForFirstConsumer}]
    set: persistentVolume.enabled=true
    first: --set persistentVolume.storageClass=fast
    step: persistentVolume.storageClass
  # The StatefulSet exists, so its volumes can no longer be changed.
  - objects: [*fast, {kind: PersistentVolumeClaim, metadata: {name: data-redis-ha-server-0}, spec: {accessModes: [ReadWriteOnce]}}]
    set: persistentVolume.enabled=true
    first: kubectl annotate --overwrite storageclass fast storageclass.kubernetes.io/is-default-class=true
    step: create that class
NO_VOLUME:
  - objects: [*fast, {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: manual},
        provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}]
    set: persistentVolume.enabled=true,persistentVolume.storageClass=manual
    first: --set persistentVolume.storageClass=fast
    step: Create a PersistentVolume
NO_STORAGE:
  - objects: [*fast, {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.example.org}, spec: {storageCapacity: true}}]
    set: persistentVolume.enabled=true,persistentVolume.storageClass=fast
    first: --set persistentVolume.enabled=false --set persistentVolume.storageClass=null
    step: kubectl get csistoragecapacities
VOLUME_IN_USE:
  - objects: [*fast, {kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: fast, accessModes: [ReadWriteOncePod]}}]
    pod: *mounts
    step: kubectl describe pvc
VOLUME_ATTACHED:
  - objects:
      - &bound {kind: PersistentVolumeClaim, metadata: {name: data}, spec: {volumeName: pv, accessModes: [ReadWriteOnce]}}
      - {kind: PersistentVolume, metadata: {name: pv}}
      - {kind: Pod, metadata: {name: other}, spec: {<<: *mounts, nodeName: a}}
    pod: {<<: *mounts, nodeSelector: {kubernetes.io/hostname: b}}
    step: kubectl describe pvc
VOLUME_MISSING:
  - {objects: [*bound], pod: *mounts, step: Create the PersistentVolume again}
VOLUME_ELSEWHERE:
  - objects:
      - *bound
      - kind: PersistentVolume
        metadata: {name: pv}
        spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: rack, operator: Exists}]}]}}}
    pod: *mounts
    step: kubectl describe pv
  # Members 0 and 1 run, and the node of member 2 was deleted.
  - objects:
      - *fast
      - &pod0 {kind: Pod, metadata: {name: redis-ha-server-0, ownerReferences: &set [{kind: StatefulSet, name: redis-ha-server, controller: true}]}, spec: {nodeName: a}}
      - &pod1 {kind: Pod, metadata: {name: redis-ha-server-1, ownerReferences: *set}, spec: {nodeName: b}}
      - &claim0 {kind: PersistentVolumeClaim, metadata: {name: data-redis-ha-server-0}, spec: {volumeName: pv0, accessModes: [ReadWriteOnce]}}
      - &claim1 {kind: PersistentVolumeClaim, metadata: {name: data-redis-ha-server-1}, spec: {volumeName: pv1, accessModes: [ReadWriteOnce]}}
      - &claim2 {kind: PersistentVolumeClaim, metadata: {name: data-redis-ha-server-2}, spec: {volumeName: pv2, accessModes: [ReadWriteOnce]}}
      - &pv0 {kind: PersistentVolume, metadata: {name: pv0}}
      - &pv1 {kind: PersistentVolume, metadata: {name: pv1}, spec: &onB {nodeAffinity: {required: {nodeSelectorTerms: [
          {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [b]}]}]}}}}
      - {kind: PersistentVolume, metadata: {name: pv2}, spec: {nodeAffinity: {required: {nodeSelectorTerms: [
          {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [gone]}]}]}}}}
    set: &volumes persistentVolume.enabled=true,persistentVolume.storageClass=fast
    first: bring back the node with kubernetes.io/hostname=gone, which has the volume of redis-ha-server-2
    second: give redis-ha-server-2 a new volume, as docs/runbook.md#give-a-member-a-new-volume says
    step: docs/runbook.md#a-pod-is-pending
  # Two members need the same node. Every change that is found gives up the failover, so the step stands before them.
  - objects: [*fast, *pod0, *pod1, *claim0, *claim1, *claim2, *pv0, *pv1, {kind: PersistentVolume, metadata: {name: pv2}, spec: *onB}]
    set: *volumes
    first: --set hardAntiAffinity=false
    step: docs/runbook.md#a-pod-is-pending
VOLUME_ZONE:
  - nodes: {all: {labels: {topology.kubernetes.io/zone: x}}}
    objects: [*bound, {kind: PersistentVolume, metadata: {name: pv, labels: {topology.kubernetes.io/zone: z}}}]
    pod: {<<: *mounts, nodeSelector: {topology.kubernetes.io/zone: x}}
    step: kubectl describe pv
  - nodes: {all: {labels: {topology.kubernetes.io/zone: x}}}
    objects: [*fast, *pod0, *pod1, *claim0, *claim1, *claim2, *pv0, *pv1,
        {kind: PersistentVolume, metadata: {name: pv2, labels: {topology.kubernetes.io/zone: z}}}]
    set: *volumes
    first: add 1 node like a in topology.kubernetes.io/zone=z, where the volume of redis-ha-server-2 is
    second: give redis-ha-server-2 a new volume...
    step: kubectl describe pv
TOO_MANY_PODS:
  - {nodes: {c: {allocatable: {pods: "1"}}}, first: add 1 node like a, step: kubectl describe node c}
TOO_MANY_VOLUMES:
  - nodes: {all: {allocatable: {attachable-volumes-csi-disk.example.org: "0"}}}
    objects: [*fast]
    set: persistentVolume.enabled=true,persistentVolume.storageClass=fast
    step: kubectl get volumeattachments
PORTS:
  - {pod: {containers: [{name: db, ports: [{containerPort: 80, hostPort: 80}]}]}, first: add 1 node like a, step: hostPort}
TAINT:
  - nodes: {all: {spec: {taints: [{key: db, effect: NoSchedule}]}}}
    first: --set 'tolerations[0].key=db,...
    step: Add the taint to haproxy.tolerations
NODE_SELECTOR:
  - {set: nodeSelector.disk=ssd, first: kubectl label node a b c disk=ssd, step: Correct nodeSelector}
  - nodes: {all: {labels: {example.org/disk: hdd}}}
    set: nodeSelector.example\.org/disk=ssd
    first: --set nodeSelector=null
    step: Correct nodeSelector
NODE_NAME:
  - {pod: {nodeName: d}, step: Remove nodeName}
RESOURCES:
  - {set: redis.resources.requests.memory=32Gi, first: --set redis.resources.requests.memory=15Gi, step: redis.resources}
SPREAD_LABEL:
  - set: &spread topologySpreadConstraints.enabled=true,topologySpreadConstraints.whenUnsatisfiable=DoNotSchedule
    first: --set topologySpreadConstraints.whenUnsatisfiable=ScheduleAnyway
    step: kubectl label node a b c KEY=VALUE
SPREAD:
  - nodes:
      all: {labels: {topology.kubernetes.io/zone: x}}
      c: {labels: {topology.kubernetes.io/zone: z}, allocatable: {cpu: 1m}}
    set: *spread
    first: ...
    step: topologySpreadConstraints.whenUnsatisfiable=ScheduleAnyway
POD_AFFINITY:
  - set: additionalAffinities.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=kubernetes.io/hostname
    first: --set additionalAffinities.podAffinity=null
    step: additionalAffinities
ANTI_AFFINITY:
  - {set: replicas=5, first: add 2 nodes like a, step: hardAntiAffinity=false}
ANTI_AFFINITY_OF_OTHERS:
  - objects:
      - kind: Pod
        metadata: {name: other}
        spec:
          nodeName: c
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {}, topologyKey: kubernetes.io/hostname}]}}
    first: add 1 node like a
    step: kubectl describe node c
