# follow.awk in redisha's templates/scripts/decide has the comments.




BEGIN { MOST_STARTS = 3 }



function follow(    own, text) {
    read_entry(line_of(me), own)
    text = history[named]

    if (text == "") text = own["wrote"] == "" ? first_history : copy_history[me]
    return text " " (gated[named] ? "closed" : "open") " " what_to_load(own) " " epoch[named]
}



function what_to_load(own,    end, has_all_writes, is_in_backlog) {
    if (!copy_has_keys[me]) return "files"

    if (files["base"] == "" || files["gated"] != "yes") return files["starts"] + 0 >= MOST_STARTS ? "damaged" : "files"

    if (files["unchecked"] == "yes") return "nothing"

    if (files["starts"] + 0) return "nothing"
    end = files["repl-offset"] + 1
    has_all_writes = end > own["wrote"] + 0
    is_in_backlog = end >= backlog_from[named]
    return has_all_writes && is_in_backlog && is_stream_of_named(files["repl-id"] "") ? "dump" : "nothing"
}



function when_refused() {
    if (!closed[me] || linked[me] || follows[me] != named || state[named] != "master") return ""


    if (diverged[me] && replid[me] == replid[named] && has_other_branch()) return "adopt " history[named]

    if (has_other_branch()) return "restart history"
    if (may_be_new(named) && has_keys[me]) return "restart history"
    return gated[named] ? "" : "open"
}

function has_other_branch() { return history[named] != "" && branch_of(history[named] "") != branch_of(history[me] "") }



function settle(    master, is_in_stream) {
    master = state[me] == "master" ? me : follows[me]
    is_in_stream = linked[me] && state[master] == "master" && replid[master] == replid[me]
    if (master != me && !is_in_stream) return "stay"
    if (history[master] != "" && history[master] != history[me]) return "adopt " history[master]
    return gated[me] && gated[master] ? "close" : "stay"
}
