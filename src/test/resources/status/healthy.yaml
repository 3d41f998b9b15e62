# A healthy release as the API server, Redis, Sentinel and HAProxy describe it. Answers is no object of Kubernetes.
--- {kind: ConfigMap, metadata: {name: conf}, data: {redis.conf: "port 6379\nmaxclients 5000\nmaxmemory 0\nmasterauth secret\n"}}
--- {kind: Secret, metadata: {name: redis}, stringData: {auth: secret}}
--- {kind: StatefulSet, metadata: {name: redis-ha-server}, spec: {replicas: 3, selector: {matchLabels: {app: redis-ha}}, volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 10Gi}}}}]}}
--- {kind: Deployment, metadata: {name: redis-ha-haproxy}, spec: {replicas: 1, selector: {matchLabels: {app: redis-ha-haproxy}}}}
--- {kind: Service, metadata: {name: redis-ha-haproxy}, spec: {clusterIP: 10.2.0.9, selector: {app: redis-ha-haproxy}, ports: [{name: tcp-haproxy, port: 6379}]}}
--- {kind: Service, metadata: {name: redis-ha-announce-0, labels: {app: redis-ha}}, spec: {clusterIP: 10.2.0.0, publishNotReadyAddresses: true, selector: {app: redis-ha, statefulset.kubernetes.io/pod-name: redis-ha-server-0}, ports: [{name: tcp-server, port: 6379}, {name: tcp-sentinel, port: 26379}]}}
--- {kind: Service, metadata: {name: redis-ha-announce-1, labels: {app: redis-ha}}, spec: {clusterIP: 10.2.0.1, publishNotReadyAddresses: true, selector: {app: redis-ha, statefulset.kubernetes.io/pod-name: redis-ha-server-1}, ports: [{name: tcp-server, port: 6379}, {name: tcp-sentinel, port: 26379}]}}
--- {kind: Service, metadata: {name: redis-ha-announce-2, labels: {app: redis-ha}}, spec: {clusterIP: 10.2.0.2, publishNotReadyAddresses: true, selector: {app: redis-ha, statefulset.kubernetes.io/pod-name: redis-ha-server-2}, ports: [{name: tcp-server, port: 6379}, {name: tcp-sentinel, port: 26379}]}}
--- {kind: Pod, metadata: {name: redis-ha-server-0, creationTimestamp: '2026-01-01T00:00:00Z', labels: {release: redis-ha, app: redis-ha, controller-revision-hash: a}},
  spec: {nodeName: node-1, volumes: [{name: data, persistentVolumeClaim: {claimName: data-redis-ha-server-0}}], containers: [
    {name: redis, image: redis, ports: [{name: redis, containerPort: 6379}], env: [{name: AUTH, valueFrom: {secretKeyRef: {name: redis, key: auth}}}], resources: {limits: {memory: 64Mi}}, volumeMounts: [{name: data, mountPath: /data}]},
    {name: sentinel, image: redis, ports: [{name: sentinel, containerPort: 26379}], volumeMounts: [{name: data, mountPath: /data}]}]},
  status: {phase: Running, podIP: 10.3.0.0, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T00:01:00Z'}], containerStatuses: [{restartCount: 0}]}}
--- {kind: Pod, metadata: {name: redis-ha-server-1, creationTimestamp: '2026-01-01T00:00:01Z', labels: {release: redis-ha, app: redis-ha, controller-revision-hash: a}},
  spec: {nodeName: node-2, volumes: [{name: data, persistentVolumeClaim: {claimName: data-redis-ha-server-1}}], containers: [
    {name: redis, image: redis, ports: [{name: redis, containerPort: 6379}], env: [{name: AUTH, valueFrom: {secretKeyRef: {name: redis, key: auth}}}], resources: {limits: {memory: 64Mi}}, volumeMounts: [{name: data, mountPath: /data}]},
    {name: sentinel, image: redis, ports: [{name: sentinel, containerPort: 26379}], volumeMounts: [{name: data, mountPath: /data}]}]},
  status: {phase: Running, podIP: 10.3.0.1, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T00:01:00Z'}], containerStatuses: [{restartCount: 0}]}}
--- {kind: Pod, metadata: {name: redis-ha-server-2, creationTimestamp: '2026-01-01T00:00:02Z', labels: {release: redis-ha, app: redis-ha, controller-revision-hash: a}},
  spec: {nodeName: node-3, volumes: [{name: data, persistentVolumeClaim: {claimName: data-redis-ha-server-2}}], containers: [
    {name: redis, image: redis, ports: [{name: redis, containerPort: 6379}], env: [{name: AUTH, valueFrom: {secretKeyRef: {name: redis, key: auth}}}], resources: {limits: {memory: 64Mi}}, volumeMounts: [{name: data, mountPath: /data}]},
    {name: sentinel, image: redis, ports: [{name: sentinel, containerPort: 26379}], volumeMounts: [{name: data, mountPath: /data}]}]},
  status: {phase: Running, podIP: 10.3.0.2, conditions: [{type: Ready, status: 'True', lastTransitionTime: '2026-01-01T00:01:00Z'}], containerStatuses: [{restartCount: 0}]}}
--- {kind: Pod, metadata: {name: redis-ha-haproxy-x, creationTimestamp: '2026-01-01T00:00:00Z', labels: {release: redis-ha, app: redis-ha-haproxy}},
  spec: {nodeName: node-1, containers: [{name: haproxy, image: haproxy, ports: [{name: redis, containerPort: 6379}]}]},
  status: {phase: Running, podIP: 10.3.0.9, conditions: [{type: Ready, status: 'True'}], containerStatuses: [{restartCount: 1}]}}
--- {kind: Answers, metadata: {name: redis-ha-server-0}, volumes: {/data: 20}, redis: {run_id: id0, role: master, connected_slaves: 2, min_slaves_good_slaves: 2, master_repl_offset: 90000, used_memory: 1500000, used_memory_human: 1.43M, db0: 'keys=1200,expires=3,avg_ttl=0'},
  config: {maxclients: 5000, maxmemory: 0, min-replicas-to-write: 1, masterauth: right, replica-announce-ip: 10.2.0.0},
  sentinel: {name: mymaster, ip: 10.2.0.0, port: 6379, flags: master, num-other-sentinels: 2, quorum: 2, config-epoch: 4}, peers: [{flags: slave, ip: 10.2.0.1, port: 6379}, {flags: sentinel, ip: 10.2.0.1, port: 26379}, {flags: slave, ip: 10.2.0.2, port: 6379}, {flags: sentinel, ip: 10.2.0.2, port: 26379}]}
--- {kind: Answers, metadata: {name: redis-ha-server-1}, volumes: {/data: 20}, redis: {run_id: id1, role: slave, master_host: 10.2.0.0, master_link_status: up, master_last_io_seconds_ago: 1, slave_repl_offset: 86000, used_memory: 1500000, used_memory_human: 1.43M, db0: 'keys=1200,expires=3,avg_ttl=0'},
  config: {maxclients: 5000, maxmemory: 0, min-replicas-to-write: 1, masterauth: right, replica-announce-ip: 10.2.0.1},
  sentinel: {name: mymaster, ip: 10.2.0.0, port: 6379, flags: master, num-other-sentinels: 2, quorum: 2, config-epoch: 4}, peers: [{flags: slave, ip: 10.2.0.1, port: 6379}, {flags: sentinel, ip: 10.2.0.1, port: 26379}, {flags: slave, ip: 10.2.0.2, port: 6379}, {flags: sentinel, ip: 10.2.0.2, port: 26379}]}
--- {kind: Answers, metadata: {name: redis-ha-server-2}, volumes: {/data: 20}, redis: {run_id: id2, role: slave, master_host: 10.2.0.0, master_link_status: up, master_last_io_seconds_ago: 1, slave_repl_offset: 82000, used_memory: 1500000, used_memory_human: 1.43M, db0: 'keys=1200,expires=3,avg_ttl=0'},
  config: {maxclients: 5000, maxmemory: 0, min-replicas-to-write: 1, masterauth: right, replica-announce-ip: 10.2.0.2},
  sentinel: {name: mymaster, ip: 10.2.0.0, port: 6379, flags: master, num-other-sentinels: 2, quorum: 2, config-epoch: 4}, peers: [{flags: slave, ip: 10.2.0.1, port: 6379}, {flags: sentinel, ip: 10.2.0.1, port: 26379}, {flags: slave, ip: 10.2.0.2, port: 6379}, {flags: sentinel, ip: 10.2.0.2, port: 26379}]}
--- {kind: Answers, metadata: {name: redis-ha-haproxy-x}, redis: {run_id: id0, role: master}, votes: {0: 3}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-redis-ha-server-0}
spec: {resources: {requests: {storage: 10Gi}}}
status: {capacity: {storage: 10Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-redis-ha-server-1}
spec: {resources: {requests: {storage: 10Gi}}}
status: {capacity: {storage: 10Gi}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-redis-ha-server-2}
spec: {resources: {requests: {storage: 10Gi}}}
status: {capacity: {storage: 10Gi}}
