# dead_link.awk in redisha's templates/scripts/act has the comments.

BEGIN { FS = ":" }
$0 == "-" { is_replica = 1 }
{ value = substr($0, length($1) + 2, length($0) - length($1) - 2) }
is_replica { replica[$1] = value; next }
{ master[$1] = value }
index($0, ",state=") && !index($0, ",state=online") { syncs++ }
END { print verdict() }



function verdict(    missing, silence) {
    if (replica["master_host"] != host || replica["master_link_status"] != "up") return "keep"
    silence = replica["master_last_io_seconds_ago"] + 0

    if (silence < LATE || replica["master_repl_offset"] - offset != 0) return "keep"

    if (master["master_replid"] != replica["master_replid"]) return master["master_replid2"] == replica["master_replid"] ? "dead" : "keep"
    missing = master["master_repl_offset"] - offset

    if (missing <= 0) return "keep"

    if (2 * missing <= master["repl_backlog_size"] + 0) return "dead"


    if (!has_waited) return "wait " silence

    return (master["min_slaves_good_slaves"] == "0" && !syncs) ? "dead" : "keep"
}
