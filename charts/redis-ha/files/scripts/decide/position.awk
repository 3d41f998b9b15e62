# Where the files of a member stand in the replication stream, from what they show and from their record (record.awk).

BEGIN { RANK = "heard master saved"; POSITION = "epoch id whole wrote parent fork"; UNKNOWN = ":::::" }
# In a rank, the time of damaged files; that of no files is lower. In a position, the end of files that are shorter than their record says.
BEGIN { DAMAGED = 1; LOST_END = "0" }

# Question: the offer for these files and this record.
function describe(    at, until, before, was) {
    # On a new volume, Redis writes empty files before it has copied anything.
    if (files["saved"] == "" || is_new_volume() && files["keys"] == "no" && !(is_dump() && files["history"] != "" && is_copied())) {
        return "rank=0:0:0 at=" UNKNOWN " keys=no"
    }
    until = higher(files["synced"] + interval, is_new_volume() || record["marks"] != "" ? files["saved"] + 0 : 0)
    gsub("/", " ", record["before"])
    read_fields(record["before"], before)
    read_marks()
    if (record["marks"] == "") {
        # The files are new, of an earlier version, or somebody has put them here.
        at = is_new_volume() ? position_after_record() : files["epoch"] ":" short_id(files["repl-id"]) "::::"
    } else if (is_as_before(before["files"]) || is_cut()) {
        name_parts(before["rank"] "@" before["at"], RANK " " POSITION, was)
        at = was["epoch"] ":" was["id"] ":" (is_cut() ? LOST_END : was["whole"]) ":" was["wrote"] ":" was["parent"] ":" was["fork"]
        until = before["until"] + 0; files["saved"] = was["saved"]; files["history"] = before["history"]
    } else {
        at = record["run"] == "" ? position_after_record() : is_dump() ? position_of_dump() : position_of_appended()
        files["history"] = record["loads"] == "" || is_copied() ? record["history"] : before["history"]
    }
    # What a member of an earlier version wrote long after it had lost its master is not new.
    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at " leader=" files["leader"] \
        " history=" (files["history"] == "" ? first_history : files["history"]) " keys=" files["keys"] " files=" fingerprint()
}

# [2] Question: which files are further? A dump is if Redis has saved it while it went on without its append-only files. One without a
# stream may be that of a replica which had dropped its data.
function further() {
    if (is_dump() || record["behind"] == "" || !is_dump_after_record() || files["ctime"] - files["saved"] < 0) return "appended"
    return short_id(files["repl-id"]) != "" || behind["id"] == "" ? "dump" : "appended"
}

# It stays the same when files are copied, and when a dump is saved again at the same place of its stream.
function fingerprint() {
    if (!is_dump()) return "aof:" files["base"] ":" files["size"]
    if (short_id(files["repl-id"]) != "") return "dump:" short_id(files["repl-id"]) ":" files["repl-offset"]
    return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
}

# [2] A replica that has not reached its master may save what it has loaded, or write it as append-only files. That makes it no newer.
function is_as_before(earlier) {
    if (earlier == fingerprint()) return 1
    if (record["loads"] != "files" || is_copied()) return 0
    return is_dump() ? is_dump_after_record() : files["base"] - record["base"] == 1
}

# [2] Redis has not run with these files, and somebody has cut off their damaged end.
function is_cut() { return record["run"] == "" && !is_dump() && !is_copied() && files["base"] == record["base"] && files["size"] - mark["size"] < 0 }
function is_new_volume() { return files["synced"] == 0 }
function is_dump() { return files["kind"] == "dump" }
function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
function has_first_base() { return files["base"] == 1 }

# Has a full copy replaced the files since their record? It arrives as a dump, and append-only files then get a new base.
function is_copied() {
    if (short_id(files["repl-id"]) == "" || !is_dump_after_record()) return 0
    if (is_dump()) return 1
    return files["base"] == "" ? files["saved"] - files["ctime"] >= 0 : files["base"] - record["base"] > 0 && !has_first_base()
}

# What files tell by themselves. A dump that is later than append-only files may be the next full copy.
function position_after_record(    id, whole) {
    if (!is_copied() || !is_dump() && files["ctime"] - files["saved"] > 0) return UNKNOWN
    id = short_id(files["repl-id"])
    whole = not_lost(files["repl-offset"])
    if (is_dump() && id == behind["id"]) return behind["epoch"] ":" id ":" whole ":" (whole - 1) ":" behind["parent"] ":" not_lost(behind["fork"])
    return recorded_epoch(id) ":" id ":" (is_dump() ? whole ":" (whole - 1) : ":") "::"
}

function position_of_dump(    id, past) {
    id = short_id(files["repl-id"])
    if (id != record["id"]) {
        past = match(record["past"], "(^|,)" id ":[0-9]*,") ? substr(record["past"], RSTART, RLENGTH) : ""
        if (past == "" && files["saved"] - files["synced"] >= 0) return position_after_record()
        gsub(/.*:|,/, "", past)
        record["epoch"] = past; record["id"] = id; record["parent"] = record["fork"] = ""
    } else if (files["ctime"] - files["synced"] > LATE) {
        record["wrote"] = files["repl-offset"]
    } else if (files["repl-offset"] - mark["offset"] > 0) {
        # [2] A dump does not tell a write from the messages of Sentinels.
        record["wrote"] = mark["third_offset"]
    }
    if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
    return position_at(not_lost(files["repl-offset"]))
}

# Each byte that was appended after a mark was a byte of the stream.
function position_of_appended(    rewrites, grown) {
    if (mark["size"] == "") return position_after_record()
    rewrites = files["base"] - record["base"]
    grown = rewrites ? 0 : files["size"] - mark["size"]
    if ((rewrites > 0 || grown > 0) && (record["heard"] != "yes" || files["saved"] - files["synced"] > LATE)) {
        return rewrites ? position_after_record() : position_between(mark["offset"] + grown)
    }
    # Deletions alone are taken for keys that have expired.
    if (rewrites > 0 || grown - files["deletions"] > 0) record["wrote"] = mark["third_offset"]
    if (rewrites >= 0 && grown >= 0) return position_at(not_lost(mark["offset"] + grown))
    # [2] A master whose files have lost their end does not have all that its replicas have.
    files["master"] = 0
    if (rewrites || mark["third_size"] - files["size"] > 0) return position_at(LOST_END)
    if (mark["second_size"] - files["size"] > 0) return position_at(not_lost(mark["third_offset"] + files["size"] - mark["third_size"]))
    return position_at(not_lost(mark["second_offset"] + files["size"] - mark["second_size"]))
}

# [2] The files grew without a record, or were copied without their times. A later dump, or the time, tells how far they go at most.
function position_between(least,    most) {
    if (record["heard"] == "yes") most = least + NOISE * (files["saved"] - files["synced"])
    if (short_id(files["repl-id"]) == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
    if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
    return record["epoch"] ":" record["id"] ":" least ":" most ":" record["parent"] ":" not_lost(record["fork"])
}

# Redis counts no offsets until it has a replica, and its stream has no id until then.
function position_at(whole,    wrote) {
    wrote = record["wrote"] == "none" || whole == LOST_END ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return record["epoch"] ":" record["id"] ":" (record["id"] == "" ? "" : whole) ":" wrote ":" record["parent"] ":" not_lost(record["fork"])
}

# The offset at which a stream begins would read as LOST_END.
function not_lost(place) { return higher(place + 0, LOST_END + 1) }
