# record.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC3043


write_record() {
    echo "$1" 1<>/data/in-sync && sync /data/in-sync
}


begin_record() {
    local sizes
    sizes="base=$(echo "$FILES" | pick base files) marks=0:$(echo "$FILES" | pick size files)"
    write_record "wrote=none $sizes history=$1 loads=${2-} epoch=${3-} before=$(echo "$COPY" | tr ' ' /) checked=yes"
}


forget_record() {
    true >/data/in-sync && touch -d "@$1" /data/in-sync
}


note_behind() {
    local record time

    if [ ! -e /data/in-sync ]; then forget_record 0; fi
    record=$(first_line /data/in-sync)
    if [ "${record##* }" = "$1" ]; then return 0; fi
    time=$(stat -c %Y /data/in-sync) && write_record "${record% behind=*} $1" && touch -d "@$time" /data/in-sync
}


note_history() {
    store_line /data/conf/history "$1" && store_line /data/data-set "$1"
}
