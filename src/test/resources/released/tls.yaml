# The values of each tls.yaml in the folders of the versions: redisha render -n shop -f tls.yaml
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
    secretName: redis-front-tls
    keyName: front.pem
    certMountPath: /etc/haproxy-certs/
