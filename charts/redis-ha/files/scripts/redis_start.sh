#!/bin/sh
# Starts Redis when the container split-brain-fix beside it has decided its role and written redis.conf.
set -eu
# shellcheck source=/dev/null
. /readonly-config/settings.sh

conf=/data/conf/redis.conf
rm -f $conf /data/conf/ready
# The first process of a container gets no signal that it does not ask for, and the pod would take its whole grace period.
trap 'exit 0' TERM
until [ -e $conf ]; do sleep 0.2; done

# setting NAME DEFAULT
setting() {
    awk -v name="$1" -v value="$2" '$1 == name { value = $2 } END { gsub(/"/, "", value); print value }' $conf
}

# A Redis that appends, and has no append-only file yet, starts empty even beside a full dump. So the dump becomes that file.
dump=/data/$(setting dbfilename dump.rdb)
file=/data/$(setting appendfilename appendonly.aof)
if [ "$(setting appendonly no)" = yes ] && [ -e "$dump" ] && [ ! -e "$file" ] && [ ! -e "/data/$(setting appenddirname appendonlydir)" ]; then
    ln "$dump" "$file"
fi
# The entrypoint of the official image would load these. Redis refuses a module twice.
set --
if [ "$BUNDLED_MODULES" = true ]; then
    for module in /usr/local/lib/redis/modules/*.so; do
        if [ ! -e "$module" ]; then
            echo "redis.bundledModules is true, but this image has no modules in ${module%/*}." \
                "Use the official image of Redis 8 or newer, or set it to false." >&2
            exit 1
        fi
        grep -q "^loadmodule .*/${module##*/}" $conf || set -- "$@" --loadmodule "$module"
    done
fi
exec redis-server $conf "$@"
