# The record of where a member stands in the replication stream; docs/internals/copies.md explains its fields. Each second, a sample of INFO
# (samples.awk) and the last record make the next one. The first is written before Redis starts, and has no run.

# [4] marks a rule that serves invariant 4 of docs/internals/guard.md: Redis is asked, not guessed.
# Other programs load this file too, for its constants and its first functions.
BEGIN {
    # Sentinels' messages add less than so many bytes a second to the offset.
    NOISE = 4096
    # A record describes files that changed at most so many seconds after it.
    LATE = 3
    SHORT_ID_LENGTH = 8
    # A record keeps so many characters about the streams before the last one.
    PAST_LENGTH = 200
    # A replica reports to its master once a second, so a healthy one has a lag below this.
    HEALTHY_LAG = 2
    # A standby announces this text instead of an address, so that no Sentinel reaches it.
    STANDBY_IP = "port=99999"
    CONVFMT = OFMT = "%.0f"
}

function short_id(id) { return id ~ /^0*$/ ? "" : substr(id, 1, SHORT_ID_LENGTH) }
function same_id(one, other) { return short_id(one) != "" && short_id(one) == short_id(other) }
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

# Fills f with the parts of a text, under these names.
function name_parts(text, names, f,    parts, keys, i) {
    split(text, parts, /[@:,]| +/)
    for (i = split(names, keys, " "); i > 0; i--) f[keys[i]] = parts[i] ""
}

# Is the replica in this line of its master's INFO online, with a lag of less than so many seconds?
function is_online_within(line, limit,    f) {
    gsub(/,/, " ", line)
    read_fields(line, f)
    return f["state"] == "online" && f["lag"] + 0 < limit
}

# A mark is an offset and the size that the files had there. A record has those of its last three samples, the newest first.
function read_marks() { name_parts(record["marks"] "", "offset size second_offset second_size third_offset third_size", mark) }

# Question: which record follows from the last one and a sample? It has the stream and offset of the sample, and moves 'wrote' on if
# there may have been a write. The answer is 'none' if Redis has no link, and the sample cannot tie its files to a stream.
function next_record(    continued, steady, gapless, has_place, whole, writes) {
    # Each of these three includes the one before: the same Redis goes on in its stream, no sample was missed, and it heard its master.
    continued = sample["run"] == record["run"] && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
    steady = continued && sample["uptime"] - record["uptime"] < LATE
    gapless = steady && record["heard"] == "yes"
    has_place = sample["size"] != "" && (sample["id"] != "" || continued)
    if (sample["link"] != "up" && !has_place) return "none"
    # [4] A rewrite leaves the files whole only if they were so before it.
    whole = sample["disk"] == "whole" || (sample["disk"] == "rewriting" && steady && record["whole"] == "yes")
    read_marks()
    writes = has_written(continued, gapless)
    # What arrives after a gap may have been written at any time, so all marks move up to this sample.
    if (!gapless) {
        mark["offset"] = mark["second_offset"] = mark["third_offset"] = higher(sample["offset"] - 1 - sample["slack"], sample["fork"] + 0)
    }
    if (!gapless || !has_same_files()) mark["size"] = mark["second_size"] = sample["size"]
    # A write counts from the oldest mark, since members neither sample nor fail at the same moment.
    return "whole=" (whole ? "yes" : "no") " epoch=" (sample["epoch"] == "" ? recorded_epoch(sample["id"] "") : sample["epoch"]) \
        " id=" sample["id"] " wrote=" (writes ? mark["third_offset"] : record["wrote"]) \
        " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
        " marks=" sample["offset"] ":" sample["size"] "," mark["offset"] ":" mark["size"] \
        "," mark["second_offset"] ":" mark["second_size"] \
        " run=" sample["run"] " uptime=" sample["uptime"] " heard=" (sample["link"] == "up" ? "yes" : "no") \
        " changes=" sample["changes"] " saves=" sample["saves"] " history=" sample["history"] \
        (sample["size"] == "" ? " before=" record["before"] " past=" past_streams() : "")
}

# The record knows the failover of its own stream only. The first record has that of the master that it is about to copy.
function recorded_epoch(id) { return record["id"] == "" || record["id"] == id ? record["epoch"] : "" }

# The streams that Redis has left, as ID:EPOCH with the newest first. They give its epoch to a dump that is many failovers old.
function past_streams() {
    if (record["id"] == sample["id"] || record["run"] == "") return record["past"]
    return record["id"] ":" record["epoch"] "," substr(record["past"], 1, PAST_LENGTH)
}

# The sizes in the record and in the sample can be compared: both have the same base file, and Redis has kept appending.
function has_same_files() { return record["base"] == sample["base"] && record["whole"] != "no" && sample["disk"] != "behind" }

# May there have been a write since the last record? A new history or a full copy counts as one. Append-only files must have grown, and
# Redis must have counted a change: a key that expires makes the files of a master grow, but is no change. A save resets that count.
# Without such files, a change is enough, and so is a save or a gap that could hide one.
function has_written(continued, gapless,    may_have_copied, changed, has_saved, may_hide_change) {
    may_have_copied = !continued && (record["run"] != "" || record["loads"] != "")
    if (record["history"] != sample["history"] || may_have_copied) return 1
    changed = sample["changes"] - record["changes"] != 0
    has_saved = sample["saves"] != record["saves"]
    if (sample["size"] != "" && has_same_files()) return sample["size"] - mark["size"] > 0 && (changed || has_saved)
    may_hide_change = has_saved || (!gapless && sample["link"] == "up")
    return changed || (continued && may_hide_change)
}
