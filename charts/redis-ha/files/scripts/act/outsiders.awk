# outsiders.awk in redisha's templates/scripts/act has the comments.






NR == FNR { is_member[$2] = 1; next }
{ sub(/\r$/, ""); setting[last] = $0; last = $0 }
/^(role|master_repl_offset|min_slaves_good_slaves):/ { split($0, part, ":"); info[part[1]] = part[2] }
/^slave[0-9]+:/ { count_replica() }
/^id=/ { read_fields($0, client); if (client["user"] ~ /@/) gated++; else command[client["id"]] = client["cmd"] }

END {
    needs = setting["min-replicas-to-write"]
    if (info["role"] == "" || needs == "" || usual == "") exit
    is_master = info["role"] == "master"

    lacks_members = is_master && in_sync + 0 < usual && usual < members + 0
    extra = lacks_members ? counted + 0 : 0
    if (goal == "") print "add", extra

    if (gated + 0 < connected + 0) exit
    good = info["min_slaves_good_slaves"]

    is_stalled = is_master && needs + 0 == usual + extra && good != "" && good - needs < 0

    is_deserted = is_stalled || (extra && needs + 0 == usual + 0)
    if (goal != "") {

        if (is_deserted && !behind) close_all("replconf")
        exit
    }
    if (is_deserted && has_standby) print "doubt", info["master_repl_offset"]

    is_urgent = is_paused || (members_sync && (lacks_members || (is_master && !in_sync)))
    if (is_urgent && outsiders_sync) close_all("psync")
}


function close_all(last_command,    id) { for (id in command) if (command[id] == last_command) print "close", id }

function count_replica(    text, f, is_standby, awaits_dump, lag, confirms) {
    text = substr($0, index($0, ":") + 1)
    gsub(/,/, " ", text)
    read_fields(text, f)
    is_standby = f["ip"] == STANDBY_IP
    awaits_dump = f["state"] != "online" && f["state"] != "send_bulk"
    lag = setting["min-replicas-max-lag"] + 0

    if (f["ip"] in is_member || (f["port"] != 0 && !is_standby)) {
        connected++
        members_sync += awaits_dump

        in_sync += is_online_within(text, higher(lag, HEALTHY_LAG))
    } else {
        confirms = f["offset"] + 0 > 0
        has_standby += is_standby && confirms

        behind += confirms && f["offset"] - goal < 0 && (is_standby || is_online_within(text, higher(lag, HEALTHY_LAG)))
        outsiders_sync += awaits_dump

        counted += lag && is_online_within(text, lag + 1)
    }
}
