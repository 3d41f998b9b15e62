# In which role Redis starts, and which copy of the data is the best.

# observation.awk explains the globals, such as 'named', and docs/internals/copies.md has examples. The numbers are invariants of
# docs/internals/guard.md: [1] one writer, [2] no member's data is erased unseen, [5] the release heals.

# Question: in which role does Redis start? It becomes a replica if a majority of the Sentinels names a running master. It becomes
# the master only if a majority agrees, every Redis that answers has told its role, and no other member claims that role.
function start(    action) {
    if (runs(me) || state[me] == "loading") return "running"
    if (by_hand) return "master"
    if (when_misled() != "") return when_misled()
    if (when_outvoted() != "") return when_outvoted()
    # [1] A minority may be cut off from a master.
    if (named == "") return "wait majority"
    if (replaced[named]) return "wait failover"
    if (state[named] == "master") return start_as_replica()
    # [1] A Redis that loads, is busy or refuses this pod may be a master.
    if (unknown != "") return "wait " unknown
    # [2] The old server of a move is copied only if no member has data of its own.
    if (joins[me] && running == joining && !copies) return count_of(joins) == members ? "join " named : "wait join"
    best = best_copy()
    action = running ? start_beside_others() : start_first()
    if (action != "master") return action
    # [1] A member first claims the role, and then looks again. Of two members that do so, at least one sees the other.
    if (count_of(claims) > claims[me] + 0) return "wait claim"
    return claims[me] ? "master" : "claim"
}

# The named master runs. This member copies it if that erases no write, and otherwise first sets its own files aside. The exception
# is a release that began empty and still is: this member then displaces the master, so that all start anew and its copy wins.
function start_as_replica(    member, may_displace) {
    # [2] A master that has rejected a command is about to hand over or to begin a branch. This member may have the only true data.
    if (diverged[named]) return "wait failover"
    # [5] A displaced member stays down beside an empty master. Otherwise some empty member would always run, and be promoted.
    if (displaced[me] && is_still_empty(named)) return "wait failover"
    # [2] These files lack a rejected command, and Redis would continue the stream from them.
    if (diverged[me]) return "set-aside diverged"
    if (!would_erase()) return "replica " named "" (has_keys[named] || copy_has_keys[me] ? " keys" : "")
    # [2] This copy takes the place of the master only if no key is lost by that, and no deleted key returns.
    may_displace = is_still_empty(named) && !had_keys(named) && !lasted("displace", patience)
    if (!may_displace) return "set-aside " reason_against(named)
    if (unknown != "") return "wait " unknown
    for (member in state) if (has_keys[member]) return "set-aside " reason_against(named)
    return "displace"
}

# Question: the files of this member lack a rejected command. As what are they set aside?
function reason_to_leave() { return would_erase() ? reason_against(named) : "diverged" }

# Other members run, but the named one is no running master. They may have more in memory than this member has on its disk, so one
# of them is promoted if possible. This member starts as master only if it is named, has the best copy, and none of them can serve.
function start_beside_others() {
    # [5] A Sentinel that has started after the master was lost finds every replica too old. A member without a guard asks no other one.
    if (named != me && !failovers && down[named] >= majority && is_left_to_sentinels() && lasted("wait failover", patience)) return "failover"
    if (named != me || failovers || epoch[me] < newest) return "wait failover"
    # [1] Another Redis is a master already.
    if (other_masters) return "failover"
    # [2] Another waiting member has a better copy.
    if (best != me) return "failover"
    # [2] All running members have rejected a command that this member has.
    if (was_master[me] && has_sound_files(me) && doubted == running) return "master"
    # [5] No running member has copied anything since its start.
    if (!synced && has_sound_files(me)) return "master"
    # [5] The last master starts again if the Sentinels promote nobody in time.
    return was_master[me] && lasted("failover", patience) ? "master" : "failover"
}

# All members that run are replicas without a guard, such as those of an adopted release. A guard would show its history.
function is_left_to_sentinels(    member) {
    for (member in state) if (runs(member) && (state[member] == "master" || history[member] != "" || hidden[member])) return 0
    return 1
}

# No Redis runs. The member with the best copy starts as master: at once if all members have made their offers or the Sentinels
# name it, and otherwise after it has waited 'patience' seconds for the missing members.
function start_first(    has_waited) {
    # [2] A member whose Sentinel refuses this pod is there, and may have the best copy.
    if (refusing != "") return "wait refusing " refusing
    if (rank[me] == "" && !joins[me]) return "wait offer"
    # [5] A Sentinel answers, but its guard has made no offer and may never start. After a while its member counts as missing.
    if (undeclared) {
        has_waited = lasted("wait offer", 2 * patience)
        return has_waited && copies >= majority && best == me && can_start(me) ? "master" : "wait offer"
    }
    # If even the best copy is damaged, somebody has to choose. If no member has files, a configured restore comes first.
    if (saved[best] == DAMAGED && !can_start(best)) return "wait damaged " best
    if (!saved[best] && restores == "true") return "wait restore"
    if (best != me) return "wait newest " best
    if (copies == members) return "master"
    # No failover has replaced this member, or the majority would know.
    if (named == me && saved[me]) return "master"
    # [5] A newer copy that comes later is set aside, or displaces this member if the release is still empty.
    return lasted("wait missing", patience) ? "master" : "wait missing"
}

# Files that lack a rejected command have the rank of damaged files, but Redis can load them.
function has_sound_files(member) { return saved[member] > DAMAGED }
function can_start(member) { return has_sound_files(member) || marked[member] != "" }

# The best copy is the newest one. But a member of ro_replicas gives way to an eligible member whose copy is as good.
function best_copy(    member, first, eligible) {
    for (member in rank) {
        if (rank[member] == "") continue
        if (first == "" || is_newer(member, first)) first = member
        if (!is_read_only(member) && (eligible == "" || is_newer(member, eligible))) eligible = member
    }
    return eligible != "" && is_as_good(eligible, first) ? eligible : first
}

# The first copy is as good if it has sound files where the other has any files, and if it lacks no write that the other would keep.
function is_as_good(one, other,    member) {
    if (!has_sound_files(one) && saved[other]) return 0
    for (member in copy_epoch) if (lacks(line_of(one), member) && (member == other || !lacks(line_of(other), member))) return 0
    return 1
}

# Is the first copy newer than the other? The first line in which the two differ decides. Of equal copies, as in a new release, that
# of the named member is the newer one, or else that with the lower address.
function is_newer(one, other) {
    if (is_displaced(one) != is_displaced(other)) return by("found empty", is_displaced(other))
    if (is_outrun(one) != is_outrun(other)) return is_outrun(other)
    if (copy_epoch[one] != copy_epoch[other]) return by("last failover heard", copy_epoch[one] > copy_epoch[other])
    if (was_master[one] != was_master[other]) return by("last master", was_master[one] + 0)
    if (saved[one] != saved[other]) return by("later files", saved[one] > saved[other])
    if (marked[one] != marked[other] && reach(one) != reach(other)) return by("further in the stream", reach(one) > reach(other))
    return by("equal", one == named || (other != named && one < other))
}

# How new a copy is that lacks a rejected command, as a text that sorts. It is empty for damaged files.
function reach(member,    copy) {
    if (marked[member] == "") return ""
    name_parts(marked[member] "", RANK " " POSITION, copy)
    return sprintf("%20.0f %20.0f %20.0f", copy["heard"], copy["whole"], copy["saved"])
}

# A copy is outrun if it has no sound files, or if any sound copy outruns it.
function is_outrun(member,    other) {
    if (!has_sound_files(member)) return by("no sound files", 1)
    for (other in copy_epoch) if (other != member && has_sound_files(other) && outruns(other, member)) return 1
    return 0
}

# [2] A copy outruns another if it has all writes of the other, and more. If each has writes of its own, the later one outruns.
function outruns(one, other,    first, second, ahead) {
    read_entry(line_of(one), first)
    read_entry(line_of(other), second)
    # Within one stream, a lead of up to NOISE bytes may be only messages of the Sentinels.
    if (same_id(second["id"], first["id"])) ahead = first["whole"] - second["whole"] > (second["whole"] == "" ? 0 : NOISE)
    if (same_id(second["id"], first["parent"])) ahead = first["whole"] - second["whole"] > 0
    # Writes that the first copy certainly has count for more than those that the second is only estimated to have.
    if (ahead && is_estimate(second) && lacks(line_of(other), one)) return 1
    if (lacks(line_of(one), other) && !is_later(one, other, first)) return 0
    return ahead ? by("further in the stream", 1) : lacks(line_of(other), one)
}

# Was the first copy in service after the other? The time of the files tells that within one data set, but counts only where epochs
# cannot: each branch counts its own failovers, and a full copy without a record has no epoch.
function is_later(one, other, copy,    lacks_epoch) {
    if (data_set_of(copy_history[one] "") != data_set_of(copy_history[other] "") || saved[one] - saved[other] <= CLOSE) return 0
    lacks_epoch = copy["epoch"] == "" && has_offset(copy)
    return branch_of(copy_history[one] "") != branch_of(copy_history[other] "") || lacks_epoch
}

# [2] A member is displaced if another has found its Redis empty, whatever its files say. Once any member is, so is each member
# without keys, since it may have copied the empty one.
function is_displaced(member) { return displaced[member] || (count_of(displaced) && !copy_has_keys[member]) }

# Question: have the members that join come as far as the old server? Enough of them must run, and each must have reached the goal.
function copied(    member) {
    for (member in joins) {
        if (joins[member] && runs(member) && (replid[member] != goal["replid"] || offset[member] < goal["offset"] + 0)) return "no"
    }
    return joining >= goal["replicas"] + 0 ? "yes" : "no"
}
