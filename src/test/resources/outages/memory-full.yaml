# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {}
fault: 69
answer: "OOM command not allowed when used memory > 'maxmemory'."
end: 291
series:
  haproxy_backend_active_servers{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="check_if_redis_is_master_0"}: _*2 0 3*27
  haproxy_backend_active_servers{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="check_if_redis_is_master_1"}: _*2 0*28
  haproxy_backend_active_servers{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="check_if_redis_is_master_2"}: _*2 0*28
  haproxy_frontend_current_sessions{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="ft_redis_master"}: _*2 0*28
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="R0",state="UP"}: _*2 0*2 1*26
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="R1",state="UP"}: _*2 0*28
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="R2",state="UP"}: _*2 0*28
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="second_try",state="UP"}: _*2 1*28
  redis_aof_last_bgrewrite_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 1*26
  redis_aof_last_bgrewrite_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 1*27
  redis_aof_last_bgrewrite_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 1*26
  redis_aof_last_write_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 1*26
  redis_aof_last_write_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 1*27
  redis_aof_last_write_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 1*26
  redis_blocked_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 0*26
  redis_blocked_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 0*27
  redis_blocked_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 0*26
  redis_commands_total{cmd="info",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 63 107 152 199 245 290 349 433 510 593 675 760 855 943 1025 1107 1187 1234 1287 1333 1380 1425 1471 1520 1573 1618
  redis_commands_total{cmd="info",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 24 48 69 90 114 135 166 190 210 231 255 276 306 330 351 372 395 416 447 471 492 513 537 559 591 615 636
  redis_commands_total{cmd="info",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 19 39 61 83 105 129 159 181 203 225 247 269 301 323 345 367 389 411 443 465 487 508 533 555 585 609
  redis_commands_total{cmd="publish",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 6 20 34 49 64 79 94 108 123 138 153 168 182 196 211 226 240 255 270 285 300 315 330 343 358 373
  redis_commands_total{cmd="publish",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 5 35 64 90 120 150 180 210 239 269 299 329 359 386 416 444 474 504 533 563 593 623 652 682 708 738 768
  redis_commands_total{cmd="publish",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 16 46 75 104 133 163 193 222 251 280 310 340 370 399 428 457 487 516 546 575 604 634 664 693 723 751
  redis_commands_total{cmd="quit",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 3 13 23 33 43 53 63 73 83 93 103 113 123 133 143 153 163 173 183 193 203 213 223 233 243 253
  redis_commands_total{cmd="quit",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*4 2 4 6 8 10 12 14 16 18 20 22 24 26 28 30 32 34 36 38 40 42 44 46 48 50 52
  redis_commands_total{cmd="quit",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 1 3 5 7 9 11 13 15 17 19 21 23 25 27 29 31 33 35 37 39 41 43 45 47 49 51
  redis_connected_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 11*6 9*11 11*9
  redis_connected_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 11 12*26
  redis_connected_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 12*21 11 12*4
  redis_connected_slave_lag_seconds{instance="10.203.1.5:9121",pod="redis-ha-server-0",slave_ip="10.202.105.208",slave_port="6379",slave_state="online"}: _*4 1*2 0*6 1*4 0*5 1*4 0*4 1
  redis_connected_slave_lag_seconds{instance="10.203.1.5:9121",pod="redis-ha-server-0",slave_ip="10.202.196.215",slave_port="6379",slave_state="online"}: _*4 0*2 1*6 0*4 1*5 0*5 1*3 0
  redis_connected_slaves{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 2*26
  redis_connected_slaves{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 0*27
  redis_connected_slaves{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 0*26
  redis_db_keys_expiring{db="db0",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 0*26
  redis_db_keys_expiring{db="db0",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 0*27
  redis_db_keys_expiring{db="db0",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 0*26
  redis_errors_total{err="OOM",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*8 1099*2 1107 1136 1162 1191 1219 1249 1283 1314 1343 1372 1399*10
  redis_instance_info{instance="10.203.1.5:9121",master_replid="ec24",maxmemory_policy="noeviction",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="bccb"}: _*8 1*22
  redis_instance_info{instance="10.203.1.5:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="bccb"}: _*4 1*4 _*22
  redis_instance_info{instance="10.203.1.6:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="270e"}: _*3 1*27
  redis_instance_info{instance="10.203.1.7:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="3598"}: _*4 1*26
  redis_loading_dump_file{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 0*26
  redis_loading_dump_file{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 0*27
  redis_loading_dump_file{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 0*26
  redis_master_last_io_seconds_ago{instance="10.203.1.6:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _*3 0*8 1 0*9 1*3 0*6
  redis_master_last_io_seconds_ago{instance="10.203.1.7:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _*4 0*2 1*2 0*9 1 0*9 1*2 0
  redis_master_link_up{instance="10.203.1.6:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _*3 1*27
  redis_master_link_up{instance="10.203.1.7:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _*4 1*26
  redis_max_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 10000*26
  redis_max_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 10000*27
  redis_max_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 10000*26
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 8 128*25
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 8 128*4 1792*22
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 8 128*3 1792*22
  redis_memory_max_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 0*4 20971520*13 41943040*9
  redis_memory_max_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 0*27
  redis_memory_max_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 0*26
  redis_memory_used_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 1143072 1266784*2 1267184 20998088 21002184 20989936*2 20989960*4 21010464 21016608 21018656*3 21024760*2 21025784*3 21046288*4
  redis_memory_used_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 1090528 1212560 1254384 1220752 5608304 20906792*5 20905768*2 20926272*2 20967072 20926272 20925248 20966048 20921152*4 20945752 20939608*3 20986552
  redis_memory_used_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 1095400 1219496*2 1219896 20905416*2 20946216*3 20905416 20901320*2 20920800*3 20924896 20918752*4 20926944 20937336 20981080 20947448 20949496*2
  redis_pubsub_channels{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 4*6 1*11 4*9
  redis_pubsub_channels{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 3 4*26
  redis_pubsub_channels{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 4*21 3 4*4
  redis_rdb_changes_since_last_save{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 0 1*3 1902*13 1903*9
  redis_rdb_changes_since_last_save{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 0 1*3 419 1902*12 1903*10
  redis_rdb_changes_since_last_save{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 0 1*3 1902*12 1903*10
  redis_rdb_last_bgsave_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 1*26
  redis_rdb_last_bgsave_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 1*27
  redis_rdb_last_bgsave_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 1*26
  redis_up{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _*4 1*26
  redis_up{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _*3 1*27
  redis_up{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _*4 1*26
