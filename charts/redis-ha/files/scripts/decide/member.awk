# member.awk in redisha's templates/scripts/decide has the comments.





























BEGIN {
    COLUMNS = "phase      role    disk      started ready promotable stale-reads writable dump"
    add_state("waiting    any     any       no      no    -          -           -        -")
    add_state("gathering  any     any       yes     yes   -          -           -        -")

    add_state("joining    any     any       yes     no    no         no          yes      -")
    add_state("mirroring  any     first     yes     no    no         no          yes      -")
    add_state("mirroring  any     any       yes     yes   no         no          yes      -")

    add_state("copying    any     any       yes     no    no         yes         yes      -")
    add_state("standing   any     first     yes     no    no         yes         yes      -")
    add_state("standing   any     any       yes     yes   no         yes         yes      -")

    add_state("syncing    any     any       yes     no    no         no          yes      -")

    add_state("rejecting  any     any       yes     no    yes        yes         yes      -")
    add_state("recovering any     any       yes     no    yes        yes         yes      -")

    add_state("serving    any     first     yes     no    yes        yes         yes      -")
    add_state("serving    any     any       yes     yes   yes        yes         yes      -")

    add_state("restarting any     whole     -       -     -          -           -        no")
    add_state("restarting any     cramped   -       -     -          -           -        no")
    add_state("restarting any     skipped   -       -     -          -           -        no")
    add_state("restarting any     any       -       -     -          -           -        -")

    add_state("leaving    replica any       -       -     no         -           -        -")
    add_state("leaving    any     any       -       -     -          -           -        -")

    add_state("ending     alone   behind    -       -     -          -           -        yes")
    add_state("ending     alone   any       -       -     -          -           -        -")
    add_state("ending     master  behind    -       -     -          -           paused   yes")
    add_state("ending     master  any       -       -     -          -           paused   -")

    add_state("ending     replica behind    -       -     no         -           no       yes")
    add_state("ending     replica rewriting -       -     no         -           no       yes")
    add_state("ending     any     any       -       -     no         -           no       -")
}

function add_state(text) { member_states[++state_count] = text }


function wanted(    i, cell) {
    for (i = 1; i <= state_count; i++) {
        name_parts(member_states[i], COLUMNS, cell)
        if (cell["phase"] != own_phase() || !fits(cell["role"], own_role()) || !fits(cell["disk"], own_disk())) continue
        if (cell["promotable"] == "yes" && self["read_only"] == "yes") cell["promotable"] = "no"
        if (cell["promotable"] == "yes" && self["diverged"] == "yes") cell["promotable"] = "last"
        if (is_copied_by_others()) cell["stale-reads"] = "yes"
        return "writable=" cell["writable"] " promotable=" cell["promotable"] " stale-reads=" cell["stale-reads"] \
            " dump=" cell["dump"] " started=" cell["started"] " ready=" cell["ready"]
    }
    fail("the unknown phase '" self["phase"] "'")
}



function is_copied_by_others() { return self["phase"] == "joining" && self["index"] == "0" }

function fits(text, word) {
    return text == "any" || text == word || (text == "behind" && word ~ /^(first|skipped|off|scheduled|failing)$/)
}

function own_phase() {
    if (self["phase"] == "waiting" && self["policy"] == "OrderedReady" && holds_up_a_member()) return "gathering"
    if (self["phase"] == "recovering" && self["policy"] == "OrderedReady" && is_stranded() && holds_up_a_member()) return "gathering"
    if (self["phase"] == "serving" && self["holds"] != "") return "rejecting"
    if (self["phase"] == "joining" && linked[me]) return "mirroring"
    if (self["phase"] == "recovering" && self["unsynced"] == "yes") return "syncing"
    return self["phase"]
}


function is_stranded() { return last == "wait majority" && surveyed == members }

function own_role() {
    if (members == 1) return "alone"
    return runs(me) ? state[me] : state[me] == "loading" ? "master" : "unknown"
}

function own_disk() {
    if (runs(me)) return disk[me]
    return self["appends"] == "later" ? "skipped" : "unknown"
}



function holds_up_a_member(    member, earlier, present, silent) {
    if (last !~ /^(wait|failover)/ || vote[me] == "" || (named != "" && state[named] == "master")) return 0
    for (member in state) {
        earlier += vote[member] != "" && ordinal[member] < ordinal[me]
        present += vote[member] != "" || locked[member]
        silent += state[member] == "silent"
    }

    if (present == 1 && silent && seconds < patience) return 0
    return earlier == ordinal[me] && present < members
}
