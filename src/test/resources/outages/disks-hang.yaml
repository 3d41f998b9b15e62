# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {persistentVolume: {enabled: false}, hostPath: {path: /tmp/outage-disks-hang/volume, chown: false}}
fault: 73
answer: "Could not connect to Redis at 10.202.94.125:6379: Connection refused"
end: 341
series:
  haproxy_backend_active_servers{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="check_if_redis_is_master_0"}: _*4 3*31
  haproxy_backend_active_servers{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="check_if_redis_is_master_1"}: _*4 0*31
  haproxy_backend_active_servers{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="check_if_redis_is_master_2"}: _*4 0*31
  haproxy_frontend_current_sessions{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="ft_redis_master"}: _*4 0*5 1 0*25
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="R0",state="UP"}: _*4 1*6 0*14 1*11
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="R1",state="UP"}: _*4 0*31
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="R2",state="UP"}: _*4 0*31
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="second_try",state="UP"}: _*4 1*31
  redis_aof_last_bgrewrite_status{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 1*5 _*13 1*12
  redis_aof_last_bgrewrite_status{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 1*5 _*14 1*11
  redis_aof_last_bgrewrite_status{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1*6 _*13 1*11
  redis_aof_last_write_status{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 1*5 _*13 1*12
  redis_aof_last_write_status{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 1*5 _*14 1*11
  redis_aof_last_write_status{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1*6 _*13 1*11
  redis_blocked_clients{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 0*5 _*13 0*12
  redis_blocked_clients{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 0*5 _*14 3 0*10
  redis_blocked_clients{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 0*6 _*13 0*11
  redis_commands_total{cmd="info",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 99 119 141 164 184 _*13 1659 1666 1794 1815 1836 1860 1881 1904 1934 1955 1976 2000
  redis_commands_total{cmd="info",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 138 181 226 274 319 _*14 664 892 940 986 1032 1078 1124 1178 1224 1270 1316
  redis_commands_total{cmd="info",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 36 56 77 100 122 143 _*13 1611 1630 1652 1673 1696 1719 1739 1770 1792 1813 1836
  redis_commands_total{cmd="publish",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 26 56 84 112 142 _*13 1683 1917 2097 2127 2154 2184 2211 2241 2271 2301 2331 2361
  redis_commands_total{cmd="publish",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 9 24 39 54 69 _*14 318 477 492 507 522 537 552 567 582 597 611
  redis_commands_total{cmd="publish",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 16 43 73 103 133 163 _*13 2079 2095 2125 2155 2185 2215 2245 2275 2304 2331 2360
  redis_commands_total{cmd="quit",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 2 4 6 8 10 _*13 35*2 37 39 41 43 45 47 49 51 53 55
  redis_commands_total{cmd="quit",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 6 15 25 35 45 _*14 81 85 95 105 115 125 135 145 155 165 175
  redis_commands_total{cmd="quit",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1 3 5 7 9 11 _*13 35 37 39 41 43 45 47 49 51 53 55
  redis_connected_clients{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 12*5 _*13 11 13 12*2 11 12*7
  redis_connected_clients{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 11*5 _*14 10 11*10
  redis_connected_clients{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 12*6 _*13 11 12*10
  redis_connected_slave_lag_seconds{instance="10.203.3.4:9121",pod="redis-ha-server-0",slave_ip="10.202.199.59",slave_port="6379",slave_state="online"}: _*5 1*5 _*14 1*7 0 1*3
  redis_connected_slave_lag_seconds{instance="10.203.3.4:9121",pod="redis-ha-server-0",slave_ip="10.202.9.182",slave_port="6379",slave_state="online"}: _*5 1*5 _*15 1*10
  redis_connected_slaves{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 0*5 _*13 0*12
  redis_connected_slaves{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 2*5 _*14 1 2*10
  redis_connected_slaves{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 0*6 _*13 0*11
  redis_db_keys_expiring{db="db0",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 0*5 _*13 0*12
  redis_db_keys_expiring{db="db0",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 0*5 _*14 0*11
  redis_db_keys_expiring{db="db0",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 0*6 _*13 0*11
  redis_instance_info{instance="10.203.2.4:9121",master_replid="f08f",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="865b"}: _*5 1*5 _*13 1*12
  redis_instance_info{instance="10.203.3.4:9121",master_replid="f08f",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="240e"}: _*5 1*5 _*14 1*11
  redis_instance_info{instance="10.203.4.4:9121",master_replid="f08f",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="9c8f"}: _*5 1*6 _*13 1*11
  redis_loading_dump_file{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 0*5 _*13 0*12
  redis_loading_dump_file{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 0*5 _*14 0*11
  redis_loading_dump_file{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 0*6 _*13 0*11
  redis_master_last_io_seconds_ago{instance="10.203.2.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-1"}: _*5 0*3 2 1 _*13 143 0*5 2 1*4 0
  redis_master_last_io_seconds_ago{instance="10.203.4.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-2"}: _*5 1*4 0*2 _*13 0 1*5 0*3 2*2
  redis_master_link_up{instance="10.203.2.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-1"}: _*5 1*5 _*13 1*12
  redis_master_link_up{instance="10.203.4.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-2"}: _*5 1*6 _*13 1*11
  redis_max_clients{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 10000*5 _*13 10000*12
  redis_max_clients{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 10000*5 _*14 10000*11
  redis_max_clients{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 10000*6 _*13 10000*11
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 128*5 _*13 768*12
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 128*5 _*14 768*11
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 128*5 768 _*13 768*11
  redis_memory_max_bytes{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 0*5 _*13 0*12
  redis_memory_max_bytes{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 0*5 _*14 0*11
  redis_memory_max_bytes{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 0*6 _*13 0*11
  redis_memory_used_bytes{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 1120344 1215000*2 1215400 1219496 _*13 1390920 1389752 1326760 1335976 1333032 1376776 1335976 1356480*3 1354432 1356480
  redis_memory_used_bytes{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 1165776 1264528*2 1263904 1264928 _*14 1482648 1524344 1524352*3 1528448 1548968 1548976 1542832*3
  redis_memory_used_bytes{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1120200 1219072*2 1219472*2 1244888 _*13 1428872 1325480*2 1326504 1333672*2 1354176 1394976*2 1354176*2
  redis_pubsub_channels{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 4*5 _*13 3 4*3 3 4*7
  redis_pubsub_channels{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 4*5 _*14 3 4*10
  redis_pubsub_channels{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 4*6 _*13 3 4*10
  redis_rdb_changes_since_last_save{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 1*5 _*13 58 59 60*10
  redis_rdb_changes_since_last_save{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 1*5 _*14 59*2 60*9
  redis_rdb_changes_since_last_save{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1*5 55 _*13 59*2 60*9
  redis_rdb_last_bgsave_status{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 1*5 _*13 1*12
  redis_rdb_last_bgsave_status{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 1*5 _*14 1*11
  redis_rdb_last_bgsave_status{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1*6 _*13 1*11
  redis_up{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*5 1*5 _*13 1*12
  redis_up{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*5 1*5 _*14 1*11
  redis_up{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 1*6 _*13 1*11
