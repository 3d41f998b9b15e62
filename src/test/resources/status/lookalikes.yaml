# Changes of healthy.yaml (see ObjectEdit) that resemble a fault. Each name begins with the state that must not be named.
strangers-counted, a member that a scale-up has added since the pods were listed:
  Answers/redis-ha-server-0 peers[+]: {flags: sentinel, ip: 10.2.0.3, port: 26379}
  add: [{kind: Service, metadata: {name: redis-ha-announce-3, namespace: redis}, spec: {clusterIP: 10.2.0.3, selector: {statefulset.kubernetes.io/pod-name: redis-ha-server-3}}}]
strangers-counted, a member that stops after a scale-down has deleted its Service:
  Service/redis-ha-announce-2: null
  Pod/redis-ha-server-2 spec.containers[1].env: [{name: SENTINEL_ID_2, value: c}]
  Answers/redis-ha-server-2 config: {}
  Answers/redis-ha-server-0 peers: &leaving [{flags: sentinel, ip: 10.2.0.2, port: 26379, runid: c}]
  Answers/redis-ha-server-1 peers: *leaving
  Answers/redis-ha-server-2 peers: []
strangers-counted, a member that has just gone:
  Answers/redis-ha-server-0 peers[+]: {flags: sentinel, ip: 10.2.0.3, port: 26379, last-ping-reply: 4000}
strangers-counted, at the first look:
  Answers/redis-ha-server-0 peers[+]: {flags: sentinel, ip: 10.2.0.3, port: 26379}
  Answers/redis-ha-server-0 steady: 0
stranger-followed, the master at the former address of its Service:
  Answers/redis-ha-server-1 sentinel: {ip: 10.2.0.50, flags: master, runid: id0}
  Answers/redis-ha-server-1 redis.master_host: 10.2.0.50
stranger-followed, the old server of a move:
  Answers/redis-ha-server-0 redis: {role: slave, slave_priority: 0, master_host: 10.7.0.1, master_link_status: up}
too-few-members, while the strangers are stopped:
  StatefulSet/redis-ha-server spec.template:
    {spec: {containers: [{name: sentinel, env: [{name: SENTINEL_ID_0, value: a}, {name: SENTINEL_ID_1, value: b}, {name: SENTINEL_ID_2, value: c}]}]}}
  Answers/redis-ha-server-0 sentinel.num-other-sentinels: 5
announce-astray, the second address of the member:
  Pod/redis-ha-server-2 status.podIPs: [{ip: 10.3.0.2}, {ip: 'fd00::2'}]
  add: [{kind: EndpointSlice, metadata: {name: six, labels: {kubernetes.io/service-name: redis-ha-announce-2}}, endpoints: [{addresses: ['fd00::2']}]}]
replica-diverged, a master:
  Answers/redis-ha-server-0 redis.unexpected_error_replies: 1
data-differs, keys that are on their way:
  Answers/redis-ha-server-0 redis.db1: keys=100,expires=0
data-differs, a FLUSHDB that is on its way:
  Answers/redis-ha-server-0 redis.db0: null
data-differs, a SWAPDB that is on its way:
  Answers/redis-ha-server-0 redis.db0: null
  Answers/redis-ha-server-0 redis.db1: keys=1200,expires=3
data-differs, keys whose TTL has ended:
  Answers/redis-ha-server-2 redis.slave_repl_offset: 90000
  Answers/redis-ha-server-2 redis.db0: keys=1210,expires=13
data-differs, a replica that takes writes:
  Answers/redis-ha-server-2 redis.slave_repl_offset: 90000
  Answers/redis-ha-server-2 redis.slave_read_only: 0
  Answers/redis-ha-server-2 redis.db1: keys=7,expires=0
data-differs, a replica that evicts keys:
  Answers/redis-ha-server-2 redis.slave_repl_offset: 90000
  Answers/redis-ha-server-2 config.replica-ignore-maxmemory: 'no'
  Answers/redis-ha-server-2 redis.db0: keys=900,expires=0
order-blocked, in a version that heals it:
  StatefulSet/redis-ha-server spec.podManagementPolicy: OrderedReady
  StatefulSet/redis-ha-server metadata.annotations: {redisha.dev/version: 1.10.0}
  Pod/redis-ha-server-1: null
  Pod/redis-ha-server-2: null
  Pod/redis-ha-server-0 status.conditions: []
  Answers/redis-ha-server-0 redis: {role: slave, master_host: 10.2.0.1, master_link_status: down, slave_priority: 100}
members-differ, in a setting that the guard of a replica holds:
  Answers/redis-ha-server-0 config: {propagation-error-behavior: ignore}
  Answers/redis-ha-server-1 config: {propagation-error-behavior: panic-on-replicas}
  Answers/redis-ha-server-1 files: {conf/held-propagation-error-behavior: 'yes'}
members-differ, in a setting that the guard of the master holds:
  Answers/redis-ha-server-0 config: {min-replicas-max-lag: 10}
  Answers/redis-ha-server-0 files: {conf/held-min-replicas-max-lag: 'yes'}
  Answers/redis-ha-server-1 config: {min-replicas-max-lag: 0}
announce-changed, a member that goes by the second address of its Service:
  Service/redis-ha-announce-2 spec.clusterIPs: [10.2.0.2, 'fd00::2']
  Answers/redis-ha-server-2 config.replica-announce-ip: 'fd00::2'
