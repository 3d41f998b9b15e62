#!/bin/sh
# Ready is a master, or a replica in sync; the container split-brain-fix writes the file.
# shellcheck source=/dev/null
. /health/earlier_copy.sh
[ ! -e /data/conf/ready ] || exit 0

export SCRIPTS=/health
. /health/redisha.sh
unset LIMIT
has_no_guard && redis_at localhost role | grep -qx -e master -e connected
