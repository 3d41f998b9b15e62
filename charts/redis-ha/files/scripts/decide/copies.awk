# Which copy of the data is newer, and whether following a master would erase one.
#
# A rank is EPOCH:MASTER:SAVED: the number of the last failover, 1 if the member was the master then, and the time of the last write.
# A history is BRANCH,PARENT@RANK,...: each start from a disk begins a branch, and RANK is that of the copy from which it began,
# with the time up to which that copy has every write.
# A branch is DATA_SET.NAME, and NAME begins with 'empty' if there was no key at its start.

# Writes that are no more than CLOSE seconds apart count as one moment: clocks differ, and a plain failover may lose as much.
BEGIN { DAMAGED = 1; ANCESTORS = 8; CLOSE = 2 }

function read_copy(owner, f,    parts) {
    split(f["rank"], parts, ":")
    rank[owner] = f["rank"]
    copy_epoch[owner] = parts[1] + 0
    was_master[owner] = parts[2] + 0
    saved[owner] = parts[3] + 0
    in_sync_until[owner] = (f["until"] == "" ? parts[3] : f["until"]) + 0
    files[owner] = f["files"]
    last_sync[owner] = f["synced"] + 0
    copy_history[owner] = f["history"]
    copy_has_keys[owner] = f["keys"] == "yes"
}

# Append-only files have all that Redis had when it was last in sync. A replica may save a dump long after it has lost its master.
function whole_until(owner) {
    if (files[owner] == "appended") return last_sync[owner] > saved[owner] ? last_sync[owner] : saved[owner]
    return files[owner] == "dump" && !was_master[owner] ? lower(saved[owner], last_sync[owner]) : saved[owner]
}

# [2] Above 0 if the first copy is the newer one.
function lead_of(one, other) {
    if (copy_epoch[one] != copy_epoch[other]) return copy_epoch[one] - copy_epoch[other]
    return leads(one) != leads(other) ? leads(one) - leads(other) : saved[one] - saved[other]
}

# [2] The last master has all that its replicas have, unless one of them was still in sync after its files end.
function leads(owner,    other, is_old) {
    if (!was_master[owner]) return 0
    for (other in rank) {
        if (rank[other] == "" || saved[other] <= DAMAGED) continue
        # [5] The guard of an earlier version always chooses the last master, and the two would wait for each other.
        if (files[other] == "") return 1
        is_old += copy_epoch[other] == copy_epoch[owner] && lower(saved[other], whole_until(other)) > saved[owner] + CLOSE
    }
    return !is_old
}

# [2] Does the copy of this rank have the writes of the owner's, apart from those that a failover loses?
function covers(text, owner,    parts) {
    split(text, parts, ":")
    if (copy_epoch[owner] < parts[1] + 0) return 1
    # A master that missed a failover may have taken other writes at the same time.
    if (copy_epoch[owner] > parts[1] + 0 && parts[2] == 1) return 0
    # A master may have taken writes in the very second in which it lost its replicas.
    if (was_master[owner]) return saved[owner] < parts[3] + 0
    return saved[owner] <= parts[3] + CLOSE
}

function branch_of(text) { sub(/,.*/, "", text); return text }
function saved_of(text) { sub(/.*:/, "", text); return text + 0 }
function data_set_of(text) { sub(/[.].*/, "", text); return text }

# Is this copy a part of that history: on its branch, or on an earlier one and no newer than the copy that won there?
function is_part_of(text, owner,    own, entries, i, parts) {
    own = branch_of(copy_history[owner])
    if (own == branch_of(text)) return 1
    for (i = split(text, entries, ","); i > 1; i--) {
        split(entries[i], parts, "@")
        if (parts[1] != own) continue
        # A start from an empty copy must not cost all keys.
        if (entries[i - 1] ~ /[.]empty/ && saved[owner] > saved_of(parts[2])) return 0
        return covers(parts[2], owner)
    }
    return 0
}

# [2] A master of an earlier version has no history. The copy is then held until one with a history runs.
function would_erase(master, owner) {
    return copy_has_keys[owner] && history[master] != "" && !is_part_of(history[master], owner)
}

function reason_against(master, owner) {
    return data_set_of(history[master]) == data_set_of(copy_history[owner]) ? "newer" : "other-data-set"
}

function is_still_empty(master) { return !has_keys[master] && branch_of(history[master]) ~ /[.]empty/ }

# Question: the history with which Redis runs on the copy in this member's offer.
function branch(    name, entries, count, i, text) {
    name = (copy_has_keys[me] ? "" : "empty-") substr(random, 1, 8)
    if (saved[me] <= DAMAGED) return substr(random, length(random) - 7) "." name
    count = split(copy_history[me], entries, ",")
    text = data_set_of(entries[1]) "." name "," entries[1] "@" copy_epoch[me] ":" was_master[me] ":" whole_until(me)
    for (i = 2; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
    return text
}

# Question: this replica has another history than its master. What becomes of the copy that it held before?
function keep(    master) {
    master = follows[me]
    # The roles have changed again, and the data may be that of neither.
    if (!linked[me] || state[master] != "master" || replid[master] != replid[me]) return "wait"
    if (history[master] == "") return "hold"
    if (!would_erase(master, "held")) return "adopt " history[master]
    # [2] The Sentinels have made this member follow, without asking its guard.
    return (is_still_empty(master) ? "put-back " : "set-aside ") history[master] " " reason_against(master, "held")
}
