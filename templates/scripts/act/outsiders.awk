# What a master does about its outside replicas. It reads the addresses of the members, and then the replies of tend_outsiders.

# Redis counts outside replicas for min-replicas-to-write, which is 'usual' in the release. It prints:
#   add N      raise that setting by N, so that outside replicas do not stand in for members that are out of sync
#   close ID   disconnect an outside replica whose full sync holds up that of a member, or a dump for which writes are paused
#   doubt ID   disconnect an outside replica unless a majority names this master
# [1] marks a rule that serves invariant 1 of docs/internals/guard.md: one writer.
NR == FNR { is_member[$2] = 1; next }
{ sub(/\r$/, ""); setting[last] = $0; last = $0 }
/^role:/ { role = substr($0, length("role:") + 1) }
/^slave[0-9]+:/ { count_replica() }
/^id=/ { read_fields($0, client); if (client["user"] ~ /@/) gated++; else command[client["id"]] = client["cmd"] }

END {
    needs = setting["min-replicas-to-write"]
    if (role == "" || needs == "" || usual == "") exit
    # [1] Only members may allow writes. The exception is a release that asks for more replicas than its members can be.
    lacks_members = role == "master" && in_sync + 0 < usual && usual < members + 0
    extra = lacks_members ? counted + 0 : 0
    print "add", extra
    # An outside replica is left alone while writes go on. Only the gate tells the connection of a member from the others.
    if (!(lacks_members || is_paused) || gated + 0 < connected + 0) exit
    for (id in command) {
        # Redis has one process for all full syncs. A backup says SYNC, and ends soon.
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
    # A member that was added after this pod has an unknown address, but may tell its port.
    if (f["ip"] in is_member || (f["port"] != 0 && !is_standby)) {
        connected++
        members_sync += awaits_dump
        # The next look comes a second later, so a member stops counting a second before Redis stops counting it.
        in_sync += is_online_within(text, higher(lag, HEALTHY_LAG))
    } else {
        has_standby += is_standby
        outsiders_sync += awaits_dump
        # Redis counts a replica whose lag is at most min-replicas-max-lag, and none if that is 0.
        counted += lag && is_online_within(text, lag + 1)
    }
}
