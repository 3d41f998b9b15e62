# Question: which of the copies that are set aside is deleted next? They are listed from the newest to the oldest.
function tidy(    i, f, kind, newer, expired, harmless, chosen, spared) {
    for (i = 1; i <= asides; i++) {
        read_fields(aside[i], f)
        kind = f["kind"]
        harmless = kind ~ /^(stale|older|restored|diverged):/
        if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for 30 days"
        expired[kind] = f["days"] + 0 >= 30

        if (f["bounded"] == "yes" && newer[kind] >= 3) return "delete " f["path"] " there are three newer copies of its kind"
        if (f["bounded"] == "yes" && f["free"] != "" && f["free"] - f["size"] < 0 && (harmless || newer[kind] && !spared)) {
            chosen = f["path"]
            spared = harmless
        }
        newer[kind]++
    }
    return chosen == "" ? "keep" : "delete " chosen " Redis needs the room"
}
