# Lies over released/full.yaml.
replicas: 9
sentinel: {quorum: 5}
acl:
  defaultUser: false
  users:
    - {name: shop, existingSecret: passwords, key: shop, rules: "~shop:* +@all -@dangerous"}
backup: {enabled: true, s3: {destination: "s3://backups/redis", existingSecret: bucket}}
join: {host: old-redis}
liveSettings: true
standby: {enabled: true, host: other-redis, tls: true}
ignoreChecks: {standby-join: no release is larger than one with both}
