# The source in the cluster "east", which takes the writes. values.yaml is its standby in "west". See docs/standby.md.

standby:
  enabled: true
  startAs: source
  # The load balancer of the standby's HAProxy. This side copies it after it has taken over.
  host: cache.west.example.com
  tls: true

# Both sides need the same password for Redis.
auth: true
existingSecret: redis-password
authKey: password

redis:
  port: 0
  tlsPort: 6379
  tlsReplication: true
  authClients: "no"

sentinel:
  port: 0
  tlsPort: 26379
  tlsReplication: true
  authClients: "no"
  auth: true
  existingSecret: sentinel-password

# The CA in this Secret must also have signed the certificate of the other side's HAProxy.
tls:
  secretName: redis-tls
  certFile: tls.crt
  keyFile: tls.key
  caCertFile: ca.crt

haproxy:
  # The other side connects here. Add your cloud's annotation for an internal load balancer.
  service:
    type: LoadBalancer
    # The addresses from which the other cluster connects.
    loadBalancerSourceRanges: [10.2.0.0/16]
  tls:
    enabled: true
    # A Secret with one PEM file: certificate first, private key after it.
    secretName: redis-front-tls
    keyName: front.pem
    certMountPath: /etc/haproxy-certs/
