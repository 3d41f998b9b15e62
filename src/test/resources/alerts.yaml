# Cases for "promtool test rules". AlertsTest writes rules.json.
rule_files: [rules.json]
tests:
  - name: no backup ever
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'kube_cronjob_created{namespace="ns1",cronjob="redis-ha-backup"}', values: 0x90}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 59m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 63m, exp_samples: [{labels: '{alertname="RedisNoRecentBackup"}', value: 1}]}
  - name: an old backup
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'kube_cronjob_created{namespace="ns1",cronjob="redis-ha-backup"}', values: 0x90}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="ns1",cronjob="redis-ha-backup"}', values: 1200x90}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 79m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 83m, exp_samples: [{labels: '{alertname="RedisNoRecentBackup"}', value: 1}]}
  - name: a Sentinel that is not ready
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-0"}', values: 1x20}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-1"}', values: 1x20}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-2"}', values: 1x20}
      - {series: 'kube_pod_container_status_ready{namespace="ns1",pod="redis-ha-server-2",container="sentinel"}', values: 1x9 0x10}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-2",condition="true"}', values: 1x9 0x10}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-2",condition="false"}', values: 0x9 1x10}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisQuorumAtRisk"}', value: 1}]}
  - name: a node is lost after 10 minutes, so its exporter is gone, its pod is not ready, and its containers still are
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-0"}', values: 1x90}
      - {series: 'kube_pod_container_status_ready{namespace="ns1",pod="redis-ha-server-0",container="sentinel"}', values: 1x90}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-0",condition="true"}', values: 1x90}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-0",condition="false"}', values: 0x90}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-1"}', values: 1x90}
      - {series: 'kube_pod_container_status_ready{namespace="ns1",pod="redis-ha-server-1",container="sentinel"}', values: 1x90}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-1",condition="true"}', values: 1x90}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-1",condition="false"}', values: 0x90}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-2"}', values: 1x9 stale}
      - {series: 'kube_pod_container_status_ready{namespace="ns1",pod="redis-ha-server-2",container="sentinel"}', values: 1x90}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-2",condition="true"}', values: 1x9 0x80}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-2",condition="false"}', values: 0x9 1x80}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisQuorumAtRisk"}', value: 1}]}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 65m, exp_samples: [{labels: '{alertname="RedisQuorumAtRisk"}', value: 1}]}
  - name: a full cache is fine until it nears the limit of its container
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'redis_memory_used_bytes{namespace="ns1",pod="redis-ha-server-0"}', values: 70x20}
      - {series: 'redis_memory_max_bytes{namespace="ns1",pod="redis-ha-server-0"}', values: 70x20}
      - {series: 'redis_memory_used_rss_bytes{namespace="ns1",pod="redis-ha-server-0"}', values: 80x9 95x10}
      - {series: 'kube_pod_container_resource_limits{namespace="ns1",pod="redis-ha-server-0",container="redis",resource="memory"}', values: 100x20}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisMemoryNearLimit"}', value: 1}]}
  - name: a copy is set aside, and deleted after 20 minutes
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="ERR"}', values: 1+1x90}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-1",err="SETASIDE"}', values: _x5 1+1x20 21x30}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 8m, exp_samples: [{labels: '{alertname="RedisDataSetAside"}', value: 1}]}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 37m, exp_samples: []}
  - name: a replica rejects a command, and its pod is replaced after 20 minutes
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="allkeys-lru"}', values: 1x90}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-1",err="DIVERGED"}', values: _x5 1+1x20 stale}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 8m, exp_samples: [{labels: '{alertname="RedisCommandRejected"}', value: 1}]}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 37m, exp_samples: []}
  - name: the master ends and no replica is promoted
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x9 stale}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-1",role="slave",maxmemory_policy="noeviction"}', values: 1x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 10m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="RedisNoMaster"}', value: 1}, {labels: '{alertname="RedisClientsCannotWrite"}', value: 1}]}
  - name: a master that is cut off stays master beside its successor
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-1",role="slave",maxmemory_policy="noeviction"}', values: 1x9 stale}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-1",role="master",maxmemory_policy="noeviction"}', values: _x10 1x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 10m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="RedisTwoMasters"}', value: 1}]}
  - name: a hand-over, after which the new pod catches up, raises nothing
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x10 stale}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="slave",maxmemory_policy="noeviction"}', values: _x12 1x18}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-1",role="slave",maxmemory_policy="noeviction"}', values: 1x9 stale}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-1",role="master",maxmemory_policy="noeviction"}', values: _x10 1x20}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-0"}', values: 1x10 stale 1x18}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-1"}', values: 1x30}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-2"}', values: 1x30}
      - {series: 'kube_pod_status_ready{namespace="ns1",pod="redis-ha-server-0",condition="true"}', values: 1x10 0 0 1x17}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0"}', values: _x12 0 1x17}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 30m, exp_samples: []}
  - name: a replica loses its link, and Redis then gives -1 as the time of the last contact
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-1",master_host="10.0.0.1"}', values: 1x9 0x20}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-1",master_host="10.0.0.1"}', values: 1x9 -1x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisReplicaOutOfSync"}', value: 1}]}
  - name: a replica hears nothing, and a long repl-timeout keeps its link up
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-1"}', values: 1x30}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-1"}', values: 1x9 60+60x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisReplicaOutOfSync"}', value: 1}]}
  - name: a node is lost in a cluster without kube-state-metrics
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-1"}', values: 1x30}
      - {series: 'redis_up{namespace="ns1",pod="redis-ha-server-2"}', values: 1x9 stale}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisQuorumAtRisk"}', value: 1}]}
  - name: data that may not be evicted nears maxmemory
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_memory_used_bytes{namespace="ns1",pod="redis-ha-server-0"}', values: 80x9 95x20}
      - {series: 'redis_memory_max_bytes{namespace="ns1",pod="redis-ha-server-0"}', values: 100x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 12m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 14m, exp_samples: [{labels: '{alertname="RedisMemoryNearLimit"}', value: 1}]}
  - name: a dump fails while the other two statuses stay ok
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_rdb_last_bgsave_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 0x20}
      - {series: 'redis_aof_last_write_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
      - {series: 'redis_aof_last_bgrewrite_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 10m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="RedisSavesFail"}', value: 1}]}
  - name: an append fails while the other two statuses stay ok
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_rdb_last_bgsave_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
      - {series: 'redis_aof_last_write_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 0x20}
      - {series: 'redis_aof_last_bgrewrite_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 10m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="RedisSavesFail"}', value: 1}]}
  - name: a rewrite fails while the other two statuses stay ok
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master",maxmemory_policy="noeviction"}', values: 1x30}
      - {series: 'redis_rdb_last_bgsave_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
      - {series: 'redis_aof_last_write_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x30}
      - {series: 'redis_aof_last_bgrewrite_status{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 0x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 10m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 12m, exp_samples: [{labels: '{alertname="RedisSavesFail"}', value: 1}]}
