quorum-not-majority:
  of: members
  keeps:
    - StatefulSet/cache-server spec.replicas: 5
      ConfigMap/cache data.'init.sh'[6379 2"]: 6379 3"
  breaks:
    - ConfigMap/cache data.'init.sh'[6379 2"]: 6379 1"
    - ConfigMap/cache data.'init.sh'[6379 2"]: 6379 3"
    - ConfigMap/cache data.'init.sh'[6379 2"]: 6379 4"
    - ConfigMap/cache data.'init.sh': |
        #!/bin/sh
        GROUP=mymaster
        QUORUM=1
        echo "sentinel monitor $GROUP $master 6379 ${QUORUM}" >/data/conf/sentinel.conf
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: |-
        port 26379
        sentinel monitor mymaster 10.96.0.10 6379 1
    - StatefulSet/cache-server spec.replicas: 5
    - ConfigMap/cache data.'init.sh'[6379 2"]: 6379 0"
    - ConfigMap/cache data.'init.sh'[6379 2"]: 6379 $QUORUM"
      StatefulSet/cache-server spec.template.spec.containers[sentinel].env: [{name: QUORUM, value: '1'}]
    - ConfigMap/cache data.'init.sh'[6379 2"]: 6379 ${QUORUM:-1}"
    - ConfigMap/cache data.'init.sh': "#!/bin/sh\ncat <<END >/data/conf/sentinel.conf\nsentinel monitor mymaster $master 6379 1\nEND\n"
    - of: apart
      StatefulSet/sentinel spec.template.spec.containers[sentinel]: {name: sentinel, image: bitnami/redis-sentinel, env: [{name: REDIS_SENTINEL_QUORUM, value: '1'}]}
  mutants:
    - ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM]: sentinel monitor $GROUP $master 6379 1
    - ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM]: sentinel monitor $GROUP $master 6379 4
    - StatefulSet/orders-redis-ha-server spec.replicas: 5
      about: ConfigMap/orders-redis-ha-scripts-guard
    - ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM]: sentinel monitor ${GROUP} ${master} ${PORT} ${QUORUM}
      ConfigMap/orders-redis-ha-configmap data.'settings.sh'[GROUP=orders]: |-
        GROUP=orders
        QUORUM=1

sentinel-down-after:
  of: members
  keeps:
    - ConfigMap/cache data.'sentinel.conf'[mymaster 5000]: mymaster 3000
  breaks:
    - ConfigMap/cache data.'sentinel.conf'[mymaster 5000]: mymaster 1000
    - ConfigMap/cache data.'sentinel.conf'[mymaster 5000]: mymaster 2500
    - ConfigMap/cache data.'sentinel.conf'[sentinel down-after-milliseconds mymaster 5000]: null
      ConfigMap/cache data.'init.sh': |
        #!/bin/sh
        GROUP=mymaster
        echo "sentinel monitor $GROUP $master 6379 2" >/data/conf/sentinel.conf
        echo "sentinel down-after-milliseconds $GROUP 1000" >>/data/conf/sentinel.conf
    - ConfigMap/cache data.'sentinel.conf'[mymaster 5000]: mymaster 2000
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[down-after-milliseconds orders 5000]: down-after-milliseconds orders 1000
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[down-after-milliseconds orders 5000]: down-after-milliseconds orders 5
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[sentinel down-after-milliseconds orders 5000]: null
      ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[server_config sentinel]: echo "sentinel down-after-milliseconds $GROUP 1000"
      about: ConfigMap/orders-redis-ha-scripts-guard

sentinel-failover-timeout:
  of: members
  keeps:
    - ConfigMap/cache data.'sentinel.conf'[mymaster 5000]: mymaster 30000
      ConfigMap/cache data.'sentinel.conf'[failover-timeout mymaster 30000]: failover-timeout mymaster 90000
    - ConfigMap/cache data.'sentinel.conf'[sentinel failover-timeout mymaster 30000]: null
      ConfigMap/cache data.'init.sh': |
        #!/bin/sh
        GROUP=mymaster
        echo "sentinel monitor $GROUP $master 6379 2" >/data/conf/sentinel.conf
        echo "sentinel failover-timeout $GROUP 30000" >>/data/conf/sentinel.conf
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "sentinel down-after-milliseconds other 20000\nsentinel failover-timeout other 60000"
  breaks:
    - ConfigMap/cache data.'sentinel.conf'[mymaster 30000]: mymaster 10000
    - ConfigMap/cache data.'sentinel.conf'[mymaster 30000]: mymaster 180000
    - ConfigMap/cache data.'sentinel.conf'[sentinel failover-timeout mymaster 30000]: null
    - each: [5000, 90000]
      ConfigMap/cache data.'sentinel.conf'[port 26379]: sentinel down-after-milliseconds other EACH
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[failover-timeout orders 30000]: failover-timeout orders 5000
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[sentinel failover-timeout orders 30000]: null

sentinel-parallel-syncs:
  of: members
  keeps:
    - StatefulSet/cache-server spec.replicas: 2
  breaks:
    - ConfigMap/cache data.'sentinel.conf'[mymaster 1]: mymaster 5
    - ConfigMap/cache data.'sentinel.conf'[mymaster 1]: mymaster 2
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[parallel-syncs orders 1]: parallel-syncs orders 2

sentinel-id-twice:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.initContainers[config].env[+]: {name: SENTINEL_ID_1, value: ID-first-1}
    - add:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: orders, namespace: other}
          spec:
            template:
              spec:
                initContainers: [{name: config, env: [{name: SENTINEL_ID_0, value: ID-second}]}]
                containers: [{name: redis, command: [redis-server]}, {name: sentinel, command: [redis-sentinel]}]
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: sentinel myid $ID
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: sentinel myid 0123456789012345678901234567890123456789
      StatefulSet/cache-server spec.replicas: 1
  breaks:
    - StatefulSet/cache-server spec.template.spec.initContainers[config].env[+]: {name: SENTINEL_ID_1, value: ID-first}
    - add:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: orders, namespace: other}
          spec:
            template:
              spec:
                initContainers: [{name: config, env: [{name: SENTINEL_ID_0, value: ID-first}]}]
                containers: [{name: redis, command: [redis-server]}, {name: sentinel, command: [redis-sentinel]}]
    - StatefulSet/cache-server spec.template.spec.initContainers[config].env[+]: {name: SENTINEL_ID_1, value: ID-first-1}
      add:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: orders, namespace: other}
          spec:
            template:
              spec:
                initContainers: [{name: config, env: [{name: SENTINEL_ID_0, value: ID-first}, {name: SENTINEL_ID_1, value: ID-first-1}]}]
                containers: [{name: redis, command: [redis-server]}, {name: sentinel, command: [redis-sentinel]}]
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: sentinel myid 0123456789012345678901234567890123456789
  mutants:
    - add:
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: orders-redis-ha-server, namespace: shop-staging}
          spec:
            serviceName: orders-redis-ha
            replicas: 3
            selector: {matchLabels: {app: redis-ha, release: orders}}
            template:
              metadata: {labels: {app: redis-ha, release: orders}}
              spec:
                initContainers:
                  - name: config-init
                    image: redis:8.2
                    command: [sh, /readonly-config/init.sh]
                    env: [{name: SENTINEL_ID_0, value: fbebc7249991b782f6c273d024ba73eaa2f11626}]
                containers:
                  - {name: redis, image: 'redis:8.2', command: [redis-server]}
                  - {name: sentinel, image: 'redis:8.2', command: [redis-sentinel]}
    - StatefulSet/orders-redis-ha-server spec.template.spec.initContainers[config-init].env[SENTINEL_ID_1].value: fbebc7249991b782f6c273d024ba73eaa2f11626

sentinel-keeps-old-votes:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.0.8-alpine
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:8.1
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: redis:9.1
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkeyEACH
      each: ["", ":9-alpine", ":9.1", ":9.1.4", ":9.1.10-alpine", ":9.2.0"]
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.1.0
      StatefulSet/cache-server spec.replicas: 1
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.1.0
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.1.3-alpine
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.2.0-rc2
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.1-alpine@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].image: valkey/valkey:9.1.1-alpine

group-name-differs:
  of: [members, services, proxies]
  keeps:
    - ConfigMap/cache data.'sentinel.conf': |
        port 26379
        sentinel down-after-milliseconds orders 5000
        sentinel failover-timeout orders 30000
        sentinel parallel-syncs orders 1
        sentinel auth-pass orders replace-default-auth
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: GROUP=orders
      ConfigMap/cache data.'hand-over.sh'[failover mymaster]: failover orders
      ConfigMap/proxy data.'haproxy.cfg'[get-master-addr-by-name\ mymaster\r\nQUIT\r\n]: get-master-addr-by-name\ orders\r\nQUIT\r\n
    - StatefulSet/cache-server metadata.namespace: cache
      add: [{apiVersion: v1, kind: Pod, metadata: {name: shop, namespace: shop}, spec: {containers: [{name: shop, env: [{name: REDIS_MASTER_NAME, value: other}]}]}}]
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: GROUP=$NAME
  breaks:
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: GROUP=orders
    - ConfigMap/proxy data.'haproxy.cfg'[get-master-addr-by-name\ mymaster]: get-master-addr-by-name\ cache
    - ConfigMap/cache data.'sentinel.conf'[down-after-milliseconds mymaster]: down-after-milliseconds cache
    - ConfigMap/cache data.'hand-over.sh'[failover mymaster]: failover master
    - each: [REDIS_MASTER_NAME, VALKEY_MASTER_SET, SENTINEL_MASTER_GROUP, SPRING_REDIS_SENTINEL_MASTER, REDIS_SENTINEL_SERVICE]
      add: [{apiVersion: v1, kind: Pod, metadata: {name: shop}, spec: {containers: [{name: shop, env: [{name: EACH, value: other}]}]}}]
    - each: [master, replicas, slaves, sentinels, get-master-addr-by-name, reset]
      ConfigMap/cache data.'hand-over.sh'[sentinel failover mymaster]: SENTINEL EACH other
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[sentinel parallel-syncs orders]: sentinel parallel-syncs mymaster
    - ConfigMap/orders-redis-ha-configmap data.'settings.sh'[GROUP=orders]: GROUP=mymaster
    - ConfigMap/orders-redis-ha-configmap data.'haproxy.cfg'[get-master-addr-by-name\ orders]: get-master-addr-by-name\ order
    - ConfigMap/orders-redis-ha-scripts-member data.'sentinels.sh'[sentinel failover "$GROUP"]: sentinel failover mymaster

group-name-shared:
  of:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: orders}
      data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          port 26379
        init.sh: |
          #!/bin/sh
          GROUP=mymaster
          echo "sentinel monitor $GROUP $master 6379 2" >>/conf/sentinel.conf
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: orders}
      spec:
        replicas: 3
        serviceName: orders
        selector: {matchLabels: {app: orders}}
        template:
          metadata: {labels: {app: orders}}
          spec:
            containers:
              - name: redis
                image: redis:8.2
                command: [redis-server, /conf/redis.conf]
                ports: [{name: redis, containerPort: 6379}]
              - name: sentinel
                image: redis:8.2
                command: [redis-sentinel, /conf/sentinel.conf]
                ports: [{name: sentinel, containerPort: 26379}]
            volumes: [{name: config, configMap: {name: orders}}]
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: carts}
      data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          port 26379
        init.sh: |
          #!/bin/sh
          GROUP=$NAME
          echo "sentinel monitor $GROUP $master 6379 2" >>/conf/sentinel.conf
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: carts}
      spec:
        replicas: 3
        serviceName: carts
        selector: {matchLabels: {app: carts}}
        template:
          metadata: {labels: {app: carts}}
          spec:
            containers:
              - name: redis
                image: redis:8.2
                command: [redis-server, /conf/redis.conf]
                ports: [{name: redis, containerPort: 6379}]
              - name: sentinel
                image: redis:8.2
                command: [redis-sentinel, /conf/sentinel.conf]
                ports: [{name: sentinel, containerPort: 26379}]
            volumes: [{name: config, configMap: {name: carts}}]
  keeps:
    - ConfigMap/orders data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          sentinel monitor orders 10.96.0.10 6379 2
          sentinel down-after-milliseconds orders 5000
      ConfigMap/carts data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          sentinel monitor carts 10.96.0.10 6379 2
          sentinel down-after-milliseconds carts 5000
    - ConfigMap/orders data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          sentinel monitor orders 10.96.0.10 6379 2
          sentinel down-after-milliseconds orders 5000
      ConfigMap/carts: null
      StatefulSet/carts: null
  breaks:
    - ConfigMap/orders data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          sentinel monitor mymaster 10.96.0.10 6379 2
          sentinel down-after-milliseconds mymaster 5000
      ConfigMap/carts data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          sentinel monitor mymaster 10.96.0.10 6379 2
          sentinel down-after-milliseconds mymaster 5000
      add:
        - apiVersion: v1
          kind: ConfigMap
          metadata: {name: users}
          data:
            redis.conf: |
              port 6379
            sentinel.conf: |
              sentinel monitor users 10.96.0.10 6379 2
              sentinel down-after-milliseconds users 5000
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: users}
          spec:
            replicas: 3
            serviceName: users
            selector: {matchLabels: {app: users}}
            template:
              metadata: {labels: {app: users}}
              spec:
                containers:
                  - name: redis
                    image: redis:8.2
                    command: [redis-server, /conf/redis.conf]
                    ports: [{name: redis, containerPort: 6379}]
                  - name: sentinel
                    image: redis:8.2
                    command: [redis-sentinel, /conf/sentinel.conf]
                    ports: [{name: sentinel, containerPort: 26379}]
                volumes: [{name: config, configMap: {name: users}}]
        - apiVersion: v1
          kind: ConfigMap
          metadata: {name: mails}
          data:
            redis.conf: |
              port 6379
            sentinel.conf: |
              port 26379
            init.sh: |
              #!/bin/sh
              GROUP=mymaster
              echo "sentinel monitor $GROUP $master 6379 2" >>/conf/sentinel.conf
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: mails}
          spec:
            replicas: 3
            serviceName: mails
            selector: {matchLabels: {app: mails}}
            template:
              metadata: {labels: {app: mails}}
              spec:
                containers:
                  - name: redis
                    image: redis:8.2
                    command: [redis-server, /conf/redis.conf]
                    ports: [{name: redis, containerPort: 6379}]
                  - name: sentinel
                    image: redis:8.2
                    command: [redis-sentinel, /conf/sentinel.conf]
                    ports: [{name: sentinel, containerPort: 26379}]
                volumes: [{name: config, configMap: {name: mails}}]
        - apiVersion: v1
          kind: ConfigMap
          metadata: {name: jobs}
          data:
            redis.conf: |
              port 6379
            sentinel.conf: |
              sentinel parallel-syncs mymaster 1
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: jobs}
          spec:
            replicas: 3
            serviceName: jobs
            selector: {matchLabels: {app: jobs}}
            template:
              metadata: {labels: {app: jobs}}
              spec:
                containers:
                  - name: redis
                    image: redis:8.2
                    command: [redis-server, /conf/redis.conf]
                    ports: [{name: redis, containerPort: 6379}]
                  - name: sentinel
                    image: redis:8.2
                    command: [redis-sentinel, /conf/sentinel.conf]
                    ports: [{name: sentinel, containerPort: 26379}]
                volumes: [{name: config, configMap: {name: jobs}}]
    - ConfigMap/carts data.'init.sh'[GROUP=$NAME]: GROUP=mymaster
      add:
        - apiVersion: v1
          kind: Service
          metadata: {name: orders-announce-0}
          spec:
            publishNotReadyAddresses: true
            selector: {app: orders, statefulset.kubernetes.io/pod-name: orders-0}
            ports: [{name: redis, port: 6379}, {name: sentinel, port: 26379}]
        - apiVersion: v1
          kind: Service
          metadata: {name: carts-announce-0}
          spec:
            publishNotReadyAddresses: true
            selector: {app: carts, statefulset.kubernetes.io/pod-name: carts-0}
            ports: [{name: redis, port: 6379}, {name: sentinel, port: 26379}]
  mutants:
    - add:
        - apiVersion: v1
          kind: ConfigMap
          metadata: {name: carts, namespace: shop}
          data:
            sentinel.conf: |
              port 26379
              sentinel monitor orders 10.96.0.7 6379 2
              sentinel down-after-milliseconds orders 5000
        - apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: carts, namespace: shop}
          spec:
            serviceName: carts
            replicas: 3
            selector: {matchLabels: {app: carts}}
            template:
              metadata: {labels: {app: carts}}
              spec:
                containers:
                  - {name: redis, image: 'redis:8.2', command: [redis-server]}
                  - {name: sentinel, image: 'redis:8.2', command: [redis-sentinel]}
                volumes: [{name: config, configMap: {name: carts}}]

sentinel-id-changes:
  of: apart
  keeps:
    - StatefulSet/sentinel spec.volumeClaimTemplates: null
      StatefulSet/sentinel spec.template.spec.volumes[+]: {name: data, emptyDir: {}}
      ConfigMap/files data.'sentinel.conf'[sentinel resolve-hostnames yes]: sentinel myid $ID
    - StatefulSet/sentinel spec.replicas: 1
      StatefulSet/sentinel spec.volumeClaimTemplates: null
  breaks:
    - StatefulSet/sentinel spec.volumeClaimTemplates: null
      StatefulSet/sentinel spec.template.spec.volumes[+]: {name: data, emptyDir: {}}
    - StatefulSet/sentinel spec.template.spec.initContainers[copy].command: [cp, /files/sentinel.conf, /data/sentinel.conf]
    - StatefulSet/sentinel spec.template.spec.initContainers[copy].command: [sh, -c, cp /files/* /data]
  mutants:
    - add:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: watch, namespace: other}, spec: {replicas: 3, selector: {matchLabels: {app: watch}}, template: {metadata: {labels: {app: watch}}, spec: {containers: [{name: watch, image: redis, command: [sh, -c, 'echo sentinel monitor m 10.0.0.1 6379 2 >/tmp/s.conf; redis-sentinel /tmp/s.conf']}]}}}}

sentinel-cannot-save:
  of: apart
  breaks:
    - StatefulSet/sentinel spec.template.spec.containers[sentinel].command: [redis-sentinel, --port, '26379']
    - StatefulSet/sentinel spec.template.spec.containers[sentinel].command[1]: /files/sentinel.conf
      StatefulSet/sentinel spec.template.spec.containers[sentinel].volumeMounts[+]: {name: files, mountPath: /files}
    - StatefulSet/sentinel spec.template.spec.containers[sentinel].volumeMounts[0].readOnly: true
    - each: [secret, projected, downwardAPI]
      StatefulSet/sentinel spec.volumeClaimTemplates: null
      StatefulSet/sentinel spec.template.spec.volumes[+]: {name: data, EACH: {}}
    - StatefulSet/sentinel spec.template.spec.containers[sentinel]: {name: sentinel, image: bitnami/redis-sentinel, args: [/files/sentinel.conf], volumeMounts: [{name: files, mountPath: /files}]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].command: [redis-sentinel, --port, '26379']
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].args: null
