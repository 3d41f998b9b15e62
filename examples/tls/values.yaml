# Every connection is encrypted: client to HAProxy, HAProxy to Redis, replica to master, Sentinel to Sentinel.

# Port 0 turns the plain listeners off.
redis:
  port: 0
  tlsPort: 6379
  tlsReplication: true
  # Clients need a password but no certificate.
  authClients: "no"

sentinel:
  port: 0
  tlsPort: 26379
  tlsReplication: true
  authClients: "no"
  auth: true
  existingSecret: sentinel-password

# A Secret as cert-manager creates it. The pods check only that the certificate is from this CA, so it may have any names.
tls:
  secretName: redis-tls
  certFile: tls.crt
  keyFile: tls.key
  caCertFile: ca.crt

auth: true
existingSecret: redis-password
authKey: password

haproxy:
  tls:
    enabled: true
    # A Secret with one PEM file: certificate first, private key after it. Clients check it for the name that they dial,
    # such as secure-redis-ha-haproxy.payments.svc.
    secretName: redis-front-tls
    keyName: front.pem
    certMountPath: /etc/haproxy-certs/
