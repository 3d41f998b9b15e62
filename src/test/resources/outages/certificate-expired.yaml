# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  haproxy: {tls: {enabled: true, secretName: tls, keyName: front.pem, certMountPath: /front/}}
  replicas: 1
  redis: {port: 0, tlsPort: 6379, tlsReplication: true, authClients: "no"}
  sentinel: {port: 0, tlsPort: 26379, tlsReplication: true, authClients: "no"}
  tls: {secretName: tls, certFile: tls.crt, keyFile: tls.key, caCertFile: ca.crt}
fault: 153
answer: "Could not connect to Redis at 10.202.93.36:6379: SSL_connect failed: certificate verify failed"
end: 394
series:
  haproxy_backend_active_servers{instance="10.203.1.2:9101",pod="redis-ha-haproxy-676f97985d-kvw5v",proxy="check_if_redis_is_master_0"}: _*2 1*38
  haproxy_frontend_current_sessions{instance="10.203.1.2:9101",pod="redis-ha-haproxy-676f97985d-kvw5v",proxy="ft_redis_master"}: _*2 0*38
  haproxy_server_check_code{instance="10.203.1.2:9101",pod="redis-ha-haproxy-676f97985d-kvw5v",proxy="own_certificate",server="self"}: _*2 0 200*14 503*13 200*10
  haproxy_server_status{instance="10.203.1.2:9101",pod="redis-ha-haproxy-676f97985d-kvw5v",proxy="bk_redis_master",server="R0",state="UP"}: _*2 1*23 0*4 1*11
  haproxy_server_status{instance="10.203.1.2:9101",pod="redis-ha-haproxy-676f97985d-kvw5v",proxy="bk_redis_master",server="second_try",state="UP"}: _*2 1*38
  redis_aof_last_bgrewrite_status{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 1*13 _*14 1*10
  redis_aof_last_write_status{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 1*13 _*14 1*10
  redis_blocked_clients{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 0*13 _*14 0*10
  redis_commands_total{cmd="info",instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 53 96 140 186 228 276 322 364 408 454 496 544 590 _*14 112 154 197 243 285 331 378 420 464 510
  redis_commands_total{cmd="publish",instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 5 10 15 20 25 30 35 40 45 49 54 59 64 _*14 4 9 14 19 24 29 34 39 44 49
  redis_commands_total{cmd="quit",instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 8 18 28 38 48 58 68 78 88 98 108 118 128 _*14 6 16 25 35 45 55 65 75 85 95
  redis_connected_clients{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 7*13 _*14 7*10
  redis_connected_slaves{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 0*13 _*14 0*10
  redis_db_keys_expiring{db="db0",instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 0*13 _*14 0*10
  redis_instance_info{instance="10.203.1.3:9121",master_replid="39b1",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="566f"}: _*3 1*13 _*24
  redis_instance_info{instance="10.203.1.3:9121",master_replid="7b03",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="fa9d"}: _*30 1*10
  redis_loading_dump_file{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 0*13 _*14 0*10
  redis_max_clients{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 10000*13 _*14 10000*10
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 128*13 _*14 128*10
  redis_memory_max_bytes{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 0*13 _*14 0*10
  redis_memory_used_bytes{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 1060488 1159240*2 1159640*2 1175000 1159640*5 1175000 1159640 _*14 1183888 1179792 1183888 1180192*5 1184288*2
  redis_pubsub_channels{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 4*13 _*14 4*10
  redis_rdb_changes_since_last_save{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 1*13 _*14 2*10
  redis_rdb_last_bgsave_status{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 1*13 _*14 1*10
  redis_up{instance="10.203.1.3:9121",pod="redis-ha-server-0"}: _*3 1*13 0*14 1*10
