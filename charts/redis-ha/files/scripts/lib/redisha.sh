# Functions that the scripts share. They read this file with `.`, and set SCRIPTS to its folder unless that is /readonly-config.
# shellcheck shell=sh disable=SC2034

# shellcheck source=/dev/null
. "${SCRIPTS:-/readonly-config}/settings.sh"
# shellcheck source=/dev/null
. "${SCRIPTS:-/readonly-config}/connect.sh"
# shellcheck source=/dev/null
. "${SCRIPTS:-/readonly-config}/server_config.sh"

MAJORITY=$((REPLICAS / 2 + 1))
DOMAIN=
[ "$BY_NAME" = false ] || DOMAIN=.$NAMESPACE.svc
MEMBERS=
member=0
while [ "$member" -lt "$REPLICAS" ]; do
    MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$member$DOMAIN"
    member=$((member + 1))
done
POD=$(cat /proc/sys/kernel/hostname)
INDEX=${POD##*-}
OWN=$FULL_NAME-announce-$INDEX$DOMAIN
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

# host_of NAME: where to connect. Not every network routes a pod to itself through a Service.
host_of() {
    if [ "$1" = "$OWN" ]; then echo localhost; else echo "$1"; fi
}

name_of() {
    echo "$FULL_NAME-announce-$1$DOMAIN"
}

# address_of NAME: what Sentinel calls a member: its name, or the address of its announce Service; nothing if there is none.
address_of() {
    if [ "$BY_NAME" = true ]; then
        echo "$1"
    else
        getent hosts "$1" | { read -r found _ && echo "$found"; } || true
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

# last_address NAME: the address of a member when the guard last looked.
last_address() {
    while read -r member known; do
        [ "$member" != "$1" ] || { echo "$known"; break; }
    done </data/conf/addresses
}

# member_at ADDRESS: the name of the member that has or had this address.
member_at() {
    if [ -e /data/conf/addresses ]; then
        while read -r member known; do
            [ "$known" != "$1" ] || { echo "$member"; return; }
        done </data/conf/addresses
    fi
    for member in $MEMBERS; do
        [ -z "$1" ] || [ "$(address_of "$member")" != "$1" ] || echo "$member"
    done
}

# has_no_guard: whether the redis-ha chart or the first redisha made this pod. It runs these scripts until it is replaced.
has_no_guard() {
    [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
}

# wake_guard PID: the signal ends its rest, and the file keeps it from beginning one.
wake_guard() {
    true >/data/conf/woken || true
    kill -USR1 "$1"
}

# on_disk: whether Redis, from 7 on, has written to the disk what it has copied. Until then a power cut leaves what was there before.
on_disk() {
    set -- /data/*/temp-*.incr
    [ ! -e "$1" ]
}

# remember ADDRESS: writes to the volume which member is the master, and since which failover.
remember() {
    epoch=$(sed -n "s/^sentinel config-epoch $GROUP //p" /data/conf/sentinel.conf)
    name=$(member_at "$1")
    if [ -n "$name" ] && [ "$(cat /data/last-master 2>/dev/null)" != "$epoch $name" ]; then
        # Sentinel and the guard may do this at the same time.
        echo "$epoch $name" >/data/last-master.$$
        mv /data/last-master.$$ /data/last-master
        sync /data/last-master
    fi
}
