#!/bin/sh
# sentinel_prestop.sh in redisha's templates/scripts/hooks has the comments.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

end=$(($(date +%s) + HAND_OVER_SECONDS))
until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do
    if has_no_guard && [ "$(redis_at localhost role | head -n 1)" != master ]; then exit 0; fi
    sleep 0.2
done
