# volume.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC2153,SC3043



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


leave_diverged_copy() {
    local reason LAST_ASIDE=
    SEEN=$(printf '%s\n' "$SEEN" "offer member=$ADDRESS $COPY")
    reason=$(decide reason "$SEEN")
    leave_copy "$reason" || return
    if [ "$reason" = diverged ] && [ -n "$LAST_ASIDE" ]; then echo "$LAST_ASIDE" >"$REPLACED"; fi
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
