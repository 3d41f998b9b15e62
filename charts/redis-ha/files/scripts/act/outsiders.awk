# outsiders.awk in redisha's templates/scripts/act has the comments.






NR == FNR { is_member[$2] = 1; next }
{ sub(/\r$/, ""); setting[last] = $0; last = $0 }
/^role:/ { role = substr($0, length("role:") + 1) }
/^slave[0-9]+:/ { count_replica() }
/^id=/ { read_fields($0, client); if (client["user"] ~ /@/) gated++; else command[client["id"]] = client["cmd"] }

END {
    needs = setting["min-replicas-to-write"]
    if (role == "" || needs == "" || usual == "") exit

    lacks_members = role == "master" && in_sync + 0 < usual && usual < members + 0
    extra = lacks_members ? counted + 0 : 0
    print "add", extra

    if (!(lacks_members || is_paused) || gated + 0 < connected + 0) exit
    for (id in command) {

        if ((members_sync || is_paused) && outsiders_sync && command[id] == "psync") print "close", id
        if (has_standby && extra && needs + 0 == usual && command[id] == "replconf") print "doubt", id
    }
}

function count_replica(    text, f, is_standby, awaits_dump, lag) {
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
        has_standby += is_standby
        outsiders_sync += awaits_dump

        counted += lag && is_online_within(text, lag + 1)
    }
}
