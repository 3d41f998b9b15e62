directive-refused:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[save 900 1]: save 900 1 300 10
    - ConfigMap/cache data.'redis.conf'[save 900 1]: search-timeout 500
    - ConfigMap/cache data.'redis.conf'[save 900 1]: $SAVE
    - ConfigMap/cache data.'redis.conf'[save 900 1]: mymodule.depth 5
    - ConfigMap/cache data: {replica.conf: port = 5432}
    - each: [maxmemory-clients 10%, port 65535, client-output-buffer-limit "pubsub 32mb 8mb 60"]
      ConfigMap/cache data.'redis.conf'[save 900 1]: EACH
  breaks:
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemroy 700mb
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 700Mi
    - ConfigMap/cache data.'redis.conf'[save 900 1]: stream-idmp-duration 100
    - ConfigMap/cache data.'redis.conf'[save 900 1]: brand-new-directive 1
    - ConfigMap/cache data.'redis.conf'[save 900 1]: |-
        loadmodule /modules/a.so
        maxmemory-depth 5
    - ConfigMap/cache data.'sentinel.conf'[down-after-milliseconds mymaster]: down-after-milliseconds
    - ConfigMap/cache data.'sentinel.conf'[down-after-milliseconds]: down-after-miliseconds
    - each: [appendonly true, maxmemory-policy allkeys-lur, port 65536, 'port 6379 # usual', notify-keyspace-events Q, gopher-enabled yes]
      ConfigMap/cache data.'redis.conf'[save 900 1]: EACH
    - each: [valkey.conf, redis-master.conf]
      ConfigMap/cache data.'EACH': "port 6379\nmaxmemroy 700mb\n"
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[maxmemory 3gb]: maxmemory 3Gi
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[parallel-syncs]: paralel-syncs

min-replicas-off:
  of: members
  breaks:
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 0
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write 1]: null
    - ConfigMap/cache data.'redis.conf'[min-replicas-max-lag 5]: min-replicas-max-lag 0
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 0
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[min-replicas-to-write 1]: null
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].command:
        - redis-server
        - /data/conf/redis.conf
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args: [--min-replicas-to-write, '0']

min-replicas-above-members:
  of: members
  breaks:
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 3
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write]: min-slaves-to-write
      StatefulSet/cache-server spec.replicas: 1
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[min-replicas-to-write 1]: min-slaves-to-write 3

min-replicas-need-all:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 0
      StatefulSet/cache-server spec.replicas: 1
  breaks:
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 2
    - StatefulSet/cache-server spec.replicas: 2
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 2

min-replicas-max-lag:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[min-replicas-to-write 1]: min-replicas-to-write 0
      ConfigMap/cache data.'redis.conf'[min-replicas-max-lag 5]: min-replicas-max-lag 10
    - ConfigMap/cache data.'redis.conf'[min-replicas-max-lag 5]: min-replicas-max-lag 0
  breaks:
    - ConfigMap/cache data.'redis.conf'[min-replicas-max-lag 5]: min-replicas-max-lag 10
    - ConfigMap/cache data.'redis.conf'[min-replicas-max-lag 5]: min-replicas-max-lag 1
    - ConfigMap/cache data.'redis.conf'[min-replicas-max-lag 5]: null
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[min-replicas-max-lag 5]: min-replicas-max-lag 60
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[min-replicas-max-lag 5]: null

maxmemory-unset:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: null
      StatefulSet/cache-server spec.template.spec.containers[redis].resources.limits: {cpu: 1}
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: include /data/memory.conf
  breaks:
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: null
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 0
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[maxmemory 3gb]: null
      about: StatefulSet/orders-redis-ha-server
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[maxmemory 3gb]: maxmemory 0
      about: StatefulSet/orders-redis-ha-server

maxmemory-above-limit:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.containers[redis].resources.limits: {cpu: 1}
    - ConfigMap/cache data.'redis.conf'[save 900 1]: save ""
      StatefulSet/cache-server spec.volumeClaimTemplates: null
      StatefulSet/cache-server spec.template.spec.volumes[+]: {name: data, emptyDir: {medium: Memory}}
  breaks:
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 1gb
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 900mb
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 550mb
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 400mb
      StatefulSet/cache-server spec.template.spec.containers[redis].resources.limits.memory: 600Mi
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 2000000000
    - StatefulSet/cache-server spec.volumeClaimTemplates: null
      StatefulSet/cache-server spec.template.spec.volumes[+]: {name: data, emptyDir: {medium: Memory}}
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: "maxmemory 250mb\nappendonly yes"
      StatefulSet/cache-server spec.volumeClaimTemplates: null
      StatefulSet/cache-server spec.template.spec.volumes[+]: {name: data, emptyDir: {medium: Memory}}
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[maxmemory 3gb]: maxmemory 4gb
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.limits.memory: 3G
      about: ConfigMap/orders-redis-ha-configmap

volume-too-small:
  of: members
  keeps:
    - StatefulSet/cache-server spec.volumeClaimTemplates[0].spec.resources.requests.storage: 500Mi
  breaks:
    - StatefulSet/cache-server spec.volumeClaimTemplates[0].spec.resources.requests.storage: 499Mi
    - StatefulSet/cache-server spec.volumeClaimTemplates: null
      StatefulSet/cache-server spec.template.spec.volumes[+]: {name: data, emptyDir: {sizeLimit: 100Mi}}
    # The innermost mount holds the data.
    - ConfigMap/cache data.'redis.conf'[dir /data]: dir /data/dumps
      StatefulSet/cache-server spec.template.spec.containers[redis].volumeMounts[+]: {name: dumps, mountPath: /data/dumps}
      StatefulSet/cache-server spec.template.spec.volumes[+]: {name: dumps, emptyDir: {sizeLimit: 100Mi}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].spec.resources.requests.storage: 2Gi

replica-never-promoted:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[save 900 1]: replica-priority 50
    - each:
        - "if [ $INDEX = 2 ]; then\n  echo 'replica-priority 0' >>/data/conf/redis.conf\nfi"
        - "case $INDEX in 2)\n  echo 'replica-priority 0' >>/data/conf/redis.conf\nesac"
        - "[ $INDEX = 2 ] && echo 'replica-priority 0' >>/data/conf/redis.conf"
        - "demote() {\n  [ $INDEX = 2 ] || return\n  echo 'replica-priority 0' >>/data/conf/redis.conf\n}\ndemote"
        - "demote() {\n  echo 'replica-priority 0' >>/data/conf/redis.conf\n}\nif [ $INDEX = 2 ]; then demote; fi"
        - "unused() {\n  echo 'replica-priority 0' >>/data/conf/redis.conf\n}"
        - NEVER_MASTER=" 2 "
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: EACH
    - StatefulSet/cache-server spec.replicas: 1
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: NEVER_MASTER=" "
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: grep -q master /data/role || echo 'replica-priority 0' >>/data/conf/redis.conf
  breaks:
    - ConfigMap/cache data.'redis.conf'[save 900 1]: replica-priority 0
    - ConfigMap/cache data.'redis.conf'[save 900 1]: slave-priority 0
    - ConfigMap/cache data.'redis.conf'[save 900 1]: replica-priority 50
      StatefulSet/cache-server spec.template.spec.containers[redis].command:
        - sh
        - -c
        - exec redis-server /data/conf/redis.conf --replica-priority 0
      StatefulSet/cache-server spec.template.spec.containers[redis].args: null
    - each:
        - "if [ -f /data/x ]; then\n  rm /data/x\nfi\necho 'replica-priority 0' >>/data/conf/redis.conf"
        - "demote() {\n  echo 'replica-priority 0' >>/data/conf/redis.conf\n}\ndemote"
        - "on_start() {\n  echo 'replica-priority 0' >>/data/conf/redis.conf\n}\non_$event"
        - "unused() { :; }\necho 'replica-priority 0' >>/data/conf/redis.conf"
        - NEVER_MASTER=" 1 2 "
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: EACH
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: "other() {\n  return\n}\necho 'replica-priority 0' >>/data/conf/redis.conf"
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[appendonly yes]: |-
        appendonly yes
        replica-priority 0
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].command: [sh, -c]
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args:
        - exec redis-server /data/conf/redis.conf --replica-priority 0

redis-bound-to-loopback:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[bind * -::*]: bind 127.0.0.1 10.0.0.1
    - each: [requirepass replace-me, user shop on >replace-me, aclfile /data/users.acl, protected-mode no]
      ConfigMap/cache data.'sentinel.conf'[port 26379]: "protected-mode yes\nEACH"
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "protected-mode yes\nbind 0.0.0.0"
      StatefulSet/cache-server spec.template.spec.containers[sentinel].image: redis:6.2
  breaks:
    - ConfigMap/cache data.'redis.conf'[bind * -::*]: bind 127.0.0.1 -::1
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: |-
        port 26379
        bind localhost
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: "protected-mode yes\nbind 0.0.0.0"
    - ConfigMap/cache data.'sentinel.conf'[port 26379]: protected-mode yes
      StatefulSet/cache-server spec.template.spec.containers[sentinel].image: redis:6.2
    # All that the scripts of a Sentinel's own pod write is for Sentinel.
    - each: ["echo 'bind 127.0.0.1' >>$CONF", "cat <<END >>$CONF\nbind 127.0.0.1\nEND"]
      of: apart
      StatefulSet/sentinel spec.template.spec.initContainers[copy].command: [sh, -c, EACH]
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[port 6379]: |-
        port 6379
        bind 127.0.0.1 ::1
    - ConfigMap/orders-redis-ha-configmap data.'sentinel.conf'[port 26379]: |-
        port 26379
        bind 127.0.0.1

slow-first-copy:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[repl-diskless-sync-delay 0]: |-
        repl-diskless-sync-delay 5
        repl-diskless-sync no
    - ConfigMap/cache data.'redis.conf'[repl-diskless-sync-delay 0]: null
      StatefulSet/cache-server spec.replicas: 1
  breaks:
    - ConfigMap/cache data.'redis.conf'[repl-diskless-sync-delay 0]: repl-diskless-sync-delay 5
    - ConfigMap/cache data.'redis.conf'[repl-diskless-sync-delay 0]: null
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[repl-diskless-sync-delay 0]: repl-diskless-sync-delay 10
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[repl-diskless-sync-delay 0]: null

sentinel-command-disabled:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL ""]: rename-command CONFIG secret
      ConfigMap/cache data.'sentinel.conf'[port 26379]: |-
        port 26379
        sentinel rename-command mymaster CONFIG secret
    - ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL]: rename-command ACL
    - ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL]: rename-command ACL
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: sentinel_at "$host" acl setuser default ">$AUTH"
  breaks:
    - ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL]: rename-command CONFIG
    - ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL ""]: rename-command SLAVEOF secret-slaveof
    - each: [INFO, PING, MULTI, EXEC, PUBLISH, SUBSCRIBE, CLIENT, PSYNC, REPLCONF]
      ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL]: rename-command EACH
    - ConfigMap/cache data.'redis.conf'[rename-command FLUSHALL]: rename-command ACL
      ConfigMap/cache data.'init.sh'[GROUP=mymaster]: redis-cli acl setuser default ">$AUTH"
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[rename-command FLUSHDB ""]: rename-command config ""
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[rename-command FLUSHALL ""]: rename-command CLIENT b8407ac
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].command:
        - redis-server
        - /data/conf/redis.conf
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args: [--rename-command, REPLICAOF, '']

persistence-without-start-guard:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[save 900 1]: save ""
      ConfigMap/cache data.'start.sh': |
        #!/bin/sh
        redis-cli -p 26379 sentinel get-master-addr-by-name mymaster
        exec redis-server /data/conf/redis.conf
      StatefulSet/cache-server spec.template.spec.containers[redis].command: [sh, /scripts/start.sh]
      StatefulSet/cache-server spec.template.spec.containers[redis].args: null
    - ConfigMap/cache data.'redis.conf'[save 900 1]: |-
        save ""
        appendonly yes
    - ConfigMap/cache data.'redis.conf'[save 900 1]: save ""
      StatefulSet/cache-server spec.replicas: 1
    - ConfigMap/cache data.'redis.conf'[save 900 1]: save ""
      StatefulSet/cache-server spec.template.spec.containers[redis].command: [/opt/start.sh]
  breaks:
    - ConfigMap/cache data.'redis.conf'[save 900 1]: save ""
    - StatefulSet/cache-server spec.template.spec.volumes[+]: {name: data, emptyDir: {}}
      StatefulSet/cache-server spec.volumeClaimTemplates: null
    - StatefulSet/cache-server spec.template.spec.containers[redis].volumeMounts[data]: null
      StatefulSet/cache-server spec.template.spec.containers[sentinel]:
        name: sentinel
        image: redis:8.2
        command: [redis-sentinel]
        args: [/data/conf/sentinel.conf]
        ports: [{name: sentinel, containerPort: 26379}]
        lifecycle:
          preStop: {exec: {command: [/bin/sh, -c, sleep 20]}}
        volumeMounts: 
  mutants:
    - of: profile-redis-ha
      StatefulSet/redis-ha-server spec.template.spec.volumes[+]: {name: data, emptyDir: {}}
      StatefulSet/redis-ha-server spec.volumeClaimTemplates: null
      ConfigMap/redis-ha-scripts-member data.'offers.sh'[client setname copy:]: null
      ConfigMap/redis-ha-scripts-member data.'redis_start.sh': exec redis-server /data/conf/redis.conf
    - of: profile-redis-ha
      ConfigMap/redis-ha-configmap data.'redis.conf'[save 900 1]: save ""
      ConfigMap/redis-ha-scripts-member data.'offers.sh'[client setname copy:]: null
      ConfigMap/redis-ha-scripts-member data.'redis_start.sh': exec redis-server /data/conf/redis.conf

replicas-accept-writes:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[port 6379]: replica-read-only yes
    - StatefulSet/cache-server spec.template.spec.containers[redis].args: [/scripts/redis.conf]
      ConfigMap/cache data.'scratch.conf': replica-read-only no
    - ConfigMap/cache data.'start.sh': "unused() {\n  redis-server --replica-read-only no\n}\nexec redis-server /data/conf/redis.conf"
      StatefulSet/cache-server spec.template.spec.containers[redis].command: [sh, /scripts/start.sh]
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: "cat <<END >>/data/conf/sentinel.conf\nreplica-read-only no\nEND"
    - ConfigMap/cache data.'init.sh'[GROUP=mymaster]: echo 'replica-read-only no' >>/data/conf/sentinel.conf
  breaks:
    - ConfigMap/cache data.'redis.conf'[port 6379]: slave-read-only no
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[port 6379]: |-
        port 6379
        replica-read-only no

config-not-read:
  of: apart
  keeps:
    - StatefulSet/redis spec.template.spec.containers[redis].command: [redis-server, /etc/redis.conf]
      StatefulSet/redis spec.template.spec.containers[redis].volumeMounts[+]: {name: files, mountPath: /etc/redis.conf, subPath: redis.conf}
  breaks:
    - StatefulSet/redis spec.template.spec.containers[redis].command: null
      ConfigMap/files data.'redis.sh': null
      StatefulSet/redis spec.template.spec.containers[redis].volumeMounts[+]: {name: files, mountPath: /etc/redis.conf, subPath: redis.conf}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].command: [redis-server]
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].args: null
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].volumeMounts[+]: {name: config, mountPath: /etc/redis.conf, subPath: redis.conf}
