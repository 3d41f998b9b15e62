# Written by src/test/outages/extract. Times are seconds since the first sample.
values: |
  {replicas: 1, sentinel: {config: {maxclients: 100}}}
fault: 40
answer: "Error: Server closed the connection"
end: 282
series:
  haproxy_backend_active_servers{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="check_if_redis_is_master_0"}: _ 1*28
  haproxy_frontend_current_sessions{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="ft_redis_master"}: _ 0*4 80 83 84*12 0*10
  haproxy_server_status{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="bk_redis_master",server="R0",state="UP"}: _ 1*28
  haproxy_server_status{instance="10.203.1.8:9101",pod="redis-ha-haproxy-5894f46b49-vmqfw",proxy="bk_redis_master",server="second_try",state="UP"}: _ 1*28
  redis_aof_last_bgrewrite_status{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_aof_last_write_status{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_blocked_clients{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_commands_total{cmd="info",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 2721 2769 2811 2855 2901 2943 2989 3037 3079 3123 3169 3211 3257 3305 3347 3391 3437 3479 3525 3573 3615 3659 3705 3747 3793 3841 3883 3927
  redis_commands_total{cmd="publish",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 117 122 127 132 137 142 147 152 156 161 166 171 176 181 186 191 196 201 205 210 215 220 225 230 235 240 245 250
  redis_commands_total{cmd="quit",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 236 246 256 266 276 286 296 306 316 326 336 346 356 366 376 386 396 406 416 426 436 446 456 466 476 486 496 506
  redis_connected_clients{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 7*5 90*2 91*11 7*10
  redis_connected_slaves{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_db_keys_expiring{db="db0",instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_instance_info{instance="10.203.1.9:9121",master_replid="eddf",maxmemory_policy="volatile-lru",pod="redis-ha-server-0",redis_version="8.8.0",role="master",run_id="6bfc"}: _ 1*28
  redis_loading_dump_file{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_max_clients{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 10000*4 100*24
  redis_mem_not_counted_for_eviction_bytes{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 128*28
  redis_memory_max_bytes{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 0*28
  redis_memory_used_bytes{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 1184024*2 1176856*2 1201552 1468056 1437360 1438984*11 1202576*2 1208720*2 1201552*2 1201568 1208736*3
  redis_pubsub_channels{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 4*28
  redis_rdb_changes_since_last_save{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 2*19 3*9
  redis_rdb_last_bgsave_status{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 1*28
  redis_up{instance="10.203.1.9:9121",pod="redis-ha-server-0"}: _ 1*28
