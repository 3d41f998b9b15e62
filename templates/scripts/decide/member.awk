# What a member should be. The first row that fits its phase, role and disk counts, and reconcile (member.sh) applies it.
#
# phase  waiting      Redis does not run, and the guard looks for its role
#        gathering    it waits for a member that Kubernetes, with OrderedReady, creates only when this one is ready
#        joining      it is to copy the old server of a move, and has no link
#        mirroring    it copies that server
#        copying      it is part of a standby, and loads or is about to copy the source
#        standing     it is part of a standby, and is in sync or has no source to copy
#        syncing      it has started as a replica in a release with keys, and has not been in sync since
#        recovering   it is out of its place otherwise: it loads, is busy, has lost its master, or has the wrong role
#        rejecting    it would be serving, but has rejected a command of a master that had started before it
#        serving      it is the master that its Sentinel names, or in sync with that
#        restarting   the guard ends Redis, so that the copies are compared
#        leaving      the pod stops, and a master hands over, which makes it a replica
#        ending       after that; the last record follows, and then Redis ends
# role   master, replica, alone (the release has one member), or unknown (Redis does not tell)
# disk   a word of disk.awk, or unknown. "behind" stands for first, skipped, off, scheduled and failing.
#
# started       the startup probe does not end Redis, however long it takes
# ready         the readiness probe passes, so an update takes the next member
# promotable    no: its replica-priority is 0. For each "yes", a member of ro_replicas has "no", and one that has rejected
#               a command has "last": any other replica goes first.
# stale-reads   no: a replica without a link answers MASTERDOWN. yes: as redis.conf says. The first member of a move has "yes".
# writable      whether it takes writes if it is or becomes a master. no: they are refused. paused: they wait.
#               yes: as redis.conf says, but for the pauses of a hand-over, an election and a restore.
# dump          whether Redis saves one at its end. With a dash, it does if it has a rule to save.
# A dash leaves things as they are. A Redis that is busy gets its row when it answers, and a stop waits for that.
# The record is the file in-sync (record.awk).

# The numbers are invariants of docs/internals/guard.md: [1] one writer, [2] no member's data is erased unseen, [5] the release heals.
BEGIN {
    COLUMNS = "phase      role    disk      started ready promotable stale-reads writable dump"
    add_state("waiting    any     any       no      no    -          -           -        -")
    add_state("gathering  any     any       yes     yes   -          -           -        -")
    # [1] The old server is still the writer.
    add_state("joining    any     any       yes     no    no         no          yes      -")
    add_state("mirroring  any     first     yes     no    no         no          yes      -")
    add_state("mirroring  any     any       yes     yes   no         no          yes      -")
    # [1] Only an order promotes a standby.
    add_state("copying    any     any       yes     no    no         yes         yes      -")
    add_state("standing   any     first     yes     no    no         yes         yes      -")
    add_state("standing   any     any       yes     yes   no         yes         yes      -")
    # [2] Its memory may be empty, or older than its disk.
    add_state("syncing    any     any       yes     no    no         no          yes      -")
    # [2] The rollout must not go on to the members that have the true data.
    add_state("rejecting  any     any       yes     no    yes        yes         yes      -")
    add_state("recovering any     any       yes     no    yes        yes         yes      -")
    # [2] It would not survive the loss of the others. But in a crash, its memory is the best that there is.
    add_state("serving    any     first     yes     no    yes        yes         yes      -")
    add_state("serving    any     any       yes     yes   yes        yes         yes      -")
    # [5] A save could fail, and these files need none.
    add_state("restarting any     whole     -       -     -          -           -        no")
    add_state("restarting any     cramped   -       -     -          -           -        no")
    add_state("restarting any     skipped   -       -     -          -           -        no")
    add_state("restarting any     any       -       -     -          -           -        -")
    # The master may be stopping too, and must not choose this member.
    add_state("leaving    replica any       -       -     no         -           -        -")
    add_state("leaving    any     any       -       -     -          -           -        -")
    # [2] Where the files are behind, only a dump keeps the data. Where copies are compared, no write may follow the last record.
    add_state("ending     alone   behind    -       -     -          -           -        yes")
    add_state("ending     alone   any       -       -     -          -           -        -")
    add_state("ending     master  behind    -       -     -          -           paused   yes")
    add_state("ending     master  any       -       -     -          -           paused   -")
    # [2] A master may have chosen it already. A pause could cost it a full copy. In Redis 6, its rewrite may follow one.
    add_state("ending     replica behind    -       -     no         -           no       yes")
    add_state("ending     replica rewriting -       -     no         -           no       yes")
    add_state("ending     any     any       -       -     no         -           no       -")
}

function add_state(text) { member_states[++state_count] = text }

# Question: what should this member be? The cells of its row, as NAME=VALUE in the order in which they are applied.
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

# [5] In a move the others copy the first member. A replica with a password takes MASTERDOWN for a master without PSYNC, and tries
# SYNC without a pause. A link that begins so has no offset of the stream, and the release could never take over.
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

# Without a majority no replica gets a master. A survey of this member alone would find all others missing.
function is_stranded() { return last == "wait majority" && surveyed == members }

function own_role() {
    if (members == 1) return "alone"
    return runs(me) ? state[me] : state[me] == "loading" ? "master" : "unknown"
}

function own_disk() {
    if (runs(me)) return disk[me]
    return self["appends"] == "later" ? "skipped" : "unknown"
}

# [5] With OrderedReady, Kubernetes creates a member when all before it are ready. So this member holds up another if it waits without
# a master, all members before it are there, and a later one is not.
function holds_up_a_member(    member, earlier, present, silent) {
    if (last !~ /^(wait|failover)/ || vote[me] == "" || (named != "" && state[named] == "master")) return 0
    for (member in state) {
        earlier += vote[member] != "" && ordinal[member] < ordinal[me]
        present += vote[member] != "" || locked[member]
        silent += state[member] == "silent"
    }
    # A network policy may not know this pod yet.
    if (present == 1 && silent && seconds < patience) return 0
    return earlier == ordinal[me] && present < members
}
