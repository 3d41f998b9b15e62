# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  haproxy: {replicas: 2}
fault: 40
answer: "Could not connect to Redis at 10.202.220.157:6379: Connection refused"
end: 288
series:
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_0"}: _ 0*19 3*9
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_1"}: _ 0*4 3 0*23
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_2"}: _ 3*4 0 1*14 0*9
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_0"}: _ 0*19 3*9
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_1"}: _ 0*28
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_2"}: _ 3*5 1*14 0*9
  haproxy_frontend_current_sessions{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="ft_redis_master"}: _ 0*28
  haproxy_frontend_current_sessions{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="ft_redis_master"}: _ 0*28
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R0",state="UP"}: _ 0*19 1*9
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*4 1 0*23
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R2",state="UP"}: _ 1*4 0*24
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*28
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R0",state="UP"}: _ 0*19 1*9
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*28
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R2",state="UP"}: _ 1*5 0*23
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*28
  redis_aof_last_bgrewrite_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_aof_last_bgrewrite_status{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 1*4 _*24
  redis_aof_last_bgrewrite_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 1*9
  redis_aof_last_bgrewrite_status{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1*4 _*24
  redis_aof_last_bgrewrite_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1*10
  redis_aof_last_write_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_aof_last_write_status{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 1*4 _*24
  redis_aof_last_write_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 1*9
  redis_aof_last_write_status{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1*4 _*24
  redis_aof_last_write_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1*10
  redis_blocked_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_blocked_clients{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 0*4 _*24
  redis_blocked_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 0*9
  redis_blocked_clients{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 0*4 _*24
  redis_blocked_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 0*10
  redis_commands_total{cmd="info",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 19 45 80 113 625 1661 1846 2035 2227 2418 2969 3521 3712 3905 4097 4289 4823 5373 5746 5831 5906 5981 6059 6134 6221 6303 6378 6453
  redis_commands_total{cmd="info",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 308 336 364 404 _*24
  redis_commands_total{cmd="info",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 20 46 74 102 130 158 202 230 258
  redis_commands_total{cmd="info",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 663 738 813 903 _*24
  redis_commands_total{cmd="info",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 63 89 117 145 173 200 243 272 300 326
  redis_commands_total{cmd="publish",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 49 79 109 138 174 179 184 189 194 199 204 209 214 219 223 228 233 238 246 260 275 289 304 319 333 348 363 378
  redis_commands_total{cmd="publish",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 217 245 275 305 _*24
  redis_commands_total{cmd="publish",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 25 55 85 114 144 174 202 231 260
  redis_commands_total{cmd="publish",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 349 364 379 393 _*24
  redis_commands_total{cmd="publish",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 10 40 67 96 126 156 186 216 246 275
  redis_commands_total{cmd="quit",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1 5 9 13 17 21 25 29 33 37 41 45 49 53 57 61 65 69 74 94 114 134 154 174 194 214 234 254
  redis_commands_total{cmd="quit",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 31 35 39 43 _*24
  redis_commands_total{cmd="quit",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 2 6 10 14 18 22 26 30 34
  redis_commands_total{cmd="quit",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 110 130 150 170 _*24
  redis_commands_total{cmd="quit",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1 5 9 13 17 21 25 29 33 37
  redis_connected_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 14*4 9*3 8*11 11 13*9
  redis_connected_clients{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 14*4 _*24
  redis_connected_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 14*9
  redis_connected_clients{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 13*3 12 _*24
  redis_connected_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 14*6 13 14*3
  redis_connected_slave_lag_seconds{instance="10.203.2.6:9121",pod="redis-ha-server-0",slave_ip="10.202.121.131",slave_port="6379",slave_state="online"}: _*19 0*10
  redis_connected_slave_lag_seconds{instance="10.203.2.6:9121",pod="redis-ha-server-0",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _*20 0*9
  redis_connected_slave_lag_seconds{instance="10.203.4.5:9121",pod="redis-ha-server-2",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _ 1 0*3 _*24
  redis_connected_slave_lag_seconds{instance="10.203.4.5:9121",pod="redis-ha-server-2",slave_ip="10.202.17.233",slave_port="6379",slave_state="online"}: _*2 0*3 _*24
  redis_connected_slaves{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*18 1 2*9
  redis_connected_slaves{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 0*4 _*24
  redis_connected_slaves{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 0*9
  redis_connected_slaves{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1 2*3 _*24
  redis_connected_slaves{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 0*10
  redis_db_keys_expiring{db="db0",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_db_keys_expiring{db="db0",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 0*4 _*24
  redis_db_keys_expiring{db="db0",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 0*9
  redis_db_keys_expiring{db="db0",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 0*4 _*24
  redis_db_keys_expiring{db="db0",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 0*10
  redis_instance_info{instance="10.203.2.6:9121",master_replid="5c92",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="b9f5"}: _*19 1*10
  redis_instance_info{instance="10.203.2.6:9121",master_replid="67da",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="slave",run_id="b9f5"}: _*5 1*14 _*10
  redis_instance_info{instance="10.203.2.6:9121",master_replid="8065",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="slave",run_id="b9f5"}: _ 1*4 _*24
  redis_instance_info{instance="10.203.3.5:9121",master_replid="8065",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="a7a0"}: _ 1*4 _*24
  redis_instance_info{instance="10.203.3.6:9121",master_replid="5c92",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="594c"}: _*20 1*9
  redis_instance_info{instance="10.203.4.5:9121",master_replid="8065",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="master",run_id="2905"}: _ 1*4 _*24
  redis_instance_info{instance="10.203.4.7:9121",master_replid="5c92",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="a8fc"}: _*19 1*10
  redis_loading_dump_file{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_loading_dump_file{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 0*4 _*24
  redis_loading_dump_file{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 0*9
  redis_loading_dump_file{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 0*4 _*24
  redis_loading_dump_file{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 0*10
  redis_master_last_io_seconds_ago{instance="10.203.2.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _ 0*4 -1*14 _*10
  redis_master_last_io_seconds_ago{instance="10.203.3.5:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _ 0*4 _*24
  redis_master_last_io_seconds_ago{instance="10.203.3.6:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _*20 0*9
  redis_master_last_io_seconds_ago{instance="10.203.4.7:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _*19 0*3 1*3 0*4
  redis_master_link_up{instance="10.203.2.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _ 1*4 0*14 _*10
  redis_master_link_up{instance="10.203.3.5:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _ 1*4 _*24
  redis_master_link_up{instance="10.203.3.6:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _*20 1*9
  redis_master_link_up{instance="10.203.4.7:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _*19 1*10
  redis_max_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 10000*28
  redis_max_clients{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 10000*4 _*24
  redis_max_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 10000*9
  redis_max_clients{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 10000*4 _*24
  redis_max_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 10000*10
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 8*4 128*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 128*4 _*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 8*9
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 128*4 _*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 128*10
  redis_memory_max_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_memory_max_bytes{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 0*4 _*24
  redis_memory_max_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 0*9
  redis_memory_max_bytes{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 0*4 _*24
  redis_memory_max_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 0*10
  redis_memory_used_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1104504 1203256 1239928 1195464 1401688 1403736 1401768 1425544 1429640 1421448*3 1420424 1427632*2 1426608 1426600 1433768 1510384 1540416*3 1546560 1546600 1539400 1539408 1546576*2
  redis_memory_used_bytes{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 1392312 1372048*2 1367952 _*24
  redis_memory_used_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 1178560 1277312 1318080 1271568 1312336 1269520 1270576 1271600 1341064
  redis_memory_used_bytes{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1355176 1348744 1348784 1345808 _*24
  redis_memory_used_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1146808 1286328*2 1258872 1243512 1250680 1240536 1243512 1293496 1273232
  redis_pubsub_channels{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 4*7 3*11 4*10
  redis_pubsub_channels{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 4*4 _*24
  redis_pubsub_channels{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 4*9
  redis_pubsub_channels{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 4*3 3 _*24
  redis_pubsub_channels{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 4*6 3 4*3
  redis_rdb_changes_since_last_save{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*4 1*15 2*9
  redis_rdb_changes_since_last_save{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 1*4 _*24
  redis_rdb_changes_since_last_save{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 1*9
  redis_rdb_changes_since_last_save{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1*4 _*24
  redis_rdb_changes_since_last_save{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1*10
  redis_rdb_last_bgsave_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_rdb_last_bgsave_status{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 1*4 _*24
  redis_rdb_last_bgsave_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 1*9
  redis_rdb_last_bgsave_status{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1*4 _*24
  redis_rdb_last_bgsave_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1*10
  redis_up{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_up{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _ 1*4 _*24
  redis_up{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _*20 1*9
  redis_up{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _ 1*4 _*24
  redis_up{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _*19 1*10
