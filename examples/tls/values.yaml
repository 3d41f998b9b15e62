# Every connection is encrypted: client to HAProxy, HAProxy to Redis, replica to master, Sentinel to Sentinel.

tls:
  enabled: true
  # A Secret as cert-manager creates it, with tls.crt, tls.key and ca.crt. Clients check the certificate for the name that they dial,
  # such as secure-redis-ha-haproxy.payments.svc.
  secretName: redis-tls

# Clients need a password but no certificate.
passwordSecret: redis-password
authKey: password
