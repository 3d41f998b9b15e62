# What lets a replica catch up without a full copy, and what it gets when it has caught up.
# shellcheck shell=sh disable=SC3043

# The sizes that this guard has given the running Redis.
BUFFERS=

# size_buffers [COMING_MAXMEMORY]: unless redis.conf has a size. On every member, since each may be the next master.
# shellcheck disable=SC2120
size_buffers() {
    local memory sizes most
    if [ "$REPLICAS" -eq 1 ] || [ ! -s /data/conf/memory-limit ]; then return 0; fi
    memory=$(redis_at localhost info memory | awk -F '[:\r]' '
        { value[$1] = $2 }
        END {
            if (!value["used_memory"]) exit
            print "used=" value["used_memory"], "backlog=" value["mem_replication_backlog"], "waiting=" value["mem_not_counted_for_evict"],
                "max=" value["maxmemory"]
        }')
    if [ -z "$memory" ]; then return 0; fi
    sizes=$(decide buffers "memory $memory${1:+ max=$1} limit=$(first_line /data/conf/memory-limit)")
    most=${sizes#* }
    if [ "${sizes% *}" != "${BUFFERS% *}" ]; then set_unless_configured repl-backlog-size '' "${sizes% *}mb" || return 0; fi
    if [ "$most" != "${BUFFERS#* }" ]; then
        set_unless_configured client-output-buffer-limit '.*(replica|slave)' "replica ${most}mb $((most / 4))mb 60" || return 0
    fi
    BUFFERS=$sizes
}

# set_unless_configured NAME PATTERN VALUE
set_unless_configured() {
    (cd /data && config_lines /readonly-config/redis.conf) | grep -qiE "^$1 $2" || [ "$(redis_at localhost config set "$1" "$3")" = OK ]
}

# note_memory_limit: in the container of Redis, which also sees a limit from a LimitRange. 0 stands for none.
note_memory_limit() {
    cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
        awk '{ limit = $1 } END { print limit ~ /^[0-9]+$/ ? limit : 0 }' >/data/conf/memory-limit
}

# skips_appended: Redis is to load its dump or nothing. The append-only files stay until it has written new ones, so a crash loses nothing.
skips_appended() {
    grep -qsxE 'dump|nothing' /data/conf/unsynced
}

# allow_promotion: a replica starts with priority 0, and may not append yet. Fails while it does not append although it should.
allow_promotion() {
    local reply priority
    if [ ! -e /data/conf/unsynced ]; then return 0; fi
    if skips_appended && { ! reply=$(redis_at localhost config set appendonly yes) || [ "$reply" != OK ]; }; then
        echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
        return 1
    fi
    priority=$(if is_read_only; then echo 0; else next_setting replica-priority "$(next_setting slave-priority 100)"; fi)
    if [ "$(redis_at localhost config set replica-priority "$priority")" = OK ]; then rm /data/conf/unsynced; fi
}
