# Decides for one member of a pair of source and standby. It asks nobody and changes nothing; docs/internals/standby.md has the fields.
# This file reads the observation and decides the role; copy.awk decides what a standby copies, and order.awk its promotion.
#   own                           the values and files of this member (own_facts in sides.sh)
#   note, record, kept            what it concluded in its last round, /data/side and /data/in-sync
#   other, redis member=          the other side, and each member (side_reply.awk)
#   vote, offer, claim            as in observe.sh
# It prints the action, the record, the note, and the record that holds once a change of sides has succeeded.
BEGIN {
    majority = int(members / 2) + 1

    BLOCKED = "1000"
    RECORD = "side term used ordered given touched planned ticket lifts source stream reached wrote synced blocks covers yields upto unique"
    NOTE = "rules holds other better heard since forwards copy behind goal asked tries retry keeps orders told diverged waits calm"
    note["rules"] = 3
}

$1 == "own" { read_fields($0, own); me = own["member"]; now = own["now"] + 0 }
$1 == "note" { read_fields($0, before) }
$1 == "record" { read_fields($0, record) }
$1 == "kept" { read_fields($0, kept) }
$1 == "other" { read_fields($0, other) }
$1 ~ /^(redis|vote|offer|claim)$/ { read_member() }

END {
    print action = decide_side()
    print as_fields(RECORD, record)
    print as_fields(NOTE, note)
    if (action ~ /^yield/) record_yield()
    if (action ~ /^(ask|switch|promote|force)$/) record_promotion(action != "force")
    print as_fields(RECORD, record)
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

function forget(names,    keys, i) { for (i = split(names, keys, " "); i > 0; i--) record[keys[i]] = "" }

function show(names,    keys, i) { for (i = split(names, keys, " "); i > 0; i--) fact[me, keys[i]] = record[keys[i]] }
function of(member, name) { return fact[member, name] "" }
function runs(member) { return of(member, "state") ~ /^(master|replica)$/ }
function count_with(name, text,    member, sum) { for (member in known) sum += of(member, name) == text; return sum + 0 }
function branch_of(text) { sub(/,.*/, "", text); return text }
function is_same_data_set(one, another) { return index(one, ".") && index(another, substr(one, 1, index(one, "."))) == 1 }

function decide_side(    informed, member) {
    informed = better_informed()
    if (record["side"] == "") return begin_side(informed)
    for (member in known) record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "source") return as_source(informed)
    note["holds"] = fact[me, "holds"] = is_linked(me) ? "" : before["holds"]
    if (of(informed, "side") == "source") return join_successor(informed)
    member = successor_despite(record["yields"] "", record["covers"] "")
    if (member == "" || member == me || count_with("side", "source") < majority) return as_standby()
    copy_record(member)
    return "compare"
}


function better_informed(    member, best) {
    for (member in known) {
        if (member == me || of(member, "side") == "" || !overrules(member)) continue
        if (best == "" || of(member, "term") - of(best, "term") > 0 || of(member, "term") == of(best, "term") && of(member, "state") == "master") best = member
    }
    return best ""
}


function successor_despite(yields, covers,    member) {
    for (member in known) {
        if (yields == "" || of(member, "side") != "source" || of(member, "state") != "master") continue
        if (of(member, "needs") != BLOCKED && of(member, "replid") != covers) return member
    }
    return ""
}

function overrules(member) {
    if (successor_despite(of(member, "yields"), of(member, "covers")) != "" && count_with("side", "source") >= majority) return 0
    if (record["side"] == "" && own["data"] != "yes" || of(member, "term") - record["term"] > 0) return 1
    return of(member, "term") - record["term"] == 0 && of(member, "side") != record["side"] && count_with("side", of(member, "side")) >= majority
}


function begin_as(side) {
    record["side"] = side
    record["term"] += 0
    record["used"] = higher(record["used"] + 0, higher(record["ordered"] + 0, own["take_over"] + 0))
    forget("ordered given touched planned lifts")
}

function copy_record(member,    names, i) {
    for (i = split("side term ticket source blocks covers yields upto stream reached synced", names, " "); i > 0; i--) record[names[i]] = of(member, names[i])
    record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "standby") forget("stream reached wrote synced")
}


function begin_side(informed,    member, is_old, is_rebuilt) {
    if (informed != "" && own["data"] != "yes") {
        copy_record(informed)
        return "begin"
    }
    is_old = own["ran"] == "yes"
    for (member in known) is_old += runs(member) || of(member, "rank") != ""

    is_rebuilt = before["other"] == "source" || other["side"] == "source" && (own["data"] != "yes" || other["term"] + 0 > 0)
    for (member in known) is_rebuilt += member != me && of(member, "joins") == "yes" && own["start_as"] == "source" && own["data"] != "yes"
    if (is_rebuilt) note["other"] = "source"
    note["heard"] = before["heard"] == "" ? now : before["heard"]
    if (!is_old && (is_rebuilt || own["start_as"] == "standby" && own["data"] != "yes")) {
        if (count_with("joins", "yes") < members) return "gather"
        begin_as("standby")

        record["unique"] = own["data"]
        if (is_rebuilt) record["term"] = other["term"] + 0
        return "begin"
    }

    if (!is_old && other["state"] ~ /silent|refusing/ && now - note["heard"] < patience) return "look"
    begin_as("source")
    return "begin"
}

function as_source(informed,    has_majority) {
    if (informed != "") copy_record(informed)
    if (record["side"] == "source") begin_as("source")
    if (is_replaced()) {
        become_standby(other["term"] + 0)
        record["source"] = branch_of(other["history"] "")
        record["covers"] = other["covers"]
    }
    if (record["side"] == "standby") {
        if (!is_covered()) record["unique"] = "yes"
        return "step-down"
    }
    note["other"] = judge_standby()
    note["copy"] = other["copy"]
    if (note["other"] ~ /writable|blocked/) note["since"] = before["other"] ~ /writable|blocked/ && before["since"] != "" ? before["since"] : now
    if (note["other"] == "writable") return beside_writer()
    if (of(me, "needs") == BLOCKED) return "serve"
    if (may_source_rest()) note["calm"] = "yes"
    if (of(me, "state") != "master") return "serve"
    if (is_deserted()) return "hang-up"
    if (other["side"] != "standby") return "serve"

    if (own["caller"] != "" && other["ready"] != "" && other["replid"] == of(me, "replid")) return "yield " own["caller"]

    has_majority = count_with("link", "up") + 1 >= majority
    return other["other"] == "silent" && has_majority ? "call" : "serve"
}


function may_source_rest(    is_standby_well) {
    if (is_linked(me) || note["other"] == "none") return 1
    is_standby_well = note["other"] == "standby" && other["other"] != "silent" && other["copy"] !~ /stopped|syncing/
    return is_standby_well && !refuses_writes()
}

function refuses_writes() { return of(me, "state") == "master" && of(me, "good") != "" && of(me, "needs") - of(me, "good") > 0 }



function is_deserted(    is_alone) {
    is_alone = !count_with("state", "replica") && count_with("vote", "yes") < majority
    return refuses_writes() && is_alone && of(me, "standbys") + 0 > 0
}

function become_standby(term) {
    record["side"] = "standby"
    record["term"] = term
    forget("ticket blocks stream reached wrote synced")
}

function record_yield() {
    become_standby(higher(record["term"] + 0, other["term"] + 0) + 1)
    record["source"] = branch_of(own["history"] "")
    record["covers"] = of(me, "replid")
    record["yields"] = other["ticket"]
}


function is_covered() {
    if (!runs(me)) return is_at_other_side(kept["id"] "")
    if (of(me, "state") == "master" && of(me, "needs") != BLOCKED) return 0

    if (record["yields"] != "" && of(me, "needs") == BLOCKED && of(me, "replid2") == record["covers"]) return 1
    return is_at_other_side(of(me, "replid")) || of(me, "replid") == other["replid"]
}


function is_at_other_side(stream,    member) {
    for (member in known) if (of(member, "side") == "standby" && same_id(stream, of(member, dials_source(member) ? "replid" : "stream"))) return 1
    return same_id(stream, record["covers"] "")
}


function is_replaced() {
    if (other["state"] != "master" || other["blocks"] == "" || other["term"] - record["term"] <= 0) return 0
    if (is_same_data_set(other["history"] "", own["history"] "")) return 0
    return descends(own["history"] "", other["source"] "") || of(me, "state") == "master" && of(me, "keys") == "no" && of(me, "loading") == "0"
}

function descends(history, branch) { return branch != "" && (branch_of(history) == branch || base_on(history, branch) != "") }


function judge_standby() {
    if (other["side"] == "standby") return "standby"
    if (other["state"] != "master") return without_master()
    if (other["replid"] == of(me, "replid") || branch_of(other["history"] "") == branch_of(own["history"] "") && own["history"] != "") return "standby"
    return other["needs"] == BLOCKED ? "blocked" : "writable"
}


function without_master() {
    if (own["address"] == "") return "none"
    return other["state"] ~ /^(silent)?$/ || other["side"] == "source" && other["state"] == "replica" ? "silent" : "refusing"
}

function beside_writer(    has_copied_it) {

    forget("covers")

    if (record["blocks"] != own["address"] || record["term"] - other["term"] <= 0) return "serve"


    if (is_heard() && now - note["since"] > 0 && other["standbys"] + 0 > 0) record["blocks"] = "lapsed"
    if (of(me, "state") != "master" || record["blocks"] == "lapsed") return "serve"
    has_copied_it = other["history"] == "" || other["keys"] == "no" || descends(other["history"] "", record["source"] "")
    if (!is_heard()) return has_copied_it ? "block" : "serve"

    return has_copied_it && had_time_to_step_down() && other["other"] != "standby" ? "block" : "wake"
}

function had_time_to_step_down() { return now - note["since"] >= patience }


function join_successor(successor,    has_other_data, has_more) {
    update_position()
    has_other_data = before["other"] ~ /older|unrelated/ && record["source"] != of(successor, "source")
    if (!has_other_data && must_look_again(successor)) return "await"
    has_more = of(successor, "covers") == "" && may_be_further(me, successor) && !continues_own_copy(successor) || has_other_data
    if (of(me, "replid") == of(successor, "replid") && of(successor, "state") == "master") has_more = 0
    if (runs(me) && !has_more && of(successor, "state") == "replica") return "await"
    copy_record(successor)
    begin_as("source")
    forget("unique wrote")
    return runs(me) && !has_more && of(successor, "state") == "master" ? "join " successor : "compare"
}


function continues_own_copy(member) {

    if (!knows_place(me) || of(me, "keys") != of(member, "keys")) return 0
    return stream_of(me) == of(member, "replid2") && of(member, "fork") - reach_of(me) > 0
}



function must_look_again(successor) {
    if (!runs(me)) return own["on_disk"] == "yes"

    if (of(me, "loading") == "1") return 1
    return of(successor, "state") == "replica" && is_linked(me) && follows_member(me)
}

function as_standby(    order) {
    note["tries"] = before["tries"]
    note["retry"] = before["retry"]
    if (!runs(me)) return "rest"
    note["diverged"] = fact[me, "diverged"] = has_resynced() ? "" : own["diverged"]
    watch_source()
    order = follow_orders()
    if (order ~ /^wait /) note["waits"] = substr(order, length("wait ") + 1)
    else if (order != "") return order
    return must_lift() ? "lift" : keep_link()
}
