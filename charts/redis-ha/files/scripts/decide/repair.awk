# Question: is this Redis in its place, judged by its own Sentinel alone?
function check() {
    if (state[me] == "absent") return "start"
    if (diverged[me] && state[me] == "master") return "repair"
    if (state[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
    if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
    return "repair"
}

# Question: what does a Redis need that is not in its place?
function repair() {
    if (when_misled() != "") return when_misled()
    # A failover does not end before the replicas have reached the new master.
    if (when_refused() != "") return when_refused()
    # [1] The Sentinels go first.
    if (failovers) return "wait failover"
    if (when_outvoted() != "") return when_outvoted()
    if (named == "") return "wait majority"
    if (claims[named] && state[named] != "master") return "wait claim"
    if (!runs(me)) return "wait " state[me] " " me
    if (when_impersonated() != "") return when_impersonated()
    if (diverged[me] && state[me] == "master" && named == me) return when_doubted()
    if (is_left_behind() && has_nothing_more()) return "follow " named
    # The members answer at different moments, so a replica can seem to be ahead once.
    if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, 5)) return "wait sync " named
    if (state[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)
    # [1] That Redis may be a master.
    if (is_unknown(named)) return "wait " state[named] " " named
    if (named == me && may_promote_itself(me)) return confirmed("promote")
    # [1] It may be cut off from this member alone.
    if (state[named] == "silent" && down[named] < majority) return "wait silent " named
    if (is_in_the_way()) return make_way()
    # [2] What it has in memory may be older than its disk.
    if (never_linked[me] && (gated[me] || !has_keys[me])) return confirmed("replace " named " by-another")
    # [5] Sentinel remembers the priority 0 that a master had as a replica, and knows no member after a reset or beside a stranger.
    if (is_only_master() && (has_all_of_the_others() || state[named] == "")) return confirmed("replace " named " or-announce")
    # [5] Sentinel promotes no replica that was without a master for too long. The one with most data then has to go ahead.
    return confirmed("replace " named "" (furthest == me && priority[me] && !other_masters && unknown == "" ? " or-promote" : ""))
}

# This master had rejected a command as a replica. It takes writes all the same.
function when_doubted(    member, coming) {
    # [5] A hand-over pauses the writes, so it is tried once.
    if (last == "hand-over") return "accept"
    # [2] Sentinel learns of a priority only every 10 s, so it may have passed over a better replica.
    for (member in state) {
        if (state[member] != "replica" || !priority[member] || diverged[member]) continue
        # [5] Without CONFIG, a member shows neither its history nor its mark, and would hand back.
        if (history[member] == "") continue
        if (linked[member] && follows[member] == me) return "hand-over"
        if (member > coming) coming = member
    }
    return coming == "" || lasted("wait sync " coming, patience) ? "accept" : "wait sync " coming
}

# [2] Each other member that runs has only a part of the stream of this master, or of the one that it has continued.
function has_all_of_the_others(    member) {
    for (member in state) {
        if (!runs(member) || same_id(replid[member] "", replid[me] "")) continue
        if (!same_id(replid[member] "", replid2[me] "") || offset[member] >= forked_at[me]) return 0
    }
    return 1
}

function is_only_master() { return state[me] == "master" && !other_masters && unknown == "" }
function may_promote_itself(member) { return state[member] == "replica" && !never_linked[member] && (has_copied(member) || !synced) }

# No running member can be promoted, and this one never will.
function is_in_the_way(    member, eligible_waits) {
    for (member in state) {
        if (state[member] == "master" || priority[member] || joins[member]) return 0
        eligible_waits += rank[member] != "" && !is_read_only(member)
    }
    if (never_linked[me] && gated[me]) return 1
    return is_read_only(me) ? eligible_waits : !has_keys[me]
}

# [5] The others wait for a failover that cannot come. Without a running Redis, the best copy starts.
function make_way() { return lasted("wait promotion", never_linked[me] && gated[me] ? 3 : 2 * patience) ? "restart promotion" : "wait promotion" }

# This replica missed a change of master. Nobody disputes the new one.
function is_left_behind() {
    if (state[me] != "replica" || state[follows[me]] == "" || follows[me] == named) return 0
    return state[named] == "master" && other_masters == 1 && votes[named] == voters
}

# The master has all that this replica has: it is further, or the replica gets its data through another replica.
function has_nothing_more() {
    return offset[named] >= offset[me] || linked[me] && linked[follows[me]] && follows[follows[me]] == named
}

function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }

# [1] A named member that can promote itself goes first. A failover at the same time would make two masters.
function confirmations() { return named != me && may_promote_itself(named) && !other_masters && state[me] == "replica" ? 6 : 2 }
