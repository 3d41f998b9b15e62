volume-name-twice:
  of: stateful-set
  keeps:
    - spec.template.spec.volumes: [{name: config, configMap: {name: cache}}, {name: data, emptyDir: {}}]
  breaks:
    - spec.template.spec.volumes: [{name: config, configMap: {name: cache}}, {name: config, emptyDir: {}}]
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.volumes[shared-socket].name: data

volume-source:
  of: stateful-set
  keeps:
    - spec.template.spec.volumes:
        - {name: data, emptyDir: null, persistentVolumeClaim: {claimName: data}}
        - {name: config, configMap: {name: cache}}
        - {name: scratch, emptyDir: null}
  breaks:
    - spec.template.spec.volumes:
        - {name: data, emptyDir: {}, persistentVolumeClaim: {claimName: data}}
        - {name: config, configMap: null}
        - {name: nothing}
        - {name: patched, configMap: {defaultMode: 493}, projected: {sources: [{configMap: {name: cache}}]}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.volumes[data].emptyDir: null
    - Deployment/orders-redis-ha-haproxy spec.template.spec.volumes[data].hostPath: {path: /srv/haproxy}

incomplete-volume:
  of: stateful-set
  keeps:
    - spec.template.spec.volumes:
        - {name: config, configMap: {name: cache}}
        - {name: auth, secret: {secretName: auth}}
        - {name: claim, persistentVolumeClaim: {claimName: data}}
        - {name: host, hostPath: {path: /var/..data}}
        - name: all
          projected:
            sources: [{secret: {name: auth}}]
  breaks:
    - spec.template.spec.volumes:
        - {name: config, configMap: {}}
        - {name: auth, secret: {secretName: ''}}
        - {name: claim, persistentVolumeClaim: {claimName: ''}}
        - {name: host, hostPath: {path: /var/../data}}
        - name: all
          projected:
            sources: [{secret: {items: []}}]
    - spec.template.spec.volumes: [{name: host, hostPath: {}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[config].projected.sources[1].configMap.name: null

bad-volume-item:
  of: stateful-set
  keeps:
    - spec.template.spec.volumes:
        - name: config
          configMap: {name: cache, items: [{key: a, path: etc/redis.conf}, {key: b, path: up}]}
        - name: all
          projected:
            sources:
              - configMap: {name: cache, items: [{key: a, path: redis.conf}]}
              - secret: {name: auth, items: [{key: a, path: auth}]}
              - {serviceAccountToken: {path: token}}
  breaks:
    - spec.template.spec.volumes:
        - name: config
          configMap: {name: cache, items: [{key: '', path: /etc/redis.conf}, {key: b, path: ../up}]}
        - name: all
          projected:
            sources:
              - configMap: {name: cache, items: [{key: a, path: redis.conf}]}
              - secret: {name: auth, items: [{key: a, path: redis.conf}]}
              - {serviceAccountToken: {path: ''}}
    - spec.template.spec.volumes: [{name: config, secret: {secretName: auth, items: [{key: a, path: ''}]}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[config].configMap.items:
        - {key: redis.conf, path: /redis.conf}

decimal-mode:
  of: stateful-set
  keeps:
    - spec.template.spec.volumes:
        - {name: auth, secret: {secretName: auth, defaultMode: 0400}}
        - name: config
          configMap: {name: cache, items: [{key: redis.conf, path: redis.conf, mode: 420}]}
        - name: all
          projected:
            defaultMode: 0440
            sources: [{configMap: {name: cache}}]
  breaks:
    - spec.template.spec.volumes:
        - {name: auth, secret: {secretName: auth, defaultMode: 400}}
        - name: config
          configMap: {name: cache, items: [{key: redis.conf, path: redis.conf, mode: 444}]}
        - name: all
          projected:
            defaultMode: 440
            sources: [{configMap: {name: cache}}]
    - spec.template.spec.volumes: [{name: info, downwardAPI: {defaultMode: 500}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[health].configMap.defaultMode: 444

unknown-medium:
  of: stateful-set
  keeps:
    - spec.template.spec.volumes:
        - {name: conf, emptyDir: {medium: Memory}}
        - {name: data, emptyDir: {}}
        - {name: disk, emptyDir: {medium: ''}}
        - {name: pages, emptyDir: {medium: HugePages-2Mi}}
  breaks:
    - spec.template.spec.volumes: [{name: conf, emptyDir: {medium: memory}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[conf].emptyDir.medium: memory

unused-volume:
  of: stateful-set
  keeps:
    - spec.template.spec:
        initContainers:
          - {name: init, image: redis:8.2-alpine, volumeMounts: [{name: old, mountPath: /old}]}
        containers:
          - name: redis
            image: redis:8.2-alpine
            volumeMounts: [{name: conf, mountPath: /conf}]
            volumeDevices: [{name: data, devicePath: /dev/x}]
        volumes: [{name: conf, emptyDir: {}}, {name: old, emptyDir: {}}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
  breaks:
    - spec.template.spec.containers[redis].volumeMounts: [{name: conf, mountPath: /conf}]
      spec.template.spec.volumes: [{name: conf, emptyDir: {}}, {name: old, emptyDir: {}}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].volumeMounts[shared-socket]: null

claim-access-modes:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec: {volumes: [{name: scratch, emptyDir: {}}]}
        volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOncePod]}}
      add:
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: mixed}
          spec: {accessModes: [ReadOnlyMany, ReadWriteOnce]}
  breaks:
    - add:
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: mixed}
          spec: {accessModes: [ReadWriteOncePod, ReadWriteOnce]}
    - spec:
        template:
          spec:
            volumes:
              - name: scratch
                ephemeral: {volumeClaimTemplate: {spec: {accessModes: []}}}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].spec.accessModes: []
    - of: surrounded
      PersistentVolumeClaim/backup spec.accessModes: [ReadWriteOnce, ReadWriteOncePod]

claim-storage:
  of: stateful-set
  keeps:
    - spec:
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {resources: {requests: {storage: 10Gi}}}
      add:
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: something}
          spec: {resources: {requests: {storage: 1}}}
  breaks:
    - add:
        - apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: nothing}
          spec: {resources: {requests: {storage: 0Gi}}}
    - spec:
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {resources: {limits: {storage: 10Gi}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].spec.resources.requests: null

claim-template-name:
  of: stateful-set
  keeps:
    - spec:
        volumeClaimTemplates: [{metadata: {name: data}}, {metadata: {name: backup}}]
    - metadata.name: other
      spec:
        volumeClaimTemplates: [{metadata: {name: data}}]
  breaks:
    - spec:
        volumeClaimTemplates:
          - {spec: {accessModes: [ReadWriteOnce]}}
          - {metadata: {name: Redis_Data}}
          - {metadata: {name: data}}
          - {metadata: {name: data}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].metadata.name: redis_data

claim-hides-volume:
  of: stateful-set
  keeps:
    - spec.template.spec.containers[redis].volumeMounts: [{name: data, mountPath: /data}]
      spec.template.spec.volumes: [{name: tmp, emptyDir: {}}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
  breaks:
    - spec.template.spec.containers[redis].volumeMounts: [{name: data, mountPath: /data}]
      spec.template.spec.volumes: [{name: data, emptyDir: {}}]
      spec.volumeClaimTemplates: [{metadata: {name: data}}]
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[+]: {name: data, emptyDir: {}}
