# What the data volume holds: how new it is, and whether Redis can read it.
# shellcheck shell=sh

# last_saved: the time of the last write to the data; nothing if there is no data.
last_saved() {
    data_files | while IFS= read -r path; do stat -c %Y "$path"; done | sort -n | tail -n 1
}

# describe_copy SAVED: how new the data is, as 'EPOCH:MASTER:SAVED'. EPOCH counts failovers, MASTER is 1 if this member was the
# master then, SAVED is the time of the last write to the data, or of the last check that found this member in sync when it
# wrote later than that: what a member writes that has lost its master is not new. No data is 0:0:0, damaged data 0:0:1.
describe_copy() {
    # Data that somebody else put here counts as it is. What Redis copies to a new disk counts once in-sync says so.
    [ -e /data/in-sync ] || touch -d "@${1:-0}" /data/in-sync
    synced=$(stat -c %Y /data/in-sync)
    if [ "$synced" -eq 0 ] || [ -z "$1" ]; then
        echo 0:0:0
        return
    fi
    epoch=0
    master=
    [ ! -s /data/last-master ] || read -r epoch master </data/last-master
    if [ "$master" = "$OWN" ]; then master=1; else master=0; fi
    echo "$epoch:$master:$(($1 < synced + INTERVAL ? $1 : synced + INTERVAL))"
}

# record_in_sync MASTER: fails while the copy is not on the disk.
record_in_sync() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if on_disk; then
            : >/data/in-sync
            remember "$1"
            return
        fi
        sleep 0.1
    done
    return 1
}
