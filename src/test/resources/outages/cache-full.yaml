# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {}
fault: 40
answer: "OK"
end: 196
series:
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_0"}: _ 3*19
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_1"}: _ 0*19
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_2"}: _ 0*19
  haproxy_frontend_current_sessions{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="ft_redis_master"}: _ 0*4 1 0*14
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*19
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*19
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R2",state="UP"}: _ 0*19
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*19
  redis_aof_last_bgrewrite_status{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 1*19
  redis_aof_last_bgrewrite_status{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 1*19
  redis_aof_last_bgrewrite_status{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 1*19
  redis_aof_last_write_status{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 1*19
  redis_aof_last_write_status{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 1*19
  redis_aof_last_write_status{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 1*19
  redis_blocked_clients{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 0*19
  redis_blocked_clients{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 0*19
  redis_blocked_clients{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 0*19
  redis_commands_total{cmd="info",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 432 478 525 570 616 671 716 762 809 854 900 954 999 1045 1092 1137 1183 1238 1283
  redis_commands_total{cmd="info",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 229 250 271 295 316 337 369 390 411 435 456 477 509 530 551 575 596 617 649
  redis_commands_total{cmd="info",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 233 254 276 299 320 342 373 394 416 439 460 482 513 534 556 579 600 622 653
  redis_commands_total{cmd="publish",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 111 126 141 155 170 184 199 213 228 243 258 273 288 302 317 332 347 360 375
  redis_commands_total{cmd="publish",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 199 229 259 287 317 346 376 405 435 465 494 524 554 582 611 641 671 699 729
  redis_commands_total{cmd="publish",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 193 222 252 282 312 342 372 402 429 457 487 516 546 576 606 636 666 694 723
  redis_commands_total{cmd="quit",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 74 84 94 104 114 124 134 144 154 164 174 183 193 203 213 223 233 243 253
  redis_commands_total{cmd="quit",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 14 16 18 20 22 24 26 28 30 32 34 36 38 40 42 44 46 48 50
  redis_commands_total{cmd="quit",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 13 15 17 19 21 23 25 27 29 31 33 35 37 39 41 43 45 47 49
  redis_connected_clients{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 11*19
  redis_connected_clients{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 12*19
  redis_connected_clients{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 12*19
  redis_connected_slave_lag_seconds{instance="10.203.1.13:9121",pod="redis-ha-server-0",slave_ip="10.202.105.208",slave_port="6379",slave_state="online"}: _ 0*3 1*5 0*8 1*3
  redis_connected_slave_lag_seconds{instance="10.203.1.13:9121",pod="redis-ha-server-0",slave_ip="10.202.196.215",slave_port="6379",slave_state="online"}: _ 0*5 1*6 0*7 1
  redis_connected_slaves{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 2*19
  redis_connected_slaves{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 0*19
  redis_connected_slaves{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 0*19
  redis_db_keys_expiring{db="db0",instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 0*19
  redis_db_keys_expiring{db="db0",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 0*19
  redis_db_keys_expiring{db="db0",instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 0*19
  redis_errors_total{err="MASTERDOWN",instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 2*19
  redis_instance_info{instance="10.203.1.13:9121",master_replid="fba3",maxmemory_policy="allkeys-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="09f6"}: _*5 1*15
  redis_instance_info{instance="10.203.1.13:9121",master_replid="fba3",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="09f6"}: _ 1*4 _*15
  redis_instance_info{instance="10.203.1.14:9121",master_replid="fba3",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="fc1c"}: _ 1*19
  redis_instance_info{instance="10.203.1.15:9121",master_replid="fba3",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="989f"}: _ 1*19
  redis_loading_dump_file{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 0*19
  redis_loading_dump_file{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 0*19
  redis_loading_dump_file{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 0*19
  redis_master_last_io_seconds_ago{instance="10.203.1.14:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _ 0*7 1*3 0*7 1*2
  redis_master_last_io_seconds_ago{instance="10.203.1.15:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _ 0 1*5 0*3 1 0 1*5 0 1*2
  redis_master_link_up{instance="10.203.1.14:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _ 1*19
  redis_master_link_up{instance="10.203.1.15:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _ 1*19
  redis_max_clients{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 10000*19
  redis_max_clients{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 10000*19
  redis_max_clients{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 10000*19
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 128*4 320*4 768*11
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 128*4 1280*15
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 128*5 1280*14
  redis_memory_max_bytes{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 0*4 20971520*15
  redis_memory_max_bytes{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 0*19
  redis_memory_max_bytes{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 0*19
  redis_memory_used_bytes{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 20824936*2 20845440*2 20967616 20957504 20967384 20967248 20963592 20973680 20963296 20952944*2 20957040*3 20952944 20968344 20952984
  redis_memory_used_bytes{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 20790704*2 20831504 20818376 20919352 20919216 20960184 20919168 20919400 20929736 20939872 20919296 20949752 20908952*3 20949752 20904896*2
  redis_memory_used_bytes{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 20835304 20794504*2 20815008 20819104 20912792 20902552 20912736 20912872 20912800 20929368 20911992 20901648*2 20908816*2 20949616 20910864 20927088
  redis_pubsub_channels{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 4*19
  redis_pubsub_channels{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 4*19
  redis_pubsub_channels{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 4*18 3
  redis_rdb_changes_since_last_save{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 1905*4 5005 5205 5405 5605 5805 6005 6105*7 6106*2
  redis_rdb_changes_since_last_save{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 1*4 6020 6422 6824 7226 7628 8027 8428 8430 8433*5 8434*2
  redis_rdb_changes_since_last_save{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 1*5 6222 6623 7024 7426 7828 8229 8430 8433*6 8434
  redis_rdb_last_bgsave_status{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 1*19
  redis_rdb_last_bgsave_status{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 1*19
  redis_rdb_last_bgsave_status{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 1*19
  redis_up{instance="10.203.1.13:9121",pod="redis-ha-server-0"}: _ 1*19
  redis_up{instance="10.203.1.14:9121",pod="redis-ha-server-2"}: _ 1*19
  redis_up{instance="10.203.1.15:9121",pod="redis-ha-server-1"}: _ 1*19
