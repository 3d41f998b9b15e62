# Where the files of a member stand in the replication stream, from what they show and from their record (record.awk).

# A rank and a position travel as their parts with colons between them. A part that is not known is empty.
#   heard master saved   the last failover that the member heard of, whether it was the master then, and the time of its files
#   epoch id             the failover and the replication stream from which the data comes
#   whole wrote          the offset up to which the files have everything, and that of their last write
#   parent fork          the stream before that one, and the offset at which it ended
BEGIN {
    RANK = "heard master saved"
    POSITION = "epoch id whole wrote parent fork"
    UNKNOWN = ":::::"
    # In a rank, the time of damaged files; that of no files is lower.
    DAMAGED = 1
    # In a position, the end of files that are shorter than their record says.
    LOST_END = "0"
}

function position_text(part) {
    return part["epoch"] ":" part["id"] ":" part["whole"] ":" part["wrote"] ":" part["parent"] ":" part["fork"]
}

# In a stream of which a record has epoch, id, parent and fork.
function position_in(stream, whole, wrote,    part, name) {
    for (name in stream) part[name] = stream[name]
    part["whole"] = whole
    part["wrote"] = wrote
    part["fork"] = not_lost(stream["fork"] "")
    return position_text(part)
}

# Question: the offer for these files and this record.
function describe(    at, until, before, was) {
    if (has_no_data()) return "rank=0:0:0 at=" UNKNOWN " keys=no"
    until = higher(files["synced"] + interval, is_new_volume() || record["marks"] != "" ? files["saved"] + 0 : 0)
    gsub("/", " ", record["before"])
    read_fields(record["before"] "", before)
    read_marks()
    if (record["marks"] == "") {
        # The files are new, of an earlier version, or somebody has put them here.
        was["epoch"] = files["epoch"]
        was["id"] = short_id(files["repl-id"] "")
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
    # What a member of an earlier version wrote long after it had lost its master is not new.
    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
        " leader=" files["leader"] " history=" (files["history"] == "" ? first_history : files["history"]) \
        " keys=" files["keys"] " files=" fingerprint()
}

# On a new volume, Redis writes empty files before it has copied anything.
function has_no_data() {
    if (files["saved"] == "") return 1
    if (!is_new_volume() || files["keys"] != "no") return 0
    return !(is_dump() && files["history"] != "" && is_copied())
}

# [2] Question: which files are further? A dump is if Redis has saved it while it went on without its append-only files. One without a
# stream may be that of a replica which had dropped its data.
function further() {
    if (is_dump() || record["behind"] == "" || !is_dump_after_record() || files["ctime"] - files["saved"] < 0) return "appended"
    return short_id(files["repl-id"] "") != "" || behind["id"] == "" ? "dump" : "appended"
}

# It stays the same when files are copied, and when a dump is saved again at the same place of its stream.
function fingerprint() {
    if (!is_dump()) return "aof:" files["base"] ":" files["size"]
    if (short_id(files["repl-id"] "") != "") return "dump:" short_id(files["repl-id"] "") ":" files["repl-offset"]
    return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
}

# [2] A replica that has not reached its master may save what it has loaded, or write it as append-only files. That makes it no newer.
function is_as_before(earlier) {
    if (earlier == fingerprint()) return 1
    if (record["loads"] != "files" || is_copied()) return 0
    return is_dump() ? is_dump_after_record() : files["base"] - record["base"] == 1
}

# [2] Redis has not run with these files, and somebody has cut off their damaged end.
function is_cut() {
    if (record["run"] != "" || is_dump() || is_copied()) return 0
    return files["base"] == record["base"] && files["size"] - mark["size"] < 0
}

function is_new_volume() { return files["synced"] == 0 }
function is_dump() { return files["kind"] == "dump" }
function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
function has_first_base() { return files["base"] == 1 }

# Has a full copy replaced the files since their record? It arrives as a dump, and append-only files then get a new base.
function is_copied() {
    if (short_id(files["repl-id"] "") == "" || !is_dump_after_record()) return 0
    if (is_dump()) return 1
    return files["base"] == "" ? files["saved"] - files["ctime"] >= 0 : files["base"] - record["base"] > 0 && !has_first_base()
}

# What files tell by themselves. A dump that is later than append-only files may be the next full copy.
function position_after_record(    id, whole, part) {
    if (!is_copied() || !is_dump() && files["ctime"] - files["saved"] > 0) return UNKNOWN
    id = short_id(files["repl-id"] "")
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

# Fills stream with id and epoch, if the record names it among its earlier ones. The last entry may be cut off.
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
    id = short_id(files["repl-id"] "")
    if (id != record["id"]) {
        if (!find_past_stream(id, past) && files["saved"] - files["synced"] >= 0) return position_after_record()
        record["epoch"] = past["epoch"]
        record["id"] = id
        record["parent"] = record["fork"] = ""
    } else if (files["ctime"] - files["synced"] > LATE) {
        record["wrote"] = files["repl-offset"]
    } else if (files["repl-offset"] - mark["offset"] > 0) {
        # [2] A dump does not tell a write from the messages of Sentinels.
        record["wrote"] = mark["third_offset"]
    }
    if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
    return position_at(not_lost(files["repl-offset"] ""))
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
    if (short_id(files["repl-id"] "") == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
    if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
    return position_in(record, least, most)
}

# Redis counts no offsets until it has a replica, and its stream has no id until then.
function position_at(whole,    wrote) {
    wrote = record["wrote"] == "none" || whole == LOST_END ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return position_in(record, record["id"] == "" ? "" : whole, wrote)
}

# The offset at which a stream begins would read as LOST_END.
function not_lost(place) { return higher(place + 0, LOST_END + 1) }
