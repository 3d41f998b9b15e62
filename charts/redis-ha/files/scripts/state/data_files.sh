# data_files.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC3043


is_data() {
    case $1 in *.rdb | *.aof | *.manifest) return 0 ;; esac
    if head -c 9 "$1" | grep -qE '^(REDIS0|VALKEY0|\*[0-9]|#TS:)'; then return 0; fi
    [ "$1" = "$(path_of dump)" ] || [ "$1" = "$(path_of aof)" ]
}


data_files() {
    local file
    finish_set_aside >&2 || true
    find /data \( -path /data/conf -o -path /data/conf-logins -o -path '/data/damaged*' -o -path /data/restore -o -path "$ASIDE" \
        -o -path "/data/$(next_setting backupdirname backupdir)" -o -name .snapshot -o -name .zfs \) -prune \
        -o -type f ! -name 'temp-*' ! -name dump.rdb_ \
        ! -name 'last-master*' ! -name 'data-set*' ! -name in-sync -print 2>/dev/null | sort | while IFS= read -r file; do
        if is_data "$file"; then echo "$file"; fi
    done
}


set_aside() {
    local files
    files=$(data_files)
    if [ -n "$files" ]; then move_aside "$1" "$files"; fi
}


appended_parts() {
    local manifest
    manifest=$(find "$1" -name '*.manifest' ! -path "*/$(next_setting backupdirname backupdir)/*" | head -n 1)
    if [ -n "$manifest" ]; then
        awk -v folder="${manifest%/*}" '$1 == "file" && !/ type h/ { print folder "/" $2 }' "$manifest"
    else
        find "$1" -type f \( -name '*.aof' -o -name "$(next_setting appendfilename appendonly.aof)" \) | head -n 1
    fi
}


copy_through() {
    local file="$1" new="$2" part="${2%/*}/temp-0.rdb"
    shift 2
    if ! { "$@" "$file" >"$part" && touch -r "$file" "$part" && sync "$part" && mv "$part" "$new"; }; then
        rm -f "$part"
        echo "Could not copy $file, which needs room for $(wc -c <"$file") bytes. See 'A volume is full' in the runbook." >&2
        return 1
    fi
}


link_or_copy() {
    ln "$1" "$2" 2>/dev/null || copy_through "$1" "$2" cat
}



dump_to_appended() {
    local mark=40
    if [ "$(tail -c $mark "$1" | tr -cd 0-9a-f | wc -c)" -eq $mark ]; then
        copy_through "$1" "$2" head -c $(($(wc -c <"$1") - mark))
    else
        link_or_copy "$1" "$2"
    fi
}


skips_appended() {
    grep -qsxE 'dump|nothing' /data/conf/unsynced
}


prepare_files() {
    local dump folder file appended
    finish_set_aside || return
    dump=$(path_of dump) folder=$(path_of aof-folder) file=$(path_of aof)

    rm -f "${dump%/*}"/temp-[0-9]*.rdb "${dump%/*}"/temp-rewriteaof-*.aof "$folder"/temp-*
    appended=$(find "$folder" "$file" -type f 2>/dev/null) || true
    if will_append; then

        if [ -z "$appended" ] && [ -e "$dump" ]; then dump_to_appended "$dump" "$file"; fi
    elif [ -n "$appended" ]; then

        if grep -qs '^replicaof ' /data/conf/redis.conf ||
            { [ -e "$dump" ] && [ -z "$(find "$folder" "$file" -type f ! -name '*.manifest' -newer "$dump" 2>/dev/null)" ]; }; then
            move_aside stale "$appended"
        else
            move_aside newer "$appended"
        fi
    fi
}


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

    if [ $status -eq 1 ]; then
        echo "$file" >/data/conf/damaged
        echo "The data in $file is damaged. It is set aside as soon as another member is the master. If none has a copy, see" \
            "'The only copy is damaged' in the runbook."
    fi
}

DISABLED="^rename-command +[\"']?([a-z_]+)[\"']? +(\"\"|'')"


holds_disabled_command() {
    local name
    will_append || return 1
    for name in $(config_lines /data/conf/redis.conf | grep -iE "$DISABLED" | tr -d "\"'" | awk '{ print $2 }'); do
        if grep -qsixF "$(printf '%s\r' "$name")" "$(path_of aof-folder)"/*.aof "$(path_of aof)"; then return 0; fi
    done
    return 1
}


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
