#!/bin/sh
# sentinel_remember.sh in redisha's templates/scripts/hooks has the comments.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh



has_current_files() {
    redis_at localhost info | awk -F '[:\r]' "$(cat /health/disk.awk)"'
        { reply[$1] = $2 }
        END {
            if (reply["master_link_down_since_seconds"] == -1 || disk_state(reply) ~ /^(rewriting|scheduled|failing)$/) exit 1
            exit reply["role"] != "master" && reply["slave_repl_offset"] + 0 < 10
        }'
}

if has_current_files; then remember; fi
