# repair.awk in redisha's templates/scripts/decide has the comments.



BEGIN {

    CONFIRMATIONS = 2
    MORE_CONFIRMATIONS = 6

    AHEAD_WAIT = 5

    UNLINKED_WAIT = 3
}



function check() {
    if (state[me] == "absent") return "start"
    if (diverged[me] && state[me] == "master") return "repair"
    if (state[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
    if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
    return "repair"
}




function repair(    may_go_ahead) {
    if (when_misled() != "") return when_misled()

    if (when_refused() != "") return when_refused()

    if (failovers) return "wait failover"
    if (when_outvoted() != "") return when_outvoted()
    if (named == "") return "wait majority"
    if (claims[named] && state[named] != "master") return "wait claim"
    if (!runs(me)) return "wait " state[me] " " me
    if (when_impersonated() != "") return when_impersonated()
    if (diverged[me] && state[me] == "master" && named == me) return when_doubted()
    if (is_left_behind() && has_nothing_more()) return "follow " named

    if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, AHEAD_WAIT)) return "wait sync " named
    if (state[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)

    if (is_unknown(named)) return "wait " state[named] " " named
    if (named == me && may_promote_itself(me)) return confirmed("promote")

    if (state[named] == "silent" && down[named] < majority) return "wait silent " named
    if (is_in_the_way()) return make_way()

    if (never_linked[me] && (gated[me] || !has_keys[me])) return confirmed("replace " named " by-another")


    if (is_only_master() && (has_all_of_the_others() || state[named] == "")) return confirmed("replace " named " or-announce")

    may_go_ahead = furthest == me && priority[me] && !other_masters && unknown == ""
    return confirmed("replace " named "" (may_go_ahead ? " or-promote" : ""))
}



function when_doubted(    member, coming) {

    if (last == "hand-over") return "accept"

    for (member in state) {
        if (state[member] != "replica" || !priority[member] || diverged[member]) continue

        if (history[member] == "") continue
        if (linked[member] && follows[member] == me) return "hand-over"
        if (member > coming) coming = member
    }
    return coming == "" || lasted("wait sync " coming, patience) ? "accept" : "wait sync " coming
}


function has_all_of_the_others(    member) {
    for (member in state) {
        if (!runs(member) || same_id(replid[member] "", replid[me] "")) continue
        if (!same_id(replid[member] "", replid2[me] "") || offset[member] >= forked_at[me]) return 0
    }
    return 1
}

function is_only_master() { return state[me] == "master" && !other_masters && unknown == "" }


function may_promote_itself(member) { return state[member] == "replica" && !never_linked[member] && (has_copied(member) || !synced) }



function is_in_the_way(    member, eligible_waits) {
    for (member in state) {
        if (state[member] == "master" || priority[member] || joins[member]) return 0
        eligible_waits += rank[member] != "" && !is_read_only(member)
    }
    if (never_linked[me] && gated[me]) return 1
    return is_read_only(me) ? eligible_waits : !has_keys[me]
}


function make_way(    limit) {
    limit = never_linked[me] && gated[me] ? UNLINKED_WAIT : 2 * patience
    return lasted("wait promotion", limit) ? "restart promotion" : "wait promotion"
}


function is_left_behind() {
    if (state[me] != "replica" || state[follows[me]] == "" || follows[me] == named) return 0
    return state[named] == "master" && other_masters == 1 && votes[named] == voters
}


function has_nothing_more(    is_chained) {
    is_chained = linked[me] && linked[follows[me]] && follows[follows[me]] == named
    return offset[named] >= offset[me] || is_chained
}


function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }


function confirmations(    is_named_first) {
    is_named_first = named != me && may_promote_itself(named) && !other_masters && state[me] == "replica"
    return is_named_first ? MORE_CONFIRMATIONS : CONFIRMATIONS
}
