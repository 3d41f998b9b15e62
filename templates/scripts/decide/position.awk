# Where the files of a member stand in the replication stream, from what they show and from their record (record.awk).

# [2] marks a rule that serves invariant 2 of docs/internals/guard.md: no member's data is erased unseen.
# The array 'files' has what the files show (observation.awk), and 'record' and 'mark' have their record (docs/internals/copies.md).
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

# The position with these offsets in a stream, which is an array with epoch, id, parent and fork.
function position_in(stream, whole, wrote,    part, name) {
    for (name in stream) part[name] = stream[name]
    part["whole"] = whole
    part["wrote"] = wrote
    part["fork"] = not_lost(stream["fork"] "")
    return position_text(part)
}

# Question: what does this member offer for these files and this record? Files that Redis has not changed since it started keep the
# offer of that start. For other files, the position follows from the record and from how they have changed since it.
function describe(    at, until, before, was) {
    if (has_no_data()) return "rank=0:0:0 at=" UNKNOWN " keys=no"
    # The member was in sync until one round after its last record at most. Only earlier versions have a record without marks.
    until = higher(files["synced"] + interval, is_new_volume() || record["marks"] != "" ? files["saved"] + 0 : 0)
    gsub("/", " ", record["before"])
    read_fields(record["before"] "", before)
    read_marks()
    if (record["marks"] == "") {
        # The files are new, of an earlier version, or somebody has put them here.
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
    # What a member of an earlier version wrote long after it had lost its master is not new.
    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
        " leader=" files["leader"] " history=" (files["history"] == "" ? first_history : files["history"]) \
        " keys=" files["keys"] " files=" fingerprint()
}

# A member has no data if it has no files, or only the empty files that Redis writes to a new volume before it has copied anything.
# An empty dump from a full copy is data: the release has no keys.
function has_no_data() {
    if (files["saved"] == "") return 1
    if (!is_new_volume() || files["keys"] != "no") return 0
    return !(is_dump() && files["history"] != "" && is_copied())
}

# [2] Question: which files are further, the append-only files or the dump beside them? The dump is further only if Redis saved it
# while it went on without its append-only files. If Redis was in a stream then, the dump must name a stream too: a dump without
# one may be from a replica that had dropped its data.
function further(    is_dump_later) {
    is_dump_later = is_dump_after_record() && files["ctime"] - files["saved"] >= 0
    if (is_dump() || record["behind"] == "" || !is_dump_later) return "appended"
    return dump_id() != "" || behind["id"] == "" ? "dump" : "appended"
}

# A text that identifies the files. It stays the same when they are copied, and when a dump is saved again at the same offset.
function fingerprint() {
    if (!is_dump()) return "aof:" files["base"] ":" files["size"]
    if (dump_id() != "") return "dump:" dump_id() ":" files["repl-offset"]
    return "dump:" (files["ctime"] == "" ? files["saved"] : files["ctime"])
}

# [2] The files have the data of the last start if their fingerprint is the same, or if Redis has only written again what it loaded.
# A replica that has not reached its master may do so, as a dump or as one new base file. That makes its data no newer.
function is_as_before(earlier) {
    if (earlier == fingerprint()) return 1
    if (record["loads"] != "files" || is_copied()) return 0
    return is_dump() ? is_dump_after_record() : files["base"] - record["base"] == 1
}

# [2] Somebody has cut off the damaged end of append-only files if they have shrunk although Redis has not run with them.
function is_cut() {
    if (record["run"] != "" || is_dump() || is_copied()) return 0
    return files["base"] == record["base"] && files["size"] - mark["size"] < 0
}

# The stream that the dump names, or nothing.
function dump_id() { return short_id(files["repl-id"] "") }
# The volume has no record.
function is_new_volume() { return files["synced"] == 0 }
function is_dump() { return files["kind"] == "dump" }
function is_dump_after_record() { return files["ctime"] - files["synced"] >= 0 }
function has_first_base() { return files["base"] == 1 }

# Has a full copy replaced the files since their record? It arrives as a dump, and append-only files then get a new base.
function is_copied() {
    if (dump_id() == "" || !is_dump_after_record()) return 0
    if (is_dump()) return 1
    # Redis 6 has no base file, so the time has to tell.
    if (files["base"] == "") return files["saved"] - files["ctime"] >= 0
    return files["base"] - record["base"] > 0 && !has_first_base()
}

# The position of files that their record does not describe. It is known only after a full copy, whose dump names the stream. The
# offset of that dump counts only if there are no append-only files, which may have grown since.
function position_after_record(    id, whole, part) {
    if (!is_copied()) return UNKNOWN
    # A dump that is later than the append-only files may belong to the next full copy.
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

# Does the record name this stream among its earlier ones? If so, stream gets its id and epoch. The last entry may be cut off.
function find_past_stream(id, stream,    entries, count, i) {
    count = split(record["past"], entries, ",")
    for (i = 1; i < count; i++) {
        name_parts(entries[i], "id epoch", stream)
        if (stream["id"] == id) return 1
    }
    stream["epoch"] = ""
    return 0
}

# A dump names its own stream and offset. The record adds the epoch, and the offset of the last write.
function position_of_dump(    id, past) {
    id = dump_id()
    if (id != record["id"]) {
        if (!find_past_stream(id, past) && files["saved"] - files["synced"] >= 0) return position_after_record()
        record["epoch"] = past["epoch"]
        record["id"] = id
        record["parent"] = record["fork"] = ""
    } else if (files["ctime"] - files["synced"] > LATE) {
        # The dump is much later than the record, so its last byte may be a write.
        record["wrote"] = files["repl-offset"]
    } else if (files["repl-offset"] - mark["offset"] > 0) {
        # [2] The dump is further than the record. It does not tell a write from the messages of Sentinels, so it counts as written.
        record["wrote"] = mark["third_offset"]
    }
    if (record["wrote"] == "none" && is_dump_after_record()) record["wrote"] = 0
    return position_at(not_lost(files["repl-offset"] ""))
}

# Append-only files name no offset, so it follows from the marks of their record, each an offset and the size of the files there.
# Each byte that was appended after a mark was a byte of the stream. Files that have shrunk count from the last mark that they reach.
function position_of_appended(    rewrites, grown, has_changed, is_recorded) {
    if (mark["size"] == "") return position_after_record()
    rewrites = files["base"] - record["base"]
    grown = rewrites ? 0 : files["size"] - mark["size"]
    has_changed = rewrites > 0 || grown > 0
    is_recorded = record["heard"] == "yes" && files["saved"] - files["synced"] <= LATE
    if (has_changed && !is_recorded) return rewrites ? position_after_record() : position_between(mark["offset"] + grown)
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
    if (dump_id() == record["id"] && files["ctime"] - files["saved"] >= 0) most = files["repl-offset"] - 1
    if (most == "" || record["id"] == "" || record["base"] == "") return position_after_record()
    return position_in(record, least, most)
}

# The position at this offset in the stream of the record. Until Redis has a replica, it counts no offsets and its stream has no id.
function position_at(whole,    wrote) {
    wrote = record["wrote"] == "none" || whole == LOST_END ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return position_in(record, record["id"] == "" ? "" : whole, wrote)
}

# A stream begins at the offset 0, which would read as LOST_END. So a true offset is given as 1 at least.
function not_lost(place) { return higher(place + 0, LOST_END + 1) }
