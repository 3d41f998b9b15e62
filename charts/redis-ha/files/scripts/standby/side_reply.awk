# side_reply.awk in redisha's templates/scripts/standby has the comments.

BEGIN {
    FS = ":"
    state = "silent"
    keys = "no"


    LIVE_STANDBY = "^slave[0-9]+:ip=port=99999,.*lag=[0-9][^0-9]"
}
index($0, ":keys=") && /^db[0-9]+:/ { keys = "yes" }
$0 ~ LIVE_STANDBY { standbys++ }

substr($0, length($0)) == "\r" { value[$1] = substr($0, length($1) + 2, length($0) - length($1) - 2); next }

{ setting[last] = $0; last = $0 }

match($0, / history=[-A-Za-z0-9 =.,:@]*$/) { title = substr($0, RSTART); next }
$0 ~ refusal || /^BUSY/ { state = "refusing" }


/^(Error|Could not connect)/ && !/:0: / { incomplete = 1 }

END {
    is_master = value["role"] == "master"
    is_syncing = value["master_sync_in_progress"] == 1

    is_stranger = pod != "" && index(title, " pod=") && !index(title " ", " pod=" pod " ")
    if (is_stranger) print line, "state=silent"
    else if (value["role"] == "" || incomplete) print line, "state=" state
    else print line title, "state=" (is_master ? "master" : "replica"), "keys=" keys, "loading=" value["loading"],
        "replid=" value["master_replid"], "replid2=" value["master_replid2"], "fork=" value["second_repl_offset"],
        "offset=" value[is_master ? "master_repl_offset" : "slave_repl_offset"], "backlog=" value["repl_backlog_first_byte_offset"],
        "follows=" value["master_host"] ":" value["master_port"], "link=" value["master_link_status"],
        "syncing=" value["master_sync_in_progress"],
        "quiet=" value[is_syncing ? "master_sync_last_io_seconds_ago" : "master_last_io_seconds_ago"],
        "down=" value["master_link_down_since_seconds"], "needs=" setting["min-replicas-to-write"], "lag=" setting["min-replicas-max-lag"],
        "good=" value["min_slaves_good_slaves"], "standbys=" standbys + 0, "run=" value["run_id"], "uptime=" value["uptime_in_seconds"]
}
