# Correct inputs with a password at each MARK. PlantedPasswordsTest damages them.
values: |
  auth: true
  redisPassword: MARK
  sentinel:
    auth: true
    password: MARK
    customConfig: |
      requirepass MARK
      sentinel auth-pass mymaster MARK
  redis:
    customArgs:
      - --requirepass
      - MARK
    disableCommands:
      - FLUSHALL
    config:
      maxmemory: 100mb
      masterauth: MARK
      user: app on >MARK ~* +@all
  restore:
    redis:
      source: redis://:MARK@old:6379
  extraContainers:
    - name: app
      image: app:1
      env:
        - name: PASSWORD
          value: MARK
bitnami: |
  architecture: replication
  auth:
    enabled: true
    password: MARK
  commonConfiguration: |
    maxmemory 100mb
    masterauth MARK
  replica:
    replicaCount: 3
    extraEnvVars:
      - name: PASSWORD
        value: MARK
manifests: |
  apiVersion: v1
  kind: Secret
  metadata:
    name: app
  type: Opaque
  stringData:
    password: MARK
  data: {token: MARK}
  ---
  apiVersion: v1
  kind: Pod
  metadata:
    name: app
    labels:
      app: app
  spec:
    restartPolicy: Never
    containers:
      - name: app
        image: app:1
        args:
          - --requirepass
          - MARK
        resources:
          limits:
            memory: 1Gi
        env:
          - name: PASSWORD
            value: MARK
          - {name: URL, value: "redis://:MARK@cache"}
          - name: OTHER
            valueFrom:
              secretKeyRef:
                name: app
                key: password
kustomization: |
  namespace: prod
  secretGenerator:
    - name: app
      behavior: create
      literals:
        - password=MARK
  configMapGenerator:
    - name: app
      literals:
        - url=redis://:MARK@cache
  patches:
    - target:
        kind: Secret
      patch: |
        - op: add
          path: /stringData
          value: {password: MARK}
    - patch: |
        apiVersion: v1
        kind: Secret
        metadata:
          name: app
        stringData:
          password: MARK
