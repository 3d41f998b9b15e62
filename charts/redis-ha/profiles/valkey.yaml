# summary: Valkey instead of Redis. Clients, settings and passwords stay the same.

image:
  # The official image. It has the programs of Valkey under the names of Redis, too.
  repository: docker.io/valkey/valkey
  # The 9.0 branch. In 9.1.0, a single Sentinel can replace a healthy master once there was a failover.
  tag: 9.0.8-alpine
x-profiles: {valkey: true}
