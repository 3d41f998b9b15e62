image-cannot-read-data:
  of: members
  keeps:
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8.8.0-alpine
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:7.4
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:8
    - StatefulSet/cache-server spec.template.spec.containers[sentinel].image: redis:6.2
  breaks:
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: registry.example.org:5000/redis:7.2.8-alpine
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: valkey/valkey:8.1
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: valkey/valkey:9.0.8
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: redis:latest
    - StatefulSet/cache-server spec.template.spec.containers[redis].image: valkey/valkey:9.0.8
      ConfigMap/cache data.'redis.conf'[save 900 1]: rdb-version-check relaxed
  mutants:
    - StatefulSet/orders-redis-ha-server spec.template.spec.containers[redis].image: redis:7.2.8-alpine
