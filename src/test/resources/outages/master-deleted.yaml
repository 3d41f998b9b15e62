# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  haproxy: {replicas: 2}
fault: 40
answer: "OK"
end: 200
series:
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_0"}: _ 3*4 0*16
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_1"}: _ 0*20
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_2"}: _ 0*4 3 2*2 3*13
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_0"}: _ 3*5 0*15
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_1"}: _ 0*20
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_2"}: _ 0*5 2*3 3*12
  haproxy_frontend_current_sessions{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="ft_redis_master"}: _ 0*20
  haproxy_frontend_current_sessions{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="ft_redis_master"}: _ 0*20
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*4 0*16
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*20
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R2",state="UP"}: _ 0*4 1*16
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*20
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*5 0*15
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*20
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R2",state="UP"}: _ 0*5 1*15
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*20
  redis_aof_last_bgrewrite_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*5 _*15
  redis_aof_last_bgrewrite_status{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 1*12
  redis_aof_last_bgrewrite_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*20
  redis_aof_last_bgrewrite_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*20
  redis_aof_last_write_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*5 _*15
  redis_aof_last_write_status{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 1*12
  redis_aof_last_write_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*20
  redis_aof_last_write_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*20
  redis_blocked_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*5 _*15
  redis_blocked_clients{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 0*12
  redis_blocked_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*20
  redis_blocked_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*20
  redis_commands_total{cmd="info",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 6303 6378 6453 6531*2 _*15
  redis_commands_total{cmd="info",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 90 117 150 182 209 246 274 301 334 366 393 430
  redis_commands_total{cmd="info",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 202 230 258 286 366 417 440 469 498 524 552 590 616 644 682 708 736 774 800 828
  redis_commands_total{cmd="info",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 243 272 300 326 356 481 559 634 716 789 865 947 1025 1101 1187 1261 1337 1419 1497 1573
  redis_commands_total{cmd="publish",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 348 363 378 393*2 _*15
  redis_commands_total{cmd="publish",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 115 145 172 202 230 260 290 319 349 379 409 439
  redis_commands_total{cmd="publish",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 202 231 260 289 321 341 361 381 408 438 468 498 528 557 587 616 645 675 702 732
  redis_commands_total{cmd="publish",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 186 216 246 275 305 323 333 343 355 370 385 400 415 429 443 458 473 488 502 517
  redis_commands_total{cmd="quit",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 214 234 254 274*2 _*15
  redis_commands_total{cmd="quit",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 6 10 14 18 22 26 30 34 38 42 46 50
  redis_commands_total{cmd="quit",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 26 30 34 38 42 46 50 54 58 62 66 70 74 78 82 86 90 94 98 102
  redis_commands_total{cmd="quit",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 25 29 33 37 41 55 75 95 115 134 154 174 194 214 234 254 274 294 314 334
  redis_connected_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 13*5 _*15
  redis_connected_clients{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 14*12
  redis_connected_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 14*4 13 12*2 14*13
  redis_connected_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 13 14*4 11*3 13*12
  redis_connected_slave_lag_seconds{instance="10.203.2.6:9121",pod="redis-ha-server-0",slave_ip="10.202.121.131",slave_port="6379",slave_state="online"}: _ 0*5 _*15
  redis_connected_slave_lag_seconds{instance="10.203.2.6:9121",pod="redis-ha-server-0",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _ 0*5 _*15
  redis_connected_slave_lag_seconds{instance="10.203.4.7:9121",pod="redis-ha-server-2",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _*6 1 0*7 1*6 0
  redis_connected_slave_lag_seconds{instance="10.203.4.7:9121",pod="redis-ha-server-2",slave_ip="10.202.17.233",slave_port="6379",slave_state="online"}: _*9 1*3 0*7 1*2
  redis_connected_slaves{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 2*5 _*15
  redis_connected_slaves{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 0*12
  redis_connected_slaves{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*20
  redis_connected_slaves{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*5 1*3 2*12
  redis_db_keys_expiring{db="db0",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*5 _*15
  redis_db_keys_expiring{db="db0",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 0*12
  redis_db_keys_expiring{db="db0",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*20
  redis_db_keys_expiring{db="db0",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*20
  redis_instance_info{instance="10.203.2.6:9121",master_replid="5c92",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="b9f5"}: _ 1*5 _*15
  redis_instance_info{instance="10.203.2.7:9121",master_replid="67e2",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="slave",run_id="6bd7"}: _*9 1*12
  redis_instance_info{instance="10.203.3.6:9121",master_replid="5c92",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="594c"}: _ 1*4 _*16
  redis_instance_info{instance="10.203.3.6:9121",master_replid="67e2",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="594c"}: _*5 1*16
  redis_instance_info{instance="10.203.4.7:9121",master_replid="5c92",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="a8fc"}: _ 1*5 _*15
  redis_instance_info{instance="10.203.4.7:9121",master_replid="67e2",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="master",run_id="a8fc"}: _*6 1*15
  redis_loading_dump_file{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*5 _*15
  redis_loading_dump_file{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 0*12
  redis_loading_dump_file{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*20
  redis_loading_dump_file{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*20
  redis_master_last_io_seconds_ago{instance="10.203.2.7:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _*9 1*6 0 1*5
  redis_master_last_io_seconds_ago{instance="10.203.3.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _*6 0*3 1*2 0*3 1*2 0*3 1*2
  redis_master_last_io_seconds_ago{instance="10.203.3.6:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _ 0*3 1 0 _*15
  redis_master_last_io_seconds_ago{instance="10.203.4.7:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _ 0*5 _*15
  redis_master_link_up{instance="10.203.2.7:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _*9 1*12
  redis_master_link_up{instance="10.203.3.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _*6 1*15
  redis_master_link_up{instance="10.203.3.6:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _ 1*5 _*15
  redis_master_link_up{instance="10.203.4.7:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _ 1*5 _*15
  redis_max_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 10000*5 _*15
  redis_max_clients{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 10000*12
  redis_max_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 10000*20
  redis_max_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 10000*20
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 128*5 _*15
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 8*9 128*3
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 8*18 128*2
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 128*20
  redis_memory_max_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 0*5 _*15
  redis_memory_max_bytes{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 0*12
  redis_memory_max_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*20
  redis_memory_max_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*20
  redis_memory_used_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1539408 1546576*2 1567080*2 _*15
  redis_memory_used_bytes{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 1104488 1242984 1195448*3 1196504 1258800 1227248*2 1252440*2 1267800
  redis_memory_used_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1270576 1271600 1341064 1301320 1452872 1392312 1391288 1428808 1397008 1392912 1397008 1452136 1409320 1415464 1408296 1415464*2 1456232 1418016*2
  redis_memory_used_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1240536 1243512 1293496 1273232*2 1363088*3 1371560 1371600*2 1367480 1389008*2 1390032*2 1394128*3 1387984
  redis_pubsub_channels{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 4*5 _*15
  redis_pubsub_channels{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 4*12
  redis_pubsub_channels{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 4*4 3 4*15
  redis_pubsub_channels{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 3 4*19
  redis_rdb_changes_since_last_save{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 2*5 _*15
  redis_rdb_changes_since_last_save{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 0*9 1*3
  redis_rdb_changes_since_last_save{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*18 2*2
  redis_rdb_changes_since_last_save{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*18 2*2
  redis_rdb_last_bgsave_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*5 _*15
  redis_rdb_last_bgsave_status{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 1*12
  redis_rdb_last_bgsave_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*20
  redis_rdb_last_bgsave_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*20
  redis_up{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _ 1*5 _*15
  redis_up{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _*9 1*12
  redis_up{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*20
  redis_up{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*20
