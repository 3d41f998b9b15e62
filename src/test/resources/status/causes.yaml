# Changes of healthy.yaml (see ObjectEdit) in which one fault has many effects. Each name begins with the only state that may be named.
# causes.txt has what redisha prints.
network-broken, the node of the master is cut off:
  Answers/redis-ha-server-2 redis.role: master
  Answers/redis-ha-server-2 sentinel.ip: 10.2.0.2
  Answers/redis-ha-server-0 peers: &missing2
    - {ip: 10.2.0.2, port: 6379, flags: 's_down,slave', last-ping-reply: 20172, s-down-time: 15097}
    - {ip: 10.2.0.2, port: 26379, flags: 's_down,sentinel', last-ping-reply: 27435, s-down-time: 21360}
  Answers/redis-ha-server-1 peers: *missing2
network-broken, large packets are lost and the guard offers its stale copy:
  Pod/redis-ha-server-2 status.conditions: []
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 logs: &offer
    Redis waits: &text 'Fewer than 2 of 3 Sentinels answer. If they are lost, start with the data of this member: kubectl exec redis-ha-server-2 -- touch /data/conf/master'
    split-brain-fix: *text
  Answers/redis-ha-server-2 sentinel: {ip: 10.2.0.0, port: 6379, flags: 's_down,master', last-ping-reply: 19767, s-down-time: 13666}
  Answers/redis-ha-server-2 peers: [{ip: 10.2.0.0, port: 26379, flags: sentinel}]
network-broken, between the master and one replica:
  Answers/redis-ha-server-0 peers: *missing2
  Answers/redis-ha-server-2 redis.master_link_status: down
  Answers/redis-ha-server-2 redis.master_link_down_since_seconds: 75
changing, a member has just begun to answer:
  Answers/redis-ha-server-0 peers: *missing2
  Answers/redis-ha-server-0 steady: 1
starting, a new pod that the Sentinels have not found yet:
  Answers/redis-ha-server-0 peers: *missing2
  Pod/redis-ha-server-2 status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:50Z'}]
  Pod/redis-ha-server-2 status.containerStatuses: [{name: sentinel, state: {running: {startedAt: '2027-01-15T07:59:52Z'}}}]
announce-empty, which cuts a member off too:
  Answers/redis-ha-server-0 peers: *missing2
  Service/redis-ha-announce-2 spec.selector.app: other
replica-password, where Sentinel gets errors and not silence:
  Answers/redis-ha-server-0 peers: [{ip: 10.2.0.2, port: 6379, flags: 's_down,slave', last-ping-reply: 300, s-down-time: 15097}]
  Answers/redis-ha-server-2 config.masterauth: wrong
not-ready, and the guard offers its copy beside a master:
  Pod/redis-ha-server-2 status: {phase: Running, containerStatuses: [{name: split-brain-fix, state: {running: {}}}]}
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 logs: *offer
disk-hangs, under a master that was replaced:
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 sentinel: {}
  Answers/redis-ha-server-2 silence: {redis: 10, sentinel: 10}
  Answers/redis-ha-server-2 diskWaits: &waits {redis: {redis-server: 7, bio_aof: 7}, split-brain-fix: {sync: 7}}
  Answers/redis-ha-server-0 peers: *missing2
disk-hangs, under all members:
  <<: &allSilent
    Answers/redis-ha-server-0 redis: {}
    Answers/redis-ha-server-1 redis: {}
    Answers/redis-ha-server-2 redis: {}
    Answers/redis-ha-haproxy-x redis: {}
    Answers/redis-ha-server-0 silence: {redis: 10}
    Answers/redis-ha-server-1 silence: {redis: 10}
    Answers/redis-ha-server-2 silence: {redis: 10}
    Answers/redis-ha-server-0 sentinel.flags: s_down,o_down,master
    Answers/redis-ha-server-0 peers: [{ip: 10.2.0.1, flags: 's_down,slave'}, {ip: 10.2.0.2, flags: 's_down,slave'}]
    Pod/redis-ha-haproxy-x status.conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-15T07:59:56Z'}]
  Answers/redis-ha-server-0 diskWaits: *waits
  Answers/redis-ha-server-1 diskWaits: *waits
  Answers/redis-ha-server-2 diskWaits: *waits
no-answer, from all members, whose processes may not be read: *allSilent
no-answer, during a slow command:
  Answers/redis-ha-server-2 redis: {}
  Answers/redis-ha-server-2 silence: {redis: 10}
  Answers/redis-ha-server-2 diskWaits: {redis: {}}
  Answers/redis-ha-server-0 peers: [{ip: 10.2.0.2, flags: 's_down,slave'}]
maxclients, in the Sentinels, so that HAProxy routes nobody:
  Answers/redis-ha-server-0 sentinel: {}
  Answers/redis-ha-server-1 sentinel: {}
  Answers/redis-ha-server-0 failures: {sentinel: ERR max number of clients reached}
  Answers/redis-ha-server-1 failures: {sentinel: ERR max number of clients reached}
  Answers/redis-ha-server-0 clients: {sentinel: {10.3.0.77: 94, 10.3.0.1: 6}}
  Answers/redis-ha-haproxy-x redis: {}
  Answers/redis-ha-haproxy-x failures: {redis: Unexpected end of stream.}
  Pod/redis-ha-server-2 status.conditions: []
certificate-refused, so that the Secret does not let redisha in either:
  Answers/redis-ha-server-0 files: {/run/redisha/state/tls-refused: it lacks the usage 'client auth'}
  Answers/redis-ha-server-0 redis: {}
  Answers/redis-ha-server-0 failures: {redis: 'Received fatal alert: unsupported_certificate'}
