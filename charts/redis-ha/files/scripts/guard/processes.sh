# The processes that run beside the loop of the guard, and the pipes to them. Other shells than the loop's must find these processes,
# so each has a file in PROCESSES with its id.
# shellcheck shell=sh disable=SC3043


JOBS=


note_process() {
    echo $! >"$PROCESSES/$1"
} 2>/dev/null


forget_process() {
    true >"$PROCESSES/$1" || true
} 2>/dev/null

forget_processes() {
    rm -rf "$PROCESSES" "$ROUND_DUE"
    mkdir "$PROCESSES" || true
}


start_job() {
    (set +e; exec 9>&-; "$@") &
    JOBS="$JOBS $!:$1:${2-}"
    note_process "job-$1${2:+-$2}" || true
}

watch_jobs() {
    local job call before="$JOBS"
    if ! kill -0 "$STOPPER" 2>/dev/null; then
        echo "The shell that would hand over has ended, so the container of the guard restarts" >&2
        exit 1
    fi
    JOBS=
    for job in $before; do
        call=${job#*:}
        if kill -0 "${job%%:*}" 2>/dev/null; then
            JOBS="$JOBS $job"
        else
            echo "The job ${call%%:*} of the guard has ended and is started again" >&2
            start_job "${call%%:*}" "${call#*:}"
        fi
    done
}

end_jobs() {
    local file
    for file in "$PROCESSES"/job-*; do

        if [ "${file##*/}" != job-record_position ]; then end_process "${file##*/}"; fi
    done
}


make_pipes() {
    local place folder
    for place in /data/conf/pipes /dev/shm/redisha; do
        folder=$(mktemp -d $place.XXXXXX) || continue
        if (cd "$folder" && mkfifo "$@"); then echo "$folder"; return; fi
        rm -r "$folder"
    done 2>/dev/null
    echo "The guard can make no pipe in /data/conf or /dev/shm" >&2
    return 1
}
