# position.awk in redisha's templates/scripts/decide has the comments.








BEGIN {
    RANK = "heard master saved"
    POSITION = "epoch id whole wrote parent fork"
    UNKNOWN = ":::::"

    DAMAGED = 1

    LOST_END = "0"
}

function position_text(part) {
    return part["epoch"] ":" part["id"] ":" part["whole"] ":" part["wrote"] ":" part["parent"] ":" part["fork"]
}


function position_in(stream, whole, wrote,    part, name) {
    for (name in stream) part[name] = stream[name]
    part["whole"] = whole
    part["wrote"] = wrote
    part["fork"] = not_lost(stream["fork"] "")
    return position_text(part)
}



function describe(    at, until, before, was) {
    if (has_no_data()) return "rank=0:0:0 at=" UNKNOWN " keys=no"

    until = higher(files["synced"] + interval, is_new_volume() || record["marks"] != "" ? files["saved"] + 0 : 0)
    gsub("/", " ", record["before"])
    read_fields(record["before"] "", before)
    read_marks()
    if (record["marks"] == "") {

        was["epoch"] = files["epoch"]
        was["id"] = dump_id()
        at = is_new_volume() ? position_after_record() : position_text(was)
    } else if (is_as_before(before["files"] "") || is_cut()) {
        name_parts(before["rank"] "@" before["at"], RANK " " POSITION, was)
        if (is_cut()) was["whole"] = LOST_END
        at = position_text(was)
        until = before["until"] + 0
        files["saved"] = was["saved"]
        files["history"] = before["history"]
    } else {
        at = record["run"] == "" ? position_after_record() : is_dump() ? position_of_dump() : position_of_appended()
        files["history"] = record["loads"] == "" || is_copied() ? record["history"] : before["history"]
    }

    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
        " leader=" files["leader"] " history=" (files["history"] == "" ? first_history : files["history"]) \
        " keys=" files["keys"] " files=" fingerprint()
}



function has_no_data() {
    if (files["saved"] == "") return 1
    if (!is_new_volume() || files["keys"] != "no") return 0
    return !(is_dump() && files["history"] != "" && is_copied())
}




function further(    is_dump_later) {
    is_dump_later = is_dump_after_record() && files["ctime"] - files["saved"] >= 0
    if (is_dump() || record["behind"] == "" || !is_dump_later) return "appended"
    return dump_id() != "" || behind["id"] == "" ? "dump" : "appended"
}


function fingerprint() {
    if (!is_dump()) return "aof:" files["base"] ":" files["size"]
    if (dump_id() != "") return "dump:" dump_id() ":" files["repl-offset"]
    return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
}



function is_as_before(earlier) {
    if (earlier == fingerprint()) return 1
    if (record["loads"] != "files" || is_copied()) return 0
    return is_dump() ? is_dump_after_record() : files["base"] - record["base"] == 1
}


function is_cut() {
    if (record["run"] != "" || is_dump() || is_copied()) return 0
    return files["base"] == record["base"] && files["size"] - mark["size"] < 0
}


function dump_id() { return short_id(files["repl-id"] "") }

function is_new_volume() { return files["synced"] == 0 }
function is_dump() { return files["kind"] == "dump" }
function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
function has_first_base() { return files["base"] == 1 }


function is_copied() {
    if (dump_id() == "" || !is_dump_after_record()) return 0
    if (is_dump()) return 1

    if (files["base"] == "") return files["saved"] - files["ctime"] >= 0
    return files["base"] - record["base"] > 0 && !has_first_base()
}



function position_after_record(    id, whole, part) {
    if (!is_copied()) return UNKNOWN

    if (!is_dump() && files["ctime"] - files["saved"] > 0) return UNKNOWN
    id = dump_id()
    whole = not_lost(files["repl-offset"] "")
    if (is_dump() && id == behind["id"]) return position_in(behind, whole, whole - 1)
    part["epoch"] = recorded_epoch(id)
    part["id"] = id
    if (is_dump()) {
        part["whole"] = whole
        part["wrote"] = whole - 1
    }
    return position_text(part)
}


function find_past_stream(id, stream,    entries, count, i) {
    count = split(record["past"], entries, ",")
    for (i = 1; i < count; i++) {
        name_parts(entries[i], "id epoch", stream)
        if (stream["id"] == id) return 1
    }
    stream["epoch"] = ""
    return 0
}


function position_of_dump(    id, past) {
    id = dump_id()
    if (id != record["id"]) {
        if (!find_past_stream(id, past) && files["saved"] - files["synced"] >= 0) return position_after_record()
        record["epoch"] = past["epoch"]
        record["id"] = id
        record["parent"] = record["fork"] = ""
    } else if (files["ctime"] - files["synced"] > LATE) {

        record["wrote"] = files["repl-offset"]
    } else if (files["repl-offset"] - mark["offset"] > 0) {

        record["wrote"] = mark["third_offset"]
    }
    if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
    return position_at(not_lost(files["repl-offset"] ""))
}



function position_of_appended(    rewrites, grown, has_changed, is_recorded) {
    if (mark["size"] == "") return position_after_record()
    rewrites = files["base"] - record["base"]
    grown = rewrites ? 0 : files["size"] - mark["size"]
    has_changed = rewrites > 0 || grown > 0
    is_recorded = record["heard"] == "yes" && files["saved"] - files["synced"] <= LATE
    if (has_changed && !is_recorded) return rewrites ? position_after_record() : position_between(mark["offset"] + grown)

    if (rewrites > 0 || grown - files["deletions"] > 0) record["wrote"] = mark["third_offset"]
    if (rewrites >= 0 && grown >= 0) return position_at(not_lost(mark["offset"] + grown))

    files["master"] = 0
    if (rewrites || mark["third_size"] - files["size"] > 0) return position_at(LOST_END)
    if (mark["second_size"] - files["size"] > 0) return position_at(not_lost(mark["third_offset"] + files["size"] - mark["third_size"]))
    return position_at(not_lost(mark["second_offset"] + files["size"] - mark["second_size"]))
}


function position_between(least,    most) {
    if (record["heard"] == "yes") most = least + NOISE * (files["saved"] - files["synced"])
    if (dump_id() == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
    if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
    return position_in(record, least, most)
}


function position_at(whole,    wrote) {
    wrote = record["wrote"] == "none" || whole == LOST_END ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return position_in(record, record["id"] == "" ? "" : whole, wrote)
}


function not_lost(place) { return higher(place + 0, LOST_END + 1) }
