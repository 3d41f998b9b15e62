# record.awk in redisha's templates/scripts/decide has the comments.




BEGIN {

    NOISE = 4096

    LATE = 3
    SHORT_ID_LENGTH = 8

    PAST_LENGTH = 200

    HEALTHY_LAG = 2

    STANDBY_IP = "port=99999"
    CONVFMT = OFMT = "%.0f"
}

function short_id(id) { return id ~ /^0*$/ ? "" : substr(id, 1, SHORT_ID_LENGTH) }
function same_id(one, other) { return short_id(one) != "" && short_id(one) == short_id(other) }
function lower(one, other) { return one < other ? one : other }
function higher(one, other) { return one > other ? one : other }


function read_fields(line, f,    words, count, i, at) {
    count = split(line, words, " ")
    for (i = 1; i <= count; i++) {
        at = index(words[i], "=")
        f[substr(words[i], 1, at - 1)] = substr(words[i], at + 1)
    }
}


function name_parts(text, names, f,    parts, keys, i) {
    split(text, parts, /[@:,]| +/)
    for (i = split(names, keys, " "); i > 0; i--) f[keys[i]] = parts[i] ""
}


function is_online_within(line, limit,    f) {
    gsub(/,/, " ", line)
    read_fields(line, f)
    return f["state"] == "online" && f["lag"] + 0 < limit
}


function read_marks() { name_parts(record["marks"] "", "offset size second_offset second_size third_offset third_size", mark) }



function next_record(    continued, steady, gapless, has_place, whole, writes) {

    continued = sample["run"] == record["run"] && (record["id"] == sample["id"] || record["id"] == sample["parent"] || record["id"] == "")
    steady = continued && sample["uptime"] - record["uptime"] < LATE
    gapless = steady && record["heard"] == "yes"
    has_place = sample["size"] != "" && (sample["id"] != "" || continued)
    if (sample["link"] != "up" && !has_place) return "none"

    whole = sample["disk"] == "whole" || (sample["disk"] == "rewriting" && steady && record["whole"] == "yes")
    read_marks()
    writes = has_written(continued, gapless)

    if (!gapless) {
        mark["offset"] = mark["second_offset"] = mark["third_offset"] = higher(sample["offset"] - 1 - sample["slack"], sample["fork"] + 0)
    }
    if (!gapless || !has_same_files()) mark["size"] = mark["second_size"] = sample["size"]

    return "whole=" (whole ? "yes" : "no") " epoch=" (sample["epoch"] == "" ? recorded_epoch(sample["id"] "") : sample["epoch"]) \
        " id=" sample["id"] " wrote=" (writes ? mark["third_offset"] : record["wrote"]) \
        " parent=" sample["parent"] " fork=" sample["fork"] " base=" sample["base"] \
        " marks=" sample["offset"] ":" sample["size"] "," mark["offset"] ":" mark["size"] \
        "," mark["second_offset"] ":" mark["second_size"] \
        " run=" sample["run"] " uptime=" sample["uptime"] " heard=" (sample["link"] == "up" ? "yes" : "no") \
        " changes=" sample["changes"] " saves=" sample["saves"] " history=" sample["history"] \
        (sample["size"] == "" ? " before=" record["before"] " past=" past_streams() : "")
}


function recorded_epoch(id) { return record["id"] == "" || record["id"] == id ? record["epoch"] : "" }


function past_streams() {
    if (record["id"] == sample["id"] || record["run"] == "") return record["past"]
    return record["id"] ":" record["epoch"] "," substr(record["past"], 1, PAST_LENGTH)
}


function has_same_files() { return record["base"] == sample["base"] && record["whole"] != "no" && sample["disk"] != "behind" }




function has_written(continued, gapless,    may_have_copied, changed, has_saved, may_hide_change) {
    may_have_copied = !continued && (record["run"] != "" || record["loads"] != "")
    if (record["history"] != sample["history"] || may_have_copied) return 1
    changed = sample["changes"] - record["changes"] != 0
    has_saved = sample["saves"] != record["saves"]
    if (sample["size"] != "" && has_same_files()) return sample["size"] - mark["size"] > 0 && (changed || has_saved)
    may_hide_change = has_saved || (!gapless && sample["link"] == "up")
    return changed || (continued && may_hide_change)
}
