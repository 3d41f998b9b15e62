#!/bin/sh
# Called by Sentinel when the master changes, with its new address as the sixth argument.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

# The number of this failover makes the data count as new. It is not new if Redis does not run, has never reached a master, or has not
# written its copy to the disk yet. The guard records the failover later.
if on_disk; then
    case $(redis_at localhost info replication) in
        *master_link_down_since_seconds:-1*) ;;
        *role:master* | *slave_repl_offset:[0-9][0-9]*) remember "$6" ;;
    esac
fi
