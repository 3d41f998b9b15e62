# Should a replica end its link? It reads INFO of the master, a dash, and a later INFO of the replica (check_link in dead_link.sh),
# and prints 'dead' or 'keep'.
BEGIN { FS = ":" }
$0 == "-" { is_replica = 1 }
{ value = substr($0, length($1) + 2, length($0) - length($1) - 2) }
is_replica { replica[$1] = value; next }
{ master[$1] = value }
index($0, ",state=") && !index($0, ",state=online") { syncs++ }
END { print is_dead() ? "dead" : "keep" }

function is_dead(    missing) {
    if (replica["master_host"] != host || replica["master_link_status"] != "up") return 0

    if (replica["master_last_io_seconds_ago"] + 0 < LATE || replica["master_repl_offset"] - offset != 0) return 0

    if (master["master_replid"] != replica["master_replid"]) return master["master_replid2"] == replica["master_replid"]
    missing = master["master_repl_offset"] - offset

    if (missing <= 0) return 0

    if (2 * missing <= master["repl_backlog_size"] + 0) return 1

    return master["min_slaves_good_slaves"] == "0" && !syncs
}
