# summary: The Redis of Argo CD, with the values that the argo-cd chart gives its subchart, except its images and its empty haproxy.tolerations. The release has the name and namespace of Argo CD.

persistentVolume:
  # Argo CD can fill its cache again at any time.
  enabled: false

# Argo CD always uses a password.
auth: true
# Argo CD creates this Secret.
existingSecret: argocd-redis

redis:
  # The name that the argo-cd chart uses.
  masterGroupName: argocd
  config:
    # Nothing is on a disk.
    save: '""'
    # Nothing is on a disk.
    appendonly: "no"
    # A cache that is full drops entries, which all have a TTL, and goes on taking writes.
    maxmemory-policy: volatile-lru

haproxy:
  # Argo CD connects to the Service of the proxies.
  enabled: true
  labels:
    # The network policies of Argo CD select the proxies by this label.
    app.kubernetes.io/name: argocd-redis-ha-haproxy
  metrics:
    # As in the argo-cd chart.
    enabled: true
  containerSecurityContext:
    # As in the argo-cd chart.
    readOnlyRootFilesystem: true

containerSecurityContext:
  # As in the argo-cd chart.
  readOnlyRootFilesystem: true
x-profiles: {argo-cd: true}
