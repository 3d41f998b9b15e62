---
# Source: redisha/health-configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-health-configmap
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=RELEASE-redis-ha
    STATEFUL_SET=RELEASE-redis-ha-server
    REPLICAS=3
    BY_NAME=false
    TLS_CA=/tls-certs/root-ca.crt
    TLS_CERT=/tls-certs/tls.crt
    TLS_KEY=/tls-certs/tls.key
    REDIS_TLS=--tls
    SENTINEL_TLS=--tls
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
    REDIS_SECRET=secure-redis
    SENTINEL_SECRET=secure-sentinel
    REDIS_ACCESS=password
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=password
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
  name: RELEASE-redis-ha-scripts-guard
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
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
  name: RELEASE-redis-ha-scripts-secrets
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  secrets.sh: the script
  passwords.sh: the script
  accounts.sh: the script
  logins.sh: the script
  limits.sh: the script
  certificates.sh: the script
  haproxy_secrets.lua: the script
---
# Source: redisha/scripts.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-scripts-member
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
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
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
secrets:
- name: secure-redis
- name: secure-sentinel
---
# Source: redisha/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: RELEASE-redis-ha-configmap
  namespace: NAMESPACE
  labels:
    app: RELEASE-redis-ha
    heritage: redisha
    release: RELEASE
  annotations:
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  redis.conf: |
    dir "/data"
    port 0
    tls-port 6379
    tls-cert-file /tls-certs/tls.crt
    tls-key-file /tls-certs/tls.key
    tls-dh-params-file /tls-certs/dh4096.pem
    tls-ca-cert-file /tls-certs/root-ca.crt
    tls-replication yes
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
    # init.sh puts the password here; it is in the Secret only.
    requirepass replace-default-auth
    masterauth replace-default-auth
  sentinel.conf: |
    dir "/data"
    port 0
    tls-port 26379
    tls-cert-file /tls-certs/tls.crt
    tls-key-file /tls-certs/tls.key
    tls-dh-params-file /tls-certs/dh4096.pem
    tls-ca-cert-file /tls-certs/root-ca.crt
    tls-replication yes
    sentinel down-after-milliseconds mymaster 10000
    sentinel failover-timeout mymaster 180000
    maxclients 10000
    sentinel parallel-syncs mymaster 5
    sentinel client-reconfig-script mymaster /health/sentinel_remember.sh
    # init.sh puts the passwords here; they are in the Secrets only.
    sentinel auth-pass mymaster replace-default-auth
    requirepass replace-default-sentinel-auth
  settings.sh: |
    # What the scripts know about this release.
    # shellcheck disable=SC2034
    NAMESPACE=NAMESPACE
    FULL_NAME=RELEASE-redis-ha
    STATEFUL_SET=RELEASE-redis-ha-server
    REPLICAS=3
    BY_NAME=false
    TLS_CA=/tls-certs/root-ca.crt
    TLS_CERT=/tls-certs/tls.crt
    TLS_KEY=/tls-certs/tls.key
    REDIS_TLS=--tls
    SENTINEL_TLS=--tls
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
    REDIS_SECRET=secure-redis
    SENTINEL_SECRET=secure-sentinel
    REDIS_ACCESS=password
    REDIS_ACCESS_WRITTEN=false
    SENTINEL_ACCESS=password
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
  secret_settings.sh: the script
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
  name: RELEASE-redis-ha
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
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
subjects:
- kind: ServiceAccount
  name: RELEASE-redis-ha
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: RELEASE-redis-ha
---
# Source: redisha/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    exporter: enabled
spec:
  type: ClusterIP
  clusterIP: None
  ports:
  - name: server-tls
    port: 6379
    protocol: TCP
    targetPort: redis-tls
  - name: sentinel-tls
    port: 26379
    protocol: TCP
    targetPort: sentinel-tls
  - name: http-exporter-port
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: RELEASE
    app: redis-ha
    RELEASE-redis-ha: replica
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-0
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: server-tls
    port: 6379
    protocol: TCP
    targetPort: redis-tls
  - name: sentinel-tls
    port: 26379
    protocol: TCP
    targetPort: sentinel-tls
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-0
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-1
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: server-tls
    port: 6379
    protocol: TCP
    targetPort: redis-tls
  - name: sentinel-tls
    port: 26379
    protocol: TCP
    targetPort: sentinel-tls
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-1
---
# Source: redisha/announce-service.yaml
apiVersion: v1
kind: Service
metadata:
  name: RELEASE-redis-ha-announce-2
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
spec:
  type: ClusterIP
  publishNotReadyAddresses: true
  ports:
  - name: server-tls
    port: 6379
    protocol: TCP
    targetPort: redis-tls
  - name: sentinel-tls
    port: 26379
    protocol: TCP
    targetPort: sentinel-tls
  - name: http-exporter
    port: 9121
    protocol: TCP
    targetPort: exporter-port
  selector:
    release: RELEASE
    app: redis-ha
    statefulset.kubernetes.io/pod-name: RELEASE-redis-ha-server-2
---
# Source: redisha/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: RELEASE-redis-ha-server
  namespace: NAMESPACE
  labels:
    app: redis-ha
    heritage: redisha
    release: RELEASE
    RELEASE-redis-ha: replica
  annotations:
    redisha.dev/version: 2.1.0
spec:
  serviceName: RELEASE-redis-ha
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
        RELEASE-redis-ha: replica
        redisha.dev/stateful-set: RELEASE-redis-ha-server
      annotations:
        checksum/init-config: the checksum
        prometheus.io/port: "9121"
        prometheus.io/scrape: "true"
        prometheus.io/path: /metrics
    spec:
      serviceAccountName: RELEASE-redis-ha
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
                RELEASE-redis-ha: replica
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
          value: 0e9ddc851852f4644af55452b7a76b691d4e9c87
        - name: SENTINEL_ID_1
          value: 8dadc412a9e944214ae0407400cdc89161abf9be
        - name: SENTINEL_ID_2
          value: edb8e3c22e3b94d25893dc191c1b532f3adaffbe
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: secure-redis
              key: auth
        - name: SENTINELAUTH
          valueFrom:
            secretKeyRef:
              name: secure-sentinel
              key: sentinel-password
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
        - name: tls-certs
          mountPath: /tls-certs
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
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
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: secure-redis
              key: auth
        - name: SENTINELAUTH
          valueFrom:
            secretKeyRef:
              name: secure-sentinel
              key: sentinel-password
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
        - name: redis-tls
          containerPort: 6379
        volumeMounts:
        - name: config
          mountPath: /readonly-config
          readOnly: true
        - name: data
          mountPath: /data
        - name: tls-certs
          mountPath: /tls-certs
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
        - name: health
          mountPath: /health
        - name: health
          mountPath: /usr/local/sbin/redis-cli
          subPath: cli.sh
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
        - sh
        args:
        - /health/sentinel_start.sh
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: secure-redis
              key: auth
        - name: SENTINELAUTH
          valueFrom:
            secretKeyRef:
              name: secure-sentinel
              key: sentinel-password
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
        - name: sentinel-tls
          containerPort: 26379
        volumeMounts:
        - name: data
          mountPath: /data
        - name: tls-certs
          mountPath: /tls-certs
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
        - name: health
          mountPath: /health
        - name: health
          mountPath: /usr/local/sbin/redis-cli
          subPath: cli.sh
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
          value: 0e9ddc851852f4644af55452b7a76b691d4e9c87
        - name: SENTINEL_ID_1
          value: 8dadc412a9e944214ae0407400cdc89161abf9be
        - name: SENTINEL_ID_2
          value: edb8e3c22e3b94d25893dc191c1b532f3adaffbe
        - name: AUTH
          valueFrom:
            secretKeyRef:
              name: secure-redis
              key: auth
        - name: SENTINELAUTH
          valueFrom:
            secretKeyRef:
              name: secure-sentinel
              key: sentinel-password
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
        - name: tls-certs
          mountPath: /tls-certs
        - name: redisha-passwords
          mountPath: /run/redisha/passwords
          readOnly: true
        - name: redisha-state
          mountPath: /run/redisha/state
      - name: redis-exporter
        image: quay.io/oliver006/redis_exporter:v1.101.1
        imagePullPolicy: IfNotPresent
        env:
        - name: REDIS_ADDR
          value: rediss://localhost:6379
        - name: REDIS_USER
          value: redisha-exporter
        - name: REDIS_PASSWORD_FILE
          value: /run/redisha/state/exporter.json
        - name: REDIS_EXPORTER_CONFIG_COMMAND
          value: "-"
        - name: REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT
          value: "true"
        - name: REDIS_EXPORTER_TLS_CLIENT_KEY_FILE
          value: /run/redisha/state/tls/tls.key
        - name: REDIS_EXPORTER_TLS_CLIENT_CERT_FILE
          value: /run/redisha/state/tls/tls.crt
        - name: REDIS_EXPORTER_TLS_CA_CERT_FILE
          value: /run/redisha/state/tls/root-ca.crt
        - name: REDIS_EXPORTER_SKIP_TLS_VERIFICATION
          value: "true"
        livenessProbe:
          httpGet:
            path: /metrics
            port: 9121
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 15
        readinessProbe:
          httpGet:
            path: /metrics
            port: 9121
          initialDelaySeconds: 15
          timeoutSeconds: 3
          periodSeconds: 15
          successThreshold: 2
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
        - name: exporter-port
          containerPort: 9121
        volumeMounts:
        - name: redisha-state
          mountPath: /run/redisha/state/exporter.json
          subPath: exporter.json
          readOnly: true
        - name: tls-certs
          mountPath: /tls-certs
        - name: redisha-state
          mountPath: /run/redisha/state/tls
          subPath: tls
          readOnly: true
      volumes:
      - name: config
        projected:
          sources:
          - configMap:
              name: RELEASE-redis-ha-health-configmap
          - configMap:
              name: RELEASE-redis-ha-configmap
          - configMap:
              name: RELEASE-redis-ha-scripts-secrets
              optional: true
          - configMap:
              name: RELEASE-redis-ha-scripts-guard
              optional: true
          - configMap:
              name: RELEASE-redis-ha-scripts-member
              optional: true
      - name: tls-certs
        secret:
          secretName: secure-tls
      - name: redisha-passwords
        projected:
          sources:
          - secret:
              name: secure-redis
              items:
              - key: auth
                path: redis
          - secret:
              name: secure-sentinel
              items:
              - key: sentinel-password
                path: sentinel
      - name: redisha-state
        emptyDir:
          medium: Memory
      - name: health
        configMap:
          name: RELEASE-redis-ha-health-configmap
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
