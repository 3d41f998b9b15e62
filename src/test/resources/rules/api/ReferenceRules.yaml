missing-data-key:
  of:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {redis.conf: '', sentinel.conf: ''}}
    - {apiVersion: v1, kind: Secret, metadata: {name: auth}, stringData: {auth: x}}
    - {apiVersion: v1, kind: Secret, metadata: {name: filled-later}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: redis
                image: redis:8.2-alpine
                env:
                  - {name: AUTH, valueFrom: {secretKeyRef: {name: auth, key: auth}}}
                  - {name: MORE, valueFrom: {secretKeyRef: {name: auth, key: more, optional: true}}}
                  - {name: ELSEWHERE, valueFrom: {secretKeyRef: {name: elsewhere, key: any}}}
            volumes:
              - name: config
                configMap: {name: cache, items: [{key: redis.conf, path: redis.conf}]}
              - name: all
                projected:
                  sources:
                    - configMap: {name: cache, items: [{key: sentinel.conf, path: s.conf}]}
  keeps:
    - Secret/auth type: kubernetes.io/service-account-token
      Secret/auth stringData: null
  breaks:
    - StatefulSet/cache spec.template.spec.containers[redis].env[AUTH].valueFrom.secretKeyRef.key: password
      StatefulSet/cache spec.template.spec.containers[redis].env[+]:
        name: LATER
        valueFrom: {secretKeyRef: {name: filled-later, key: any}}
      StatefulSet/cache spec.template.spec.volumes[config].configMap.items[0].key: redis.cnf
      StatefulSet/cache spec.template.spec.volumes[all].projected.sources[0].configMap.items[0].key: haproxy.cfg
  mutants:
    - of: surrounded
      StatefulSet/cache-redis-ha-server spec.template.spec.containers[redis].env[AUTH].valueFrom.secretKeyRef.key: password
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[config].projected.sources[1].configMap.items:
        - {key: redis.cfg, path: redis.conf}

missing-file:
  of:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {init.sh: '', redis.conf: '', live.sh: ''}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            initContainers:
              - name: init
                image: redis:8.2-alpine
                command: [sh]
                args: [/config/init.sh]
                volumeMounts: [{name: config, mountPath: /config/}]
            containers:
              - name: redis
                image: redis:8.2-alpine
                command:
                  - redis-server
                  - /one.conf
                  - --include=/config/redis.conf
                  - --dir=/config/data/x
                  - /config/data
                  - /config
                livenessProbe: {exec: {command: [sh, -c, '/config/live.sh || cat /config/why']}}
                lifecycle:
                  preStop: {exec: {command: [/bin/sh, /opt/hand-over.sh, /config/..data/init.sh]}}
                volumeMounts:
                  - {name: config, mountPath: /config}
                  - {name: data, mountPath: /config/data}
                  - {name: config, mountPath: /one.conf, subPath: redis.conf}
            volumes: [{name: config, configMap: {name: cache}}, {name: data, emptyDir: {}}]
  keeps:
    - ConfigMap/cache data: null
    - StatefulSet/cache spec.template.spec.initContainers[init].args: [/config/other.sh]
      StatefulSet/cache spec.template.spec.initContainers[init].volumeMounts[config].subPath: scripts
  breaks:
    - StatefulSet/cache spec.template.spec.initContainers[init].args[0]: /config/int.sh
      StatefulSet/cache spec.template.spec.containers[redis].command: [redis-server, --include=/config/redis.cnf]
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe.exec.command[2]: /config/live
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle.preStop.exec.command:
        - /bin/sh
        - /config/hand-over.sh
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args[0]: /readonly-config/start_redis.sh
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].livenessProbe.exec.command[1]: /health/sentinel_alive.sh
    - ConfigMap/orders-redis-ha-configmap data.'trigger-failover-if-master.sh': null
      ConfigMap/orders-redis-ha-scripts-member data.'trigger-failover-if-master.sh': null
      about: StatefulSet/orders-redis-ha-server

missing-sub-path-key:
  of:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache}, data: {redis.conf: 'port 6379'}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: redis
                image: redis:8.2-alpine
                volumeMounts:
                  - {name: config, mountPath: /etc/redis.conf, subPath: redis.conf}
                  - {name: picked, mountPath: /etc/s.conf, subPath: conf/s.conf}
                  - {name: other, mountPath: /etc/o.conf, subPath: anything}
            volumes:
              - {name: config, configMap: {name: cache}}
              - name: picked
                configMap: {name: cache, items: [{key: redis.conf, path: conf/s.conf}]}
              - {name: other, secret: {secretName: elsewhere}}
  breaks:
    - StatefulSet/cache spec.template.spec.containers[redis].volumeMounts[config].subPath: redis.cfg
      StatefulSet/cache spec.template.spec.containers[redis].volumeMounts[picked].subPath: redis.conf
  mutants:
    - of: surrounded
      CronJob/backup spec.jobTemplate.spec.template.spec.containers[backup].volumeMounts[scripts].subPath: back-up.sh
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[split-brain-fix].volumeMounts[config].subPath: redis.cfg

misspelt-reference:
  of:
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-config}, data: {redis.conf: 'port 6379'}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-scripts}, data: {redis.conf: 'port 6379'}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: redis
                image: redis:8.2-alpine
                envFrom: [{secretRef: {name: cache-auth}}]
            volumes:
              - {name: config, configMap: {name: cache-config}}
              - {name: scripts, configMap: {name: cache-scripts}}
              - {name: more, configMap: {name: cache-script, optional: true}}
              - {name: beside, configMap: {name: cache-configs}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: haproxy}
      spec:
        selector: {matchLabels: {app: haproxy}}
        template:
          metadata: {labels: {app: haproxy}}
          spec:
            containers: [{name: haproxy, image: haproxy:3.3}]
            volumes:
              - {name: variant, configMap: {name: cache-b-seed}}
              - {name: numbered, configMap: {name: cache-scripts-2}}
              - {name: other, configMap: {name: cache-cfg}}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-a-seed}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: seed}
      spec:
        containers: [{name: seed, image: redis:8.2-alpine}]
        volumes: [{name: seed, configMap: {name: cache-a-seed}}]
    - {apiVersion: v1, kind: Secret, metadata: {name: cache-tls, namespace: first}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: first, namespace: first}
      spec:
        containers: [{name: probe, image: redis:8.2-alpine}]
        volumes: [{name: tls, secret: {secretName: cache-tls}}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: second, namespace: second}
      spec:
        containers: [{name: probe, image: redis:8.2-alpine}]
        volumes: [{name: tls, secret: {secretName: cache-tls}}]
    - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-cache-0}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: copy}
      spec:
        containers: [{name: copy, image: redis:8.2-alpine}]
        volumes: [{name: data, persistentVolumeClaim: {claimName: data-cache-1}}]
  keeps:
    - add: [{apiVersion: v1, kind: ConfigMap, metadata: {name: cache-auths}}]
    - add: [{apiVersion: v1, kind: Secret, metadata: {name: cache-auths, namespace: blog}}]
      StatefulSet/cache metadata.namespace: shop
  breaks:
    - StatefulSet/cache spec.template.spec.volumes[config].configMap.name: cache-confg
      StatefulSet/cache spec.template.spec.volumes[beside]: null
      Deployment/haproxy spec.template.spec.volumes: [{name: scripts, configMap: {name: cache-script}}]
      Secret/cache-tls metadata.namespace: defualt
      Pod/seed metadata: {name: probe, namespace: default}
      Pod/seed spec:
        containers: [{name: probe, image: redis:8.2-alpine}]
        volumes: [{name: tls, secret: {secretName: cache-tls}}]
      PersistentVolumeClaim/data-cache-0 metadata.name: backup
      Pod/first metadata: {name: backup}
      Pod/first spec:
        containers: [{name: backup, image: redis:8.2-alpine}]
        volumes: [{name: backup, persistentVolumeClaim: {claimName: bakcup}}]
      ConfigMap/cache-a-seed: null
      Pod/second: null
      Pod/copy: null
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.volumes[config-volume].projected.sources[0].configMap.name: orders-redis-ha-confgmap
    - ConfigMap/orders-redis-ha-health-configmap metadata.name: orders-redis-ha-healthy-configmap
      about: StatefulSet/orders-redis-ha-server
    - ConfigMap/orders-redis-ha-health-configmap metadata.namespace: shops
      about: StatefulSet/orders-redis-ha-server
    - of: surrounded
      PersistentVolumeClaim/backup metadata.name: backups
      about: CronJob/backup

missing-service-account:
  of:
    - {apiVersion: v1, kind: ServiceAccount, metadata: {name: cache-redis-ha}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache-redis-ha-server}
      spec: {template: {spec: {serviceAccountName: cache-redis-ha}}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache-redis-ha-haproxy}
      spec: {template: {spec: {serviceAccountName: default}}}
  breaks:
    - StatefulSet/cache-redis-ha-server spec.template.spec.serviceAccountName: cache-redisha2
      Deployment/cache-redis-ha-haproxy spec.template.spec.serviceAccountName: cache-redis-ha-haproxy
      add:
        - {apiVersion: v1, kind: ServiceAccount, metadata: {name: session-1}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: neighbour}
          spec: {template: {spec: {serviceAccountName: session-2}}}
    # A similar name in another namespace is no sign of a typing error.
    - ServiceAccount/cache-redis-ha metadata: {name: cache-redis-hb, namespace: blog}
      StatefulSet/cache-redis-ha-server metadata.namespace: shop
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.serviceAccountName: order-redis-ha
    - ServiceAccount/orders-redis-ha-haproxy: null
      about: Deployment/orders-redis-ha-haproxy
