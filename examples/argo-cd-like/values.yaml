# The Redis cache of Argo CD. Its values are below the key redis-ha, as for a subchart; --under redis-ha selects them.
redis-ha:
  # Argo CD can fill the cache again at any time, so nothing has to be on a disk.
  persistentVolume:
    enabled: false

  auth: true
  existingSecret: argocd-redis
  authKey: auth

  sentinel:
    auth: true
    existingSecret: argocd-redis
    authKey: auth

  redis:
    masterGroupName: argocd
    config:
      save: '""'

  haproxy:
    # For idle connections. Connections in use have timeout.tunnel, which is one hour.
    timeout:
      server: 6m
      client: 6m
    # For nodes without IPv6.
    IPv6:
      enabled: false
    labels:
      app.kubernetes.io/name: argocd-redis-ha-haproxy
    metrics:
      enabled: true
    containerSecurityContext:
      readOnlyRootFilesystem: true

  containerSecurityContext:
    readOnlyRootFilesystem: true
