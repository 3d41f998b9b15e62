# Where the files of a member stand in the replication stream. A dump says that itself. Append-only files do not, so each second a
# sample of INFO (samples.awk) becomes a record:
#   history= epoch= id= wrote= parent= fork=    as in copies.awk
#   base= marks=OFFSET:SIZE,...                 the number of the base file; the offset and the size of the files at the last three samples
#   run= uptime= heard= changes= saves= quiet=  what the next sample is compared with; quiet counts the samples since the last write

# Sentinels' messages add less than NOISE bytes a second to the offset, and those of three about USUAL_NOISE.
# A record describes files that changed at most LATE seconds after it.
BEGIN { NOISE = 4096; USUAL_NOISE = 250; LATE = 3; CONVFMT = OFMT = "%.0f" }

function short_id(id) { return id ~ /^0*$/ ? "" : substr(id, 1, 8) }
function lower(one, other) { return one < other ? one : other }
function higher(one, other) { return one > other ? one : other }

# Fills f with the words KEY=VALUE of a line.
function read_fields(line, f,    words, count, i, at) {
    count = split(line, words, " ")
    for (i = 1; i <= count; i++) {
        at = index(words[i], "=")
        f[substr(words[i], 1, at - 1)] = substr(words[i], at + 1)
    }
}

# Question: the record that follows from the last one and a sample; 'none' while the disk may lack what Redis has.
function next_record(    same_run, recent, continued, m, wrote, quiet) {
    same_run = sample["run"] == record["run"]
    recent = same_run && sample["uptime"] - record["uptime"] <= 2
    continued = same_run && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
    # [4] A rewrite leaves the files whole only if they were so before it.
    if (sample["disk"] == "behind" || sample["disk"] == "rewriting" && !(recent && continued)) return "none"
    if (sample["link"] == "down" && (!continued || sample["size"] == "")) return "none"
    # All six parts exist from here on: mawk crashes if a chain of assignments has to add one.
    split(record["marks"] ":::::", m, /[:,]/)
    quiet = has_written(continued, m[2]) ? 0 : lower(record["quiet"] + 1, 9)
    # What arrives after a gap may have been written at any time.
    if (!recent || !continued || record["heard"] != "yes") m[1] = m[3] = m[5] = higher(sample["offset"] - 1, 0)
    if (!recent || !continued || record["heard"] != "yes" || record["base"] != sample["base"]) m[2] = m[4] = sample["size"]
    # A write counts from two seconds before it, since members neither sample nor fail at the same moment. Once it is old, its size counts too.
    wrote = quiet ? record["wrote"] : m[5]
    if (quiet == 3 && wrote != "none") wrote = higher(wrote + 0, m[5] - NOISE)
    return "quiet=" quiet " epoch=" (sample["epoch"] == "" && record["id"] == sample["id"] ? record["epoch"] : sample["epoch"]) \
        " id=" sample["id"] " wrote=" wrote " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
        " marks=" sample["offset"] ":" sample["size"] "," m[1] ":" m[2] "," m[3] ":" m[4] " run=" sample["run"] " uptime=" sample["uptime"] \
        " heard=" (sample["link"] == "up" ? "yes" : "no") " changes=" sample["changes"] " saves=" sample["saves"] " history=" sample["history"]
}

# A full copy counts as a write. A record without a run is the one with which a master was started.
function has_written(continued, size) {
    if (record["history"] != sample["history"] || !continued && record["run"] != "") return 1
    if (sample["size"] != "" && record["base"] == sample["base"]) return sample["size"] + 0 > size + 0
    if (continued && (record["saves"] != sample["saves"] || record["heard"] != "yes" && sample["link"] == "up")) return 1
    return sample["changes"] + 0 != record["changes"] + 0
}

# Question: the offer for these files and this record. No data has the rank 0:0:0.
function describe(    at, until) {
    # On a new volume, Redis writes empty files before it has copied anything.
    if (files["saved"] == "" || files["synced"] == 0 && files["keys"] == "no") return "rank=0:0:0 at=::::: keys=no"
    until = higher(files["synced"] + interval, files["synced"] == 0 || record["marks"] != "" ? files["saved"] + 0 : 0)
    # Without a record the files are of an earlier version, or somebody has put them here.
    if (record["marks"] == "") at = (files["synced"] == 0 ? "" : files["epoch"]) ":" short_id(files["repl-id"]) "::::"
    else at = files["kind"] == "dump" ? position_of_dump() : position_of_appended()
    if (at == "") at = position_after_record()
    else if (record["marks"] != "") files["history"] = record["history"]
    # The record learns of a failover before last-master does.
    if (record["epoch"] - files["epoch"] > 0) { files["epoch"] = record["epoch"]; files["master"] = 0 }
    # What a member of an earlier version wrote long after it had lost its master is not new.
    return "rank=" files["epoch"] ":" files["master"] ":" lower(files["saved"] + 0, until) " until=" until " at=" at \
        " history=" (files["history"] == "" ? first_history : files["history"]) " keys=" files["keys"]
}

# Files that are later than their record may be a full copy. Its dump names the stream, which has at least what the record had.
function position_after_record(    id, m) {
    split(record["marks"], m, ":")
    id = files["ctime"] - files["synced"] >= 0 ? short_id(files["repl-id"]) : ""
    if (id != "" && files["kind"] == "dump") return position_of_next_dump(id, higher(m[1] + 0, 1))
    if (id != "" && id != record["id"]) return ":" id ":::" record["id"] ":" higher(m[1] + 0, 1)
    # A dump from the end of the same stream tells how far they go at most.
    return ":" id ":" (id != "" && files["ctime"] - files["saved"] >= 0 ? higher(m[1] + 0, 1) ":" (files["repl-offset"] - 1) : ":") "::"
}

# Only a Redis that has run on since the record still has what the record had. Any other may have made a full copy.
function position_of_next_dump(id, recorded,    whole, ran_on) {
    whole = higher(files["repl-offset"] + 0, 1)
    ran_on = files["ctime"] - files["synced"] <= LATE && record["heard"] == "yes" && whole >= recorded
    return ":" id ":" whole ":" (ran_on ? record["wrote"] + 0 : whole - 1) ":" record["id"] ":" (ran_on ? recorded : 1)
}

function position_of_dump(    id, m) {
    id = short_id(files["repl-id"])
    # [2] A replica has loaded an older dump, and has saved it again without reaching a master.
    if (id == "" && record["id"] != "" && files["saved"] - files["synced"] > 0) {
        files["saved"] = record["saves"]
        record["wrote"] = 0
        return position_at(-1)
    }
    if (id == "" || id != record["id"]) {
        if (files["saved"] - files["synced"] >= 0 && !(id != "" && id == record["parent"])) return ""
        # It is from before the last failover or start.
        if (files["ctime"] - files["synced"] > LATE) files["saved"] = record["saves"]
        # [2] A full copy of the next stream does not know that it continues this one, so this dump says where the two part.
        record["parent"] = id != "" && id == record["parent"] ? record["id"] : ""
        record["fork"] = lower(record["fork"] + 0, files["repl-offset"] + 0)
        record["epoch"] = ""
        record["id"] = id
    }
    split(record["marks"], m, ":")
    if (files["ctime"] - files["synced"] > LATE || record["heard"] == "no" && files["repl-offset"] - m[1] > 0) record["wrote"] = files["repl-offset"]
    else if (record["wrote"] == "none" && files["ctime"] - files["synced"] >= 0) record["wrote"] = 0
    # The branch began with this very dump.
    else if (index(record["history"], ":" files["saved"] "@")) record["wrote"] = "none"
    # Saving makes data no newer than it was when its master was last heard.
    if (id != "" && files["repl-offset"] - m[1] <= NOISE) files["saved"] = lower(files["saved"] + 0, files["synced"] + 0)
    return position_at(files["repl-offset"] + 0)
}

# Each byte that was appended after a mark was a byte of the stream.
function position_of_appended(    m, count, i, rewrites) {
    count = split(record["marks"], m, /[:,]/)
    if (m[2] == "") return ""
    rewrites = files["base"] - record["base"]
    if (rewrites > 0 || !rewrites && files["size"] - m[2] > 0) {
        if (files["history"] != record["history"] || record["heard"] != "yes") return ""
        if (files["saved"] - files["synced"] > LATE) return rewrites ? "" : position_between(m[1] + files["size"] - m[2])
        record["wrote"] = m[5]
    }
    # Marks that are one apart come from a gap. So soon after it, the others may not have sampled what this replica got.
    if (files["master"] != 1 && (m[1] - m[3] == 1 || m[3] - m[5] == 1) && record["wrote"] == m[5]) record["wrote"] = higher(m[5] - LATE * USUAL_NOISE, 0)
    if (rewrites > 0) return position_at(m[1] + 0)
    for (i = 1; i < count; i += 2) {
        if (!rewrites && files["size"] - m[i + 1] >= 0) return position_at(m[i] + files["size"] - m[i + 1])
        # [2] A master whose files have lost their end does not have all that its replicas have.
        files["master"] = 0
    }
    return position_at(-1)
}

# [2] The files grew without a record, or were copied without their times. The time only tells how far they go at most.
function position_between(least) {
    if (record["id"] == "" || record["base"] == "") return ""
    return record["epoch"] ":" record["id"] ":" least ":" (least + NOISE * (files["saved"] - files["synced"])) ":" record["parent"] ":" \
        higher(record["fork"] + 0, 1)
}

# Redis counts no offsets until it has a replica. A stream begins at 1 here, since 0 stands for files that are older than their record.
function position_at(whole,    wrote) {
    whole = whole < 0 ? 0 : higher(whole, 1)
    wrote = record["wrote"] == "none" || !whole ? record["wrote"] : lower(record["wrote"] + 0, whole - 1)
    return record["epoch"] ":" record["id"] ":" (record["id"] == "" ? "" : whole) ":" wrote ":" record["parent"] ":" higher(record["fork"] + 0, 1)
}
