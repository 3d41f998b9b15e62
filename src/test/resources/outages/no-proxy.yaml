# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {}
fault: 40
answer: "Could not connect to Redis at 10.202.134.136:6379: Connection refused"
end: 298
series:
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_0"}: _*20 3*10
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_1"}: _*20 0*10
  haproxy_backend_active_servers{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="check_if_redis_is_master_2"}: _*20 0*10
  haproxy_backend_active_servers{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="check_if_redis_is_master_0"}: _ 3*4 _*25
  haproxy_backend_active_servers{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="check_if_redis_is_master_1"}: _ 0*4 _*25
  haproxy_backend_active_servers{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="check_if_redis_is_master_2"}: _ 0*4 _*25
  haproxy_frontend_current_sessions{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="ft_redis_master"}: _*20 0*10
  haproxy_frontend_current_sessions{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="ft_redis_master"}: _ 0*4 _*25
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R0",state="UP"}: _*20 1*10
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R1",state="UP"}: _*20 0*10
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="R2",state="UP"}: _*20 0*10
  haproxy_server_status{instance="10.203.1.10:9101",pod="redis-ha-haproxy-6445bcb595-559dx",proxy="bk_redis_master",server="second_try",state="UP"}: _*20 1*10
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*4 _*25
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*4 _*25
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="R2",state="UP"}: _ 0*4 _*25
  haproxy_server_status{instance="10.203.1.4:9101",pod="redis-ha-haproxy-6445bcb595-4f2jt",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*4 _*25
  redis_aof_last_bgrewrite_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_aof_last_bgrewrite_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*29
  redis_aof_last_bgrewrite_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*29
  redis_aof_last_write_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_aof_last_write_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*29
  redis_aof_last_write_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*29
  redis_blocked_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_blocked_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_blocked_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_commands_total{cmd="info",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1471 1520 1573 1618 1665 1692 1708 1725 1740 1756 1773 1788 1804 1821 1836 1851 1868 1883 1899 1926 1971 2017 2064 2109 2155 2204 2249 2295 2342
  redis_commands_total{cmd="info",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 559 591 615 636 654 672 687 701 719 734 749 767 782 797 814 829 845 863 882 903 925 948 969 991 1016 1037 1059 1082 1103
  redis_commands_total{cmd="info",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 533 555 585 609 631 645 663 679 692 710 726 740 758 774 788 806 822 836 854 877 897 921 943 963 987 1011 1031 1055 1077
  redis_commands_total{cmd="publish",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 330 343 358 373 388 402 417 432 447 462 476 490 505 520 535 549 564 579 594 609 623 637 652 667 682 697 712 727 741
  redis_commands_total{cmd="publish",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 682 708 738 768 798 827 857 887 917 946 974 1004 1032 1062 1092 1122 1151 1181 1210 1240 1268 1297 1326 1356 1386 1416 1446 1476 1505
  redis_commands_total{cmd="publish",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 664 693 723 751 781 811 839 869 898 928 958 987 1017 1046 1076 1105 1134 1162 1192 1222 1252 1282 1312 1341 1371 1399 1429 1458 1486
  redis_commands_total{cmd="quit",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 223 233 243 253 263 267*14 269 279 289 299 309 319 329 339 349 359
  redis_commands_total{cmd="quit",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 46 48 50 52 53*15 55 57 59 61 63 65 67 69 71 73
  redis_commands_total{cmd="quit",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 45 47 49 51 53*15 54 56 58 60 62 64 66 68 70 72
  redis_connected_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 11*5 9*14 11*10
  redis_connected_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 12*4 10*3 9 10*10 12*2 11 12*8
  redis_connected_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 12*5 10*14 12*10
  redis_connected_slave_lag_seconds{instance="10.203.1.5:9121",pod="redis-ha-server-0",slave_ip="10.202.105.208",slave_port="6379",slave_state="online"}: _ 0*3 1*5 0*6 1*5 0*6 1*4
  redis_connected_slave_lag_seconds{instance="10.203.1.5:9121",pod="redis-ha-server-0",slave_ip="10.202.196.215",slave_port="6379",slave_state="online"}: _ 1*3 0*6 1*5 0*5 1*6 0*4
  redis_connected_slaves{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 2*29
  redis_connected_slaves{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_connected_slaves{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_db_keys_expiring{db="db0",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_db_keys_expiring{db="db0",instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_db_keys_expiring{db="db0",instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_errors_total{err="OOM",instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1399*29
  redis_instance_info{instance="10.203.1.5:9121",master_replid="ec24",maxmemory_policy="noeviction",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="bccb"}: _ 1*29
  redis_instance_info{instance="10.203.1.6:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="270e"}: _ 1*29
  redis_instance_info{instance="10.203.1.7:9121",master_replid="ec24",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="3598"}: _ 1*29
  redis_loading_dump_file{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_loading_dump_file{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_loading_dump_file{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_master_last_io_seconds_ago{instance="10.203.1.6:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _ 0*5 1*2 0*14 1*2 0*6
  redis_master_last_io_seconds_ago{instance="10.203.1.7:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _ 0 1*2 0*8 1 0*16 1
  redis_master_link_up{instance="10.203.1.6:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-2"}: _ 1*29
  redis_master_link_up{instance="10.203.1.7:9121",master_host="10.202.48.15",master_port="6379",pod="redis-ha-server-1"}: _ 1*29
  redis_max_clients{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 10000*29
  redis_max_clients{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 10000*29
  redis_max_clients{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 10000*29
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 128*29
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1792*29
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1792*29
  redis_memory_max_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 41943040*29
  redis_memory_max_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_memory_max_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_memory_used_bytes{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 21046288*5 21040392*3 21034240 21054744*7 21060888 21053720 21074224 21087304 21087312 21086288*2 21085264*2 21084240 21086288 21106792*2
  redis_memory_used_bytes{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 20939608*3 20986552 20980392 20939592*2 20929680 20960096*3 21000896 20960096*3 21000896 20960096 20995960 21017256 21024264 21021320 20983472*3 21002920 20981416 21001920*3
  redis_memory_used_bytes{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 20981080 20947448 20949496*3 20941544 20939464*3 20959968*5 20955872 20996672 20955872*2 20976376 20987432 20981288 20981296 21022096 20981296 20987440 20982312*2 21043616 21009984
  redis_pubsub_channels{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 4*5 2*14 4*10
  redis_pubsub_channels{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 4*4 2*14 4*2 3 4*8
  redis_pubsub_channels{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 4*5 2*14 4*10
  redis_rdb_changes_since_last_save{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1903*20 1904*9
  redis_rdb_changes_since_last_save{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1903*19 1904*10
  redis_rdb_changes_since_last_save{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1903*20 1904*9
  redis_rdb_last_bgsave_status{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_rdb_last_bgsave_status{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*29
  redis_rdb_last_bgsave_status{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*29
  redis_up{instance="10.203.1.5:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_up{instance="10.203.1.6:9121",pod="redis-ha-server-2"}: _ 1*29
  redis_up{instance="10.203.1.7:9121",pod="redis-ha-server-1"}: _ 1*29
