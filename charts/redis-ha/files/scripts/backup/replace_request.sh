#!/bin/sh
# replace_request.sh in redisha's templates/scripts/backup has the comments.
# shellcheck source=/dev/null disable=SC3043
set -eu
umask 077
. "${0%/*}/own_copy.sh"
. "$SCRIPTS/layers.sh"
. "$SCRIPTS/replace.sh"

fail() {
    echo "$1" >&2
    exit 1
}

require_idle() {
    if [ ! -e "$PROCESSES/job-record_position.pid" ]; then fail "its guard has not started yet; try again in a moment"; fi
    if grep -qsE '^[^ ]+ (requested|saving|loading)$' "$REQUEST"; then fail "another restore is running"; fi
}


reads() {
    local check tries=200
    PROBE=/data/conf/format.$$
    trap 'rm -rf "$PROBE"' EXIT
    mkdir "$PROBE"
    printf '%s\377\0\0\0\0\0\0\0\0' "$1" >"$PROBE/dump.rdb"
    check=$(running_setting rdb-version-check)
    : >"$PROBE/log"
    redis-server --dir "$PROBE" --port 0 --unixsocket socket --save '' ${check:+--rdb-version-check "$check"} >>"$PROBE/log" 2>&1 &
    while [ $tries -gt 0 ] && ! grep -qE 'DB loaded|RDB format|signature' "$PROBE/log"; do
        sleep 0.1
        tries=$((tries - 1))
    done
    kill -9 $! 2>/dev/null || true
    wait 2>/dev/null
    case $(cat "$PROBE/log") in
        *'DB loaded'*) echo yes ;;
        *'RDB format'* | *signature*) echo no ;;
        *) fail "a server that was to try the format says: $(tail -n 1 "$PROBE/log")" ;;
    esac
}


submit() {
    local new="/data/restore/$1.new"
    if [ "$3" = aof ]; then new=/data/restore/$1.aof.new; fi
    mkdir -p /data/restore
    rm -f /data/restore/*.new
    # shellcheck disable=SC2064
    trap "rm -f '$new'" EXIT

    trap 'exit 1' HUP PIPE TERM
    (
        head -c "$2" >"$new" || fail "the dump could not be written; the disk may be full"
        if [ "$(stat -c %s "$new")" != "$2" ]; then fail "the dump did not arrive whole"; fi
        sync "$new"
        require_idle
    )
    report_restore "$1" requested >/dev/null
    trap - EXIT
    wake_guard
}


settle() {
    await_record "$(named_here)" || fail "the data is not on its disk yet"
    if ! JOIN_HOST='' allow_elections && [ "$(info_field role)" != master ]; then fail "its Sentinel has not found the master yet"; fi
}


place_of() {
    case $1 in
        before-*) echo "/data/restore/$1" ;;
        *) if [ -d "$ASIDE/$1" ]; then echo "$ASIDE/$1"; else echo "/data/damaged/${1%-damaged}"; fi ;;
    esac
}


parts() {
    if appended_parts "$1" | grep .; then return 0; fi
    { find "$1" -name "$(next_setting dbfilename dump.rdb)"; find "$1" -type f ! -name data-set ! -name last-master ! -name facts; } | head -n 1
}


list() {
    local place name part bytes
    for place in /data/restore/before-*.rdb "$ASIDE"/*Z-* /data/damaged/*Z; do
        if [ ! -e "$place" ]; then continue; fi
        name=${place##*/}
        case $name in *Z) name=$name-damaged ;; esac
        bytes=$(parts "$place" | while IFS= read -r part; do stat -c %s "$part"; done | awk '{ sum += $1 } END { printf "%.0f", sum }')
        if [ -n "$(appended_parts "$place")" ]; then echo "$name;$bytes;aof"; elif [ "$bytes" != 0 ]; then echo "$name;$bytes"; fi
    done
}


print_copy() {
    local place part
    place=$(place_of "$1")
    case $1 in
        *-damaged)
            appended_parts "$place" | while IFS= read -r part; do
                redis-check-aof "$part" >/dev/null 2>&1 ||
                    fail "$part is damaged. Save it, then cut it at the damage with 'redis-check-aof --fix', and restore it again"
            done
            ;;
    esac
    parts "$place" | while IFS= read -r part; do cat "$part"; done
}


mark_restored() {
    local place
    place=$(place_of "$1")
    case $1 in
        *-newer | *-other-data-set)
            mv "$place" "${place%Z-*}Z-restored"
            place=${place%Z-*}Z-restored
            ;;
    esac
    echo "$place"
}

case $1 in
    free-kib) df -Pk /data | awk 'END { print $(NF - 2) }' ;;
    appends) if will_append; then echo yes; else echo no; fi ;;
    reads) require_idle; reads "$2" ;;
    submit) require_idle; submit "$2" "$3" "${4:-dump}" ;;
    progress) if [ -e "$REQUEST" ]; then cat "$REQUEST"; fi ;;
    settle) settle ;;
    list) list ;;
    cat) print_copy "$2" ;;
    restored) mark_restored "$2" ;;
    *) fail "there is no request '$1'" ;;
esac
