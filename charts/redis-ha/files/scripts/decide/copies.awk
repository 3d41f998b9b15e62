# Whether one copy of the data may have writes that another lacks. When in doubt, it has. docs/internals/copies.md has the fields.
# A history is BRANCH,BRANCH@RANK@POSITION,...: each start from a disk begins a branch, and notes the copy from which it began.
# A branch is DATA_SET.NAME, and NAME begins with 'empty' if there was no key at its start. It has 'doubt' if its first master had
# rejected a command.

# A history holds ANCESTORS earlier starts. File times that are no more than CLOSE seconds apart count as one moment.
BEGIN { ANCESTORS = 8; CLOSE = 2 }

# The copy itself is the first entry of its line.
function line_of(member,    own) {
    own = branch_of(copy_history[member] "")
    return own "@" rank[member] "@" position[member] substr(copy_history[member], length(own) + 1)
}

# Reads the first entry. Versions up to 1.1.0 note no position.
function read_entry(text, copy) {
    sub(/,.*/, "", text)
    name_parts(text, "branch " RANK " " POSITION, copy)
    if (text !~ /@.*@./) copy["epoch"] = copy["heard"]
}

# Notes for the log which case has given this answer.
function by(name, result) { deciding_case = name; return result }

# [2] Of two copies on one branch: may the first have a write that the base lacks, beyond what a plain failover loses?
function has_more(copy, base,    failovers_ahead) {
    if (base["whole"] == LOST_END && has_offset(copy)) return by("lost end", 1)
    if (is_counted(copy) && has_offset(base) && copy["id"] == base["id"]) return by("same stream", wrote_from(copy, base["whole"]))
    failovers_ahead = same_id(copy["id"], base["id"]) ? 0 : last_epoch(copy) - first_epoch(base)
    if (failovers_ahead < 0 && copy["epoch"] != "" && base["epoch"] != "" && base["whole"] != LOST_END) return by("earlier failover", 0)
    if (is_counted(copy) && has_offset(base) && copy["parent"] == base["id"]) return by("parent stream", wrote_from(copy, base["whole"]) || wrote_from(copy, copy["fork"]))
    if (is_counted(copy) && copy["id"] == base["parent"]) return by("parent stream", wrote_from(copy, base["fork"]))
    if (failovers_ahead > 0) return by("later failover", 1)
    if (failovers_ahead == 0 && copy["epoch"] != "" && has_offset(copy) && has_offset(base)) return by("unrelated streams", 1)
    # The record of the base is from before its master had a replica, and this copy is from after that.
    if (base["wrote"] != "" && base["id"] == "" && copy["id"] != "") return by("first replica", 1)
    return by("time only", copy["saved"] - base["saved"] > CLOSE)
}

function is_counted(copy) { return copy["whole"] != "" }
function has_offset(copy) { return is_counted(copy) && copy["whole"] != LOST_END }
function is_estimate(copy) { return has_offset(copy) && copy["wrote"] - copy["whole"] > 0 }
function wrote_from(copy, place) { return copy["wrote"] - place >= 0 }
function first_epoch(copy) { return (copy["epoch"] == "" ? copy["heard"] : copy["epoch"]) + 0 }
# Files that have changed without a record may have writes from the last failover that their member heard of.
function last_epoch(copy) { return !is_counted(copy) || is_estimate(copy) ? higher(first_epoch(copy), copy["heard"] + 0) : first_epoch(copy) }

# [2] May the copy of a member have a write that a history or line lacks? It compares the newest entries that the two have
# on one branch or stream, and leaves them in 'ours' (of the line) and 'theirs' (of the member).
function lacks(line, member,    bases, count, others, length_of_others, i, j) {
    count = split(line, bases, ",")
    length_of_others = split(line_of(member), others, ",")
    for (j = 1; j <= length_of_others; j++) {
        read_entry(others[j], theirs)
        if (theirs["wrote"] == "none") continue
        for (i = 1; i <= count; i++) {
            read_entry(bases[i], ours)
            if (ours["branch"] != theirs["branch"] && !same_id(ours["id"], theirs["id"])) continue
            # Only the branch on which the named master runs has no rank.
            if (ours["saved"] == "") return is_forgotten(theirs) ? by("forgotten failover", 1) : by("running branch", 0)
            # A start from an empty copy must not cost all keys, however close the two were.
            if (bases[i - 1] ~ /[.]empty/ && theirs["saved"] - ours["saved"] >= 0 && copy_has_keys[member]) return by("empty start", 1)
            return has_more(theirs, ours)
        }
        if (copy_has_keys[member]) return by("other branch", 1)
        # Its keys were deleted on this branch, unless that began without any.
        if (theirs["branch"] !~ /[.]empty/) return by("other branch", data_set_of(theirs["branch"]) == data_set_of(line))
    }
    return by("no common start", j > ANCESTORS)
}

# [2] This copy is from another master than the named one, and the Sentinels know of no later failover that replaced it.
function is_forgotten(copy) {
    if (same_id(copy["id"], replid[named] "") || same_id(copy["id"], replid2[named] "") || leader[me] == ordinal[named] "") return 0
    return last_epoch(copy) >= epoch[named]
}

# [2] May this member lose a write by copying the named master?
function would_erase(    own) {
    read_entry(line_of(me), own)
    if (!copy_has_keys[me]) return by("no keys", 0)
    if (predates_doubt()) return by("doubt", 1)
    if (same_id(own["id"], replid[named] "")) return by("same stream", 0)
    if (same_id(own["parent"], replid[named] "")) return by("parent stream", wrote_from(own, own["fork"]))
    if (may_be_new(named)) return by("hidden history", !same_id(own["id"], replid2[named] ""))
    # A master of an earlier version has no history, and its successor knows nothing of the volumes of that version.
    if (history[named] == "" || history[named] == first_history && own["wrote"] == "") return by("no history", 0)
    return lacks(history[named] "", me)
}

# [2] The data of the named master has lost commands since this copy was made, whatever the offsets say.
function predates_doubt(    entries, i) {
    for (i = split(history[named], entries, ","); i > 0; i--) {
        if (index(branch_of(entries[i]), "doubt-") && !index("," line_of(me), "," branch_of(entries[i]) "@")) return 1
    }
    return 0
}

# After lacks. A copy that missed more starts than a history holds cannot be compared.
function reason_against(master) {
    if (data_set_of(history[master] "") != data_set_of(copy_history[me] "")) return "other-data-set"
    return gsub(/,/, ",", history[master]) >= ANCESTORS && ours["branch"] != theirs["branch"] && saved[me] < ours["saved"] + 0 ? "older" : "newer"
}

# After lacks. May the master have deleted the keys of this copy? It may if it had keys since they parted, or began from a later copy.
function had_keys(master,    later, entries, count, i, had) {
    later = has_offset(ours) && ours["epoch"] - last_epoch(theirs) > 0 || is_estimate(theirs) && ours["saved"] - theirs["saved"] > 0
    if (later && ours["branch"] == theirs["branch"]) return 1
    count = split(history[master], entries, ",")
    for (i = 1; i <= count; i++) {
        if (index("," line_of(me), "," branch_of(entries[i]) "@")) return had
        had += branch_of(entries[i]) !~ /[.]empty/
    }
    return 0
}

# [2] While a password is switched on or off, a master may refuse to tell its history. Without keys it may have begun anew.
function may_be_new(master) { return hidden[master] && !has_keys[master] }
function branch_of(text) { sub(/[,@].*/, "", text); return text }
function data_set_of(text) { sub(/[.].*/, "", text); return text }
function is_still_empty(master) { return !has_keys[master] && branch_of(history[master] "") ~ /[.]empty/ }

# Question: what is known of the writes that the master lacks? 'redisha status' shows it.
function facts() {
    if (!would_erase() || ours["branch"] != theirs["branch"] || ours["saved"] == "") return "written=" saved[me]
    return "written=" saved[me] " since=" ours["saved"] \
        (ours["id"] == theirs["id"] && has_offset(ours) && theirs["whole"] - ours["whole"] > 0 ? " ahead=" (theirs["whole"] - ours["whole"]) : "")
}

# Question: the history with which Redis becomes a master on the copy in this member's offer.
function branch(    name, entries, count, i, text) {
    name = (copy_has_keys[me] ? "" : "empty-") (diverged[me] ? "doubt-" : "") substr(random, 1, 8)
    if (saved[me] <= DAMAGED) return substr(random, length(random) - 7) "." name
    # [2] A member of 1.2.0 with a better copy may take it for an older one. Without a base to compare it with, it keeps it.
    count = protocol[best_copy()] == 2 ? 0 : split(line_of(me), entries, ",")
    text = data_set_of(copy_history[me] "") "." name
    for (i = 1; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
    return text
}
