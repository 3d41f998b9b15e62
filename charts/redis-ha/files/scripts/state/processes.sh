# processes.sh in redisha's templates/scripts/state has the comments.

# shellcheck shell=sh disable=SC3043


JOBS=



choose_folder() {
    local link="$PROCESSES"
    if [ -d "$link" ]; then PROCESSES=$(readlink "$link") && return; fi
    if ! { PROCESSES=$(mktemp -d /dev/shm/redisha.XXXXXX) && echo >"$PROCESSES/trial"; } 2>/dev/null; then
        PROCESSES=$(mktemp -d "$link.XXXXXX")
    fi
    rm -f "$link"
    ln -s "$PROCESSES" "$link" || true
}


note_process() {
    if ! { echo $! >"$PROCESSES/$1.pid"; } 2>/dev/null; then
        echo "The guard cannot note its process '$1' in $PROCESSES, so it may react late. Make room there." >&2
    fi
}


forget_process() {
    true >"$PROCESSES/$1.pid" || true
} 2>/dev/null

forget_processes() {
    rm -rf "${PROCESSES:?}"/*
}



start_job() {
    (set +e; exec 9>&-; "$@") &
    JOBS="$JOBS $!:$1:${2-}"
    note_process "job-$1${2:+-$2}"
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
    local name
    for name in "$PROCESSES"/job-*.pid; do
        name=${name##*/}

        if [ "$name" != job-record_position.pid ]; then end_process "${name%.pid}"; fi
    done
}


make_pipes() {
    local folder
    folder=$(mktemp -d "$PROCESSES/pipes.XXXXXX") && (cd "$folder" && mkfifo "$@") && echo "$folder"
}
