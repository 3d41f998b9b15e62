# What a member of a standby copies, and how far it is. One member, the leader, copies the source, and the others copy the leader.


BEGIN { PING = 10; LONGEST_PAUSE = 600 }


function update_position() {
    if (same_id(kept["id"] "", record["stream"] "")) {
        record["wrote"] = kept["wrote"]
        record["reached"] = higher(record["reached"] + 0, kept["marks"] + 0)
    }
    show("source stream reached wrote ticket")
}

function watch_source(    is_absent) {
    update_position()
    note["other"] = judge_source()
    if (note["other"] == "standby") note["better"] = better_side()
    if (note["other"] == "known") record["term"] = higher(record["term"] + 0, other["term"] + 0)
    note["since"] = note["other"] == before["other"] && before["since"] != "" ? before["since"] : now
    streamed = last_of_stream()
    is_absent = note["other"] ~ /silent|standby/
    note["heard"] = is_absent && before["other"] ~ /silent|standby/ ? higher(before["heard"] + 0, last_sign()) : now

    note["forwards"] = note["other"] == "known" ? "yes" : note["other"] ~ /silent|refusing/ ? before["forwards"] : ""
    measure_copy()
}


function last_sign() { return higher(streamed, own["called"] + 0) }

function last_of_stream(    member, last) {
    for (member in known) {
        if (!runs(member) || of(member, "quiet") !~ /^[0-9]/ || follows_member(member)) continue
        last = higher(last + 0, now - of(member, "quiet"))
    }
    return last + 0
}

function follows_member(member,    host) {
    host = of(member, "follows")
    sub(/:[0-9]*$/, "", host)
    return host in known && !dials_source(member)
}


function source_name() { return other["history"] == "" ? other["run"] : branch_of(other["history"] "") }

function adopt_source() {
    if (record["source"] != source_name() && stream_of(me) != other["replid"]) forget("stream reached")
    if (record["source"] != source_name()) forget("wrote")
    record["source"] = source_name()
    forget("yields upto")
    show("source stream reached wrote")
}


function judge_source(    member, best, verdict) {
    if (other["side"] == "standby") return has_yielded() ? "yielded" : "standby"
    if (other["state"] != "master" || other["loading"] == 1) return without_master()
    if (own["accepts"] == "yes" || record["source"] == "" || is_heir(me)) adopt_source()
    for (member in known) if (has_copy(member) && (best == "" || is_better(member, best))) best = member
    verdict = best == "" ? "known" : judge_for(best)

    if (verdict == "known" && (best == "" ? !are_all_empty() : !is_empty(me))) verdict = judge_for(me)
    if (verdict == "known" && is_empty(me) && best == "") adopt_source()
    return verdict
}

function has_yielded() { return other["yields"] != "" && count_with("ticket", other["yields"] "") && other["term"] - record["term"] > 0 }
function is_heir(member) { return other["ticket"] != "" && other["ticket"] == (member == me ? record["yields"] : of(member, "yields")) }
function has_copy(member) { return of(member, "side") == "standby" && of(member, "keys") == "yes" && of(member, "loading") == "0" }
function is_empty(member) { return of(member, "keys") == "no" && of(member, "loading") == "0" }
function are_all_empty() { return count_with("keys", "no") == members && count_with("loading", "0") == members }

function judge_for(member,    branch, base, each) {
    branch = of(member, "source")
    if (branch == "" || branch == source_name() || is_on_line(member) || is_heir(member)) return "known"
    if (other["keys"] != "yes") return "empty"
    base = base_on(other["history"] "", branch)
    if (base == "" || index(substr(other["history"], 1, index(other["history"], branch)), ".empty")) return "unrelated"
    for (each in known) if (of(each, "source") == branch && of(each, "wrote") - base >= 0) return "older"
    return "known"
}



function base_on(history, branch,    at, part) {
    at = index(history, "," branch "@")
    if (at) {
        name_parts(branch_of(substr(history, at + 1)), "branch heard master saved epoch id whole", part)
        return part["whole"] + 0
    }
    sub(/-after-.*/, "", branch)
    sub(/.*[-.]/, "", branch)
    return match(history, "-after-" branch "-[0-9]+") ? substr(history, RSTART + length("-after-" branch "-")) + 0 : ""
}


function better_side() {
    if (other["keys"] != of(me, "keys")) return other["keys"] == "yes" ? "there" : "here"
    if (other["keys"] == "no" || other["term"] == record["term"] && other["synced"] == record["synced"]) return "same"
    if (other["term"] - record["term"] != 0) return other["term"] - record["term"] > 0 ? "there" : "here"
    return other["synced"] - record["synced"] > 0 ? "there" : "here"
}


function knows_place(member) { return of(member, "state") == "replica" && of(member, "offset") + 0 > 1 }
function stream_of(member) { return of(member, knows_place(member) || is_linked(member) ? "replid" : "stream") }
function reach_of(member) { return of(member, knows_place(member) || is_linked(member) ? "offset" : "reached") + 0 }
function is_linked(member) { return of(member, "link") == "up" }
function dials_source(member) { return of(member, "follows") == own["address"] }
function is_syncing(member) { return of(member, "syncing") == "1" || member == me && own["dialling"] == "yes" }
function is_on_line(member) { return stream_of(member) == other["replid"] || stream_of(member) == other["replid2"] && other["fork"] - reach_of(member) > 0 }
function can_continue(member) { return knows_place(member) && is_on_line(member) && reach_of(member) + 1 - other["backlog"] >= 0 }
function tries_of(member) { return member == me ? note["tries"] "" : of(member, "tries") }
function has_tried(member) { return tries_of(member) != "" }


function measure_copy(    is_on_stream, is_fed, synced) {
    is_on_stream = is_linked(me) && note["other"] == "known" && of(me, "replid") == other["replid"]
    is_fed = is_linked(me) && note["other"] ~ /silent|refusing/ && now - streamed <= PING + 1 && of(me, "quiet") + 0 <= PING + 1
    synced = record["synced"]

    if (synced != "" && (is_fed || before["calm"] == "yes" && knows_place(me))) synced = higher(synced + 0, now - of(me, is_linked(me) ? "quiet" : "down"))
    if (is_on_stream && before["goal"] != "" && reach_of(me) - before["goal"] >= 0) { synced = before["asked"]; before["goal"] = "" }
    if (is_on_stream && reach_of(me) - other["offset"] >= 0) synced = now
    else if (is_on_stream) {
        note["goal"] = before["goal"] == "" ? other["offset"] : before["goal"]
        note["asked"] = before["goal"] == "" ? now : before["asked"]
    }
    note["copy"] = is_on_stream || is_fed ? "current" : is_syncing(me) ? "syncing" : "stopped"
    if (synced != "") note["behind"] = higher(now - synced, 0)
    if (is_on_stream) {
        adopt_source()
        note["tries"] = note["retry"] = ""
    }
    if (own["on_disk"] != "yes" || !knows_place(me) && !is_on_stream || !is_on_stream && stream_of(me) != record["stream"]) return
    record["stream"] = stream_of(me)
    record["reached"] = reach_of(me)
    record["synced"] = synced
    if (is_on_stream && synced != "" && now - synced <= LATE) note["calm"] = "yes"
}

function keep_link(    member, leader, upstream) {
    if (note["other"] == "none" && is_linked(me) && !follows_member(me)) return "cut"
    if (note["other"] != "known" || is_syncing(me) || of(me, "loading") == "1") return "rest"
    for (member in known) if (can_lead(member) && (leader == "" || leads_before(member, leader))) leader = member
    upstream = leader == me ? own["address"] : leader ":" own["port"]

    if (is_linked(me)) return of(me, "follows") == upstream && (leader != me || stream_of(me) == other["replid"]) ? "rest" : "cut"
    if (leader == me) return copy_source()

    if (!is_linked(leader) || stream_of(leader) != other["replid"]) return "rest"

    if (is_marked(leader) && !can_continue_at(leader)) return copy_source()

    return stream_of(me) == stream_of(leader) && reach_of(me) > reach_of(leader) ? "await" : "dial " leader
}

function needs_full_sync() { return !can_continue(me) || own["resync"] == "due" }
function can_continue_at(leader) { return !needs_full_sync() && reach_of(me) + 1 - of(leader, "backlog") >= 0 }
function copy_source() { return needs_full_sync() ? before_full_sync() : "dial-source" }

function is_marked(member) { return of(member, "diverged") == "yes" }

function has_resynced() { return own["resync"] == "begun" && (is_linked(me) || can_continue(me)) }

function before_full_sync(    member, keepers) {

    if (!knows_place(me) && count_with("side", "standby") < members && of(me, "uptime") + 0 < patience) return "await"

    for (member in known) keepers += member != me && has_copy(member) && !is_syncing(member)
    if (has_copy(me) && !keepers) { note["keeps"] = "yes"; return "rest" }

    if (has_tried(me) && note["retry"] == "") note["retry"] = now + pause_after(note["tries"] + 0)
    if (note["retry"] - now > 0) return "rest"
    note["tries"]++
    note["retry"] = ""
    note["copy"] = "syncing"
    return "dial-source"
}

function pause_after(tries) { return tries == 1 ? LATE : lower(2 * pause_after(lower(tries, 10) - 1), LONGEST_PAUSE) }
function is_leading(member) { return dials_source(member) && (is_linked(member) || is_syncing(member) || member != me && of(member, "copy") == "syncing") }

function can_lead(member) {
    if (member == me) return 1
    if (of(member, "side") != "standby" || of(member, "other") ~ /empty|older|unrelated|none/) return 0

    return of(member, "other") !~ /silent|refusing/ || is_leading(member) || now - note["since"] < patience
}


function makes_way(member,    each, untried) {
    for (each in known) untried += has_copy(each) && !has_tried(each)
    return untried > 1 && has_tried(member) && pause_after(tries_of(member) + 0) > 60
}


function has_earlier_guard(    member) {
    for (member in known) if (of(member, "copy") != "" && of(member, "rules") == "") return 1
    return 0
}


function all_rank_marks(    member) {
    for (member in known) if (of(member, "copy") != "" && of(member, "rules") + 0 < 3) return 0
    return 1
}


function stands_back(member,    each) {
    if (!is_marked(member) || !all_rank_marks()) return 0
    for (each in known) if (!is_marked(each) && can_lead(each) && can_continue(each)) return 1
    return 0
}

function leads_before(one, another) {
    if (stands_back(one) != stands_back(another)) return stands_back(another)
    if (is_leading(one) != is_leading(another)) return is_leading(one)
    if (is_leading(one)) return is_linked(one) != is_linked(another) ? is_linked(one) : one < another
    if (can_continue(one) != can_continue(another)) return can_continue(one)
    if (can_continue(one) || has_earlier_guard()) {

        return is_followed(one) != is_followed(another) ? is_followed(one) : is_better(one, another)
    }
    if (makes_way(one) != makes_way(another)) return makes_way(another)
    if (has_tried(one) && has_tried(another) && tries_of(one) != tries_of(another)) return tries_of(one) - tries_of(another) < 0

    if (has_copy(one) != has_copy(another)) return has_copy(another)
    if (has_tried(one) != has_tried(another)) return has_tried(one)
    return is_further(another, one) || !is_further(one, another) && one < another
}

function is_followed(leader,    member) {
    for (member in known) if (is_linked(member) && of(member, "follows") == leader ":" own["port"]) return !follows_member(leader)
    return 0
}


function sure_reach_of(member,    files) {
    name_parts(of(member, "holds"), "id whole", files)
    if (knows_place(member) || is_linked(member) || of(member, "holds") == "") return reach_of(member)
    return same_id(files["id"] "", stream_of(member)) ? lower(files["whole"] + 0, reach_of(member)) : 0
}


function likely_reach_of(member) {
    if (has_earlier_guard()) return reach_of(member)
    return sure_reach_of(member) ? sure_reach_of(member) : lower(of(member, "wrote") + 0, reach_of(member))
}


function is_set_back(member) {
    if (!knows_place(member) || is_linked(member) || index(of(member, "holds"), short_id(stream_of(member)) ":") != 1) return 0
    return stream_of(member) != of(member, "stream") && of(member, "reached") - reach_of(member) > 0
}

function share_offsets(one, another) {
    if (stream_of(one) == stream_of(another)) return 1
    return (is_set_back(one) || is_set_back(another)) && of(one, "source") == of(another, "source") && !has_earlier_guard()
}


function is_spoilt(member) { return has_tried(member) && !knows_place(member) && !is_linked(member) }

function is_further(one, another) {
    if (of(one, "keys") != of(another, "keys")) return of(one, "keys") == "yes"
    if (is_spoilt(one) != is_spoilt(another)) return is_spoilt(another)
    if (share_offsets(one, another)) return likely_reach_of(one) > likely_reach_of(another)

    if (of(one, "stream") == stream_of(another) || of(one, "replid2") == stream_of(another) && runs(one)) return 1
    if (of(another, "stream") == stream_of(one) || of(another, "replid2") == stream_of(one) && runs(another)) return 0
    return of(one, "synced") - of(another, "synced") > 0
}

function may_be_further(one, another) {
    if (is_further(one, another)) return 1
    if (!has_copy(one) || is_spoilt(one)) return 0

    return stream_of(one) == stream_of(another) ? reach_of(one) > sure_reach_of(another) : is_set_back(one)
}

function is_better(one, another) { return is_further(one, another) || !is_further(another, one) && one < another }
