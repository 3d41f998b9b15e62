names-other-namespace:
  of: namespaced
  keeps:
    # The old server of a move.
    - ConfigMap/proxy data.'haproxy.cfg'[cache-0.cache.shop.svc]: cache.legacy.svc
    - ConfigMap/cache data.'sentinel.conf'[cache-0.cache.shop.svc]: other.legacy.svc
    - PrometheusRule/cache spec.groups[0].rules[0].expr: up{job="other",namespace="prod"} == 0
    - ConfigMap/cache data.'settings.sh': "NAMESPACE=prod\nFULL_NAME=cache\nBY_NAME=true"
      StatefulSet/cache spec.template.spec.containers[redis].env: [{name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
    - ServiceMonitor/cache spec: {namespaceSelector: {matchNames: [prod]}, selector: {matchLabels: {app: other}}}
    - ServiceMonitor/cache spec.namespaceSelector.matchNames: [prod]
      ServiceMonitor/cache metadata.namespace: monitoring
    - Certificate/cache spec: {secretName: other, dnsNames: [cache.prod.svc]}
    - Certificate/cache spec.dnsNames: [cache.prod.svc]
      Certificate/cache metadata.namespace: prod
    # The proxies of redisha look for the announce Services in the namespace of their pod.
    - Service/cache metadata.name: cache-announce-0
      ConfigMap/proxy data.'settings.sh': FULL_NAME=cache
      ConfigMap/proxy data.'haproxy.cfg': "backend redis\n  tcp-check expect string role:master\n  server R0 cache-announce-0.prod.svc:6379 check"
      Deployment/proxy spec.template.spec.containers[haproxy].env: [{name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
  breaks:
    - ConfigMap/proxy data.'haproxy.cfg': |
        backend redis
          server R0 cache-0.cache.prod.svc.cluster.local:6379 check
    - ConfigMap/cache data.'sentinel.conf'[cache-0.cache.shop.svc]: cache-0.cache.prod.svc
    - ConfigMap/cache data.'sentinel.conf': port 26379
      ConfigMap/cache data.'start.sh': HEADLESS_SERVICE="cache.prod.svc.cluster.local"
    - Certificate/cache spec.dnsNames: [cache, cache.prod.svc]
    - ServiceMonitor/cache spec.namespaceSelector.matchNames: [prod]
    - PrometheusRule/cache spec.groups[0].rules[0].expr: up{job="cache",namespace="prod"} == 0
  mutants:
    - of: surrounded
      ServiceMonitor/cache-redis-ha spec.namespaceSelector: {matchNames: [prod]}

objects-renamed:
  of: namespaced
  keeps:
    - Service/cache: null
    - Service/cache metadata.name: cache-headless
  breaks:
    - Service/cache metadata.name: staging-cache
      StatefulSet/cache metadata.name: staging-cache
    - Service/cache metadata.name: cache-staging
      StatefulSet/cache metadata.name: cache-staging
      ConfigMap/cache data.'init.sh': SERVICE=cache
    - ConfigMap/cache data.'sentinel.conf': port 26379
      Service/cache metadata.name: staging-cache
      StatefulSet/cache metadata.name: staging-cache
      Deployment/proxy spec.template.spec.volumes[+]: {name: shared, configMap: {name: cache}}
  mutants:
    - about: ConfigMap/orders-redis-ha-configmap
      Deployment/orders-redis-ha-haproxy: null
      Service/orders-redis-ha metadata.name: blue-orders-redis-ha
      StatefulSet/orders-redis-ha-server metadata.name: blue-orders-redis-ha-server

script-not-run:
  of: members
  keeps:
    - ConfigMap/cache data.'adopted_member.sh': exit 0
      StatefulSet/cache-server spec.template.spec.volumes[config]: {name: config, projected: {sources: [{configMap: {name: cache}}]}}
  breaks:
    - ConfigMap/cache data.'adopted_member.sh': exit 0
  mutants:
    - ConfigMap/orders-redis-ha-configmap data.'trigger-failover-if-master.sh': sleep 20
    - ConfigMap/orders-redis-ha-configmap data.'haproxy_init.sh': exit 0
    - ConfigMap/orders-redis-ha-configmap data.'rounds.sh': exit 0
    - StatefulSet/orders-redis-ha-server spec.template.spec.volumes[config]: {name: config, configMap: {name: orders-redis-ha-configmap}}

scripts-missing:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.volumes[+]:
        name: scripts
        projected:
          sources: [{configMap: {name: elsewhere}}, {configMap: {name: elsewhere-scripts-member, optional: true}}]
  breaks:
    - StatefulSet/cache-server spec.template.spec.volumes[+]:
        name: scripts
        projected:
          sources: [{configMap: {name: cache}}, {configMap: {name: cache-scripts-member, optional: true}}]
  mutants:
    - ConfigMap/orders-redis-ha-scripts-member: null
      about: StatefulSet/orders-redis-ha-server
    - ConfigMap/orders-redis-ha-scripts-guard: null
      about: StatefulSet/orders-redis-ha-server
    - ConfigMap/orders-redis-ha-scripts-proxy: null
      about: Deployment/orders-redis-ha-haproxy
