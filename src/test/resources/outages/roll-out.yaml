# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  haproxy: {replicas: 2}
fault: 80
answer: "OK"
end: 290
series:
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_0"}: _*12 2 3*4 2*2 3*4 0*7
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_1"}: _*12 0*18
  haproxy_backend_active_servers{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="check_if_redis_is_master_2"}: _*12 0*11 2*3 3*4
  haproxy_backend_active_servers{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="check_if_redis_is_master_0"}: _*4 3*5 2*4 _*17
  haproxy_backend_active_servers{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="check_if_redis_is_master_1"}: _*4 0*9 _*17
  haproxy_backend_active_servers{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="check_if_redis_is_master_2"}: _*4 0*9 _*17
  haproxy_backend_active_servers{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="check_if_redis_is_master_0"}: _*3 0 3*5 2 _*20
  haproxy_backend_active_servers{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="check_if_redis_is_master_1"}: _*3 0*7 _*20
  haproxy_backend_active_servers{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="check_if_redis_is_master_2"}: _*3 0*7 _*20
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_0"}: _*14 3*3 2*2 3*4 0*7
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_1"}: _*14 0*16
  haproxy_backend_active_servers{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="check_if_redis_is_master_2"}: _*14 0*9 2*3 3*4
  haproxy_frontend_current_sessions{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="ft_redis_master"}: _*12 0*18
  haproxy_frontend_current_sessions{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="ft_redis_master"}: _*4 0*9 _*17
  haproxy_frontend_current_sessions{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="ft_redis_master"}: _*3 0*7 _*20
  haproxy_frontend_current_sessions{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="ft_redis_master"}: _*14 0*16
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R0",state="UP"}: _*12 1*11 0*7
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R1",state="UP"}: _*12 0*18
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="R2",state="UP"}: _*12 0*11 1*7
  haproxy_server_status{instance="10.203.2.5:9101",pod="redis-ha-haproxy-566b977-9tfv9",proxy="bk_redis_master",server="second_try",state="UP"}: _*12 1*18
  haproxy_server_status{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="bk_redis_master",server="R0",state="UP"}: _*4 0 1*8 _*17
  haproxy_server_status{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="bk_redis_master",server="R1",state="UP"}: _*4 0*9 _*17
  haproxy_server_status{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="bk_redis_master",server="R2",state="UP"}: _*4 0*9 _*17
  haproxy_server_status{instance="10.203.3.2:9101",pod="redis-ha-haproxy-6c6d64767b-w24r7",proxy="bk_redis_master",server="second_try",state="UP"}: _*4 1*9 _*17
  haproxy_server_status{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="bk_redis_master",server="R0",state="UP"}: _*3 0 1*6 _*20
  haproxy_server_status{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="bk_redis_master",server="R1",state="UP"}: _*3 0*7 _*20
  haproxy_server_status{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="bk_redis_master",server="R2",state="UP"}: _*3 0*7 _*20
  haproxy_server_status{instance="10.203.4.2:9101",pod="redis-ha-haproxy-6c6d64767b-p69cc",proxy="bk_redis_master",server="second_try",state="UP"}: _*3 1*7 _*20
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R0",state="UP"}: _*14 1*9 0*7
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R1",state="UP"}: _*14 0*16
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="R2",state="UP"}: _*14 0*9 1*7
  haproxy_server_status{instance="10.203.4.6:9101",pod="redis-ha-haproxy-566b977-hjg7p",proxy="bk_redis_master",server="second_try",state="UP"}: _*14 1*16
  redis_aof_last_bgrewrite_status{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 1*17 _*7
  redis_aof_last_bgrewrite_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 1*4
  redis_aof_last_bgrewrite_status{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 1*12 _*13
  redis_aof_last_bgrewrite_status{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 1*11
  redis_aof_last_bgrewrite_status{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 1*4 _*21
  redis_aof_last_bgrewrite_status{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 1*17
  redis_aof_last_write_status{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 1*17 _*7
  redis_aof_last_write_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 1*4
  redis_aof_last_write_status{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 1*12 _*13
  redis_aof_last_write_status{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 1*11
  redis_aof_last_write_status{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 1*4 _*21
  redis_aof_last_write_status{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 1*17
  redis_blocked_clients{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 0*17 _*7
  redis_blocked_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 0*4
  redis_blocked_clients{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 0*12 _*13
  redis_blocked_clients{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 0*11
  redis_blocked_clients{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 0*4 _*21
  redis_blocked_clients{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 0*17
  redis_commands_total{cmd="info",instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 288 362 440 515 607 658 727 794 853 928 1005 1089 1184 1264 1340 1415 1492 _*7
  redis_commands_total{cmd="info",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 19 45 80 113
  redis_commands_total{cmd="info",instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 205 231 256 286 321 364 391 428 455 485 512 541 _*13
  redis_commands_total{cmd="info",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 31 59 87 169 224 250 277 308 336 364 404
  redis_commands_total{cmd="info",instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 220 246 273 302 _*21
  redis_commands_total{cmd="info",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 16 44 71 100 144 183 215 245 272 301 434 507 582 663 738 813 903
  redis_commands_total{cmd="publish",instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 20 35 49 64 75 85 95 107 122 136 151 165 175 187 202 217 231 _*7
  redis_commands_total{cmd="publish",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 49 79 109 138
  redis_commands_total{cmd="publish",instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 16 46 76 105 135 153 173 192 220 250 280 308 _*13
  redis_commands_total{cmd="publish",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 41 71 100 132 153 173 193 217 245 275 305
  redis_commands_total{cmd="publish",instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 23 52 82 112 _*21
  redis_commands_total{cmd="publish",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 53 82 111 140 167 187 214 244 272 302 318 328 338 349 364 379 393
  redis_commands_total{cmd="quit",instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 21 41 61 81 99 109 123 140 153 173 193 213 233 253 273 293 313 _*7
  redis_commands_total{cmd="quit",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 1 5 9 13
  redis_commands_total{cmd="quit",instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 2 6 10 14 18 21 23 27 30 34 38 42 _*13
  redis_commands_total{cmd="quit",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 3 7 11 15 19 23 27 31 35 39 43
  redis_commands_total{cmd="quit",instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 3 7 11 15 _*21
  redis_commands_total{cmd="quit",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 1 5 9 13 17 21 25 29 33 37 51 70 90 110 130 150 170
  redis_connected_clients{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 13*4 9*2 11*2 13*4 11 13*4 _*7
  redis_connected_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 14*4
  redis_connected_clients{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 14*4 12 10*2 12*2 14*3 _*13
  redis_connected_clients{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 14*3 13 12*3 14*4
  redis_connected_clients{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 14*4 _*21
  redis_connected_clients{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 12 14*3 12*2 14*4 11*3 13*3 12
  redis_connected_slave_lag_seconds{instance="10.203.2.2:9121",pod="redis-ha-server-0",slave_ip="10.202.121.131",slave_port="6379",slave_state="online"}: _*6 1*4 _*3 1*10 _*7
  redis_connected_slave_lag_seconds{instance="10.203.2.2:9121",pod="redis-ha-server-0",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _*6 1*9 0 1*2 _ 1*4 _*7
  redis_connected_slave_lag_seconds{instance="10.203.4.5:9121",pod="redis-ha-server-2",slave_ip="10.202.158.75",slave_port="6379",slave_state="online"}: _*23 0*3 1 0*3
  redis_connected_slave_lag_seconds{instance="10.203.4.5:9121",pod="redis-ha-server-2",slave_ip="10.202.17.233",slave_port="6379",slave_state="online"}: _*27 0*3
  redis_connected_slaves{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 2*4 1*3 2*5 1 2*4 _*7
  redis_connected_slaves{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 0*4
  redis_connected_slaves{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 0*12 _*13
  redis_connected_slaves{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 0*11
  redis_connected_slaves{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 0*4 _*21
  redis_connected_slaves{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 0*10 1*4 2*3
  redis_db_keys_expiring{db="db0",instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 0*17 _*7
  redis_db_keys_expiring{db="db0",instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 0*4
  redis_db_keys_expiring{db="db0",instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 0*12 _*13
  redis_db_keys_expiring{db="db0",instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 0*11
  redis_db_keys_expiring{db="db0",instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 0*4 _*21
  redis_db_keys_expiring{db="db0",instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 0*17
  redis_instance_info{instance="10.203.2.2:9121",master_replid="057a",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="e605"}: _*6 1*17 _*7
  redis_instance_info{instance="10.203.2.6:9121",master_replid="8065",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="slave",run_id="b9f5"}: _*26 1*4
  redis_instance_info{instance="10.203.3.3:9121",master_replid="057a",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="c993"}: _*5 1*12 _*13
  redis_instance_info{instance="10.203.3.5:9121",master_replid="057a",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="a7a0"}: _*19 1*3 _*8
  redis_instance_info{instance="10.203.3.5:9121",master_replid="8065",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="a7a0"}: _*22 1*8
  redis_instance_info{instance="10.203.4.3:9121",master_replid="057a",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="ca0d"}: _*5 1*4 _*21
  redis_instance_info{instance="10.203.4.5:9121",master_replid="057a",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="2905"}: _*13 1*10 _*7
  redis_instance_info{instance="10.203.4.5:9121",master_replid="8065",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="master",run_id="2905"}: _*23 1*7
  redis_loading_dump_file{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 0*17 _*7
  redis_loading_dump_file{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 0*4
  redis_loading_dump_file{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 0*12 _*13
  redis_loading_dump_file{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 0*11
  redis_loading_dump_file{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 0*4 _*21
  redis_loading_dump_file{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 0*17
  redis_master_last_io_seconds_ago{instance="10.203.2.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _*26 0*4
  redis_master_last_io_seconds_ago{instance="10.203.3.3:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _*5 1*7 2 1*2 0 1 _*13
  redis_master_last_io_seconds_ago{instance="10.203.3.5:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _*23 1*3 0*4
  redis_master_last_io_seconds_ago{instance="10.203.3.5:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _*19 0*4 _*7
  redis_master_last_io_seconds_ago{instance="10.203.4.3:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _*5 0 1*3 _*21
  redis_master_last_io_seconds_ago{instance="10.203.4.5:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _*13 0*10 _*7
  redis_master_link_up{instance="10.203.2.6:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-0"}: _*26 1*4
  redis_master_link_up{instance="10.203.3.3:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _*5 1*12 _*13
  redis_master_link_up{instance="10.203.3.5:9121",master_host="10.202.121.131",master_port="6379",pod="redis-ha-server-1"}: _*23 1*7
  redis_master_link_up{instance="10.203.3.5:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-1"}: _*19 1*4 _*7
  redis_master_link_up{instance="10.203.4.3:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _*5 1*4 _*21
  redis_master_link_up{instance="10.203.4.5:9121",master_host="10.202.17.233",master_port="6379",pod="redis-ha-server-2"}: _*13 1*10 _*7
  redis_max_clients{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 10000*17 _*7
  redis_max_clients{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 10000*4
  redis_max_clients{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 10000*12 _*13
  redis_max_clients{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 10000*11
  redis_max_clients{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 10000*4 _*21
  redis_max_clients{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 10000*17
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 128*17 _*7
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 8*4
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 8 128*11 _*13
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 8*3 128*8
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 128*4 _*21
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 8*10 128*7
  redis_memory_max_bytes{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 0*17 _*7
  redis_memory_max_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 0*4
  redis_memory_max_bytes{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 0*12 _*13
  redis_memory_max_bytes{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 0*11
  redis_memory_max_bytes{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 0*4 _*21
  redis_memory_max_bytes{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 0*17
  redis_memory_used_bytes{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 1173424 1272176 1272576 1276672 1262616 1256472 1262088 1266000 1278768*2 1299288*2 1289816 1298288*4 _*7
  redis_memory_used_bytes{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 1104504 1203256 1239928 1195464
  redis_memory_used_bytes{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 1100488 1224584*2 1224984 1260096 1213456*2 1215200 1215016 1261432 1287056 1240112 _*13
  redis_memory_used_bytes{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 1100360 1244008 1197064 1352656 1345856*3 1392312 1372048*2 1367952
  redis_memory_used_bytes{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 1160488 1224584 1217416 1217816 _*21
  redis_memory_used_bytes{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 1097856 1202224 1201200 1201600 1195912 1196936 1202624 1223128 1218008 1258808 1340256 1340272 1334128 1355176 1348744 1348784 1345808
  redis_pubsub_channels{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 4*17 _*7
  redis_pubsub_channels{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 4*4
  redis_pubsub_channels{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 4*12 _*13
  redis_pubsub_channels{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 4*3 3 4*7
  redis_pubsub_channels{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 4*4 _*21
  redis_pubsub_channels{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 4*16 3
  redis_rdb_changes_since_last_save{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 1*17 _*7
  redis_rdb_changes_since_last_save{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 0*4
  redis_rdb_changes_since_last_save{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 0 1*11 _*13
  redis_rdb_changes_since_last_save{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 0*3 1*8
  redis_rdb_changes_since_last_save{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 1*4 _*21
  redis_rdb_changes_since_last_save{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 0*10 1*7
  redis_rdb_last_bgsave_status{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 1*17 _*7
  redis_rdb_last_bgsave_status{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 1*4
  redis_rdb_last_bgsave_status{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 1*12 _*13
  redis_rdb_last_bgsave_status{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 1*11
  redis_rdb_last_bgsave_status{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 1*4 _*21
  redis_rdb_last_bgsave_status{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 1*17
  redis_up{instance="10.203.2.2:9121",pod="redis-ha-server-0"}: _*6 1*17 _*7
  redis_up{instance="10.203.2.6:9121",pod="redis-ha-server-0"}: _*26 1*4
  redis_up{instance="10.203.3.3:9121",pod="redis-ha-server-1"}: _*5 1*12 _*13
  redis_up{instance="10.203.3.5:9121",pod="redis-ha-server-1"}: _*19 1*11
  redis_up{instance="10.203.4.3:9121",pod="redis-ha-server-2"}: _*5 1*4 _*21
  redis_up{instance="10.203.4.5:9121",pod="redis-ha-server-2"}: _*13 1*17
