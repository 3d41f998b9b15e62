# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  replicas: 1
fault: 44
answer: ""
end: 283
series:
  haproxy_backend_active_servers{instance="10.203.1.12:9101",pod="redis-ha-haproxy-c5769d455-5t9lz",proxy="check_if_redis_is_master_0"}: _*3 1*26
  haproxy_frontend_current_sessions{instance="10.203.1.12:9101",pod="redis-ha-haproxy-c5769d455-5t9lz",proxy="ft_redis_master"}: _*3 0*14 1 0*11
  haproxy_server_status{instance="10.203.1.12:9101",pod="redis-ha-haproxy-c5769d455-5t9lz",proxy="bk_redis_master",server="R0",state="UP"}: _*3 1*26
  haproxy_server_status{instance="10.203.1.12:9101",pod="redis-ha-haproxy-c5769d455-5t9lz",proxy="bk_redis_master",server="second_try",state="UP"}: _*3 1*26
  redis_aof_last_bgrewrite_status{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 1*26
  redis_aof_last_write_status{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 1*26
  redis_blocked_clients{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 0*3 1*11 2 1 0*10
  redis_commands_total{cmd="info",instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 64 108 153 197 465 711 782 1057 1305 1378 1646 1888 1963 2231 2473 2550 2802 2849 2892 2936 2981 3024 3070 3117 3160 3204
  redis_commands_total{cmd="publish",instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 7 12 17*14 107 112 117 121 126 131 136 141 146 151
  redis_commands_total{cmd="quit",instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 12 22 32 42 52 62 72 81 91 101 111 121 131 141 151 161 171 181 191 201 211 221 231 241 251 261
  redis_connected_clients{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 7*4 6 7*9 8 7*11
  redis_connected_slaves{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 0*26
  redis_db_keys_expiring{db="db0",instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 0*26
  redis_instance_info{instance="10.203.1.11:9121",master_replid="5b76",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="cb42"}: _*3 1*26
  redis_loading_dump_file{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 0*26
  redis_max_clients{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 10000*26
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 128*26
  redis_memory_max_bytes{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 0*26
  redis_memory_used_bytes{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 1052816 1158736 1183832 1194480 1201704 1198576 1249776 1204720 1198576 1212912 1204720 1198576 1212912 1220080 1201608 1213112 1233456 1232440*7 1228344 1232440
  redis_pubsub_channels{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 4*4 3 4*21
  redis_rdb_changes_since_last_save{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 1*16 2*10
  redis_rdb_last_bgsave_status{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 1*26
  redis_up{instance="10.203.1.11:9121",pod="redis-ha-server-0"}: _*3 1*26
