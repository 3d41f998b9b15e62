# When a standby is promoted. An order is NUMBER@ADDRESS for standby.takeOver, or tTIME@ADDRESS for the file, and counts only with that
# address of the source. Once the source has been seen alive after it, it is planned: it never promotes without the last write.

function follow_orders() {
    take_own_orders()
    gather_orders()
    if (note["orders"] == "" && note["other"] != "yielded") return ""
    note["told"] = before["told"] == "" || note["orders"] != before["orders"] ? now : before["told"]

    return before["told"] != "" && note["orders"] == before["orders"] ? when_told() : "await"
}

function take_own_orders() {

    if (record["ordered"] - own["take_over"] > 0 || record["given"] != "" && !is_for_source(record["given"] "")) {
        record["used"] = higher(record["used"] + 0, record["ordered"] + 0)
    }
    record["ordered"] = own["take_over"] - record["used"] > 0 ? own["take_over"] : ""
    record["given"] = record["ordered"] == "" ? "" : record["ordered"] "@" own["address"]
    if (own["touched"] == "") forget("touched")
    else if (index(record["touched"], "t" own["touched"] "@") != 1) record["touched"] = "t" own["touched"] "@" own["address"]
    else if (!is_for_source(record["touched"] "")) record["touched"] = "t" own["touched"] "@lapsed"
    show("given touched planned")
}

function is_for_source(order) { return order != "" && substr(order, index(order, "@") + 1) == own["address"] }
function lists(list, word) { return index("," list ",", "," word ",") }


function gather_orders(    member, touched) {
    for (member in known) {
        if (is_for_source(of(member, "given")) && of(member, "given") - record["used"] > 0) wanted = higher(wanted + 0, of(member, "given") + 0)
        if (is_for_source(of(member, "touched"))) touched = higher(touched + 0, substr(of(member, "touched"), 2) + 0)
        if (record["ticket"] == "" && of(member, "side") == "standby" && of(member, "term") == record["term"]) record["ticket"] = of(member, "ticket")
    }

    if (wanted) add_order(wanted "")
    if (touched) add_order("t" touched)
    if (planned != "") record["planned"] = planned
}

function add_order(name,    member, is_planned) {
    note["orders"] = note["orders"] (note["orders"] == "" ? "" : ",") name
    for (member in known) is_planned += lists(of(member, "planned"), name)
    if (lists(before["orders"] "", name) && has_lived_since_order()) is_planned = 1

    if (is_planned && own["address"] != "") planned = planned (planned == "" ? "" : ",") name
    else may_force = 1
}


function has_lived_since_order() {
    if (is_stalled()) return 0
    return note["other"] ~ /known|refusing|older|unrelated/ || last_sign() - before["told"] > 1
}


function is_stalled(    lacks_replicas, is_blocked_by_others) {
    lacks_replicas = other["good"] != "" && other["needs"] - other["good"] > 0
    is_blocked_by_others = other["needs"] == BLOCKED && !is_for_source(record["lifts"] "")
    return note["other"] == "known" && is_heard() && lacks_replicas && !is_blocked_by_others && has_writes_of_source()
}


function has_writes_of_source(    member) {
    for (member in known) if (can_continue(member) && reach_of(member) - other["offset"] >= 0) return 1
    return can_continue(me) && note["behind"] != "" && note["behind"] + 0 <= LATE
}


function may_block_stalled() { return is_stalled() && other["standbys"] + 0 <= 1 && other["other"] != "standby" }

function is_order_new() { return now - note["told"] < patience }


function when_told(    successor, way, objection) {

    if (count_with("side", "standby") < majority || count_with("vote", "yes") < majority) return "wait majority"
    successor = choose_successor()
    way = way_to_promote(successor)
    if (way == "force") objection = against_force(successor)
    if (way == "ask" || way == "switch") objection = against_switchover(successor)
    if (objection != "") return "wait " objection
    if (way == "ask") note["waits"] = why_source_stays()
    if (successor != me) return ""

    if (count_with("claim", "yes") > (of(me, "claim") != "")) return ""
    if (of(me, "claim") == "") return "claim"
    if (way == "ask" && record["ticket"] == "") record["ticket"] = own["random"]
    if (way == "switch" && other["needs"] != BLOCKED) record["lifts"] = other["needs"] "," other["lag"] "@" own["address"]
    return way
}


function choose_successor(    member, successor) {
    for (member in known) {
        if (of(member, "side") != "standby") continue
        if (successor == "" || (note["other"] == "known" ? leads_before(member, successor) : is_fitter(member, successor))) successor = member
    }
    return successor
}


function is_fitter(one, another,    are_alike) {
    are_alike = of(one, "keys") == of(another, "keys") && is_spoilt(one) == is_spoilt(another)
    if (are_alike && is_marked(one) != is_marked(another) && all_rank_marks()) return is_marked(another)
    return is_better(one, another)
}


function way_to_promote(successor) {
    if (note["other"] == "yielded" && has_last_write(successor)) return "promote"
    if (note["other"] != "known") return "force"
    if (!is_heard()) return "switch"

    return may_block_stalled() && may_force && !is_order_new() ? "switch" : "ask"
}

function why_source_stays() {
    if (may_block_stalled()) return may_force ? "grace" : "stalled"
    return other["other"] == "standby" ? "declined" : "unheard"
}

function is_heard() { return other["hears"] == "yes" && own["answers"] == "true" }

function has_last_write(member) {
    return (stream_of(member) == other["covers"] || of(member, "replid2") == other["covers"]) && sure_reach_of(member) - other["upto"] >= 0
}


function against_switchover(successor) {
    if (other["needs"] == "") return "refusing"
    if (is_marked(successor)) return "rejected"
    if (!is_leading(successor) || count_with("link", "up") < majority) return "behind"
    return successor == me && note["calm"] != "yes" ? "behind" : ""
}

function against_force(successor) {

    if (note["other"] == "refusing") return "refusing"

    if (note["other"] ~ /older|unrelated/) return "other-keys"

    if (note["other"] == "none" && now - streamed < patience) return "linked"
    if (!may_force) return now - last_sign() < patience ? "alive" : "planned"

    if (note["other"] == "standby" && other["orders"] != "" && other["waits"] !~ /planned|alive/ && note["better"] != "here") return "both"

    if (note["other"] ~ /silent|standby/ && now - note["heard"] < patience) return "silent"

    if (count_with("loading", "1")) return "loading"

    if (note["other"] != "none" && note["better"] != "same" && is_empty(successor) && (of(successor, "synced") == "" || is_spoilt(successor))) return "no-copy"
    return count_with("side", "standby") < members && is_order_new() ? "missing" : ""
}

function record_promotion(has_all,    member) {
    for (member in known) record["term"] = higher(record["term"] + 0, of(member, "term") + 0)
    record["term"] = higher(record["term"] + 1, other["term"] + (note["other"] != "yielded"))
    record["used"] = higher(record["used"] + 0, wanted + 0)

    if (is_set_back(me) || sure_reach_of(me) < reach_of(me)) forget("synced")
    record["stream"] = stream_of(me)
    record["reached"] = sure_reach_of(me)
    record["blocks"] = own["address"]
    record["covers"] = has_all ? stream_of(me) : ""
    if (note["other"] == "yielded") record["ticket"] = other["yields"]
    if (!has_all) forget("ticket")
    forget("wrote yields upto")
    begin_as("source")
}


function must_lift() {
    if (!is_for_source(record["lifts"] "") || other["state"] != "master") return 0
    if (other["needs"] != BLOCKED) forget("lifts")

    return record["lifts"] != "" && count_with("side", "standby") >= majority && !count_with("claim", "yes")
}
