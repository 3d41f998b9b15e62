# The files in which Redis keeps its data: which they are, whether Redis can read them, and how they are set aside.
# shellcheck shell=sh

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
