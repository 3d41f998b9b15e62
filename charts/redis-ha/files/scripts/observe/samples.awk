# samples.awk in redisha's templates/scripts/observe has the comments.




BEGIN { FS = "[:\r]"; folder = ENVIRON["FOLDER"]; errors = substr(find("/data/conf/compared", "", 2), length("errors=") + 1) + 0 }
/^(NOAUTH|NOPERM|ERR)/ { exit }
/^(run_id|uptime_in_seconds|loading|role|rdb_|repl_|aof_|master_|second_|unexpected_)/ { info[$1] = $2 }
/^master_host:/ { info[$1] = substr($0, length($1) + 2, length($0) - length($1) - 2) }
/^slave[0-9]/ { count_replica() }
/^# Keyspace/ {
    report_outsiders()
    if (!has_record) read_fields(find("/data/in-sync", "", 0), record)
    has_record = 1
    report_errors()
    report_silence()
    take_sample()
    if (has_left_its_stream() && !is_standby) print "replaced id=" record["id"] " marks=" record["marks"]
    line = info["loading"] == 1 || sample["history"] == "" ? "none" : next_record()
    delete info
    if (line == "none") next
    read_fields(line, record)
    if (record["whole"] == "yes") print line

    else if (sample["link"] == "up" && (sample["disk"] == "behind" || sample["base"] == ""))
        print "behind=" record["epoch"] ":" record["id"] ":" record["parent"] ":" record["fork"]
    fflush()
}


function count_replica() {
    if (index($0, ",port=0,") || index($0, STANDBY_IP)) outsiders++
    else if (is_online_within($0, HEALTHY_LAG) && !index($0, ",lag=-")) current++
}


function report_outsiders(    lacks_members) {
    lacks_members = info["role"] == "master" && current + 1 < members + 0
    if ((outsiders && lacks_members) || find("/data/conf/held-min-replicas-to-write", "", 1) != "") report("outsiders")
    outsiders = current = 0
}

function report(text) { print text; fflush() }



function report_errors() {
    if (info["role"] == "slave") followed = info["master_replid"] " " info["master_host"]
    if (followed != "" && info["unexpected_error_replies"] + 0 > errors) report("errors " followed " " info["unexpected_error_replies"])
    errors = info["unexpected_error_replies"] + 0
    if (info["role"] != "slave") followed = ""
}


function report_silence(    is_silent) {
    is_silent = info["master_last_io_seconds_ago"] + 0 >= LATE
    if (is_silent && silences % LATE == 0) report("silent " info["master_host"] " " info["master_repl_offset"])
    silences = is_silent ? silences + 1 : 0
}


function has_left_its_stream() {
    if (info["role"] != "slave" || sample["link"] != "up" || sample["run"] != record["run"] || sample["history"] == "") return 0
    return record["id"] != "" && record["id"] != sample["id"] && record["id"] != sample["parent"]
}

function take_sample(    master, temporary, volume, disk) {
    master = info["role"] == "master"
    read_fields("run=" short_id(info["run_id"] "") " uptime=" info["uptime_in_seconds"] " offset=" info["master_repl_offset"] \
        " id=" (info["repl_backlog_active"] == 1 ? short_id(info["master_replid"] "") : "") " parent=" short_id(info["master_replid2"] "") \
        " fork=" higher(info["second_repl_offset"] - 1, 0) " changes=" info["rdb_changes_since_last_save"] \
        " saves=" info["rdb_last_save_time"] " history=" find("/data/conf/history", "", 1) " epoch= base= size= disk=whole", sample)

    is_standby = find("/data/side", "", 1) == "side=standby"
    if (is_standby) sample["history"] = "standby"
    sample["slack"] = is_standby * NOISE
    sample["link"] = master ? "up" : info["master_last_io_seconds_ago"] > LATE ? "silent" : info["master_link_status"]
    if (sample["link"] == "up" && find("/data/conf/sentinel.conf", "^sentinel monitor ", 4) == (master ? address : info["master_host"])) {
        sample["epoch"] = find("/data/conf/sentinel.conf", "^sentinel config-epoch ", 4)
    }
    if (name == "" || info["loading"] == 1) return
    sample["base"] = find(folder "/" name ".manifest", " type b", 4)

    if (info["aof_base_size"] == "0" && measure == "") {
        measure = "stat -c %s \"$FOLDER\"/*.base.*"
        measure | getline uncounted
        close(measure)
    }
    sample["size"] = (info["aof_current_size"] + info["aof_buffer_length"] + (info["aof_base_size"] == "0" ? uncounted : 0)) ""
    temporary = folder "/temp-" name ".incr"
    volume["temporary"] = (getline line <temporary) < 0 ? "no" : "yes"
    close(temporary)
    disk = disk_state(info, volume)
    if (disk != "whole" && disk != "cramped") sample["disk"] = disk == "rewriting" ? disk : "behind"
}


function find(file, pattern, number,    text, words, found) {
    while (found == "" && (getline text <file) > 0) if (pattern == "" || text ~ pattern) found = text
    close(file)
    split(found, words, " ")
    return number ? words[number] "" : found
}
