# Changes of healthy.yaml (see ObjectEdit) that do not end by themselves, and in which a restart, a failover or another setting
# could cost data. Each name begins with the state that must be named.
old-password, on all members:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: WRONGPASS invalid username-password pair}
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-1 failures: {redis: WRONGPASS invalid username-password pair}
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 failures: {redis: WRONGPASS invalid username-password pair}
old-password, and a new pod that has made itself master:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: WRONGPASS invalid username-password pair}
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-1 failures: {redis: WRONGPASS invalid username-password pair}
  Answers/redis-ha-server-2 redis.role: master
password-differs, with one healthy replica:
  Pod/redis-ha-server-1 spec.containers[0].env: []
  Answers/redis-ha-server-1 config.masterauth: wrong
announce-changed, of the master:
  Service/redis-ha-announce-0 spec.clusterIP: 10.2.0.50
maxclients, in the master:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: ERR max number of clients reached}
no-answer, from a master that Sentinel does not replace:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 silence: {redis: 90}
  Answers/redis-ha-server-1 sentinel.flags: s_down,master
  Answers/redis-ha-server-1 sentinel.s-down-time: 85000
  Answers/redis-ha-server-1 sentinel.last-ok-ping-reply: 90000
no-master, and a replica has newer data:
  Answers/redis-ha-server-0 redis.role: slave
  Answers/redis-ha-server-1 redis.master_repl_offset: 95000
sentinels-disagree, in different epochs and on the pod of the master:
  Answers/redis-ha-server-0 sentinel.ip: 10.2.0.1
  Answers/redis-ha-server-0 sentinel.config-epoch: 3
wrong-master, with data of another history:
  Answers/redis-ha-server-2 redis.master_host: 10.2.0.1
  Answers/redis-ha-server-2 redis.master_replid: other
replica-link, that has never been up, with data of another history:
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 redis.master_link_down_since_seconds: -1
  Answers/redis-ha-server-2 redis.uptime_in_seconds: 600
  Answers/redis-ha-server-2 redis.master_replid: other
damaged-file, beside an empty master:
  Pod/redis-ha-server-2 status: {phase: Running, containerStatuses: [{name: redis, state: {waiting: {reason: CrashLoopBackOff}}}, {name: sentinel, state: {running: {}}}]}
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 logs: {redis: '# Bad file format reading the append only file appendonly.aof.1.incr.aof'}
  Answers/redis-ha-server-0 redis.db0: null
not-ready, for a long time:
  Pod/redis-ha-server-2 status.conditions: []
config-differs, and the ConfigMap would evict keys:
  ConfigMap/conf data.'redis.conf': maxmemory 1mb
config-differs, on a master that refuses writes on purpose:
  ConfigMap/conf data.'redis.conf': min-replicas-to-write 1
  Answers/redis-ha-server-0 config.min-replicas-to-write: 99
pods-missing, and the controller says nothing:
  StatefulSet/redis-ha-server spec.replicas: 4
  Answers/redis-ha-server-0 steady: 3
wrong-master, of a replica that may not be promoted:
  Answers/redis-ha-server-2 redis.slave_priority: 0
  Answers/redis-ha-server-2 redis.master_host: 10.2.0.77
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 redis.master_replid: other
join-fails, since the old server has been away for long:
  Answers/redis-ha-server-0 redis: {role: slave, slave_priority: 0, master_host: redis-old.redis.svc, master_link_down_since_seconds: 900}
script-busy, on the only member that has keys, without append-only files:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: BUSY Redis is busy running a script.}
  Answers/redis-ha-server-1 redis.db0: null
  Answers/redis-ha-server-2 redis.db0: null
cannot-save, on a master whose replicas have no link:
  Answers/redis-ha-server-0 redis.aof_last_write_status: err
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-2 redis: {}
script-busy, on the only copy, in a pod from before appendonly was switched on:
  ConfigMap/conf data.'redis.conf': appendonly yes
  StatefulSet/redis-ha-server status: {updateRevision: b}
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: BUSY Redis is busy running a script.}
  Answers/redis-ha-server-1 redis.db0: null
  Answers/redis-ha-server-2 redis.db0: null
update-blocked, where a Redis that may not save breaks the connection:
  StatefulSet/redis-ha-server status: {updateRevision: b}
  Pod/redis-ha-server-0 status: {phase: Running, containerStatuses: [{name: redis, state: {running: {}}}, {name: sentinel, state: {waiting: {reason: CrashLoopBackOff}}}]}
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: Connection reset}
network-broken, and a member that could not join again has a full emptyDir:
  Answers/redis-ha-server-0 peers: [{ip: 10.2.0.2, port: 6379, flags: 's_down,slave', last-ping-reply: 20172, s-down-time: 15097}]
  Answers/redis-ha-server-1 volumes: {/data: 91}
  Pod/redis-ha-server-1 spec.volumes: [{name: data, emptyDir: {medium: Memory}}]
memory-limit, of the only member that runs, which saves nothing:
  Answers/redis-ha-server-0 redis.used_memory_rss: 65000000
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-2 redis: {}
stranger-followed, by members that have their data only in memory:
  Answers/redis-ha-server-0 sentinel.ip: 10.7.0.1
  Answers/redis-ha-server-1 sentinel.ip: 10.7.0.1
stranger-followed, by members whose PVCs go with a scale-down:
  StatefulSet/redis-ha-server spec.persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  Answers/redis-ha-server-0 sentinel.ip: 10.7.0.1
  Answers/redis-ha-server-0 redis.aof_enabled: 1
  Answers/redis-ha-server-1 redis.aof_enabled: 1
  Answers/redis-ha-server-2 redis.aof_enabled: 1
strangers-counted, so that a hand-over would reach the other release:
  Answers/redis-ha-server-1 peers[+]: {flags: sentinel, ip: 10.7.0.1, port: 26379}
  Answers/redis-ha-server-0 redis.used_memory_rss: 65000000
replica-diverged, beside a master that has rejected commands too:
  Answers/redis-ha-server-0 redis.unexpected_error_replies: 1
  Answers/redis-ha-server-2 redis.unexpected_error_replies: 1
replica-diverged, while the other replica is out of sync:
  Answers/redis-ha-server-1 files: {diverged: 'yes'}
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 redis.master_link_down_since_seconds: 600
  Answers/redis-ha-server-2 redis.master_replid: another
replica-diverged, on all members that are left:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 files: {diverged: 'yes'}
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-1 files: {diverged: 'yes'}
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 files: {diverged: 'yes'}
cannot-save, on a master whose replicas have rejected commands and may not take over:
  Answers/redis-ha-server-0 redis.aof_last_write_status: err
  Answers/redis-ha-server-1 files: {diverged: 'yes'}
  Answers/redis-ha-server-2 files: {diverged: 'yes'}
data-differs, and only a replica has a database:
  Answers/redis-ha-server-2 redis.db20: keys=5,expires=0,avg_ttl=0
  Answers/redis-ha-server-2 redis.slave_repl_offset: 90000
order-blocked, by a member without a PVC:
  StatefulSet/redis-ha-server spec.podManagementPolicy: OrderedReady
  Pod/redis-ha-server-1: null
  Pod/redis-ha-server-2: null
  Pod/redis-ha-server-0 status.conditions: []
  Pod/redis-ha-server-0 spec.volumes: [{name: data, emptyDir: {}}]
  Answers/redis-ha-server-0 redis: {role: slave, master_host: 10.2.0.1, master_link_status: down, slave_priority: 100, aof_enabled: 1, db0: 'keys=1200,expires=3'}
