# Whether a running Redis has the right role and master, and what it needs if not.

# observation.awk explains the globals, such as 'named'.
# The numbers are invariants of docs/internals/guard.md: [1] one writer, [2] no member's data is erased unseen, [5] the release heals.
BEGIN {
    # How often an action is seen again before it is taken, and how often if another member should act first.
    CONFIRMATIONS = 2
    MORE_CONFIRMATIONS = 6
    # The seconds for which a replica that seems ahead of the master waits before it follows.
    AHEAD_WAIT = 5
    # The seconds for which a replica that has never had a link waits before it makes way.
    UNLINKED_WAIT = 3
}

# Question: is this Redis in its place, judged by its own Sentinel alone? It is if it is the master that this Sentinel names, or has
# a link to that master. A master that has rejected a command always needs a repair.
function check() {
    if (state[me] == "absent") return "start"
    if (diverged[me] && state[me] == "master") return "repair"
    if (state[me] == "master" && vote[me] == me) return "healthy " me " " known[me]
    if (linked[me] && follows[me] == vote[me]) return "healthy " vote[me] " " known[me]
    return "repair"
}

# Question: what does a Redis need that is not in its place? Its role changes only when a majority of the Sentinels names a master and
# no failover runs. It follows the named member if that is a master, and promotes itself if it is named. Otherwise it asks the Sentinels
# to replace the named member. The last word of 'replace' says who may take over, or what the guard does if the Sentinels cannot.
function repair(    may_go_ahead) {
    if (when_misled() != "") return when_misled()
    # A failover does not end before the replicas have reached the new master.
    if (when_refused() != "") return when_refused()
    # [1] A repair during a failover of the Sentinels could make a second master.
    if (failovers) return "wait failover"
    if (when_outvoted() != "") return when_outvoted()
    if (named == "") return "wait majority"
    if (claims[named] && state[named] != "master") return "wait claim"
    if (!runs(me)) return "wait " state[me] " " me
    if (when_impersonated() != "") return when_impersonated()
    if (diverged[me] && state[me] == "master" && named == me) return when_doubted()
    if (is_left_behind() && has_nothing_more()) return "follow " named
    # The members answer at different moments, so a replica can seem to be ahead once.
    if (is_left_behind() && last != "confirm follow " named && !lasted("wait sync " named, AHEAD_WAIT)) return "wait sync " named
    if (state[named] == "master") return named == me || follows[me] == named ? "wait sync " named : confirmed("follow " named)
    # [1] A Redis that loads, is busy or refuses this pod may be a master.
    if (is_unknown(named)) return "wait " state[named] " " named
    if (named == me && may_promote_itself(me)) return confirmed("promote")
    # [1] The named member may be cut off from this member alone.
    if (state[named] == "silent" && down[named] < majority) return "wait silent " named
    if (is_in_the_way()) return make_way()
    # [2] This replica has not reached a master since its start. Its memory may be older than its disk, so another must take over.
    if (never_linked[me] && (gated[me] || !has_keys[me])) return confirmed("replace " named " by-another")
    # [5] Sentinel remembers the priority 0 that a master had as a replica, and knows no member after a reset or beside a stranger.
    # It could then never choose this member, so the guard announces it if it is the only master and no write is lost by that.
    if (is_only_master() && (has_all_of_the_others() || state[named] == "")) return confirmed("replace " named " or-announce")
    # [5] Sentinel promotes no replica that was without a master for too long. The one with most data then has to go ahead.
    may_go_ahead = furthest == me && priority[me] && !other_masters && unknown == ""
    return confirmed("replace " named "" (may_go_ahead ? " or-promote" : ""))
}

# This master had rejected a command as a replica, and takes writes all the same. It hands over to a replica that has rejected none,
# and waits 'patience' seconds for such a replica to connect. Without one, its own data is accepted.
function when_doubted(    member, coming) {
    # [5] A hand-over pauses the writes, so it is tried once.
    if (last == "hand-over") return "accept"
    # [2] Sentinel learns of a priority only every 10 s, so it may have passed over a better replica.
    for (member in state) {
        if (state[member] != "replica" || !priority[member] || diverged[member]) continue
        # [5] Without CONFIG, a member shows neither its history nor whether it has rejected a command, and might hand back.
        if (history[member] == "") continue
        if (linked[member] && follows[member] == me) return "hand-over"
        if (member > coming) coming = member
    }
    return coming == "" || lasted("wait sync " coming, patience) ? "accept" : "wait sync " coming
}

# [2] This master has all writes of the running members if each is in its stream, or in the stream before and not beyond the fork.
function has_all_of_the_others(    member) {
    for (member in state) {
        if (!runs(member) || same_id(replid[member] "", replid[me] "")) continue
        if (!same_id(replid[member] "", replid2[me] "") || offset[member] >= forked_at[me]) return 0
    }
    return 1
}

function is_only_master() { return state[me] == "master" && !other_masters && unknown == "" }

# A replica may promote itself if it has reached a master since its start, and has copied data unless no member has.
function may_promote_itself(member) { return state[member] == "replica" && !never_linked[member] && (has_copied(member) || !synced) }

# This Redis is in the way if no running member can be promoted, and a start from the disks would do better. That is so if it has never
# had a link behind its gate, if it is in ro_replicas while an eligible member waits to start, or if it is eligible but has no keys.
function is_in_the_way(    member, eligible_waits) {
    for (member in state) {
        if (state[member] == "master" || priority[member] || joins[member]) return 0
        eligible_waits += rank[member] != "" && !is_read_only(member)
    }
    if (never_linked[me] && gated[me]) return 1
    return is_read_only(me) ? eligible_waits : !has_keys[me]
}

# [5] The others wait for a failover that cannot come. So this Redis ends after a while: once none runs, the best copy starts.
function make_way(    limit) {
    limit = never_linked[me] && gated[me] ? UNLINKED_WAIT : 2 * patience
    return lasted("wait promotion", limit) ? "restart promotion" : "wait promotion"
}

# This replica has missed a change of master if it follows another member than the only master, which all answering Sentinels name.
function is_left_behind() {
    if (state[me] != "replica" || state[follows[me]] == "" || follows[me] == named) return 0
    return state[named] == "master" && other_masters == 1 && votes[named] == voters
}

# The master has all that this replica has: it is further, or the replica gets its data through another replica.
function has_nothing_more(    is_chained) {
    is_chained = linked[me] && linked[follows[me]] && follows[follows[me]] == named
    return offset[named] >= offset[me] || is_chained
}

# An action that changes a role is first answered as 'confirm ACTION', and is taken when several surveys in a row have led to it.
function confirmed(action) { return last == "confirm " action && times >= confirmations() ? action : "confirm " action }

# [1] A named member that can promote itself goes first. A failover at the same time would make two masters.
function confirmations(    is_named_first) {
    is_named_first = named != me && may_promote_itself(named) && !other_masters && state[me] == "replica"
    return is_named_first ? MORE_CONFIRMATIONS : CONFIRMATIONS
}
