change-splits-members:
  of:
    - members
    - apart
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: orders}
      spec:
        replicas: 3
        template:
          spec:
            containers:
              - {name: redis, command: [redis-server]}
              - {name: sentinel, command: [redis-sentinel, /data/sentinel.conf, --sentinel, monitor, orders, orders-0, '6379', '2']}
  keeps:
    - ConfigMap/cache data.'redis.conf'[port 6379]: "port 6379\ntls-port 6380"
      StatefulSet/cache-server spec.template.spec.containers[redis].ports[+]: {name: redis-tls, containerPort: 6380}
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.template.spec.containers[sentinel].ports: [{name: sentinel, containerPort: 26380}]
    - StatefulSet/cache-server spec.template.spec.containers[redis].ports: [{name: redis-tls, containerPort: 6380}, {name: redis, containerPort: 6379}]
    - StatefulSet/cache-server spec.template.spec.containers[redis].env: [{name: AUTH, valueFrom: {secretKeyRef: {name: cache, key: auth}}}]
      StatefulSet/cache-server spec.template.spec.volumes[+]: {name: redisha-passwords, secret: {secretName: cache}}
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[redis].ports: [{name: redis-tls, containerPort: 6379}]
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].ports: [{name: sentinel, containerPort: 26380}]
    - ConfigMap/cache data.'redis.conf'[port 6379]: "port 6379\ntls-port 6380\ntls-replication yes"
    - ConfigMap/cache data.'sentinel.conf'[mymaster]: other
      ConfigMap/cache data.'init.sh'[mymaster]: other
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "port 26379\ntls-port 26380\ntls-replication yes"
    - StatefulSet/cache-server spec.template.spec.containers[redis].env: [{name: AUTH, valueFrom: {secretKeyRef: {name: cache, key: auth}}}]
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].env: [{name: SENTINELAUTH, valueFrom: {secretKeyRef: {name: cache, key: auth}}}]
    # The other releases of the input stay as they are.
    - ConfigMap/files data.'sentinel.conf'[mymaster]: other
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].ports[0].containerPort: 6380
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[AUTH].valueFrom.secretKeyRef.name: other
