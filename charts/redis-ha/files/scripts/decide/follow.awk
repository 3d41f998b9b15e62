# How a replica follows its master. While its gate is closed (gate.sh), Redis refuses a master of another branch.

# Question: this member starts as a replica of the named master. With which history and gate, what does Redis load, and in which epoch?
function follow(    own, text) {
    read_entry(line_of(me), own)
    text = history[named]
    # Beside a master of an earlier version, all members of this one must get the same history.
    if (text == "") text = own["wrote"] == "" ? first_history : copy_history[me]
    return text " " (gated[named] ? "closed" : "open") " " what_to_load(own) " " epoch[named]
}

# Only a dump tells Redis where it stood in the stream. Whatever else it loads is dropped for a full copy.
function what_to_load(own,    end) {
    if (!copy_has_keys[me]) return "files"
    # [5] The master has all that files have with which Redis does not start.
    if (files["base"] == "" || files["gated"] != "yes") return files["starts"] + 0 >= 3 ? "damaged" : "files"
    end = files["repl-offset"] + 1
    # [2] An offset is no proof of equal data.
    if (files["unchecked"] == "yes") return "nothing"
    # The dump may be why the last start failed.
    if (files["starts"] + 0 || end <= own["wrote"] + 0 || end < backlog_from[named]) return "nothing"
    return same_id(files["repl-id"] "", replid[named] "") || same_id(files["repl-id"] "", replid2[named] "") ? "dump" : "nothing"
}

# What a replica needs whose master refuses its login; nothing if that is not so.
function when_refused() {
    if (!closed[me] || linked[me] || follows[me] != named || state[named] != "master") return ""
    # [5] This master was promoted for want of a better one. A full sync would stop its writes, and follows at the next start anyway.
    if (diverged[me] && replid[me] == replid[named] && has_other_branch()) return "adopt " history[named]
    # [2] Copies are compared only at a start.
    if (has_other_branch()) return "restart history"
    if (may_be_new(named) && has_keys[me]) return "restart history"
    return gated[named] ? "" : "open"
}

function has_other_branch() { return history[named] != "" && branch_of(history[named] "") != branch_of(history[me] "") }

# Question: this member is healthy, and its gate is not closed.
function settle(    master) {
    master = state[me] == "master" ? me : follows[me]
    if (master != me && (!linked[me] || state[master] != "master" || replid[master] != replid[me])) return "stay"
    if (history[master] != "" && history[master] != history[me]) return "adopt " history[master]
    return gated[me] && gated[master] ? "close" : "stay"
}
