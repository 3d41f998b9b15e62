# The changes that make healthy.yaml a standby in sync.
ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=2\n"
ConfigMap/conf data.'redis.conf': "maxclients 5000\ntls-replication no\n"
Answers/redis-ha-haproxy-x redis.run_id: source
Answers/redis-ha-server-0 redis.role: slave
Answers/redis-ha-server-0 redis.master_link_status: up
Answers/redis-ha-server-0 redis.master_host: east.example
Answers/redis-ha-server-0 config.tls-replication: 'yes'
Answers/redis-ha-server-0 redis.slave0: 'ip=port=99999,port=6379,state=online'
Answers/redis-ha-server-0 redis.slave1: 'ip=port=99999,port=6379,state=online'
Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=1'
Answers/redis-ha-server-0 redis.slave_priority: 0
Answers/redis-ha-server-0 config.replica-announce-ip: port=99999
Answers/redis-ha-server-0 sentinel: {ip: 10.2.0.0, port: 6379, flags: 's_down,master', s-down-time: 900000, last-ping-reply: 700, num-other-sentinels: 2, quorum: 4}
Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=1'
Answers/redis-ha-server-1 redis.slave_priority: 0
Answers/redis-ha-server-1 config.replica-announce-ip: port=99999
Answers/redis-ha-server-1 sentinel: {ip: 10.2.0.0, port: 6379, flags: 's_down,master', s-down-time: 300, last-ping-reply: 700, num-other-sentinels: 2, quorum: 4}
Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=1'
Answers/redis-ha-server-2 redis.slave_priority: 0
Answers/redis-ha-server-2 config.replica-announce-ip: port=99999
Answers/redis-ha-server-2 sentinel: {ip: 10.2.0.1, port: 6379, flags: 's_down,master', s-down-time: 900000, last-ping-reply: 700, num-other-sentinels: 2, quorum: 4}
---
# Changes of that standby. Each name begins with all its states. standby.txt has what redisha prints.
healthy, at the limit:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=30'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=30'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=30'
healthy, without proxies:
  Pod/redis-ha-haproxy-x: null
  Deployment/redis-ha-haproxy: null
healthy, the ConfigMap may not be read:
  ConfigMap/conf: null
standby-behind, one member lags:
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=current behind=31'
standby-behind, the link is silent:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=silent copy=stopped behind=12'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=silent copy=stopped behind=12'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=silent copy=stopped behind=12'
  Answers/redis-ha-haproxy-x redis: {}
standby-behind, the first full sync:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=syncing'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=known copy=stopped'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2'
  Answers/redis-ha-server-1 redis.master_host: localhost
  Answers/redis-ha-server-1 redis.master_link_status: down
standby-behind, a guard has stopped:
  Answers/redis-ha-server-1 redis.master_link_status: down
  Answers/redis-ha-server-1 redis.master_link_down_since_seconds: 400
source-changed, it is empty:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=empty copy=stopped behind=70'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=empty copy=stopped behind=70'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 other=empty copy=stopped behind=70'
  Answers/redis-ha-haproxy-x redis: {}
take-over-waits, only the ConfigMap has the order:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=3\n"
standby-forgotten, a new pod waits:
  ConfigMap/conf data.'standby_settings.sh': null
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 config: {}
  Answers/redis-ha-server-2 files: {side: side=standby term=1 used=2}
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
starting, a member restarts:
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 config: {}
  Answers/redis-ha-server-2 files: {side: side=standby term=1 used=2}
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:40Z'}]
no-writes, the proxies do not reach the source:
  Answers/redis-ha-haproxy-x redis: {}
data-set-aside volume-full, a former source:
  Answers/redis-ha-server-1 setAside: [/data/set-aside/20270101T000000Z-newer]
  Answers/redis-ha-server-1 volumes: {/data: 95}
replica-diverged, a command of the source was rejected:
  Answers/redis-ha-server-0 files: {diverged: 'yes'}
