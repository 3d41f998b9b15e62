# room.awk in redisha's templates/scripts/decide has the comments.


BEGIN { KEPT_DAYS = 30; KEPT_COPIES = 3 }






function tidy(    i, f, kind, newer, expired, is_harmless, is_bounded, needs_room, chosen, chose_harmless) {
    for (i = 1; i <= asides; i++) {
        read_fields(aside[i], f)
        kind = f["kind"]
        if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for " KEPT_DAYS " days"
        expired[kind] = f["days"] + 0 >= KEPT_DAYS

        is_bounded = f["bounded"] == "yes"
        if (is_bounded && newer[kind] >= KEPT_COPIES) return "delete " f["path"] " there are three newer copies of its kind"
        is_harmless = kind ~ /^(stale|older|restored|diverged):/
        needs_room = f["free"] != "" && f["free"] - f["size"] < 0
        if (is_bounded && needs_room && (is_harmless || (newer[kind] && !chose_harmless))) {
            chosen = f["path"]
            chose_harmless = is_harmless
        }
        newer[kind]++
    }
    return chosen == "" ? "keep" : "delete " chosen " Redis needs the room"
}
