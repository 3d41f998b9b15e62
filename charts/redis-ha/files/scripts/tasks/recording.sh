# recording.sh in redisha's templates/scripts/tasks has the comments.
# shellcheck shell=sh disable=SC3043


record_position() {
    while sleep 0.3; do
        if [ ! -e /data/conf/redis.conf ]; then continue; fi
        if [ -z "$(redis_at localhost ping)" ]; then sleep 0.5; continue; fi
        LIMIT='' redis_at localhost -r 300 -i 1 info | record_replies
    done 2>/dev/null
}



record_end() {
    LIMIT=1 redis_at localhost info | record_replies
    if [ "$(LIMIT=1 redis_state)" = master ] && [ "$(LIMIT=1 named_here)" = "$ADDRESS" ]; then remember; fi
} 2>/dev/null


record_replies() {
    local record stream master count offset
    FOLDER=$(path_of aof-folder) awk -W interactive -v address="$(own_address)" -v members="$REPLICAS" \
        -v name="$(will_append && next_setting appendfilename appendonly.aof)" \
        -f "$SCRIPTS/record.awk" -f "$SCRIPTS/disk.awk" -f "$SCRIPTS/samples.awk" | while read -r record; do
        case $record in
            outsiders) tend_outsiders </dev/null || true ;;
            behind=*) note_behind "$record" ;;
            errors*) echo "$record" | { read -r _ stream master count && note_errors "$stream" "$master" "$count"; } ;;
            silent*) echo "$record" | { read -r _ master offset && check_link "$master" "$offset"; } & ;;
            replaced*) report_loss "${record#* }" & ;;
            *) write_record "$record checked=yes" ;;
        esac
    done
}


report_loss() {
    decide why 'last action=copy' "record $1" "$(survey)" | grep . | with_names
}


await_record() {
    local stream _
    stream=$(redis_at localhost info | awk -F '[:\r]' '
        { value[$1] = substr($2, 1, 8) }
        END { print "id=" (value["repl_backlog_active"] == 1 ? value["master_replid"] : ".*") " .* run=" value["run_id"] " " }')
    for _ in 1 2 3 4 5 6 7 8; do
        if head -n 1 /data/in-sync | grep -q " $stream"; then
            store_line /data/data-set "$(first_line /data/conf/history)" || true
            remember || true
            return
        fi
        sleep 0.2
    done
    return 1
}
