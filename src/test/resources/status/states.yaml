# Changes of healthy.yaml (see ObjectEdit) that bring about each state. states.txt has what redisha prints for them.
old-password:
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-1 failures: {redis: WRONGPASS invalid username-password pair or user is disabled.}
joining:
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 redis.slave_priority: 0
  Answers/redis-ha-server-0 redis.master_host: redis-old.redis.svc
  Answers/redis-ha-haproxy-x redis.run_id: old
join-fails:
  Answers/redis-ha-server-0 redis: {role: slave, slave_priority: 0, master_host: redis-old.redis.svc, master_link_status: up, unexpected_error_replies: 1}
two-masters:
  Answers/redis-ha-server-1 redis.role: master
no-master:
  Answers/redis-ha-server-0 redis.role: slave
too-few-members:
  StatefulSet/redis-ha-server spec.replicas: 1
  Pod/redis-ha-server-1: null
  Pod/redis-ha-server-2: null
no-quorum:
  Answers/redis-ha-server-1 sentinel: {}
  Answers/redis-ha-server-1 silence: {sentinel: 12}
  Answers/redis-ha-server-2 sentinel: {}
  Answers/redis-ha-server-2 silence: {sentinel: 11}
  Answers/redis-ha-server-0 peers: [{flags: 's_down,sentinel', ip: 10.2.0.1}, {flags: 's_down,sentinel', ip: 10.2.0.2}]
sentinels-disagree:
  Answers/redis-ha-server-1 sentinel.ip: 10.2.0.1
failover:
  Answers/redis-ha-server-1 sentinel.last-ok-ping-reply: 3000
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: nothing listens on this port of the pod}
changing:
  Answers/redis-ha-server-1 redis.role: master
  Answers/redis-ha-server-1 steady: 1
announce-missing:
  Service/redis-ha-announce-2: null
announce-empty:
  Service/redis-ha-announce-2 spec.selector.app: other
node-lost:
  Pod/redis-ha-server-2 status.conditions: []
  Answers/redis-ha-server-2 lost: node-3
  Answers/redis-ha-server-2 redis: {}
pending-cordoned:
  Pod/redis-ha-server-2 status: {phase: Pending}
  Answers/redis-ha-server-2 noNode: {sentence: '0/3 nodes are available: 3 node(s) were unschedulable.', opened: node-3}
  Answers/redis-ha-server-2 redis: {}
pending:
  Pod/redis-ha-server-2 status: {phase: Pending}
  Answers/redis-ha-server-2 noNode: {sentence: '0/3 nodes are available: 3 Insufficient memory.', opened: ''}
  Answers/redis-ha-server-2 redis: {}
starting:
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
change-stalled:
  ConfigMap/conf data.'settings.sh': "REDIS_TLS=--tls\nGROUP=other\nREDIS_PORT=6379\nSENTINEL_TLS=\nSENTINEL_PORT=26380\n"
  Answers/redis-ha-server-2 sentinel.quorum: 1000
  Pod/redis-ha-server-2 spec.containers[0].ports: [{name: redis-tls, containerPort: 6379}]
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
  Answers/redis-ha-server-2 redis: {}
volume-smaller:
  PersistentVolumeClaim/data-redis-ha-server-1 spec.resources.requests.storage: 2Gi
  PersistentVolumeClaim/data-redis-ha-server-1 status.capacity.storage: 2Gi
  PersistentVolumeClaim/data-redis-ha-server-2 status.capacity.storage: 2Gi
rollout-hangs:
  Pod/redis-ha-server-2 metadata.labels.controller-revision-hash: b
  Pod/redis-ha-server-2 status: {phase: Pending, containerStatuses: [{name: redis, state: {waiting: {reason: ErrImagePull}}}]}
pod-fails:
  Pod/redis-ha-server-2 status: {phase: Running, containerStatuses: [{name: redis, state: {waiting: {reason: CrashLoopBackOff}}, restartCount: 9, lastState: {terminated: {exitCode: 1, reason: Error}}}]}
  Answers/redis-ha-server-2 logs: {redis: "# Can't handle RDB format version 13"}
no-answer:
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 silence: {redis: 12}
  Answers/redis-ha-server-0 peers: [{flags: 's_down,slave', ip: 10.2.0.2, port: 6379}]
slow:
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 silence: {redis: 4}
wrong-master:
  Answers/redis-ha-server-2 redis.master_host: 10.2.0.1
replica-password:
  Answers/redis-ha-server-2 config.masterauth: wrong
replica-output-buffer:
  Answers/redis-ha-server-0 config.client-output-buffer-limit: normal 0 0 0 slave 1048576 0 0
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-0 log: ['Client id=7 scheduled to be closed ASAP for overcoming of output buffer limits.']
replica-disk:
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 log: ['Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization: No space left on device']
replica-tls:
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 log: ['Error condition on socket for SYNC: error:0A000086:SSL routines::certificate verify failed']
replica-link:
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 redis.master_link_down_since_seconds: 75
  Answers/redis-ha-server-2 log: ['Error condition on socket for SYNC: Connection refused']
syncing:
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 redis.master_sync_in_progress: 1
  Answers/redis-ha-server-2 redis.master_sync_read_bytes: 70000
dead-peers:
  Answers/redis-ha-server-1 peers: [{flags: 's_down,slave,disconnected', ip: 10.2.0.77, port: 6379}]
proxy-astray:
  Answers/redis-ha-haproxy-x redis.run_id: id2
volume-full:
  Answers/redis-ha-server-1 volumes: {/data: 91}
scratch-full:
  Answers/redis-ha-server-1 volumes: {/data: 91}
  Pod/redis-ha-server-1 spec.volumes: [{name: data, emptyDir: {medium: Memory}}]
memory-limit:
  Answers/redis-ha-server-1 redis.used_memory_rss: 65000000
  Answers/redis-ha-server-1 redis.used_memory_rss_human: 61.99M
maxmemory:
  Answers/redis-ha-server-0 redis.maxmemory_policy: noeviction
  Answers/redis-ha-server-0 redis.maxmemory: 1400000
  Answers/redis-ha-server-0 redis.maxmemory_human: 1.34M
config-differs:
  Answers/redis-ha-server-2 config.maxclients: 4000
members-differ:
  Answers/redis-ha-server-0 config: {notify-keyspace-events: gxE, repl-backlog-size: 8, client-output-buffer-limit: slave 8 2 60}
  Answers/redis-ha-server-1 config: {notify-keyspace-events: '', repl-backlog-size: 4, client-output-buffer-limit: slave 4 1 60}
  Answers/redis-ha-server-2 config: {notify-keyspace-events: gxE}
replica-errors:
  Answers/redis-ha-server-1 redis.unexpected_error_replies: 3
  Answers/redis-ha-server-1 files: {conf/compared: 'yes'}
outside-replica:
  Answers/redis-ha-server-0 redis.slave0: ip=10.2.0.1,port=6379,state=online,offset=86000,lag=0
  Answers/redis-ha-server-0 redis.slave1: ip=10.2.0.2,port=6379,state=online,offset=82000,lag=0
  Answers/redis-ha-server-0 redis.slave2: ip=10.9.0.1,port=0,state=online,offset=82000,lag=0
  Answers/redis-ha-server-0 redis.slave3: ip=10.9.0.2,port=6379,state=online,offset=82000,lag=0
  Answers/redis-ha-server-0 redis.slave4: ip=10.9.0.3,port=0,state=wait_bgsave,offset=0,lag=0
setting-pending:
  ConfigMap/conf data: {live_list.sh: LIVE_LIST=, redis.conf: client-output-buffer-limit pubsub 1mb 0 0, sentinel.conf: sentinel parallel-syncs mymaster 2}
  Answers/redis-ha-server-0 config: {}
  Answers/redis-ha-server-1 config: {}
  Answers/redis-ha-server-2 config: {}
  Answers/redis-ha-server-0 files: {conf/live-settings: "redis|client-output-buffer-limit pubsub|1mb 0 0|OK\nsentinel|parallel-syncs|2|OK"}
  Answers/redis-ha-server-1 files: {conf/live-settings: redis|timeout|300|OK}
  Answers/redis-ha-server-2 files: {conf/live-settings: sentinel|parallel-syncs|2|}
setting-refused:
  ConfigMap/conf data: {live_list.sh: LIVE_LIST=, redis.conf: maxclients 90000}
  Answers/redis-ha-server-0 config.maxclients: 90000
  Answers/redis-ha-server-1 config.maxclients: 90000
  Answers/redis-ha-server-2 files: {conf/live-settings: redis|maxclients|90000|ERR CONFIG SET failed}
password-not-loaded:
  Pod/redis-ha-server-0 spec.volumes[+]: {name: redisha-passwords}
  Pod/redis-ha-server-1 spec.volumes[+]: {name: redisha-passwords}
  Pod/redis-ha-server-2 spec.volumes[+]: {name: redisha-passwords}
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-1 failures: {redis: WRONGPASS invalid username-password pair}
login-missing:
  ConfigMap/conf data.'settings.sh': "REDIS_ACCESS=open\nREDIS_ACCESS_WRITTEN=false\n"
  Pod/redis-ha-server-0 spec.volumes[+]: {name: redisha-passwords}
  Pod/redis-ha-server-1 spec.volumes[+]: {name: redisha-passwords}
  Pod/redis-ha-server-2 spec.containers[0].env: []
  Answers/redis-ha-server-2 logs: {config-init: "This member does not start without its login: Redis had a password."}
port-open:
  Answers/redis-ha-server-0 config.'open redis': "yes"
  Answers/redis-ha-server-1 config.'open redis': "yes"
  Answers/redis-ha-server-1 config.'open sentinel': "yes"
password-changing:
  Pod/redis-ha-server-0 spec.containers[0].env: []
  Pod/redis-ha-server-1 spec.volumes[+]: {name: redisha-passwords}
  Pod/redis-ha-server-2 spec.volumes[+]: {name: redisha-passwords}
certificate-expires:
  Answers/redis-ha-server-1 certificates: {sentinel: "1970-01-10T00:00:00Z"}
password-differs:
  Pod/redis-ha-server-0 spec.containers[0].env: []
password-line-break:
  Secret/redis stringData.auth: "secret\n"
  Pod/redis-ha-server-2 status.conditions: []
certificate-expired:
  ConfigMap/conf data.'redis.conf': tls-cert-file /tls/redis.crt
  Secret/redis stringData.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBNTCB3KADAgECAgkAhXzr4VYKL9UwCgYIKoZIzj0EAwIwDzENMAsGA1UEAxME
    amFuZTAeFw0yMDAxMDEwMDAwMDBaFw0yMDEyMzEwMDAwMDBaMA8xDTALBgNVBAMT
    BGphbmUwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAT4gW7LsT+3XTDUM1s8TfCQ
    H/xKrNYnXNopOZi6EYKDw0IAoxK+noBQRjmr6wIFzh3X+K2jBWb5pbsZBh2xOvME
    oyEwHzAdBgNVHQ4EFgQUG4IrdEXwDgrNRCYi3TLxj0TFNBQwCgYIKoZIzj0EAwID
    SAAwRQIhAJ6nT14jKIvcX8/+CGRSSyoThIw83wUM81a0wI39lby/AiAog/nqNAoP
    v0pNAyoBjFgpA3A3IWzbk+Xq3ZDUxERh3A==
    -----END CERTIFICATE-----
certificate-not-loaded:
  ConfigMap/conf data.'redis.conf': tls-cert-file /tls/redis.crt
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: 'NotAfter: Thu Dec 31 00:00:00 UTC 2020', sentinel: 'NotAfter: Thu Dec 31 00:00:00 UTC 2020'}
announce-changed:
  Service/redis-ha-announce-0 spec.clusterIP: 10.2.0.50
failover-stuck:
  Answers/redis-ha-server-1 sentinel.flags: s_down,o_down,master
  Answers/redis-ha-server-1 sentinel.s-down-time: 90000
out-of-memory:
  Pod/redis-ha-server-2 status.containerStatuses: [{name: redis, ready: true, restartCount: 1, lastState: {terminated: {exitCode: 137, reason: OOMKilled, finishedAt: '2027-01-15T07:50:00Z'}}}]
damaged-file:
  Pod/redis-ha-server-2 status: {phase: Running, containerStatuses: [{name: redis, state: {waiting: {reason: CrashLoopBackOff}}}, {name: sentinel, state: {running: {}}}]}
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 logs: {redis: '# Bad file format reading the append only file appendonly.aof.1.incr.aof'}
restore-fails:
  Pod/redis-ha-server-2 status: {phase: Pending, initContainerStatuses: [{name: restore-redis, restartCount: 1, state: {running: {}}, lastState: {terminated: {exitCode: 1, reason: Error}}}]}
  Answers/redis-ha-server-2 logs: {restore-redis: 'Could not connect to Redis at old:6379: Connection refused'}
restore-empty:
  Pod/redis-ha-server-2 status.initContainerStatuses: [{name: restore-redis, state: {terminated: {exitCode: 0, finishedAt: '2027-01-15T07:50:00Z'}}}]
  Answers/redis-ha-server-2 logs: {restore-redis: 'restore: done'}
  Answers/redis-ha-server-0 redis.db0: null
not-ready:
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:50:00Z'}]
  Answers/redis-ha-server-2 warnings: {redis-ha-server-2: "Unhealthy: Readiness probe failed: sh: can't open '/health/sentinel_readiness.sh'"}
pods-missing:
  StatefulSet/redis-ha-server spec.replicas: 4
  Answers/redis-ha-server-2 warnings: {redis-ha-server: 'FailedCreate: exceeded quota'}
network-broken:
  Answers/redis-ha-server-0 peers: [{ip: 10.2.0.2, port: 26379, flags: 's_down,sentinel', last-ping-reply: 27435, s-down-time: 21360}]
disk-hangs:
  Pod/redis-ha-server-2 spec.volumes: [{name: data, emptyDir: {}}]
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 diskWaits: {split-brain-fix: {sync: 5, cat: 0}}
certificate-refused:
  Answers/redis-ha-server-0 files: {/run/redisha/state/tls-refused: the Secret has nothing in its key ca.crt}
refuses:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: 'Received fatal alert: unknown_ca'}
maxclients:
  Answers/redis-ha-server-0 clients: {redis: {10.3.0.9: 4990, 10.3.0.1: 10}}
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: ERR max number of clients reached}
not-reached:
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 sentinel: {}
  Answers/redis-ha-server-2 volumes: {}
  Answers/redis-ha-server-2 silence: {redis: 40, sentinel: 40, volume: 40}
no-writes:
  Answers/redis-ha-server-0 redis.min_slaves_good_slaves: 0
data-set-aside:
  Answers/redis-ha-server-1 setAside: [/data/set-aside/20261225T030000Z-other-data-set]
  Answers/redis-ha-server-0 redis.used_memory_dataset: 900000
  Answers/redis-ha-server-2 setAside: [/data/set-aside/20261224T030000Z-newer, /data/set-aside/20270115T080000Z-newer]
  Answers/redis-ha-server-2 files: {/data/set-aside/20270115T080000Z-newer: kilobytes=2000 free=500 written=1799999000 since=1799998940 ahead=52000}
copy-kept:
  Answers/redis-ha-server-1 setAside: [/data/set-aside/20261225T030000Z-stale, /data/set-aside/20261226T030000Z-older, /data/set-aside/20261227T030000Z-diverged, /data/damaged/20261001T120000Z]
clients-cut-off:
  Answers/redis-ha-haproxy-x config: {failed handshakes: 4100, no clients: 1, handshakes go on failing: 1}
handshakes-failed:
  Answers/redis-ha-haproxy-x config: {failed handshakes: 12, no clients: 1, handshakes go on failing: 0}
proxy-full:
  Answers/redis-ha-haproxy-x redis: {}
  Answers/redis-ha-haproxy-x failures: {redis: Unexpected end of stream.}
  Answers/redis-ha-haproxy-x config: {clients: 296, maxconn: 300}
backup-failed:
  add:
    - {kind: CronJob, metadata: {name: redis-ha-backup}, status: {lastScheduleTime: '2027-01-15T03:00:00Z', lastSuccessfulTime: '2027-01-15T03:01:00Z'}}
    - {kind: Job, metadata: {name: redis-ha-backup-1, ownerReferences: [{kind: CronJob, name: redis-ha-backup}]},
      status: {conditions: [{type: Complete, status: 'True', lastTransitionTime: '2027-01-15T03:01:00Z'}]}}
    - {kind: Job, metadata: {name: backup-now, ownerReferences: [{kind: CronJob, name: redis-ha-backup}]},
      status: {conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded, lastTransitionTime: '2027-01-15T07:00:00Z'}]}}
zone-has-one-proxy:
  Service/redis-ha-haproxy spec.trafficDistribution: PreferSameNode
  add:
    - {kind: Node, metadata: {name: node-1, labels: {topology.kubernetes.io/zone: a}}}
    - {kind: Node, metadata: {name: node-2, labels: {topology.kubernetes.io/zone: b}}}
    - {kind: Node, metadata: {name: node-3, labels: {topology.kubernetes.io/zone: a}}}
    - {kind: Pod, metadata: {name: redis-ha-haproxy-y, creationTimestamp: '2026-01-01T00:00:00Z', labels: {release: redis-ha, app: redis-ha-haproxy}},
      spec: {nodeName: node-2, containers: [{name: haproxy, image: haproxy, ports: [{name: redis, containerPort: 6379}]}]},
      status: {phase: Running, podIP: 10.3.0.8, conditions: [{type: Ready, status: 'True'}]}}
    - {kind: Answers, metadata: {name: redis-ha-haproxy-y}, redis: {run_id: id0, role: master}, votes: {0: 3}}
script-busy:
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-1 failures: {redis: BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.}
cannot-save:
  Answers/redis-ha-server-0 redis.aof_last_write_status: err
  Answers/redis-ha-server-0 log: ['# Error writing to the AOF file: Read-only file system']
update-blocked:
  StatefulSet/redis-ha-server status: {updateRevision: a}
  Pod/redis-ha-server-2 metadata.labels.controller-revision-hash: b
  Pod/redis-ha-server-2 status: {phase: Pending, containerStatuses: [{name: redis, state: {waiting: {reason: ErrImagePull}}}]}
  Answers/redis-ha-server-2 redis: {}
secret-awaited:
  StatefulSet/redis-ha-server metadata.annotations: {redisha.dev/create-redis-secret: 'od | kubectl create secret generic redis-ha -n redis --from-file=auth=/dev/stdin'}
  Pod/redis-ha-server-2 spec.volumes[+]: {name: redisha-passwords, projected: {sources: [{secret: {name: redis-ha, items: [{key: auth, path: redis}]}}]}}
  Pod/redis-ha-server-2 status: {phase: Pending}
  Answers/redis-ha-server-2 failures: {missing redis: secret}
secret-key-missing:
  Pod/redis-ha-server-0 spec.volumes[+]: {name: redisha-passwords, projected: {sources: [{secret: {name: users, items: [{key: app, path: user-app}]}}]}}
  Answers/redis-ha-server-0 failures: {missing user-app: key}
replica-too-old:
  Pod/redis-ha-server-2 status.conditions: []
  Answers/redis-ha-server-0 redis.redis_version: 8.8.0
  Answers/redis-ha-server-2 redis.redis_version: 8.0.2
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 log: ['* MASTER <-> REPLICA sync started', "# Can't handle RDB format version 14"]
strangers-counted:
  Answers/redis-ha-server-1 peers[+]: {flags: sentinel, ip: 10.7.0.1, port: 26379, last-ping-reply: 400}
stranger-followed:
  Answers/redis-ha-server-2 redis.master_host: 10.7.0.1
  Answers/redis-ha-server-2 redis.master_replid: other
announce-astray:
  add:
    - {kind: EndpointSlice, metadata: {name: stale, labels: {kubernetes.io/service-name: redis-ha-announce-2}}, endpoints: [{addresses: [10.8.0.2]}]}
    - {kind: Pod, metadata: {name: blog-server-2, namespace: blog}, status: {podIP: 10.8.0.2}}
replica-diverged:
  Answers/redis-ha-server-1 redis.unexpected_error_replies: 3
  Answers/redis-ha-server-2 redis.unexpected_error_replies: 3
guard-stuck:
  Answers/redis-ha-server-1 files: {conf/processes/round-due: '95'}
promoted-diverged:
  Answers/redis-ha-server-0 files: {conf/promoted: 'yes'}
data-differs:
  Answers/redis-ha-server-0 redis.db20: keys=5,expires=0,avg_ttl=0
  Answers/redis-ha-server-2 redis.slave_repl_offset: 90000
order-blocked:
  StatefulSet/redis-ha-server spec.podManagementPolicy: OrderedReady
  Pod/redis-ha-server-1: null
  Pod/redis-ha-server-2: null
  Pod/redis-ha-server-0 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
  Answers/redis-ha-server-0 redis: {role: slave, master_host: 10.2.0.1, master_link_status: down, slave_priority: 100, aof_enabled: 1, db0: 'keys=1200,expires=3'}
  Answers/redis-ha-server-0 sentinel: {ip: 10.2.0.1, flags: 's_down,master', num-other-sentinels: 2, quorum: 2}
  Answers/redis-ha-server-0 peers: [{flags: 's_down,sentinel', ip: 10.2.0.1}, {flags: 's_down,sentinel', ip: 10.2.0.2}]
  Answers/redis-ha-haproxy-x redis: {}
two-sources:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=source term=1 used=2'
  Answers/redis-ha-server-0 files: {conf/side-note: "other=writable\nother=none\n"}
standby-missing:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=source term=1 used=2'
  Answers/redis-ha-server-0 files: {conf/side-note: "other=silent\nother=none\n"}
standby-not-reached:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=source term=1 used=2'
  Answers/redis-ha-server-0 redis.slave2: ip=port=99999,port=0,state=online,offset=86000,lag=0
  Answers/redis-ha-server-0 files: {conf/side-note: other=silent}
writes-blocked:
  ConfigMap/conf data.'redis.conf': "min-replicas-to-write 1\nmin-replicas-max-lag 0\n"
  Answers/redis-ha-server-0 config.min-replicas-to-write: 1000
  Answers/redis-ha-server-0 config.min-replicas-max-lag: 10
standby-forgotten:
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 redis.master_link_status: up
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=1'
source-changed:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=unrelated copy=stopped behind=90'
take-over-waits:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=3\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 redis.master_link_status: up
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=1 told=5 waits=refusing'
standby-behind:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=refusing copy=stopped'
two-standbys:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=here copy=stopped'
  Answers/redis-ha-haproxy-x redis: {}
standby-sync-fails:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known copy=syncing tries=2'
  Answers/redis-ha-server-0 log: ['I/O error trying to sync with MASTER: connection lost']
source-not-reached:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 redis.master_link_status: up
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=refusing copy=current behind=1'
source-password:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-0 redis.master_link_status: up
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=refusing copy=current behind=1'
  Answers/redis-ha-haproxy-x redis: {}
  Answers/redis-ha-haproxy-x failures: {redis: WRONGPASS}
