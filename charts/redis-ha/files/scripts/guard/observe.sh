# What the guard observes. Nothing here changes anything.
# shellcheck shell=sh

# survey: asks all members at the same time and prints what each answers, in any order. ADDRESS is that of the member.
#
# From its Sentinel:
#   vote MASTER EPOCH ADDRESS NAME up|down KNOWN   it names this master since the failover of this number, finds it up or down,
#                                                  and knows so many other Sentinels or replicas
#   failover MASTER NAME                           it leads a failover that replaces this master
#   candidate ADDRESS                              it has not won the election for that failover yet
#   copy EPOCH MASTER SAVED ADDRESS                the member waits to start with this copy of the data
#   claim ADDRESS                                  the member is about to start as master
#   joins - ADDRESS                                the member waits, and has no data but that of the old server
#   locked ADDRESS                                 it refuses this pod: password, TLS or maxclients
# From its Redis, one of:
#   runs ROLE ADDRESS OFFSET MASTER up|down PRIORITY keys|empty
#   joins slave ADDRESS OFFSET HISTORY MASTER up|down
#                                                  it has no data but that of the old server
#   loads ADDRESS                                  a master reads its files
#   busy ADDRESS                                   it runs a script
#   refuses ADDRESS                                password, TLS or maxclients
#   absent ADDRESS                                 nothing listens
#   silent ADDRESS                                 no answer in time
survey() {
    for name in $MEMBERS; do
        survey_member "$name" "$(address_of "$name")" &
    done
    wait
}

# survey_member NAME ADDRESS
survey_member() {
    survey_sentinel "$1" "${2:-$1}" &
    survey_redis "$1" "${2:-$1}"
    wait $!
}

# What redis-cli says about a server that is there but does not let it in.
REFUSAL='NOAUTH|WRONGPASS|NOPERM|DENIED|max number|SSL|TLS|closed the conn|reset by peer|Broken pipe|Protocol error|I/O error'

# Both functions have no standard error, on which a shell would report each call that timeout has ended.
# The epoch is asked before the master, so that an old master never appears with a new epoch.
survey_sentinel() {
    printf '%s\n' "sentinel master $GROUP" 'client list' "sentinel get-master-addr-by-name $GROUP" |
        (exec_sentinel "$(host_of "$1")") 2>&1 |
        awk -v name="$1" -v address="$2" -v refusal="$REFUSAL" '
            { value[last] = $1; master = last; last = $1 }
            $0 ~ refusal { refused = 1 }
            / name=claim / { claim = 1 }
            / name=joins / { joins = 1 }
            match($0, / name=copy:[0-9:]+/) { copy = substr($0, RSTART + 6, RLENGTH - 6); gsub(/:/, " ", copy) }
            END {
                if (!("config-epoch" in value) || last !~ /^[0-9]+$/ || master !~ /[.:]/) {
                    if (refused) print "locked", address
                    exit
                }
                known = value["num-other-sentinels"]
                if (value["num-slaves"] + 0 > known + 0) known = value["num-slaves"]
                print "vote", master, value["config-epoch"], address, name, (value["flags"] ~ /s_down/ ? "down" : "up"), known
                if (value["flags"] ~ /failover_in_progress/) print "failover", value["ip"], name
                if (value["failover-state"] == "wait_start") print "candidate", address
                if (copy) print copy, address
                else if (joins) print "joins -", address
                if (claim) print "claim", address
            }'
} 2>/dev/null

# Offsets are printed as text: some awks round a number above 2^31.
survey_redis() {
    (exec_redis "$(host_of "$1")" info) 2>&1 |
        awk -F: -v address="$2" -v joins="$JOIN_HOST" -v refusal="$REFUSAL" -v name="$1" -v own="$OWN" '
            { sub(/\r$/, ""); value[$1] = substr($0, length($1) + 2) }
            /^db[0-9]+:/ { keys = 1 }
            /Connection refused/ || name == own && /^Could not connect/ { state = "absent" }
            $0 ~ refusal { state = "refuses" }
            /^BUSY/ { state = "busy" }
            END {
                data = keys ? "keys" : "empty"
                if (!("role" in value)) print (state ? state : "silent"), address
                else if (value["role"] == "master" && value["loading"] == "1") print "loads", address
                else if (value["role"] == "master") print "runs master", address, value["master_repl_offset"], "- up 0", data
                else if (joins && value["slave_priority"] == "0")
                    print "joins slave", address, value["slave_repl_offset"], value["master_replid"], value["master_host"],
                        value["master_link_status"]
                else print "runs slave", address, value["slave_repl_offset"], value["master_host"],
                    value["master_link_status"], value["slave_priority"], data
            }'
} 2>/dev/null

# agreed: of a survey on standard input, the master that a majority of all Sentinels names.
agreed() {
    awk -v majority="$MAJORITY" '$1 == "vote" && ++votes[$2] == majority { print $2 }'
}

# named_here: the master that the Sentinel of this member names.
named_here() {
    sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1
}
