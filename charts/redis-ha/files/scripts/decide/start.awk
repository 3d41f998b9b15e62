# Question: in which role does Redis start?
function start(    action) {
    if (runs(me) || state[me] == "loading") return "running"
    if (by_hand) return "master"
    if (when_misled() != "") return when_misled()
    if (when_outvoted() != "") return when_outvoted()
    # [1] A minority may be cut off from a master.
    if (named == "") return "wait majority"
    if (replaced[named]) return "wait failover"
    if (state[named] == "master") return start_as_replica()
    # [1] That Redis may be a master.
    if (unknown != "") return "wait " unknown
    # [2] The old server is copied only if no member has data of its own.
    if (joins[me] && running == joining && !copies) return count_of(joins) == members ? "join " named : "wait join"
    best = best_copy()
    action = running ? start_beside_others() : start_first()
    if (action != "master") return action
    # [1] Of two members that claim and then look again, at least one sees the other.
    if (count_of(claims) > claims[me] + 0) return "wait claim"
    return claims[me] ? "master" : "claim"
}

function start_as_replica(    member) {
    # [2] It is about to hand over or to begin a branch. This member may have the only true data.
    if (diverged[named]) return "wait failover"
    # [5] Or there would always be one that runs and is promoted.
    if (displaced[me] && is_still_empty(named)) return "wait failover"
    # [2] Redis would continue the stream from these files.
    if (diverged[me]) return "set-aside diverged"
    if (!would_erase()) return "replica " named "" (has_keys[named] || copy_has_keys[me] ? " keys" : "")
    # [2] This copy takes the place of the master only if no key is lost by that, and no deleted one returns.
    if (!is_still_empty(named) || had_keys(named) || lasted("displace", patience)) return "set-aside " reason_against(named)
    if (unknown != "") return "wait " unknown
    for (member in state) if (has_keys[member]) return "set-aside " reason_against(named)
    return "displace"
}

# Question: the files of this member have diverged. As what are they set aside?
function reason_to_leave() { return would_erase() ? reason_against(named) : "diverged" }

# Those that run have in memory what this member may not have on its disk, so one of them becomes the master if it can.
function start_beside_others() {
    if (named != me || failovers || epoch[me] < newest) return "wait failover"
    # [1]
    if (other_masters) return "failover"
    # [2]
    if (best != me) return "failover"
    # [2] All of them have rejected a command that this member has.
    if (was_master[me] && saved[me] > DAMAGED && doubted == running) return "master"
    # [5] None of them has copied anything since its start.
    if (!synced && saved[me] > DAMAGED) return "master"
    # [5] The Sentinels promote none of them.
    return was_master[me] && lasted("failover", patience) ? "master" : "failover"
}

function start_first() {
    # [2] A member that is there is heard first.
    if (refusing != "") return "wait refusing " refusing
    if (rank[me] == "" && !joins[me]) return "wait offer"
    # [5] Its guard may never start. It then counts as a member that is missing.
    if (undeclared) return lasted("wait offer", 2 * patience) && copies >= majority && best == me && can_start(me) ? "master" : "wait offer"
    if (saved[best] == DAMAGED && !can_start(best)) return "wait damaged " best
    if (!saved[best] && restores == "true") return "wait restore"
    # [5] Version 1.2.0 orders some copies otherwise, so that member may be waiting for one of this version.
    if (protocol[best] == 2 && lasted("wait newest " best, 2 * patience) && saved[me] > DAMAGED && best_copy("without 1.2") == me) return "master"
    if (best != me) return "wait newest " best
    if (copies == members) return "master"
    # No failover has replaced this member, or the majority would know.
    if (named == me && saved[me]) return "master"
    # [5] A newer copy that comes later is set aside, or displaces this one if it is empty.
    return lasted("wait missing", patience) ? "master" : "wait missing"
}

function can_start(member) { return saved[member] > DAMAGED || marked[member] != "" }

# A member of ro_replicas gives way to one whose copy is as good.
function best_copy(without_1_2,    member, first, eligible) {
    for (member in rank) {
        if (rank[member] == "" || without_1_2 && protocol[member] == 2) continue
        if (first == "" || is_newer(member, first)) first = member
        if (!is_read_only(member) && (eligible == "" || is_newer(member, eligible))) eligible = member
    }
    if (eligible != "" && !earlier_guards) return saved[eligible] <= DAMAGED && saved[first] || lacks_more(eligible, first) ? first : eligible
    if (eligible == "" || copy_has_keys[first] && branch_of(copy_history[first] "") != branch_of(copy_history[eligible] "")) return first
    return copy_epoch[eligible] == copy_epoch[first] && in_sync_until[eligible] >= saved[first] ? eligible : first
}

function lacks_more(one, other,    member) {
    for (member in copy_epoch) if (lacks(line_of(one), member) && (member == other || !lacks(line_of(other), member))) return 1
    return 0
}

# Of equal copies, as in a new release, that of the named member is the best.
function is_newer(one, other) {
    if (is_displaced(one) != is_displaced(other)) return by("found empty", is_displaced(other))
    if (is_outrun(one) != is_outrun(other)) return is_outrun(other)
    if (copy_epoch[one] != copy_epoch[other]) return by("last failover heard", copy_epoch[one] > copy_epoch[other])
    if (was_master[one] != was_master[other]) return by("last master", was_master[one] + 0)
    if (saved[one] != saved[other]) return by("later files", saved[one] > saved[other])
    if (marked[one] != marked[other] && reach(one) != reach(other)) return by("further in the stream", reach(one) > reach(other))
    return by("equal", one == named || other != named && one < other)
}

# How new a copy with the mark is, as a text that sorts. It is empty for damaged files.
function reach(member,    copy) {
    if (marked[member] == "") return ""
    name_parts(marked[member] "", RANK " " POSITION, copy)
    return sprintf("%20.0f %20.0f %20.0f", copy["heard"], copy["whole"], copy["saved"])
}

function is_outrun(member,    other) {
    # [5] Guards of earlier versions go by the rank alone, and two that disagree would wait for each other.
    if (earlier_guards) return 0
    if (saved[member] <= DAMAGED) return by("no sound files", 1)
    for (other in copy_epoch) if (other != member && saved[other] > DAMAGED && outruns(other, member)) return 1
    return 0
}

# [2] One copy has all that the other has, and more; or each has writes of its own, and those of the first are later.
function outruns(one, other,    first, second, ahead) {
    read_entry(line_of(one), first)
    read_entry(line_of(other), second)
    if (same_id(second["id"], first["id"])) ahead = first["whole"] - second["whole"] > (second["whole"] == "" ? 0 : NOISE)
    if (same_id(second["id"], first["parent"])) ahead = first["whole"] - second["whole"] > 0
    # What is certainly there goes before what may be.
    if (ahead && is_estimate(second) && lacks(line_of(other), one)) return 1
    if (lacks(line_of(one), other) && !is_later(one, other, first)) return 0
    return ahead ? by("further in the stream", 1) : lacks(line_of(other), one)
}

# Branches count their failovers apart, and a full copy without a record has none. Only the time tells which was in service last.
function is_later(one, other, copy) {
    if (data_set_of(copy_history[one] "") != data_set_of(copy_history[other] "") || saved[one] - saved[other] <= CLOSE) return 0
    return branch_of(copy_history[one] "") != branch_of(copy_history[other] "") || copy["epoch"] == "" && has_offset(copy)
}

# [2] Its Redis was found empty, whatever its files say, or it has copied one that was.
function is_displaced(member) { return displaced[member] || count_of(displaced) && !copy_has_keys[member] }

# Question: have the members that join come as far as the old server?
function copied(    member) {
    for (member in joins) if (joins[member] && runs(member) && (replid[member] != goal["replid"] || offset[member] < goal["offset"] + 0)) return "no"
    return joining >= goal["replicas"] + 0 ? "yes" : "no"
}
