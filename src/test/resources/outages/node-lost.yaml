# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  haproxy: {replicas: 2}
fault: 40
answer: "OK"
end: 250
series:
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_0"}: _ 0*25
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_1"}: _ 0*5 2*20
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_2"}: _ 3*4 2 0*20
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_0"}: _ 0*4 _*21
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_1"}: _ 0*4 _*21
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_2"}: _ 3*4 _*21
  haproxy_frontend_current_sessions{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="ft_redis_master"}: _ 0*25
  haproxy_frontend_current_sessions{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="ft_redis_master"}: _ 0*4 _*21
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R0",state="UP"}: _ 0*25
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*5 1*20
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R2",state="UP"}: _ 1*4 0*21
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*25
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R0",state="UP"}: _ 0*4 _*21
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*4 _*21
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R2",state="UP"}: _ 1*4 _*21
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*4 _*21
  redis_aof_last_bgrewrite_status{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 1*25
  redis_aof_last_bgrewrite_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*25
  redis_aof_last_bgrewrite_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*4 _*21
  redis_aof_last_write_status{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 1*25
  redis_aof_last_write_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*25
  redis_aof_last_write_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*4 _*21
  redis_blocked_clients{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 0*25
  redis_blocked_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*25
  redis_blocked_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*4 _*21
  redis_commands_total{cmd="info",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 334 366 393 430 942 982 1002 1023 1045 1065 1088 1114 1133 1154 1176 1196 1219 1245 1265 1286 1308 1328 1351 1377 1397
  redis_commands_total{cmd="info",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 736 774 800 828 1013 1401 1446 1491 1536 1581 1626 1677 1722 1767 1812 1857 1902 1953 1998 2043 2088 2133 2178 2229 2274
  redis_commands_total{cmd="info",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1337 1419 1497 1573 _*21
  redis_commands_total{cmd="publish",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 349 379 409 439 456 476 495 514 534 553 573 593 612 632 652 672 691 710 730 749 769 789 809 828 848
  redis_commands_total{cmd="publish",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 645 675 702 732 756 767 777 786 796 806 816 826 836 845 855 865 874 884 894 904 914 924 934 944 953
  redis_commands_total{cmd="publish",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 473 488 502 517 _*21
  redis_commands_total{cmd="quit",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 38 42 46 50 52 54 56 58 60 62 64 66 68 70 72 74 76 78 80 82 84 86 88 90 92
  redis_commands_total{cmd="quit",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 90 94 98 102 105 109 119 129 139 149 159 169 179 189 199 209 219 229 239 249 259 269 279 289 299
  redis_commands_total{cmd="quit",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 274 294 314 334 _*21
  redis_connected_clients{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 14*4 9 10*20
  redis_connected_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 14*5 9*20
  redis_connected_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 13*4 _*21
  redis_connected_slave_lag_seconds{instance="10.203.3.6:9121",pod="redis-ha-server-1",slave_ip="10.202.17.233",slave_port="6379",slave_state="online"}: _*6 1*3 0*7 1*5 0*5
  redis_connected_slave_lag_seconds{instance="10.203.4.7:9121",pod="redis-ha-server-2",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _ 1*3 0 _*21
  redis_connected_slave_lag_seconds{instance="10.203.4.7:9121",pod="redis-ha-server-2",slave_ip="10.202.17.233",slave_port="6379",slave_state="online"}: _ 0*2 1*2 _*21
  redis_connected_slaves{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 0*25
  redis_connected_slaves{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*5 1*20
  redis_connected_slaves{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 2*4 _*21
  redis_db_keys_expiring{db="db0",instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 0*25
  redis_db_keys_expiring{db="db0",instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*25
  redis_db_keys_expiring{db="db0",instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*4 _*21
  redis_instance_info{instance="10.203.2.7:9121",master_replid="61fa",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="slave",run_id="6bd7"}: _*5 1*21
  redis_instance_info{instance="10.203.2.7:9121",master_replid="67e2",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="slave",run_id="6bd7"}: _ 1*4 _*21
  redis_instance_info{instance="10.203.3.6:9121",master_replid="61fa",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="master",run_id="594c"}: _*6 1*20
  redis_instance_info{instance="10.203.3.6:9121",master_replid="67e2",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="594c"}: _ 1*5 _*20
  redis_instance_info{instance="10.203.4.7:9121",master_replid="67e2",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="master",run_id="a8fc"}: _ 1*4 _*21
  redis_loading_dump_file{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 0*25
  redis_loading_dump_file{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*25
  redis_loading_dump_file{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*4 _*21
  redis_master_last_io_seconds_ago{instance="10.203.2.7:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _ 1*4 _*21
  redis_master_last_io_seconds_ago{instance="10.203.2.7:9121",master_host="10.202.158.75",master_port="6379",pod="redis-ha-server-0"}: _*5 1 0 1*2 0 2 1*5 0 1*2 0 2*3 1*3
  redis_master_last_io_seconds_ago{instance="10.203.3.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _ 0*2 1*2 3 _*20
  redis_master_link_up{instance="10.203.2.7:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _ 1*4 _*21
  redis_master_link_up{instance="10.203.2.7:9121",master_host="10.202.158.75",master_port="6379",pod="redis-ha-server-0"}: _*5 1*21
  redis_master_link_up{instance="10.203.3.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _ 1*5 _*20
  redis_max_clients{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 10000*25
  redis_max_clients{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 10000*25
  redis_max_clients{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 10000*4 _*21
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 8 128*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 8*2 128*23
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 128*4 _*21
  redis_memory_max_bytes{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 0*25
  redis_memory_max_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 0*25
  redis_memory_max_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 0*4 _*21
  redis_memory_used_bytes{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 1227248 1252440*2 1267800 1380280 1393272 1352504 1359672 1380176*3 1381200*4 1421968 1381200*2 1421968 1381200 1381232 1401736 1401744*2 1397648
  redis_memory_used_bytes{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1415464 1456232 1418016*2 1437496 1541536*3 1542560*3 1548720 1541552 1548720*4 1568200*2 1568240 1568232*3 1568240*2
  redis_memory_used_bytes{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1394128*3 1387984 _*21
  redis_pubsub_channels{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 4*4 3 4*20
  redis_pubsub_channels{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 4*25
  redis_pubsub_channels{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 4*4 _*21
  redis_rdb_changes_since_last_save{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 0 1*3 2*13 3*8
  redis_rdb_changes_since_last_save{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*2 2*2 3*13 4*8
  redis_rdb_changes_since_last_save{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*2 2*2 _*21
  redis_rdb_last_bgsave_status{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 1*25
  redis_rdb_last_bgsave_status{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*25
  redis_rdb_last_bgsave_status{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*4 _*21
  redis_up{instance="10.203.2.7:9121",pod="redis-ha-server-0"}: _ 1*25
  redis_up{instance="10.203.3.6:9121",pod="redis-ha-server-1"}: _ 1*25
  redis_up{instance="10.203.4.7:9121",pod="redis-ha-server-2"}: _ 1*4 _*21
