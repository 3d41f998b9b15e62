# The standby in the cluster "west": a live copy of the release that source.yaml installs in "east". See docs/standby.md.

standby:
  enabled: true
  # The load balancer of the source's HAProxy.
  host: cache.east.example.com
  # Raise this number to make this side take over. To switch back, raise it in source.yaml, but never on both sides at once.
  takeOver: 0

# Both sides need the same password for Redis.
passwordSecret: redis-password
authKey: password

# The CA in this Secret must also have signed the certificate of the other side.
tls: {enabled: true, secretName: redis-tls}

haproxy:
  # The other side connects here. Add your cloud's annotation for an internal load balancer.
  service:
    type: LoadBalancer
    # The addresses from which the other cluster connects.
    loadBalancerSourceRanges: [10.1.0.0/16]
