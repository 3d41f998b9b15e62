# start.awk in redisha's templates/scripts/decide has the comments.






function start(    action) {
    if (runs(me) || state[me] == "loading") return "running"
    if (by_hand) return "master"
    if (when_misled() != "") return when_misled()
    if (when_outvoted() != "") return when_outvoted()

    if (named == "") return "wait majority"
    if (replaced[named]) return "wait failover"
    if (state[named] == "master") return start_as_replica()

    if (unknown != "") return "wait " unknown

    if (joins[me] && running == joining && !copies) return count_of(joins) == members ? "join " named : "wait join"
    best = best_copy()
    action = running ? start_beside_others() : start_first()
    if (action != "master") return action

    if (count_of(claims) > claims[me] + 0) return "wait claim"
    return claims[me] ? "master" : "claim"
}



function start_as_replica(    member, may_displace) {

    if (diverged[named]) return "wait failover"

    if (displaced[me] && is_still_empty(named)) return "wait failover"

    if (diverged[me]) return "set-aside diverged"
    if (!would_erase()) return "replica " named "" (has_keys[named] || copy_has_keys[me] ? " keys" : "")

    may_displace = is_still_empty(named) && !had_keys(named) && !lasted("displace", patience)
    if (!may_displace) return "set-aside " reason_against(named)
    if (unknown != "") return "wait " unknown
    for (member in state) if (has_keys[member]) return "set-aside " reason_against(named)
    return "displace"
}


function reason_to_leave() { return would_erase() ? reason_against(named) : "diverged" }



function start_beside_others() {

    if (named != me && !failovers && down[named] >= majority && is_left_to_sentinels() && lasted("wait failover", patience)) return "failover"
    if (named != me || failovers || epoch[me] < newest) return "wait failover"

    if (other_masters) return "failover"

    if (best != me) return "failover"

    if (was_master[me] && has_sound_files(me) && doubted == running) return "master"

    if (!synced && has_sound_files(me)) return "master"

    return was_master[me] && lasted("failover", patience) ? "master" : "failover"
}


function is_left_to_sentinels(    member) {
    for (member in state) if (runs(member) && (state[member] == "master" || history[member] != "" || hidden[member])) return 0
    return 1
}



function start_first(    has_waited) {

    if (refusing != "") return "wait refusing " refusing
    if (rank[me] == "" && !joins[me]) return "wait offer"

    if (undeclared) {
        has_waited = lasted("wait offer", 2 * patience)
        return has_waited && copies >= majority && best == me && can_start(me) ? "master" : "wait offer"
    }

    if (saved[best] == DAMAGED && !can_start(best)) return "wait damaged " best
    if (!saved[best] && restores == "true") return "wait restore"
    if (best != me) return "wait newest " best
    if (copies == members) return "master"

    if (named == me && saved[me]) return "master"

    return lasted("wait missing", patience) ? "master" : "wait missing"
}


function has_sound_files(member) { return saved[member] > DAMAGED }
function can_start(member) { return has_sound_files(member) || marked[member] != "" }


function best_copy(    member, first, eligible) {
    for (member in rank) {
        if (rank[member] == "") continue
        if (first == "" || is_newer(member, first)) first = member
        if (!is_read_only(member) && (eligible == "" || is_newer(member, eligible))) eligible = member
    }
    return eligible != "" && is_as_good(eligible, first) ? eligible : first
}


function is_as_good(one, other,    member) {
    if (!has_sound_files(one) && saved[other]) return 0
    for (member in copy_epoch) if (lacks(line_of(one), member) && (member == other || !lacks(line_of(other), member))) return 0
    return 1
}



function is_newer(one, other) {
    if (is_displaced(one) != is_displaced(other)) return by("found empty", is_displaced(other))
    if (is_outrun(one) != is_outrun(other)) return is_outrun(other)
    if (copy_epoch[one] != copy_epoch[other]) return by("last failover heard", copy_epoch[one] > copy_epoch[other])
    if (was_master[one] != was_master[other]) return by("last master", was_master[one] + 0)
    if (saved[one] != saved[other]) return by("later files", saved[one] > saved[other])
    if (marked[one] != marked[other] && reach(one) != reach(other)) return by("further in the stream", reach(one) > reach(other))
    return by("equal", one == named || (other != named && one < other))
}


function reach(member,    copy) {
    if (marked[member] == "") return ""
    name_parts(marked[member] "", RANK " " POSITION, copy)
    return sprintf("%20.0f %20.0f %20.0f", copy["heard"], copy["whole"], copy["saved"])
}


function is_outrun(member,    other) {
    if (!has_sound_files(member)) return by("no sound files", 1)
    for (other in copy_epoch) if (other != member && has_sound_files(other) && outruns(other, member)) return 1
    return 0
}


function outruns(one, other,    first, second, ahead) {
    read_entry(line_of(one), first)
    read_entry(line_of(other), second)

    if (same_id(second["id"], first["id"])) ahead = first["whole"] - second["whole"] > (second["whole"] == "" ? 0 : NOISE)
    if (same_id(second["id"], first["parent"])) ahead = first["whole"] - second["whole"] > 0

    if (ahead && is_estimate(second) && lacks(line_of(other), one)) return 1
    if (lacks(line_of(one), other) && !is_later(one, other, first)) return 0
    return ahead ? by("further in the stream", 1) : lacks(line_of(other), one)
}



function is_later(one, other, copy,    lacks_epoch) {
    if (data_set_of(copy_history[one] "") != data_set_of(copy_history[other] "") || saved[one] - saved[other] <= CLOSE) return 0
    lacks_epoch = copy["epoch"] == "" && has_offset(copy)
    return branch_of(copy_history[one] "") != branch_of(copy_history[other] "") || lacks_epoch
}



function is_displaced(member) { return displaced[member] || (count_of(displaced) && !copy_has_keys[member]) }


function copied(    member) {
    for (member in joins) {
        if (joins[member] && runs(member) && (replid[member] != goal["replid"] || offset[member] < goal["offset"] + 0)) return "no"
    }
    return joining >= goal["replicas"] + 0 ? "yes" : "no"
}
