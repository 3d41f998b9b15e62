bad-name-in-pod:
  of: stateful-set
  keeps:
    - spec.template.spec:
        hostname: cache-0
        subdomain: cache
        serviceAccountName: redis-ha
        priorityClassName: system-cluster-critical
        nodeName: node-1.example.com
        runtimeClassName: gvisor
        containers: [{name: redis, image: redis:8.2-alpine}]
  breaks:
    - spec.template.spec:
        hostname: Cache.0
        subdomain: cache.default
        serviceAccountName: redis_ha
        priorityClassName: High
        nodeName: node/1
        runtimeClassName: g visor
        containers: [{name: redis, image: redis:8.2-alpine}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.priorityClassName: High Priority

bad-dns-config:
  of:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache}
      spec:
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            dnsPolicy: None
            dnsConfig: {nameservers: ['fd00::10']}
            containers: [{name: redis, image: redis:8.2-alpine}]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cache}
      spec:
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            dnsConfig:
              nameservers: [10.0.0.10, 10.0.0.11, 'fd00::1']
              searches:
                - s0.example.com
                - s1.example.com
                - s2.example.com
                - s3.example.com
                - s4.example.com
                - s5.example.com
                - s6.example.com
                - s7.example.com
                - s8.example.com
                - s9.example.com
                - s10.example.com
                - s11.example.com
                - s12.example.com
                - s13.example.com
                - s14.example.com
                - s15.example.com
                - s16.example.com
                - s17.example.com
                - s18.example.com
                - s19.example.com
                - s20.example.com
                - s21.example.com
                - s22.example.com
                - s23.example.com
                - s24.example.com
                - s25.example.com
                - s26.example.com
                - s27.example.com
                - s28.example.com
                - s29.example.com
                - s30.example.com
                - s31.example.com
            containers: [{name: redis, image: redis:8.2-alpine}]
  breaks:
    - StatefulSet/cache spec.template.spec.dnsConfig: null
    - Deployment/cache spec.template.spec.dnsConfig.nameservers: [10.0.0.10, 10.0.0.11, 10.0.0.300, 'fd00::1']
      Deployment/cache spec.template.spec.dnsConfig.searches[+]: s32.example.com
    - add:
        - apiVersion: v1
          kind: Pod
          metadata: {name: cache}
          spec:
            dnsConfig:
              searches:
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
                - xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
            containers: [{name: redis, image: redis:8.2-alpine}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.dnsPolicy: None
    - of: surrounded
      Deployment/insight spec.template.spec.dnsConfig.nameservers: [10.0.0.10, 10.0.0.11, 10.0.0.12, 10.0.0.13]

bad-host-alias:
  of: stateful-set
  keeps:
    - spec.template.spec.hostAliases:
        - {ip: 10.0.0.255, hostnames: [cache.local]}
        - {ip: 'fd00::1', hostnames: [cache-0.local]}
  breaks:
    - spec.template.spec.hostAliases:
        - {ip: 10.0.0.256, hostnames: [cache.local]}
        - {ip: 'fd00::g', hostnames: [cache_0.local]}
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.hostAliases[0].ip: 10.0.0.256

repeated-pod-entry:
  of: stateful-set
  keeps:
    - spec.template.spec.hostAliases: [{ip: 10.0.0.1, hostnames: [a, b]}, {ip: 10.0.0.2, hostnames: [b]}]
      spec.template.spec.imagePullSecrets: [{name: pull}, {name: pull-2}]
  breaks:
    - spec.template.spec.hostAliases: [{ip: 10.0.0.1, hostnames: [a]}, {ip: 10.0.0.1, hostnames: [b]}]
      spec.template.spec.imagePullSecrets: [{name: pull}, {name: pull}, {name: ''}]
  mutants:
    - of: surrounded
      Deployment/insight spec.template.spec.hostAliases[+]: {ip: 10.0.0.7, hostnames: [older-cache.example.com]}

template-ends:
  of: stateful-set
  keeps:
    - spec.template.spec.restartPolicy: Always
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector: {matchLabels: {app: cache}}
            template:
              metadata: {labels: {app: cache}}
              spec: {containers: [{name: redis, image: redis:8.2-alpine}]}
        - apiVersion: v1
          kind: Pod
          metadata: {name: cache}
          spec: {restartPolicy: Never, activeDeadlineSeconds: 600, containers: [{name: redis, image: redis:8.2-alpine}]}
  breaks:
    - spec.template.spec.restartPolicy: OnFailure
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector: {matchLabels: {app: cache}}
            template:
              metadata: {labels: {app: cache}}
              spec: {activeDeadlineSeconds: 600, containers: [{name: redis, image: redis:8.2-alpine}]}
    - each: [DaemonSet, ReplicaSet]
      kind: EACH
      spec.template.spec.restartPolicy: Never
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.restartPolicy: OnFailure
