#!/bin/sh
# Alive is a Redis that answers, whatever it says, or one that waits for its role or for a rewrite. This shell becomes redis-cli, so
# that nothing is left behind: the first process of this container, Redis, does not clean up after others.
# shellcheck source=/dev/null
if [ ! -e /data/conf/redis.conf ] || [ -e /data/conf/rewrite.socket ]; then exit 0; fi
. /health/earlier_copy.sh
. /health/settings.sh
. /health/connect.sh
unset LIMIT
exec_redis localhost ping
