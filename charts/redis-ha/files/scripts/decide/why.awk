# why.awk in redisha's templates/scripts/decide has the comments.

question == "why" { print why() }

function why(    words, text) {
    if (last == "copy") {
        read_marks()
        return loss(record["id"] "", mark["offset"], follows[me] "")
    }
    split(last, words, " ")
    text = action_in_words(words[1] "", words[2] "", words[3] "") \
        ". The Sentinels name " (named == "" ? "no master" : named ", whose Redis is " state_in_words()) "."
    if (last ~ /^(replica|set-aside|displace)/ && !diverged[me]) {
        if (!would_erase()) return text " " what_is_replaced()
        return text " This member may have writes that the master lacks: " doubt() ".\tRecords:" record_of(me) " master=" history[named]
    }
    return by_hand || !copies || last !~ /^(master|wait (newest|missing))/ ? text : text comparison()
}

function what_is_replaced(    own, text) {
    if (!copy_has_keys[me]) return "This member has no keys."
    read_entry(line_of(me), own)
    text = loss(own["id"], own["whole"], named)
    return text == "" ? "The master has all writes of this member." : text
}


function loss(id, end, master,    bytes) {
    if (!same_id(id, replid2[master] "") || forked_at[master] < 1) return ""
    bytes = end - forked_at[master] + 1
    if (bytes <= 0) return ""
    return "This member gives up " bytes " bytes of the replication stream, which the new master " master " never received." \
        " The writes among them are lost; the rest are messages, such as those of the Sentinels."
}

function action_in_words(verb, what, member) {
    if (verb == "master") return by_hand ? "This member becomes the master, as somebody has asked" : "This member becomes the master"
    if (verb == "replica" || verb == "follow") return "This member becomes a replica of " what
    if (verb == "set-aside") return "This member sets its data aside"
    if (verb == "displace") return "This member replaces the empty master"
    if (verb == "failover" || verb == "replace") return "The guard asks for a failover"
    if (verb == "give-way") return "The Sentinel of this member is outvoted, and restarts with " what " as the master"
    if (verb == "confirm") {
        return "The guard looks again before it " (what == "replace" ? "asks for a failover" : "changes the role of Redis")
    }
    if (verb == "promote") return "The guard promotes this member"
    if (verb == "open") return "This member logs in to a master that has no users for its replicas"
    if (verb == "announce" || verb == "take-over") return "A server of another release is in the place of the master"
    if (verb == "hand-over") return "This master had rejected a command as a replica, and hands over to one that has not"
    if (verb == "accept") return "This master had rejected a command as a replica, and stays"
    if (verb == "adopt") return "This member goes on following its master, which has begun a branch"
    if (verb == "join") return "This member copies the old server"
    if (verb != "wait") return verb == "restart" ? "Redis has to restart" : "Redis already runs"
    if (what ~ /^(majority|split)$/) return "The guard waits until the Sentinels agree"
    if (what ~ /^(failover|claim|promotion)$/) return "The guard waits for a new master"
    if (what ~ /^(missing|offer|join)$/) return "The guard waits for the other members"
    return "The guard waits for " (member == "" ? "the " what : what == "sync" ? "Redis to be in sync with " member : member)
}

function state_in_words() {
    if (runs(named)) return state[named] == "master" ? "the master" : "a replica"
    return state[named] == "" ? "outside the release" : state[named] == "absent" ? "not running" : state[named]
}


function doubt() {
    if (deciding_case ~ /^(same|parent) stream$/) return "it wrote after the point at which the data of the master ends"
    if (deciding_case ~ /failover|streams/) return "its data comes from a failover that the master does not know of"
    if (deciding_case ~ /^(empty start|hidden history)$/) return "the master has begun without keys"
    if (deciding_case == "doubt") return "the data of the master comes from a replica that had rejected a command"
    if (deciding_case == "lost end") return "the files of the master had lost their end"
    return deciding_case ~ /^(time only|first replica)$/ ? "its files are later" : "the master has begun from other data"
}

function comparison(    member, text, records) {
    best = best_copy()
    text = " The best copy of the data is that of " best "."
    for (member in copy_epoch) {
        if (member == best) continue
        text = text " It goes before that of " member ", " (is_newer(best, member) ? advantage() : "which is in ro_replicas") "."
        if (lacks(line_of(member), best) || lacks(line_of(best), member)) records = records record_of(member)
    }
    return text (records == "" ? "" : "\tRecords:" record_of(best) records)
}


function advantage() {
    if (deciding_case == "equal") return "which is just as new"
    if (deciding_case == "no sound files") return "which has no data, damaged files or a rejected command"
    if (deciding_case == "found empty") return "whose Redis had no keys"
    if (deciding_case == "last failover heard") return "which has missed the last failover"
    if (deciding_case == "last master") return "which was only a replica"
    return deciding_case == "later files" ? "whose files are older" : "which lacks its latest writes"
}

function record_of(member) { return " " member " " rank[member] "@" position[member] }
