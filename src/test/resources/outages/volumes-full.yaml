# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {persistentVolume: {enabled: false}, hostPath: {path: /tmp/outage-disks-hang/volume, chown: false}}
fault: 40
answer: "Could not connect to Redis at 10.202.94.125:6379: Connection refused"
end: 295
series:
  haproxy_backend_active_servers{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="check_if_redis_is_master_0"}: _ 3*29
  haproxy_backend_active_servers{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="check_if_redis_is_master_1"}: _ 0*29
  haproxy_backend_active_servers{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="check_if_redis_is_master_2"}: _ 0*29
  haproxy_frontend_current_sessions{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="ft_redis_master"}: _ 0*29
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*29
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="R1",state="UP"}: _ 0*29
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="R2",state="UP"}: _ 0*29
  haproxy_server_status{instance="10.203.2.3:9101",pod="redis-ha-haproxy-6fc6547464-d9jfb",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*29
  redis_aof_last_bgrewrite_status{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 1*29
  redis_aof_last_bgrewrite_status{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_aof_last_bgrewrite_status{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 1*29
  redis_aof_last_write_status{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 1*5 0*14 1*10
  redis_aof_last_write_status{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 1*5 0*14 1*10
  redis_aof_last_write_status{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 1*4 0*14 1*11
  redis_blocked_clients{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_blocked_clients{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_blocked_clients{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_commands_total{cmd="info",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 1934 1955 1976 2000 2021 2162 2909 3203 3326 3452 3575 3730 4130 4485 4609 4734 4857 5013 5415 5758 5779 5803 5824 5847 5875 5902 5923 5947 5968
  redis_commands_total{cmd="info",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 1178 1224 1270 1316 1362 1408 2048 2452 2558 2664 2770 2876 3290 3621 3727 3833 3939 4045 4462 4824 4870 4915 4962 5008 5058 5112 5158 5202 5250
  redis_commands_total{cmd="info",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 1792 1813 1836 1858 1879 2543 3014 3136 3261 3385 3508 3939 4296 4419 4544 4668 4790 5225 5565 5619 5642 5664 5685 5713 5735 5762 5783 5807 5828
  redis_commands_total{cmd="publish",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 2271 2301 2331 2361 2391 2421 2449 2475 2505 2535 2565 2595 2625 2655 2685 2714 2744 2772 2799 2836 2866 2896 2926 2956 2985 3015 3044 3073 3100
  redis_commands_total{cmd="publish",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 567 582 597 611 625 639 654 669 684 699 714 729 743 758 773 786 801 816 831 853 868 883 897 911 925 940 955 970 985
  redis_commands_total{cmd="publish",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 2304 2331 2360 2389 2419 2449 2479 2509 2539 2568 2597 2626 2654 2684 2713 2743 2773 2803 2839 2868 2897 2927 2957 2986 3015 3044 3074 3103 3133
  redis_commands_total{cmd="quit",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 49 51 53 55 57 59 61 63 65 67 69 71 73 75 77 79 81 83 85 87 89 91 93 95 97 99 101 103 105
  redis_commands_total{cmd="quit",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 145 155 165 175 185 195 204 214 224 234 244 254 264 274 284 294 304 314 324 334 344 354 364 374 384 394 404 414 424
  redis_commands_total{cmd="quit",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 51 53 55 57 59 61 63 65 67 69 71 73 75 77 79 81 83 84 86 88 90 92 94 96 98 100 102 104 106
  redis_connected_clients{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 12*29
  redis_connected_clients{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 11*21 10 11*7
  redis_connected_clients{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 12*23 11 12*5
  redis_connected_slave_lag_seconds{instance="10.203.3.4:9121",pod="redis-ha-server-0",slave_ip="10.202.199.59",slave_port="6379",slave_state="online"}: _ 0 1*28
  redis_connected_slave_lag_seconds{instance="10.203.3.4:9121",pod="redis-ha-server-0",slave_ip="10.202.9.182",slave_port="6379",slave_state="online"}: _ 1*12 0 1*16
  redis_connected_slaves{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_connected_slaves{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 2*29
  redis_connected_slaves{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_db_keys_expiring{db="db0",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_db_keys_expiring{db="db0",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_db_keys_expiring{db="db0",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_errors_total{err="MISCONF",instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _*6 81 463 618 690 761 832 920 1128 1314 1387 1456 1528 1617 1826 1978*10
  redis_errors_total{err="MISCONF",instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _*6 23 368 594 674 753 832 912 1145 1336 1416 1495 1573 1653 1890 2072*10
  redis_errors_total{err="MISCONF",instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _*5 15 355 599 670 741 812 884 1108 1295 1367 1437 1509 1580 1806 1982*11
  redis_instance_info{instance="10.203.2.4:9121",master_replid="f08f",maxmemory_policy="volatile-lru",pod="redis-ha-server-1",redis_version="8.8.0",role="slave",run_id="865b"}: _ 1*29
  redis_instance_info{instance="10.203.3.4:9121",master_replid="f08f",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="240e"}: _ 1*29
  redis_instance_info{instance="10.203.4.4:9121",master_replid="f08f",maxmemory_policy="volatile-lru",pod="redis-ha-server-2",redis_version="8.8.0",role="slave",run_id="9c8f"}: _ 1*29
  redis_loading_dump_file{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_loading_dump_file{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_loading_dump_file{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_master_last_io_seconds_ago{instance="10.203.2.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-1"}: _ 1*3 0*4 2 1*4 0*6 1*3 0*6 1*2
  redis_master_last_io_seconds_ago{instance="10.203.4.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-2"}: _ 0 2*2 1*4 0*4 2 1*4 0*4 2 1*4 0*4
  redis_master_link_up{instance="10.203.2.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-1"}: _ 1*29
  redis_master_link_up{instance="10.203.4.4:9121",master_host="10.202.47.55",master_port="6379",pod="redis-ha-server-2"}: _ 1*29
  redis_max_clients{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 10000*29
  redis_max_clients{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 10000*29
  redis_max_clients{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 10000*29
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 768*5 229376*14 8 80*9
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 768*5 229376*14 8 80*9
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 768*4 229376*14 8 80*10
  redis_memory_max_bytes{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 0*29
  redis_memory_max_bytes{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 0*29
  redis_memory_max_bytes{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 0*29
  redis_memory_used_bytes{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 1356480*2 1354432 1356480*2 1802264 1853304 1833008 1824816 1822768 1816624 1820720 1826864 1824816 1861520 1811520 1831000 1837152 1850464 1617000 1609904*5 1630408 1671208 1626312*2
  redis_memory_used_bytes{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 1548976 1542832*4 1984520 1990664 2011168*2 2011184*3 2011168*5 2031672 2042920 1798192 1798264 1795312 1802360*2 1796216 1796232 1816736 1822880 1815712
  redis_memory_used_bytes{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 1394976 1354176*3 1795880 1817384 1837888 1829696 1874592 1866400 1870496 1825600*3 1821520 1825616 1846120 1887952 1615736 1647392 1606592 1607616 1608640 1604664 1607616 1624024 1664824 1624024 1628120
  redis_pubsub_channels{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 4*29
  redis_pubsub_channels{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 4*21 3 4*7
  redis_pubsub_channels{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 4*23 3 4*5
  redis_rdb_changes_since_last_save{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 60*5 61*15 62*9
  redis_rdb_changes_since_last_save{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 60*5 61*15 62*9
  redis_rdb_changes_since_last_save{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 60*4 61*15 62*10
  redis_rdb_last_bgsave_status{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 1*29
  redis_rdb_last_bgsave_status{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_rdb_last_bgsave_status{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 1*29
  redis_up{instance="10.203.2.4:9121",pod="redis-ha-server-1"}: _ 1*29
  redis_up{instance="10.203.3.4:9121",pod="redis-ha-server-0"}: _ 1*29
  redis_up{instance="10.203.4.4:9121",pod="redis-ha-server-2"}: _ 1*29
