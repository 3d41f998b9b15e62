# Functions that the scripts share. They read this file with `.`, and set SCRIPTS to its folder unless that is /readonly-config.
# shellcheck shell=sh disable=SC2034

# shellcheck source=/dev/null
. "${SCRIPTS:-/readonly-config}/settings.sh"
# shellcheck source=/dev/null
. "${SCRIPTS:-/readonly-config}/connect.sh"

MAJORITY=$((REPLICAS / 2 + 1))
DOMAIN=
[ "$BY_NAME" = false ] || DOMAIN=.$NAMESPACE.svc
MEMBERS=
member=0
while [ "$member" -lt "$REPLICAS" ]; do
    MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$member$DOMAIN"
    member=$((member + 1))
done
# Seconds that one call to a server may take.
LIMIT=2
# Seconds that a start waits for members that do not answer.
PATIENCE=15

# redis_at HOST COMMAND..., sentinel_at HOST COMMAND...: one command to one server. Only for containers whose first process
# is a shell: BusyBox's timeout leaves a process behind for up to a second, and a shell cleans up after it.
redis_at() {
    (exec_redis "$@") 2>/dev/null
}

sentinel_at() {
    (exec_sentinel "$@") 2>/dev/null
}

# The number at the end of the pod's name.
own_index() {
    sed 's/.*-//' /proc/sys/kernel/hostname
}

name_of() {
    echo "$FULL_NAME-announce-$1$DOMAIN"
}

# address_of NAME: what Sentinel calls a member: its name, or the address of its announce Service; nothing if there is none.
address_of() {
    if [ "$BY_NAME" = true ]; then
        echo "$1"
    else
        getent hosts "$1" | awk '{ print $1; exit }'
    fi
}

# await_address NAME: the same, but waits for a Service that is younger than this pod.
await_address() {
    tries=30
    while [ "$tries" -gt 0 ]; do
        found=$(address_of "$1")
        if [ -n "$found" ]; then
            echo "$found"
            return 0
        fi
        sleep 1
        tries=$((tries - 1))
    done
    echo "$1 does not resolve. Is there a Service of this name ('kubectl get service'), and may this pod reach the" \
        "cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    return 1
}

# survey: asks all members at the same time and prints what each answers, in any order:
#   vote ADDRESS EPOCH                 a Sentinel names this master, since the failover of this number
#   failover                           a Sentinel leads a failover
#   runs ROLE ADDRESS OFFSET           a Redis runs at this address
#   copy EPOCH MASTER SAVED ADDRESS    a member waits to start with this copy of the data (see guard)
#   joins ROLE ADDRESS OFFSET HISTORY  a member has no data but that of the old server; without a role, its Redis waits
survey() {
    for name in $MEMBERS; do
        {
            address=$(address_of "$name")
            printf '%s\n' "sentinel get-master-addr-by-name $GROUP" 'client list' "sentinel master $GROUP" | sentinel_at "$name" |
                awk -v address="$address" -v joins="$JOIN_HOST" '
                    NR == 1 { master = $1 }
                    before == "config-epoch" { print "vote", master, $1 }
                    { before = $1 }
                    /failover_in_progress/ { print "failover" }
                    match($0, /name=copy:[0-9:]+/) && !found++ {
                        split(substr($0, RSTART, RLENGTH), copy, ":")
                        print "copy", copy[2], copy[3], copy[4], address
                    }
                    joins && /name=joins/ && !found++ { print "joins - " address }'
            redis_at "$name" info replication | tr -d '\r' |
                awk -F: -v address="$address" -v joins="$JOIN_HOST" '
                    { value[$1] = $2 }
                    END { if (joins && value["slave_priority"] == "0") print "joins slave", address, value["slave_repl_offset"], value["master_replid"]
                        else if ("role" in value) print "runs", value["role"], address, value[value["role"] "_repl_offset"] + 0 }'
        } &
    done
    wait
}

# agreed: of a survey on standard input, the master that a majority of all Sentinels names.
agreed() {
    awk -v majority="$MAJORITY" '$1 == "vote" && ++votes[$2] == majority { print $2 }'
}

# split: whether Sentinels of a survey on standard input name different masters since the same failover. Two that start one at the
# same time may; neither gives in before there is a newer failover.
split() {
    awk '$1 == "vote" { differ += $3 in named && named[$3] != $2; named[$3] = $2 } END { exit !differ }'
}

# ask_failover [NAME]: has a Sentinel start a failover, but not that of the member NAME, which is stopping. Everybody asks them in
# the same order: two that start one at the same time may name two masters for good.
ask_failover() {
    for name in $MEMBERS; do
        [ "$name" != "${1-}" ] || continue
        reply=$(sentinel_at "$name" sentinel failover "$GROUP") || continue
        echo "asked the Sentinel of $name for a failover: $reply"
        case $reply in OK* | INPROG*) return 0 ;; esac
    done
    return 1
}

# has_no_guard: whether the redis-ha chart or the first redisha made this pod. It runs these scripts until it is replaced.
has_no_guard() {
    [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
}

# on_disk: whether Redis, from 7 on, has written to the disk what it has copied. Until then a power cut leaves what was there before.
on_disk() {
    [ -z "$(find /data -name 'temp-*.incr' 2>/dev/null)" ]
}

# remember ADDRESS: writes to the volume which member is the master, and since which failover.
remember() {
    epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
    for name in $MEMBERS; do
        if [ "$(address_of "$name")" = "$1" ] && [ "$(cat /data/last-master 2>/dev/null)" != "$epoch $name" ]; then
            # Sentinel and the guard may do this at the same time.
            echo "$epoch $name" >/data/last-master.$$
            mv /data/last-master.$$ /data/last-master
            sync /data/last-master
        fi
    done
}

# with_passwords FILE: its text with the passwords in place of the marks, quoted as redis.conf wants it. A mark that stands in
# quotes is replaced with them.
with_passwords() {
    awk '
        function quoted(text) {
            gsub(/[\\"]/, "\\\\&", text)
            return "\"" text "\""
        }
        function fill(line, mark, password,    before) {
            while (password != "" && match(line, "\"?" mark "\"?")) {
                before = before substr(line, 1, RSTART - 1) quoted(password)
                line = substr(line, RSTART + RLENGTH)
            }
            return before line
        }
        { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"])
          print fill($0, "replace-default-auth", ENVIRON["AUTH"]) }
    ' "$1"
}
