# To whom a master hands over when its pod stops, and when a member may go.

# observation.awk explains the globals, such as 'named'.
# The numbers are invariants of docs/internals/guard.md: [1] one writer, [2] no member's data is erased unseen, [5] the release heals.

# Question: this master is to hand over, and still takes writes. Have the successor, and the replicas that it will need, reached the goal?
# Every replica with a link must have reached it. Replicas without a link are waited for only if the others are too few.
function caught_up(    member, ready, coming) {
    if (state[me] != "master") return "yes"
    for (member in state) {
        if (is_own_replica(member)) {
            if (offset[member] < goal["offset"] + 0) return "no"
            ready++
        } else {
            coming += may_connect(member)
        }
    }
    return coming && ready <= goal["replicas"] + 0 ? "no" : "yes"
}

# Question: this master is to hand over. Which replica can take over without an election? It must have a link to this master, a
# priority above 0 and a Sentinel that answers. goes_before chooses among several. With 'none', the Sentinels have to choose.
function successor(    member, chosen) {
    # [1] All Sentinels that answer must name this master, its own among them, and nothing else may be changing the master.
    if (state[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
    if (failovers || down[me] || other_masters) return "none"
    for (member in state) {
        if (!is_own_replica(member) || !priority[member] || vote[member] == "") continue
        if (chosen == "" || goes_before(member, chosen)) chosen = member
    }
    return chosen == "" ? "none" : "promote " chosen "" (closed[me] && !gated[chosen] ? " open" : "")
}

# Is the first replica the better successor? The first line in which the two differ decides.
function goes_before(one, other) {
    # [2] The last choice is a replica that has rejected a command, and the last but one a replica that cannot write to its disk.
    if (diverged[one] + 0 != diverged[other] + 0) return diverged[other] + 0
    if (lacks_room(one) != lacks_room(other)) return lacks_room(other)
    if (priority[one] != priority[other]) return priority[one] < priority[other]
    # [2] A rollout has already replaced the members with higher numbers. Those with lower numbers might reject the commands of such
    # a newer master, so one of them takes over.
    if (is_below(one) != is_below(other)) return is_below(one)
    # A replica that rewrites its append-only files, or is about to, comes after one that does not.
    if (is_writing(one) != is_writing(other)) return is_writing(other)
    # The member with the lowest number is replaced last, and is not scaled away.
    return ordinal[one] < ordinal[other]
}

function is_own_replica(member) { return linked[member] && follows[member] == me }
function may_connect(member) { return state[member] ~ /^(replica|busy|loading)$/ }
function is_below(member) { return ordinal[member] < ordinal[me] }
function lacks_room(member) { return disk[member] == "failing" || disk[member] == "cramped" }
function is_writing(member) { return disk[member] == "rewriting" || disk[member] == "scheduled" }

# Question: this member has handed over and has told the Sentinels. Do they agree?
function told() {
    if (named != "" && named != me) return "done " named
    # [5] If no Sentinel has accepted the message, they are asked for a failover.
    return named == me && votes[me] == voters && !failovers ? "failover" : "wait"
}

# Question: this member has handed over. Does the successor still need it for min-replicas-to-write? It stays while too few other
# replicas follow the successor, but only if enough of them can come.
function leave(    member, following, coming) {
    if (!linked[me]) return "go"
    for (member in state) {
        if (member == me) continue
        following += linked[member] && follows[member] == follows[me]
        coming += state[member] == "replica" || state[member] == "busy"
    }
    return following < goal["replicas"] + 0 && coming >= goal["replicas"] + 0 ? "stay" : "go"
}

# Question: member 0 stops as a replica. Could it miss writes that no member which stays will have? When a release goes down to
# one member, all pods stop and only member 0 returns. So it keeps its link unless it sees its master and a replica that stays.
function last_writes(    member, has_master) {
    has_master = linked[me] || other_masters
    if (state[me] != "replica" || joins[me] || !has_master) return "go"
    # [2] The master may still take writes although it does not answer: Helm removes its Service at once, and the link outlives that.
    if (state[follows[me]] != "master") return "stay"
    # [2] A replica that stops has the priority 0. So a replica stays if it has a higher one, or is in ro_replicas and never had.
    for (member in state) if (member != me && linked[member] && (priority[member] || is_read_only(member))) return "go"
    # With only a master and this member, there is no other replica to look for.
    return members > 2 ? "stay" : "go"
}

# Question: this master hands over through the Sentinels, and its writes are paused. What comes next? It asks for the failover
# when all replicas with a link have all its writes. It gives up without a majority, or if no replica may be promoted.
function stop(    action, member, equal, hopeful) {
    action = election()
    if (action != "resume" || state[me] == "replica" || state[me] == "absent") return action
    if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
    if (state[me] != "master" || named != me) return "hold"
    # Sentinel may choose any replica, so each must have all writes.
    for (member in state) {
        if (linked[member] && offset[member] < offset[me]) return "wait"
        equal += linked[member]
        hopeful += linked[member] ? priority[member] > 0 : member != me && may_connect(member)
    }
    # [5] Waiting would not help, and member 0 may in turn be waiting for the end of this master.
    if (equal && !hopeful) return "give-up no replica may take over"
    return equal ? "failover" : "wait"
}
