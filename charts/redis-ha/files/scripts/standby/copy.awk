# copy.awk in redisha's templates/scripts/standby has the comments.






BEGIN {

    LONGEST_QUIET = 11


    LONG_PAUSE = 60
    LONGEST_PAUSE = 600
    LAST_DOUBLING = 10

    NO_OFFSET = 1
}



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


function knows_place(member) { return is_replica(member) && of(member, "offset") + 0 > NO_OFFSET }
function shows_place(member) { return knows_place(member) || is_linked(member) }
function stream_of(member) { return of(member, shows_place(member) ? "replid" : "stream") }
function reach_of(member) { return of(member, shows_place(member) ? "offset" : "reached") + 0 }


function is_on_line(member,    is_before_fork) {
    is_before_fork = stream_of(member) == other["replid2"] && other["fork"] - reach_of(member) > 0
    return stream_of(member) == other["replid"] || is_before_fork
}


function can_continue(member) { return knows_place(member) && is_on_line(member) && reach_of(member) + 1 - other["backlog"] >= 0 }


function tries_of(member) { return member == me ? note["tries"] "" : of(member, "tries") }
function has_tried(member) { return tries_of(member) != "" }

function is_spoilt(member) { return has_tried(member) && !shows_place(member) }


function is_marked(member) { return of(member, "diverged") == "yes" }

function has_resynced() { return own["resync"] == "begun" && (is_linked(me) || can_continue(me)) }


function update_position() {
    adopt_expected()
    if (same_id(kept["id"] "", record["stream"] "")) {
        record["wrote"] = kept["wrote"]
        record["reached"] = higher(record["reached"] + 0, kept["marks"] + 0)
    }
    show("source stream reached wrote ticket")
}



function expect_stream() { note["expects"] = other["replid"] == record["stream"] ? "" : source_name() "@" other["replid"] }

function adopt_expected(    expected) {
    name_parts(before["expects"] "", "source stream", expected)
    if (!same_id(kept["id"] "", expected["stream"] "")) return
    record["source"] = expected["source"]
    record["stream"] = expected["stream"]
    record["reached"] = note["expects"] = ""
}




function watch_source(    stays_absent) {
    update_position()
    note["other"] = judge_source()
    if (note["other"] == "standby") note["better"] = better_side()
    if (note["other"] == "known") record["term"] = higher(record["term"] + 0, other["term"] + 0)
    note["since"] = note["other"] == before["other"] && before["since"] != "" ? before["since"] : now
    streamed = last_of_stream()
    stays_absent = note["other"] ~ ABSENT && before["other"] ~ ABSENT
    note["heard"] = stays_absent ? higher(before["heard"] + 0, last_sign()) : now

    if (note["other"] == "known") note["forwards"] = "yes"
    if (note["other"] ~ UNREACHABLE) note["forwards"] = before["forwards"]
    measure_copy()
    if (note["other"] == "known") expect_stream()
}


function last_sign() { return higher(streamed, own["called"] + 0) }


function last_of_stream(    member, last, hears_source) {
    for (member in known) {
        hears_source = runs(member) && of(member, "quiet") ~ /^[0-9]/ && !follows_member(member)
        if (hears_source) last = higher(last + 0, now - of(member, "quiet"))
    }
    return last + 0
}


function source_name() { return other["history"] == "" ? other["run"] : branch_of(other["history"] "") }


function adopt_source(    is_new_name) {
    is_new_name = record["source"] != source_name()
    if (is_new_name && stream_of(me) != other["replid"]) forget("stream reached")
    if (is_new_name) forget("wrote")
    record["source"] = source_name()
    forget("yields upto")
    show("source stream reached wrote")
}



function judge_source(    member, best, verdict, may_have_keys) {
    if (other["side"] == "standby") return has_yielded() ? "yielded" : "standby"
    if (other["state"] != "master" || other["loading"] == 1) return without_master()

    if (own["accepts"] == "yes" || record["source"] == "" || is_heir(me)) adopt_source()
    for (member in known) if (has_copy(member) && (best == "" || is_better(member, best))) best = member
    verdict = best == "" ? "known" : judge_for(best)

    may_have_keys = best == "" ? !are_all_empty() : !is_empty(me)
    if (verdict == "known" && may_have_keys) verdict = judge_for(me)
    if (verdict == "known" && is_empty(me) && best == "") adopt_source()
    return verdict
}


function has_yielded() { return other["yields"] != "" && count_with("ticket", other["yields"] "") && other["term"] - record["term"] > 0 }

function is_heir(member) { return other["ticket"] != "" && other["ticket"] == (member == me ? record["yields"] : of(member, "yields")) }




function judge_for(member,    branch, is_same_source, base, was_emptied, each) {
    branch = of(member, "source")
    is_same_source = branch == source_name() || is_on_line(member) || is_heir(member)
    if (branch == "" || is_same_source) return "known"
    if (other["keys"] != "yes") return "empty"
    base = base_on(other["history"] "", branch)

    was_emptied = index(substr(other["history"], 1, index(other["history"], branch)), ".empty")
    if (base == "" || was_emptied) return "unrelated"
    for (each in known) if (of(each, "source") == branch && of(each, "wrote") - base >= 0) return "older"
    return "known"
}



function base_on(history, branch,    at, part) {
    at = index(history, "," branch "@")
    if (!at) return base_on_skipped(history, branch)
    name_parts(branch_of(substr(history, at + 1)), "branch heard master saved epoch id whole", part)
    return part["whole"] + 0
}




function base_on_skipped(history, branch,    label) {
    sub(/-after-.*/, "", branch)
    sub(/.*[-.]/, "", branch)
    label = "-after-" branch "-"
    return match(history, label "[0-9]+") ? substr(history, RSTART + length(label)) + 0 : ""
}



function better_side(    lead, is_same_copy) {
    if (other["keys"] != of(me, "keys")) return other["keys"] == "yes" ? "there" : "here"
    is_same_copy = other["term"] == record["term"] && other["synced"] == record["synced"]
    if (other["keys"] == "no" || is_same_copy) return "same"
    lead = other["term"] - record["term"]
    if (lead != 0) return lead > 0 ? "there" : "here"
    return other["synced"] - record["synced"] > 0 ? "there" : "here"
}






function measure_copy(    is_on_stream, is_fed, synced, keeps_stream, may_record) {
    is_on_stream = is_linked(me) && note["other"] == "known" && of(me, "replid") == other["replid"]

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



function last_in_sync(is_on_stream, is_fed,    synced, has_rested, has_goal) {
    synced = record["synced"]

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





function keep_link(    is_busy, member, leader, is_leader_current, is_ahead) {
    if (note["other"] == "none" && is_linked(me) && !follows_member(me)) return "cut"
    is_busy = is_syncing(me) || is_loading(me)
    if (note["other"] != "known" || is_busy) return "rest"
    for (member in known) if (can_lead(member) && (leader == "" || leads_before(member, leader))) leader = member
    if (is_linked(me)) return has_right_link(leader) ? "rest" : "cut"
    if (leader == me) return copy_source()

    is_leader_current = is_linked(leader) && stream_of(leader) == other["replid"]
    if (!is_leader_current) return "rest"

    if (is_marked(leader) && !can_continue_at(leader)) return copy_source()

    is_ahead = stream_of(me) == stream_of(leader) && reach_of(me) > reach_of(leader)
    return is_ahead ? "await" : "dial " leader
}


function has_right_link(leader) {
    return leader == me ? dials_source(me) && stream_of(me) == other["replid"] : follows_leader(me, leader)
}

function follows_leader(member, leader) { return of(member, "follows") == leader ":" own["port"] }
function needs_full_sync() { return !can_continue(me) || own["resync"] == "due" }
function can_continue_at(leader) { return !needs_full_sync() && reach_of(me) + 1 - of(leader, "backlog") >= 0 }
function copy_source() { return needs_full_sync() ? before_full_sync() : "dial-source" }



function before_full_sync(    is_starting, member, keepers) {

    is_starting = !knows_place(me) && of(me, "uptime") + 0 < patience
    if (is_starting && count_with("side", "standby") < members) return "await"
    for (member in known) keepers += member != me && has_copy(member) && !is_syncing(member)
    if (has_copy(me) && !keepers) {
        note["keeps"] = "yes"
        return "rest"
    }

    if (has_tried(me) && note["retry"] == "") note["retry"] = now + pause_after(note["tries"] + 0)
    if (note["retry"] - now > 0) return "rest"
    note["tries"]++
    note["retry"] = ""
    note["copy"] = "syncing"
    return "dial-source"
}

function pause_after(tries) { return tries == 1 ? LATE : lower(2 * pause_after(lower(tries, LAST_DOUBLING) - 1), LONGEST_PAUSE) }




function is_leading(member,    notes_sync) {
    notes_sync = member != me && of(member, "copy") == "syncing"
    return dials_source(member) && (is_linked(member) || is_syncing(member) || notes_sync)
}



function can_lead(member,    rejects_source) {
    if (member == me) return 1
    rejects_source = of(member, "other") ~ /empty|none/ || of(member, "other") ~ OTHER_KEYS
    if (!is_standby(member) || rejects_source) return 0
    return of(member, "other") !~ UNREACHABLE || is_leading(member) || now - note["since"] < patience
}


function leads_before(one, another) {

    if (stands_back(one) != stands_back(another)) return stands_back(another)

    if (is_leading(one) != is_leading(another)) return is_leading(one)
    if (is_leading(one)) return is_linked(one) != is_linked(another) ? is_linked(one) : one < another

    if (can_continue(one) != can_continue(another)) return can_continue(one)
    if (!can_continue(one)) return syncs_before(one, another)

    return is_followed(one) != is_followed(another) ? is_followed(one) : is_better(one, another)
}


function syncs_before(one, another,    have_both_tried) {
    if (makes_way(one) != makes_way(another)) return makes_way(another)
    have_both_tried = has_tried(one) && has_tried(another)
    if (have_both_tried && tries_of(one) != tries_of(another)) return tries_of(one) - tries_of(another) < 0
    if (has_copy(one) != has_copy(another)) return has_copy(another)
    if (has_tried(one) != has_tried(another)) return has_tried(one)
    return is_further(another, one) || (!is_further(one, another) && one < another)
}



function makes_way(member,    each, untried) {
    for (each in known) untried += has_copy(each) && !has_tried(each)
    return untried > 1 && has_tried(member) && pause_after(tries_of(member) + 0) > LONG_PAUSE
}


function stands_back(member,    each) {
    if (!is_marked(member)) return 0
    for (each in known) if (!is_marked(each) && can_lead(each) && can_continue(each)) return 1
    return 0
}


function is_followed(leader,    member) {
    for (member in known) if (is_linked(member) && follows_leader(member, leader)) return !follows_member(leader)
    return 0
}





function sure_reach_of(member,    files) {
    name_parts(of(member, "holds"), "id whole", files)
    if (shows_place(member) || of(member, "holds") == "") return reach_of(member)
    return same_id(files["id"] "", stream_of(member)) ? lower(files["whole"] + 0, reach_of(member)) : 0
}



function likely_reach_of(member) {
    return sure_reach_of(member) ? sure_reach_of(member) : lower(of(member, "wrote") + 0, reach_of(member))
}



function is_set_back(member,    is_from_dump) {
    is_from_dump = knows_place(member) && !is_linked(member) && index(of(member, "holds"), short_id(stream_of(member)) ":") == 1
    return is_from_dump && stream_of(member) != of(member, "stream") && of(member, "reached") - reach_of(member) > 0
}



function share_offsets(one, another) {
    if (stream_of(one) == stream_of(another)) return 1
    return (is_set_back(one) || is_set_back(another)) && of(one, "source") == of(another, "source")
}


function has_passed(one, another) {
    return of(one, "stream") == stream_of(another) || (runs(one) && of(one, "replid2") == stream_of(another))
}



function is_further(one, another) {
    if (of(one, "keys") != of(another, "keys")) return of(one, "keys") == "yes"
    if (is_spoilt(one) != is_spoilt(another)) return is_spoilt(another)
    if (share_offsets(one, another)) return likely_reach_of(one) > likely_reach_of(another)
    if (has_passed(one, another)) return 1
    if (has_passed(another, one)) return 0
    return of(one, "synced") - of(another, "synced") > 0
}


function is_better(one, another) { return is_further(one, another) || (!is_further(another, one) && one < another) }


function may_be_further(one, another,    has_whole_copy) {
    if (is_further(one, another)) return 1
    has_whole_copy = has_copy(one) && !is_spoilt(one)
    if (!has_whole_copy) return 0

    return stream_of(one) == stream_of(another) ? reach_of(one) > sure_reach_of(another) : is_set_back(one)
}
