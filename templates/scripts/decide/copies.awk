# Whether one copy of the data has writes that another lacks.
#
# A rank is EPOCH:MASTER:SAVED: the last failover that the member heard of, 1 if it was the master then, and the time of its files.
# A position is EPOCH:ID:WHOLE:WROTE:PARENT:FORK, and a part that is not known is empty. The files have the replication stream ID, from
# the failover EPOCH, up to the offset WHOLE (0: they are older than their record). They have a write from after the offset WROTE
# (none: not on this branch). If WROTE is above WHOLE, the files end somewhere between the two.
# Up to the offset FORK, the stream is the same as the stream PARENT.
# A history is BRANCH,BRANCH@RANK@POSITION,...: each start from a disk begins a branch, and notes the copy from which it began.
# A branch is DATA_SET.NAME, and NAME begins with 'empty' if there was no key at its start.

# File times that are no more than CLOSE seconds apart count as one moment.
BEGIN { DAMAGED = 1; ANCESTORS = 8; CLOSE = 2 }

# The copy itself is the first entry of its line.
function line_of(member,    own) {
    own = branch_of(copy_history[member])
    return own "@" rank[member] "@" position[member] substr(copy_history[member], length(own) + 1)
}

function read_entry(text, copy,    parts, names, count, i) {
    count = split(text, parts, /[@:]/)
    for (i = split("branch heard master saved epoch id whole wrote parent fork", names, " "); i > 0; i--) copy[names[i]] = parts[i] ""
    # Earlier versions note no position.
    if (count <= 5) copy["epoch"] = copy["heard"]
}

# [2] Of two copies on one branch: has the other a write that the base lacks, beyond what a plain failover loses?
function is_behind(base, other,    counted, failovers_ahead, same_time) {
    same_time = higher(other["saved"] - base["saved"], base["saved"] - other["saved"]) <= CLOSE
    if (base["whole"] == "0" && other["whole"] + 0) return 1
    # Its record may tell of a write that never reached its files.
    if (other["whole"] == "0" && same_time) return 0
    counted = base["whole"] + 0 && other["whole"] != ""
    if (counted && base["id"] == other["id"]) return other["wrote"] + 0 >= base["whole"] + 0
    if (base["epoch"] != "" && other["epoch"] != "" && base["whole"] != "0" && (base["id"] == "" || base["id"] != other["id"])) {
        failovers_ahead = other["epoch"] - base["epoch"]
    }
    if (failovers_ahead < 0) return 0
    if (counted && base["id"] == other["parent"]) return other["wrote"] + 0 >= lower(base["whole"] + 0, other["fork"] + 0)
    if (other["whole"] != "" && base["parent"] == other["id"]) return other["wrote"] + 0 >= base["fork"] + 0
    # A failover without a write after it changes nothing.
    if (other["parent"] != "" && other["wrote"] - other["fork"] < 0) failovers_ahead = same_time || base["id"] == "" ? 0 : failovers_ahead - 1
    if (failovers_ahead > 0) {
        # A master that missed a failover may have taken other writes at the same time.
        if (base["master"] == 1) return 1
        # Offsets go on through a failover. After a restore they begin anew, but only with the first replica.
        if (other["id"] == "" && other["wrote"] == "0") return 1
        if (counted && (other["wrote"] - base["whole"] >= 0 || other["whole"] - base["whole"] < 0)) return 1
    }
    return other["saved"] - base["saved"] > CLOSE
}

# [2] The same for a history or line, and the copy of a member. Leaves the two entries that it compared in 'ours' and 'theirs'.
function lacks(line, member,    bases, count, others, length_of_others, i, j) {
    count = split(line, bases, ",")
    length_of_others = split(line_of(member), others, ",")
    for (j = 1; j <= length_of_others; j++) {
        read_entry(others[j], theirs)
        if (theirs["wrote"] == "none") continue
        for (i = 1; i <= count; i++) {
            read_entry(bases[i], ours)
            if (ours["branch"] != theirs["branch"] && (ours["id"] == "" || ours["id"] != theirs["id"])) continue
            # The branch on which a master runs has no end.
            if (ours["saved"] == "") return 0
            # A start from an empty copy must not cost all keys, however close the two were.
            if (bases[i - 1] ~ /[.]empty/ && theirs["saved"] + 0 >= ours["saved"] + 0 && copy_has_keys[member]) return 1
            return is_behind(ours, theirs)
        }
        if (copy_has_keys[member]) return 1
        # Its keys were deleted on this branch, unless that began without any.
        if (theirs["branch"] !~ /[.]empty/) return data_set_of(theirs["branch"]) == data_set_of(line)
    }
    return j > ANCESTORS
}

# [2] Would this member lose a write by copying that master?
function would_erase(master,    own) {
    read_entry(line_of(me), own)
    if (!copy_has_keys[me] || own["id"] != "" && own["id"] == short_id(replid[master])) return 0
    # The Sentinels have forgotten the failover that replaced this master.
    if (own["parent"] != "" && own["parent"] == short_id(replid[master])) return own["wrote"] - own["fork"] >= 0
    if (may_be_new(master)) return own["id"] == "" || own["id"] != short_id(replid2[master])
    # A master of an earlier version has no history, and its successor knows nothing of the volumes of that version.
    if (history[master] == "" || history[master] == first_history && own["wrote"] == "") return 0
    return lacks(history[master], me)
}

# After lacks. A copy that missed more starts than a history holds cannot be compared.
function reason_against(master) {
    if (data_set_of(history[master]) != data_set_of(copy_history[me])) return "other-data-set"
    return gsub(/,/, ",", history[master]) >= ANCESTORS && ours["branch"] != theirs["branch"] && saved[me] < ours["saved"] + 0 ? "older" : "newer"
}

# Has the master had keys since it parted from this copy? If it has none now, they were deleted.
function had_keys(master,    entries, count, i, had) {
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
function is_still_empty(master) { return !has_keys[master] && branch_of(history[master]) ~ /[.]empty/ }

# Question: what is known of the writes that the master lacks? 'redisha status' shows it.
function facts(    text) {
    text = "written=" saved[me]
    if (!would_erase(named) || ours["branch"] != theirs["branch"]) return text
    text = text " since=" ours["saved"]
    return ours["id"] == theirs["id"] && ours["whole"] + 0 && theirs["whole"] - ours["whole"] > 0 ? text " ahead=" (theirs["whole"] - ours["whole"]) : text
}

# Question: the history with which Redis becomes a master on the copy in this member's offer.
function branch(    name, entries, count, i, text) {
    name = (copy_has_keys[me] ? "" : "empty-") substr(random, 1, 8)
    if (saved[me] <= DAMAGED) return substr(random, length(random) - 7) "." name
    count = split(line_of(me), entries, ",")
    text = data_set_of(entries[1]) "." name
    for (i = 1; i <= count && i <= ANCESTORS; i++) text = text "," entries[i]
    return text
}
