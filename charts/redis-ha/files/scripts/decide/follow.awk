# How a replica follows its master. While its gate is closed (gate.sh), Redis refuses a master of another branch.


function follow(    own, text) {
    read_entry(line_of(me), own)
    text = history[named]

    if (text == "") text = own["wrote"] == "" ? first_history : copy_history[me]
    return text " " (gated[named] ? "closed" : "open") " " what_to_load(own) " " epoch[named]
}


function what_to_load(own,    end) {
    if (!copy_has_keys[me]) return "files"

    if (files["base"] == "" || files["gated"] != "yes") return files["starts"] + 0 >= 3 ? "damaged" : "files"
    end = files["repl-offset"] + 1

    if (files["unchecked"] == "yes") return "nothing"

    if (files["starts"] + 0 || end <= own["wrote"] + 0 || end < backlog_from[named]) return "nothing"
    return same_id(files["repl-id"] "", replid[named] "") || same_id(files["repl-id"] "", replid2[named] "") ? "dump" : "nothing"
}


function when_refused() {
    if (!closed[me] || linked[me] || follows[me] != named || state[named] != "master") return ""

    if (diverged[me] && replid[me] == replid[named] && has_other_branch()) return "adopt " history[named]

    if (has_other_branch()) return "restart history"
    if (may_be_new(named) && has_keys[me]) return "restart history"
    return gated[named] ? "" : "open"
}

function has_other_branch() { return history[named] != "" && branch_of(history[named] "") != branch_of(history[me] "") }


function settle(    master) {
    master = state[me] == "master" ? me : follows[me]
    if (master != me && (!linked[me] || state[master] != "master" || replid[master] != replid[me])) return "stay"
    if (history[master] != "" && history[master] != history[me]) return "adopt " history[master]
    return gated[me] && gated[master] ? "close" : "stay"
}
