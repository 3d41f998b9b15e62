# lines.sh in redisha's templates/scripts/lib has the comments.
# shellcheck shell=sh disable=SC3043


for_each() {
    local call="$1" word="$2"
    shift 2
    if [ $# -eq 0 ]; then "$call" "$word"; else for_each "$call" "$@" | beside "$call" "$word"; fi
}


beside() {
    local lines
    lines=$("$@" </dev/null) || true
    cat
    if [ -n "$lines" ]; then printf '%s\n' "$lines"; fi
}


pick() {
    awk -v words="$*" '
        BEGIN { count = split(words, wanted, " "); key = wanted[1] "=" }
        {
            for (i = 2; i <= count; i++) if (!index(" " $0 " ", " " wanted[i] " ")) next
            for (i = 2; i <= NF; i++) if (index($i, key) == 1) print substr($i, length(key) + 1)
        }'
}


with_names() {
    awk -v pod="$STATEFUL_SET-" '
        NR == FNR { sub(/[.].*/, "", $1); sub(/.*-/, pod, $1); name[$2] = $1; next }
        {
            for (i = 1; i <= NF; i++) {
                address = $i
                sub(/[.,:]$/, "", address)
                if (address in name) $i = name[address] substr($i, length(address) + 1)
            }
            print
        }' /data/conf/addresses -
}


say() {
    echo "$*" | with_names
}
