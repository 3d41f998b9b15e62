# Decides for one member of a pair of source and standby. It asks nobody and changes nothing; docs/internals/standby.md has the fields.
#   own member= now= address= port= start_as= take_over= told= accepts= dialling= data= diverged= on_disk=
#   note                          what this member concluded in its last round
#   record                        what its volume says
#   other, redis member=          the other side, and each member (side_reply.awk)
#   vote, offer, claim            as in observe.sh
# It prints three lines: the action, the record that holds after it, and the next note. read_fields is that of record.awk.
BEGIN {
    majority = int(members / 2) + 1
    # The value of min-replicas-to-write with which a source is blocked, as in join.sh.
    BLOCKED = "1000"
    RECORD = "side term used ordered source stream reached synced blocks covers unique"
    NOTE = "other heard forwards copy behind goal asked told wants diverged waits"
}

$1 == "own" { read_fields($0, own); me = own["member"]; now = own["now"] + 0 }
$1 == "note" { read_fields($0, before) }
$1 == "record" { read_fields($0, record) }
$1 == "other" { read_fields($0, other) }
$1 ~ /^(redis|vote|offer|claim)$/ { read_member() }

END {
    action = decide_side()
    print action
    print as_fields(RECORD, record)
    print as_fields(NOTE, note)
}

function read_member(    f, name) {
    read_fields($0, f)
    known[f["member"]] = 1
    fact[f["member"], $1] = "yes"
    for (name in f) if ($1 != "vote") fact[f["member"], name] = f[name]
}

function as_fields(names, f,    keys, count, i, text) {
    count = split(names, keys, " ")
    for (i = 1; i <= count; i++) if (f[keys[i]] != "") text = text " " keys[i] "=" f[keys[i]]
    return substr(text, 2)
}

function of(member, name) { return fact[member, name] "" }
function runs(member) { return of(member, "state") ~ /^(master|replica)$/ }
function count_with(name, text,    member, sum) { for (member in known) sum += of(member, name) == text; return sum + 0 }
function branch_of(text) { sub(/,.*/, "", text); return text }
function is_same_data_set(one, another) { return index(one, ".") && index(another, substr(one, 1, index(one, "."))) == 1 }

function decide_side(    informed, member) {
    informed = better_informed()
    if (record["side"] == "" && own["data"] != "yes") return begin_side(informed)
    if (record["side"] == "") begin_as("source")
    for (member in known) record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "source") return as_source(informed)
    return of(informed, "side") == "source" ? join_successor(informed) : as_standby()
}

# The member whose record replaces this one. A higher term wins, and in one term the role of the majority.
function better_informed(    member, best) {
    for (member in known) {
        if (member == me || of(member, "side") == "" || !overrules(member)) continue
        if (best == "" || of(member, "term") - of(best, "term") > 0 || of(member, "term") == of(best, "term") && of(member, "state") == "master") best = member
    }
    return best ""
}

function overrules(member) {
    if (record["side"] == "" && own["data"] != "yes" || of(member, "term") - record["term"] > 0) return 1
    return of(member, "term") - record["term"] == 0 && of(member, "side") != record["side"] && count_with("side", of(member, "side")) >= majority
}

# The number with which a release gets its role is used up, so no install and no rollback is an order.
function begin_as(side) {
    record["side"] = side
    record["term"] += 0
    record["used"] = higher(record["used"] + 0, higher(record["ordered"] + 0, own["take_over"] + 0))
    record["ordered"] = ""
}

function copy_record(member,    names, i) {
    for (i = split("side term source blocks covers stream reached synced", names, " "); i > 0; i--) record[names[i]] = of(member, names[i])
    record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "standby") forget_position()
}

function forget_position() { record["stream"] = record["reached"] = record["synced"] = "" }

# This volume is new. Only a release in which all are new begins as a standby.
function begin_side(informed,    member, has_data) {
    for (member in known) has_data += runs(member) || of(member, "rank") != ""
    if (informed != "") copy_record(informed)
    else if (has_data || own["start_as"] == "source") begin_as("source")
    else if (count_with("joins", "yes") == members) begin_as("standby")
    else return "gather"
    return "begin"
}

function as_source(informed) {
    if (informed != "") copy_record(informed)
    if (is_replaced()) {
        forget_position()
        record["side"] = "standby"
        record["term"] = other["term"]
        record["source"] = branch_of(other["history"] "")
        record["covers"] = other["covers"]
        record["blocks"] = ""
    }
    begin_as(record["side"] "")
    if (record["side"] == "standby") {
        # [2] Only a planned switch proves that the other side has every write of this stream.
        if (!runs(me) || of(me, "replid") != record["covers"] && of(me, "replid") != other["replid"]) record["unique"] = "yes"
        if (of(me, "state") == "master" && of(me, "needs") != BLOCKED) record["unique"] = "yes"
        return "step-down"
    }
    note["other"] = judge_standby()
    if (note["other"] != "writable") return "serve"
    # [2] It may have taken writes since the switch.
    record["covers"] = ""
    if (of(me, "state") != "master" || is_bystander()) return "serve"
    # [1] Only the address from which this release has taken over, and never its own successor.
    return record["blocks"] == own["address"] && record["term"] - other["term"] > 0 ? "block" : "serve"
}

# A release that has keys of another data set, and is no side of a pair.
function is_bystander() {
    return other["history"] != "" && other["side"] == "" && other["keys"] == "yes" && !is_same_data_set(other["history"] "", record["source"] "")
}

# [1] The other side has taken over from this release: it has copied this data set, or it has blocked this master.
function is_replaced() {
    if (other["state"] != "master" || other["blocks"] == "" || other["term"] - record["term"] <= 0) return 0
    if (is_same_data_set(other["history"] "", own["history"] "")) return 0
    return is_same_data_set(other["source"] "", own["history"] "") || count_with("needs", BLOCKED)
}

# The proxies of a standby lead back to this release.
function judge_standby() {
    if (other["state"] != "master") return without_master()
    if (other["replid"] == of(me, "replid") || is_same_data_set(other["history"] "", own["history"] "")) return "standby"
    return other["needs"] == BLOCKED ? "blocked" : "writable"
}

function without_master() { return own["address"] == "" ? "none" : other["state"] == "silent" ? "silent" : "refusing" }

# Another member has taken over. Without a master, or with writes that it lacks, this copy is compared as at any start [2].
function join_successor(successor,    has_more) {
    has_more = of(successor, "covers") == "" && is_further(me, successor)
    if (runs(me) && !has_more && of(successor, "state") == "replica") return "rest"
    copy_record(successor)
    record["unique"] = ""
    return runs(me) && !has_more && of(successor, "state") == "master" ? "join " successor : "compare"
}

function as_standby(    order) {
    if (!runs(me)) return "rest"
    note["other"] = judge_source()
    note["heard"] = note["other"] == "silent" && before["heard"] != "" ? before["heard"] : now
    # Clients stay on their way while the source changes its master.
    note["forwards"] = note["other"] == "known" ? "yes" : note["other"] ~ /silent|refusing/ ? before["forwards"] : ""
    note["diverged"] = own["diverged"]
    if (note["other"] == "known") {
        record["source"] = source_name()
        record["term"] = higher(record["term"] + 0, other["term"] + 0)
    }
    measure_copy()
    # The Sentinels are asked from the round after the order on.
    if (is_told() && (before["told"] != "" || count_with("vote", "yes"))) order = when_told()
    if (order ~ /^wait /) note["waits"] = substr(order, length("wait ") + 1)
    else if (order != "") return order
    return keep_link()
}

# A release of redisha has a history. Of any other Redis, only the process has a name.
function source_name() { return other["history"] == "" ? other["run"] : branch_of(other["history"] "") }

# [2] A full sync erases this copy, so the source must be the one from which it came.
function judge_source() {
    if (other["state"] != "master" || other["loading"] == 1) return without_master()
    if (own["accepts"] == "yes" || record["source"] == "") return "known"
    if (count_with("keys", "no") == members && count_with("loading", "0") == members) return "known"
    if (of(me, "keys") == "no" && of(me, "loading") == "0" && count_with("source", source_name())) return "known"
    if (source_name() == record["source"] || other["replid"] == stream_of(me)) return "known"
    if (other["replid2"] == stream_of(me) && other["fork"] - reach_of(me) > 0) return "known"
    if (other["keys"] != "yes") return "empty"
    return is_same_data_set(other["history"] "", record["source"] "") && !has_started_empty() ? "known" : "unrelated"
}

# Since the branch that this member has copied.
function has_started_empty(    copied) {
    copied = index(other["history"], record["source"])
    return index(copied ? substr(other["history"], 1, copied) : other["history"], ".empty")
}

# Append-only files do not tell Redis its place, so after a restart only the record has it.
function knows_place(member) { return of(member, "state") == "replica" && of(member, "offset") + 0 > 1 }
function stream_of(member) { return of(member, knows_place(member) ? "replid" : "stream") }
function reach_of(member) { return of(member, knows_place(member) ? "offset" : "reached") + 0 }
function is_linked(member) { return of(member, "link") == "up" }
function dials_source(member) { return of(member, "follows") == own["address"] }
function is_syncing(member) { return of(member, "syncing") == "1" || member == me && own["dialling"] == "yes" }

# 'synced' is the last time of which it is known that this member has every write. The goal is the source's offset at the time 'asked'.
function measure_copy(    is_on_stream, synced) {
    is_on_stream = is_linked(me) && of(me, "replid") == other["replid"]
    synced = record["synced"]
    if (is_on_stream && before["goal"] != "" && reach_of(me) - before["goal"] >= 0) { synced = before["asked"]; before["goal"] = "" }
    if (is_on_stream && reach_of(me) - other["offset"] >= 0) synced = now
    else if (is_on_stream) {
        note["goal"] = before["goal"] == "" ? other["offset"] : before["goal"]
        note["asked"] = before["goal"] == "" ? now : before["asked"]
    }
    note["copy"] = is_on_stream ? "current" : is_syncing(me) ? "syncing" : "stopped"
    if (synced != "") note["behind"] = higher(now - synced, 0)
    if (own["on_disk"] != "yes" || !knows_place(me) || !is_on_stream && stream_of(me) != record["stream"]) return
    record["stream"] = stream_of(me)
    record["reached"] = reach_of(me)
    record["synced"] = synced
}

# One member copies the source, and the others copy that one.
function keep_link(    member, first, upstream) {
    if (note["other"] != "known") return note["other"] == "none" && is_linked(me) ? "cut" : "rest"
    if (is_syncing(me) || of(me, "loading") == "1") return "rest"
    for (member in known) if (can_lead(member) && (first == "" || leads_before(member, first))) first = member
    upstream = first == me ? own["address"] : first ":" own["port"]
    if (is_linked(me)) return of(me, "follows") == upstream && (first != me || !is_link_silent()) ? "rest" : "cut"
    # Members that start together would each take a full sync from the source.
    if (first == me && !knows_place(me) && count_with("side", "standby") < members && of(me, "uptime") + 0 < patience) return "rest"
    if (first == me) return "dial-source"
    if (!is_linked(first) || stream_of(first) != other["replid"]) return "await"
    # A member that is ahead of the one that it follows would need a full sync.
    return stream_of(me) == stream_of(first) && reach_of(me) > reach_of(first) ? "await" : "dial " first
}

function can_lead(member) { return member == me || of(member, "side") == "standby" && of(member, "other") !~ /empty|unrelated|none/ }
function is_leading(member) { return dials_source(member) && (is_linked(member) || is_syncing(member) || of(member, "copy") == "syncing") }

function leads_before(one, another) {
    if (is_leading(one) != is_leading(another)) return is_leading(one)
    if (is_leading(one)) return one < another
    # Where the source has only changed its master, the others still follow the member that copied it.
    if (is_followed(one) != is_followed(another)) return is_followed(one)
    if (knows_place(one) != knows_place(another)) return knows_place(one)
    return is_better(one, another)
}

function is_followed(first,    member) {
    for (member in known) if (is_linked(member) && of(member, "follows") == first ":" own["port"]) return dials_source(first)
    return 0
}

# The source answers a new connection, and has written what does not arrive. Redis would notice that only after repl-timeout.
function is_link_silent() { return of(me, "quiet") + 0 >= LATE && (stream_of(me) != other["replid"] || other["offset"] - reach_of(me) > 0) }

function is_further(one, another) {
    if (of(one, "keys") != of(another, "keys")) return of(one, "keys") == "yes"
    if (stream_of(one) == stream_of(another)) return reach_of(one) > reach_of(another)
    return of(one, "synced") - of(another, "synced") > 0
}

function is_better(one, another) { return is_further(one, another) || !is_further(another, one) && one < another }

# Pods see a changed ConfigMap up to a minute apart, so the order of one member counts for all.
function is_told(    member) {
    # An order that is withdrawn must not return with a rollback.
    if (record["ordered"] - own["take_over"] > 0) record["used"] = higher(record["used"] + 0, record["ordered"] + 0)
    record["ordered"] = own["take_over"] - record["used"] > 0 ? own["take_over"] : ""
    note["wants"] = own["told"] == "yes" ? "now" : record["ordered"]
    fact[me, "wants"] = note["wants"]
    for (member in known) {
        wanted = higher(wanted + 0, of(member, "wants") + 0)
        if (of(member, "wants") == "now" || wanted - record["used"] > 0) note["told"] = before["told"] == "" ? now : before["told"]
    }
    return note["told"] != ""
}

# What this member does for a take-over; nothing if another one is the successor.
function when_told(    member, successor, objection, is_planned) {
    is_planned = note["other"] == "known"
    # [1] A minority may be cut off from a member that has taken over.
    if (count_with("side", "standby") < majority || count_with("vote", "yes") < majority) return "wait majority"
    for (member in known) {
        if (of(member, "side") != "standby") continue
        if (successor == "" || (is_planned ? leads_before(member, successor) : is_better(member, successor))) successor = member
    }
    objection = is_planned ? against_switch(successor) : against_take_over(successor)
    if (objection != "") return "wait " objection
    if (successor != me) return ""
    # The copies are compared when they stand still.
    if (!is_planned && is_linked(me)) return "cut"
    # [1] Of two members that claim and then look again, at least one sees the other.
    if (count_with("claim", "yes") > (of(me, "claim") != "")) return ""
    if (of(me, "claim") == "") return "claim"
    for (member in known) record["term"] = higher(record["term"] + 0, of(member, "term") + 0)
    record["term"] = higher(record["term"] + 0, other["term"] + 0) + 1
    record["used"] = higher(record["used"] + 0, wanted)
    record["stream"] = stream_of(me)
    record["reached"] = reach_of(me)
    record["blocks"] = own["address"]
    record["covers"] = is_planned ? stream_of(me) : ""
    begin_as("source")
    return is_planned ? "switch" : "take-over"
}

# The source still serves, so waiting costs nothing.
function against_switch(successor) {
    if (other["needs"] == "") return "refusing"
    if (count_with("diverged", "yes")) return "rejected"
    if (!is_leading(successor) || count_with("link", "up") < majority) return "behind"
    if (successor == me && (note["copy"] != "current" || own["on_disk"] != "yes" || note["behind"] == "" || note["behind"] > LATE)) return "behind"
    return ""
}

function against_take_over(successor) {
    # [1] It runs, and cannot be blocked.
    if (note["other"] == "refusing") return "refusing"
    # [2] It may only be changing its master.
    if (note["other"] == "silent" && now - note["heard"] < patience) return "silent"
    # [2] A standby that has never reached its source would block it later, and has nothing in its place.
    if (note["other"] != "none" && of(successor, "synced") == "" && of(successor, "keys") != "yes") return "no-copy"
    # [2] That member may have the best copy.
    if (count_with("loading", "1")) return "loading"
    return count_with("side", "standby") < members && now - note["told"] < patience ? "missing" : ""
}
