# files.sh in redisha's templates/scripts/observe has the comments.
# shellcheck shell=sh disable=SC2153,SC3043


EMPTY_DUMP_BYTES=1000 HEADER_BYTES=300 TAIL_BYTES=100000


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
    tail -c $TAIL_BYTES "$(appended_files | tail -n 1)" | awk '
        /^\*[0-9]+\r$/ { name_row = NR + 2; if (!deletes) bytes = 0 }
        NR == name_row { deletes = $0 ~ /^(DEL|UNLINK|SELECT|MULTI|EXEC)\r$/ }
        { bytes += length($0) + 1 }
        END { print deletes ? bytes : 0 }'
} 2>/dev/null



dump_header() {
    { head -c $HEADER_BYTES "$(path_of dump)" || head -c $HEADER_BYTES "$(appended_files | head -n 1)"; } >/data/conf/format.head || return 0
    redis-check-rdb /data/conf/format.head |
        awk 'sub(/.*AUX FIELD /, "") && $1 ~ /^(ctime|repl-id|repl-offset)$/ { gsub(/[^0-9a-f]/, "", $3); printf "%s=%s ", $1, $3 }'
} 2>/dev/null


holds_keys() {
    local file
    echo "$1" | while IFS= read -r file; do
        if [ "${file##*.}" != manifest ] && [ -s "$file" ] && ! is_empty_dump "$file"; then echo "$file"; fi
    done | grep -q .
}


is_empty_dump() {
    local report
    if [ "$(stat -c %s "$1")" -gt $EMPTY_DUMP_BYTES ] || grep -q SELECT "$1"; then return 1; fi
    report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
}


observe_volume() {
    if skips_appended; then printf appends=later; elif will_append; then printf appends=yes; else printf appends=no; fi
    if ls "$(path_of aof-folder)"/temp-*.incr >/dev/null 2>&1; then echo ' temporary=yes'; fi
}


observe_set_aside() {
    local copy kind size
    for copy in "$ASIDE"/*Z-* /data/restore/before-*.rdb; do
        if [ ! -e "$copy" ]; then continue; fi
        case $copy in
            *' '*) continue ;;
            *.rdb) kind=$(find "$copy" -newer /data/restore/expire-from | sed 's/.*/restore/') ;;
            *) kind=${copy##*Z-}:$(first_line "$copy/data-set" | cut -d . -f 1) ;;
        esac
        size=$(find "$copy" -type f ! -name data-set ! -name last-master ! -name facts -exec stat -c %s {} \; |
            awk '{ sum += $1 } END { if (NR) printf "%.0f", sum / 1024 }')
        if [ -z "$kind" ] || [ -z "$size" ]; then continue; fi
        echo "aside path=$copy kind=$kind days=$((($(date +%s) - $(stat -c %Y "$copy")) / 86400)) size=$size" \
            "free=$(df -Pk /data | awk 'END { print $(NF - 2) }') bounded=$(if [ -e "$copy/facts" ]; then echo yes; fi)"
    done
} 2>/dev/null
