# What the data volume holds: how new it is, and whether Redis can read it.
# shellcheck shell=sh

# last_saved: the time of the last write to the data; nothing if there is no data.
last_saved() {
    find /data \( -path /data/conf -o -path /data/conf-logins -o -path /data/damaged -o -path /data/restore \) -prune -o -type f ! -name 'temp-*' \
        ! -name 'last-master*' ! -name in-sync ! -name no-restore ! -name dump.rdb_ -exec stat -c %Y {} + 2>/dev/null | sort -n | tail -n 1
}

# describe_copy SAVED: how new the data is, as 'EPOCH:MASTER:SAVED'. EPOCH counts failovers, MASTER is 1 if this member was the
# master then, SAVED is the time of the last write to the data, or of the last check that found this member in sync when it
# wrote later than that: what a member writes that has lost its master is not new. No data is 0:0:0, damaged data 0:0:1.
describe_copy() {
    # Data that somebody else put here counts as it is. What Redis copies to a new disk counts once in-sync says so.
    [ -e /data/in-sync ] || touch -d "@${1:-0}" /data/in-sync
    synced=$(stat -c %Y /data/in-sync)
    if [ "$synced" -eq 0 ] || [ -z "$1" ]; then
        echo 0:0:0
        return
    fi
    epoch=0
    master=
    [ ! -s /data/last-master ] || read -r epoch master </data/last-master
    if [ "$master" = "$OWN" ]; then master=1; else master=0; fi
    echo "$epoch:$master:$(($1 < synced + INTERVAL ? $1 : synced + INTERVAL))"
}

# record_in_sync MASTER: fails while the copy is not on the disk.
record_in_sync() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if on_disk; then
            : >/data/in-sync
            remember "$1"
            return
        fi
        sleep 0.1
    done
    return 1
}

# setting NAME DEFAULT: of redis.conf.
setting() {
    awk -v name="$1" -v value="$2" '$1 == name { value = $2 } END { gsub(/"/, "", value); print value }' /readonly-config/redis.conf
}

# name_files: sets 'dump', 'folder' (append-only files from Redis 7 on) and 'file' (the one before).
name_files() {
    dump=/data/$(setting dbfilename dump.rdb)
    folder=/data/$(setting appenddirname appendonlydir)
    file=/data/$(setting appendfilename appendonly.aof)
}

# adopt_dump: a Redis that appends, and has no append-only file yet, starts empty even beside a full dump. So the dump becomes
# that file.
adopt_dump() {
    name_files
    if [ "$(setting appendonly no)" = yes ] && [ -e "$dump" ] && [ ! -e "$file" ] && [ ! -e "$folder" ]; then
        ln "$dump" "$file"
    fi
}

# check_files: writes /data/conf/damaged if Redis' own tool rejects what Redis would load.
check_files() {
    name_files
    rm -f /data/conf/damaged
    if [ "$(setting appendonly no)" != yes ]; then
        set -- redis-check-rdb "$dump"
    elif [ -d "$folder" ]; then
        set -- redis-check-aof "$folder/${file##*/}.manifest"
    else
        set -- redis-check-aof "$file"
    fi
    # Any other exit code says nothing about the file: the tool is missing, or was killed.
    [ ! -e "$2" ] || "$@" >/dev/null 2>&1 || [ $? -ne 1 ] || {
        echo "$2" >/data/conf/damaged
        echo "The data in $2 is damaged. It is set aside as soon as another member is the master. If none has a copy, save the" \
            "files, then put a backup in their place or cut an append-only file at the damage (redis-check-aof --fix), and" \
            "delete this pod."
    }
}

# set_aside: keeps damaged files out of Redis' way. Nothing deletes them.
set_aside() {
    name_files
    aside=/data/damaged/$(date -u +%Y%m%dT%H%M%SZ)
    mkdir -p "$aside"
    touch -d @0 /data/in-sync
    for each in "$dump" "$file" "$folder"; do
        [ ! -e "$each" ] || mv "$each" "$aside"
    done
    rm /data/conf/damaged
    echo "The append-only file or dump was damaged and is now in $aside. Delete it when you no longer need it."
}
