#!/bin/sh
# trigger-failover-if-master.sh in redisha's templates/scripts/hooks has the comments.
# shellcheck source=/dev/null
set -eu
. "${0%/*}/own_copy.sh"
. "$SCRIPTS/redisha.sh"

if is_stuck; then LIMIT='' redis_at localhost shutdown nosave; fi
end=$(($(date +%s) + HAND_OVER_SECONDS))
until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
