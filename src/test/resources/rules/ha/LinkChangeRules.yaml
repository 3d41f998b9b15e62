change-splits-members:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[port 6379]: "port 6379\ntls-port 6380"
      StatefulSet/cache-server spec.template.spec.containers[redis].ports[+]: {name: redis-tls, containerPort: 6380}
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[redis].ports: [{name: redis-tls, containerPort: 6379}]
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].ports: [{name: sentinel, containerPort: 26380}]
    - ConfigMap/cache data.'redis.conf'[port 6379]: "port 6379\ntls-port 6380\ntls-replication yes"
    - ConfigMap/cache data.'sentinel.conf'[mymaster]: other
      ConfigMap/cache data.'init.sh'[mymaster]: other
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].ports[0].containerPort: 6380
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[AUTH].valueFrom.secretKeyRef.name: other
