#!/bin/sh
# What 'redisha restore' runs in the container of the guard. The guard does the rest (replace.sh), also if the command is killed.
# shellcheck source=/dev/null
set -eu
umask 077
. "${0%/*}/own_copy.sh"
for part in redisha.sh observe.sh data_files.sh volume.sh upkeep.sh replace.sh; do . "$SCRIPTS/$part"; done

fail() {
    echo "$1" >&2
    exit 1
}

require_idle() {
    [ -s /data/conf/guard-pid ] || fail "its guard is of an older version; finish the update of the release"
    ! grep -qsE '^[^ ]+ (requested|saving|loading)$' "$REQUEST" || fail "another restore is running"
}

case $1 in
    free-kib) df -Pk /data | awk 'END { print $(NF - 2) }' ;;
    # reads HEADER: tries an empty dump of this format.
    reads)
        require_idle
        probe=/data/conf/format.$$
        trap 'rm -f $probe' EXIT
        printf '%s\377\0\0\0\0\0\0\0\0' "$2" >$probe
        if redis-check-rdb $probe >/dev/null; then echo yes; elif [ $? -eq 1 ]; then echo no; else exit 1; fi
        ;;
    # submit NAME BYTES: the dump is on standard input.
    submit)
        require_idle
        kept=$2
        new=/data/restore/$kept.new
        mkdir -p /data/restore
        rm -f /data/restore/*.new
        trap 'rm -f "$new"' EXIT
        trap 'exit 1' HUP PIPE TERM
        head -c "$3" >"$new" || fail "the dump could not be written; the disk may be full"
        [ "$(stat -c %s "$new")" = "$3" ] || fail "the dump did not arrive whole"
        sync "$new"
        require_idle
        report_restore requested >/dev/null
        trap - EXIT
        wake_guard "$(cat /data/conf/guard-pid)"
        ;;
    progress) [ ! -e "$REQUEST" ] || cat "$REQUEST" ;;
    # The guard would do this at its next check.
    settle)
        # shellcheck disable=SC2034
        JOIN_HOST=
        record_in_sync "$(named_here)" || fail "the data is not on its disk yet"
        allow_elections || [ "$(info_field role)" = master ] || fail "its Sentinel has not found the master yet"
        ;;
    list)
        for kept in /data/restore/before-*.rdb; do
            [ ! -e "$kept" ] || echo "${kept##*/};$(stat -c %s "$kept")"
        done
        ;;
    cat) cat "/data/restore/$2" ;;
esac
