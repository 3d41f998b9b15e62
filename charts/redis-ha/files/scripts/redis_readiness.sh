#!/bin/sh
# Ready is a master, or a replica in sync; the container split-brain-fix writes the file. A pod that the redis-ha chart made has no
# such guard, and calls this script until it is replaced.
[ -e /data/conf/ready ] || { [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf; }
