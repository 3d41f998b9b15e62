# Should a replica end its link? It reads INFO of the master, a dash, and a later INFO of the replica (check_link in dead_link.sh),
# and prints 'dead', 'keep', or 'wait SECONDS' if only time can tell. It is then asked again, with has_waited=1.
BEGIN { FS = ":" }
$0 == "-" { is_replica = 1 }
{ value = substr($0, length($1) + 2, length($0) - length($1) - 2) }
is_replica { replica[$1] = value; next }
{ master[$1] = value }
index($0, ",state=") && !index($0, ",state=online") { syncs++ }
END { print verdict() }

# A link is dead if it has been silent for LATE seconds although the master has more to send. It is ended at once if a new link can
# continue the stream. If a new link might need a full sync, it is ended only when the master refuses writes for want of replicas.
function verdict(    missing, silence) {
    if (replica["master_host"] != host || replica["master_link_status"] != "up") return "keep"
    silence = replica["master_last_io_seconds_ago"] + 0
    # A part of a large value renews the time, and a slow command advances the offset.
    if (silence < LATE || replica["master_repl_offset"] - offset != 0) return "keep"
    # Another master continues the stream at this address. Any other server would replace the data, and that is never urgent.
    if (master["master_replid"] != replica["master_replid"]) return master["master_replid2"] == replica["master_replid"] ? "dead" : "keep"
    missing = master["master_repl_offset"] - offset
    # The master is idle or paused.
    if (missing <= 0) return "keep"
    # A new link continues the stream, even if as much again is written until then.
    if (2 * missing <= master["repl_backlog_size"] + 0) return "dead"
    # A new link may need a full sync, and after an outage the old one recovers. TCP doubles its wait with each try, so its next try
    # comes within as long again as the silence has lasted. The network works now, so a link that misses that try is lost.
    if (!has_waited) return "wait " silence
    # Redis would end it after repl-timeout. Only refused writes are a reason not to wait for that, unless they wait for a sync.
    return (master["min_slaves_good_slaves"] == "0" && !syncs) ? "dead" : "keep"
}
