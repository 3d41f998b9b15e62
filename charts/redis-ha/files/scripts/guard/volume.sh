# What the data volume holds: how new it is, and to which data set it belongs. copies.awk explains ranks and histories.
# shellcheck shell=sh disable=SC3043

# Hard links to the data files as they were when this member was last in sync. The Sentinels can make a running member copy another
# master at any moment, and Redis then deletes its files.
HELD=$ASIDE/held
# The history of the master that Redis was started to copy, until the member is in sync.
NEXT=/data/data-set.next

# last_saved FILES: the time of the last write to those that Redis would load; nothing if there are none. Redis 8 replaces its manifest
# at each start and stop.
last_saved() {
    local file unused=.manifest
    if loads_appended "$1"; then unused=/$(next_setting dbfilename dump.rdb); fi
    echo "$1" | while IFS= read -r file; do
        case $file in '' | *.manifest | *"$unused") ;; *) stat -c %Y "$file" ;; esac
    done 2>/dev/null | sort -n | tail -n 1
}

loads_appended() {
    will_append && echo "$1" | grep -q '[.]aof$'
}

# describe_copy FOLDER FILES: 'rank= until= synced= files= history= keys=' of /data or HELD. No data has the rank 0:0:0.
describe_copy() {
    local saved synced until epoch=0 master='' was_master=0 keys=no files=dump
    saved=$(last_saved "$2")
    # Data that somebody else put here counts as it is. What Redis copies to a new disk counts once in-sync says so.
    if [ ! -e /data/in-sync ]; then touch -d "@${saved:-0}" /data/in-sync; fi
    synced=$(stat -c %Y /data/in-sync)
    if [ "$synced" -eq 0 ] || [ -z "$saved" ]; then
        echo 'rank=0:0:0 keys=no'
        return
    fi
    if [ -s "$1/last-master" ]; then read -r epoch master <"$1/last-master"; fi
    if [ "${master%%.*}" = "${OWN%%.*}" ]; then was_master=1; fi
    if holds_keys "$2"; then keys=yes; fi
    if loads_appended "$2"; then files=appended; fi
    # What a member writes long after it has lost its master is not new.
    until=$((synced + INTERVAL))
    echo "rank=$epoch:$was_master:$((saved < until ? saved : until)) until=$until synced=$synced files=$files" \
        "history=$(history_in "$1") keys=$keys"
}

# holds_keys FILES: fails only if they certainly hold none.
holds_keys() {
    local file
    echo "$1" | while IFS= read -r file; do
        if [ "${file##*.}" != manifest ] && [ -s "$file" ] && ! is_empty_dump "$file"; then echo "$file"; fi
    done | grep -q .
}

# is_empty_dump FILE: before Redis 7, commands may follow the dump in the same file. The first is always SELECT.
is_empty_dump() {
    local report
    if [ "$(stat -c %s "$1")" -gt 1000 ] || grep -q SELECT "$1"; then return 1; fi
    report=$(redis-check-rdb "$1" 2>&1) && echo "$report" | grep -q ' 0 keys read'
}

# history_in FOLDER: the volumes of a release that an earlier version wrote all get the same one.
history_in() {
    if [ -s "$1/data-set" ]; then
        first_line "$1/data-set"
    else
        echo "$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8).first"
    fi
}

# title_for HISTORY: the other guards read the history in this setting, which lasts as long as the data in the memory of Redis.
title_for() {
    echo "{title} {listen-addr} {server-mode} history=$1"
}

publish_history() {
    store_line /data/conf/history "$1"
    [ "$(redis_at localhost config set proc-title-template "$(title_for "$1")")" = OK ]
}

# record_in_sync MASTER: fails while the copy is not on the disk.
record_in_sync() {
    local _
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if on_disk; then
            : >/data/in-sync
            remember "$1" || true
            return
        fi
        sleep 0.1
    done
    return 1
}

held_files() {
    find "$HELD" -type f ! -name data-set ! -name last-master 2>/dev/null || true
}

# holds_present_files [with-manifest]: starts no process. A new manifest alone is no sign of new data.
holds_present_files() {
    local file found=false
    for file in "$HELD"/* "$HELD"/*/*; do
        case $file:${1-} in "$HELD/data-set":* | "$HELD/last-master":* | *.manifest:) continue ;; esac
        if [ ! -f "$file" ]; then continue; fi
        # shellcheck disable=SC3013
        if ! [ "$file" -ef "/data${file#"$HELD"}" ]; then return 1; fi
        found=true
    done
    $found
}

# hold_copy: of the files that Redis would load. Fails on a volume that has no hard links.
hold_copy() {
    local file unused=
    if ! holds_present_files with-manifest; then
        if will_append; then unused=$(path_of dump); fi
        rm -rf "$HELD.new"
        mkdir -p "$HELD.new"
        data_files | while IFS= read -r file; do
            if [ "$file" != "$unused" ]; then link_below "$HELD.new" "${file#/data}" "$file" || exit; fi
        done || return
        rm -rf "$HELD"
        mv "$HELD.new" "$HELD"
    fi
    if [ -e $NEXT ]; then rm $NEXT; fi
    store_line "$HELD/data-set" "$(history_in /data)"
    store_line "$HELD/last-master" "$(first_line /data/last-master | grep . || echo 0)"
}

# hold_new_files: Redis can copy a master and then lose it, or end, before a healthy round. If no start has compared the held copy with
# that master, both copies are kept. A dump is left alone, since Redis also replaces it without copying anything.
hold_new_files() {
    if holds_present_files || rewrites_a_copy || ! will_append || ! holds_keys "$(data_files)"; then return 0; fi
    if [ -e $NEXT ]; then mv $NEXT /data/data-set; else set_held_aside newer || return; fi
    hold_copy
}

# The links hold something else than an earlier state of the files only if there was a failover since.
may_hold_other_data() {
    ! holds_present_files && [ -n "$(held_files)" ] && [ "$(first_line "$HELD/last-master")" != "$(first_line /data/last-master)" ]
}

# sort_out_files: before this member offers its copy. An empty copy that nobody has judged must not count as the newest.
sort_out_files() {
    # Somebody has deleted the data, and the links must not bring it back.
    if [ -z "$(data_files)" ] && [ ! -e "$MOVING" ]; then rm -rf "$HELD"; fi
    if [ -e $NEXT ]; then
        hold_new_files
        rm -f $NEXT
    fi
    if may_hold_other_data && will_append && [ -n "$(data_files)" ] && ! holds_keys "$(data_files)"; then
        echo "This member had copied an empty master. It offers the data that it had before."
        put_held_back
    fi
}

# link_below FOLDER PATH FILE
link_below() {
    local target="$1$2"
    mkdir -p "${target%/*}" && ln "$3" "$target" 2>/dev/null
}

# leave_copy REASON: sets the data aside before Redis starts to copy a master.
leave_copy() {
    if may_hold_other_data; then set_held_aside "$1"; else rm -rf "$HELD"; fi
    # The files move first: a volume that counts as empty is overwritten.
    set_aside "$1" || return
    touch -d @0 /data/in-sync
    rm -f /data/data-set /data/conf/damaged
}

set_held_aside() {
    local copy
    if [ -z "$(held_files)" ]; then return 0; fi
    while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
    mv "$HELD" "$copy" && touch "$copy" && sync "$ASIDE" && say_set_aside "$copy"
}

# put_held_back: in the place of the empty data that Redis has copied. Redis must not run. The volume is never without data files.
put_held_back() {
    local file target
    held_files | while IFS= read -r file; do
        target=/data${file#"$HELD"}
        rm -f "${target%/*}/temp-held"
        if link_below "${target%/*}" /temp-held "$file"; then mv -f "${target%/*}/temp-held" "$target" || true; fi
        rm -f "${target%/*}/temp-held"
    done
    data_files | while IFS= read -r file; do
        if [ ! -e "$HELD${file#/data}" ]; then rm -f "$file"; fi
    done
    store_line /data/data-set "$(history_in "$HELD")"
    store_line /data/last-master "$(first_line "$HELD/last-master")"
}

# keep_copy MASTER OWN_SURVEY: a replica takes the history of its master, unless that would erase the copy that it holds. Prints
# 'settled', 'held' while the master does not say its history, or 'wait'.
keep_copy() {
    local own master
    own=$(first_line /data/conf/history)
    own=${own:-$(history_in /data)}
    # Where CONFIG is disabled, no member can say its history.
    case $2 in *" history=$own"*) ;; *) if ! publish_history "$own"; then echo settled; return; fi ;; esac
    if [ "$1" = "$ADDRESS" ]; then echo settled; return; fi
    master=$(survey_redis "$(member_at "$1" | grep . || echo "$1")" "$1")
    case $master in *" history=$own") echo settled; return ;; esac
    # shellcheck disable=SC2046
    set -- $(decide keep "$(survey_redis "$OWN" "$ADDRESS")" "$master" "held $(describe_copy "$HELD" "$(held_files)")")
    if [ "$1" = put-back ] && stop_empty_redis; then
        echo "The Sentinels made this member copy an empty master. It starts again with the data that it had before." >&2
        put_held_back
        set -- wait
    fi
    case $1 in
        adopt) if publish_history "$2"; then echo settled; else echo wait; fi ;;
        put-back | set-aside) if set_held_aside "$3" >&2 && publish_history "$2"; then echo settled; else echo wait; fi ;;
        hold) publish_history "$(history_in /data)" || true; echo held ;;
        *) echo wait ;;
    esac
}

stop_empty_redis() {
    redis_at localhost shutdown nosave >/dev/null || true
    sleep 1
    [ "$(redis_state)" = absent ]
}
