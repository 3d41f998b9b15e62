# Cases for "promtool test rules", of a release whose standby.host is "other". AlertsTest writes rules.json.
rule_files: [rules.json]
evaluation_interval: 10s
tests:
  - name: a healthy standby
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 9x40}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 3x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: []}
      - {expr: 'group by (cause) (redisha:writes_blocked)', eval_time: 20m, exp_samples: []}
  - name: the member that copies the source restarts, and another takes its place
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x9 stale}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="localhost"}', values: _x12 0x3 stale}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 stale _ -1x3 1x24}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="STANDBYBEHIND"}', values: _x12 1+9x3 28x24}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-1",master_host="other"}', values: _x11 1x29}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-1"}', values: 1x9 -1 1x29}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 2x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: []}
  - name: one member stays behind
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x40}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-1",master_host="localhost"}', values: 0x40}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-1",err="STANDBYBEHIND"}', values: 1+9x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisReplicaOutOfSync"}', value: 1}]}
  - name: the link is closed for five minutes
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x9 0x9 1x20}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 -1x9 1x20}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-1"}', values: 1x9 20+30x9 1x20}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="STANDBYBEHIND"}', values: _x11 1+9x8 73x20}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 3x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 5m50s, exp_samples: []}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
      - {expr: 'group by (cause) (redisha:writes_blocked)', eval_time: 7m, exp_samples: [{labels: '{cause="standby"}', value: 1}]}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 11m, exp_samples: []}
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
  - name: the link is silent, and Redis does not count the errors of the guard
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 20+30x30}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 3x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 6m, exp_samples: []}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
  - name: the link is too slow, and clients still reach the source
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 0x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-1"}', values: 0x40}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="STANDBYBEHIND"}', values: _x10 1+9x30}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-1",err="STANDBYBEHIND"}', values: _x10 1+9x30}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 3x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 6m, exp_samples: []}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
      - {expr: 'group by (cause) (redisha:writes_blocked)', eval_time: 7m, exp_samples: []}
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
  - name: the pods have started without a source
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="localhost"}', values: 0x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: -1x40}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="STANDBYBEHIND"}', values: 1+9x40}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 0x40}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
      - {expr: 'group by (cause) (redisha:writes_blocked)', eval_time: 20m, exp_samples: [{labels: '{cause="standby"}', value: 1}]}
  - name: all members of the standby are gone
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x9 stale}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 stale}
    promql_expr_test:
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
  - name: no proxy of a standby that is in sync forwards
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x40}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x40}
      - {series: 'haproxy_server_status{namespace="ns1",pod="redis-ha-haproxy-a",proxy="bk_redis_master",server="R0",state="UP"}', values: 0x40}
      - {series: 'haproxy_backend_active_servers{namespace="ns1",pod="redis-ha-haproxy-a",proxy="check_if_standby"}', values: 3x9 0x30}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: [{labels: '{alertname="RedisClientsCannotWrite"}', value: 1}]}
      - {expr: 'group by (cause) (redisha:writes_blocked)', eval_time: 20m, exp_samples: [{labels: '{cause="no-route"}', value: 1}]}
  - name: the source is lost, the standby takes over, and later it loses its master
    interval: 30s
    input_series:
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: 1x9 0x9 stale}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: 1x9 -1x9 stale}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="STANDBYBEHIND"}', values: _x11 1+9x8 73x20}
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master"}', values: _x20 1x9 stale}
    promql_expr_test:
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 10m10s, exp_samples: []}
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 15m, exp_samples: [{labels: '{alertname="RedisStandbyBehind"}', value: 1}]}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 18m, exp_samples: [{labels: '{alertname="RedisClientsCannotWrite"}', value: 1}, {labels: '{alertname="RedisNoMaster"}', value: 1}]}
  - name: the source becomes the standby
    interval: 30s
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master"}', values: 1x9 stale}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="localhost"}', values: _x10 0 stale}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="other"}', values: _x11 1x29}
      - {series: 'redis_master_last_io_seconds_ago{namespace="ns1",pod="redis-ha-server-0"}', values: _x10 -1 1x29}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 20m, exp_samples: []}
  - name: a source without a master is no standby
    interval: 30s
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master"}', values: 1x9 stale}
      - {series: 'redis_master_link_up{namespace="ns1",pod="redis-ha-server-0",master_host="10.0.0.2"}', values: _x10 0x30}
    promql_expr_test:
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="RedisClientsCannotWrite"}', value: 1}, {labels: '{alertname="RedisNoMaster"}', value: 1}]}
  - name: both sides take writes for five minutes
    interval: 30s
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master"}', values: 1x40}
      - {series: 'redis_errors_total{namespace="ns1",pod="redis-ha-server-0",err="TWOSOURCES"}', values: _x10 1+9x9 82x20}
    promql_expr_test:
      - {expr: 'group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))', eval_time: 6m, exp_samples: []}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 7m, exp_samples: [{labels: '{alertname="RedisTwoSources"}', value: 1}]}
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 11m, exp_samples: []}
