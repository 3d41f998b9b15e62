# Cases of ConversionTest. from: the old file. to: values of the new one, null for redisha's default; without it the file is
# refused. says: a part of the comments or of the error. chart: the option --chart.

# Switches
- from: '{auth: {enabled: True}, sentinel: {enabled: ON}, tls: {enabled: yes, existingSecret: certs}}'
  to: {passwordSecret: redis-password, tls: {enabled: true, secretName: certs}, redis.authClients: "yes"}
- {from: 'auth: {enabled: No, existingSecret: kv}', to: {auth: false, passwordSecret: null, existingSecret: null}, says: auth.existingSecret}
- {from: 'auth: {enabled: "false"}', says: neither true nor false}
- {from: '{architecture: standalone, tls: true}', says: must be a map}
- {from: '{architecture: standalone, tls: {existingSecret: certs}}', to: {tls: null}, says: not enabled}
- {from: 'architecture: Standalone', says: must be standalone or replication}

# Which chart, and where its values are
- {from: 'auth: {existingSecret: kv, existingSecretPasswordKey: ""}', to: {passwordSecret: kv, authKey: redis-password}, says: --chart}
- {from: 'auth: {existingSecret: kv}', chart: cloudpirates/valkey, to: {authKey: password}}
- {from: 'auth: {existingSecret: kv}', chart: mysql, says: Choose one of}
- {from: '{image: {repository: example/shop}, auth: {enabled: true}}', says: --chart}
- {from: '{global: {redis: {password: hunter2}}, master: {persistence: {size: 3Gi}}}', to: {passwordSecret: redis-password, persistentVolume.size: 3Gi}}
- from: '{image: {repository: example/shop}, service: {port: 80}, app: {redis: {host: a}}, redis: {master: {persistence: {size: 30Gi}}}}'
  to: {image: null, haproxy: null, persistentVolume.size: 30Gi}
  says: not the keys beside it
- from: '{postgresql: {architecture: standalone, primary: {}}, cache: {architecture: standalone, master: {persistence: {size: 3Gi}}}}'
  to: {persistentVolume.size: 3Gi}
- {from: '{redis: {architecture: standalone}, valkey: {architecture: standalone}}', says: --under}
- from: |
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    spec:
      chart: {spec: {chart: redis, version: 20.0.0, sourceRef: {name: bitnami}}}
      valuesFrom: [{kind: Secret, name: more}]
      values: {usePassword: false, sentinel: {enabled: true, masterSet: queue}}
  to: {passwordSecret: redis-password, redis.masterGroupName: queue}
  says: valuesFrom
- from: 'spec: {source: {chart: valkey, repoURL: "https://valkey.io/valkey-helm", helm: {values: "podLabels: {a: b}"}}}'
  to: {auth: false, labels.a: b, persistentVolume.enabled: false}
- from: '{auth: {existingSecret: kv}, primary: {configuration: maxmemory 3gb, persistence: {size: 40Gi}}}'
  to: {image.repository: docker.io/valkey/valkey, authKey: valkey-password, redis.config.maxmemory: 3gb, persistentVolume.size: 40Gi}
  says: "tag: 9.0."
- {from: 'valkey: {sentinel: {enabled: true}}', to: {redis.masterGroupName: myprimary}}

# Defaults of the chart and of Redis
- from: 'architecture: standalone'
  to: {redis.config: {save: '""'}, redis.disableCommands: null, persistentVolume.size: 8Gi}
- {from: 'commonConfiguration: maxmemory 1gb', to: {redis.config.maxmemory-policy: null, redis.config.appendonly: "no"}}
- from: '{usePassword: false, cluster: {slaveCount: 4}, master: {disableCommands: [], extraFlags: [--save, ""]}}'
  to: {passwordSecret: redis-password, replicas: 5, redis.disableCommands: [], redis.config.save: '""'}
  says: the file names no version
- from: 'spec: {source: {chart: redis, targetRevision: 12.8.3, helm: {values: "{usePassword: false, master: {}}"}}}'
  to: {auth: false, passwordSecret: null}
- {from: 'master: {disableCommands: null, nodeSelector: {cache: ""}}', to: {redis.disableCommands: [], nodeSelector.cache: ""}}
- {from: 'persistence: {enabled: false}', chart: cloudpirates, to: {redis.disableCommands: [], redis.config.save: '""'}}
- {from: 'config: {maxMemory: 1gb}', to: {redis.config.maxmemory-policy: allkeys-lru}}
- {from: 'master: {resourcesPreset: large}', to: {redis.resources.limits.memory: 3Gi}}

# The keys that count
- from: '{architecture: standalone, sentinel: {enabled: true}, master: {persistence: {size: 50Gi}}, replica: {persistence: {size: 1Gi}}}'
  to: {persistentVolume.size: 50Gi}
  says: replica.persistence.size
- from: '{sentinel: {enabled: true}, master: {persistence: {enabled: false}}, replica: {persistence: {size: 1Gi}}}'
  to: {persistentVolume: {size: 1Gi}}
  says: master.persistence.enabled
- {from: '{commonConfiguration: hz 20, master: {configuration: hz 30}}', to: {redis.config.hz: 30}, says: takes precedence}
- {from: '{commonConfiguration: hz 20, replica: {configuration: hz 30}, sentinel: {enabled: true}}', to: {redis.config.hz: 20}}
- {from: '{global: {storageClass: a}, master: {persistence: {storageClass: b}}}', to: {persistentVolume.storageClass: a}}

# Lines of redis.conf
- from: 'master: {configuration: "HZ 5\nhz 20\nsave 9 1\nsave 6 2\nrename-command keys hunter2", disableCommands: []}'
  to: {redis.config.hz: 20, redis.config.save: [9 1, 6 2], redis.disableCommands: [KEYS]}
- {from: '{auth: {enabled: false}, master: {extraFlags: [--requirepass hunter2]}}', to: {passwordSecret: redis-password}}
- {from: '{auth: {enabled: false}, commonConfiguration: "user a on >hunter2"}', says: would need no login}
- {from: 'commonConfiguration: tls-port 6380', says: would have no TLS}

# Logins
- {from: '{auth: {enabled: false}, tls: {enabled: true, authClients: true}}', to: {redis.authClients: "yes", tls.enabled: true}}
- from: '{architecture: replication, auth: {acl: {enabled: true, userSecret: own, users: [{username: a, password: hunter2, keys: "~a:*"}]}}}'
  to: {acl.users: [{name: a, rules: "~a:* &* +@all", existingSecret: own, key: a}]}
- from: '{architecture: replication, auth: {acl: {users: [{username: a}]}}}'
  to: {acl: null}
- from: 'auth: {enabled: true, aclUsers: {default: {permissions: ~* +@all}, a: {permissions: ~* +@read, password: hunter2, passwordKey: k}}}'
  to: {acl.users: [{name: a, rules: ~* +@read, existingSecret: redis-users, key: k}]}
- from: 'commonConfiguration: "user default off\nuser a on >hunter2 ~* +get"'
  to: {acl.defaultUser: false, acl.users: [{name: a, rules: ~* +get, existingSecret: redis-users, key: a}]}

# What cannot be kept
- {from: 'auth: {existingSecret: "${APP}-redis"}', says: substitution}
- {from: 'replica: {replicaCount: "${COPIES}"}', says: substitution}
- {from: 'commonConfiguration: maxmemory ${SIZE}', says: substitution}
- {from: 'auth: {password: "${PASSWORD}"}', to: {passwordSecret: redis-password}}
- {from: 'master: {persistence: {size: large}}', says: master.persistence.size}

# What the new release does not get is named
- from: '{architecture: replication, sentinel: {enabled: true, downAfterMilliseconds: 10000, failoverTimeout: 180000}}'
  to: {sentinel.config.down-after-milliseconds: 10000, sentinel.config.failover-timeout: null}
  says: 'sentinel.failoverTimeout (line 1): That is the slow default'
- from: '{architecture: replication, networkPolicy: {enabled: true, allowExternal: false}}'
  to: {networkPolicy: {enabled: true}, haproxy.networkPolicy: {enabled: true}}
  says: 'add {podLabels: {NAME-client: "true"}} to networkPolicy.clients'
- {from: '{redis: {architecture: standalone}, app: {port: 1, port: 2}}', to: {passwordSecret: redis-password}, says: already given}
- {from: '{redis: {architecture: standalone, architecture: replication}}', says: already given}

# A protection that the new release cannot have is refused
- {from: 'master: {disableCommands: [FLUSHALL, CONFIG]}', says: takes away CONFIG}
- {from: 'commonConfiguration: bind 127.0.0.1 -::1', says: bind keeps all other pods out}
- {from: '{commonConfiguration: bind 127.0.0.1, master: {configuration: "bind *"}}', to: {}}
- {from: 'valkeyConfig: protected-mode yes', says: would need no login}
- {from: 'valkeyConfig: "protected-mode yes\nrequirepass hunter2"', to: {passwordSecret: redis-password}}
- {from: 'auth: {enabled: true, aclUsers: {default: {permissions: ~* +@read}}}', says: &limited limits the user 'default'}
- {from: 'commonConfiguration: user default on >hunter2 ~* +@all -@dangerous', says: *limited}
- {from: 'commonConfiguration: user default on >hunter2 ~app:* +@all', says: *limited}
- {from: 'commonConfiguration: user default on >hunter2 allkeys -@admin allcommands', to: {}}
- {from: 'master: {service: {type: LoadBalancer, loadBalancerSourceRanges: ["{{ .Values.office }}"]}}', says: has a template}
- {from: 'master: {service: {type: LoadBalancer, annotations: {internal: "{{ .Values.private }}"}}}', says: has a template}
- {from: 'master: {service: {type: LoadBalancer, loadBalancerSourceRanges: 10}}', says: loadBalancerSourceRanges}
- from: |
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    spec: {chart: {spec: {chart: valkey}}, valuesFrom: [{kind: Secret, name: more}], values: {dataStorage: {enabled: true}}}
  to: {passwordSecret: redis-password}
  says: A password may be set there

# Network policies
- from: |
    fullnameOverride: cache
    master: {count: 1}
    networkPolicy: {allowExternal: false, ingressNSMatchLabels: {kubernetes.io/metadata.name: shop}, ingressNSPodMatchLabels: {app: web}}
  to: {networkPolicy: {clients: [{podLabels: {cache-client: "true"}}, {namespace: shop, podLabels: {app: web}}]}, haproxy: null}
- from: '{architecture: replication, sentinel: {enabled: true}, networkPolicy: {enabled: true, allowExternal: false}}'
  chart: cloudpirates
  to: {networkPolicy.clients: [{podLabels: {}}], networkPolicy.ingressRules: [{selectors: [{podSelector: {}}]}]}
- from: 'networkPolicy: {ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 6379}]}, {ports: [{port: 6379, protocol: UDP}]}]}'
  chart: valkey
  to: {haproxy.networkPolicy.ingressRules: [{selectors: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}
  says: a port that is not that of Redis
- from: 'networkPolicy: {ingress: [{form: [{podSelector: {}}]}, {from: {podSelector: {}}}, {from: [{}]}]}'
  chart: valkey
  to: {haproxy.networkPolicy: {enabled: true}}
  says: an unknown form
- from: '{master: {count: 1}, networkPolicy: {allowExternal: false, ingressNSMatchLabels: {team: "{{ .Values.team }}"}}}'
  to: {haproxy.networkPolicy: {enabled: true}}
  says: has a template
- {from: '{master: {count: 1}, networkPolicy: {allowExternal: false, ingressNSMatchLabels: shop}}', says: must be a map of labels}
- {from: '{master: {count: 1}, networkPolicy: {allowExternal: false, ingressNSMatchLabels: {team: "${TEAM}"}}}', says: substitution}
- {from: '{master: {count: 1}, networkPolicy: {enabled: false, allowExternal: false}}', to: {networkPolicy: null}}
- {from: 'networkPolicy: {}', chart: valkey, to: {networkPolicy: null}}

# A version that is not kept is named, with what follows
- {from: 'master: {count: 1}', to: {image: null}, says: &other-version The version of the old server is not kept}
- {from: '{master: {count: 1}, image: {tag: latest}}', to: {image: null}, says: *other-version}
- {from: '{master: {count: 1}, image: {tag: 6.0.16-debian-10-r1}}', to: {image: null}, says: *other-version}
- {from: 'image: {repository: valkey/valkey}', chart: valkey, to: {}, says: *other-version}
- {from: '{master: {count: 1}, image: {tag: 7.0, pullSecrets: [pull]}}', to: {image.tag: 7.0-alpine, global.imagePullSecrets: [pull]}}
- {from: 'image: {tag: 9.1.0}', chart: valkey, to: {image.tag: 9.1.0}, says: "'redisha validate' reports ha/sentinel-keeps-old-votes"}
- {from: '{master: {count: 1}, image: {tag: "${TAG}"}}', says: substitution}
- {from: 'master: {resources: {limits: {memory: 1Gi}}}', to: {redis.config.maxmemory: 0}, says: have no maxmemory}

# Numbers in quotes
- {from: 'sentinel: {enabled: true, downAfterMilliseconds: "20000"}', to: {sentinel.config.failover-timeout: 60000}}

# The surroundings
- {from: '{architecture: standalone, volumePermissions: {enabled: true}}', to: {persistentVolume.chown: true}}
- {from: '{architecture: standalone, volumePermissions: {enabled: false}}', to: {persistentVolume.chown: null}}
- {from: '{master: {count: 1}, extraDeploy: [{kind: ConfigMap}]}', to: {extraObjects: null}, says: extraObjects}
- {from: '{master: {count: 1}, image: {registry: r.example.com}}', to: {imageRegistry: r.example.com}, says: must have the images of redisha}
- from: '{architecture: standalone, global: {imageRegistry: registry.example.com, imagePullSecrets: [pull]}}'
  to: {imageRegistry: registry.example.com, global.imagePullSecrets: [pull]}
  says: must have the images of redisha
- {from: '{architecture: standalone, global: {imageRegistry: docker.io}}', to: {imageRegistry: null}}
- from: '{master: {dnsConfig: {options: [{name: ndots, value: "2"}]}, service: {type: LoadBalancer, loadBalancerClass: example.com/lb}}}'
  to: {dnsConfig.options: [{name: ndots, value: "2"}], haproxy.service.loadBalancerClass: example.com/lb}

# Volumes, nodes and the exporter
- {from: 'dataStorage: {persistentVolumeClaimName: kept}', to: {persistentVolume: null}, says: "new, empty volume"}
- {from: 'dataStorage: {enabled: false, hostPath: /srv/kv}', to: {persistentVolume: null}, says: "new, empty volume"}
- {from: 'master: {persistence: {enabled: false, medium: Memory, sizeLimit: 1Gi}}', to: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}}
- {from: 'master: {persistence: {medium: Memory}}', to: {emptyDir: null, persistentVolume.enabled: null}, says: With persistence}
- from: 'master: {persistentVolumeClaimRetentionPolicy: {enabled: true, whenScaled: Delete}}'
  to: {persistentVolumeClaimRetentionPolicy: {enabled: true, whenScaled: Delete}}
- from: '{dataStorage: {enabled: true}, replica: {enabled: true, persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}}}'
  to: {persistentVolumeClaimRetentionPolicy: {enabled: true, whenDeleted: Delete}}
- {from: 'master: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}', to: {persistentVolumeClaimRetentionPolicy: null}, says: not enabled}
- {from: 'master: {podAntiAffinityPreset: soft}', to: {hardAntiAffinity: false, haproxy.hardAntiAffinity: false}}
- from: 'master: {podAnnotations: {reloader.stakater.com/auto: "true", team: shop}}'
  to: {redis.podAnnotations: {team: shop}}
  says: Let Reloader watch only your own
- from: '{master: {count: 1}, metrics: {enabled: true, extraArgs: {redis.password: hunter2, check-keys: jobs}}}'
  to: {exporter.extraArgs: {check-keys: jobs}}
  says: redisha gives the exporter
- {from: 'metrics: {enabled: true, serviceMonitor: {enabled: true}}', chart: valkey, to: {exporter.serviceMonitor.interval: 30s}}
- {from: 'metrics: {enabled: true}', chart: cloudpirates-valkey, to: {exporter: {enabled: true}}}

# Placement that HAProxy does not inherit
- from: &placed '{priorityClassName: high, affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}}'
  chart: cloudpirates
  to: &both
    priorityClassName: high
    haproxy.priorityClassName: high
    additionalAffinities.nodeAffinity: &nodes {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}
    haproxy.additionalAffinities.nodeAffinity: *nodes
- {from: *placed, chart: valkey, to: *both}
- from: 'master: {priorityClassName: high, affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}}'
  chart: bitnami
  to: *both
- from: '{haproxy: {nodeSelector: {pool: edge}}, affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {}}]}}}'
  chart: valkey
  to: {additionalAffinities.nodeAffinity: *nodes, haproxy: {nodeSelector: {pool: edge}}}
- {from: 'master: {nodeAffinityPreset: {type: hard, key: pool}}', chart: bitnami, to: {}, says: haproxy.additionalAffinities}
- {from: 'master: {schedulerName: own}', chart: bitnami, to: {schedulerName: own}, says: default scheduler}
- from: '{nodeSelector: {pool: a}, tolerations: [{key: a, operator: Exists}], haproxy: {tolerations: [{key: b, operator: Exists}]}}'
  chart: valkey
  to: {haproxy.tolerations: [{key: b, operator: Exists}]}
  says: repeat nodeSelector in haproxy.nodeSelector

# Keys that redisha has in another form
- {from: 'sysctl: {enabled: true, command: [sh]}', chart: bitnami, to: {sysctlImage: null}, says: sysctlImage}
- {from: 'replica: {enabled: true, service: {type: NodePort}}', chart: valkey, to: {}, says: haproxy.readOnly}
- {from: 'service: {ipFamilyPolicy: PreferDualStack}', chart: cloudpirates, to: {}, says: haproxy.service}
- {from: 'madeUp: 1', chart: bitnami, to: {}, says: "madeUp (line 1): Not converted."}

# The short form, where it means what the old values did
- from: '{auth: {existingSecret: kv}, tls: {enabled: true, authClients: false, existingSecret: certs}}'
  to: {passwordSecret: kv, authKey: redis-password, tls: {enabled: true, secretName: certs}, auth: null, sentinel: null, haproxy: null, redis.port: null}
  says: must also name the Service of HAProxy
- from: 'tls: {enabled: true, certFilename: redis.crt, certKeyFilename: tls.key}'
  to: {tls.certFile: redis.crt, tls.keyFile: null, redis.authClients: "yes", sentinel.authClients: "yes"}
- {from: '{auth: {existingSecret: kv, sentinel: false}, sentinel: {enabled: true}}', to: {existingSecret: kv, passwordSecret: null}}
- {from: 'auth: {existingSecret: Not_A_Name}', says: auth.existingSecret}
- from: '{master: {count: 1}, metrics: {enabled: true, serviceMonitor: {enabled: true}}}'
  to: {prometheusOperator: null, exporter.serviceMonitor.enabled: true}
  says: prometheusOperator.enabled

# References to passwords stay, and stars take only the password
- from: |
    master:
      podAnnotations:
        a: '[{"password": "%%env_CACHE_LOGIN%%", "host": "%%host%%", "port": 6379}]'
        b: '{"password":"ENC[k8s_secret@shop/cache/login]"}'
        c: 'password: ${env:CACHE_LOGIN}'
        password: ${kubernetes.shop.cache.login}
  to:
    redis.podAnnotations:
      a: '[{"password": "%%env_CACHE_LOGIN%%", "host": "%%host%%", "port": 6379}]'
      b: '{"password":"ENC[k8s_secret@shop/cache/login]"}'
      c: 'password: ${env:CACHE_LOGIN}'
      password: ${kubernetes.shop.cache.login}
- from: |
    master: {podAnnotations: {check: '[{"password": "hunter2", "host": "$HOST"}]'}}
  to: {redis.podAnnotations.check: '[{"password": "********", "host": "$HOST"}]'}
  says: "master.podAnnotations.check (line 1): Stars hide a password in redis.podAnnotations.check."
- from: |
    master: {podAnnotations: {check: '{"password": "hunter2", "login": "app/hunter2"}'}}
  to: {redis.podAnnotations.check: '{"password": ********'}
  says: Stars hide a password
- {from: 'master: {podAnnotations: {check: "password: ${PW:-hunter2}"}}', says: substitution}
- {from: 'master: {podAnnotations: {login: "${PW:=hunter2}"}}', says: substitution}
- from: 'master: {podAnnotations: {check: "host: ${DB_HOST}"}}'
  to: {redis.podAnnotations.check: 'host: ${DB_HOST}'}
  says: "master.podAnnotations.check (line 1): Its variable is copied as it is."
- from: 'master: {podAnnotations: {ad.datadoghq.com/metrics.logs: "[]"}}'
  to: {}
  says: Written for the old pods

# A setting that is left out is named with its consequence and its replacement
- {from: 'commonConfiguration: aclfile /logins/list.acl', to: {redis.config.aclfile: null}, says: cannot log in. List them in acl.users}
- {from: 'master: {extraFlags: [--aclfile, /logins/list.acl]}', to: {}, says: cannot log in. List them in acl.users}
- {from: 'auth: {acl: {enabled: true, existingSecret: logins}}', chart: cloudpirates, to: {}, says: cannot log in. List them in acl.users}
- {from: 'commonConfiguration: loadmodule /opt/graph.so', to: {}, says: redis.config.loadmodule}
- {from: 'commonConfiguration: include /more.conf', to: {}, says: settings of that file are missing}
- {from: 'commonConfiguration: slaveof other 6379', to: {}, says: takes writes itself}
- {from: 'commonConfiguration: port 7000', to: {}, says: haproxy.servicePort}
- {from: 'commonConfiguration: bind 0.0.0.0', to: {}, says: listen on all addresses}
- {from: 'commonConfiguration: unixsocket /tmp/redis.sock', to: {}, says: must connect to localhost}
- {from: 'commonConfiguration: logfile /data/log', to: {}, says: kubectl logs}
- {from: 'commonConfiguration: tls-auth-clients optional', to: {}, says: redis.authClients}
- {from: 'commonConfiguration: rename-command keys hunter2', to: {}, says: clients that use the new name get an error}

# A sharded cluster, and what only looks like one
- {from: '{cluster: {nodes: 6}, persistence: {size: 40Gi}, redis: {resources: {limits: {memory: 2Gi}}}}', says: &sharded spreads its keys over several masters}
- {from: 'cluster: {nodes: 6, replicas: 1}', says: *sharded}
- {from: 'cluster: {nodes: 6}', chart: bitnami, says: *sharded}
- {from: '{usePassword: false, redis: {useAOFPersistence: "no", resources: {}}}', says: *sharded}
- {from: '{image: {repository: bitnamilegacy/valkey-cluster}, valkey: {resources: {}}}', says: *sharded}
- {from: 'redis-cluster: {metrics: {enabled: true}, redis: {resources: {}}}', says: *sharded}
- {from: 'spec: {source: {chart: redis-cluster, helm: {values: "metrics: {enabled: true}"}}}', says: *sharded}
- {from: '{architecture: cluster, clusterReplicaCount: 1}', says: *sharded}
- {from: 'cluster: {enabled: true, shards: 3}', chart: valkey, says: *sharded}
- {from: 'commonConfiguration: cluster-enabled yes', says: *sharded}
- {from: 'commonConfiguration: cluster-enabled no', to: {}}
- {from: 'cluster: {enabled: true, slaveCount: 4}', to: {replicas: 5}}
- {from: '{cluster: {enabled: false, shards: 3}, dataStorage: {enabled: true}}', chart: valkey, to: {}}
- {from: '{cluster: {nodes: 3}, redis: {enabled: true, persistence: {size: 3Gi}}}', to: {persistentVolume.size: 3Gi}}
- {from: '{cluster: {nodes: 3}, master: {persistence: {size: 3Gi}}}', chart: bitnami, to: {persistentVolume.size: 3Gi}}
- {from: 'redis-cluster: {sentinel: {enabled: true}, replica: {replicaCount: 5}}', to: {replicas: 5}}
- {from: '{redis-cluster: {enabled: false, cluster: {nodes: 6}}, redis: {master: {persistence: {size: 3Gi}}}}', to: {persistentVolume.size: 3Gi}}

# The parameters of an Application
- from: |
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    spec:
      source:
        repoURL: https://charts.bitnami.com/bitnami
        chart: redis
        helm:
          parameters:
            - {name: auth.enabled, value: "false"}
            - {name: sentinel.enabled, value: "true"}
            - {name: replica.replicaCount, value: "5"}
            - {name: replica.podLabels.a, value: "1", forceString: true}
            - {name: replica.podLabels.a, value: "2"}
            - {name: replica.persistence.size, value: "{{size}}"}
  to: {auth: false, passwordSecret: null, replicas: 5, labels.a: "1", persistentVolume.size: 8Gi}
  says: "replica.persistence.size: is not read, so this value is missing. Add what is missing to a copy of the file, and convert that."
- from: |
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    spec: {source: {chart: other, helm: {parameters: [{name: redis.master.priorityClassName, value: other}]}}}
    ---
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    spec:
      sources:
        - {chart: other, helm: {parameters: [{name: redis.master.priorityClassName, value: other}]}}
        - chart: shop
          helm:
            values: |
              redis: {architecture: standalone, master: {persistence: {size: 3Gi}}}
            parameters:
              - {name: redis.master.persistence.size, value: 4Gi}
              - {name: redis.auth.password, value: hunter2}
              - {name: global.storageClass, value: fast}
              - {name: auth.enabled, value: "false"}
  to: {persistentVolume.size: 4Gi, persistentVolume.storageClass: fast, passwordSecret: redis-password, priorityClassName: null}
- from: |
    apiVersion: argoproj.io/v1alpha1
    kind: Application
    spec: {source: {chart: redis, helm: {valuesObject: {master: {persistence: {size: "${SIZE}"}}}}}}
  says: with envsubst.
