{{/* The Services of HAProxy: the address for clients, and one for metrics. */}}

{{- define "redis-ha.haproxy-service.metricsPort" }}
    - name: {{ .Values.haproxy.metrics.portName | quote }}
      port: {{ .haproxy.metricsPort }}
      protocol: TCP
      targetPort: metrics-port
{{- end }}
