# What the data volume holds, and the record of where it stands. record.awk explains records, and copies.awk histories.
# shellcheck shell=sh disable=SC2153,SC3043


observe_files() {
    local files saved epoch=0 master='' was_master=0 keys=no kind=dump unused=.manifest file record unchecked=
    files=$(data_files)
    if will_append && echo "$files" | grep -q '[.]aof$'; then kind="appended $(appended_size) deletions=$(final_deletions)" unused=$(path_of dump); fi

    files=$(echo "$files" | grep -v '[.]manifest$' | grep -vxF "$unused") || true
    saved=$(echo "$files" | while IFS= read -r file; do stat -c %Y "$file"; done 2>/dev/null | sort -n | tail -n 1)

    if [ ! -e /data/in-sync ] || [ -z "$saved" ]; then forget_record "${saved:-0}"; fi
    if [ -s /data/last-master ]; then read -r epoch master </data/last-master; fi
    master=${master%%.*}
    if [ "$master" = "${OWN%%.*}" ]; then was_master=1; fi
    if holds_keys "$files"; then keys=yes; fi
    record=$(first_line /data/in-sync)
    case $record in *' checked=yes'*) ;; *) unchecked=yes ;; esac
    echo "files kind=$kind saved=$saved synced=$(stat -c %Y /data/in-sync) epoch=$epoch leader=${master##*-} master=$was_master" \
        "keys=$keys history=$(first_line /data/data-set) starts=$(grep -cs . /data/conf/starts) gated=$(can_gate && echo yes)" \
        "unchecked=$unchecked $(dump_header)"
    echo "record $record"
}


appended_files() {
    if [ -e "$(path_of aof)" ]; then path_of aof; else appended_parts "$(path_of aof-folder)"; fi
}


appended_size() {
    local part
    [ -e "$(path_of aof)" ] || awk '/ type b/ { printf "base=%s ", $4; exit }' "$(path_of aof-folder)"/*.manifest || true
    appended_files | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "size=%.0f", sum }'
} 2>/dev/null


final_deletions() {
    tail -c 100000 "$(appended_files | tail -n 1)" | awk '
        /^\*[0-9]+\r$/ { name_row = NR + 2; if (!deletes) bytes = 0 }
        NR == name_row { deletes = $0 ~ /^(DEL|UNLINK|SELECT|MULTI|EXEC)\r$/ }
        { bytes += length($0) + 1 }
        END { print deletes ? bytes : 0 }'
} 2>/dev/null



dump_header() {
    { head -c 300 "$(path_of dump)" || head -c 300 "$(appended_files | head -n 1)"; } >/data/conf/format.head || return 0
    redis-check-rdb /data/conf/format.head | awk '/AUX FIELD (ctime|repl-id|repl-offset) / { gsub(/[^0-9a-f]/, "", $7); printf "%s=%s ", $5, $7 }'
} 2>/dev/null


holds_keys() {
    local file
    echo "$1" | while IFS= read -r file; do
        if [ "${file##*.}" != manifest ] && [ -s "$file" ] && ! is_empty_dump "$file"; then echo "$file"; fi
    done | grep -q .
}


is_empty_dump() {
    local report
    if [ "$(stat -c %s "$1")" -gt 1000 ] || grep -q SELECT "$1"; then return 1; fi
    report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
}


write_record() {
    echo "$1" 1<>/data/in-sync && sync /data/in-sync
}


begin_record() {
    local sizes
    sizes="base=$(echo "$FILES" | pick base files) marks=0:$(echo "$FILES" | pick size files)"
    write_record "wrote=none $sizes history=$1 loads=${2-} epoch=${3-} before=$(echo "$COPY" | tr ' ' /) checked=yes"
}


forget_record() {
    true >/data/in-sync && touch -d "@$1" /data/in-sync
}


record_position() {
    while sleep 0.3; do
        if [ ! -e /data/conf/redis.conf ]; then continue; fi
        if [ -z "$(redis_at localhost ping)" ]; then sleep 0.5; continue; fi
        LIMIT='' redis_at localhost -r 300 -i 1 info | record_replies
    done 2>/dev/null
}



record_end() {
    LIMIT=1 redis_at localhost info | record_replies
    if [ "$(LIMIT=1 redis_state)" = master ] && [ "$(LIMIT=1 named_here)" = "$ADDRESS" ]; then remember; fi
} 2>/dev/null


record_replies() {
    local record stream master count offset
    FOLDER=$(path_of aof-folder) awk -W interactive -v address="$(own_address)" -v members="$REPLICAS" \
        -v name="$(will_append && next_setting appendfilename appendonly.aof)" \
        -f "$SCRIPTS/record.awk" -f "$SCRIPTS/disk.awk" -f "$SCRIPTS/samples.awk" | while read -r record; do
        case $record in
            outsiders) tend_outsiders </dev/null || true ;;
            behind=*) note_behind "$record" ;;
            errors*) echo "$record" | { read -r _ stream master count && note_errors "$stream" "$master" "$count"; } ;;
            silent*) echo "$record" | { read -r _ master offset && check_link "$master" "$offset"; } & ;;
            replaced*) report_loss "${record#* }" & ;;
            *) write_record "$record checked=yes" ;;
        esac
    done
}


report_loss() {
    decide why 'last action=copy' "record $1" "$(survey)" | grep . | with_names
}


note_behind() {
    local record time

    if [ ! -e /data/in-sync ]; then forget_record 0; fi
    record=$(first_line /data/in-sync)
    if [ "${record##* }" = "$1" ]; then return 0; fi
    time=$(stat -c %Y /data/in-sync) && write_record "${record% behind=*} $1" && touch -d "@$time" /data/in-sync
}


await_record() {
    local stream _
    stream=$(redis_at localhost info | awk -F '[:\r]' '
        { value[$1] = substr($2, 1, 8) }
        END { print "id=" (value["repl_backlog_active"] == 1 ? value["master_replid"] : ".*") " .* run=" value["run_id"] " " }')
    for _ in 1 2 3 4 5 6 7 8; do
        if head -n 1 /data/in-sync | grep -q " $stream"; then
            store_line /data/data-set "$(first_line /data/conf/history)" || true
            remember || true
            return
        fi
        sleep 0.2
    done
    return 1
}



leave_stale_files() {
    if [ -e "$(path_of dump)" ] && grep -qs ' behind=' /data/in-sync && [ "$(decide further "$(observe_files)")" = dump ]; then
        move_aside stale "$(find "$(path_of aof-folder)" "$(path_of aof)" -type f 2>/dev/null)" && return
        if ! redis-check-rdb "$(path_of dump)" >/dev/null 2>&1; then
            echo "The dump has later writes, but redis-check-rdb does not accept it. Redis loads the older append-only files."
            return 1
        fi
        echo "The append-only files could not be set aside. They are deleted, since the dump is sound and further."
        rm -rf "$(path_of aof-folder)" "$(path_of aof)"
    fi
}


leave_copy() {

    tidy_set_aside || true

    FACTS=$(decide facts "$SEEN") set_aside "$1" || return
    rm -f /data/in-sync /data/data-set /data/conf/damaged /data/conf/starts
    forget_divergence
    tidy_set_aside || true

    read_own_copy
}


take_over_links() {
    local held="$ASIDE/held" next=/data/data-set.next copy
    if [ -e $next ] && find "$(path_of aof-folder)" -name '*.base.*' -newer $next 2>/dev/null | grep -q .; then mv $next /data/data-set; fi
    if [ -d "$held" ] && [ "$(first_line "$held/last-master")" != "$(first_line /data/last-master)" ] && [ -n "$(data_files)" ] &&
        ! holds_keys "$(data_files)" && holds_keys "$(find "$held" -type f ! -name data-set ! -name last-master)"; then
        copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-other-data-set
        mv "$held" "$copy" || return
        say_set_aside "$copy"
    fi
    rm -rf "$held" "$held.new" $next
}
