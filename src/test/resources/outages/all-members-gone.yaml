# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {}
fault: 40
answer: "Could not connect to Redis at 10.202.134.136:6379: Connection refused"
end: 292
series:
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_0"}: _ 3*5 1 0*12 2 3*10
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_1"}: _ 0*29
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_2"}: _ 0*29
  haproxy_frontend_current_sessions{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="ft_redis_master"}: _ 0*29
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*6 0*13 1*10
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*29
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R2",state="UP"}: _ 0*29
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*29
  redis_aof_last_bgrewrite_status{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 1*10
  redis_aof_last_bgrewrite_status{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 1*10
  redis_aof_last_bgrewrite_status{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 1*10
  redis_aof_last_bgrewrite_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*5 _*24
  redis_aof_last_bgrewrite_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*5 _*24
  redis_aof_last_bgrewrite_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*4 _*25
  redis_aof_last_write_status{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 1*10
  redis_aof_last_write_status{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 1*10
  redis_aof_last_write_status{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 1*10
  redis_aof_last_write_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*5 _*24
  redis_aof_last_write_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*5 _*24
  redis_aof_last_write_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*4 _*25
  redis_blocked_clients{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 0*10
  redis_blocked_clients{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 0*10
  redis_blocked_clients{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 0*10
  redis_blocked_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 0*5 _*24
  redis_blocked_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*5 _*24
  redis_blocked_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*4 _*25
  redis_commands_total{cmd="info",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 104 148 194 241 286 332 387 432 478 525
  redis_commands_total{cmd="info",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 89 110 131 155 176 197 229 250 271 295
  redis_commands_total{cmd="info",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 95 115 137 160 181 203 233 254 276 299
  redis_commands_total{cmd="info",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 2249 2295 2342 2387 2441 _*24
  redis_commands_total{cmd="info",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1037 1059 1082 1103 1125 _*24
  redis_commands_total{cmd="info",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1031 1055 1077 1097 _*25
  redis_commands_total{cmd="publish",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 7 22 37 51 66 81 96 111 126 141
  redis_commands_total{cmd="publish",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 22 52 81 111 140 169 199 229 259 287
  redis_commands_total{cmd="publish",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 18 48 78 104 133 163 193 222 252 282
  redis_commands_total{cmd="publish",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 712 727 741 756 771 _*24
  redis_commands_total{cmd="publish",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1416 1446 1476 1505 1535 _*24
  redis_commands_total{cmd="publish",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1429 1458 1486 1516 _*25
  redis_commands_total{cmd="quit",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 4 14 24 34 44 54 64 74 84 94
  redis_commands_total{cmd="quit",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 2 4 6 8 10 12 14 16 18 20
  redis_commands_total{cmd="quit",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 1 3 5 7 9 11 13 15 17 19
  redis_commands_total{cmd="quit",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 339 349 359 369 379 _*24
  redis_commands_total{cmd="quit",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 67 69 71 73 75 _*24
  redis_commands_total{cmd="quit",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 68 70 72 74 _*25
  redis_connected_clients{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 11*10
  redis_connected_clients{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 12*10
  redis_connected_clients{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 12*10
  redis_connected_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 11*5 _*24
  redis_connected_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 12*5 _*24
  redis_connected_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 12*4 _*25
  redis_connected_slave_lag_seconds{instance="10.203.1.13:9121",pod="redis-ha-server-0",slave_ip="10.202.105.208",slave_port="6379",slave_state="online"}: _*20 1*2 0*8
  redis_connected_slave_lag_seconds{instance="10.203.1.13:9121",pod="redis-ha-server-0",slave_ip="10.202.196.215",slave_port="6379",slave_state="online"}: _*20 1*5 0*5
  redis_connected_slave_lag_seconds{instance="10.203.1.5:9121",pod="redis-ha-server-0",slave_ip="10.202.105.208",slave_port="6379",slave_state="online"}: _ 1*5 _*24
  redis_connected_slave_lag_seconds{instance="10.203.1.5:9121",pod="redis-ha-server-0",slave_ip="10.202.196.215",slave_port="6379",slave_state="online"}: _ 0*5 _*24
  redis_connected_slaves{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 2*10
  redis_connected_slaves{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 0*10
  redis_connected_slaves{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 0*10
  redis_connected_slaves{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 2*5 _*24
  redis_connected_slaves{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*5 _*24
  redis_connected_slaves{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*4 _*25
  redis_db_keys_expiring{db="db0",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 0*10
  redis_db_keys_expiring{db="db0",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 0*10
  redis_db_keys_expiring{db="db0",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 0*10
  redis_db_keys_expiring{db="db0",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 0*5 _*24
  redis_db_keys_expiring{db="db0",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*5 _*24
  redis_db_keys_expiring{db="db0",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*4 _*25
  redis_errors_total{err="MASTERDOWN",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 2*10
  redis_errors_total{err="OOM",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1399*5 _*24
  redis_instance_info{instance="10.203.1.13:9121",master_replid="fba3",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="09f6"}: _*20 1*10
  redis_instance_info{instance="10.203.1.14:9121",master_replid="fba3",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="fc1c"}: _*20 1*10
  redis_instance_info{instance="10.203.1.15:9121",master_replid="fba3",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="989f"}: _*20 1*10
  redis_instance_info{instance="10.203.1.5:9121",master_replid="ec24",maxmemory_policy="noeviction",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="bccb"}: _ 1*5 _*24
  redis_instance_info{instance="10.203.1.6:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="270e"}: _ 1*5 _*24
  redis_instance_info{instance="10.203.1.7:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="3598"}: _ 1*4 _*25
  redis_loading_dump_file{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 0*10
  redis_loading_dump_file{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 0*10
  redis_loading_dump_file{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 0*10
  redis_loading_dump_file{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 0*5 _*24
  redis_loading_dump_file{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*5 _*24
  redis_loading_dump_file{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*4 _*25
  redis_master_last_io_seconds_ago{instance="10.203.1.14:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _*20 0*2 1*4 0*4
  redis_master_last_io_seconds_ago{instance="10.203.1.15:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _*20 1*2 0*2 1 0*2 1*3
  redis_master_last_io_seconds_ago{instance="10.203.1.6:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _ 0*5 _*24
  redis_master_last_io_seconds_ago{instance="10.203.1.7:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _ 0*2 1*2 _*25
  redis_master_link_up{instance="10.203.1.14:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _*20 1*10
  redis_master_link_up{instance="10.203.1.15:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _*20 1*10
  redis_master_link_up{instance="10.203.1.6:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _ 1*5 _*24
  redis_master_link_up{instance="10.203.1.7:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _ 1*4 _*25
  redis_max_clients{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 10000*10
  redis_max_clients{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 10000*10
  redis_max_clients{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 10000*10
  redis_max_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 10000*5 _*24
  redis_max_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 10000*5 _*24
  redis_max_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 10000*4 _*25
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 8 128*9
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 128*10
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 128*10
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 128*5 _*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1792*5 _*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1792*4 _*25
  redis_memory_max_bytes{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 0*10
  redis_memory_max_bytes{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 0*10
  redis_memory_max_bytes{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 0*10
  redis_memory_max_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 41943040*5 _*24
  redis_memory_max_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*5 _*24
  redis_memory_max_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*4 _*25
  redis_memory_used_bytes{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 20699936 20824520 20824536 20824936*6 20845440
  redis_memory_used_bytes{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 20692576 20791328*2 20797872 20790704*4 20831504 20818376
  redis_memory_used_bytes{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 20699328 20798200 20839000 20798600*2 20794504 20835304 20794504*2 20815008
  redis_memory_used_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 21086288 21106792*2 21107816*2 _*24
  redis_memory_used_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 20981416 21001920*3 21008064 _*24
  redis_memory_used_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 20982312 21043616 21009984*2 _*25
  redis_pubsub_channels{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 4*10
  redis_pubsub_channels{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 4*10
  redis_pubsub_channels{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 4*10
  redis_pubsub_channels{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 4*5 _*24
  redis_pubsub_channels{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 4*5 _*24
  redis_pubsub_channels{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 4*4 _*25
  redis_rdb_changes_since_last_save{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 1904 1905*9
  redis_rdb_changes_since_last_save{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 1*10
  redis_rdb_changes_since_last_save{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 1*10
  redis_rdb_changes_since_last_save{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1904*5 _*24
  redis_rdb_changes_since_last_save{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1904*5 _*24
  redis_rdb_changes_since_last_save{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1904*4 _*25
  redis_rdb_last_bgsave_status{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 1*10
  redis_rdb_last_bgsave_status{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 1*10
  redis_rdb_last_bgsave_status{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 1*10
  redis_rdb_last_bgsave_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*5 _*24
  redis_rdb_last_bgsave_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*5 _*24
  redis_rdb_last_bgsave_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*4 _*25
  redis_up{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _*20 1*10
  redis_up{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _*20 1*10
  redis_up{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _*20 1*10
  redis_up{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*5 _*24
  redis_up{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*5 _*24
  redis_up{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*4 _*25
