# What a master does about its outside replicas. It reads the addresses of the members, and then the replies of judge_outsiders.

# Redis counts outside replicas for min-replicas-to-write, which is 'usual' in the release. It prints:
#   add N          raise that setting by N, so that outside replicas do not stand in for members that are out of sync
#   close ID       disconnect an outside replica
#   doubt OFFSET   this master lacks its members and has a standby. If no majority names it, ask again with that offset as 'goal'.
# [1] marks a rule that serves invariant 1 of docs/internals/guard.md: one writer.
NR == FNR { is_member[$2] = 1; next }
{ sub(/\r$/, ""); setting[last] = $0; last = $0 }
/^(role|master_repl_offset|min_slaves_good_slaves):/ { split($0, part, ":"); info[part[1]] = part[2] }
/^slave[0-9]+:/ { count_replica() }
/^id=/ { read_fields($0, client); if (client["user"] ~ /@/) gated++; else command[client["id"]] = client["cmd"] }

END {
    needs = setting["min-replicas-to-write"]
    if (info["role"] == "" || needs == "" || usual == "") exit
    is_master = info["role"] == "master"
    # [1] Only members may allow writes. The exception is a release that asks for more replicas than its members can be.
    lacks_members = is_master && in_sync + 0 < usual && usual < members + 0
    extra = lacks_members ? counted + 0 : 0
    if (goal == "") print "add", extra
    # Only the gate tells the connection of a member from the others.
    if (gated + 0 < connected + 0) exit
    good = info["min_slaves_good_slaves"]
    # A master is stalled if it refuses writes for lack of replicas. A block does not count.
    is_stalled = is_master && needs + 0 == usual + extra && good != "" && good - needs < 0
    # [1] A raise that is still missing at the look with a goal has failed. Only a disconnection then stops the writes.
    is_deserted = is_stalled || (extra && needs + 0 == usual + 0)
    if (goal != "") {
        # The proxies of this master let nobody in again, so it waits until its replicas have the goal.
        if (is_deserted && !behind) close_all("replconf")
        exit
    }
    if (is_deserted && has_standby) print "doubt", info["master_repl_offset"]
    # Redis has one process for all full syncs. An outside replica gives it up only if writes wait, or if no other member has the data.
    is_urgent = is_paused || (members_sync && (lacks_members || (is_master && !in_sync)))
    if (is_urgent && outsiders_sync) close_all("psync")
}

# The last command of a replica is PSYNC during a full sync, and REPLCONF once it confirms offsets. A backup says SYNC, and ends soon.
function close_all(last_command,    id) { for (id in command) if (command[id] == last_command) print "close", id }

function count_replica(    text, f, is_standby, awaits_dump, lag, confirms) {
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
        confirms = f["offset"] + 0 > 0
        has_standby += is_standby && confirms
        # Another outside replica that has fallen silent may be gone, and must not hold up the promotion of the standby.
        behind += confirms && f["offset"] - goal < 0 && (is_standby || is_online_within(text, higher(lag, HEALTHY_LAG)))
        outsiders_sync += awaits_dump
        # Redis counts a replica whose lag is at most min-replicas-max-lag, and none if that is 0.
        counted += lag && is_online_within(text, lag + 1)
    }
}
