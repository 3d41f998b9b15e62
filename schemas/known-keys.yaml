# Keys that redisha does not have, although values files hold them. A dotted key each, and about it:
#   says:  what became of it, as messages say it behind the name of the key; without this, "unknown key"
#   now:   the key to use instead, if there is one
#   advice: what to do where no other key does the same
# Keys that say the same are reported once.

podSecurityPolicy: &psp
  says: has no effect since chart 4.20, because Kubernetes has no PodSecurityPolicy any more
haproxy.podSecurityPolicy: *psp
haproxy.exporter:
  says: has no effect since chart 3.12
  now: haproxy.metrics
persistentVolume.reclaimPolicy:
  says: has no effect since chart 4.5.7; the StorageClass decides what happens to the volumes
fullNameOverride:
  says: is a typo that chart 4.29 to 4.33 had among its defaults
  now: fullnameOverride
split_brain_detection:
  says: has no effect since chart 4.14.3
  now: splitBrainDetection
# Only the chart's README had this one.
haproxy.hapreadport: {now: haproxy.readOnly}

# The section in the values of a parent chart.
redis_ha: &section {now: redis-ha}
redisHa: *section
redisHA: *section
redisha: *section

# Up to chart 2.x, Redis and Sentinel had pods of their own.
redis_image: &two
  says: is a key of chart 2.x, whose values were different
servers: *two
resources.server: *two
resources.sentinel: *two
replicas.servers: &replicas
  says: is a key of chart 2.x, whose values were different
  now: replicas
replicas.sentinels: *replicas
podAntiAffinity:
  says: is a key of chart 2.x
  now: hardAntiAffinity

# Known from other charts.
replicaCount: {now: replicas}
redis.replicas: {now: replicas}
sentinel.replicas: {now: replicas}
sentinel.enabled:
  says: has no effect, because Sentinel always runs
persistence: {now: persistentVolume}
storageClassName: {now: persistentVolume.storageClass}
persistentVolume.storageClassName: {now: persistentVolume.storageClass}
password: &literal {now: "passwordSecret, which names a Secret with the password; or redisPassword and sentinel.password, with auth and sentinel.auth"}
redis.password: *literal
redis.auth: {now: "passwordSecret at the top level, or there 'auth: true' with 'sentinel.auth: true'"}
usePassword: &auth {now: "passwordSecret, or 'auth: true' with 'sentinel.auth: true', or 'auth: false'"}
persistence.enabled: {now: persistentVolume.enabled}
persistence.size: {now: persistentVolume.size}
persistence.storageClass: {now: persistentVolume.storageClass}
metrics.enabled: &metrics {now: "prometheusOperator.enabled, or exporter.enabled without the operator"}
tls.existingSecret: {now: "tls.secretName, with 'tls.enabled: true'"}
auth.enabled: *auth
auth.password: *literal
auth.existingSecret: {now: passwordSecret}
metrics: *metrics
monitoring: *metrics
prometheus: *metrics
existingSecretPasswordKey: {now: authKey}
auth.existingSecretPasswordKey: {now: authKey}
image.registry: {now: imageRegistry}
resources.requests: &resources {now: "redis.containerMemory, which sizes all containers, and redis.resources for the CPU of Redis"}
resources.limits: *resources
memory: &memory {now: redis.containerMemory}
redis.memory: *memory
redis.memoryLimit: *memory
service: {now: haproxy.service}
haproxy.service.port: {now: haproxy.servicePort}
haproxy.image.registry: {now: haproxy.image.repository}
haproxy.replicaCount: {now: haproxy.replicas}
haproxy.updateStrategy: {now: haproxy.deploymentStrategy}
extraDeploy: &objects {now: extraObjects}
extraManifests: *objects
extraResources: *objects
commonLabels: {now: extraLabels}
pdb: {now: podDisruptionBudget}
serviceMonitor: {now: prometheusOperator.enabled and prometheusOperator.labels}
maxmemory: &maxmemory {now: "redis.containerMemory, of which half is for data, and redis.config.maxmemory-policy"}
redis.maxmemory: *maxmemory
config: {now: redis.config}
sentinel.masterSet: {now: redis.masterGroupName}
sentinel.downAfterMilliseconds: {now: sentinel.config.down-after-milliseconds}
sentinel.failoverTimeout: {now: sentinel.config.failover-timeout}
architecture: &chart {now: "'redisha convert', which translates values of other charts"}
master: *chart
replica: {advice: "For the number of members, write replicas. 'redisha convert' translates the section of another chart."}
commonConfiguration: *chart
command: {now: redis.customCommand}
args: {now: redis.customArgs}
haproxy.port: {now: haproxy.servicePort}
haproxy.config: {now: haproxy.extraConfig}
redis.persistence: {now: persistentVolume}
redis.tls: {now: tls.enabled and tls.secretName at the top level}
networkPolicy.allowFrom: &clients {now: networkPolicy.clients}
networkPolicy.allowExternal: *clients
networkPolicy.from: *clients
networkPolicy.clients[].podSelector: &labels {now: podLabels}
networkPolicy.clients[].labels: *labels
networkPolicy.clients[].matchLabels: *labels
networkPolicy.clients[].namespaceSelector: {now: "namespace, with the name of one namespace"}
existingClaim: &claim
  advice: Each member gets a claim of its own. Remove it, and bring existing data in with restore or 'redisha move'.
persistentVolume.existingClaim: *claim
acl.users[].password: &password
  advice: Put the password into a Secret, and name that in the user's existingSecret.
acl.users[].passwords: *password
backup.s3.access_key: &credentials
  advice: Put AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY into a Secret, and name that in backup.s3.existingSecret.
backup.s3.secret_key: *credentials
backup.s3.bucket: {now: backup.s3.destination}
namespace: &namespace
  advice: Give the namespace with -n. A subchart is always in that of its parent; for another one, install Redis as a release of its own.
namespaceOverride: *namespace
tls.certManager: {now: tls.issuerRef}
