# The files of the ConfigMaps, by their paths below templates/. Those in conf/ are templates, and their paths lack ".ftl".
# A file's key in its ConfigMap is its name.

main:
  # What follows from the values.
  - conf/redis.conf
  - conf/sentinel.conf
  - conf/settings.sh
  - conf/secret_settings.sh
  - conf/live_list.sh
  - conf/standby_settings.sh
  - conf/haproxy.cfg
  # What pods of DandyDeveloper's chart call here, since they mount none of the scripts.
  - scripts/adopted/init.sh
  - scripts/adopted/fix-split-brain.sh
  - scripts/adopted/trigger-failover-if-master.sh
  - scripts/adopted/redis-start.sh
  - scripts/adopted/adopted_member.sh
  - scripts/adopted/haproxy_init.sh

# Sentinel's container mounts only this ConfigMap, also in the pods of an adopted release. So it has what all scripts share.
health:
  - conf/settings.sh
  - scripts/lib/connect.sh
  - scripts/lib/members.sh
  - scripts/lib/redisha.sh
  - scripts/lib/server_config.sh
  - scripts/decide/disk.awk
  - scripts/hooks/cli.sh
  - scripts/hooks/redis_liveness.sh
  - scripts/hooks/redis_readiness.sh
  - scripts/hooks/sentinel_liveness.sh
  - scripts/hooks/sentinel_remember.sh
  - scripts/hooks/sentinel_prestop.sh
  - scripts/hooks/sentinel_start.sh
  - scripts/adopted/adopted_hand_over.sh
  - scripts/adopted/adopted_restart.sh

# The scripts of each purpose have a ConfigMap of their own, which is the same for every release. They are applied in this order.
scripts:
  # It comes first, since new proxies wait for it.
  proxy:
    - scripts/haproxy/haproxy_init.sh
    - scripts/haproxy/haproxy_main.lua
    - scripts/haproxy/haproxy_state.lua
    - scripts/haproxy/haproxy_listen.lua
    - scripts/haproxy/haproxy_decide.lua
    - scripts/haproxy/haproxy_act.lua
    - scripts/haproxy/haproxy_clock.lua
    - scripts/haproxy/haproxy_wire.lua
    - scripts/haproxy/haproxy_closing.lua
  # With "member", what every member runs; one ConfigMap would be too large for both. A script stays in its ConfigMap.
  # It comes before the features, since their scripts call its functions.
  guard:
    - scripts/lib/lines.sh
    - scripts/lib/release_id.sh
    - scripts/state/data_files.sh
    - scripts/state/gate.sh
    - scripts/state/pauses.sh
    - scripts/state/record.sh
    - scripts/state/redis_conf.sh
    - scripts/state/rounds.sh
    - scripts/state/sentinel_conf.sh
    - scripts/state/set_aside.sh
    - scripts/observe/files.sh
    - scripts/observe/identity.awk
    - scripts/observe/observe.sh
    - scripts/observe/questions.sh
    - scripts/observe/redis_reply.awk
    - scripts/observe/samples.awk
    - scripts/observe/sentinel_reply.awk
    - scripts/decide/copies.awk
    - scripts/decide/decide.sh
    - scripts/decide/election.awk
    - scripts/decide/follow.awk
    - scripts/decide/observation.awk
    - scripts/decide/position.awk
    - scripts/decide/record.awk
    - scripts/decide/repair.awk
    - scripts/decide/room.awk
    - scripts/decide/start.awk
    - scripts/decide/stop.awk
    - scripts/act/act.sh
    - scripts/act/own_state.sh
    - scripts/act/upkeep.sh
    - scripts/act/users.awk
    - scripts/act/volume.sh
    - scripts/tasks/healthy.sh
    - scripts/tasks/recording.sh
    - scripts/tasks/repair.sh
    - scripts/tasks/start.sh
    - scripts/guard/fix-split-brain.sh
    - scripts/guard/layers.sh
    - scripts/guard/loop.sh
  secrets:
    - scripts/secrets/secrets.sh
    - scripts/secrets/passwords.sh
    - scripts/secrets/accounts.sh
    - scripts/secrets/logins.sh
    - scripts/secrets/limits.sh
    - scripts/secrets/certificates.sh
    - scripts/haproxy/haproxy_secrets.lua
  live-settings:
    - scripts/settings/live_settings.sh
  join:
    - scripts/join/join.sh
  standby:
    - scripts/standby/standby.sh
    - scripts/standby/sides.sh
    - scripts/standby/copy.sh
    - scripts/standby/waiting.sh
    - scripts/standby/switch.sh
    - scripts/standby/source.sh
    - scripts/standby/reasons.sh
    - scripts/standby/calls.sh
    - scripts/standby/side_reply.awk
    - scripts/standby/copy.awk
    - scripts/standby/order.awk
    - scripts/standby/side.awk
  backup:
    - scripts/backup/backup.sh
    - scripts/backup/store.sh
  # It has the init container, and what "redisha restore" calls, which can come at any time.
  # It is applied last: a member that finds it has all its other scripts too.
  member:
    - scripts/lib/own_copy.sh
    - scripts/settings/live_lines.awk
    - scripts/state/door.sh
    - scripts/state/mark.sh
    - scripts/state/processes.sh
    - scripts/observe/abilities.awk
    - scripts/observe/abilities.sh
    - scripts/decide/member.awk
    - scripts/decide/strangers.awk
    - scripts/decide/why.awk
    - scripts/act/connections.sh
    - scripts/act/dead_link.awk
    - scripts/act/dead_link.sh
    - scripts/act/diverged.sh
    - scripts/act/member.sh
    - scripts/act/offers.sh
    - scripts/act/outsiders.awk
    - scripts/act/outsiders.sh
    - scripts/act/peers.sh
    - scripts/act/proxies.sh
    - scripts/act/sentinels.sh
    - scripts/act/strangers.sh
    - scripts/act/swap_roles.sh
    - scripts/act/write_block.sh
    - scripts/tasks/hand_over.sh
    - scripts/tasks/step_down.sh
    - scripts/guard/stuck.awk
    - scripts/guard/stuck.sh
    - scripts/hooks/ground.sh
    - scripts/hooks/init.sh
    - scripts/hooks/redis_start.sh
    - scripts/hooks/trigger-failover-if-master.sh
    - scripts/secrets/access.awk
    - scripts/secrets/access.sh
    - scripts/backup/replace.sh
    - scripts/backup/replace_request.sh

# The test pod and the init container of a restore mount no ConfigMap, so each runs its files as one script.
test:
  - conf/settings.sh
  - conf/test_settings.sh
  - scripts/lib/connect.sh
  - scripts/hooks/service_test.sh
restore:
  - conf/restore_settings.sh
  - scripts/backup/store.sh
  - scripts/backup/restore.sh

# A release has these purposes and files only if this member of "release" is true. It has all others.
onlyIf:
  proxy: hasHaproxy
  secrets: hasSecrets
  live-settings: hasLiveSettings
  join: joins
  standby: hasStandby
  backup: hasBackups
  conf/secret_settings.sh: hasSecrets
  conf/live_list.sh: hasLiveSettings
  conf/standby_settings.sh: hasStandby
  conf/haproxy.cfg: hasHaproxy
  scripts/adopted/haproxy_init.sh: hasHaproxy

# Pods restart when a script that they mount changes, or a file of "main" that they read at their start.
members:
  mount: [secrets, live-settings, join, standby, guard, member]
  read: [redis.conf, sentinel.conf, settings.sh, secret_settings.sh, live_list.sh]
proxies:
  mount: [proxy, secrets]
  read: [haproxy.cfg, settings.sh]
