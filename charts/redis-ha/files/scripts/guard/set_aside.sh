# How a copy of the data is set aside, reported and deleted.
# shellcheck shell=sh disable=SC2034,SC3043


ASIDE=/data/set-aside

MOVING=$ASIDE/moving

LAST_ASIDE=


set_aside() {
    local files
    files=$(data_files)
    if [ -n "$files" ]; then move_aside "$1" "$files"; fi
}


move_aside() {
    local copy
    finish_set_aside || return
    while copy=$ASIDE/$(date -u +%Y%m%dT%H%M%SZ)-$1 && [ -e "$copy" ]; do sleep 1; done
    if ! begin_move "$copy" "$2"; then
        rm -rf "$copy" $MOVING.new
        return 1
    fi
    sync $ASIDE /data && finish_set_aside && LAST_ASIDE=$copy
}


begin_move() {
    local mark
    mkdir -p "$1" && echo "${FACTS-}" >"$1/facts" || return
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
        *-diverged) why="This member had rejected a command of its master" ;;
        *-stale) why="The dump or the master is further than the append-only files, to which Redis did not append" ;;
        *-older) why="This member has missed too many starts to be compared with the master" ;;
        *-newer) why="This member may have had writes that the release lacks" ;;
        *) why="This member had the data of another data set than the master" ;;
    esac
    echo "$why. The files are now in $copy; 'redisha status' says what you can do with them."
}


raise_alert() {
    redis_at localhost eval "return redis.error_reply('$1 see redisha status')" 0 >/dev/null || true
}


tend_set_aside() {
    local copy
    for copy in "$ASIDE"/*Z-newer "$ASIDE"/*Z-other-data-set; do
        if [ -d "$copy" ]; then
            raise_alert SETASIDE
            break
        fi
    done
    tidy_set_aside || true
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

tidy_set_aside() {
    local copies copy
    while copies=$(observe_set_aside) && [ -n "$copies" ]; do
        # shellcheck disable=SC2046
        set -- $(decide tidy "$(echo "$copies" | sort -r)")
        if [ "${1-}" != delete ]; then return 0; fi
        copy=$2
        shift 2
        rm -r "$copy" || return
        echo "Deleted $copy: $*."
    done
}
