#!/bin/sh
# redis_start.sh in redisha's templates/scripts/hooks has the comments.

# shellcheck source=/dev/null disable=SC3043
set -eu
. "${0%/*}/own_copy.sh"

locale=${LC_ALL-}
. "$SCRIPTS/redisha.sh"
. "$SCRIPTS/redis_conf.sh"
. "$SCRIPTS/set_aside.sh"
. "$SCRIPTS/data_files.sh"

conf=/data/conf/redis.conf



backlog_size() {
    local size=0 room=32
    if [ "$1" -gt 0 ]; then
        size=$(($1 / 16)) room=$(($1 / 8))
    elif [ "$2" -gt 0 ]; then
        size=$(($2 / 16)) room=$(($2 / 2))
    fi
    if [ $size -lt 32 ]; then echo $((room < 32 ? room : 32)); else echo $((size < 1024 ? size : 1024)); fi
}



add_sizes() {
    local limit backlog
    limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
        awk '/^[0-9]+$/ && length($1) < 16 { megabytes = int($1 / 1048576) } END { print megabytes }')
    backlog=$(backlog_size "${limit:-0}" "${REQUESTED_MEBIBYTES:-0}") limit=${limit:-4096}
    if [ "$REPLICAS" -gt 1 ] && [ "$backlog" -gt 0 ] && [ "$(next_setting maxmemory 0)$(next_setting repl-backlog-size '')" = 0 ]; then
        echo "repl-backlog-size ${backlog}mb" >>$conf
    fi
    if [ "$limit" -gt 1024 ] && ! (cd /data && config_lines $conf) | grep -qiE '^client-output-buffer-limit .*(replica|slave)'; then
        echo "client-output-buffer-limit replica $((limit / 4))mb $((limit / 16))mb 60" >>$conf
    fi
}



trap 'exit 0' TERM
rm -f $conf /data/conf/started /data/conf/ready /data/conf/tries /data/conf/rewrite.socket

if (has_started_twice); then
    (check_files)
    rm -f $conf
fi
until [ -e $conf ]; do sleep 0.2; done
date >>/data/conf/starts

# shellcheck disable=SC2034
NEXT_CONF=$conf
(prepare_files)


case ${1:-} in -* | *.conf) set -- ;; esac
case $* in *redis_start.sh) set -- ;; esac
custom=true
if [ $# = 0 ]; then
    custom=false
    set -- redis-server $conf
fi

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

if $custom; then LC_ALL=$locale exec "$@"; fi

(add_sizes)
if (skips_appended && will_append); then
    if grep -qx nothing /data/conf/unsynced; then rm -f "$(path_of dump)"; fi
    set -- "$@" --appendonly no
elif (has_started_twice && holds_disabled_command); then
    (shift 2 && rewrite_appended "$@") || true
    rm -f /data/conf/rewrite.socket
fi
LC_ALL=$locale exec "$@"
