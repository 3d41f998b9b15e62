# redis_reply.awk in redisha's templates/scripts/observe has the comments.
BEGIN { FS = ":"; state = "silent"; keys = "no" }
index($0, ":keys=") && /^db[0-9]+:/ { keys = "yes" }

substr($0, length($0)) == "\r" { value[$1] = substr($0, length($1) + 2, length($0) - length($1) - 2); next }
last == "replica-announce-ip" { other = other_identity($0) }
{ last = $0 }
/ history=/ { history = substr($0, index($0, " history=")) }
/ diverged=yes / { marked = "yes" }
/ gated=yes / { gate = " gated=yes" }
/^(open|default|redisha)@/ { gate = gate " closed=yes" }
/^NOPERM/ { gate = " hidden=yes" }
/Connection refused/ || (name == "" && /^Could not connect/) { state = "absent" }
/SSL|TLS|closed the conn|reset by peer|Broken pipe|I\/O error/ { state = "closing" }
$0 ~ refusal { refused = 1 }
/max number of clients/ { full = " full=yes" }
/^BUSY/ { state = "busy" }
/^(BUSY|Error|Could not connect)/ { incomplete = 1 }

END {
    line = "redis member=" address " state="

    link = value["master_link_down_since_seconds"] == "-1" && value["slave_priority"] == "0" ? "never" : value["master_link_status"]
    count = split("aof_enabled aof_rewrite_in_progress aof_rewrite_scheduled aof_last_bgrewrite_status aof_last_write_status", names, " ")
    for (i = 1; i <= count; i++) disk = disk " " names[i] "=" value[names[i]]
    if (marked) disk = disk " diverged=yes"
    data = disk " keys=" keys " replid=" value["master_replid"] " replid2=" value["master_replid2"] \
        " fork=" value["second_repl_offset"] " backlog=" value["repl_backlog_first_byte_offset"] gate history
    if (other != "") print line "foreign" other
    else if (value["role"] == "" || incomplete) print line (refused ? "refusing" full : state)
    else if (value["role"] == "master" && value["loading"] == "1") print line "loading"
    else if (value["role"] == "master") print line "master offset=" value["master_repl_offset"] data
    else print line "replica offset=" value["slave_repl_offset"], "follows=" value["master_host"], "link=" link,
        "priority=" value["slave_priority"] (joins && value["slave_priority"] == "0" ? " joins=yes" : "") data
}
