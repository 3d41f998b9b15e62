# The names and addresses of the members. Once a pod runs it dials the addresses that it has stored, so a failover needs no DNS.
# shellcheck shell=sh disable=SC2034,SC3043

# A tool such as kustomize may have put the release into another namespace than it was rendered for.
NAMESPACE=${POD_NAMESPACE:-$NAMESPACE}
MAJORITY=$((REPLICAS / 2 + 1))
DOMAIN=
if [ "$BY_NAME" = true ]; then DOMAIN=.$NAMESPACE.svc; fi
read -r POD </proc/sys/kernel/hostname
INDEX=${POD##*-}
OWN=$FULL_NAME-announce-$INDEX$DOMAIN

name_of() {
    echo "$FULL_NAME-announce-$1$DOMAIN"
}

# ABSOLUTE is such as '.NAMESPACE.svc.cluster.local.'. With it, a name means the same to every resolver, whatever its search list.
set_members() {
    local index=0 key domain
    MEMBERS='' ABSOLUTE=''
    while [ "$index" -lt "$REPLICAS" ]; do
        MEMBERS="${MEMBERS:+$MEMBERS }$FULL_NAME-announce-$index$DOMAIN"
        index=$((index + 1))
    done
    while read -r key domain _; do
        case $key:$domain in search:*.svc.*) ABSOLUTE=.${domain%.}. ;; esac
    done </etc/resolv.conf
}
set_members

# has_pod_addresses: whether each new pod of a member has another address.
has_pod_addresses() {
    [ -n "${HEADLESS-}" ] && [ "$BY_NAME" = false ]
}

is_read_only() {
    case $NEVER_MASTER in *" $INDEX "*) true ;; *) false ;; esac
}

# host_of NAME: where to connect. Not every network routes a pod to itself through a Service.
host_of() {
    if [ "$1" = "$OWN" ]; then echo localhost; else last_address "$1" "$1"; fi
}

# address_of NAME: what Sentinel calls a member: its name, or the address that DNS gives for its announce Service; nothing if there
# is none. Of two families IPv6 counts, as it does for HAProxy and for DandyDeveloper's chart.
address_of() {
    if [ "$BY_NAME" = true ]; then
        echo "$1"
    else
        { timeout 10 getent ahosts "$1$ABSOLUTE" | awk '!found || $1 ~ /:/ { found = $1 } END { print found }' | if_current "$1"; } 2>/dev/null
    fi
}

# if_current NAME: the address on standard input. For a headless Service, DNS may still give that of the pod before this one.
if_current() {
    local found
    read -r found
    if [ -z "$found" ]; then return 0; fi
    if ! has_pod_addresses || [ "$1" != "$OWN" ] || getent ahosts "$POD" | cut -d ' ' -f 1 | grep -qxF "$found"; then echo "$found"; fi
}

# first_address NAME: the same at the start of a container, when the variables that the kubelet sets for each Service are fresh.
# They have only the first family.
first_address() {
    local found=
    if [ "$BY_NAME" = false ] && [ -z "${DUAL_STACK-}" ]; then found=$(env | sed -n "s/^$(echo "$1" | tr 'a-z-' 'A-Z_')_SERVICE_HOST=//p"); fi
    if [ -n "$found" ]; then echo "$found"; else address_of "$1"; fi
}

# await_address NAME: waits for a Service that is younger than this pod.
await_address() {
    local found tries=30
    while [ "$tries" -gt 0 ]; do
        found=$(last_address "$1")
        if [ -z "$found" ]; then found=$(first_address "$1"); fi
        if [ -n "$found" ]; then
            echo "$found"
            return 0
        fi
        sleep 1
        tries=$((tries - 1))
    done
    echo "$1 does not resolve. Is there a Service of this name ('kubectl get service -n $NAMESPACE'), and may this pod reach the" \
        "cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    return 1
}

# last_address NAME [OTHERWISE]: the address of a member when the guard last looked.
last_address() {
    local member known
    if [ -e /data/conf/addresses ]; then
        while read -r member known; do
            if [ "$member" = "$1" ]; then echo "$known"; return; fi
        done </data/conf/addresses
    fi
    echo "${2-}"
}

# known_address NAME: the same, but a pod that stores no addresses, such as that of a backup, looks it up.
known_address() {
    if [ -e /data/conf/addresses ]; then last_address "$1"; else first_address "$1"; fi
}

own_address() {
    known_address "$OWN"
}

# member_at ADDRESS: the name of the member that has or had this address.
member_at() {
    local member known
    if [ -e /data/conf/addresses ]; then
        while read -r member known; do
            if [ "$known" = "$1" ]; then echo "$member"; return; fi
        done </data/conf/addresses
    elif [ -n "$1" ]; then
        for member in $MEMBERS; do
            if [ "$(first_address "$member")" = "$1" ]; then echo "$member"; fi
        done
    fi
}

# note_addresses first_address|address_of: keeps /data/conf/addresses, a line 'NAME ADDRESS' for each address that a member has had,
# the newest first. Writes /data/conf/moved when one has changed.
note_addresses() {
    local name now before
    : >>/data/conf/addresses
    for name in $MEMBERS; do
        now=$("$1" "$name")
        before=$(last_address "$name")
        if [ -n "$now" ] && [ "$now" != "$before" ]; then
            { echo "$name $now"; cat /data/conf/addresses; } >/data/conf/addresses.new
            mv /data/conf/addresses.new /data/conf/addresses
            if [ -n "$before" ]; then : >/data/conf/moved; fi
        fi
    done
}
