{{/* How to use a release, whoever has installed it. Needs the variables names, redis and sentinel. */}}

{{/* A command to one Sentinel; the password is where the command runs, so nobody has to type it. */}}
{{- define "redis-ha.usage.ask" }}
  kubectl exec -it -n {{ .names.namespace }} {{ index .names.member .index }} -c sentinel -- {{ if .sentinel.hasPassword }}sh -c {{ "" -}}
      'REDISCLI_AUTH=$(cat /run/redisha/passwords/sentinel) {{ end }}redis-cli -p {{ .sentinel.ports.dialled }}
      {{- if .sentinel.ports.dialledWithTls }} --tls
      {{- if ne .derived.tls.ca "" }} --cacert {{ .derived.tls.ca }}{{ end }}
      {{- if .sentinel.authClients }} --cert {{ .derived.tls.cert }} --key {{ .derived.tls.key }}{{ end }}{{ end }} {{ .command }}
      {{- if .sentinel.hasPassword }}'{{ end }}
{{- end }}

{{- define "redis-ha.usage.txt" }}
{{- $domain := printf "%v.svc.%v" .names.namespace .Values.clusterDomain }}
Connect here:
{{- if .derived.hasHaproxy }}
  {{ .names.haproxy }}.{{ $domain }}:{{ .Values.haproxy.servicePort }}   always the master{{ if .derived.haproxy.hasTls }}, TLS{{ end }}
  {{- if .derived.haproxy.hasReadOnly }}
  {{ .names.haproxy }}.{{ $domain }}:{{ .derived.haproxy.readOnlyPort }}   the replicas, read-only{{ if ne .derived.haproxy.clientCa "" }}, TLS{{ end }}
  {{- end }}
{{- else }}
  HAProxy is off, so clients must speak Sentinel: ask {{ .names.full }}.{{ $domain }}:{{ .sentinel.ports.dialled }}
      {{- if .sentinel.ports.dialledWithTls }} (TLS){{ end }}
  for the master of {{ .redis.masterGroup }}. haproxy.enabled=true gives one plain endpoint.
{{- end }}
{{- if .derived.hasHaproxy }}
  {{- $service := .Values.haproxy.service }}
{{ if eq ($service.type | default "") "LoadBalancer" }}
From outside the cluster, port {{ .Values.haproxy.servicePort }} of this address:
  kubectl get service -n {{ .names.namespace }} {{ .names.haproxy }} -o jsonpath="{.status.loadBalancer.ingress[0]['ip','hostname']}"
  {{- else if eq ($service.type | default "") "NodePort" }}
From outside the cluster, this port of any node:
  kubectl get service -n {{ .names.namespace }} {{ .names.haproxy }} -o jsonpath="{.spec.ports[0].nodePort}"
  {{- else }}
From your machine, localhost:{{ .Values.haproxy.servicePort }} while this runs:
  kubectl port-forward -n {{ .names.namespace }} service/{{ .names.haproxy }} {{ .Values.haproxy.servicePort }}
  {{- end }}
  {{- if and .derived.haproxy.hasMetrics (not .derived.haproxy.hasCustomConfig) }}

See the statistics of HAProxy at http://localhost:{{ .derived.haproxy.metricsPort }}/stats while this runs:
  kubectl port-forward -n {{ .names.namespace }} {{ if eq .Values.haproxy.kind "DaemonSet" }}daemonset{{ else }}deployment{{ end }}/
      {{- .names.haproxy }} {{ .derived.haproxy.metricsPort }}
  {{- end }}
{{- end }}
{{- if .redis.hasPassword }}

Read the password:
  kubectl get secret -n {{ .names.namespace }} {{ .redis.password.secret }} -o jsonpath="{.data['{{ replace "." "\\." .redis.password.key }}']}" | base64 -d
{{- end }}

See which member is the master:
{{- include "redis-ha.usage.ask" (dict
    "index" 0
    "command" (printf "sentinel get-master-addr-by-name %v" .redis.masterGroup)
    "names" .names
    "sentinel" .sentinel
    "derived" .derived) }}

Watch a failover:
{{- include "redis-ha.usage.ask" (dict
    "index" (sub .derived.replicas 1)
    "command" "subscribe +sdown +odown +switch-master"
    "names" .names
    "sentinel" .sentinel
    "derived" .derived) }}

Cause one, from a second terminal, by deleting the pod of the master:
  kubectl delete pod -n {{ .names.namespace }} {{ index .names.member 0 }}
{{- end }}
