# passwords.sh in redisha's templates/scripts/secrets has the comments.



# shellcheck shell=sh disable=SC2034,SC3043


SAVED_HASHES=/data/conf-logins/accepted

REFRESH=300

SKEW=180


secret_password() {
    local given=

    if ! IFS= read -r given <"/run/redisha/passwords/$1"; then
        case $given in '' | *"$(printf '\r')"*) ;; *) printf %s "$given"; return 0 ;; esac
    fi
    echo "The password in the Secret $2, key $3, is empty or has a line break. Create it again with --from-literal, or with" \
        "printf instead of echo." >&2
    return 1
}


put() {
    cat >"$1.new" && mv "$1.new" "$1"
}

hash_of() {
    printf %s "$1" | sha256sum | cut -c -64
}

random_password() {
    head -c 32 /dev/urandom | sha256sum | cut -c -64
}


quoted() {
    printf '"%s"' "$(printf %s "$1" | sed 's/[\\"]/\\&/g')"
}


restore_hashes() {
    if [ -s $SAVED_HASHES ]; then
        awk -v last="$(($(stat -c %Y $SAVED_HASHES) + REFRESH))" -v now="$(date +%s)" -v overlap="$OVERLAP" '
            $3 == "current" || $3 + 0 > now + overlap { $3 = sprintf("%.0f", (last < now ? last : now) + overlap) }
            NF == 3 && length($2) == 64 && $3 + 0 > now' $SAVED_HASHES
    fi >"$STATE/hashes"
}


save_hashes() {
    { mkdir -p "${SAVED_HASHES%/*}" && put $SAVED_HASHES <"$STATE/hashes" && sync $SAVED_HASHES; } 2>/dev/null || true
}



check_change() {
    case $1:$4 in user-*) return 0 ;; *[[:cntrl:]]*) ;; *) return 0 ;; esac
    if ! grep -q "^$1 " "$STATE/hashes" || grep -q "^$1 $(hash_of "$4") " "$STATE/hashes"; then return 0; fi
    echo "The new password in the Secret $2, key $3, has a tab or another control character. Use printable characters only." >&2
    return 1
}


take_password() {
    local given
    given=$(secret_password "$@") || return 1
    check_change "$1" "$2" "$3" "$given" || return 1
    if [ -e "$STATE/$1.password" ]; then
        if [ "$given" = "$(cat "$STATE/$1.password")" ]; then return 0; fi
        echo "The Secret $2 has a new password in the key $3; the one before is accepted for $OVERLAP s more"
    fi
    HASH=$(hash_of "$given") awk -v name="$1" -v until="$(($(date +%s) + OVERLAP))" '
        $1 == name && $3 == "current" { $3 = until }
        $1 != name || $2 != ENVIRON["HASH"]
        END { print name, ENVIRON["HASH"], "current" }' "$STATE/hashes" | put "$STATE/hashes"
    printf %s "$given" | put "$STATE/$1.password"
}


expire_passwords() {
    awk -v now="$(date +%s)" -v kept=" $1 " '
        $3 ~ /^[0-9]/ && index(kept, " " $1 " ") && $3 < now + 10 { $3 = sprintf("%.0f", now + 10) }
        $3 ~ /^[0-9]/ && $3 <= now { $3 = "expired"; print "An earlier password of " $1 " is refused from now on" | "cat >&2" }
        { print }' "$STATE/hashes" | put "$STATE/hashes"
}


next_expiry() {
    awk '$3 ~ /^[0-9]/ { print $3 }' "$STATE/hashes" | sort -n | head -n 1
}


password_rules() {
    awk -v name="$1" '$1 == name { printf " #%s%s", $2, ($3 == "expired" ? " !" $2 : "") }' "$STATE/hashes"
}
