# summary: Valkey instead of Redis. Clients, settings and passwords stay the same.

image:
  # The official image. It has the programs of Valkey under the names of Redis, too.
  repository: docker.io/valkey/valkey
  # The 9.0 branch. From 9.1 on, a single Sentinel can replace a healthy master, and writes can be lost.
  tag: 9.0.9-alpine
x-profiles: {valkey: true}
