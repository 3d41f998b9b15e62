# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {replicas: 1, sentinel: {config: {maxclients: 100}}}
fault: 61
answer: "Could not connect to Redis at 10.202.180.19:6379: Connection refused"
end: 303
series:
  haproxy_backend_active_servers{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="check_if_redis_is_master_0"}: _*4 1*5 0*12 1*10
  haproxy_frontend_current_sessions{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="ft_redis_master"}: _*4 0*27
  haproxy_server_status{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="bk_redis_master",server="R0",state="UP"}: _*4 1*27
  haproxy_server_status{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="bk_redis_master",server="second_try",state="UP"}: _*4 1*27
  redis_aof_last_bgrewrite_status{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 1*27
  redis_aof_last_write_status{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 1*27
  redis_blocked_clients{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 0*27
  redis_commands_total{cmd="info",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 49 91 135 181 227 493 907 1025 1147 1267 1387 1525 1945 2053 2159 2265 2369 2456 2501 2543 2588 2633 2675 2721 2769 2811 2855
  redis_commands_total{cmd="publish",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 5 9 14 19 24 29 34 39 44 49 54 58 63 68 73 78 83 88 93 98 103 107 112 117 122 127 132
  redis_commands_total{cmd="quit",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 7 17 27 37 47 57 67 77 87 97 107 117 127 137 147 157 167 177 186 196 206 216 226 236 246 256 266
  redis_connected_clients{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 7*6 6*7 7*7 6 7*6
  redis_connected_slaves{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 0*27
  redis_db_keys_expiring{db="db0",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 0*27
  redis_instance_info{instance="10.203.1.9:9121",master_replid="eddf",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="6bfc"}: _*4 1*27
  redis_loading_dump_file{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 0*27
  redis_max_clients{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 10000*27
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 128*27
  redis_memory_max_bytes{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 0*27
  redis_memory_used_bytes{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 1060168 1158920*2 1159320*3 1156360*2 1181048 1181080*2 1176984 1176976 1177880 1179928 1177880*2 1177896 1177880*2 1174928 1177880*2 1184024*2 1176856*2
  redis_pubsub_channels{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 4*6 3*7 4*7 3 4*6
  redis_rdb_changes_since_last_save{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 1*17 2*10
  redis_rdb_last_bgsave_status{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 1*27
  redis_up{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _*4 1*27
