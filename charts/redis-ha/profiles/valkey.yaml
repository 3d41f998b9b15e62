# summary: Valkey instead of Redis. Clients, settings and passwords stay the same.

image:
  # The official image. It has the programs of Valkey under the names of Redis, too.
  repository: docker.io/valkey/valkey
  # The 9.0 branch. It cannot read the data of 9.2, so there is no way back from that version.
  tag: 9.0.9-alpine
x-profiles: {valkey: true}
