# The files that say where the data on the volume stands. decide/record.awk explains records, and decide/copies.awk histories.
# shellcheck shell=sh disable=SC3043

# write_record TEXT: in place, so that neither a full disk nor a kill leaves the file without a first line.
write_record() {
    echo "$1" 1<>/data/in-sync && sync /data/in-sync
}

# begin_record HISTORY [LOADS EPOCH]: before Redis starts with the files that COPY describes.
begin_record() {
    local sizes
    sizes="base=$(echo "$FILES" | pick base files) marks=0:$(echo "$FILES" | pick size files)"
    write_record "wrote=none $sizes history=$1 loads=${2-} epoch=${3-} before=$(echo "$COPY" | tr ' ' /) checked=yes"
}

# forget_record TIME
forget_record() {
    true >/data/in-sync && touch -d "@$1" /data/in-sync
}

# note_behind behind=STREAM: Redis goes on without its append-only files. The rest of the record, and its time, still describe those.
note_behind() {
    local record time
    # A member that has joined an old server has no record yet.
    if [ ! -e /data/in-sync ]; then forget_record 0; fi
    record=$(first_line /data/in-sync)
    if [ "${record##* }" = "$1" ]; then return 0; fi
    time=$(stat -c %Y /data/in-sync) && write_record "${record% behind=*} $1" && touch -d "@$time" /data/in-sync
}

# note_history HISTORY: of what Redis writes from now on.
note_history() {
    store_line /data/conf/history "$1" && store_line /data/data-set "$1"
}
