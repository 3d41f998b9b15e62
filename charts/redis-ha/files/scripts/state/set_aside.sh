# set_aside.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC2034,SC3043


ASIDE=/data/set-aside

MOVING=$ASIDE/moving

LAST_ASIDE=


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
    { mkdir -p "$1" && echo "${FACTS-}" >"$1/facts"; } || return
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
                { mkdir -p "${target%/*}" && mv "$file" "$target" && sync "$target" "${target%/*}" "${file%/*}"; } || return
            fi
        done
    } <$MOVING
    { sync "$copy" && rm $MOVING && sync $ASIDE; } || return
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
