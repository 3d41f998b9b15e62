# stop.awk in redisha's templates/scripts/decide has the comments.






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



function successor(    member, chosen) {

    if (state[me] != "master" || named != me || votes[me] < voters || vote[me] == "") return "none"
    if (failovers || down[me] || other_masters) return "none"
    for (member in state) {
        if (!is_own_replica(member) || !priority[member] || vote[member] == "") continue
        if (chosen == "" || goes_before(member, chosen)) chosen = member
    }
    return chosen == "" ? "none" : "promote " chosen "" (closed[me] && !gated[chosen] ? " open" : "")
}


function goes_before(one, other) {

    if (diverged[one] + 0 != diverged[other] + 0) return diverged[other] + 0
    if (lacks_room(one) != lacks_room(other)) return lacks_room(other)
    if (priority[one] != priority[other]) return priority[one] < priority[other]


    if (is_below(one) != is_below(other)) return is_below(one)

    if (is_writing(one) != is_writing(other)) return is_writing(other)

    return ordinal[one] < ordinal[other]
}

function is_own_replica(member) { return linked[member] && follows[member] == me }
function may_connect(member) { return state[member] ~ /^(replica|busy|loading)$/ }
function is_below(member) { return ordinal[member] < ordinal[me] }
function lacks_room(member) { return disk[member] == "failing" || disk[member] == "cramped" }
function is_writing(member) { return disk[member] == "rewriting" || disk[member] == "scheduled" }


function told() {
    if (named != "" && named != me) return "done " named

    return named == me && votes[me] == voters && !failovers ? "failover" : "wait"
}



function leave(    member, following, coming) {
    if (!linked[me]) return "go"
    for (member in state) {
        if (member == me) continue
        following += linked[member] && follows[member] == follows[me]
        coming += state[member] == "replica" || state[member] == "busy"
    }
    return following < goal["replicas"] + 0 && coming >= goal["replicas"] + 0 ? "stay" : "go"
}



function last_writes(    member, has_master) {
    has_master = linked[me] || other_masters
    if (state[me] != "replica" || joins[me] || !has_master) return "go"

    if (state[follows[me]] != "master") return "stay"

    for (member in state) if (member != me && linked[member] && (priority[member] || is_read_only(member))) return "go"

    return members > 2 ? "stay" : "go"
}



function stop(    action, member, equal, hopeful) {
    action = election()
    if (action != "resume" || state[me] == "replica" || state[me] == "absent") return action
    if (voters < majority) return "give-up fewer than " majority " Sentinels answer"
    if (state[me] != "master" || named != me) return "hold"

    for (member in state) {
        if (linked[member] && offset[member] < offset[me]) return "wait"
        equal += linked[member]
        hopeful += linked[member] ? priority[member] > 0 : member != me && may_connect(member)
    }

    if (equal && !hopeful) return "give-up no replica may take over"
    return equal ? "failover" : "wait"
}
