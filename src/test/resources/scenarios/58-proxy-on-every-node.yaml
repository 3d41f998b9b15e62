# release=cache namespace=shop
# What keeps the pods of a Deployment apart must not keep those of a DaemonSet off their nodes.
topologySpreadConstraints:
  enabled: true
haproxy:
  enabled: true
  kind: DaemonSet
  tolerations:
    - operator: Exists
  additionalAffinities:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - {key: kubernetes.io/os, operator: In, values: [linux]}
