# Scenarios of OutagesTest that were not recorded, with only the series that matter. A step lasts 10 s.
the first install restores a backup for eight minutes:
  <<: &harmless {values: '{}', fault: 0, answer: OK, end: 300}
  end: 660
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: _*36 1*32
    redis_loading_dump_file{pod="redis-ha-server-0"}: _*36 1*12 0*20

the first install does not succeed for ten minutes:
  <<: &outage {values: '{}', fault: 60, answer: none, end: 360}
  fault: 590
  end: 750
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: _*66 1*10

the exporter of the master is down:
  <<: *harmless
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*6 _*25
    redis_master_last_io_seconds_ago{pod="redis-ha-server-1"}: 1*31

the master takes no new connection, and its replicas keep theirs:
  <<: *outage
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*6 _*18 1*13
    redis_up{pod="redis-ha-server-0"}: 1*6 0*18 1*13
    redis_master_last_io_seconds_ago{pod="redis-ha-server-1"}: 1*37

the only member crashes again and again, and loads its data each time:
  <<: *outage
  values: '{replicas: 1, haproxy: {enabled: false}}'
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*6 _*3 1*6 _*3 1*19
    redis_loading_dump_file{pod="redis-ha-server-0"}: 0*6 _*3 1*3 0*3 _*3 1*3 0*16

one member without HAProxy has neither replicas nor checks:
  <<: *harmless
  values: '{replicas: 1, haproxy: {enabled: false}}'
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*31
    redis_connected_slaves{pod="redis-ha-server-0"}: _*3 0*28
    redis_commands_total{pod="redis-ha-server-0",cmd="info"}: &rising 1*3 2*3 3*3 4*3 5*3 6*3 7*3 8*3 9*3 10*10

one replica lags and the other still copies:
  <<: *outage
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*37
    redis_connected_slaves{pod="redis-ha-server-0"}: 2*37
    redis_connected_slave_lag_seconds{pod="redis-ha-server-0",slave_ip="a",slave_state="online"}: 0*6 6*18 5*13
    redis_connected_slave_lag_seconds{pod="redis-ha-server-0",slave_ip="b",slave_state="wait_bgsave"}: 0*37

CONFIG SET lets the master write without replicas:
  <<: *harmless
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*31
    redis_connected_slaves{pod="redis-ha-server-0"}: 2*6 0*25
    redis_rdb_changes_since_last_save{pod="redis-ha-server-0"}: *rising

CONFIG SET asks for more replicas than there are:
  <<: *outage
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*37
    redis_errors_total{pod="redis-ha-server-0",err="NOREPLICAS"}: _*6 1*3 2*3 3*3 4*3 5*19

a full cache with volatile-lru runs out of keys that expire:
  <<: *outage
  fault: 180
  end: 420
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master",maxmemory_policy="volatile-lru"}: 1*43
    redis_db_keys_expiring{pod="redis-ha-server-0"}: 9*18 0*25
    redis_memory_max_bytes{pod="redis-ha-server-0"}: 1000*43
    redis_memory_used_bytes{pod="redis-ha-server-0"}: 500*3 1101*27 1099*13
    redis_mem_not_counted_for_eviction_bytes{pod="redis-ha-server-0"}: 100*43

the proxies of Redis 6 are no longer scraped, and later they are gone:
  <<: *outage
  fault: 180
  end: 420
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master",redis_version="6.2.14"}: 1*43
    redis_commands_total{pod="redis-ha-server-0",cmd="info"}: *rising
    redis_pubsub_channels{pod="redis-ha-server-0"}: 3*18 1*12 3*13
    haproxy_server_status{pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}: 1*3 _*40
    haproxy_backend_active_servers{pod="redis-ha-haproxy-a",proxy="check_if_redis_is_master_0"}: 3*3 _*40

a proxy routes without votes, as its values say:
  <<: *harmless
  values: 'haproxy: {onNoQuorum: role}'
  series:
    haproxy_server_status{pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}: 1*31
    haproxy_backend_active_servers{pod="redis-ha-haproxy-a",proxy="check_if_redis_is_master_0"}: 3*6 0*25

a move copies the old server for longer than an install may take:
  <<: *harmless
  values: 'join: {host: old}'
  end: 660
  series:
    redis_master_link_up{pod="redis-ha-server-0",master_host="old"}: 0*67
    haproxy_server_status{pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}: 0*67
    haproxy_backend_active_servers{pod="redis-ha-haproxy-a",proxy="check_if_joining"}: 1*67

writers and readers together fill a proxy:
  <<: *outage
  values: 'haproxy: {maxconn: 100}'
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*37
    haproxy_frontend_current_sessions{pod="redis-ha-haproxy-a",proxy="ft_redis_master"}: 50*37
    haproxy_frontend_current_sessions{pod="redis-ha-haproxy-a",proxy="ft_redis_slave"}: 47*6 48*18 47*13

the master is the only member left:
  <<: *outage
  series:
    redis_instance_info{pod="redis-ha-server-0",role="master"}: 1*37
    redis_connected_slaves{pod="redis-ha-server-0"}: 2*6 0*18 1*13
