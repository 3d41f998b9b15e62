# layers.sh in redisha's templates/scripts/guard has the comments.
# shellcheck shell=sh source=/dev/null

for part in redisha.sh lines.sh release_id.sh \
    redis_conf.sh set_aside.sh data_files.sh record.sh mark.sh gate.sh door.sh sentinel_conf.sh processes.sh pauses.sh rounds.sh \
    observe.sh questions.sh files.sh abilities.sh \
    decide.sh \
    act.sh offers.sh sentinels.sh proxies.sh write_block.sh member.sh own_state.sh volume.sh diverged.sh outsiders.sh dead_link.sh \
    peers.sh strangers.sh upkeep.sh connections.sh swap_roles.sh \
    start.sh hand_over.sh step_down.sh recording.sh healthy.sh repair.sh \
    stuck.sh loop.sh; do
    . "$SCRIPTS/$part"
done
