# The default values of versions of the redis-ha chart: each version has what differs from the one before it, and null for a key
# that is gone. Facts without the chart's comments; "~" is a default of null. A version with a suffix is a fork's, without the keys
# that only the fork has.
# Versions that are missing here should have a mixture of their neighbours' defaults: a dozen files from between, of 3.2 to 4.35.10 and
# partly forks or unreleased, have no other keys than these and those of their own changes.
3.0.2-Z:
  image: {repository: redis, tag: 4.0.11-stretch, pullPolicy: IfNotPresent}
  replicas: 3
  redis:
    port: 6379
    masterGroupName: mymaster
    config: {min-slaves-to-write: 1, min-slaves-max-lag: 5, maxmemory: "0", maxmemory-policy: volatile-lru, save: "60 1", repl-diskless-sync: "yes", rdbcompression: "yes", rdbchecksum: "yes"}
    resources: {requests: {memory: 200Mi, cpu: 100m}, limits: {memory: 700Mi}}
  sentinel:
    port: 26379
    quorum: 2
    config: {down-after-milliseconds: 10000, failover-timeout: 180000, parallel-syncs: 5}
    resources: {requests: {memory: 200Mi, cpu: 100m}, limits: {memory: 200Mi}}
  securityContext: {runAsUser: 1000, fsGroup: 1000, runAsNonRoot: true}
  podAntiAffinity: soft
  podDisruptionBudget: {maxUnavailable: 1}
  auth: false
  persistentVolume: {enabled: true, accessModes: [ReadWriteOnce], size: 10Gi, annotations: {}}
3.5.0:
  podAntiAffinity: null
  image: {tag: 5.0.3-alpine}
  labels: {}
  serviceAccount: {create: true}
  rbac: {create: true}
  sysctlImage: {enabled: false, command: [], registry: docker.io, repository: bitnami/minideb, tag: latest, pullPolicy: Always, mountHostSys: false}
  redis: {config: {save: "900 1"}, resources: {}}
  sentinel: {resources: {}}
  affinity: |
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector: {matchLabels: {app: {{ template "redis-ha.name" . }}, release: {{ .Release.Name }}}}
          topologyKey: kubernetes.io/hostname
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            labelSelector: {matchLabels: {app: {{ template "redis-ha.name" . }}, release: {{ .Release.Name }}}}
            topologyKey: failure-domain.beta.kubernetes.io/zone
  exporter: {enabled: false, image: oliver006/redis_exporter, tag: v0.31.0, pullPolicy: IfNotPresent, port: 9121, scrapePath: /metrics, resources: {}, extraArgs: {}}
  podDisruptionBudget: {}
  authKey: auth
  init: {resources: {}}
  hostPath: {chown: true}
3.7.1:
  image: {tag: 5.0.5-alpine}
  hardAntiAffinity: true
  additionalAffinities: {}
  affinity: ""
3.8.0:
  haproxy:
    enabled: false
    readOnly: {enabled: false, port: 6380}
    replicas: 1
    image: {repository: haproxy, tag: 2.0.4, pullPolicy: IfNotPresent}
    annotations: {}
    resources: {}
    service: {type: ClusterIP, loadBalancerIP: "~", annotations: {}}
    serviceAccount: {create: true}
    exporter: {image: {repository: quay.io/prometheus/haproxy-exporter, tag: v0.9.0}, enabled: false, port: 9101}
    init: {resources: {}}
    timeout: {connect: 4s, server: 30s, client: 30s}
    securityContext: {runAsUser: 1000, fsGroup: 1000, runAsNonRoot: true}
  redis: {config: {min-slaves-to-write: null, min-slaves-max-lag: null, min-replicas-to-write: 1, min-replicas-max-lag: 5}}
  nodeSelector: {}
4.1.4:
  image: {tag: 5.0.7-alpine}
  haproxy:
    exporter: null
    replicas: 3
    metrics: {enabled: false, port: 9101, portName: exporter-port, scrapePath: /metrics, serviceMonitor: {enabled: false}}
    hardAntiAffinity: true
    additionalAffinities: {}
    affinity: ""
  sysctlImage: {repository: busybox, tag: 1.31.1}
  exporter: {tag: v1.3.2, serviceMonitor: {enabled: false}}
4.3.3:
  persistentVolume: {reclaimPolicy: ""}
4.4.1:
  image: {tag: 5.0.6-alpine}
  imagePullSecrets: []
  haproxy: {imagePullSecrets: [], stickyBalancing: false, timeout: {check: 2s}}
  sysctlImage: {resources: {}}
  sentinel: {config: {maxclients: 10000}}
4.4.6:
  haproxy: {emptyDir: {}}
  emptyDir: {}
4.5.3:
  exporter: {address: localhost}
4.13.1-fork:
  image: {tag: 6.0.7-alpine}
  ro_replicas: ""
  configmap: {labels: {}}
  serviceAccount: {automountToken: false}
  haproxy:
    labels: {}
    podSecurityPolicy: {create: false}
    metrics: {portName: http-exporter-port}
    timeout: {server: 330s, client: 330s}
    lifecycle: {}
  podSecurityPolicy: {create: false}
  redis:
    livenessProbe: &probe {initialDelaySeconds: 30, periodSeconds: 15, timeoutSeconds: 15, successThreshold: 1, failureThreshold: 5}
    readinessProbe: *probe
    lifecycle: {}
    annotations: {}
    updateStrategy: {type: RollingUpdate}
  sentinel: {auth: false, authKey: sentinel-password, livenessProbe: *probe, readinessProbe: *probe, lifecycle: {}}
  exporter:
    tag: v1.15.1
    portName: exporter-port
    livenessProbe: {initialDelaySeconds: 15, timeoutSeconds: 3, periodSeconds: 15}
    readinessProbe: {initialDelaySeconds: 15, timeoutSeconds: 3, periodSeconds: 15}
  persistentVolume: {reclaimPolicy: null}
  tls: {certFile: redis.crt, keyFile: redis.key, caCertFile: ca.crt}
  restore: {timeout: 600, s3: {source: false, access_key: "", secret_key: ""}, ssh: {source: false, key: ""}}
4.12.23:
  podManagementPolicy: OrderedReady
  haproxy: {podDisruptionBudget: {}, checkInterval: 1s}
  redis: {terminationGracePeriodSeconds: 60, extraVolumeMounts: []}
  sentinel: {readinessProbe: {successThreshold: 3}, extraVolumeMounts: []}
  exporter: {readinessProbe: {successThreshold: 2}}
  restore: {existingSecret: false, s3: {region: ""}}
  prometheusRule: {enabled: false, additionalLabels: {}, namespace: "~", interval: "~", rules: []}
  extraInitContainers: []
  extraContainers: []
  extraVolumes: []
  networkPolicy: {enabled: false, annotations: {}, labels: {}, ingressRules: [], egressRules: []}
4.14.0:
  image: {tag: 6.2.5-alpine}
  split_brain_detection: {interval: 60}
between 4.14.0 and 4.17.8:
  split_brain_detection: null
  splitBrainDetection: {interval: 60, resources: {}}
  haproxy:
    servicePort: 6379
    containerPort: 6379
    tls: {enabled: false, secretName: "", keyName: "~", certMountPath: /tmp/}
    image: {tag: 2.4.9}
    serviceAccountName: default
    checkFall: 1
  exporter: {tag: v1.27.0}
  prometheusRule: {interval: 10s}
  extraLabels: {}
4.17.8:
  serviceLabels: {}
  configmapTest: {image: {repository: koalaman/shellcheck, tag: v0.5.0}}
  haproxy:
    image: {tag: 2.6.2}
    service: {labels: {}, annotations: "~"}
    serviceAccountName: redis-sa
  redis:
    disableCommands: [FLUSHDB, FLUSHALL]
    lifecycle: {preStop: {exec: {command: [/bin/sh, /readonly-config/trigger-failover-if-master.sh]}}}
  topologySpreadConstraints: {enabled: false, maxSkew: "", topologyKey: "", whenUnsatisfiable: ""}
4.22.3:
  podSecurityPolicy: null
  image: {tag: 7.0.5-alpine3.16}
  configmapTest: {resources: {}}
  haproxy:
    podSecurityPolicy: null
    image: {tag: 2.6.4}
    securityContext: {runAsUser: 99, fsGroup: 99}
    containerSecurityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault}, capabilities: {drop: [ALL]}}
    tests: {resources: {}}
    IPv6: {enabled: true}
  sysctlImage: {tag: 1.34.1}
  containerSecurityContext: {runAsUser: 1000, runAsNonRoot: true, allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault}, capabilities: {drop: [ALL]}}
  exporter: {tag: v1.43.0}
  persistentVolume: {labels: {}}
4.27.7:
  global: {priorityClassName: ""}
  image: {repository: public.ecr.aws/docker/library/redis, tag: 7.2.4-alpine}
  serviceAccount: {annotations: {}}
  haproxy:
    deploymentStrategy: {type: RollingUpdate}
    image: {repository: public.ecr.aws/docker/library/haproxy, tag: 2.9.4-alpine}
    service: {externalIPs: {}}
    serviceAccount: {automountToken: false}
    metrics: {serviceMonitor: {labels: {}, endpointAdditionalProperties: {}}}
    networkPolicy: {enabled: false, annotations: {}, labels: {}, ingressRules: [], egressRules: []}
  sysctlImage: {registry: public.ecr.aws/docker/library}
  redis: {customCommand: [], customArgs: [], envFrom: []}
  sentinel: {customCommand: [], customArgs: []}
  exporter:
    tag: v1.57.0
    serviceMonitor: {labels: {}, endpointAdditionalProperties: {}}
    livenessProbe: &get {httpGet: {path: /metrics, port: 9121}}
    readinessProbe: *get
  restore: {redis: {source: false}}
4.29.2:
  fullNameOverride: ""
4.33.9:
  fullNameOverride: null
  global: {compatibility: {openshift: {adaptSecurityContext: auto}}}
  image: {tag: 8.0.3-alpine}
  fullnameOverride: ""
  nameOverride: ""
  priorityClassName: ""
  configmapTest: {image: {tag: v0.10.0}}
  serviceAccount: {name: ""}
  haproxy:
    image: {tag: 3.0.8-alpine}
    priorityClassName: ""
    service: {nodePort: "~", externalTrafficPolicy: "~", loadBalancerSourceRanges: []}
    serviceAccount: {automountToken: true}
    metrics: {serviceMonitor: {namespace: "", interval: "", telemetryPath: "", timeout: "", disableAPICheck: false}}
    customConfig: "~"
    extraConfig: "~"
  schedulerName: ""
  redis:
    tlsPort: "~"
    tlsReplication: "~"
    authClients: ""
    livenessProbe: {enabled: true}
    readinessProbe: {enabled: true}
    startupProbe: {enabled: true, initialDelaySeconds: 30, periodSeconds: 15, timeoutSeconds: 15, successThreshold: 1, failureThreshold: 5}
    customConfig: "~"
  sentinel:
    tlsPort: "~"
    tlsReplication: "~"
    authClients: ""
    password: "~"
    existingSecret: ""
    livenessProbe: {enabled: true}
    readinessProbe: {enabled: true}
    startupProbe: {enabled: true, initialDelaySeconds: 5, periodSeconds: 10, timeoutSeconds: 15, successThreshold: 1, failureThreshold: 3}
    customConfig: ""
  exporter:
    image: quay.io/oliver006/redis_exporter
    tag: v1.67.0
    script: ""
    serviceMonitor: {namespace: "", interval: "", telemetryPath: "", timeout: "", disableAPICheck: false}
  redisPassword: "~"
  existingSecret: "~"
  persistentVolume: {storageClass: "~"}
  hostPath: {path: ""}
  tls: {dhParamsFile: "~"}
  restore: {s3: {source: ""}, ssh: {source: ""}, redis: {source: ""}}
  networkPolicy: {egressRules: [{selectors: [{namespaceSelector: {}}, {ipBlock: {cidr: 169.254.0.0/16}}], ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}]}
4.35.0:
  image: {tag: 8.2.2-alpine}
  haproxy: {deploymentAnnotations: {}, podAnnotations: {}}
  redis: {minReadySeconds: 0, podAnnotations: {}}
  tolerations: []
  exporter: {serviceMonitor: {relabelings: [], metricRelabelings: []}}
  authSecretAnnotations: {}
  splitBrainDetection: {retryInterval: 10}
4.35.9:
  haproxy: {additionalPorts: [], timeout: {tunnel: 1h}}
  sentinel: {bind: "~", resolveHostnames: "~", announceHostnames: "~"}
  splitBrainDetection:
    livenessProbe: {initialDelaySeconds: 30, periodSeconds: 15, timeoutSeconds: 15, successThreshold: 1, failureThreshold: 5, exec: {command: [cat, /readonly-config/redis.conf]}}
    readinessProbe: {initialDelaySeconds: 30, periodSeconds: 15, timeoutSeconds: 15, successThreshold: 1, failureThreshold: 5, exec: {command: [sh, -c, "test -d /proc/1"]}}
4.39.0:
  image: {tag: 8.8.0-alpine}
  configmapTest: {image: {tag: v0.11.0}}
  haproxy: {image: {tag: 3.3.10-alpine}, service: {clusterIP: "", ipFamilyPolicy: "", ipFamilies: []}}
  sysctlImage: {tag: 1.38.0}
  exporter: {tag: v1.86.0}
4.53.0:
  image: {tag: 8.12.2-alpine}
  statefulSetSuffix: server
  dataVolumeOverride: ""
  announceServices: {headless: false}
  ipFamilyPolicy: ""
  ipFamilies: []
  haproxy:
    image: {tag: 3.5.0-alpine}
    timeout: {queue: ""}
    backendMaxConn: ""
    resolvers: {enabled: false, clusterDomain: cluster.local, preferFamily: ipv4, holdValid: 10s}
    nodeSelector: {}
    globalConfig: "~"
  redis: {availabilityZone: {enabled: false}, livenessProbe: {override: {}}, readinessProbe: {override: {}}, startupProbe: {override: {}}}
  sentinel:
    livenessProbe: {override: {}}
    readinessProbe: {override: {}}
    startupProbe: {override: {}}
    lifecycle: {preStop: {exec: {command: [/bin/sh, /health/sentinel_prestop.sh]}}}
  topologySpreadConstraints: {matchLabelKeys: [], nodeTaintsPolicy: ""}
  persistentVolumeClaimRetentionPolicy: {enabled: false, whenDeleted: Retain, whenScaled: Retain}
  restore: {removeStaleTemporaryFiles: false}
  splitBrainDetection: {masterlessWaitRounds: 12, masterlessConfirmations: 5, masterlessConfirmInterval: 5, promoteScanAttempts: 6, maxStaleMasterFailures: 3, startupProbe: {}}
