liveness-kills-loading:
  of: members
  keeps:
    - ConfigMap/cache data.'live.sh': |
        #!/bin/sh
        # PONG is not asked for.
        test -n "$(redis-cli ping)"
      StatefulSet/cache-server spec.template.spec.containers[redis].livenessProbe.exec.command[2]: /scripts/live.sh
    - each: [LOADING, MASTERDOWN]
      StatefulSet/cache-server spec.template.spec.containers[redis].livenessProbe.exec.command[2]: redis-cli ping | grep -e PONG -e EACH
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[redis].livenessProbe.exec.command[2]: 'redis-cli ping | grep PONG'
    - StatefulSet/cache-server spec.template.spec.containers[redis].startupProbe: null
      StatefulSet/cache-server spec.template.spec.containers[redis].livenessProbe.exec.command[2]: 'redis-cli ping | grep PONG'
  mutants:
    - ConfigMap/orders-redis-ha-health-configmap data.'redis_liveness.sh'[exec_redis localhost ping]: redis-cli -p 6379 ping | grep PONG
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].livenessProbe.exec.command:
        - sh
        - -c
        - redis-cli ping | grep PONG
      about: StatefulSet/orders-redis-ha-server

startup-budget-too-short:
  of: members
  keeps:
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 17gb
    - StatefulSet/cache-server spec.template.spec.containers[redis].startupProbe:
        {failureThreshold: 4, periodSeconds: 2, exec: {command: [sh, /health/redis_readiness.sh, startup, "2"]}}
    - StatefulSet/cache-server spec.template.spec.containers[redis].startupProbe: {failureThreshold: 2, periodSeconds: 2, exec: {command: [sh, /health/redis_readiness.sh, startup, "2"]}}
  breaks:
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 24gb
      StatefulSet/cache-server spec.template.spec.containers[redis].resources.limits.memory: 32Gi
    - StatefulSet/cache-server spec.template.spec.containers[redis].startupProbe.failureThreshold: 5
    - ConfigMap/cache data.'redis.conf'[maxmemory 500mb]: maxmemory 0
      StatefulSet/cache-server spec.template.spec.containers[redis].startupProbe: null
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].startupProbe.failureThreshold: 10
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].startupProbe: null

sentinel-ready-too-early:
  of:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: cache}
      data:
        redis.conf: |
          port 6379
        sentinel.conf: |
          port 26379
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        replicas: 3
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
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
                readinessProbe: {exec: {command: [sh, -c, 'redis-cli -p 26379 sentinel ckquorum mymaster']}}
            volumes: [{name: config, configMap: {name: cache}}]
  keeps:
    - StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe.exec.command[2]: '/opt/ready.sh'
    - of: small-members
      StatefulSet/cache spec.replicas: 1
    - ConfigMap/cache data.'ready.sh': |
        #!/bin/sh
        . /health/lib.sh
        view=$(ask sentinel master "$GROUP")
      ConfigMap/cache data.'lib.sh': |
        ask() { redis-cli -p 26379 "$@"; }
      StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe.exec.command[2]: '/health/ready.sh'
    - each: [masters, replicas mymaster, slaves mymaster, sentinels mymaster]
      StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe.exec.command[2]: redis-cli -p 26379 SENTINEL EACH
  breaks:
    - StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe.exec.command[2]: 'redis-cli -p 26379 ping'
    - of: small-members
    - StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe: {tcpSocket: {port: 26379}}
    - ConfigMap/cache data.'ready.sh': |
        #!/bin/sh
        # sentinel master would tell more
        redis-cli -p 26379 ping | grep PONG
      StatefulSet/cache spec.template.spec.containers[sentinel].readinessProbe.exec.command[2]: '/health/ready.sh'
  mutants:
    - ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[sentinel known-replica]: null
      about: StatefulSet/orders-redis-ha-server
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].readinessProbe.exec.command:
        - redis-cli
        - -p
        - '26379'
        - ping
      ConfigMap/orders-redis-ha-scripts-guard data.'sentinel_conf.sh'[sentinel known-replica]: null

redis-without-pre-stop:
  of: members
  keeps:
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle: null
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop: {sleep: {seconds: 10}}
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle: null
    - StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command: [sh, -c, sleep 10]
    - StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop: {sleep: {seconds: 10}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].lifecycle: null
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].lifecycle.preStop: {sleep: {seconds: 5}}

sentinel-without-pre-stop:
  of: members
  keeps:
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.template.spec.containers[sentinel].lifecycle: null
    - of: small-members
    - of: apart
      StatefulSet/redis spec.template.spec.containers[redis].lifecycle: {preStop: {exec: {command: [sh, /files/leave.sh]}}}
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].lifecycle: null
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].lifecycle.preStop: null

hand-over-without-pause:
  of: small-members
  keeps:
    - ConfigMap/cache data.'leave.sh': |
        #!/bin/sh
        redis-cli client pause 15000 WRITE
        redis-cli -h "$other" -p 26379 sentinel failover mymaster
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle:
        preStop: {exec: {command: [/bin/sh, /config/leave.sh]}}
    - StatefulSet/cache spec.template.spec.containers[redis].lifecycle:
        preStop: {exec: {command: [sh, -c, 'valkey-cli -p 26379 SENTINEL FAILOVER mymaster COORDINATED']}}
    - StatefulSet/cache spec.replicas: 1
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle:
        preStop: {exec: {command: [sh, -c, 'redis-cli -p 26379 SENTINEL FAILOVER mymaster']}}
    - StatefulSet/cache spec.template.spec.containers[redis].lifecycle:
        preStop: {exec: {command: [sleep, '5']}}
    - ConfigMap/cache data.'guard.sh': |
        #!/bin/sh
        ask_failover() {
            redis-cli -h "$other" -p 26379 sentinel failover mymaster
        }
        stop() {
            redis-cli client pause 15000 write
            ask_failover
            exit 0
        }
        trap stop TERM INT
        sleep 60 & wait $!
      StatefulSet/cache spec.template.spec.containers[+]: {name: guard, image: redis:8.2, command: [sh, /config/guard.sh]}
    # It asks for a failover when something is wrong, not when the pod stops.
    - ConfigMap/cache data.'guard.sh': |
        #!/bin/sh
        stop() {
            rm -f /tmp/guard
            exit 0
        }
        trap stop TERM
        redis-cli -h "$other" -p 26379 sentinel failover mymaster
      StatefulSet/cache spec.template.spec.containers[+]: {name: guard, image: redis:8.2, command: [sh, /config/guard.sh]}
    - ConfigMap/cache data.'guard.sh': |
        #!/bin/sh
        watch() {
            redis-cli -h "$other" -p 26379 sentinel failover mymaster
        }
        stop() {
            exit 0
        }
        trap stop TERM
        watch &
        watcher=$!
      StatefulSet/cache spec.template.spec.containers[+]: {name: guard, image: redis:8.2, command: [sh, /config/guard.sh]}
  breaks:
    - ConfigMap/cache data.'guard.sh': |
        #!/bin/sh
        ask_failover() {
            redis-cli -h "$other" -p 26379 sentinel failover mymaster
        }
        stop() {
            ask_failover
            exit 0
        }
        trap stop TERM INT
        redis-cli client pause 100 write
        sleep 60 & wait $!
      StatefulSet/cache spec.template.spec.containers[+]: {name: guard, image: redis:8.2, command: [sh, /config/guard.sh]}
    - ConfigMap/cache data.'leave.sh': |
        #!/bin/sh
        # client pause would be better
        redis-cli -h "$other" -p 26379 sentinel failover mymaster
      StatefulSet/cache spec.template.spec.containers[redis].lifecycle:
        preStop: {exec: {command: [/bin/sh, /config/leave.sh]}}
    - StatefulSet/cache spec.template.spec.containers[redis].lifecycle:
        preStop: {exec: {command: [sh, -c, 'redis-cli -p 26379 SENTINEL FAILOVER mymaster; sleep 5']}}
  mutants:
    - ConfigMap/orders-redis-ha-scripts-guard data.'act.sh'[localhost client pause "$PAUSE" write]: localhost ping
      ConfigMap/orders-redis-ha-scripts-guard data.'act.sh'[0.005 client pause "$PAUSE" write]: 0.005 ping
      ConfigMap/orders-redis-ha-scripts-member data.'swap_roles.sh'[client pause "$PAUSE" write]: ping
      ConfigMap/orders-redis-ha-scripts-member data.'member.sh'[client pause]: ping
      about: ConfigMap/orders-redis-ha-scripts-member
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command:
        - sh
        - -c
        - redis-cli -h orders-redis-ha-announce-1 -p 26379 sentinel failover orders; sleep 10

pre-stop-needs-bash:
  of: members
  keeps:
    - ConfigMap/cache data.'hand-over.sh'[if [ "$(redis-cli role | head -n 1)" = master ];]: if [[ "$(redis-cli role | head -n 1)" == "master" ]];
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command[0]: /bin/bash
    - ConfigMap/cache data.'hand-over.sh'[#!/bin/sh]: '#!/bin/bash'
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command:
        - /scripts/hand-over.sh
    - ConfigMap/cache data.'hand-over.sh'[#!/bin/sh]: '#!/bin/bash'
      StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8.2-alpine
    - ConfigMap/cache data.'hand-over.sh'[if [ "$(redis-cli role | head -n 1)" = master ];]: if [[ "$(redis-cli role | head -n 1)" == "master" ]];
      StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8.2-alpine
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8.2-alpine
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command: [/scripts/hand-over.sh]
  breaks:
    - ConfigMap/cache data.'hand-over.sh'[if [ "$(redis-cli role | head -n 1)" = master ];]: if [[ "$(redis-cli role | head -n 1)" == "master" ]];
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].lifecycle.preStop.exec.command[2]: '[[ -f /data/x ]] && sleep 20'
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8.2-alpine
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command[0]: bash
    - ConfigMap/cache data.'hand-over.sh'[#!/bin/sh]: '#!/bin/bash'
      StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8.2-alpine
      StatefulSet/cache-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command:
        - /scripts/hand-over.sh
  mutants:
    - ConfigMap/orders-redis-ha-scripts-member data.'trigger-failover-if-master.sh'[until [ -e /data/conf/stopped ]]: 'until [[ -e /data/conf/stopped ]]'
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].image: redis:8.2
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].lifecycle.preStop.exec.command:
        - /bin/sh
        - -c
        - while [[ $(redis-cli role | head -1) == master ]]; do sleep 1; done
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].image: redis:8.2
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command:
        - /bin/bash
        - /readonly-config/trigger-failover-if-master.sh
    - ConfigMap/orders-redis-ha-scripts-member data.'trigger-failover-if-master.sh'[#!/bin/sh]: |-
        #!/usr/bin/env bash
      StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].lifecycle.preStop.exec.command:
        - /readonly-config/trigger-failover-if-master.sh
      about: StatefulSet/orders-redis-ha-server

sentinel-reset-in-hook:
  of: members
  keeps:
    - ConfigMap/cache data.'hand-over.sh'[fi]: |-
        fi
        # Never sentinel reset here.
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].lifecycle:
        postStart: {exec: {command: [/bin/sh, -c, sleep 30; redis-cli -p 26379 sentinel reset mymaster]}}
    - ConfigMap/cache data.'hand-over.sh'[fi]: |-
        fi
        redis-cli -p 26379 SENTINEL RESET mymaster
  mutants:
    - ConfigMap/orders-redis-ha-health-configmap data.'sentinel_prestop.sh'[set -eu]: |-
        set -eu
        sentinel_at localhost sentinel reset '*'
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].lifecycle.postStart.exec.command:
        - sh
        - -c
        - sleep 10; redis-cli -p 26379 SENTINEL RESET orders

grace-too-short:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.terminationGracePeriodSeconds: 25
    - StatefulSet/cache-server spec.replicas: 1
      StatefulSet/cache-server spec.template.spec.terminationGracePeriodSeconds: 5
    - ConfigMap/cache data.'hand-over.sh'[+ 15))]: + $PATIENCE))
  breaks:
    - StatefulSet/cache-server spec.template.spec.terminationGracePeriodSeconds: 20
    - ConfigMap/cache data.'hand-over.sh'[+ 15))]: + 25))
      StatefulSet/cache-server spec.template.spec.terminationGracePeriodSeconds: null
    - ConfigMap/cache data.'redis.conf'[bind * -::*]: |-
        bind * -::*
        shutdown-timeout 60
    - each: [client pause, CLIENT PAUSE]
      ConfigMap/cache data.'hand-over.sh': redis-cli EACH 55000 write
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.terminationGracePeriodSeconds: 15
    - ConfigMap/orders-redis-ha-configmap data.'redis.conf'[port 6379]: |-
        port 6379
        shutdown-timeout 60
      about: StatefulSet/orders-redis-ha-server
