#!/bin/sh
# preStop of Redis: it stays until the container split-brain-fix beside it has handed over.
set -eu
# shellcheck source=/dev/null
. /readonly-config/redisha.sh

end=$(($(date +%s) + HAND_OVER_SECONDS))
if has_no_guard; then
    [ "$REPLICAS" -gt 1 ] || exit 0
    [ "$(redis_at localhost role | head -n 1)" = master ] || exit 0
    redis_at localhost client pause "${HAND_OVER_SECONDS}000" write
    ask_failover "$(name_of "$(own_index)")" || exit 0
    until [ "$(redis_at localhost role | head -n 1)" != master ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
    redis_at localhost client kill type normal
    exit 0
fi
until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
