# For promtool, with the rules of AlertsTest.
rule_files: [rules.json]
evaluation_interval: 2m
tests:
  - name: one evaluation falls into a failover
    interval: 10s
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master"}', values: 1x119 stale 1x60}
    promql_expr_test:
      - {expr: 'count(ALERTS{severity="critical"})', eval_time: 22m}
  - name: no master returns
    interval: 10s
    input_series:
      - {series: 'redis_instance_info{namespace="ns1",pod="redis-ha-server-0",role="master"}', values: 1x119 stale}
    promql_expr_test:
      - {expr: 'count(ALERTS{severity="critical"})', eval_time: 22m, exp_samples: [{value: 1}]}
