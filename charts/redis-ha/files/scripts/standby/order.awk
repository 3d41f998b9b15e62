# order.awk in redisha's templates/scripts/standby has the comments.













BEGIN { ROUNDING = 1 }




function follow_orders(    is_known_order) {
    take_own_orders()
    gather_orders()
    if (note["orders"] == "" && note["other"] != "yielded") return ""
    is_known_order = before["told"] != "" && note["orders"] == before["orders"]
    note["told"] = is_known_order ? before["told"] : now

    return is_known_order ? when_told() : "await"
}



function take_own_orders(    is_withdrawn, has_lapsed) {
    is_withdrawn = record["ordered"] - own["take_over"] > 0
    has_lapsed = record["given"] != "" && !is_for_source(record["given"] "")
    if (is_withdrawn || has_lapsed) record["used"] = higher(record["used"] + 0, record["ordered"] + 0)
    record["ordered"] = own["take_over"] - record["used"] > 0 ? own["take_over"] : ""
    record["given"] = record["ordered"] == "" ? "" : record["ordered"] "@" own["address"]

    if (own["touched"] == "") forget("touched")
    else if (index(record["touched"], "t" own["touched"] "@") != 1) record["touched"] = "t" own["touched"] "@" own["address"]
    else if (!is_for_source(record["touched"] "")) record["touched"] = "t" own["touched"] "@lapsed"
    show("given touched planned")
}

function is_for_source(order) { return order != "" && substr(order, index(order, "@") + 1) == own["address"] }
function lists(list, word) { return index("," list ",", "," word ",") }



function gather_orders(    member, given, touched, is_peer) {
    for (member in known) {
        given = of(member, "given")
        if (is_for_source(given) && given - record["used"] > 0) wanted = higher(wanted + 0, given + 0)
        if (is_for_source(of(member, "touched"))) touched = higher(touched + 0, substr(of(member, "touched"), 2) + 0)
        is_peer = is_standby(member) && of(member, "term") == record["term"]
        if (record["ticket"] == "" && is_peer) record["ticket"] = of(member, "ticket")
    }
    if (wanted) add_order(wanted "")
    if (touched) add_order("t" touched)

    if (planned != "") record["planned"] = planned
}



function add_order(name,    member, is_planned) {
    note["orders"] = note["orders"] (note["orders"] == "" ? "" : ",") name
    is_planned = lists(before["orders"] "", name) && has_lived_since_order()
    for (member in known) if (lists(of(member, "planned"), name)) is_planned = 1
    if (is_planned && own["address"] != "") planned = planned (planned == "" ? "" : ",") name
    else may_force = 1
}



function has_lived_since_order(    has_answered) {
    if (is_stalled()) return 0
    has_answered = note["other"] ~ /known|refusing/ || note["other"] ~ OTHER_KEYS
    return has_answered || last_sign() - before["told"] > ROUNDING
}


function is_order_new() { return now - note["told"] < patience }




function is_heard() { return other["hears"] == "yes" && own["answers"] == "true" }



function is_stalled(    lacks_replicas, is_blocked_by_others) {
    lacks_replicas = other["good"] != "" && other["needs"] - other["good"] > 0
    is_blocked_by_others = other["needs"] == BLOCKED && !is_for_source(record["lifts"] "")
    return note["other"] == "known" && is_heard() && lacks_replicas && !is_blocked_by_others && has_writes_of_source()
}



function has_writes_of_source(    member) {
    for (member in known) if (can_continue(member) && reach_of(member) - other["offset"] >= 0) return 1
    return can_continue(me) && note["behind"] != "" && note["behind"] + 0 <= LATE
}



function may_block_stalled(    has_second_standby) {
    has_second_standby = other["standbys"] + 0 > 1
    return is_stalled() && !has_second_standby && other["other"] != "standby"
}





function when_told(    has_majority, successor, way, objection, has_claimed, has_rival) {

    has_majority = most_have("side", "standby") && most_have("vote", "yes")
    if (!has_majority) return "wait majority"
    successor = choose_successor()
    way = way_to_promote(successor)
    if (way == "force") objection = against_force(successor)
    if (way == "ask" || way == "switch") objection = against_switchover(successor)
    if (objection != "") return "wait " objection
    if (way == "ask") note["waits"] = why_source_stays()
    if (successor != me) return ""

    has_claimed = of(me, "claim") != ""
    has_rival = count_with("claim", "yes") - has_claimed > 0
    if (has_rival) return ""
    if (!has_claimed) return "claim"
    if (way == "ask" && record["ticket"] == "") record["ticket"] = own["random"]

    if (way == "switch" && other["needs"] != BLOCKED) record["lifts"] = other["needs"] "," other["lag"] "@" own["address"]
    return way
}


function choose_successor(    member, successor) {
    for (member in known) {
        if (!is_standby(member)) continue
        if (successor == "") successor = member
        else if (note["other"] == "known" ? leads_before(member, successor) : is_fitter(member, successor)) successor = member
    }
    return successor
}



function is_fitter(one, another,    are_alike) {
    are_alike = of(one, "keys") == of(another, "keys") && is_spoilt(one) == is_spoilt(another)
    if (are_alike && is_complete(one) != is_complete(another)) return is_complete(one)
    return is_better(one, another)
}



function is_complete(member,    each) {
    for (each in known) if (is_marked(each) && has_missed_writes(member, each)) return 0
    return !is_marked(member)
}


function has_missed_writes(member, other_member) {
    if (!is_further(other_member, member)) return 0
    if (!knows_last_write(other_member)) return 1
    return of(member, "source") != of(other_member, "source") || of(other_member, "wrote") - likely_reach_of(member) >= 0
}



function knows_last_write(member) {
    return of(member, "wrote") != "" && of(member, "stream") == stream_of(member) && of(member, "reached") - reach_of(member) >= 0
}






function way_to_promote(successor) {
    if (note["other"] == "yielded" && has_last_write(successor)) return "promote"
    if (note["other"] != "known") return "force"
    if (!is_heard()) return "switch"

    return may_block_stalled() && may_force && !is_order_new() ? "switch" : "ask"
}


function has_last_write(member,    has_stream) {
    has_stream = stream_of(member) == other["covers"] || of(member, "replid2") == other["covers"]
    return has_stream && sure_reach_of(member) - other["upto"] >= 0
}




function why_source_stays() {
    if (may_block_stalled()) return may_force ? "grace" : "stalled"
    return other["other"] == "standby" ? "declined" : "unheard"
}



function against_switchover(successor,    is_current) {
    if (other["needs"] == "") return "refusing"
    if (is_marked(successor)) return "rejected"
    is_current = is_leading(successor) && most_have("link", "up")
    if (!is_current) return "behind"

    return successor == me && note["calm"] != "yes" ? "behind" : ""
}


function against_force(successor,    has_rival, has_no_copy, needs_copy) {

    if (note["other"] == "refusing") return "refusing"

    if (note["other"] ~ OTHER_KEYS) return "other-keys"

    if (note["other"] == "none" && now - streamed < patience) return "linked"

    if (!may_force) return now - last_sign() < patience ? "alive" : "planned"

    has_rival = note["other"] == "standby" && other["orders"] != "" && other["waits"] !~ /planned|alive/
    if (has_rival && note["better"] != "here") return "both"

    if (note["other"] ~ ABSENT && now - note["heard"] < patience) return "silent"

    if (count_with("loading", "1")) return "loading"


    has_no_copy = is_empty(successor) && (of(successor, "synced") == "" || is_spoilt(successor))
    needs_copy = note["other"] != "none" && note["better"] != "same"
    if (has_no_copy && needs_copy) return "no-copy"

    return count_with("side", "standby") < members && is_order_new() ? "missing" : ""
}



function record_promotion(has_all,    member, has_counted) {
    for (member in known) record["term"] = higher(record["term"] + 0, of(member, "term") + 0)

    has_counted = note["other"] == "yielded"
    record["term"] = higher(record["term"] + 1, other["term"] + (has_counted ? 0 : 1))
    record["used"] = higher(record["used"] + 0, wanted + 0)

    if (is_set_back(me) || sure_reach_of(me) < reach_of(me)) forget("synced")
    record["stream"] = stream_of(me)
    record["reached"] = sure_reach_of(me)
    record["blocks"] = own["address"]
    record["covers"] = has_all ? stream_of(me) : ""
    if (has_counted) record["ticket"] = other["yields"]
    if (!has_all) forget("ticket")
    forget("wrote yields upto")
    begin_as("source")
}


function must_lift(    can_lift) {
    can_lift = is_for_source(record["lifts"] "") && other["state"] == "master"
    if (!can_lift) return 0
    if (other["needs"] != BLOCKED) forget("lifts")

    return record["lifts"] != "" && most_have("side", "standby") && count_with("claim", "yes") == 0
}
