#!/bin/sh
# Called by Sentinel when the master changes, with its new address as the sixth argument.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

# The number of this failover makes the data count as new. It is not new if Redis does not run, has copied nothing since its start
# (offset 0 or 1), or has not written its copy to the disk yet. The guard records the failover later.
if on_disk && redis_at localhost info replication | grep -qE '^(role:master|slave_repl_offset:[0-9][0-9])'; then
    remember "$6"
fi
