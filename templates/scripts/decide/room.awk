# Which of the copies that are set aside is deleted.

# [2] marks a rule that serves invariant 2 of docs/internals/guard.md: no member's data is erased unseen.
BEGIN { KEPT_DAYS = 30; KEPT_COPIES = 3 }

# Question: which copy is deleted next? They are listed from the newest to the oldest. A copy goes if
#   - a newer copy of its kind has been there for KEPT_DAYS, or
#   - there are KEPT_COPIES newer copies of its kind, or
#   - the disk has less room left than the copy takes. The oldest harmless copy goes first, and then the oldest that has a newer one
#     of its kind. [2] So the newest copy of any other kind always stays, since it may be the last of its data.
function tidy(    i, f, kind, newer, expired, is_harmless, is_bounded, needs_room, chosen, chose_harmless) {
    for (i = 1; i <= asides; i++) {
        read_fields(aside[i], f)
        kind = f["kind"]
        if (expired[kind]) return "delete " f["path"] " a newer copy of its kind has been there for " KEPT_DAYS " days"
        expired[kind] = f["days"] + 0 >= KEPT_DAYS
        # A copy that an earlier version has set aside is not bounded. It was promised those days, so only the first rule applies.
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
