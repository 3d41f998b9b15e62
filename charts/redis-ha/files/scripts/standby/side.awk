# side.awk in redisha's templates/scripts/standby has the comments.





















BEGIN {
    majority = int(members / 2) + 1

    BLOCKED = "1000"

    UNREACHABLE = "silent|refusing"
    ABSENT = "silent|standby"
    OTHER_KEYS = "older|unrelated"
    SECOND_SOURCE = "writable|blocked"
    RECORD = "side term used ordered given touched planned ticket lifts source stream reached wrote synced blocks covers yields upto unique"
    NOTE = "holds expects other better heard since forwards copy behind goal asked tries retry keeps orders told diverged waits calm"
}

$1 == "own" { read_fields($0, own); me = own["member"]; now = own["now"] + 0 }
$1 == "note" { read_fields($0, before) }
$1 == "record" { read_fields($0, record) }
$1 == "kept" { read_fields($0, kept) }
$1 == "other" { read_fields($0, other) }
$1 ~ /^(redis|vote|offer|claim)$/ { read_member() }

END {
    action = decide_side()
    print action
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
function is_master(member) { return of(member, "state") == "master" }
function is_replica(member) { return of(member, "state") == "replica" }
function runs(member) { return is_master(member) || is_replica(member) }
function is_loading(member) { return of(member, "loading") == "1" }
function is_blocked(member) { return of(member, "needs") == BLOCKED }
function is_standby(member) { return of(member, "side") == "standby" }
function count_with(name, text,    member, sum) { for (member in known) sum += of(member, name) == text; return sum + 0 }
function most_have(name, text) { return count_with(name, text) >= majority }


function branch_of(history) { sub(/,.*/, "", history); return history }
function is_same_data_set(one, another) { return index(one, ".") && index(another, substr(one, 1, index(one, "."))) == 1 }
function descends(history, branch) { return branch != "" && (branch_of(history) == branch || base_on(history, branch) != "") }




function decide_side(    informed, member, successor) {
    informed = better_informed()
    if (record["side"] == "") return begin_side(informed)
    for (member in known) record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "source") return as_source(informed)
    note["holds"] = fact[me, "holds"] = is_linked(me) ? "" : before["holds"]
    if (of(informed, "side") == "source") return join_successor(informed)
    successor = successor_despite(record["yields"] "", record["covers"] "")
    if (successor == "" || successor == me) return as_standby()

    copy_record(successor)
    return "compare"
}


function better_informed(    member, best, is_candidate, is_newer) {
    for (member in known) {
        is_candidate = member != me && of(member, "side") != "" && overrules(member)
        is_newer = of(member, "term") - of(best, "term") > 0 || (of(member, "term") == of(best, "term") && is_master(member))
        if (is_candidate && (best == "" || is_newer)) best = member
    }
    return best ""
}



function successor_despite(yields, covers,    member, takes_writes) {
    if (yields == "" || !most_have("side", "source")) return ""
    for (member in known) {
        takes_writes = of(member, "side") == "source" && is_master(member) && !is_blocked(member)
        if (takes_writes && of(member, "replid") != covers) return member
    }
    return ""
}


function overrules(member,    is_void, is_new_volume, lead) {
    is_void = successor_despite(of(member, "yields"), of(member, "covers")) != ""
    if (is_void) return 0
    is_new_volume = record["side"] == "" && own["data"] != "yes"
    lead = of(member, "term") - record["term"]
    if (is_new_volume || lead > 0) return 1
    return lead == 0 && of(member, "side") != record["side"] && most_have("side", of(member, "side"))
}


function begin_as(side) {
    record["side"] = side
    record["term"] += 0
    record["used"] = higher(record["used"] + 0, higher(record["ordered"] + 0, own["take_over"] + 0))
    forget("ordered given touched planned lifts")
}


function copy_record(member,    names, i) {
    for (i = split("side term ticket source blocks covers yields upto stream reached synced", names, " "); i > 0; i--) {
        record[names[i]] = of(member, names[i])
    }
    record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "standby") forget("stream reached wrote synced")
}




function begin_side(informed,    member, is_blank, has_run, is_rebuilt, starts_as_standby) {
    is_blank = own["data"] != "yes"
    if (informed != "" && is_blank) {
        copy_record(informed)
        return "begin"
    }
    has_run = own["ran"] == "yes"
    for (member in known) if (runs(member) || of(member, "rank") != "") has_run = 1
    is_rebuilt = finds_source(is_blank)
    if (is_rebuilt) note["other"] = "source"
    note["heard"] = before["heard"] == "" ? now : before["heard"]
    starts_as_standby = is_rebuilt || (own["start_as"] == "standby" && is_blank)
    if (!has_run && starts_as_standby) {
        if (count_with("joins", "yes") < members) return "gather"
        begin_as("standby")

        record["unique"] = own["data"]
        if (is_rebuilt) record["term"] = other["term"] + 0
        return "begin"
    }

    if (!has_run && other["state"] ~ UNREACHABLE && now - note["heard"] < patience) return "look"
    begin_as("source")
    return "begin"
}




function finds_source(is_blank,    member, has_joiner) {
    if (before["other"] == "source") return 1
    if (other["side"] == "source" && (is_blank || other["term"] + 0 > 0)) return 1
    for (member in known) if (member != me && of(member, "joins") == "yes") has_joiner = 1
    return has_joiner && own["start_as"] == "source" && is_blank
}

function become_standby(term) {
    record["side"] = "standby"
    record["term"] = term
    forget("ticket blocks stream reached wrote synced")
}





function as_source(informed) {
    if (informed != "") copy_record(informed)
    if (record["side"] == "source") begin_as("source")
    if (is_replaced()) {
        become_standby(other["term"] + 0)
        record["source"] = branch_of(other["history"] "")
        record["covers"] = other["covers"]
    }
    if (record["side"] == "source") return stay_source()
    if (!is_covered()) record["unique"] = "yes"
    return "step-down"
}



function stay_source(    is_asked, has_majority) {
    note["other"] = judge_standby()
    note["copy"] = other["copy"]
    if (note["other"] ~ SECOND_SOURCE) note["since"] = before["other"] ~ SECOND_SOURCE && before["since"] != "" ? before["since"] : now
    if (note["other"] == "writable") return beside_writer()
    if (is_blocked(me)) return "serve"
    if (may_source_rest()) note["calm"] = "yes"
    if (!is_master(me)) return "serve"
    if (other["side"] != "standby") return "serve"


    is_asked = own["caller"] != "" && other["ready"] != "" && other["replid"] == of(me, "replid")
    if (is_asked) return "yield " own["caller"]


    has_majority = count_with("link", "up") + 1 >= majority
    return other["other"] == "silent" && has_majority ? "call" : "serve"
}



function may_source_rest(    is_standby_well) {
    if (is_linked(me) || note["other"] == "none") return 1
    is_standby_well = note["other"] == "standby" && other["other"] != "silent" && other["copy"] !~ /stopped|syncing/
    return is_standby_well && !refuses_writes()
}


function refuses_writes() { return is_master(me) && of(me, "good") != "" && of(me, "needs") - of(me, "good") > 0 }


function record_yield() {
    become_standby(higher(record["term"] + 0, other["term"] + 0) + 1)
    record["source"] = branch_of(own["history"] "")
    record["covers"] = of(me, "replid")
    record["yields"] = other["ticket"]
}




function is_covered(    has_blocked_copy) {
    if (!runs(me)) return is_at_other_side(kept["id"] "")
    if (is_master(me) && !is_blocked(me)) return 0

    has_blocked_copy = record["yields"] != "" && is_blocked(me) && of(me, "replid2") == record["covers"]
    if (has_blocked_copy) return 1
    return is_at_other_side(of(me, "replid")) || of(me, "replid") == other["replid"]
}



function is_at_other_side(stream,    member, copied) {
    for (member in known) {
        copied = of(member, dials_source(member) ? "replid" : "stream")
        if (is_standby(member) && same_id(stream, copied)) return 1
    }
    return same_id(stream, record["covers"] "")
}



function is_replaced(    is_promoted) {
    is_promoted = other["state"] == "master" && other["blocks"] != "" && other["term"] - record["term"] > 0
    if (!is_promoted) return 0

    if (is_same_data_set(other["history"] "", own["history"] "")) return 0
    return descends(own["history"] "", other["source"] "") || (is_master(me) && is_empty(me))
}



function judge_standby(    is_own_master) {
    if (other["side"] == "standby") return "standby"
    if (other["state"] != "master") return without_master()
    is_own_master = other["replid"] == of(me, "replid") ||
        (own["history"] != "" && branch_of(other["history"] "") == branch_of(own["history"] ""))
    if (is_own_master) return "standby"
    return other["needs"] == BLOCKED ? "blocked" : "writable"
}



function without_master(    lacks_master) {
    if (own["address"] == "") return "none"
    lacks_master = other["side"] == "source" && other["state"] == "replica"
    return other["state"] ~ /^(silent)?$/ || lacks_master ? "silent" : "refusing"
}



function beside_writer(    is_successor, is_clone, may_block, stays_unaware) {

    forget("covers")
    is_successor = record["blocks"] == own["address"] && record["term"] - other["term"] > 0
    if (!is_successor) return "serve"


    is_clone = is_heard() && now - note["since"] > 0 && other["standbys"] + 0 > 0
    if (is_clone) record["blocks"] = "lapsed"
    if (!is_master(me) || record["blocks"] == "lapsed") return "serve"
    may_block = other["history"] == "" || other["keys"] == "no" || descends(other["history"] "", record["source"] "")
    if (!is_heard()) return may_block ? "block" : "serve"


    stays_unaware = now - note["since"] >= patience && other["other"] != "standby"
    return may_block && stays_unaware ? "block" : "wake"
}





function join_successor(successor,    has_other_data, was_forced, has_rejected_writes, has_more, has_new_stream, can_join) {
    update_position()
    has_other_data = before["other"] ~ OTHER_KEYS && record["source"] != of(successor, "source")
    if (!has_other_data && must_look_again(successor)) return "await"
    was_forced = of(successor, "covers") == ""

    has_rejected_writes = index(of(successor, "history"), ".doubt-") && has_copy(me) && own["diverged"] != "yes"
    has_more = has_other_data || has_rejected_writes || (was_forced && may_be_further(me, successor) && !continues_own_copy(successor))
    has_new_stream = is_master(successor) && of(me, "replid") == of(successor, "replid")
    can_join = runs(me) && (has_new_stream || !has_more)

    if (can_join && is_replica(successor)) return "await"
    copy_record(successor)
    begin_as("source")
    forget("unique wrote")
    return can_join && is_master(successor) ? "join " successor : "compare"
}



function continues_own_copy(successor,    is_comparable) {

    is_comparable = knows_place(me) && of(me, "keys") == of(successor, "keys")
    if (!is_comparable) return 0
    return stream_of(me) == of(successor, "replid2") && of(successor, "fork") - reach_of(me) > 0
}


function must_look_again(successor) {

    if (!runs(me)) return own["on_disk"] == "yes"

    if (is_loading(me)) return 1

    return is_replica(successor) && is_linked(me) && follows_member(me)
}



function as_standby(    step) {
    note["tries"] = before["tries"]
    note["retry"] = before["retry"]
    note["expects"] = before["expects"]
    if (!runs(me)) return "rest"
    note["diverged"] = fact[me, "diverged"] = has_resynced() ? "" : own["diverged"]
    watch_source()
    step = follow_orders()
    if (step ~ /^wait /) note["waits"] = substr(step, length("wait ") + 1)
    else if (step != "") return step
    return must_lift() ? "lift" : keep_link()
}
