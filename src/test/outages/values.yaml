# The values of every scenario. scenarios.sh adds to them.
exporter: {enabled: true}
haproxy:
  replicas: 1
  metrics: {enabled: true}
prometheusRule: {enabled: true, alerts: true}
