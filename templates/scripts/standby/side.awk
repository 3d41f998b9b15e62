# Decides the next step of one member in a pair of source and standby. It asks no server and changes no file.
# This file reads the observation and decides the member's role. copy.awk decides what a standby copies, and order.awk its promotion.
# docs/internals/standby.md has a picture of the states, and explains each action and each field of the record and the note.
#
# A number in brackets names the invariant that a rule serves (docs/internals/standby.md#invariants):
#   [1] One writer: the two sides do not both take writes.
#   [2] No member's data is erased unseen.
#
# The input has these lines, each with words KEY=VALUE:
#   own                   the values and files of this member (own_facts in sides.sh)
#   record                this member's lasting record of its role, /data/side
#   note                  what this member concluded in its last round. It is read into 'before', and 'note' is the new note.
#   kept                  the place of this member's files in the replication stream, /data/in-sync
#   other                 the answer of the Redis behind standby.host, with the record and note in its title (side_reply.awk)
#   redis member=         the same for each member of this release
#   vote member=          that member's Sentinel has answered
#   offer, claim member=  that member's Redis does not run; that member wants to become the master (observe.sh)
# The variable 'members' is the size of the release, and 'patience' is how many seconds the guard waits for a server that is silent.
#
# The output has four lines: the action, the record, the note, and the record to store once a change of sides has succeeded.
#
# All fields are read as text, so numbers are compared by their difference, or after '+ 0'.
BEGIN {
    majority = int(members / 2) + 1
    # A Redis with this min-replicas-to-write is blocked: it refuses every write (write_block.sh).
    BLOCKED = "1000"
    # These patterns group the verdicts on the other side, which the note has in its field 'other'.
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

# ---- Reading and writing fields

# Each line also counts as a fact: a member with a line 'claim' has claim=yes.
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

# Removes these fields from the record.
function forget(names,    keys, i) { for (i = split(names, keys, " "); i > 0; i--) record[keys[i]] = "" }
# Copies these fields from the record to the facts of this member, whose title is a round older than its record.
function show(names,    keys, i) { for (i = split(names, keys, " "); i > 0; i--) fact[me, keys[i]] = record[keys[i]] }

# The fact of a member with this name, or "".
function of(member, name) { return fact[member, name] "" }
function is_master(member) { return of(member, "state") == "master" }
function is_replica(member) { return of(member, "state") == "replica" }
function runs(member) { return is_master(member) || is_replica(member) }
function is_loading(member) { return of(member, "loading") == "1" }
function is_blocked(member) { return of(member, "needs") == BLOCKED }
function is_standby(member) { return of(member, "side") == "standby" }
function count_with(name, text,    member, sum) { for (member in known) sum += of(member, name) == text; return sum + 0 }
function most_have(name, text) { return count_with(name, text) >= majority }

# A history lists branches, the newest first, and the name of a branch begins with its data set and a dot (docs/internals/copies.md).
function branch_of(history) { sub(/,.*/, "", history); return history }
function is_same_data_set(one, another) { return index(one, ".") && index(another, substr(one, 1, index(one, "."))) == 1 }
function descends(history, branch) { return branch != "" && (branch_of(history) == branch || base_on(history, branch) != "") }

# ---- The role of this member

# A member acts in the role that its record has, unless other members show that the release has changed sides.
function decide_side(    informed, member, successor) {
    informed = better_informed()
    if (record["side"] == "") return begin_side(informed)
    for (member in known) record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "source") return as_source(informed)
    note["holds"] = fact[me, "holds"] = is_linked(me) ? "" : before["holds"]
    if (of(informed, "side") == "source") return join_successor(informed)
    successor = successor_despite(record["yields"] "", record["covers"] "")
    if (successor == "" || successor == me) return as_standby()
    # This member stepped down as the master, but the release has gone on as the source without it.
    copy_record(successor)
    return "compare"
}

# The member whose record replaces the record of this member, or "". Of several, the highest term wins, and in one term the master.
function better_informed(    member, best, is_candidate, is_newer) {
    for (member in known) {
        is_candidate = member != me && of(member, "side") != "" && overrules(member)
        is_newer = of(member, "term") - of(best, "term") > 0 || (of(member, "term") == of(best, "term") && is_master(member))
        if (is_candidate && (best == "" || is_newer)) best = member
    }
    return best ""
}

# [2] A master may step down and die before any other member has learnt of it. That step is void if a majority is still the source,
# and has a master that takes writes on a new stream. Returns that master, or "". The arguments are from the record of the old master.
function successor_despite(yields, covers,    member, takes_writes) {
    if (yields == "" || !most_have("side", "source")) return ""
    for (member in known) {
        takes_writes = of(member, "side") == "source" && is_master(member) && !is_blocked(member)
        if (takes_writes && of(member, "replid") != covers) return member
    }
    return ""
}

# The record of another member counts if this volume is new, if it has a higher term, or if a majority has its role in the same term.
function overrules(member,    is_void, is_new_volume, lead) {
    is_void = successor_despite(of(member, "yields"), of(member, "covers")) != ""
    if (is_void) return 0
    is_new_volume = record["side"] == "" && own["data"] != "yes"
    lead = of(member, "term") - record["term"]
    if (is_new_volume || lead > 0) return 1
    return lead == 0 && of(member, "side") != record["side"] && most_have("side", of(member, "side"))
}

# Records a role, and uses up the present standby.takeOver. So neither an install nor a rollback with that number is an order.
function begin_as(side) {
    record["side"] = side
    record["term"] += 0
    record["used"] = higher(record["used"] + 0, higher(record["ordered"] + 0, own["take_over"] + 0))
    forget("ordered given touched planned lifts")
}

# Takes over what another member knows about the release. The place of a standby's copy is that member's own, and is left out.
function copy_record(member,    names, i) {
    for (i = split("side term ticket source blocks covers yields upto stream reached synced", names, " "); i > 0; i--) {
        record[names[i]] = of(member, names[i])
    }
    record["used"] = higher(record["used"] + 0, of(member, "used") + 0)
    if (record["side"] == "standby") forget("stream reached wrote synced")
}

# The first role of a volume. An empty volume takes the role of the other members. Otherwise the member begins as a standby only if
# all volumes of the release are new, and either the other side is the source, or the values ask for a standby and the volume is empty.
# In every other case the member begins as a source, so a release that has run before keeps its data.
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
        # [2] Data on a new volume is a restored backup. It is set aside before the first full sync.
        record["unique"] = own["data"]
        if (is_rebuilt) record["term"] = other["term"] + 0
        return "begin"
    }
    # [1] DNS and network policies may not know this new pod yet, so the other side gets time to answer.
    if (!has_run && other["state"] ~ UNREACHABLE && now - note["heard"] < patience) return "look"
    begin_as("source")
    return "begin"
}

# [1] A side that is built again may still have the values of a source, although the other side has taken that role.
# The other side is the source if this member sees that, or saw it in an earlier round, or if another member has concluded it.
# A restored backup gives way only to a source that was promoted, which has a term above 0.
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

# ---- A member of the source

# A member of the source steps down if another member has done so, or if the other side was promoted in the place of this release.
# [2] Its files are then set aside (unique=yes), unless the other side is known to have all their writes.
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

# The master of a source yields to a standby that asks for a switchover, and calls a standby that cannot reach it.
# The other members only watch for a second source.
function stay_source(    is_asked, has_majority) {
    note["other"] = judge_standby()
    note["copy"] = other["copy"]
    if (note["other"] ~ SECOND_SOURCE) note["since"] = before["other"] ~ SECOND_SOURCE && before["since"] != "" ? before["since"] : now
    if (note["other"] == "writable") return beside_writer()
    if (is_blocked(me)) return "serve"
    if (may_source_rest()) note["calm"] = "yes"
    if (!is_master(me)) return "serve"
    if (other["side"] != "standby") return "serve"
    # [1] Anybody can call. But 'ready' has come through standby.host, so it is from the side that this release names.
    # Before the master yields, give_way_to in source.sh also asks the Sentinels.
    is_asked = own["caller"] != "" && other["ready"] != "" && other["replid"] == of(me, "replid")
    if (is_asked) return "yield " own["caller"]
    # [2] The call keeps the standby from taking this source for lost. A master that has no majority, with its replicas and itself,
    # may have been replaced in its own release, and does not call.
    has_majority = count_with("link", "up") + 1 >= majority
    return other["other"] == "silent" && has_majority ? "call" : "serve"
}

# A linked replica may rest, and so may a source without standby.host. Any other member rests only while the standby is well.
# A master that refuses writes never rests: it may be replaced at any moment, and no call may reach it.
function may_source_rest(    is_standby_well) {
    if (is_linked(me) || note["other"] == "none") return 1
    is_standby_well = note["other"] == "standby" && other["other"] != "silent" && other["copy"] !~ /stopped|syncing/
    return is_standby_well && !refuses_writes()
}

# This master has fewer good replicas than its min-replicas-to-write.
function refuses_writes() { return is_master(me) && of(me, "good") != "" && of(me, "needs") - of(me, "good") > 0 }

# The record of a master that steps down in a switchover. It has the next term, and the ticket of the standby that has asked.
function record_yield() {
    become_standby(higher(record["term"] + 0, other["term"] + 0) + 1)
    record["source"] = branch_of(own["history"] "")
    record["covers"] = of(me, "replid")
    record["yields"] = other["ticket"]
}

# [2] Whether the other side has every write of this member, which steps down. It has if a switchover has handed over the member's
# stream, or if that stream is the other side's own. A master that can still take writes is never covered.
# If Redis does not run, the stream of its files decides.
function is_covered(    has_blocked_copy) {
    if (!runs(me)) return is_at_other_side(kept["id"] "")
    if (is_master(me) && !is_blocked(me)) return 0
    # The Sentinels may have promoted a replica that the switchover had blocked. Its stream is new, but has no writes.
    has_blocked_copy = record["yields"] != "" && is_blocked(me) && of(me, "replid2") == record["covers"]
    if (has_blocked_copy) return 1
    return is_at_other_side(of(me, "replid")) || of(me, "replid") == other["replid"]
}

# The other side has all of a stream if the switchover has covered it, or if a member of the standby has copied it from there.
# The second case is that of a replica which gets the new source's stream through its old master, before its own guard has stepped down.
function is_at_other_side(stream,    member, copied) {
    for (member in known) {
        copied = of(member, dials_source(member) ? "replid" : "stream")
        if (is_standby(member) && same_id(stream, copied)) return 1
    }
    return same_id(stream, record["covers"] "")
}

# [1] This release is replaced if the other side was promoted in a higher term, and had copied this release.
# A master without keys has nothing to lose, and gives way whatever the other side had copied.
function is_replaced(    is_promoted) {
    is_promoted = other["state"] == "master" && other["blocks"] != "" && other["term"] - record["term"] > 0
    if (!is_promoted) return 0
    # A promotion begins a new data set, so a master with the data set of this release is no successor.
    if (is_same_data_set(other["history"] "", own["history"] "")) return 0
    return descends(own["history"] "", other["source"] "") || (is_master(me) && is_empty(me))
}

# The verdict of a source on its other side. A master there is a second source, 'writable' or 'blocked', unless it is the master of
# this release, to which a wrong standby.host or a router can lead the question back.
function judge_standby(    is_own_master) {
    if (other["side"] == "standby") return "standby"
    if (other["state"] != "master") return without_master()
    is_own_master = other["replid"] == of(me, "replid") ||
        (own["history"] != "" && branch_of(other["history"] "") == branch_of(own["history"] ""))
    if (is_own_master) return "standby"
    return other["needs"] == BLOCKED ? "blocked" : "writable"
}

# The verdict on an other side at which no master answers. The proxies of a source without a master let a replica answer, which counts
# as 'silent'. Any other answer shows a server that runs and cannot be used, which is 'refusing'.
function without_master(    lacks_master) {
    if (own["address"] == "") return "none"
    lacks_master = other["side"] == "source" && other["state"] == "replica"
    return other["state"] ~ /^(silent)?$/ || lacks_master ? "silent" : "refusing"
}

# [1] Both sides take writes. This release stops the other side only if it was promoted in the place of that address, and has the
# higher term. It blocks that old source only if it had copied its data, or if that source has no history or no keys.
function beside_writer(    is_successor, is_clone, may_block, stays_unaware) {
    # [2] The other side may have taken writes since the switchover, so this release cannot vouch for all of them.
    forget("covers")
    is_successor = record["blocks"] == own["address"] && record["term"] - other["term"] > 0
    if (!is_successor) return "serve"
    # A source that another standby still copies was not replaced. This release is then a clone, and gives up its claim for good.
    # The first look does not count, since a source that has only stood still may list the link that this release had.
    is_clone = is_heard() && now - note["since"] > 0 && other["standbys"] + 0 > 0
    if (is_clone) record["blocks"] = "lapsed"
    if (!is_master(me) || record["blocks"] == "lapsed") return "serve"
    may_block = other["history"] == "" || other["keys"] == "no" || descends(other["history"] "", record["source"] "")
    if (!is_heard()) return may_block ? "block" : "serve"
    # An old source that names its other side is woken, and steps down by itself. It is blocked only if it has had time for that,
    # and finds no standby at its standby.host, so that it cannot learn of this release.
    stays_unaware = now - note["since"] >= patience && other["other"] != "standby"
    return may_block && stays_unaware ? "block" : "wake"
}

# ---- A member of the standby

# Another member of this standby was promoted. This member follows it at once ('join') if it has no data that the successor lacks.
# [2] Otherwise, or without a master, its Redis restarts ('compare'), and the rules of a start decide whether its files are set aside.
function join_successor(successor,    has_other_data, was_forced, has_rejected_writes, has_more, has_new_stream, can_join) {
    update_position()
    has_other_data = before["other"] ~ OTHER_KEYS && record["source"] != of(successor, "source")
    if (!has_other_data && must_look_again(successor)) return "await"
    was_forced = of(successor, "covers") == ""
    # A successor that was marked has 'doubt' in the name of its branch. A sound copy may have the writes that it has rejected.
    has_rejected_writes = index(of(successor, "history"), ".doubt-") && has_copy(me) && own["diverged"] != "yes"
    has_more = has_other_data || has_rejected_writes || (was_forced && may_be_further(me, successor) && !continues_own_copy(successor))
    has_new_stream = is_master(successor) && of(me, "replid") == of(successor, "replid")
    can_join = runs(me) && (has_new_stream || !has_more)
    # The successor shows its new record a moment before its Redis becomes the master.
    if (can_join && is_replica(successor)) return "await"
    copy_record(successor)
    begin_as("source")
    forget("unique wrote")
    return can_join && is_master(successor) ? "join " successor : "compare"
}

# The successor has all of this member's copy if it left this member's stream at a later offset ('fork').
# Its record is not enough for that: it has the offset at which the promotion was decided, and more may have arrived afterwards.
function continues_own_copy(successor,    is_comparable) {
    # [2] After a restart, this member may have more than it has recorded. A failed full sync leaves an offset without its keys.
    is_comparable = knows_place(me) && of(me, "keys") == of(successor, "keys")
    if (!is_comparable) return 0
    return stream_of(me) == of(successor, "replid2") && of(successor, "fork") - reach_of(me) > 0
}

# This member compares its copy with the successor's only when the answers of both can be trusted.
function must_look_again(successor) {
    # A Redis that was ready, and has not started again, may only be slow to answer.
    if (!runs(me)) return own["on_disk"] == "yes"
    # [2] A Redis that loads its files does not show its keys yet.
    if (is_loading(me)) return 1
    # A member that copies another member may seem further than the successor only because it has answered later.
    return is_replica(successor) && is_linked(me) && follows_member(me)
}

# A member of the standby first works on a promotion. While it has no step to take for that, it lifts a block that it has left at
# the source, or else keeps its copy current.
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
