apiVersion: v1
kind: Node
metadata:
  name: one
  labels: {kubernetes.io/hostname: one}
status:
  allocatable: {cpu: "4", memory: 8Gi, pods: "110"}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: LimitRange
metadata: {name: small, namespace: default}
spec:
  limits:
    - {type: Container, default: {cpu: 50m, memory: 256Mi}}
