{{/* A group of the PrometheusRule. Metrics that begin with kube_ are those of kube-state-metrics. */}}

{{- define "redis-ha.alerts.alert" }}
        - alert: {{ .name | quote }}
          expr: {{ .expr | quote }}
          for: {{ .wait | quote }}
          labels:
            severity: {{ .severity | quote }}
            namespace: {{ .derived.names.namespace | quote }}
            release: {{ .derived.names.release | quote }}
          annotations:
            summary: {{ .summary | quote }}
            description: {{ .fix | quote }}
{{- end }}

{{- define "redis-ha.alerts.yaml" }}
{{- $space := .derived.names.namespace }}
{{- $full := .derived.names.full }}
{{- $members := printf "namespace=\"%v\",pod=~\"%v-server-[0-9]+\"" $space $full }}
{{- $of := printf "{%v}" $members }}
{{- $masters := printf "redis_instance_info{%v,role=\"master\"}" $members }}
{{- $status := printf "'redisha status %v -n %v'" .derived.names.release $space }}
    - name: {{ printf "%v-alerts" $full | quote }}
      {{- if .Values.prometheusRule.interval }}
      interval: {{ .Values.prometheusRule.interval | quote }}
      {{- end }}
      rules:
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisNoMaster"
    "severity" "critical"
    "wait" "1m"
    "expr" (printf "absent(%v)" $masters)
    "summary" (printf "%v has no master" $full)
    "fix" (printf
      (print "Writes fail. Run %v for the cause and the fix. If the release is healthy, make Prometheus scrape its exporters "
        "with the labels namespace and pod.") $status)
    "derived" .derived) }}
{{- if ne .derived.replicas 1 }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisTwoMasters"
    "severity" "critical"
    "wait" "1m"
    "expr" (printf "count(count by (pod) (%v)) > 1" $masters)
    "summary" (printf "%v has more than one master" $full)
    "fix" (printf
      "Writes to the wrong one will be lost. Check the network between the members, and run %v to see which one the Sentinels name." $status)
    "derived" .derived) }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisReplicaOutOfSync"
    "severity" "warning"
    "wait" "3m"
    "expr" (printf "count by (pod) (redis_master_link_up%v == 0 or redis_master_last_io_seconds_ago%v > 30)" $of $of)
    "summary" "{{ $labels.pod }} is not in sync with the master"
    "fix" (printf "A failover to it would lose writes. Run %v, and read the log of its container redis." $status)
    "derived" .derived) }}
{{- $needed := max .derived.majority .derived.sentinel.quorum }}
{{- $few := min $needed (sub .derived.replicas 1) }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisQuorumAtRisk"
    "severity" "warning"
    "wait" "3m"
    "expr" (printf "sum(min by (pod) (redis_up%v or kube_pod_container_status_ready{%v,container=\"sentinel\"})) <= %v" $of $members
      (toString $few))
    "summary" (printf "%v cannot lose another member" $full)
    "fix" (printf
      (print "A failover needs %v Sentinels, and {{ $value }} members are up. Drain no node until the others are back. Run "
        "%v to see why they are away.") (toString $needed) $status)
    "derived" .derived) }}
{{- end }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisMemoryNearLimit"
    "severity" "warning"
    "wait" "3m"
    "expr" (printf
      (print "max by (pod) (redis_memory_used_bytes%v / (redis_memory_max_bytes%v > 0) unless on (pod) redis_instance_info{%v,maxmemory_poli"
        "cy=~\"allkeys.*\"}) > 0.9 or max by (pod) (redis_memory_used_rss_bytes%v) / max by (pod) (kube_pod_container_resource_limits{%v,con"
        "tainer=\"redis\",resource=\"memory\"}) > 0.9") $of $of $members $of $members)
    "summary" "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its memory"
    "fix" "At the limit writes fail or Redis is killed. Raise redis.config.maxmemory and redis.resources.limits.memory, or delete keys."
    "derived" .derived) }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisSavesFail"
    "severity" "critical"
    "wait" "1m"
    "expr" (printf
      "count by (pod) (redis_rdb_last_bgsave_status%v == 0 or redis_aof_last_write_status%v == 0 or redis_aof_last_bgrewrite_status%v == 0)"
      $of $of $of)
    "summary" "{{ $labels.pod }} cannot save its data"
    "fix" (printf "A master in this state may refuse writes. Run %v to see how full the volume is, then enlarge it or free space." $status)
    "derived" .derived) }}
{{- /* The guard has Redis answer one such error in each of its rounds. */}}
{{- $rounds := max 600 (mul 3 .Values.splitBrainDetection.interval) }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisDataSetAside"
    "severity" "critical"
    "wait" "1m"
    "expr" (printf "count by (pod) (increase(redis_errors_total{%v,err=\"SETASIDE\"}[%vs]) > 0)" $members (toString $rounds))
    "summary" "{{ $labels.pod }} has set aside data that the release does not have"
    "fix" (printf "Clients do not see these keys. Run %v for the command that restores the copy. Delete its folder if you do not need it."
      $status)
    "derived" .derived) }}
{{- if .Values.backup.enabled }}
{{- $job := printf "{namespace=\"%v\",cronjob=\"%v-backup\"}" $space $full }}
{{- include "redis-ha.alerts.alert" (dict
    "name" "RedisNoRecentBackup"
    "severity" "warning"
    "wait" "1m"
    "expr" (printf "time() - max(kube_cronjob_status_last_successful_time%v or kube_cronjob_created%v) > 3600 * %v" $job $job
      (toString .Values.backup.maxAgeHours))
    "summary" (printf "%v has had no backup for {{ $value | humanizeDuration }}" $full)
    "fix" (printf
      (print "Run 'kubectl logs -n %v -l app=%v-backup --all-containers --ignore-errors' for the cause. After the fix, run "
        "'kubectl create job -n %v --from=cronjob/%v-backup backup-now'.") $space $full $space $full)
    "derived" .derived) }}
{{- end }}
{{- end }}
