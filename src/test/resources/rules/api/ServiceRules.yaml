bad-cluster-ip:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: two-families}
    spec: {clusterIP: 10.96.0.10, clusterIPs: [10.96.0.10, 'fd00::10']}
  keeps:
    - metadata.name: headless
      spec: {type: ClusterIP, clusterIP: None, clusterIPs: [None]}
    - metadata.name: from-the-cluster
      spec: {type: NodePort, clusterIP: ''}
    - spec: {ipFamilies: [IPv6]}
  breaks:
    - metadata.name: headless
      spec: {type: NodePort, clusterIP: None}
    - metadata.name: lower-case
      spec: {clusterIP: none}
    - metadata.name: differing
      spec.clusterIPs: [10.96.0.11]
    - metadata.name: second-alone
      spec: {clusterIPs: [10.96.0.11]}
    - metadata.name: one-family
      spec.clusterIPs[1]: 10.96.0.11
    - metadata.name: three
      spec.clusterIPs[+]: 'fd00::11'
    - metadata.name: none-and-more
      spec.clusterIP: None
      spec.clusterIPs[0]: None
    - spec.clusterIPs[1]: 'fd00::g'
  mutants:
    - Service/orders-redis-ha spec.type: NodePort
    - Service/orders-redis-ha spec.clusterIP: none

bad-external-ip:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec: {externalIPs: [192.0.2.7, fd00::7]}
  breaks:
    - spec.externalIPs: [node-1.example.com, 127.0.0.1, 0.0.0.0, 169.254.1.1, fe80::1, 10.0.0.256]
  mutants:
    - Service/orders-redis-ha-haproxy spec.externalIPs: [redis.example.com]

bad-external-name:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: headless}
    spec: {clusterIP: None, ipFamilyPolicy: SingleStack}
  keeps:
    - metadata.name: cache
      spec: {type: ExternalName, externalName: cache.example.com.}
  breaks:
    - metadata.name: unnamed
      spec: {type: ExternalName}
    - metadata.name: url
      spec.type: ExternalName
      spec.externalName: redis://cache.example.com
    - spec: {type: ExternalName, externalName: cache.example.com, clusterIPs: [None], ipFamilies: [IPv4]}
  mutants:
    - of: surrounded
      Service/old-cache spec.externalName: redis://redis.example.com
    - of: surrounded
      Service/old-cache spec.clusterIP: None

bad-traffic-distribution:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec: {trafficDistribution: PreferSameNode}
  keeps:
    - each: [PreferClose, PreferSameZone]
      spec.trafficDistribution: EACH
  breaks:
    - spec.trafficDistribution: PreferLocal
  mutants:
    - Service/orders-redis-ha-haproxy spec.trafficDistribution: PreferClosest
    - Service/orders-redis-ha-haproxy spec.trafficDistribution: PreferSameNode
      kube: 33

external-traffic-fields:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache-haproxy}
    spec: {type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30123}
  keeps:
    - metadata.name: cache
      spec: {type: NodePort, externalTrafficPolicy: Local}
    - metadata.name: cache-on-nodes
      spec: {externalIPs: [192.0.2.7], externalTrafficPolicy: Cluster}
  breaks:
    - metadata.name: cache
      spec: {type: ClusterIP, externalTrafficPolicy: Local}
    - spec.externalTrafficPolicy: Cluster
  mutants:
    - of: surrounded
      Service/insight spec.type: ClusterIP

load-balancer-fields:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache-haproxy}
    spec:
      type: LoadBalancer
      allocateLoadBalancerNodePorts: false
      loadBalancerClass: example.com/internal
      loadBalancerSourceRanges: [10.0.0.0/8, fd00::/8]
  keeps:
    - metadata.name: cache
      spec: {type: NodePort, loadBalancerSourceRanges: []}
  breaks:
    - metadata.name: cache
      spec.type: NodePort
      spec.loadBalancerSourceRanges: [10.0.0.0/8]
    - spec:
        type: LoadBalancer
        loadBalancerClass: internal balancer
        loadBalancerSourceRanges: [10.0.0.1, 10.0.0.0/33, fd00::/129]
  mutants:
    - of: surrounded
      Service/insight spec.type: NodePort
    - of: surrounded
      Service/insight spec.loadBalancerSourceRanges[0]: 10.0.0.1

session-affinity-unused:
  of:
    apiVersion: v1
    kind: Service
    metadata: {name: cache}
    spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}}
  breaks:
    - spec.sessionAffinity: None
    - metadata.name: cache-haproxy
      spec.sessionAffinity: null
  mutants:
    - of: surrounded
      Service/insight spec.sessionAffinity: None
