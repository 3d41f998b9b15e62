# The values of the protected release in ./official-images.
auth: true
existingSecret: logins
redis: {port: 0, tlsPort: 6379, tlsReplication: true, authClients: "no"}
sentinel: {port: 0, tlsPort: 26379, tlsReplication: true, auth: true, existingSecret: logins}
tls: {secretName: tls}
haproxy: {tls: {enabled: true, secretName: tls, keyName: client.pem}}
acl:
  users:
    - {name: shop, rules: "~shop:* +@all -@dangerous", existingSecret: logins, key: shop}
exporter: {enabled: true}
backup: {enabled: true, schedule: "@yearly", existingClaim: backups}
