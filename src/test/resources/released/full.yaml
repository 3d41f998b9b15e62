replicas: 5
auth: true
existingSecret: passwords
redis: {port: 0, tlsPort: 6380, tlsReplication: true}
sentinel: {port: 0, tlsPort: 26380, tlsReplication: true, auth: true, existingSecret: passwords}
tls: {secretName: certificates}
persistentVolume: {size: 3Gi, storageClass: fast, labels: {team: shop}}
exporter: {enabled: true, sslEnabled: true}
networkPolicy: {enabled: true}
haproxy:
  readOnly: {enabled: true}
  metrics: {enabled: true}
  networkPolicy: {enabled: true}
