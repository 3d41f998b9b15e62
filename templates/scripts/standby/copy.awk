# Decides what a member of a standby copies, and which of two copies is further. It is loaded with side.awk.
# One member, the leader, copies the source, and the other members copy the leader.
# A stream is a replication ID of Redis, and a member's reach is its offset in that stream. A full sync erases the member's copy.
# A branch is the time between two starts of a release's master from its disk, and a history lists the last branches.
#
# [2] names the invariant that a rule serves (docs/internals/standby.md#invariants): no member's data is erased unseen.

BEGIN {
    # A master pings its replicas every 10 s, and Redis counts whole seconds. A stream that is quiet for longer has stopped.
    LONGEST_QUIET = 11
    # The pause after a failed full sync begins with LATE seconds (record.awk) and doubles, up to LONGEST_PAUSE by the try LAST_DOUBLING.
    # A member whose pause is above LONG_PAUSE lets another member try.
    LONG_PAUSE = 60
    LONGEST_PAUSE = 600
    LAST_DOUBLING = 10
    # A replica that has no place in any stream shows at most this offset.
    NO_OFFSET = 1
}

# ---- The state of a member's copy

function has_copy(member) { return is_standby(member) && of(member, "keys") == "yes" && of(member, "loading") == "0" }
function is_empty(member) { return of(member, "keys") == "no" && of(member, "loading") == "0" }
function are_all_empty() { return count_with("keys", "no") == members && count_with("loading", "0") == members }
function is_linked(member) { return of(member, "link") == "up" }
function is_syncing(member) { return of(member, "syncing") == "1" || (member == me && own["dialling"] == "yes") }
function dials_source(member) { return of(member, "follows") == own["address"] }

function follows_member(member,    host) {
    host = of(member, "follows")
    sub(/:[0-9]*$/, "", host)
    return (host in known) && !dials_source(member)
}

# The place of a copy comes from Redis if Redis has one. After a start on append-only files it has none, and the record is used.
function knows_place(member) { return is_replica(member) && of(member, "offset") + 0 > NO_OFFSET }
function shows_place(member) { return knows_place(member) || is_linked(member) }
function stream_of(member) { return of(member, shows_place(member) ? "replid" : "stream") }
function reach_of(member) { return of(member, shows_place(member) ? "offset" : "reached") + 0 }

# The source has all of a member's copy if it is on the same stream, or if it left that stream after the member's offset.
function is_on_line(member,    is_before_fork) {
    is_before_fork = stream_of(member) == other["replid2"] && other["fork"] - reach_of(member) > 0
    return stream_of(member) == other["replid"] || is_before_fork
}

# A member needs no full sync if the source has all of its copy, and still has the member's next byte in its backlog.
function can_continue(member) { return knows_place(member) && is_on_line(member) && reach_of(member) + 1 - other["backlog"] >= 0 }

# The full syncs that a member has begun since it was last linked to the source's stream.
function tries_of(member) { return member == me ? note["tries"] "" : of(member, "tries") }
function has_tried(member) { return tries_of(member) != "" }
# A copy is spoilt if a full sync has failed and left it without a place. It may have no keys, or only a part of them.
function is_spoilt(member) { return has_tried(member) && !shows_place(member) }

# A marked member has rejected a command of its master, so its data may differ at the same offset.
function is_marked(member) { return of(member, "diverged") == "yes" }
# The files keep the mark until the full sync is on the disk, but the memory of Redis is sound as soon as that sync has arrived.
function has_resynced() { return own["resync"] == "begun" && (is_linked(me) || can_continue(me)) }

# Brings the place in the record up to date from /data/in-sync, which is written more often.
function update_position() {
    adopt_expected()
    if (same_id(kept["id"] "", record["stream"] "")) {
        record["wrote"] = kept["wrote"]
        record["reached"] = higher(record["reached"] + 0, kept["marks"] + 0)
    }
    show("source stream reached wrote ticket")
}

# [2] The source may be lost before a round has seen this member linked to its stream. So that stream is noted before the member
# connects, as SOURCE@STREAM, and becomes the place of the copy as soon as the files have it.
function expect_stream() { note["expects"] = other["replid"] == record["stream"] ? "" : source_name() "@" other["replid"] }

function adopt_expected(    expected) {
    name_parts(before["expects"] "", "source stream", expected)
    if (!same_id(kept["id"] "", expected["stream"] "")) return
    record["source"] = expected["source"]
    record["stream"] = expected["stream"]
    record["reached"] = note["expects"] = ""
}

# ---- Whether the source may be copied

# Notes the verdict on the source, since when it holds, and when the source last gave a sign of life.
function watch_source(    stays_absent) {
    update_position()
    note["other"] = judge_source()
    if (note["other"] == "standby") note["better"] = better_side()
    if (note["other"] == "known") record["term"] = higher(record["term"] + 0, other["term"] + 0)
    note["since"] = note["other"] == before["other"] && before["since"] != "" ? before["since"] : now
    streamed = last_of_stream()
    stays_absent = note["other"] ~ ABSENT && before["other"] ~ ABSENT
    note["heard"] = stays_absent ? higher(before["heard"] + 0, last_sign()) : now
    # The proxies lead clients only to a known source, and go on doing so while that source changes its master.
    if (note["other"] == "known") note["forwards"] = "yes"
    if (note["other"] ~ UNREACHABLE) note["forwards"] = before["forwards"]
    measure_copy()
    if (note["other"] == "known") expect_stream()
}

# When the source last showed that it lives although no question reaches it: by its stream, or by a call of its guard.
function last_sign() { return higher(streamed, own["called"] + 0) }

# When a member last got anything from the source itself, or 0. watch_source keeps that time in the variable 'streamed'.
function last_of_stream(    member, last, hears_source) {
    for (member in known) {
        hears_source = runs(member) && of(member, "quiet") ~ /^[0-9]/ && !follows_member(member)
        if (hears_source) last = higher(last + 0, now - of(member, "quiet"))
    }
    return last + 0
}

# A release of redisha is named by the newest branch of its history. Any other Redis is named by the ID of its process.
function source_name() { return other["history"] == "" ? other["run"] : branch_of(other["history"] "") }

# Records the other side as the source of this copy. Under a new name, the recorded place stays only if the stream is the same.
function adopt_source(    is_new_name) {
    is_new_name = record["source"] != source_name()
    if (is_new_name && stream_of(me) != other["replid"]) forget("stream reached")
    if (is_new_name) forget("wrote")
    record["source"] = source_name()
    forget("yields upto")
    show("source stream reached wrote")
}

# The verdict of a standby on its other side. Only a source that is 'known' is copied.
# [2] A full sync erases a copy, so the source must continue both the best copy of the standby and the copy of this member.
function judge_source(    member, best, verdict, may_have_keys) {
    if (other["side"] == "standby") return has_yielded() ? "yielded" : "standby"
    if (other["state"] != "master" || other["loading"] == 1) return without_master()
    # The user has accepted this source, or it is the member's first source, or this release has stepped down for it.
    if (own["accepts"] == "yes" || record["source"] == "" || is_heir(me)) adopt_source()
    for (member in known) if (has_copy(member) && (best == "" || is_better(member, best))) best = member
    verdict = best == "" ? "known" : judge_for(best)
    # If no member shows a copy, a member that is silent or loads may still have one. The record of this member then stands for it.
    may_have_keys = best == "" ? !are_all_empty() : !is_empty(me)
    if (verdict == "known" && may_have_keys) verdict = judge_for(me)
    if (verdict == "known" && is_empty(me) && best == "") adopt_source()
    return verdict
}

# The other side has stepped down for this standby if it has a higher term, and shows the ticket of one of these members.
function has_yielded() { return other["yields"] != "" && count_with("ticket", other["yields"] "") && other["term"] - record["term"] > 0 }
# The other side is a member's heir if it was promoted with the ticket for which that member has stepped down.
function is_heir(member) { return other["ticket"] != "" && other["ticket"] == (member == me ? record["yields"] : of(member, "yields")) }

# [2] The source is 'known' if it continues this member's copy: it is still on the copied branch or stream, or was promoted in the place
# of this release, or has restarted with the standby's last write. Otherwise it is 'empty' if it has no keys, 'unrelated' if its data
# does not come from the copied branch, and 'older' if it has restarted from before a write that the standby has.
function judge_for(member,    branch, is_same_source, base, was_emptied, each) {
    branch = of(member, "source")
    is_same_source = branch == source_name() || is_on_line(member) || is_heir(member)
    if (branch == "" || is_same_source) return "known"
    if (other["keys"] != "yes") return "empty"
    base = base_on(other["history"] "", branch)
    # The part of the history before the copied branch is newer. A branch there whose name has '.empty' began without any data.
    was_emptied = index(substr(other["history"], 1, index(other["history"], branch)), ".empty")
    if (base == "" || was_emptied) return "unrelated"
    for (each in known) if (of(each, "source") == branch && of(each, "wrote") - base >= 0) return "older"
    return "known"
}

# The offset up to which a release had this branch when it started again. It is 0 if the history has the branch without an offset,
# and "" if the history lacks the branch.
function base_on(history, branch,    at, part) {
    at = index(history, "," branch "@")
    if (!at) return base_on_skipped(history, branch)
    name_parts(branch_of(substr(history, at + 1)), "branch heard master saved epoch id whole", part)
    return part["whole"] + 0
}

# A history leaves out a branch that had no writes, although the standby may have copied it. So name_skipped_branch in source.sh
# ends the name of the next branch with -after-ID-OFFSET, where ID is the last part of the skipped name. Returns that OFFSET, or "".
# For example, the history D.y-after-x-450 has the branch D.x up to the offset 450.
function base_on_skipped(history, branch,    label) {
    sub(/-after-.*/, "", branch)
    sub(/.*[-.]/, "", branch)
    label = "-after-" branch "-"
    return match(history, label "[0-9]+") ? substr(history, RSTART + length(label)) + 0 : ""
}

# Which of two standbys has the newer copy. Keys win against none, then the higher term wins, and then the side that was in sync later.
# A side that has stepped down has the higher term, and has every write that the other side has.
function better_side(    lead, is_same_copy) {
    if (other["keys"] != of(me, "keys")) return other["keys"] == "yes" ? "there" : "here"
    is_same_copy = other["term"] == record["term"] && other["synced"] == record["synced"]
    if (other["keys"] == "no" || is_same_copy) return "same"
    lead = other["term"] - record["term"]
    if (lead != 0) return lead > 0 ? "there" : "here"
    return other["synced"] - record["synced"] > 0 ? "there" : "here"
}

# ---- How far this member is

# Notes whether this copy is current and how far it is behind, and records its place.
# [2] The record takes the place that Redis shows only while Redis is ready, so that its files have the copy. The stream must be that
# of the known source, or the one that the record has already.
function measure_copy(    is_on_stream, is_fed, synced, keeps_stream, may_record) {
    is_on_stream = is_linked(me) && note["other"] == "known" && of(me, "replid") == other["replid"]
    # The writes of the source may still arrive although new connections to it fail.
    is_fed = is_linked(me) && note["other"] ~ UNREACHABLE && now - streamed <= LONGEST_QUIET && of(me, "quiet") + 0 <= LONGEST_QUIET
    synced = last_in_sync(is_on_stream, is_fed)
    note["copy"] = is_on_stream || is_fed ? "current" : is_syncing(me) ? "syncing" : "stopped"
    if (synced != "") note["behind"] = higher(now - synced, 0)
    if (is_on_stream) {
        adopt_source()
        note["tries"] = note["retry"] = ""
    }
    keeps_stream = knows_place(me) && stream_of(me) == record["stream"]
    may_record = own["on_disk"] == "yes" && (is_on_stream || keeps_stream)
    if (!may_record) return
    record["stream"] = stream_of(me)
    record["reached"] = reach_of(me)
    record["synced"] = synced
    if (is_on_stream && synced != "" && now - synced <= LATE) note["calm"] = "yes"
}

# The last time at which this member had every write of the source, or "". A busy source is always a little ahead, so the note keeps
# one of its offsets as the 'goal', with the time 'asked'. A member that has reached the goal was in sync at that time.
function last_in_sync(is_on_stream, is_fed,    synced, has_rested, has_goal) {
    synced = record["synced"]
    # While the guard rests or cannot ask the source, a copy counts as in sync for as long as its stream arrives.
    has_rested = before["calm"] == "yes" && knows_place(me)
    if (synced != "" && (is_fed || has_rested)) synced = higher(synced + 0, now - of(me, is_linked(me) ? "quiet" : "down"))
    if (!is_on_stream) return synced
    if (reach_of(me) - other["offset"] >= 0) return now
    has_goal = before["goal"] != ""
    if (has_goal && reach_of(me) - before["goal"] >= 0) {
        synced = before["asked"]
        has_goal = 0
    }
    note["goal"] = has_goal ? before["goal"] : other["offset"]
    note["asked"] = has_goal ? before["asked"] : now
    return synced
}

# ---- Whom this member copies

# A member connects only while the source is known: the leader to the source, and any other member to the leader.
# A link to the wrong server is cut, and so is the link to the source once standby.host is empty.
function keep_link(    is_busy, member, leader, is_leader_current, is_ahead) {
    if (note["other"] == "none" && is_linked(me) && !follows_member(me)) return "cut"
    is_busy = is_syncing(me) || is_loading(me)
    if (note["other"] != "known" || is_busy) return "rest"
    for (member in known) if (can_lead(member) && (leader == "" || leads_before(member, leader))) leader = member
    if (is_linked(me)) return has_right_link(leader) ? "rest" : "cut"
    if (leader == me) return copy_source()
    # [2] This member keeps its old copy until the leader has loaded the new one.
    is_leader_current = is_linked(leader) && stream_of(leader) == other["replid"]
    if (!is_leader_current) return "rest"
    # [2] A full sync from a marked leader would pass on the leader's data without the mark.
    if (is_marked(leader) && !can_continue_at(leader)) return copy_source()
    # A member that is ahead of the leader would get a full sync, so it waits until the leader has caught up.
    is_ahead = stream_of(me) == stream_of(leader) && reach_of(me) > reach_of(leader)
    return is_ahead ? "await" : "dial " leader
}

# The leader must also be on the stream of the source. Otherwise it follows a master that the source has replaced.
function has_right_link(leader) {
    return leader == me ? dials_source(me) && stream_of(me) == other["replid"] : follows_leader(me, leader)
}

function follows_leader(member, leader) { return of(member, "follows") == leader ":" own["port"] }
function needs_full_sync() { return !can_continue(me) || own["resync"] == "due" }
function can_continue_at(leader) { return !needs_full_sync() && reach_of(me) + 1 - of(leader, "backlog") >= 0 }
function copy_source() { return needs_full_sync() ? before_full_sync() : "dial-source" }

# [2] A member with a copy takes a full sync from the source only while another member keeps a copy, since Redis drops its keys before
# it knows whether it can load the new ones.
function before_full_sync(    is_starting, member, keepers) {
    # Members that start together would each take a full sync. So a member that has just started waits until it sees all the others.
    is_starting = !knows_place(me) && of(me, "uptime") + 0 < patience
    if (is_starting && count_with("side", "standby") < members) return "await"
    for (member in known) keepers += member != me && has_copy(member) && !is_syncing(member)
    if (has_copy(me) && !keepers) {
        note["keeps"] = "yes"
        return "rest"
    }
    # Each try costs the source a fork, so a pause follows a try that has failed.
    if (has_tried(me) && note["retry"] == "") note["retry"] = now + pause_after(note["tries"] + 0)
    if (note["retry"] - now > 0) return "rest"
    note["tries"]++
    note["retry"] = ""
    note["copy"] = "syncing"
    return "dial-source"
}

function pause_after(tries) { return tries == 1 ? LATE : lower(2 * pause_after(lower(tries, LAST_DOUBLING) - 1), LONGEST_PAUSE) }

# ---- Which member leads

# A member is leading if it has a link to the source, or takes a full sync from it.
function is_leading(member,    notes_sync) {
    notes_sync = member != me && of(member, "copy") == "syncing"
    return dials_source(member) && (is_linked(member) || is_syncing(member) || notes_sync)
}

# Another member can lead if it is part of the standby, and would copy the source. A member that cannot reach the source counts while
# it is leading, and for a short time after the source has come back, since the members do not notice that at the same moment.
function can_lead(member,    rejects_source) {
    if (member == me) return 1
    rejects_source = of(member, "other") ~ /empty|none/ || of(member, "other") ~ OTHER_KEYS
    if (!is_standby(member) || rejects_source) return 0
    return of(member, "other") !~ UNREACHABLE || is_leading(member) || now - note["since"] < patience
}

# Whether the member 'one' is a better leader than 'another'. The first rule that tells them apart decides, and last the lower address.
function leads_before(one, another) {
    # A sound member goes before a marked member.
    if (stands_back(one) != stands_back(another)) return stands_back(another)
    # A member that copies the source stays the leader. Of two such members, a link goes before a full sync.
    if (is_leading(one) != is_leading(another)) return is_leading(one)
    if (is_leading(one)) return is_linked(one) != is_linked(another) ? is_linked(one) : one < another
    # A member that needs no full sync goes first.
    if (can_continue(one) != can_continue(another)) return can_continue(one)
    if (!can_continue(one)) return syncs_before(one, another)
    # If the source has only changed its master, the members still follow the last leader, which stays. Otherwise the best copy leads.
    return is_followed(one) != is_followed(another) ? is_followed(one) : is_better(one, another)
}

# [2] Of two members that both need a full sync, the member with less to lose takes it, and also every further try.
function syncs_before(one, another,    have_both_tried) {
    if (makes_way(one) != makes_way(another)) return makes_way(another)
    have_both_tried = has_tried(one) && has_tried(another)
    if (have_both_tried && tries_of(one) != tries_of(another)) return tries_of(one) - tries_of(another) < 0
    if (has_copy(one) != has_copy(another)) return has_copy(another)
    if (has_tried(one) != has_tried(another)) return has_tried(one)
    return is_further(another, one) || (!is_further(one, another) && one < another)
}

# A member whose full syncs go on failing lets another member try, since the fault may be its own, such as a full disk.
# [2] It does so only while two members have a copy and have not tried, so that one copy remains.
function makes_way(member,    each, untried) {
    for (each in known) untried += has_copy(each) && !has_tried(each)
    return untried > 1 && has_tried(member) && pause_after(tries_of(member) + 0) > LONG_PAUSE
}

# A switchover promotes the leader. So a marked member leaves that place to a sound member that needs no full sync.
function stands_back(member,    each) {
    if (!is_marked(member)) return 0
    for (each in known) if (!is_marked(each) && can_lead(each) && can_continue(each)) return 1
    return 0
}

# A member is followed if another member has a link to it, while it follows no member itself.
function is_followed(leader,    member) {
    for (member in known) if (is_linked(member) && follows_leader(member, leader)) return !follows_member(leader)
    return 0
}

# ---- Which copy is further

# [2] The offset up to which a member surely has every write. After a power cut its files may end before the offset in its record,
# so a member that has restarted counts only with what its files held at the start ('holds').
function sure_reach_of(member,    files) {
    name_parts(of(member, "holds"), "id whole", files)
    if (shows_place(member) || of(member, "holds") == "") return reach_of(member)
    return same_id(files["id"] "", stream_of(member)) ? lower(files["whole"] + 0, reach_of(member)) : 0
}

# The offset by which copies are ranked. Files whose end is unknown count up to their last recorded write. If they counted as 0,
# a copy that is long out of date would win against them.
function likely_reach_of(member) {
    return sure_reach_of(member) ? sure_reach_of(member) : lower(of(member, "wrote") + 0, reach_of(member))
}

# A member is set back if Redis has started from a dump that is on another stream than the record, at a lower offset.
# Such a dump is from before a failover of the source.
function is_set_back(member,    is_from_dump) {
    is_from_dump = knows_place(member) && !is_linked(member) && index(of(member, "holds"), short_id(stream_of(member)) ":") == 1
    return is_from_dump && stream_of(member) != of(member, "stream") && of(member, "reached") - reach_of(member) > 0
}

# The offsets of two copies can be compared on one stream. They also can if a member is set back and both have copied the same branch,
# since offsets go on through a failover of the source.
function share_offsets(one, another) {
    if (stream_of(one) == stream_of(another)) return 1
    return (is_set_back(one) || is_set_back(another)) && of(one, "source") == of(another, "source")
}

# The member 'one' has been on the stream of 'another'. A member leaves a stream only for a stream that continues its copy.
function has_passed(one, another) {
    return of(one, "stream") == stream_of(another) || (runs(one) && of(one, "replid2") == stream_of(another))
}

# [2] Whether the copy of 'one' is further than that of 'another'. Keys win against none, and a whole copy against a spoilt copy.
# Then the higher offset wins if the offsets can be compared, or else the later stream, or else the copy that was in sync later.
function is_further(one, another) {
    if (of(one, "keys") != of(another, "keys")) return of(one, "keys") == "yes"
    if (is_spoilt(one) != is_spoilt(another)) return is_spoilt(another)
    if (share_offsets(one, another)) return likely_reach_of(one) > likely_reach_of(another)
    if (has_passed(one, another)) return 1
    if (has_passed(another, one)) return 0
    return of(one, "synced") - of(another, "synced") > 0
}

# The further copy is better. Of two equal copies the lower address wins, so that all members choose alike.
function is_better(one, another) { return is_further(one, another) || (!is_further(another, one) && one < another) }

# [2] Whether 'one' may have a write that 'another' lacks. In doubt it may, since that costs no more than a restart and a comparison.
function may_be_further(one, another,    has_whole_copy) {
    if (is_further(one, another)) return 1
    has_whole_copy = has_copy(one) && !is_spoilt(one)
    if (!has_whole_copy) return 0
    # A member that seems set back may have the newer data: its dump may be from a full sync that came too late for its record.
    return stream_of(one) == stream_of(another) ? reach_of(one) > sure_reach_of(another) : is_set_back(one)
}
