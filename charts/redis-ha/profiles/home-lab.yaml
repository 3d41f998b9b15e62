# summary: Three small members that also run on one or two nodes. Pods on the same node fail together.

# Members may share a node if there are fewer than three.
hardAntiAffinity: false

init:
  resources:
    # Runs before the other containers, so it needs no extra room.
    requests: {cpu: 10m, memory: 16Mi}

exporter:
  resources:
    # Used only if the exporter is enabled.
    requests: {cpu: 10m, memory: 24Mi}

haproxy:
  # One can fail. A third one is of little use on two nodes.
  replicas: 2
  # Proxies may share a node if there is only one.
  hardAntiAffinity: false
  service:
    # Clients use the proxy of their own node. In a cluster with zones, a zone could then depend on one proxy.
    trafficDistribution: ifSupported
  init:
    resources:
      # Runs before HAProxy, so it needs no extra room.
      requests: {cpu: 10m, memory: 16Mi}
x-profiles: {home-lab: true}
