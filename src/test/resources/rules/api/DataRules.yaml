bad-base64:
  of:
    - apiVersion: v1
      kind: Secret
      metadata: {name: cache-auth}
      data:
        auth: cmVkaXM=
        empty: ''
        lines: |
          cmVk
          aXM=
      stringData: {plain: not/a password}
    - {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-seed}, binaryData: {dump.rdb: UkVESVMwMDEx}}
  breaks:
    - Secret/cache-auth data: {auth: not/a password, padding: cmVkaXM}
      Secret/cache-auth stringData: null
    - ConfigMap/cache-seed binaryData.'dump.rdb': REDIS0011
  mutants:
    - of: surrounded
      Secret/cache-auth data.auth: not-a-real-one!
      Secret/cache-auth stringData: null

bad-data-key:
  of:
    - apiVersion: v1
      kind: ConfigMap
      metadata: {name: cache-config}
      data: {redis.conf: port 6379, .hidden: 'yes'}
      binaryData: {seed_file.rdb: UkVESVM=}
    - {apiVersion: v1, kind: Secret, metadata: {name: cache-auth}, stringData: {auth-password: redis}}
  breaks:
    - ConfigMap/cache-config data: {conf/redis.conf: port 6379, ..hidden: 'yes'}
      ConfigMap/cache-config binaryData: {seed file.rdb: UkVESVM=}
    - Secret/cache-auth stringData: {auth:password: redis}
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'conf.d/redis.conf': port 6379

key-in-data-and-binary-data:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache-config}
    data: {redis.conf: port 6379}
    binaryData: {dump.rdb: cG9ydCA2Mzc5}
  breaks:
    - binaryData: {redis.conf: cG9ydCA2Mzc5}
  mutants:
    - of: surrounded
      ConfigMap/backup data.'seed.rdb': REDIS

key-in-data-and-string-data:
  of:
    apiVersion: v1
    kind: Secret
    metadata: {name: cache-auth}
    data: {auth: cmVkaXM=, sentinel-auth: c2VjcmV0}
    stringData: {auth: redis}
  breaks:
    - data: {auth: c2VjcmV0}
  mutants:
    - of: surrounded
      Secret/cache-auth data.auth: b3RoZXI=

secret-misses-keys:
  of:
    apiVersion: v1
    kind: Secret
    metadata: {name: cache-registry}
    type: kubernetes.io/dockerconfigjson
    stringData:
      .dockerconfigjson: |
        {"auths": {}}
  keeps:
    - metadata.name: cache-tls
      type: kubernetes.io/tls
      stringData: {tls.key: private}
      data: {tls.crt: ''}
    - metadata.name: cache-ssh
      type: kubernetes.io/ssh-auth
      stringData: {ssh-privatekey: private}
    - metadata.name: cache-user
      type: kubernetes.io/basic-auth
      stringData: {password: redis}
    - metadata: {name: cache-token, annotations: {kubernetes.io/service-account.name: cache}}
      type: kubernetes.io/service-account-token
      stringData: null
    - metadata.name: cache-auth
      type: Opaque
      stringData: {auth: redis}
  breaks:
    - metadata.name: cache-tls
      type: kubernetes.io/tls
      stringData: {tls.crt: certificate, key: private}
    - metadata.name: cache-ssh
      type: kubernetes.io/ssh-auth
      stringData: {id_rsa: private}
    - metadata.name: cache-user
      type: kubernetes.io/basic-auth
      stringData: {user: redis}
    - stringData: {config.json: '{}'}
    - metadata.name: cache-old-registry
      type: kubernetes.io/dockercfg
      stringData: null
      data: {.dockercfg: cmVkaXM=}
    - metadata.name: cache-token
      type: kubernetes.io/service-account-token
      stringData: null
  mutants:
    - of: surrounded
      Secret/insight-tls data.'tls.key': null
    - of: surrounded
      Secret/cache-auth type: kubernetes.io/basic-auth

data-too-large:
  of:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: cache}
    data: {one: redis, two: redis}
  keeps:
    - grow: {data.one: 524288, data.two: 524288}
  breaks:
    - grow: {data.one: 524288, data.two: 524289}
    - binaryData: {dump: UkVE}
      grow: {data.one: 524288, data.two: 524286}
  mutants:
    - grow: {ConfigMap/orders-redis-ha-configmap data.'redis.conf': 1048577}
