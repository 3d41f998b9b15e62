# The source in the cluster "east", which takes the writes. values.yaml is its standby in "west". See docs/standby.md.

standby:
  enabled: true
  startAs: source
  # The load balancer of the standby's HAProxy. This side copies it after it has taken over.
  host: cache.west.example.com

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
    loadBalancerSourceRanges: [10.2.0.0/16]
