probes-leave-zombies:
  of:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: scripts}
      data:
        start.sh: |
          #!/bin/sh
          cp /scripts/redis.conf /data/redis.conf
          exec redis-server /data/redis.conf
        library.sh: |
          # ask HOST COMMAND...: one command to one server
          ask() {
              timeout 2 redis-cli -h "$@"
          }
          # address HOST
          address() {
              timeout 5 getent hosts "$1"
          }
        watch.sh: |
          #!/bin/sh
          timeout 2 redis-cli role
        ready.sh: |
          #!/bin/sh
          # watch.sh runs in another container
          . /scripts/library.sh
          redis-cli ping | grep -q PONG
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        replicas: 3
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            containers:
              - name: redis
                image: redis:8.2-alpine
                command: [sh, /scripts/start.sh]
                ports: [{containerPort: 6379}]
                readinessProbe: {exec: {command: [sh, /scripts/ready.sh]}}
              - name: sentinel
                image: redis:8.2-alpine
                command: [redis-sentinel, /data/sentinel.conf]
                readinessProbe: {exec: {command: [redis-cli, -p, '26379', ping]}}
            volumes: [{name: scripts, configMap: {name: scripts}}]
  keeps:
    # GNU's timeout leaves nothing behind.
    - StatefulSet/cache spec.template.spec.containers[redis].image: redis:8.2
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command: [timeout, '5', redis-cli, ping]
    - StatefulSet/cache spec.template.spec.containers[redis].command: [tini, --, redis-server, /data/redis.conf]
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command: [timeout, '5', redis-cli, ping]
    - StatefulSet/cache spec.template.spec.containers[redis].command: [sh, -c, 'redis-server /data/redis.conf; echo ended']
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command: [timeout, '5', redis-cli, ping]
    - StatefulSet/cache spec.template.spec.shareProcessNamespace: true
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command: [timeout, '5', redis-cli, ping]
    - StatefulSet/cache spec.template.spec.hostPID: true
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command: [timeout, '5', redis-cli, ping]
  breaks:
    - ConfigMap/scripts data.'ready.sh'[redis-cli ping | grep -q PONG]: '[ "$(ask localhost ping)" = PONG ]'
    - StatefulSet/cache spec.template.spec.containers[redis].image: registry.example/mirror/valkey:8.1-alpine3.22
      StatefulSet/cache spec.template.spec.containers[redis].command: [valkey-server, /data/redis.conf]
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command: [timeout, '5', valkey-cli, ping]
    - StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe.exec.command:
        - sh
        - -c
        - REDISCLI_AUTH=$AUTH timeout -s KILL 5 redis-cli -p 26379 ping
    # The image's entrypoint starts redis-server.
    - StatefulSet/cache spec.template.spec.containers[redis].command: null
      StatefulSet/cache spec.template.spec.containers[redis].args: [/data/redis.conf]
      StatefulSet/cache spec.template.spec.containers[redis].readinessProbe.exec.command:
        - sh
        - -c
        - if timeout 5 redis-cli ping; then exit 0; fi; exit 1
    - StatefulSet/cache spec.template.spec.containers[redis].livenessProbe: {exec: {command: [timeout, '5', redis-cli, ping]}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].livenessProbe.exec.command:
        - timeout
        - '5'
        - redis-cli
        - ping
    - ConfigMap/orders-redis-ha-health-configmap data.'redis_liveness.sh'[exec_redis localhost]: exec timeout 5 redis-cli
