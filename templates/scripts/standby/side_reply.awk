# Turns the replies of one Redis into a line for side.awk. The questions are CONFIG GET for the title and the min-replicas settings,
# and INFO. The variable 'line' has the beginning of the line, 'pod' names the member that was asked, and 'refusal' matches an error.
BEGIN {
    FS = ":"
    state = "silent"
    keys = "no"
    # A master lists a standby with the address that standby_settings in copy.sh announces. A standby that has fallen silent stays in
    # that list until repl-timeout, so it counts only with a lag of one digit. A standby in a full sync has the lag 0.
    LIVE_STANDBY = "^slave[0-9]+:ip=port=99999,.*lag=[0-9][^0-9]"
}
index($0, ":keys=") && /^db[0-9]+:/ { keys = "yes" }
$0 ~ LIVE_STANDBY { standbys++ }
# A line of INFO is NAME:VALUE, and ends with a carriage return.
substr($0, length($0)) == "\r" { value[$1] = substr($0, length($1) + 2, length($0) - length($1) - 2); next }
# CONFIG GET prints the name of a setting on one line, and its value on the next.
{ setting[last] = $0; last = $0 }
# The title may come from any server, and its words reach a shell. So it counts only if all its characters are harmless.
match($0, / history=[-A-Za-z0-9 =.,:@]*$/) { title = substr($0, RSTART); next }
$0 ~ refusal || /^BUSY/ { state = "refusing" }
# After a lost connection redis-cli connects again, and may reach another server, so the replies do not count.
# The error about the port 0 is no such loss: exec_other in sides.sh starts redis-cli with that port on purpose.
/^(Error|Could not connect)/ && !/:0: / { incomplete = 1 }

END {
    is_master = value["role"] == "master"
    is_syncing = value["master_sync_in_progress"] == 1
    # An announce Service can lead to a member of another release, whose title names another pod.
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
