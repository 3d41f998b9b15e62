# Where the files of a member stand in the replication stream, from what they show and from their record (record.awk).

# Question: the offer for these files and this record. No data has the rank 0:0:0.
function describe(    at, until, before, parts) {
    # On a new volume, Redis writes empty files before it has copied anything.
    if (files["saved"] == "" || files["synced"] == 0 && files["keys"] == "no" && !(is_dump() && files["history"] != "" && is_copied())) {
        return "rank=0:0:0 at=::::: keys=no"
    }
    until = higher(files["synced"] + interval, files["synced"] == 0 || record["marks"] != "" ? files["saved"] + 0 : 0)
    gsub("/", " ", record["before"])
    read_fields(record["before"], before)
    if (record["marks"] == "") {
        # The files are new, of an earlier version, or somebody has put them here.
        at = files["synced"] == 0 ? position_after_record() : files["epoch"] ":" short_id(files["repl-id"]) "::::"
    } else if (is_as_before(before["files"]) || is_cut()) {
        split(before["rank"], parts, ":")
        at = before["at"]; until = before["until"] + 0; files["saved"] = parts[3]; files["history"] = before["history"]
        if (is_cut() && split(at, parts, ":")) at = parts[1] ":" parts[2] ":0:" parts[4] ":" parts[5] ":" parts[6]
    } else {
        at = is_dump() ? position_of_dump() : position_of_appended()
        files["history"] = record["loads"] == "" || is_copied() ? record["history"] : before["history"]
    }
    # The record learns of a failover before last-master does.
    if (record["run"] != "" && record["epoch"] - files["epoch"] > 0) { files["epoch"] = record["epoch"]; files["master"] = 0 }
    # What a member of an earlier version wrote long after it had lost its master is not new.
    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
        " history=" (files["history"] == "" ? first_history : files["history"]) " keys=" files["keys"] " files=" fingerprint()
}

# It stays the same when files are copied, and when a dump is saved again at the same place of its stream.
function fingerprint() {
    if (!is_dump()) return "aof:" files["base"] ":" files["size"]
    if (short_id(files["repl-id"]) != "") return "dump:" short_id(files["repl-id"]) ":" files["repl-offset"]
    return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
}

# [2] A replica that has not reached its master may save what it has loaded, or turn it into append-only files. That makes it no newer.
function is_as_before(earlier) {
    if (earlier == fingerprint()) return 1
    if (record["loads"] != "files" || is_copied()) return 0
    return is_dump() ? is_dump_after_record() : record["base"] == "" && files["base"] == 1
}

# [2] Redis has not run with these files, and somebody has cut off their damaged end.
function is_cut(    m) {
    if (record["run"] != "" || is_dump() || is_copied()) return 0
    split(record["marks"], m, ":")
    return files["base"] == record["base"] && files["size"] - m[2] < 0
}

function is_dump() { return files["kind"] == "dump" }
function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }

# Has a full copy replaced the files since their record? It arrives as a dump, and append-only files then get a new base.
function is_copied() {
    if (short_id(files["repl-id"]) == "" || !is_dump_after_record()) return 0
    if (is_dump()) return 1
    return files["base"] == "" ? files["saved"] - files["ctime"] >= 0 : files["base"] + 0 > higher(record["base"] + 0, 1)
}

# What files tell by themselves. Without an offset, they are compared by their time.
function position_after_record(    id, whole) {
    # A dump that is later than append-only files may be the next full copy.
    if (!is_copied() || !is_dump() && files["ctime"] - files["saved"] > 0) return ":::::"
    id = short_id(files["repl-id"])
    whole = higher(files["repl-offset"] + 0, 1)
    return least_epoch(id) ":" id ":" (is_dump() ? whole ":" (whole - 1) : ":") "::"
}

function position_of_dump(    id, m, past) {
    id = short_id(files["repl-id"])
    split(record["marks"], m, /[:,]/)
    if (record["run"] == "") return position_after_record()
    if (id != record["id"]) {
        past = match(record["past"], "(^|,)" id ":[0-9]*,") ? substr(record["past"], RSTART, RLENGTH) : ""
        if (past == "" && files["saved"] - files["synced"] >= 0) return position_after_record()
        gsub(/.*:|,/, "", past)
        record["epoch"] = past; record["id"] = id; record["parent"] = record["fork"] = ""
    } else if (files["ctime"] - files["synced"] > LATE) {
        record["wrote"] = files["repl-offset"]
    } else if (files["repl-offset"] - m[1] > NOISE) {
        record["wrote"] = m[5]
    }
    if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
    # Saving makes data no newer than it was when its master was last heard.
    if (id != "" && files["repl-offset"] - m[1] <= NOISE) files["saved"] = lower(files["saved"] + 0, files["synced"] + 0)
    return position_at(files["repl-offset"] + 0)
}

# Each byte that was appended after a mark was a byte of the stream.
function position_of_appended(    m, count, i, rewrites) {
    count = split(record["marks"], m, /[:,]/)
    if (m[2] == "" || record["run"] == "") return position_after_record()
    rewrites = files["base"] - record["base"]
    if (rewrites > 0 || !rewrites && files["size"] - m[2] > 0) {
        if (record["heard"] != "yes" || files["saved"] - files["synced"] > LATE) {
            return rewrites ? position_after_record() : position_between(m[1] + files["size"] - m[2])
        }
        record["wrote"] = m[5]
    }
    # Marks that are one apart come from a gap. So soon after it, the others may not have sampled what this replica got.
    if (files["master"] != 1 && (m[1] - m[3] == 1 || m[3] - m[5] == 1) && record["wrote"] == m[5]) {
        record["wrote"] = higher(m[5] - LATE * USUAL_NOISE, lower(record["fork"] + 0, m[5] + 0))
    }
    if (rewrites > 0) return position_at(m[1] + 0)
    for (i = 1; i < count; i += 2) {
        if (!rewrites && files["size"] - m[i + 1] >= 0) return position_at(m[i] + files["size"] - m[i + 1])
        # [2] A master whose files have lost their end does not have all that its replicas have.
        files["master"] = 0
    }
    return position_at(-1)
}

# [2] The files grew without a record, or were copied without their times. A later dump, or the time, tells how far they go at most.
function position_between(least,    most) {
    if (record["heard"] == "yes") most = least + NOISE * (files["saved"] - files["synced"])
    if (short_id(files["repl-id"]) == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
    if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
    return record["epoch"] ":" record["id"] ":" least ":" most ":" record["parent"] ":" higher(record["fork"] + 0, 1)
}

# Redis counts no offsets until it has a replica. A stream begins at 1 here, since 0 stands for files that are older than their record.
function position_at(whole,    wrote) {
    whole = whole < 0 ? 0 : higher(whole, 1)
    wrote = record["wrote"] == "none" || !whole ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return record["epoch"] ":" record["id"] ":" (record["id"] == "" ? "" : whole) ":" wrote ":" record["parent"] ":" higher(record["fork"] + 0, 1)
}
