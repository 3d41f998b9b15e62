# abilities.sh in redisha's templates/scripts/observe has the comments.
# shellcheck shell=sh disable=SC3043


compare_with() {
    local host names
    names=$(write_commands) || return 0
    for host in localhost "$1"; do
        printf '%s\n' 'command count' 'command list' 'config get databases' 'info modules' "command info $names" 'info server' |
            if [ "$host" != localhost ] && is_standby; then read_standby_settings && other_side; else LIMIT=1 redis_at "$host"; fi || true
        echo '-'
    done | awk -f "$SCRIPTS/abilities.awk"
}


write_commands() {
    local listed
    listed=$(LIMIT=1 redis_at localhost command) || return
    printf '%s\n' "$listed" | awk '
        FNR == NR { if (tolower($1) == "rename-command") { gsub(/["\047]/, "", $2); renamed[tolower($2)] = $3 }; next }
        $0 == "write" { sub(/[|].*/, "", name); if (!seen[name]++) printf "%s ", (name in renamed) ? renamed[name] : name }
        { name = arity; arity = $0 }' /data/conf/redis.conf -
}
