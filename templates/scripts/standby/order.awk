# When a standby is promoted. An order is NUMBER@ADDRESS for standby.takeOver, or tTIME@ADDRESS for the file, and counts only with that
# address of the source. Once the source has been seen alive after it, it is planned: it never promotes without the last write.

function follow_orders() {
    take_own_orders()
    gather_orders()
    if (note["orders"] == "" && note["other"] != "yielded") return ""
    note["told"] = before["told"] == "" || note["orders"] != before["orders"] ? now : before["told"]
    # The Sentinels are asked from the round after the order on.
    return before["told"] != "" && note["orders"] == before["orders"] ? when_told() : "await"
}

function take_own_orders() {
    # An order that is withdrawn, or whose host has changed, must not return with a rollback.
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

# Pods see a changed ConfigMap up to a minute apart, so the order of one member counts for all that name the same source.
function gather_orders(    member, touched) {
    for (member in known) {
        if (is_for_source(of(member, "given")) && of(member, "given") - record["used"] > 0) wanted = higher(wanted + 0, of(member, "given") + 0)
        if (is_for_source(of(member, "touched"))) touched = higher(touched + 0, substr(of(member, "touched"), 2) + 0)
        if (record["ticket"] == "" && of(member, "side") == "standby" && of(member, "term") == record["term"]) record["ticket"] = of(member, "ticket")
    }
    # A member that restarts may hide an order for a while, so the last planned ones stay in the record.
    if (wanted) add_order(wanted "")
    if (touched) add_order("t" touched)
    if (planned != "") record["planned"] = planned
}

function add_order(name,    member, is_planned) {
    note["orders"] = note["orders"] (note["orders"] == "" ? "" : ",") name
    for (member in known) is_planned += lists(of(member, "planned"), name)
    if (lists(before["orders"] "", name) && has_lived_since_order()) is_planned = 1
    # An order with an empty host is meant to go without the source.
    if (is_planned && own["address"] != "") planned = planned (planned == "" ? "" : ",") name
    else may_force = 1
}

# A source shows that it lives by an answer, its stream or a call. Redis counts whole seconds.
function has_lived_since_order() {
    if (is_stalled()) return 0
    return note["other"] ~ /known|refusing|older|unrelated/ || last_sign() - before["told"] > 1
}

# A source is stalled if it refuses writes for lack of replicas, and the standby has its writes.
function is_stalled(    lacks_replicas, is_blocked_by_others) {
    lacks_replicas = other["good"] != "" && other["needs"] - other["good"] > 0
    is_blocked_by_others = other["needs"] == BLOCKED && !is_for_source(record["lifts"] "")
    return note["other"] == "known" && is_heard() && lacks_replicas && !is_blocked_by_others && has_writes_of_source()
}

# [2] The messages of the Sentinels advance the offset of a source that takes no writes, so an offset alone can miss by a moment.
function has_writes_of_source(    member) {
    for (member in known) if (can_continue(member) && reach_of(member) - other["offset"] >= 0) return 1
    return can_continue(me) && note["behind"] != "" && note["behind"] + 0 <= LATE
}

# [1] So that no rehearsal blocks a stalled source, it must have no further standby, and reach none for which it could step down.
function may_block_stalled() { return is_stalled() && other["standbys"] + 0 <= 1 && other["other"] != "standby" }

function is_order_new() { return now - note["told"] < patience }

# What this member does for a promotion; nothing if another one is the successor.
function when_told(    successor, way, objection) {
    # [1] A minority may be cut off from a member that was promoted.
    if (count_with("side", "standby") < majority || count_with("vote", "yes") < majority) return "wait majority"
    successor = choose_successor()
    way = way_to_promote(successor)
    if (way == "force") objection = against_force(successor)
    if (way == "ask" || way == "switch") objection = against_switchover(successor)
    if (objection != "") return "wait " objection
    if (way == "ask") note["waits"] = why_source_stays()
    if (successor != me) return ""
    # [1] Of two members that claim and then look again, at least one sees the other.
    if (count_with("claim", "yes") > (of(me, "claim") != "")) return ""
    if (of(me, "claim") == "") return "claim"
    if (way == "ask" && record["ticket"] == "") record["ticket"] = own["random"]
    if (way == "switch" && other["needs"] != BLOCKED) record["lifts"] = other["needs"] "," other["lag"] "@" own["address"]
    return way
}

# A switchover promotes the member that copies the source. Any other promotion takes the best copy.
function choose_successor(    member, successor) {
    for (member in known) {
        if (of(member, "side") != "standby") continue
        if (successor == "" || (note["other"] == "known" ? leads_before(member, successor) : is_fitter(member, successor))) successor = member
    }
    return successor
}

# [2] A marked copy is the last choice, however far it is. It still goes before a member that has no whole copy.
function is_fitter(one, another,    are_alike) {
    are_alike = of(one, "keys") == of(another, "keys") && is_spoilt(one) == is_spoilt(another)
    if (are_alike && is_marked(one) != is_marked(another) && all_rank_marks()) return is_marked(another)
    return is_better(one, another)
}

# The successor asks the source to step down, blocks it (switch), finishes what the source has begun (promote), or goes without it (force).
function way_to_promote(successor) {
    if (note["other"] == "yielded" && has_last_write(successor)) return "promote"
    if (note["other"] != "known") return "force"
    if (!is_heard()) return "switch"
    # A stalled source gets time to step down by itself.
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

# The source still serves, so waiting costs nothing.
function against_switchover(successor) {
    if (other["needs"] == "") return "refusing"
    if (is_marked(successor)) return "rejected"
    if (!is_leading(successor) || count_with("link", "up") < majority) return "behind"
    return successor == me && note["calm"] != "yes" ? "behind" : ""
}

function against_force(successor) {
    # [1] It runs, and cannot be stopped.
    if (note["other"] == "refusing") return "refusing"
    # [2] An old copy does not depose a source that serves other keys.
    if (note["other"] ~ /older|unrelated/) return "other-keys"
    # The copies are compared when they stand still.
    if (note["other"] == "none" && now - streamed < patience) return "linked"
    if (!may_force) return now - last_sign() < patience ? "alive" : "planned"
    # [1] Of two standbys that both have an order, only the one with the newer copy goes on.
    if (note["other"] == "standby" && other["orders"] != "" && other["waits"] !~ /planned|alive/ && note["better"] != "here") return "both"
    # [2] It may only be changing its master.
    if (note["other"] ~ /silent|standby/ && now - note["heard"] < patience) return "silent"
    # [2] That member may have the best copy.
    if (count_with("loading", "1")) return "loading"
    # [2] A standby without a copy would depose its source later, and has nothing in its place.
    if (note["other"] != "none" && note["better"] != "same" && is_empty(successor) && (of(successor, "synced") == "" || is_spoilt(successor))) return "no-copy"
    return count_with("side", "standby") < members && is_order_new() ? "missing" : ""
}

function record_promotion(has_all,    member) {
    for (member in known) record["term"] = higher(record["term"] + 0, of(member, "term") + 0)
    record["term"] = higher(record["term"] + 1, other["term"] + (note["other"] != "yielded"))
    record["used"] = higher(record["used"] + 0, wanted + 0)
    # [2] Members on another stream compare by that time.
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

# This member has blocked the source for a switchover that nobody finishes now.
function must_lift() {
    if (!is_for_source(record["lifts"] "") || other["state"] != "master") return 0
    if (other["needs"] != BLOCKED) forget("lifts")
    # [1] A minority may be cut off from a member that was promoted.
    return record["lifts"] != "" && count_with("side", "standby") >= majority && !count_with("claim", "yes")
}
