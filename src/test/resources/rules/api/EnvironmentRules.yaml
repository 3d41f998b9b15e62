bad-env-name:
  of: stateful-set
  keeps:
    - spec.template.spec.containers:
        - name: redis
          image: redis:8.2-alpine
          env: [{name: 1 A!, value: x}, {name: REDIS_HOST, value: x}]
          envFrom: [{prefix: REDIS_, secretRef: {name: auth}}]
    - spec.template.spec.containers[redis].envFrom: [{prefix: '', secretRef: {name: auth}}]
  breaks:
    - spec.template.spec.containers:
        - name: redis
          image: redis:8.2-alpine
          env: [{name: 'A=B', value: x}, {name: '', value: x}]
          envFrom: [{prefix: 'redis=', secretRef: {name: auth}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[+]: {name: TZ=, value: UTC}
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[+]: {name: 0_TZ, value: UTC}
      kube: 31

env-from-source:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].envFrom: [{configMapRef: {name: a}}, {prefix: B_, secretRef: {name: b}}]
  breaks:
    - spec.template.spec.containers[redis].envFrom:
        - {}
        - {configMapRef: {name: a}, secretRef: {name: b}}
        - {secretRef: {name: ''}}
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.containers[insight].envFrom[0].configMapRef: {name: backup}

env-hidden:
  of: stateful-set
  keeps:
    - spec.template.spec.containers:
        - name: redis
          image: redis:8.2-alpine
          env: [{name: PATH, value: /bin}, {name: OTHER, value: x}, {name: PATH, value: '/data/bin:$(PATH)'}]
        - {name: sentinel, image: redis:8.2-alpine, env: [{name: PATH, value: /bin}]}
  breaks:
    - spec.template.spec.containers[redis].env:
        - {name: ANNOUNCE, value: 'no'}
        - {name: OTHER, value: x}
        - {name: ANNOUNCE, value: 'yes'}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[split-brain-fix].env[+]:
        name: SENTINEL_ID_0
        value: other

env-reference-undefined:
  of: stateful-set
  keeps:
    - spec.template.spec.containers:
        - name: redis
          image: redis:8.2-alpine
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: URL, value: 'redis://$(POD_IP):$(CACHE_SERVICE_PORT) $$(PORT) $(date +%s)'}
        - name: sentinel
          image: redis:8.2-alpine
          envFrom: [{secretRef: {name: auth}}]
          env: [{name: URL, value: 'redis://:$(AUTH)@cache'}]
        - name: exporter
          image: redis:8.2-alpine
          envFrom: [{prefix: REDIS_, secretRef: {name: auth}}]
          env: [{name: URL, value: 'redis://:$(REDIS_AUTH)@cache'}]
  breaks:
    - spec.template.spec.containers:
        - name: redis
          image: redis:8.2-alpine
          env:
            - {name: URL, value: 'redis://$(POD_IP):$(PORT)'}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - name: sentinel
          image: redis:8.2-alpine
          envFrom: [{prefix: REDIS_, secretRef: {name: auth}}]
          env: [{name: URL, value: 'redis://:$(AUTH)@cache'}]
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.containers[insight].env[URL].value: http://$(POD_ID):5540

env-source:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].env:
        - {name: AUTH, valueFrom: {secretKeyRef: {name: auth, key: auth}}}
        - {name: NONE, value: ''}
        - {name: ONE, value: '', valueFrom: {secretKeyRef: null, configMapKeyRef: {name: cache, key: a.b}}}
  breaks:
    - spec.template.spec.containers[redis].env:
        - {name: AUTH, value: secret, valueFrom: {secretKeyRef: {name: auth, key: auth}}}
        - {name: NONE, valueFrom: {}}
        - {name: TWO, valueFrom: {secretKeyRef: {name: auth, key: auth}, configMapKeyRef: {name: '', key: a/b}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].env[AUTH].value: not-a-real-one
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].env[AUTH].valueFrom.configMapKeyRef:
        name: passwords
        key: redis

bad-field-reference:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].env:
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['example.com/team']"}}}
      spec.template.spec.volumes:
        - name: info
          downwardAPI:
            items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]
        - name: more
          projected:
            sources:
              - downwardAPI:
                  items: [{path: ip, fieldRef: {fieldPath: metadata.annotations}}]
    - each: [metadata.name, metadata.namespace, metadata.uid, spec.nodeName, spec.host, spec.serviceAccountName, status.hostIP, status.hostIPs, status.podIPs, "metadata.annotations['team']"]
      spec.template.spec.containers[redis].env: [{name: FIELD, valueFrom: {fieldRef: {fieldPath: EACH}}}]
    - each: [metadata.name, metadata.namespace, metadata.uid]
      spec.template.spec.volumes: [{name: info, downwardAPI: {items: [{path: field, fieldRef: {fieldPath: EACH}}]}}]
  breaks:
    - spec.template.spec.containers[redis].env:
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIp}}}
        - {name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['my team']"}}}
      spec.template.spec.volumes:
        - name: info
          downwardAPI:
            items: [{path: labels, fieldRef: {fieldPath: status.podIP}}]
        - name: more
          projected:
            sources:
              - downwardAPI:
                  items: [{path: ip, fieldRef: {fieldPath: metadata.label}}]
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.containers[insight].env[POD_IP].valueFrom.fieldRef.fieldPath: status.podIp

bad-resource-reference:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].env:
        - {name: MAX, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
        - {name: CPUS, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}
      spec.template.spec.volumes:
        - name: info
          downwardAPI:
            items: [{path: mem, resourceFieldRef: {containerName: redis, resource: requests.hugepages-2Mi}}]
    - each: [1, 1k, 1M, 1Ki, 1Gi]
      spec.template.spec.containers[redis].env: [{name: DISK, valueFrom: {resourceFieldRef: {resource: limits.ephemeral-storage, divisor: EACH}}}]
  breaks:
    - spec.template.spec.containers[redis].env:
        - {name: MAX, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 10Mi}}}
        - {name: CPUS, valueFrom: {resourceFieldRef: {resource: limits.cpus, divisor: 1}}}
      spec.template.spec.volumes:
        - name: info
          downwardAPI:
            items: [{path: mem, resourceFieldRef: {containerName: redis, resource: memory}}]
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.containers[insight].env[MEMORY].valueFrom.resourceFieldRef.divisor: 10Mi
