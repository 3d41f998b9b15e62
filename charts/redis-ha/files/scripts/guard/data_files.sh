# The files in which Redis keeps its data: which they are, whether Redis can read them, and how they are set aside.
# shellcheck shell=sh disable=SC3043

# A folder TIME-REASON for each copy, with the files as they were below /data.
ASIDE=/data/set-aside
# The folder that is being filled, and then the files that belong into it.
MOVING=$ASIDE/moving
# A copy is deleted when a newer one of its kind has been there for so many days.
ASIDE_DAYS=30

# config_lines FILE: its lines, and those of the files that it includes.
config_lines() {
    local name value included
    while read -r name value || [ -n "$name" ]; do
        case $name in
            [Ii][Nn][Cc][Ll][Uu][Dd][Ee])
                value=${value#[\"\']}
                for included in ${value%[\"\']}; do
                    if [ -r "$included" ]; then config_lines "$included"; fi
                done
                ;;
            *) printf '%s %s\n' "$name" "$value" ;;
        esac
    done <"$1"
}

# next_setting NAME DEFAULT: what Redis will start with. A Redis that runs is asked instead.
next_setting() {
    local conf=/data/conf/redis.conf
    if [ ! -e $conf ]; then conf=/readonly-config/redis.conf; fi
    (cd /data && config_lines $conf) | awk -v name="$1" -v value="$2" '
        tolower($1) == name { value = substr($0, length(name) + 2) }
        END { gsub(/^["\047]|["\047]?\r?$/, "", value); print value }'
}

will_append() {
    next_setting appendonly no | grep -qix yes
}

# path_of dump|aof-folder|aof: where Redis will look. Append-only files have a folder from Redis 7 on.
path_of() {
    local dir
    dir=$(next_setting dir /data)
    case $dir in /*) ;; *) dir=/data/$dir ;; esac
    case $1 in
        dump) echo "${dir%/}/$(next_setting dbfilename dump.rdb)" ;;
        aof-folder) echo "${dir%/}/$(next_setting appenddirname appendonlydir)" ;;
        aof) echo "${dir%/}/$(next_setting appendfilename appendonly.aof)" ;;
    esac
}

# is_data FILE: by its name or its first bytes, since it may have been written with other settings.
is_data() {
    case $1 in *.rdb | *.aof | *.manifest) return 0 ;; esac
    if head -c 9 "$1" | grep -qE '^(REDIS0|VALKEY0|\*[0-9]|#TS:)'; then return 0; fi
    [ "$1" = "$(path_of dump)" ] || [ "$1" = "$(path_of aof)" ]
}

# data_files: the path of each data file on the volume, one on a line.
data_files() {
    local file
    finish_set_aside >&2 || true
    find /data \( -path /data/conf -o -path /data/conf-logins -o -path '/data/damaged*' -o -path /data/restore -o -path $ASIDE \
        -o -path "/data/$(next_setting backupdirname backupdir)" -o -name .snapshot -o -name .zfs \) -prune \
        -o -type f ! -name 'temp-*' ! -name dump.rdb_ \
        ! -name 'last-master*' ! -name 'data-set*' ! -name in-sync -print 2>/dev/null | sort | while IFS= read -r file; do
        if is_data "$file"; then echo "$file"; fi
    done
}

# prepare_files: before each start, so that Redis loads the newest data whether it appends or not.
prepare_files() {
    local dump folder file appended
    finish_set_aside || return
    dump=$(path_of dump) folder=$(path_of aof-folder) file=$(path_of aof)
    # Redis does not remove what it was writing when it was killed.
    rm -f "${dump%/*}"/temp-[0-9]*.rdb "${dump%/*}"/temp-rewriteaof-*.aof "$folder"/temp-*
    appended=$(find "$folder" "$file" -type f 2>/dev/null) || true
    if will_append; then
        # Without an append-only file Redis would start empty, even beside a full dump.
        if [ -z "$appended" ] && [ -e "$dump" ]; then ln "$dump" "$file"; fi
    elif [ -n "$appended" ]; then
        # They would win over a newer dump as soon as Redis appends again. The master of a replica has what they hold.
        if grep -qs '^replicaof ' /data/conf/redis.conf ||
            { [ -e "$dump" ] && [ -z "$(find "$folder" "$file" -type f ! -name '*.manifest' -newer "$dump" 2>/dev/null)" ]; }; then
            move_aside stale "$appended"
        else
            move_aside newer "$appended"
        fi
    fi
}

# has_started_twice: /data/conf/starts has a line for each start since Redis was last healthy.
has_started_twice() {
    [ -n "$(sed -n 2p /data/conf/starts 2>/dev/null)" ]
}

# check_files: writes /data/conf/damaged if Redis' own tool rejects what Redis would load.
check_files() {
    local tool=redis-check-aof file status=0
    rm -f /data/conf/damaged
    file=$(path_of aof)
    if ! will_append; then
        tool=redis-check-rdb file=$(path_of dump)
    elif [ ! -e "$file" ]; then
        file=$(path_of aof-folder)/${file##*/}.manifest
    fi
    if [ -e "$file" ]; then $tool "$file" >/dev/null 2>&1 || status=$?; fi
    # Any other exit code says nothing about the file: the tool is missing, or was killed.
    if [ $status -eq 1 ]; then
        echo "$file" >/data/conf/damaged
        echo "The data in $file is damaged. It is set aside as soon as another member is the master. If none has a copy, save the" \
            "files, then put a backup in their place or cut an append-only file at the damage (redis-check-aof --fix), and" \
            "delete this pod."
    fi
}

DISABLED="^rename-command +[\"']?([a-z_]+)[\"']? +(\"\"|'')"

# holds_disabled_command: Redis does not start on append-only files with a command that it no longer has.
holds_disabled_command() {
    local name
    will_append || return 1
    for name in $(config_lines /data/conf/redis.conf | grep -iE "$DISABLED" | tr -d "\"'" | awk '{ print $2 }'); do
        if grep -qsiE "^$name.$" "$(path_of aof-folder)"/*.aof "$(path_of aof)"; then return 0; fi
    done
    return 1
}

# rewrite_appended ARGUMENT...: a Redis that has all commands, and no port, loads the files and writes them again as plain data.
rewrite_appended() {
    local socket=/data/conf/rewrite.socket state
    echo "The append-only files have a command that is disabled now, so they are rewritten first."
    config_lines /data/conf/redis.conf | grep -viE "$DISABLED" |
        grep -iE '^(dir|databases|loadmodule|rename-command|append(only|filename|dirname)|proto-max-bulk-len) ' |
        awk -v socket=$socket '{ print } END { print "port 0\nsave \"\"\nloglevel warning\nunixsocket", socket }' | redis-server - "$@" &
    until redis-cli -s $socket bgrewriteaof 2>/dev/null | grep -q '^Background'; do
        kill -0 $! 2>/dev/null || return 1
        sleep 0.2
    done
    while state=$(redis-cli -s $socket info persistence) && echo "$state" | grep -qE '^aof_rewrite_(in_progress|scheduled):1'; do sleep 0.2; done
    kill $!
    wait $!
}

# set_aside damaged|other-data-set|newer: leaves the volume without data. Redis must not run.
set_aside() {
    local files
    files=$(data_files)
    if [ -n "$files" ]; then move_aside "$1" "$files"; fi
}

# move_aside REASON FILES: the list is on the disk before the first file moves, so a power cut cannot leave half of a copy in use.
move_aside() {
    local copy
    finish_set_aside || return
    while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
    if ! begin_move "$copy" "$2"; then
        rm -rf "$copy" $MOVING.new
        return 1
    fi
    sync $ASIDE /data && finish_set_aside
}

# begin_move FOLDER FILES: fails on a full disk.
begin_move() {
    local mark
    mkdir -p "$1" || return
    for mark in /data/data-set /data/last-master; do
        if [ -e $mark ]; then cp -p $mark "$1" || return; fi
    done
    printf '%s\n' "$1" "$2" >$MOVING.new && sync $MOVING.new && mv $MOVING.new $MOVING
}

finish_set_aside() {
    local copy file target
    if [ ! -e $MOVING ]; then return 0; fi
    {
        read -r copy
        while IFS= read -r file; do
            target=$copy${file#/data}
            if [ -e "$file" ]; then
                mkdir -p "${target%/*}" && mv "$file" "$target" && sync "$target" "${target%/*}" "${file%/*}" || return
            fi
        done
    } <$MOVING
    sync "$copy" && rm $MOVING && sync $ASIDE || return
    say_set_aside "$copy"
}

say_set_aside() {
    local copy="$1" why
    case $copy in
        *-damaged) why="The append-only file or dump was damaged" ;;
        *-stale) why="Redis no longer appends, and its dump or its master is newer than its append-only files" ;;
        *-newer) why="This member had newer data than it starts with" ;;
        *) why="This member had the data of another data set than the master" ;;
    esac
    echo "$why. The files are now in $copy; 'redisha restore --from-backup ${copy##*/}' brings them back."
}

# tend_set_aside: in each healthy round of the guard.
tend_set_aside() {
    local copy
    for copy in "$ASIDE"/*Z-newer "$ASIDE"/*Z-other-data-set; do
        if [ -d "$copy" ]; then
            # The exporter sees only Redis, which counts errors by their first word.
            redis_at localhost eval "return redis.error_reply('SETASIDE see redisha status')" 0 >/dev/null || true
            break
        fi
    done
    for copy in "$ASIDE"/*Z-* /data/restore/before-*.rdb; do
        if [ -e "$copy" ]; then
            delete_superseded || true
            break
        fi
    done
}

# kinds_of_copies: 'PATH KIND' of each copy that may expire, the newest of a kind last. Released versions promised to delete nothing.
kinds_of_copies() {
    local copy
    for copy in "$ASIDE"/*Z-*; do
        if [ -n "$(find "$copy" -type f ! -name data-set ! -name last-master 2>/dev/null)" ]; then
            echo "$copy ${copy##*Z-}:$(head -n 1 "$copy/data-set" 2>/dev/null | cut -d . -f 1)"
        fi
    done
    find /data/restore -name 'before-*.rdb' -newer /data/restore/expire-from 2>/dev/null | sort | sed 's/$/ restore/'
}

delete_superseded() {
    local copy kind aged=' '
    kinds_of_copies | sort -r | while read -r copy kind; do
        case $aged in
            *" $kind "*) rm -r "$copy" && echo "Deleted $copy: a newer copy of its kind has been there for $ASIDE_DAYS days." ;;
            *) if [ -n "$(find "$copy" -prune -mtime +$((ASIDE_DAYS - 1)))" ]; then aged="$aged$kind "; fi ;;
        esac
    done
}
