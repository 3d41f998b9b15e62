#!/bin/sh
# redis-start.sh in redisha's templates/scripts/adopted has the comments.
if [ -e /readonly-config/redisha.sh ]; then exec sh /readonly-config/redis_start.sh redis-server "$@"; fi
trap 'exit 0' TERM
sh /health/adopted_restart.sh &
wait $! && exec redis-server "$@"
