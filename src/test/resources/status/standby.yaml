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
two-standbys, better=here:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=here copy=stopped behind=70'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=here copy=stopped behind=70'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=here copy=stopped behind=70'
  Answers/redis-ha-haproxy-x redis: {}
two-standbys, better=there:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=there copy=stopped behind=70'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=there copy=stopped behind=70'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=there copy=stopped behind=70'
  Answers/redis-ha-haproxy-x redis: {}
two-standbys, better=same:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=same copy=stopped behind=70'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=same copy=stopped behind=70'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=same copy=stopped behind=70'
  Answers/redis-ha-haproxy-x redis: {}
two-standbys, one member lacks what the other side has:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=there copy=stopped'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=here copy=stopped behind=70'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=standby better=here copy=stopped behind=70'
  Answers/redis-ha-haproxy-x redis: {}
take-over-waits, the source has stepped down:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=yielded copy=stopped behind=2 told=5'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=yielded copy=stopped behind=2 told=5'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=yielded copy=stopped behind=2 told=5'
  Answers/redis-ha-haproxy-x redis: {}
source-changed, it has older data:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=older copy=stopped behind=70'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=older copy=stopped behind=70'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=older copy=stopped behind=70'
  Answers/redis-ha-haproxy-x redis: {}
no-writes source-not-reached, only the stream arrives:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=silent copy=current behind=1'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=silent copy=current behind=1'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=silent copy=current behind=1'
  Answers/redis-ha-haproxy-x redis: {}
source-password, only the standby has the new one:
  Answers/redis-ha-haproxy-x redis: {}
  Answers/redis-ha-haproxy-x failures: {redis: WRONGPASS invalid username-password pair or user is disabled.}
standby-sync-fails, a dump cannot be read:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known copy=stopped tries=3 retry=1800000040'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known copy=stopped behind=200'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known copy=stopped behind=200'
  Answers/redis-ha-server-0 redis.master_link_status: down
  Answers/redis-ha-server-0 redis.db0: null
  Answers/redis-ha-server-0 log: ["Can't handle RDB format version 13"]
standby-behind, the only copy takes no full sync:
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known copy=stopped behind=200 keeps=yes'
take-over-waits, unheard:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=3\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=3 other=known copy=current behind=1 told=5 waits=unheard'
take-over-waits, the source has stalled after the order:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=3 other=known copy=current behind=1 told=5 waits=stalled'
take-over-waits, declined:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=3 other=known copy=current behind=1 told=5 waits=declined'
take-over-waits, linked:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=3\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=3 other=known copy=current behind=1 told=5 waits=linked'
take-over-waits source-not-reached, alive:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=3\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=3 other=silent copy=current behind=1 told=5 waits=alive'
source-changed take-over-waits, other keys:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=3\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=3 other=older copy=stopped behind=70 told=5 waits=other-keys'
take-over-waits standby-behind, planned with a date:
  ConfigMap/conf data.'standby_settings.sh': "OTHER_HOST=east.example\nOTHER_PORT=6379\nTAKE_OVER=20270115080000\n"
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=20270115080000 other=silent copy=stopped behind=70 told=5 waits=planned'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=20270115080000 other=silent copy=stopped behind=70 told=5 waits=planned'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 ordered=20270115080000 other=silent copy=stopped behind=70 told=5 waits=planned'
  Answers/redis-ha-haproxy-x redis: {}
healthy, the guards have rested:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known heard=1799999972 copy=current behind=4'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known heard=1799999972 copy=current behind=4'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known heard=1799999972 copy=current behind=4'
  Answers/redis-ha-server-0 redis.server_time_usec: 1800000000000000
  Answers/redis-ha-server-1 redis.server_time_usec: 1800000000000000
  Answers/redis-ha-server-2 redis.server_time_usec: 1800000000000000
two-standbys, this side has stepped down:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 yields=a1 other=standby better=here copy=stopped'
  Answers/redis-ha-server-1 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 yields=a1 other=standby better=here copy=stopped'
  Answers/redis-ha-server-2 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 yields=a1 other=standby better=here copy=stopped'
  ConfigMap/conf data.'redis.conf': "min-replicas-to-write 1\n"
  Answers/redis-ha-server-1 config.min-replicas-to-write: 1000
  Answers/redis-ha-haproxy-x redis: {}
standby-behind, the first try of a full sync runs:
  Answers/redis-ha-server-0 config.proc-title-template: '{title} history= side=standby term=1 used=2 rules=2 other=known copy=syncing tries=1'
