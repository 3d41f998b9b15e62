#!/bin/sh
# preStop of Redis: it stays until the container split-brain-fix beside it has handed over.
# shellcheck source=/dev/null
set -eu
. /readonly-config/redisha.sh

if has_no_guard; then
    for part in observe.sh decide.sh act.sh hand_over.sh; do . "/readonly-config/$part"; done
    # shellcheck disable=SC2034
    address=$(address_of "$OWN")
    hand_over
    exit 0
fi
end=$(($(date +%s) + HAND_OVER_SECONDS))
until [ -e /data/conf/stopped ] || [ "$(date +%s)" -ge "$end" ]; do sleep 0.2; done
