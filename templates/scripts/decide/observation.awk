# Reads observations and prints one action for each. It asks nobody and changes nothing. An observation is a paragraph with the
# lines of a survey (observe.sh) and:
#   question ask=NAME me=ADDRESS [random=HEX]   what the member at this address wants to know
#   last times=N seconds=N action=WORDS         the action before, how often in a row and since when
#   files kind=dump|appended base= size=        the data files of this member (files.sh), of whose last bytes so many only delete keys.
#         deletions= saved= synced= epoch=      synced is the time of their record. epoch, leader and master are from last-master.
#         leader= master= keys= history=        starts counts those that failed, and the last three are from the beginning of the dump
#         starts= gated= unchecked=             unchecked: the guard that wrote the record did not look for rejected commands
#         ctime= repl-id= repl-offset=
#   own phase= policy= unsynced= read_only=     what only this member knows (decide.sh); it stands before the survey.
#     index=                                    its number
#     diverged= holds=                          see state/mark.sh
#     appends= temporary= recorded=             see disk.awk
#   record, sample                              see record.awk
#   aside path= kind= days= size= free= bounded=   a copy that is set aside, and the room beside it
#   goal replid= offset= replicas=              how far how many members must have come
#   by-hand                                     somebody has chosen the data of this member
# The variables members, patience, interval, restores, never_master and first_history come from the settings.

# The rules in the other files read these globals. A member is known by its address, and 'me' is the one that asks.
#   named                  the member that a majority of the Sentinels names as master, or nothing
#   vote[] votes[] voters  whom the Sentinel of a member names; how many Sentinels name a member; how many have answered
#   epoch[] newest         the number of the failover since which a member is named; the highest such number
#   finds_down[] down[]    whether the Sentinel of a member finds its master down; how many Sentinels find a member down
#   failovers candidates   how many Sentinels lead a failover, and how many of those are not elected yet
#   replaced[]             a failover is replacing this member
#   state[] and others     what the Redis of a member says: see read_redis. 'linked' means that its link to its master is up.
#   rank[] and others      what a member that waits to start offers: see read_offer. 'copies' counts those offers.
#   diverged[] marked[]    the member has rejected a command; the true rank and position of its files then
#   running doubted synced how many members run, how many of those have rejected a command, and how many have copied data
#   other_masters          how many other members are masters
#   furthest               the running member outside ro_replicas that has the most data
#   unknown                the state and address of a Redis that loads, is busy or refuses this pod, or nothing
#   refusing               a member whose Sentinel refuses this pod, or nothing
#   undeclared             how many members have a Sentinel that answers, but make no offer
#   last times seconds     the action before, how often in a row, and since when. 'patience' is the usual wait in seconds.
# [1] marks a rule that serves invariant 1 of docs/internals/guard.md: one writer.
BEGIN {
    RS = ""
    FS = "\n"
    majority = int(members / 2) + 1
}

{
    forget()
    for (row = 1; row <= NF; row++) if ($row != "") read_line($row)
    sum_up()
    if (question != "why") print answer()
}

function answer() {
    if (question == "check") return check()
    if (question == "wanted") return wanted()
    if (question == "start") return start()
    if (question == "branch") return branch()
    if (question == "record") return next_record()
    if (question == "describe") return describe()
    if (question == "further") return further()
    if (question == "facts") return facts()
    if (question == "reason") return reason_to_leave()
    if (question == "follow") return follow()
    if (question == "settle") return settle()
    if (question == "tidy") return tidy()
    if (question == "leave") return leave()
    if (question == "last-writes") return last_writes()
    if (question == "repair") return repair()
    if (question == "election") return election()
    if (question == "stuck") return stuck()
    if (question == "caught-up") return caught_up()
    if (question == "successor") return successor()
    if (question == "told") return told()
    if (question == "stop") return stop()
    if (question == "copied") return copied()
    fail("the unknown question '" question "'")
}

function fail(problem) {
    print "The guard cannot decide with " problem > "/dev/stderr"
    exit 2
}

function forget() {
    delete state; delete offset; delete follows; delete linked; delete priority; delete has_keys; delete joins; delete replid
    delete vote; delete votes; delete known; delete finds_down; delete down; delete epoch; delete ordinal; delete replaced
    delete history; delete locked; delete claims; delete displaced; delete goal; delete disk; delete never_linked
    delete rank; delete was_master; delete saved; delete copy_epoch; delete copy_history; delete copy_has_keys;
    delete position; delete gated; delete closed; delete replid2; delete backlog_from; delete files; delete record; delete sample
    delete hidden; delete leader; delete ours; delete theirs; delete self; delete forked_at
    delete misled; delete foreign; delete diverged; delete marked
    question = named = last = unknown = refusing = furthest = ""
    by_hand = failovers = candidates = voters = newest = copies = joining = running = doubted = other_masters = synced = undeclared = 0
    asides = misled_voters = surveyed = 0
}

function read_line(line,    words, f) {
    split(line, words, " ")
    read_fields(line, f)
    if (words[1] == "vote") read_vote(f)
    else if (words[1] == "misled") { misled[f["member"]] = f["epoch"] + 0; misled_voters++ }
    else if (words[1] == "redis") read_redis(f)
    else if (words[1] == "offer") read_offer(f)
    else if (words[1] == "own") read_fields(line, self)
    else if (words[1] == "files") read_fields(line, files)
    else if (words[1] == "record") { read_fields(line, record); name_parts(record["behind"] "", "epoch id parent fork", behind) }
    else if (words[1] == "sample") read_fields(line, sample)
    else if (words[1] == "aside") aside[++asides] = line
    else if (words[1] == "failover") { replaced[f["replaces"]] = 1; failovers++; candidates += f["elected"] == "no" }
    else if (words[1] == "claim") claims[f["member"]] = 1
    else if (words[1] == "locked") locked[f["member"]] = 1
    else if (words[1] == "question") { question = f["ask"]; me = f["me"]; random = f["random"] }
    else if (words[1] == "last") read_last(line, f)
    else if (words[1] == "goal") read_fields(line, goal)
    else if (words[1] == "by-hand") by_hand = 1
    else if (words[1] == "unheard") { if (f["is"] != "") foreign[f["member"]] = 1 }
    else fail("the unknown line '" line "'")
}

function read_last(line, f) {
    times = f["times"] + 0
    seconds = f["seconds"] + 0
    last = substr(line, index(line, "action=") + length("action="))
}

function read_vote(f,    member, master) {
    member = f["member"]
    master = f["names"]
    vote[member] = master
    known[member] = f["known"] + 0
    ordinal[member] = f["index"] + 0
    finds_down[member] = f["master"] == "down"
    down[master] += finds_down[member]
    voters++
    votes[master]++
    if (votes[master] == majority) named = master
    if (f["epoch"] + 0 >= epoch[master] + 0) epoch[master] = f["epoch"] + 0
    if (f["epoch"] + 0 > newest) newest = f["epoch"] + 0
}

function read_redis(f,    member) {
    member = f["member"]
    if (f["state"] !~ /^(master|replica|loading|busy|refusing|closing|absent|silent|foreign)$/) fail("the unknown state '" f["state"] "'")
    if (f["state"] == "foreign") foreign[member] = 1
    state[member] = f["state"]
    if (f["diverged"] == "yes") diverged[member] = 1
    offset[member] = f["offset"] + 0
    follows[member] = f["follows"]
    linked[member] = f["link"] == "up"
    priority[member] = f["priority"] + 0
    has_keys[member] = f["keys"] == "yes"
    history[member] = f["history"]
    replid[member] = f["replid"]
    replid2[member] = f["replid2"]
    forked_at[member] = f["fork"] + 0
    backlog_from[member] = f["backlog"] + 0
    gated[member] = f["gated"] == "yes"
    hidden[member] = f["hidden"] == "yes"
    closed[member] = f["closed"] == "yes"
    disk[member] = disk_state(f, self)
    never_linked[member] = f["link"] == "never"
    if (f["joins"] == "yes") { joins[member] = 1; joining++ }
}

function read_offer(f,    member, others, i) {
    member = f["member"]
    if (f["joins"] == "yes") { joins[member] = 1; return }
    name_parts(f["rank"] "", RANK, f)
    rank[member] = f["rank"]
    if (f["diverged"] == "yes") diverged[member] = 1
    marked[member] = f["marked"] ""
    copy_epoch[member] = f["heard"] + 0
    was_master[member] = f["master"] + 0
    saved[member] = f["saved"] + 0
    leader[member] = f["leader"]
    position[member] = f["at"]
    copy_history[member] = f["history"]
    copy_has_keys[member] = f["keys"] == "yes"
    copies++
    for (i = split(f["displaces"], others, ","); i > 0; i--) displaced[others[i]] = 1
}

function sum_up(    member) {
    for (member in state) {
        surveyed++
        state[member] = likely_state(member)
        if (member in foreign) linked[member] = priority[member] = has_keys[member] = 0
        if (is_unknown(member) && state[member] " " member > unknown) unknown = state[member] " " member
        if (locked[member] && member > refusing) refusing = member
        undeclared += vote[member] != "" && rank[member] == "" && !joins[member]
        if (!runs(member)) continue
        running++
        doubted += diverged[member]
        other_masters += member != me && state[member] == "master"
        synced += has_copied(member) || linked[member]
        if (!is_read_only(member) && (furthest == "" || is_further(member, furthest))) furthest = member
    }
}

# A member that has rejected a command comes last. Then the higher offset decides, and at last the lower address.
function is_further(one, other) {
    if (diverged[one] + 0 != diverged[other] + 0) return diverged[other] + 0
    return offset[one] != offset[other] ? offset[one] > offset[other] : one < other
}

# A connection that is closed without a word comes from a server that refuses it, or from a sidecar with nothing behind it.
function likely_state(member,    pod_answers) {
    pod_answers = vote[member] != "" || locked[member]
    # [1] The answer of a server of another release says nothing about the member.
    if (member in foreign) return "silent"
    if (state[member] == "silent" && pod_answers) return "busy"
    if (state[member] != "closing") return state[member]
    # A guard makes an offer only while its Redis does not run.
    if (rank[member] != "" || joins[member]) return "absent"
    return pod_answers ? "refusing" : "silent"
}

function runs(member) { return state[member] == "master" || state[member] == "replica" }
function is_unknown(member) { return state[member] ~ /^(loading|busy|refusing)$/ }
function is_read_only(member) { return vote[member] != "" && index(never_master, " " ordinal[member] " ") > 0 }
# A replica begins at the offset 0 or 1, or at that of its dump.
function has_copied(member) { return offset[member] > 1 && !never_linked[member] }
# The guard has been given this action for at least so many seconds.
function lasted(action, limit) { return last == action && seconds >= limit }
function count_of(set,    key, sum) { for (key in set) sum += set[key]; return sum + 0 }
