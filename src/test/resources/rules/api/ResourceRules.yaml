bad-quantity:
  of: stateful-set
  keeps:
    - spec:
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
        template:
          spec:
            volumes: [{name: tmp, emptyDir: {sizeLimit: 1Gi}}]
            containers:
              - name: redis
                resources: {requests: {cpu: 0.5, memory: 2G}, limits: {cpu: 1, memory: 700Mi, ephemeral-storage: 1e9}}
              - {name: exporter, resources: {requests: {memory: null}}}
  breaks:
    - spec:
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10GiB}}}
        template:
          spec:
            volumes: [{name: tmp, emptyDir: {sizeLimit: 1 Gi}}]
            resources: {limits: {memory: 4g}}
            containers:
              - name: redis
                resources:
                  requests: {cpu: '0,5', memory: 2GB}
                  limits: {cpu: 1 core, memory: 700mi, ephemeral-storage: true}
              - {name: exporter, resources: {limits: {nvidia.com/gpu: one}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.limits.memory: 4GB
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].spec.resources.requests.storage: 20GiB

negative-quantity:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            volumes: [{name: tmp, emptyDir: {sizeLimit: 1Gi}}]
            containers:
              - {name: redis, resources: {requests: {cpu: 100m, memory: 0}}}
  breaks:
    - spec:
        template:
          spec:
            volumes: [{name: tmp, emptyDir: {sizeLimit: -1Gi}}]
            containers:
              - {name: redis, resources: {requests: {cpu: -100m, memory: -1}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.requests.cpu: -500m

fraction-of-byte:
  of: stateful-set
  keeps:
    - spec:
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 0.5Gi}}}
        template:
          spec:
            volumes: [{name: tmp, emptyDir: {sizeLimit: 0.5Ki}}]
            containers:
              - {name: redis, resources: {requests: {cpu: 200m, memory: 2000m}, limits: {memory: 1.5Ki}}}
  breaks:
    - spec:
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100m}}}
        template:
          spec:
            volumes: [{name: tmp, emptyDir: {sizeLimit: 0.1Ki}}]
            containers:
              - {name: redis, resources: {requests: {memory: 200m}, limits: {memory: 1.5}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[sentinel].resources.limits.memory: 128m

unit-missing:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {requests: {cpu: 1, memory: 0}, limits: {memory: 536870912}}}
    - each: [0, 1048576]
      spec.template.spec.containers[redis].resources: {limits: {memory: EACH}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {requests: {memory: 256}, limits: {memory: 512}}}
    - spec.template.spec.containers[redis].resources: {limits: {memory: 512Ki}}
    - spec.template.spec.containers[redis].resources: {limits: {ephemeral-storage: 512}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.volumeClaimTemplates[0].spec.resources.requests.storage: 20

cpu-too-fine:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {requests: {cpu: 0.001}, limits: {cpu: 2000u}}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {requests: {cpu: 0.0005}, limits: {cpu: 1500u}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.requests.cpu: 500u

bad-resource-name:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                resources:
                  requests: {cpu: 1, ephemeral-storage: 1Gi}
                  limits: {memory: 1Gi, hugepages-2Mi: 4Mi, nvidia.com/gpu: 1}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                resources: {requests: {cpus: 1, storage: 1Gi}, limits: {memroy: 1Gi, gpu: 1, nvidia.com/gpu/2: 1}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.requests.mem: 4Gi

request-over-limit:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                resources:
                  requests: {cpu: 0.5, memory: 1024Mi, ephemeral-storage: 1Gi}
                  limits: {cpu: 500m, memory: 1Gi}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {requests: {cpu: 1, memory: 2Gi}, limits: {cpu: 500m, memory: 2G}}}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.requests.memory: 8Gi

limit-range-order:
  of:
    apiVersion: v1
    kind: LimitRange
    metadata: {name: usual}
    spec: {limits: [{type: Container, min: {cpu: 50m}, defaultRequest: {cpu: 100m}, default: {cpu: 1}, max: {cpu: 1000m}}]}
  breaks:
    - spec.limits[0].default.cpu: 2
    - spec.limits[0].defaultRequest.cpu: 10m
  mutants:
    - add: [{apiVersion: v1, kind: LimitRange, metadata: {name: usual}, spec: {limits: [{max: {cpu: 1}, min: {cpu: 2}}]}}]

device-shared:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                resources:
                  requests: {memory: 500m, hugepages-2Mi: 4Mi, example.com/disk: 2}
                  limits: {memory: 1Gi, hugepages-2Mi: 4096Ki, example.com/disk: '2', example.com/nic: 1}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - name: redis
                resources:
                  requests: {nvidia.com/gpu: 500m, hugepages-2Mi: 4Mi, example.com/disk: 1}
                  limits: {memory: 1Gi, hugepages-2Mi: 8Mi, example.com/disk: 2, example.com/nic: 0.5}
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].resources.requests.'smarter-devices/fuse': 1

huge-pages-alone:
  of: stateful-set
  keeps:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {limits: {hugepages-2Mi: 4Mi}, requests: {memory: 1Gi}}}
    - spec.template.spec.containers[redis].resources: {limits: {ephemeral-storage: 1Gi}}
  breaks:
    - spec:
        template:
          spec:
            containers:
              - {name: redis, resources: {limits: {hugepages-2Mi: 4Mi}}}
  mutants:
    - Deployment/orders-redis-ha-haproxy spec.template.spec.containers[haproxy].resources:
        limits: {hugepages-2Mi: 64Mi}
