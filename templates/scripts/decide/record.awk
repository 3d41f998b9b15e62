# The record of where a member stands in the replication stream. Each second, a sample of INFO (samples.awk) becomes a new one:
#   whole=                                      whether the disk has what Redis has; only then is the record written there
#   history= epoch= id= wrote= parent= fork=    as in copies.awk
#   base= marks=OFFSET:SIZE,...                 the number of the base file; the offset and the size of the files at the last three samples
#   run= uptime= heard= changes= saves= quiet=  what the next sample is compared with; quiet counts the samples since the last write
#   before= past=ID:EPOCH,...                   the offer with which this Redis started, and the streams that it has left since
# The first record is written before Redis starts, and has no run. That of a replica has the history and epoch of its master,
# and what it loads (follow.awk). So the record always comes before the data.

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

# Question: the record that follows from the last one and a sample; 'none' if the sample tells nothing.
function next_record(    same_run, continued, steady, gapless, whole, m, wrote, quiet) {
    same_run = sample["run"] == record["run"]
    continued = same_run && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
    steady = continued && sample["uptime"] - record["uptime"] <= 2
    gapless = steady && record["heard"] == "yes"
    if (sample["link"] != "up" && (sample["size"] == "" || sample["id"] == "" && !continued)) return "none"
    # [4] A rewrite leaves the files whole only if they were so before it.
    whole = sample["disk"] == "whole" || sample["disk"] == "rewriting" && steady && record["whole"] == "yes"
    # All six parts exist from here on: mawk crashes if a chain of assignments has to add one.
    split(record["marks"] ":::::", m, /[:,]/)
    quiet = has_written(continued, gapless, m[2]) ? 0 : lower(record["quiet"] + 1, 9)
    # What arrives after a gap may have been written at any time.
    if (!gapless) m[1] = m[3] = m[5] = higher(sample["offset"] - 1, sample["fork"] + 0)
    if (!gapless || !has_same_files()) m[2] = m[4] = sample["size"]
    # A write counts from two seconds before it, since members neither sample nor fail at the same moment. Once it is old, its size counts too.
    wrote = quiet ? record["wrote"] : m[5]
    if (quiet == 3 && wrote != "none") wrote = higher(wrote + 0, m[5] - NOISE)
    return "whole=" (whole ? "yes" : "no") " quiet=" quiet " epoch=" epoch_of_sample() \
        " id=" sample["id"] " wrote=" wrote " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
        " marks=" sample["offset"] ":" sample["size"] "," m[1] ":" m[2] "," m[3] ":" m[4] " run=" sample["run"] " uptime=" sample["uptime"] \
        " heard=" (sample["link"] == "up" ? "yes" : "no") " changes=" sample["changes"] " saves=" sample["saves"] " history=" sample["history"] \
        (sample["size"] == "" ? " before=" record["before"] " past=" past_streams() : "")
}

# A master that no Sentinel names may be a stray one.
function epoch_of_sample() {
    return sample["epoch"] != "" || sample["link"] == "up" && sample["id"] != record["id"] ? sample["epoch"] : least_epoch(sample["id"])
}

# Of a stream that this member has followed since its record. Each new one comes from a failover or a restore.
function least_epoch(id) { return record["epoch"] == "" ? "" : record["epoch"] + (record["id"] != "" && record["id"] != id) }

# A dump may be many failovers old.
function past_streams() {
    if (record["id"] == sample["id"] || record["run"] == "") return record["past"]
    return record["id"] ":" record["epoch"] "," substr(record["past"], 1, 200)
}

function has_same_files() { return record["base"] == sample["base"] && record["whole"] != "no" && sample["disk"] != "behind" }

# A full copy counts as a write.
function has_written(continued, gapless, size) {
    if (record["history"] != sample["history"] || !continued && (record["run"] != "" || record["loads"] != "")) return 1
    if (sample["size"] != "" && has_same_files()) return sample["size"] + 0 > size + 0
    if (continued && (record["saves"] != sample["saves"] || !gapless && sample["link"] == "up")) return 1
    return sample["changes"] + 0 != record["changes"] + 0
}
