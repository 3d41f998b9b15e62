#!/bin/sh
# Called by Sentinel when the master changes.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

# To earlier versions, the number of this failover makes the data count as new. It is not if Redis does not run, has never reached a
# master, or may still be writing its copy. The guard records the failover later.
case $(redis_at localhost info) in
    *master_link_down_since_seconds:-1* | *aof_rewrite_in_progress:1* | *aof_rewrite_scheduled:1*) ;;
    *role:master* | *slave_repl_offset:[0-9][0-9]*) remember ;;
esac
