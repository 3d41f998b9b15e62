handler-count:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                livenessProbe: {initialDelaySeconds: 30, tcpSocket: {port: 6379}}
                readinessProbe: {exec: {command: [redis-cli, ping]}, tcpSocket: null}
                startupProbe: null
                lifecycle: {preStop: {sleep: {seconds: 5}}}
    - spec.template.spec.containers[redis].livenessProbe: {grpc: {port: 9000}}
      spec.template.spec.containers[redis].lifecycle: {postStart: {httpGet: {port: 80}}, preStop: {tcpSocket: {port: 80}}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                livenessProbe: {initialDelaySeconds: 30}
                readinessProbe: {exec: {command: [redis-cli, ping]}, tcpSocket: {port: 6379}}
                lifecycle: {preStop: {}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].livenessProbe.tcpSocket.port: redis
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].readinessProbe.httpGet: null

empty-command:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                livenessProbe: {exec: {command: [redis-cli, ping]}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, livenessProbe: {exec: {command: []}}, lifecycle: {preStop: {exec: {}}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[split-brain-fix].livenessProbe.exec.command: []

bad-probe-header:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: haproxy
                livenessProbe:
                  httpGet: {port: 8888, httpHeaders: [{name: X-Probe, value: 'yes: please'}]}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: haproxy
                livenessProbe:
                  httpGet: {port: 8888, httpHeaders: [{name: 'Host:', value: cache}, {name: User Agent, value: probe}]}
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.containers[insight].livenessProbe.httpGet.httpHeaders[User-Agent].name: 'User-Agent:'

bad-probe-port:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: haproxy
                livenessProbe: {httpGet: {port: 8888}}
                readinessProbe: {httpGet: {port: http}}
                startupProbe: {tcpSocket: {port: 65535}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: haproxy
                livenessProbe: {httpGet: {port: 0}}
                readinessProbe: {httpGet: {port: '8888'}}
                startupProbe: {tcpSocket: {port: 70000}}
                lifecycle: {preStop: {httpGet: {port: Http_Metrics}}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].readinessProbe.httpGet.port: '8888'

probe-port-missing:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, ports: [{name: redis, containerPort: 6379}], livenessProbe: {tcpSocket: {port: redis}}}
              - {name: exporter, readinessProbe: {httpGet: {port: 9121}}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                ports: [{name: redis, containerPort: 6379}]
                livenessProbe: {tcpSocket: {port: rediss}}
                lifecycle: {preStop: {httpGet: {port: metrics}}}
              - {name: exporter, readinessProbe: {httpGet: {port: redis}}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].livenessProbe.httpGet.port: health
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].ports[probe].name: http-probe

probe-overlaps-itself:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                livenessProbe: {timeoutSeconds: 5, periodSeconds: 5}
                readinessProbe: {timeoutSeconds: 10}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                livenessProbe: {timeoutSeconds: 15, periodSeconds: 5}
                readinessProbe: {timeoutSeconds: 11}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].readinessProbe.timeoutSeconds: 10

success-threshold:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                livenessProbe: {successThreshold: 1}
                readinessProbe: {successThreshold: 3}
                startupProbe: {successThreshold: 0}
  breaks:
    - spec:
        template:
          spec:
            containers: [{name: redis, livenessProbe: {successThreshold: 3}, startupProbe: {successThreshold: 2}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].livenessProbe.successThreshold: 2

readiness-grace:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers: [{name: redis, livenessProbe: {terminationGracePeriodSeconds: 10}}]
  breaks:
    - spec:
        template:
          spec:
            containers: [{name: redis, readinessProbe: {terminationGracePeriodSeconds: 10}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].readinessProbe.terminationGracePeriodSeconds: 10

init-container-probe:
  of: stateful-set
  keeps:
    - spec.template.spec.initContainers:
        - name: exporter
          image: redis
          restartPolicy: Always
          readinessProbe: {tcpSocket: {port: 9121}}
          lifecycle:
            preStop: {exec: {command: [sleep, '1']}}
  breaks:
    - spec.template.spec.initContainers:
        - name: exporter
          image: redis
          imagePullPolicy: Always
          readinessProbe: {tcpSocket: {port: 9121}}
          lifecycle:
            preStop: {exec: {command: [sleep, '1']}}
    - each: [livenessProbe, startupProbe]
      spec.template.spec.initContainers: [{name: init, image: redis, EACH: {tcpSocket: {port: 6379}}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.initContainers[config-init].readinessProbe:
        exec: {command: [redis-cli, ping]}

hook-outlasts-grace:
  of:
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: defaults}
    spec:
      template:
        spec:
          containers:
            - name: redis
              lifecycle: {preStop: {sleep: {seconds: 30}}}
            - name: sentinel
              lifecycle:
                preStop: {exec: {command: [sh, -c, 'sleep 29; kill 1']}}
  keeps:
    - metadata.name: patient
      spec.template.spec:
        terminationGracePeriodSeconds: 60
        containers:
          - name: redis
            lifecycle:
              postStart: {exec: {command: [sleep, '600']}}
              preStop: {exec: {command: [sh, -c, 'sleep 90 & wait-for-it; for i in 1 2; do sleep 40; done']}}
  breaks:
    - spec.template.spec.containers[redis].lifecycle.preStop.sleep.seconds: 31
      spec.template.spec.containers[sentinel].lifecycle.preStop.exec.command[2]: 'sleep 30; kill 1'
    - metadata.name: hasty
      spec.template.spec:
        terminationGracePeriodSeconds: 10
        containers:
          - name: redis
            lifecycle:
              postStart: {sleep: {seconds: 11}}
              preStop: {exec: {command: [/bin/sleep, '60']}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].lifecycle.preStop:
        sleep: {seconds: 60}
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].lifecycle.preStop.exec.command[2]: sleep 30; kill -USR1 1
