bad-user-id:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            securityContext: {fsGroup: 0, runAsGroup: 1000, supplementalGroups: [1000]}
            containers: [{name: redis, securityContext: {runAsUser: 2147483647}}]
    - spec.template.spec.securityContext.supplementalGroups: [0]
  breaks:
    - spec:
        template:
          spec:
            securityContext: {fsGroup: 2147483648, runAsGroup: 3000000000, supplementalGroups: [-5, 1000, 2147483648]}
            containers: [{name: redis, securityContext: {runAsUser: 4294967295}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.securityContext.fsGroup: 4294967295

root-though-non-root:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            securityContext: {runAsNonRoot: true, runAsUser: 1000}
            containers:
              - {name: redis}
              - {name: sysctl, securityContext: {runAsUser: 0, runAsNonRoot: false}}
              - {name: sentinel, securityContext: {runAsUser: 1001}}
  breaks:
    - spec:
        template:
          spec:
            securityContext: {runAsNonRoot: true, runAsUser: 1000}
            containers: [{name: redis}, {name: sysctl, securityContext: {runAsUser: 0}}]
    - metadata.name: other
      spec:
        template:
          spec:
            securityContext: {runAsUser: 0}
            containers: [{name: redis, securityContext: {runAsNonRoot: true}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].securityContext.runAsUser: 0
    - Deployment/orders-redis-ha-haproxy spec.template.spec.securityContext.runAsUser: 0

escalation-contradicted:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                securityContext: {allowPrivilegeEscalation: false, capabilities: {add: [NET_ADMIN]}}
              - {name: sysctl, securityContext: {privileged: true}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                securityContext:
                  allowPrivilegeEscalation: false
                  privileged: true
                  capabilities: {add: [NET_ADMIN, CAP_SYS_ADMIN]}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.initContainers[config-init].securityContext.privileged: true

localhost-profile:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            securityContext: {seccompProfile: {type: RuntimeDefault}}
            containers:
              - name: redis
                securityContext:
                  seccompProfile: {type: Localhost, localhostProfile: redis/strict..json}
                  appArmorProfile: {type: Localhost, localhostProfile: redis}
  breaks:
    - spec:
        template:
          spec:
            securityContext: {seccompProfile: {type: RuntimeDefault, localhostProfile: redis.json}}
            containers:
              - name: redis
                securityContext:
                  seccompProfile: {type: Localhost, localhostProfile: ../redis.json}
                  appArmorProfile: {type: Localhost}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].securityContext.seccompProfile.type: Localhost

bad-sysctl:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            hostNetwork: false
            hostIPC: false
            securityContext:
              sysctls:
                - {name: net.core.somaxconn, value: '1024'}
                - {name: kernel.shmmax, value: '1'}
                - {name: net.ipv4.ip_local_port_range, value: 1024 65535}
                - {name: net/ipv4/tcp_syncookies, value: '1'}
                - {name: net.ipv4.conf.eth0/1.accept_redirects, value: '1'}
            containers: [{name: redis}]
  breaks:
    - spec:
        template:
          spec:
            hostNetwork: true
            hostIPC: true
            securityContext:
              sysctls:
                - {name: net.core.somaxconn, value: '1024'}
                - {name: kernel.shmmax, value: '1'}
                - {name: fs.mqueue.msg_max, value: '1'}
                - {name: Kernel.Sem, value: '1'}
                - {name: net/core/somaxconn, value: '1024'}
                - {name: kernel.shmmax, value: '2'}
                - {name: kernel.sem, value: '1'}
                - {name: vm.overcommit_memory, value: '1'}
            containers: [{name: redis}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.hostNetwork: true
      StatefulSet/orders-redis-ha-server spec.template.spec.securityContext.sysctls:
        - {name: net.ipv4.tcp_syncookies, value: '1'}
    - StatefulSet/orders-redis-ha-server spec.template.spec.securityContext.sysctls:
        - {name: vm.overcommit_memory, value: '1'}

unsafe-sysctl:
  of: stateful-set
  keeps:
    - spec.template.spec.securityContext.sysctls:
        - {name: net.ipv4.tcp_keepalive_time, value: '60'}
        - {name: net/ipv4/tcp_syncookies, value: '1'}
  breaks:
    - spec.template.spec.securityContext.sysctls:
        - {name: net.core.somaxconn, value: '1024'}
        - {name: kernel.shmmax, value: '1'}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.securityContext.sysctls:
        - {name: net.core.somaxconn, value: '10000'}

host-namespace-conflict:
  of: stateful-set
  keeps:
    - spec.template.spec.hostUsers: false
      spec.template.spec.shareProcessNamespace: true
      add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector: {matchLabels: {app: cache}}
            template:
              metadata: {labels: {app: cache}}
              spec:
                hostUsers: true
                hostNetwork: true
                hostPID: true
                containers: [{name: redis, image: redis:8.2-alpine}]
  breaks:
    - spec.template.spec.hostUsers: false
      spec.template.spec.hostNetwork: true
      spec.template.spec.hostIPC: true
    - add:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: cache}
          spec:
            selector: {matchLabels: {app: cache}}
            template:
              metadata: {labels: {app: cache}}
              spec: {shareProcessNamespace: true, hostPID: true, containers: [{name: redis, image: redis:8.2-alpine}]}
    - spec.template.spec.hostUsers: false
      spec.template.spec.hostPID: true
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.hostNetwork: true
      Deployment/orders-redis-ha-haproxy spec.template.spec.hostUsers: false

pod-security-enforced:
  of:
    - apiVersion: v1
      kind: Namespace
      metadata: {name: data, labels: {pod-security.kubernetes.io/enforce: restricted}}
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: cache, namespace: data}
      spec:
        replicas: 3
        serviceName: cache
        selector: {matchLabels: {app: cache}}
        template:
          metadata: {labels: {app: cache}}
          spec:
            securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
            containers:
              - name: redis
                image: redis:8.2
                command: [redis-server, /conf/redis.conf]
                ports: [{name: redis, containerPort: 6379}]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              - name: sentinel
                image: redis:8.2
                command: [redis-sentinel, /conf/sentinel.conf]
                ports: [{name: sentinel, containerPort: 26379}]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  keeps:
    - Namespace/data metadata.labels:
        pod-security.kubernetes.io/enforce: baseline
        pod-security.kubernetes.io/warn: restricted
        pod-security.kubernetes.io/audit: restricted
      StatefulSet/cache spec.template.spec.containers[sentinel].securityContext: null
    - Namespace/data metadata.labels:
        pod-security.kubernetes.io/enforce: baseline
        pod-security.kubernetes.io/enforce-version: v1.33
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe: {tcpSocket: {host: cache, port: 6379}}
    - Namespace/data metadata.labels.'pod-security.kubernetes.io/enforce': privileged
      StatefulSet/cache spec.template.spec.securityContext: null
      StatefulSet/cache spec.template.spec.hostPID: true
    - StatefulSet/cache spec.template.spec.securityContext: null
      StatefulSet/cache spec.template.spec.hostPID: true
      Namespace/data: null
    - StatefulSet/cache metadata.namespace: null
      StatefulSet/cache spec.template.spec.hostPID: true
  breaks:
    - StatefulSet/cache spec.template.spec.containers[sentinel].securityContext: null
    - Namespace/data metadata.labels.'pod-security.kubernetes.io/enforce': baseline
      StatefulSet/cache spec.template.spec.hostPID: true
    - Namespace/data metadata.labels.'pod-security.kubernetes.io/enforce': restrictive
      StatefulSet/cache spec.template.spec.securityContext: {runAsUser: 0}
    - Namespace/data metadata.labels:
        pod-security.kubernetes.io/enforce: baseline
        pod-security.kubernetes.io/enforce-version: latest
      StatefulSet/cache spec.template.spec.containers[redis].livenessProbe: {tcpSocket: {host: cache, port: 6379}}
    - Namespace/data metadata.labels.'pod-security.kubernetes.io/enforce': baseline
      StatefulSet/cache: null
      add:
        - apiVersion: batch/v1
          kind: CronJob
          metadata: {name: backup, namespace: data}
          spec:
            schedule: '0 3 * * *'
            jobTemplate:
              spec:
                template:
                  spec:
                    restartPolicy: Never
                    containers: [{name: backup, image: backup:1, securityContext: {privileged: true}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.initContainers[config-init].securityContext.allowPrivilegeEscalation: true
      add:
        - apiVersion: v1
          kind: Namespace
          metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: restricted}}
    - StatefulSet/orders-redis-ha-server spec.template.spec.hostNetwork: true
      add:
        - apiVersion: v1
          kind: Namespace
          metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}
