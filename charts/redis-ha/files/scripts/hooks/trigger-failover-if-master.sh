#!/bin/sh
# preStop of Redis: it stays until the container split-brain-fix beside it has handed over. A Redis that is stuck would ignore SIGTERM.
# shellcheck source=/dev/null
set -eu
. "${0%/*}/own_copy.sh"
. "$SCRIPTS/redisha.sh"

if is_stuck; then LIMIT='' redis_at localhost shutdown nosave; fi
end=$(($(date +%s) + HAND_OVER_SECONDS))
until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
