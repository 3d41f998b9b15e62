# Decides when a standby is promoted, which member becomes its master, and in which way. It is loaded with side.awk.
#
# Only the user's order begins a promotion. It is NUMBER@ADDRESS for standby.takeOver, or tTIME@ADDRESS for the file /data/conf/take-over,
# and counts only while standby.host has that address. An order is 'planned' once the source was seen alive after it.
# A planned order never promotes the standby without the last write of the source.
#
# A number in brackets names the invariant that a rule serves (docs/internals/standby.md#invariants):
#   [1] One writer: the two sides do not both take writes.
#   [2] No member's data is erased unseen.
#
# In each round, gather_orders sets three variables: 'wanted' is the highest standby.takeOver that counts, 'planned' lists the planned
# orders, and 'may_force' says that at least one order is not planned.

# Redis counts whole seconds, so the time of a sign of life may be wrong by this much.
BEGIN { ROUNDING = 1 }

# ---- Which orders count

# The step of this member towards a promotion, or "wait REASON", or "". A source that has already stepped down needs no order.
function follow_orders(    is_known_order) {
    take_own_orders()
    gather_orders()
    if (note["orders"] == "" && note["other"] != "yielded") return ""
    is_known_order = before["told"] != "" && note["orders"] == before["orders"]
    note["told"] = is_known_order ? before["told"] : now
    # A new order waits for one round, since the observation has the Sentinels only after a note has shown 'told'.
    return is_known_order ? when_told() : "await"
}

# Records the orders of this member with the address for which they were given. An order that is withdrawn, or whose address has
# changed, is used up, so that it cannot return with a rollback of the values.
function take_own_orders(    is_withdrawn, has_lapsed) {
    is_withdrawn = record["ordered"] - own["take_over"] > 0
    has_lapsed = record["given"] != "" && !is_for_source(record["given"] "")
    if (is_withdrawn || has_lapsed) record["used"] = higher(record["used"] + 0, record["ordered"] + 0)
    record["ordered"] = own["take_over"] - record["used"] > 0 ? own["take_over"] : ""
    record["given"] = record["ordered"] == "" ? "" : record["ordered"] "@" own["address"]
    # The order of the file ends with the file, is new when the file has a new time, and lapses when the address changes.
    if (own["touched"] == "") forget("touched")
    else if (index(record["touched"], "t" own["touched"] "@") != 1) record["touched"] = "t" own["touched"] "@" own["address"]
    else if (!is_for_source(record["touched"] "")) record["touched"] = "t" own["touched"] "@lapsed"
    show("given touched planned")
}

function is_for_source(order) { return order != "" && substr(order, index(order, "@") + 1) == own["address"] }
function lists(list, word) { return index("," list ",", "," word ",") }

# The order of one member counts for all members that name the same source, since pods see a changed ConfigMap up to a minute apart.
# The members of one term also share the ticket, so that each of them can finish a switchover.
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
    # An order may vanish for a while when its member restarts. So the last planned orders stay in the record.
    if (planned != "") record["planned"] = planned
}

# [2] An order is planned if any member has seen the source alive after it. An order with an empty standby.host is never planned,
# since it is meant to go without the source.
function add_order(name,    member, is_planned) {
    note["orders"] = note["orders"] (note["orders"] == "" ? "" : ",") name
    is_planned = lists(before["orders"] "", name) && has_lived_since_order()
    for (member in known) if (lists(of(member, "planned"), name)) is_planned = 1
    if (is_planned && own["address"] != "") planned = planned (planned == "" ? "" : ",") name
    else may_force = 1
}

# A source shows that it lives by an answer, by its stream or by a call. The answer of an empty source does not count,
# and no sign of a stalled source does.
function has_lived_since_order(    has_answered) {
    if (is_stalled()) return 0
    has_answered = note["other"] ~ /known|refusing/ || note["other"] ~ OTHER_KEYS
    return has_answered || last_sign() - before["told"] > ROUNDING
}

# An order is new in its first 'patience' seconds.
function is_order_new() { return now - note["told"] < patience }

# ---- The state of the source

# The source can step down by itself: it names an other side, and the proxies of this release can lead it to a member.
function is_heard() { return other["hears"] == "yes" && own["answers"] == "true" }

# A source is stalled if it refuses writes for lack of replicas, and the standby has its writes.
# A block does not count as such a lack, unless this member has set it.
function is_stalled(    lacks_replicas, is_blocked_by_others) {
    lacks_replicas = other["good"] != "" && other["needs"] - other["good"] > 0
    is_blocked_by_others = other["needs"] == BLOCKED && !is_for_source(record["lifts"] "")
    return note["other"] == "known" && is_heard() && lacks_replicas && !is_blocked_by_others && has_writes_of_source()
}

# [2] The standby has the writes of a stalled source if a member has reached its offset, or if this member was in sync at most LATE
# seconds ago. The offset alone can miss by a moment, since the messages of the Sentinels advance it without any write.
function has_writes_of_source(    member) {
    for (member in known) if (can_continue(member) && reach_of(member) - other["offset"] >= 0) return 1
    return can_continue(me) && note["behind"] != "" && note["behind"] + 0 <= LATE
}

# [1] A stalled source may be blocked only if no second standby copies it, and if it reaches no standby for which it could step down.
# Otherwise this release may be a clone for a rehearsal, which must leave the source alone.
function may_block_stalled(    has_second_standby) {
    has_second_standby = other["standbys"] + 0 > 1
    return is_stalled() && !has_second_standby && other["other"] != "standby"
}

# ---- Who is promoted, and how

# The successor is promoted when a majority is present, nothing speaks against the way, and it alone claims the role.
# Every member chooses the successor and the way for itself. Returns "" on the members that are not the successor.
function when_told(    has_majority, successor, way, objection, has_claimed, has_rival) {
    # [1] A minority may be cut off from a member that was promoted already.
    has_majority = most_have("side", "standby") && most_have("vote", "yes")
    if (!has_majority) return "wait majority"
    successor = choose_successor()
    way = way_to_promote(successor)
    if (way == "force") objection = against_force(successor)
    if (way == "ask" || way == "switch") objection = against_switchover(successor)
    if (objection != "") return "wait " objection
    if (way == "ask") note["waits"] = why_source_stays()
    if (successor != me) return ""
    # [1] A member claims the role, and then looks again. Of two members that do so at once, at least one sees the other's claim.
    has_claimed = of(me, "claim") != ""
    has_rival = count_with("claim", "yes") - has_claimed > 0
    if (has_rival) return ""
    if (!has_claimed) return "claim"
    if (way == "ask" && record["ticket"] == "") record["ticket"] = own["random"]
    # The settings of the source are recorded before the block replaces them.
    if (way == "switch" && other["needs"] != BLOCKED) record["lifts"] = other["needs"] "," other["lag"] "@" own["address"]
    return way
}

# While the source is known and serves, the successor is the leader, which gets the last write first. Otherwise it has the best copy.
function choose_successor(    member, successor) {
    for (member in known) {
        if (!is_standby(member)) continue
        if (successor == "") successor = member
        else if (note["other"] == "known" ? leads_before(member, successor) : is_fitter(member, successor)) successor = member
    }
    return successor
}

# [2] The better copy is fitter (is_better in copy.awk), except that a complete copy wins against any other, however far that is.
# A marked copy still wins against a member that is empty or spoilt.
function is_fitter(one, another,    are_alike) {
    are_alike = of(one, "keys") == of(another, "keys") && is_spoilt(one) == is_spoilt(another)
    if (are_alike && is_complete(one) != is_complete(another)) return is_complete(one)
    return is_better(one, another)
}

# A copy is complete if it has neither rejected a write nor missed one. All running members get the same commands, so a member may lack
# the mark only because it was away.
function is_complete(member,    each) {
    for (each in known) if (is_marked(each) && has_missed_writes(member, each)) return 0
    return !is_marked(member)
}

# 'wrote' is about LATE seconds before the last write, so a member that has stopped together with the other one has missed nothing.
function has_missed_writes(member, other_member) {
    if (!is_further(other_member, member)) return 0
    if (!knows_last_write(other_member)) return 1
    return of(member, "source") != of(other_member, "source") || of(other_member, "wrote") - likely_reach_of(member) >= 0
}

# [2] 'wrote' speaks only for the place in the record, which follows the files. Redis may be ahead of both, as while it writes its
# files after a full sync. Whatever a member has beyond its record may be writes.
function knows_last_write(member) {
    return of(member, "wrote") != "" && of(member, "stream") == stream_of(member) && of(member, "reached") - reach_of(member) >= 0
}

# There are four ways, and only the last can lose writes:
#   promote   the source has already stepped down for this standby, and the successor has its last write
#   ask       the source serves, and the successor asks it to step down
#   switch    the source serves but cannot step down, so the successor blocks it from afar
#   force     no source serves the data that was copied, so the successor goes on without it
function way_to_promote(successor) {
    if (note["other"] == "yielded" && has_last_write(successor)) return "promote"
    if (note["other"] != "known") return "force"
    if (!is_heard()) return "switch"
    # A stalled source first gets time to step down by itself.
    return may_block_stalled() && may_force && !is_order_new() ? "switch" : "ask"
}

# [2] A member has the last write of a source that has stepped down if it surely has that source's stream up to its last offset.
function has_last_write(member,    has_stream) {
    has_stream = stream_of(member) == other["covers"] || of(member, "replid2") == other["covers"]
    return has_stream && sure_reach_of(member) - other["upto"] >= 0
}

# The next three functions give the reason for which a promotion waits. reasons.sh has each reason in words for the user.

# Why a source that is asked to step down may not have done so yet.
function why_source_stays() {
    if (may_block_stalled()) return may_force ? "grace" : "stalled"
    return other["other"] == "standby" ? "declined" : "unheard"
}

# A switchover begins only if the source shows its settings, the successor is sound and in sync, and a majority has a link.
# The source still serves, so waiting costs nothing.
function against_switchover(successor,    is_current) {
    if (other["needs"] == "") return "refusing"
    if (is_marked(successor)) return "rejected"
    is_current = is_leading(successor) && most_have("link", "up")
    if (!is_current) return "behind"
    # Only the successor itself can tell whether it is in sync (measure_copy).
    return successor == me && note["calm"] != "yes" ? "behind" : ""
}

# A promotion is forced only if the source is gone or empty, an order is not planned, and the best copy is known.
function against_force(successor,    has_rival, has_no_copy, needs_copy) {
    # [1] The source runs, and this release cannot stop its writes.
    if (note["other"] == "refusing") return "refusing"
    # [2] An old copy must not replace a source that serves other keys.
    if (note["other"] ~ OTHER_KEYS) return "other-keys"
    # standby.host is empty, but a member still copies the source. The copies are compared when they stand still.
    if (note["other"] == "none" && now - streamed < patience) return "linked"
    # [2] All orders are planned, so the user expects that no write is lost.
    if (!may_force) return now - last_sign() < patience ? "alive" : "planned"
    # [1] Of two standbys that both have an order which may be forced, only the side with the newer copy goes on.
    has_rival = note["other"] == "standby" && other["orders"] != "" && other["waits"] !~ /planned|alive/
    if (has_rival && note["better"] != "here") return "both"
    # [2] The source may only be changing its master.
    if (note["other"] ~ ABSENT && now - note["heard"] < patience) return "silent"
    # [2] A member that loads its files may have the best copy.
    if (count_with("loading", "1")) return "loading"
    # [2] A standby without a copy would make its source step down later, and has nothing to offer in its place. It goes on only
    # if standby.host is empty, or if the other side is a standby that has no more. A copy of an empty source counts as a copy.
    has_no_copy = is_empty(successor) && (of(successor, "synced") == "" || is_spoilt(successor))
    needs_copy = note["other"] != "none" && note["better"] != "same"
    if (has_no_copy && needs_copy) return "no-copy"
    # [2] A member that does not answer may have the best copy, and gets some time.
    return count_with("side", "standby") < members && is_order_new() ? "missing" : ""
}

# The record of the successor: a source in a term above all that it has seen, with the place of its copy, by which the other members
# judge their own. 'has_all' says that the successor has the last write of the old source.
function record_promotion(has_all,    member, has_counted) {
    for (member in known) record["term"] = higher(record["term"] + 0, of(member, "term") + 0)
    # A source that has stepped down has counted this promotion in its own term already.
    has_counted = note["other"] == "yielded"
    record["term"] = higher(record["term"] + 1, other["term"] + (has_counted ? 0 : 1))
    record["used"] = higher(record["used"] + 0, wanted + 0)
    # [2] Members on another stream compare their copies by 'synced'. That time is wrong if the files have less than the record says.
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

# A member that has blocked the source lifts that block when no member is about to finish the switchover.
function must_lift(    can_lift) {
    can_lift = is_for_source(record["lifts"] "") && other["state"] == "master"
    if (!can_lift) return 0
    if (other["needs"] != BLOCKED) forget("lifts")
    # [1] A minority may be cut off from a member that was promoted.
    return record["lifts"] != "" && most_have("side", "standby") && count_with("claim", "yes") == 0
}
