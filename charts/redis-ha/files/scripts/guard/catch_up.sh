# What lets a replica catch up without a full copy: a backlog that is large enough, and a start from the dump of a clean stop.
# shellcheck shell=sh disable=SC3043

# The size that this guard has given the backlog of the running Redis.
BACKLOG=

# size_backlog: unless redis.conf has a size. On every member, since each may be the next master.
size_backlog() {
    local memory size
    if (cd /data && config_lines /readonly-config/redis.conf) | grep -qi '^repl-backlog-size '; then return 0; fi
    if [ "$REPLICAS" -eq 1 ] || [ ! -s /data/conf/memory-limit ]; then return 0; fi
    memory=$(redis_at localhost info memory | awk -F '[:\r]' '
        { value[$1] = $2 }
        END { if (value["used_memory"]) print "used=" value["used_memory"], "backlog=" value["mem_replication_backlog"], "max=" value["maxmemory"] }')
    if [ -z "$memory" ]; then return 0; fi
    size=$(decide backlog "memory $memory limit=$(first_line /data/conf/memory-limit)")
    if [ "$size" != "$BACKLOG" ] && [ "$(redis_at localhost config set repl-backlog-size "$size")" = OK ]; then BACKLOG=$size; fi
}

# note_memory_limit: in the container of Redis, which also sees a limit from a LimitRange. 0 stands for none.
note_memory_limit() {
    cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null |
        awk '{ limit = $1 } END { print limit ~ /^[0-9]+$/ ? limit : 0 }' >/data/conf/memory-limit
}

# may_start_from_dump: only a dump tells Redis where it stood in the stream of its master, and Redis reads one only if it does not append.
# The append-only files stay as they are until Redis has written new ones, so a crash in between loses nothing.
may_start_from_dump() {
    local dump conf=/data/conf/redis.conf
    dump=$(path_of dump)
    # A guard that writes no history is of an earlier version, and would not switch appending on again.
    if [ ! -e /data/conf/history ] || ! will_append || [ -n "$JOIN_HOST" ] || ! grep -q '^replicaof ' $conf; then return 1; fi
    # The guard needs CONFIG to switch appending on again, and the user's own ACL rules may forbid that.
    if (cd /data && config_lines /readonly-config/redis.conf) | grep -qiE "^(user |aclfile |rename-command +[\"']?config)"; then return 1; fi
    # If the start before has failed, the dump may be the reason.
    if has_started_twice || [ ! -s "$dump" ]; then return 1; fi
    # Redis takes over a single append-only file only if it starts with it.
    if [ -e "$(path_of aof)" ]; then return 1; fi
    # The dump of a clean stop is the last thing that happened on the volume.
    [ -z "$(find "$(path_of aof-folder)" /data/in-sync -type f ! -name '*.manifest' -newer "$dump" 2>/dev/null)" ]
}

# resume_appending: fails while Redis does not append although it should.
resume_appending() {
    local reply
    if [ ! -e /data/conf/from-dump ]; then return 0; fi
    reply=$(redis_at localhost config set appendonly yes) || true
    if [ "$reply" != OK ]; then
        echo "This member is not ready, since Redis does not switch its append-only files on again: ${reply:-no answer}"
        return 1
    fi
    # A Sentinel may have had Redis write its configuration meanwhile, and the guard reads that file.
    if ! will_append; then redis_at localhost config rewrite >/dev/null || true; fi
    rm -f /data/conf/from-dump
}
