# Changes of healthy.yaml (see ObjectEdit) that are no fault, or whose cure would do harm. situations.txt has what redisha prints.
Sentinels name members by host name:
  Answers/redis-ha-server-0 sentinel.ip: redis-ha-announce-0.redis.svc
  Answers/redis-ha-server-1 sentinel.ip: redis-ha-announce-0.redis.svc
  Answers/redis-ha-server-2 sentinel.ip: redis-ha-announce-0.redis.svc
  Answers/redis-ha-server-1 redis.master_host: redis-ha-announce-0.redis.svc
  Answers/redis-ha-server-0 peers: [{flags: 's_down,slave', ip: redis-ha-announce-1.redis.svc, port: 6379}]
a Sentinel lists a member as down whose pod is gone, while there is no master:
  Answers/redis-ha-server-1 sentinel.last-ok-ping-reply: 3000
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: nothing listens on this port of the pod}
  Answers/redis-ha-server-1 peers: [{flags: 's_down,slave', ip: redis-ha-server-7.redis, port: 6379}]
a Sentinel is gone, and only one of those that list it has noticed:
  Answers/redis-ha-server-0 peers: [{flags: sentinel, ip: 10.0.0.99, port: 26379}]
  Answers/redis-ha-server-1 peers: [{flags: 's_down,sentinel', ip: 10.0.0.99, port: 26379}]
a member has been writing its first append-only files for ten minutes:
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:50:00Z'}]
  Answers/redis-ha-server-2 redis.aof_rewrite_in_progress: 1
  Answers/redis-ha-server-2 logs: {Redis waits: Redis writes its first append-only files. This member is ready when they are on its disk}
data on the disk of the node, which is fairly full of images:
  Answers/redis-ha-server-0 volumes: {/data: 88}
  Pod/redis-ha-server-0 spec.volumes: [{name: data, emptyDir: {}}]
data on the disk of the node, which is full:
  Answers/redis-ha-server-1 volumes: {/data: 93}
  Pod/redis-ha-server-1 spec.volumes: [{name: data, emptyDir: {}}]
data in memory, of which all members have too much:
  Answers/redis-ha-server-0 volumes: {/data: 93}
  Pod/redis-ha-server-0 spec.volumes: [{name: data, emptyDir: {medium: Memory}}]
  Answers/redis-ha-server-1 volumes: {/data: 93}
  Pod/redis-ha-server-1 spec.volumes: [{name: data, emptyDir: {medium: Memory}}]
  Answers/redis-ha-server-2 volumes: {/data: 93}
  Pod/redis-ha-server-2 spec.volumes: [{name: data, emptyDir: {medium: Memory}}]
settings that Redis says in other words:
  ConfigMap/conf data.'redis.conf': |
    notify-keyspace-events Ex
    client-output-buffer-limit replica 256mb 64mb 60
  Answers/redis-ha-server-0 config: {notify-keyspace-events: xE, client-output-buffer-limit: normal 0 0 0 slave 268435456 67108864 60 pubsub 0 0 0}
memory is used up, and settings may not be read:
  Answers/redis-ha-server-0 config: {}
  Answers/redis-ha-server-0 redis.maxmemory: 1400000
  Answers/redis-ha-server-0 redis.maxmemory_human: 1.34M
  Answers/redis-ha-server-0 redis.maxmemory_policy: noeviction
a replica that must not become master:
  ConfigMap/conf data.'redis.conf': replica-priority 100
  Answers/redis-ha-server-1 config.replica-priority: 0
only the master runs, with the password from before:
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: WRONGPASS invalid username-password pair}
  Answers/redis-ha-server-1 redis: {}
  Answers/redis-ha-server-2 redis: {}
a proxy has room, and a backup has succeeded after one that failed:
  Answers/redis-ha-haproxy-x config: {clients: 269, maxconn: 300}
  add:
    - {kind: CronJob, metadata: {name: redis-ha-backup}, status: {lastScheduleTime: '2027-01-15T03:00:00Z', lastSuccessfulTime: '2027-01-15T07:00:00Z'}}
    - {kind: Job, metadata: {name: redis-ha-backup-1, ownerReferences: [{kind: CronJob, name: redis-ha-backup}]},
      status: {conditions: [{type: Failed, status: 'True', lastTransitionTime: '2027-01-15T03:01:00Z'}]}}
    - {kind: Job, metadata: {name: of-another, ownerReferences: [{kind: CronJob, name: other-backup}]},
      status: {conditions: [{type: Failed, status: 'True', lastTransitionTime: '2027-01-15T07:30:00Z'}]}}
the last scheduled backup has failed, and Jobs may not be listed:
  add:
    - {kind: CronJob, metadata: {name: redis-ha-backup}, status: {lastScheduleTime: '2027-01-15T03:00:00Z', lastSuccessfulTime: '2027-01-14T03:01:00Z'}}
a standby follows its source:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=source term=1 used=2'
  Answers/redis-ha-server-0 files: {conf/side-note: "other=standby\nother=none\n"}
  Answers/redis-ha-server-0 redis.slave0: 'ip=10.2.0.1,port=6379,state=online'
  Answers/redis-ha-server-0 redis.slave1: 'ip=10.2.0.2,port=6379,state=online'
  Answers/redis-ha-server-0 redis.slave2: 'ip=port=99999,port=6379,state=online'
a source has a volume from before its take-over:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=source term=1 used=2'
  Answers/redis-ha-server-0 files: {conf/side-note: "other=standby\nother=none\n"}
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 config: {}
  Answers/redis-ha-server-2 files: {side: side=standby term=0}
