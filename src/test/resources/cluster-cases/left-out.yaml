# Each object leaves out fields that the models of Kubernetes call required. The API server of 1.36 accepts all of them.
apiVersion: v1
kind: ReplicationController
metadata: {name: without-selector}
spec:
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "example.org/web:1"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: with-empty-values}
spec:
  securityContext: {sysctls: [{name: net.ipv4.ip_local_reserved_ports}]}
  affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1}]}}
  containers:
    - name: web
      image: example.org/web:1
      lifecycle: {preStop: {sleep: {}}}
      livenessProbe: {httpGet: {port: 80, httpHeaders: [{name: Accept}]}}
  volumes:
    - {name: first-unit, iscsi: {targetPortal: "192.0.2.1:3260", iqn: "iqn.2026-01.org.example:disk"}}
    - {name: without-secret, scaleIO: {gateway: "https://example.org", system: a, volumeName: a}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: first-unit}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  iscsi: {targetPortal: "192.0.2.1:3260", iqn: "iqn.2026-01.org.example:disk"}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: without-secret}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  scaleIO: {gateway: "https://example.org", system: a, volumeName: a}
---
apiVersion: batch/v1
kind: Job
metadata: {name: without-rules}
spec:
  podFailurePolicy: {}
  template: {spec: {restartPolicy: Never, containers: [{name: job, image: "example.org/job:1"}]}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.org}
spec:
  group: example.org
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
    - {name: v1beta1, schema: {openAPIV3Schema: {type: object}}}
---
apiVersion: v1
kind: Event
metadata: {name: about-nothing}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: without-spec}
