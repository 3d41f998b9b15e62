# Question: how large may the replication backlog and the output buffer of a replica be, in MB? Beyond them a replica needs a full copy.
function buffers(    mb, data, spare, most) {
    mb = 1024 * 1024
    data = memory["used"] - memory["backlog"] - memory["waiting"]
    # A fork may need the data a second time.
    spare = memory["limit"] ? memory["limit"] - 2 * data : 16384 * mb
    most = lower(lower(higher(data / 3, 64 * mb), 1024 * mb), spare / 4)
    # Redis counts the backlog against maxmemory, so it gives way before a key has to.
    if (memory["max"]) most = lower(most, (memory["max"] - data) / 4)
    return rounded(most / mb) " " higher(256, rounded(lower(data, spare / 2) / mb))
}

# Few sizes, since Redis 6 empties the backlog at each change.
function rounded(most,    size) {
    for (size = 1; 2 * size <= most; size *= 2) continue
    return size
}

# Question: which of the copies that are set aside is deleted next? They are listed from the newest to the oldest.
function tidy(    i, f, kind, newer, expired, harmless, chosen, spared) {
    for (i = 1; i <= asides; i++) {
        read_fields(aside[i], f)
        kind = f["kind"]
        harmless = kind ~ /^(stale|older|restored):/
        if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for 30 days"
        expired[kind] = f["days"] + 0 >= 30
        # Earlier versions promised their copies those 30 days. [2] The newest copy of a kind may be the last of its data.
        if (f["bounded"] == "yes" && newer[kind] >= 3) return "delete " f["path"] " there are three newer copies of its kind"
        if (f["bounded"] == "yes" && f["free"] != "" && f["free"] - f["size"] < 0 && (harmless || newer[kind] && !spared)) {
            chosen = f["path"]
            spared = harmless
        }
        newer[kind]++
    }
    return chosen == "" ? "keep" : "delete " chosen " Redis needs the room"
}
