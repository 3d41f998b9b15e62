---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-health-configmap
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=redis-ha
    STATEFUL_SET=redis-ha-server
    REPLICAS=3
    BY_NAME=false
    TLS_CA=
    TLS_CERT=
    TLS_KEY=
    REDIS_TLS=
    SENTINEL_TLS=
    JOIN_TLS=
    REDIS_WANTS_CERTIFICATE=true
    SENTINEL_WANTS_CERTIFICATE=true
    GROUP=mymaster
    QUORUM=2
    # The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
    REDIS_PORT=6379
    SENTINEL_PORT=26379
    REPLICATION_PORT=6379
    MONITORED_PORT=6379
    PEER_PORT=26379
    REDIS_SECRET=
    SENTINEL_SECRET=
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=OrderedReady
    INTERVAL=60
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  connect.sh: the script
  members.sh: the script
  redisha.sh: the script
  server_config.sh: the script
  disk.awk: the script
  cli.sh: the script
  redis_liveness.sh: the script
  redis_readiness.sh: the script
  sentinel_liveness.sh: the script
  sentinel_remember.sh: the script
  sentinel_prestop.sh: the script
  sentinel_start.sh: the script
  adopted_hand_over.sh: the script
  adopted_restart.sh: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-guard
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  lines.sh: the script
  release_id.sh: the script
  data_files.sh: the script
  gate.sh: the script
  pauses.sh: the script
  record.sh: the script
  redis_conf.sh: the script
  rounds.sh: the script
  sentinel_conf.sh: the script
  set_aside.sh: the script
  files.sh: the script
  identity.awk: the script
  observe.sh: the script
  questions.sh: the script
  redis_reply.awk: the script
  samples.awk: the script
  sentinel_reply.awk: the script
  copies.awk: the script
  decide.sh: the script
  election.awk: the script
  follow.awk: the script
  observation.awk: the script
  position.awk: the script
  record.awk: the script
  repair.awk: the script
  room.awk: the script
  start.awk: the script
  stop.awk: the script
  act.sh: the script
  own_state.sh: the script
  upkeep.sh: the script
  users.awk: the script
  volume.sh: the script
  healthy.sh: the script
  recording.sh: the script
  repair.sh: the script
  start.sh: the script
  fix-split-brain.sh: the script
  layers.sh: the script
  loop.sh: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-scripts-member
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  own_copy.sh: the script
  live_lines.awk: the script
  door.sh: the script
  mark.sh: the script
  processes.sh: the script
  abilities.awk: the script
  abilities.sh: the script
  member.awk: the script
  strangers.awk: the script
  why.awk: the script
  connections.sh: the script
  dead_link.awk: the script
  dead_link.sh: the script
  diverged.sh: the script
  member.sh: the script
  offers.sh: the script
  outsiders.awk: the script
  outsiders.sh: the script
  peers.sh: the script
  proxies.sh: the script
  sentinels.sh: the script
  strangers.sh: the script
  swap_roles.sh: the script
  write_block.sh: the script
  hand_over.sh: the script
  step_down.sh: the script
  stuck.awk: the script
  stuck.sh: the script
  ground.sh: the script
  init.sh: the script
  redis_start.sh: the script
  trigger-failover-if-master.sh: the script
  access.awk: the script
  access.sh: the script
  replace.sh: the script
  replace_request.sh: the script
---
# Source: redisha/service-account.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-ha-configmap
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  redis.conf: |
    dir "/data"
    port 6379
    # Else Redis answers to its own pod only. The official image is built this way, others are not.
    protected-mode no
    rename-command FLUSHDB ""
    rename-command FLUSHALL ""
    maxmemory 0
    maxmemory-policy volatile-lru
    min-replicas-max-lag 5
    min-replicas-to-write 1
    rdbchecksum yes
    rdbcompression yes
    repl-diskless-sync yes
    save 900 1
  sentinel.conf: |
    dir "/data"
    port 26379
    sentinel down-after-milliseconds mymaster 10000
    sentinel failover-timeout mymaster 180000
    maxclients 10000
    sentinel parallel-syncs mymaster 5
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=redis-ha
    STATEFUL_SET=redis-ha-server
    REPLICAS=3
    BY_NAME=false
    TLS_CA=
    TLS_CERT=
    TLS_KEY=
    REDIS_TLS=
    SENTINEL_TLS=
    JOIN_TLS=
    REDIS_WANTS_CERTIFICATE=true
    SENTINEL_WANTS_CERTIFICATE=true
    GROUP=mymaster
    QUORUM=2
    # The ports that scripts connect to, that replicas connect to, and that Sentinel uses for Redis and for other Sentinels.
    REDIS_PORT=6379
    SENTINEL_PORT=26379
    REPLICATION_PORT=6379
    MONITORED_PORT=6379
    PEER_PORT=26379
    REDIS_SECRET=
    SENTINEL_SECRET=
    REDIS_ACCESS=open
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=open
    SENTINEL_ACCESS_WRITTEN=false
    NEVER_MASTER=" "
    POD_MANAGEMENT=OrderedReady
    INTERVAL=60
    RETRY_INTERVAL=10
    HAND_OVER_SECONDS=15
    QUICK_HAND_OVER=true
    RESTORES=false
    BUNDLED_MODULES=false
    CUSTOM_COMMAND=false
    JOIN_HOST=
  init.sh: the script
  fix-split-brain.sh: the script
  trigger-failover-if-master.sh: the script
  redis-start.sh: the script
  adopted_member.sh: the script
  members.checksum: the checksum
---
# Source: redisha/role.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
rules:
- apiGroups:
  - ""
  resources:
  - endpoints
  verbs:
  - get
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
---
# Source: redisha/role-binding.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
subjects:
- kind: ServiceAccount
  name: redis-ha
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: redis-ha
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  clusterIP: None
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: RELEASE
    app: redis-ha
    redis-ha: replica
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-0
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-1
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: redis-ha-announce-2
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: tcp-server
    port: 6379
    protocol: TCP
    targetPort: redis
  - name: tcp-sentinel
    port: 26379
    protocol: TCP
    targetPort: sentinel
  selector:
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: redis-ha-server-2
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-ha-server
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    redis-ha: replica
  annotations:
    redisha.dev/version: 2.1.0
spec:
  serviceName: redis-ha
  replicas: 3
  podManagementPolicy: OrderedReady
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      release: RELEASE
      app: redis-ha
  template:
    metadata:
      labels:
        release: RELEASE
        app: redis-ha
        redis-ha: replica
        redisha.dev/stateful-set: redis-ha-server
      annotations:
        checksum/init-config: the checksum
    spec:
      serviceAccountName: redis-ha
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsUser: 1000
        fsGroup: 1000
        runAsNonRoot: true
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                release: RELEASE
                app: redis-ha
                redis-ha: replica
            topologyKey: kubernetes.io/hostname
      initContainers:
      - name: config-init
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/init.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SENTINEL_ID_0
          value: a0ddf4367a72f8e768e2546287bf0b303985c19f
        - name: SENTINEL_ID_1
          value: bc16ddc9a19ce8f3ff5ec8f31a2d6b94436af8a3
        - name: SENTINEL_ID_2
          value: ce2a8c84e9e96e3cf079fafb2ad20bcde4a7b533
        - name: TEMPLATE_FILES
          value: the copy
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
      containers:
      - name: redis
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/redis_start.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: REQUESTED_MEBIBYTES
          valueFrom:
            resourceFieldRef:
              resource: requests.memory
              divisor: 1Mi
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_liveness.sh
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
        startupProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/redis_readiness.sh
            - startup
            - "2"
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        ports:
        - name: redis
          containerPort: 6379
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /readonly-config/trigger-failover-if-master.sh
      - name: sentinel
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
        imagePullPolicy: IfNotPresent
        command:
        - redis-sentinel
        args:
        - /data/conf/sentinel.conf
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 3
          failureThreshold: 5
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        startupProbe:
          initialDelaySeconds: 5
          periodSeconds: 10
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 3
          exec:
            command:
            - sh
            - /health/sentinel_liveness.sh
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        ports:
        - name: sentinel
          containerPort: 26379
        volumeMounts:
        - name: data
          mountPath: /data
        - name: health
          mountPath: /health
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - /health/sentinel_prestop.sh
      - name: split-brain-fix
        image: public.ecr.aws/docker/library/redis:8.8.6-alpine
        imagePullPolicy: IfNotPresent
        command:
        - sh
        args:
        - /readonly-config/fix-split-brain.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SENTINEL_ID_0
          value: a0ddf4367a72f8e768e2546287bf0b303985c19f
        - name: SENTINEL_ID_1
          value: bc16ddc9a19ce8f3ff5ec8f31a2d6b94436af8a3
        - name: SENTINEL_ID_2
          value: ce2a8c84e9e96e3cf079fafb2ad20bcde4a7b533
        - name: SENTINEL_MILLICORES
          valueFrom:
            resourceFieldRef:
              containerName: sentinel
              resource: limits.cpu
              divisor: 1m
        livenessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - cat
            - /readonly-config/redis.conf
        readinessProbe:
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 15
          successThreshold: 1
          failureThreshold: 5
          exec:
            command:
            - sh
            - -c
            - test -d /proc/1
        resources: {}
        securityContext:
          runAsUser: 1000
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          seccompProfile:
            type: RuntimeDefault
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: redis-ha-health-configmap
          - configMap:
              name: redis-ha-configmap
          - configMap:
              name: redis-ha-scripts-guard
              optional: true
          - configMap:
              name: redis-ha-scripts-member
              optional: true
      - name: health
        configMap:
          name: redis-ha-health-configmap
          defaultMode: 493
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
