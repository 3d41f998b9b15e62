#!/bin/sh
# preStop of Sentinel: it stays until the master beside it has handed over.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

end=$(($(date +%s) + HAND_OVER_SECONDS))
until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do
    if has_no_guard && [ "$(redis_at localhost role | head -n 1)" != master ]; then exit 0; fi
    sleep 0.2
done
