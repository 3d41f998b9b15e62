#!/bin/sh
# Starts Redis with these arguments in a pod of DandyDeveloper's chart 4.48.0 or later. A command of the user may call it in any pod.
if [ -e /readonly-config/redisha.sh ]; then exec sh /readonly-config/redis_start.sh redis-server "$@"; fi
trap 'exit 0' TERM
sh /health/adopted_restart.sh &
wait $! && exec redis-server "$@"
