#!/bin/sh
# Called by Sentinel when the master changes.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

# The number of this failover raises the rank of the files (decide/position.awk), so they must be current. They are not if Redis does
# not run, has never reached a master, or may still be writing its copy. The guard then records the failover later.
has_current_files() {
    redis_at localhost info | awk -F '[:\r]' "$(cat /health/disk.awk)"'
        { reply[$1] = $2 }
        END {
            if (reply["master_link_down_since_seconds"] == -1 || disk_state(reply) ~ /^(rewriting|scheduled|failing)$/) exit 1
            exit reply["role"] != "master" && reply["slave_repl_offset"] + 0 < 10
        }'
}

if has_current_files; then remember; fi
