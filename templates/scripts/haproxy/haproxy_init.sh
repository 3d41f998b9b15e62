#!/bin/sh
# Completes haproxy.cfg with what is known only inside the cluster: the namespace, the cluster's domain and the members' addresses.
# shellcheck disable=SC3043,SC1091
set -eu
export LC_ALL=C

# If the ConfigMap is that of another pod template, this pod takes the files that its own carries. release/restarts.ftl packs them.
CONFIG=/readonly
if [ -n "${TEMPLATE_FILES-}" ] && [ -e $CONFIG/proxies.checksum ] && [ "${TEMPLATE_FILES%% *}" != "$(cat $CONFIG/proxies.checksum)" ] &&
    command -v base64 >/dev/null; then
    echo "The ConfigMap is meant for other pods, so this one starts with the configuration of its template."
    CONFIG=/data/template
    mkdir -p $CONFIG
    for file in ${TEMPLATE_FILES#* }; do echo "${file#*:}" | base64 -d >"$CONFIG/${file%%:*}"; done
fi
. $CONFIG/settings.sh

# Seconds to wait for Services that are younger than this pod.
PATIENCE=15

stop() {
    echo "$*" >&2
    exit 1
}

check_programs() {
    local program
    for program in awk cat getent grep sed sleep timeout; do
        if ! command -v "$program" >/dev/null; then
            stop "This image has no '$program'. Set haproxy.init.image to one that has it, such as the official image of HAProxy."
        fi
    done
}

# With a prefix or suffix on all objects, the names in haproxy.cfg would be those of another release. Kubernetes appends the hash of
# a ReplicaSet and five characters to the name of the workload.
check_name() {
    local workload="$FULL_NAME-haproxy" pod="${POD_NAME-}"
    if [ -n "$pod" ] && ! echo "$pod" | grep -qE "^$workload-(([4-9bcdf]+|[2-9b-df-hj-np-tv-z]{8,10})-)?[^-]+\$"; then
        stop "This pod is called $pod, but its configuration is for $workload and would lead clients to another release." \
            "Remove the name prefix or suffix, and render with the name that you want (fullnameOverride)."
    fi
}

check_passwords() {
    if [ ! -e /readonly/passwords.sh ]; then return 0; fi
    . /readonly/passwords.sh
    if [ -e /readonly/secret_settings.sh ]; then
        . /readonly/secret_settings.sh
        each_password check_mounted
    fi
}

# shellcheck disable=SC2317
check_mounted() {
    if [ -e "/run/redisha/passwords/$1" ]; then secret_password "$@" >/dev/null; fi
}

check_certificates() {
    local file
    for file in $TLS_CERT $TLS_KEY $TLS_CA; do
        # A haproxy.customConfig may do without the CA.
        if [ "$file" = "$TLS_CA" ] && ! grep -qF "$file" $CONFIG/haproxy.cfg; then continue; fi
        if [ ! -s "$file" ]; then
            stop "The Secret ${TLS_SECRET-} has nothing in its key ${file##*/}. Add it, or name the keys of the certificate, its" \
                "private key and the CA in tls.certFile, tls.keyFile and tls.caCertFile."
        fi
    done
}

# password_setting VARIABLE FILE: with passwordsAsFiles, the container of HAProxy lacks this variable, so its configuration sets it.
password_setting() {
    if [ -n "$2" ]; then
        printf "global\n  setenv %s '%s'\n" "$1" "$(sed "s/'/'\\\\''/g; q" "$2")"
    fi
}

# cluster_domain: such as '.cluster.local'. HAProxy's resolver asks for names as they stand, without the search list.
cluster_domain() {
    awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^([^.]+[.])?svc[.]/, ".", $i)) { print $i; exit } }' /etc/resolv.conf
}

# look_up INDEX: the address of a member's Service, as in lib/members.sh. The last dot keeps a search domain with a wildcard from answering.
look_up() {
    local name="$FULL_NAME-announce-$1.$OWN_NAMESPACE.svc${DOMAIN:+${DOMAIN%.}.}"
    timeout 3 getent ahosts "$name" | awk '!found || $1 ~ /:/ { found = $1 } END { print found }'
}

# addresses: a line 'INDEX ADDRESS' for each member. The highest index is first: REPLACE_ANNOUNCE1 is how REPLACE_ANNOUNCE10 begins.
addresses() {
    local index="$REPLICAS" address
    while [ "$index" -gt 0 ]; do
        index=$((index - 1))
        address=$(look_up "$index")
        echo "$index ${address:-none}"
    done
}

await_addresses() {
    local rounds="$PATIENCE" found
    found=$(addresses)
    while [ "$rounds" -gt 0 ] && echo "$found" | grep -q ' none$'; do
        sleep 1
        rounds=$((rounds - 1))
        found=$(addresses)
    done
    echo "$found"
}

# check_majority ADDRESSES
check_majority() {
    local missing
    missing=$(echo "$1" | awk -v name="$FULL_NAME-announce-" '$2 == "none" { printf " %s%s", name, $1 }')
    if [ -z "$missing" ]; then return 0; fi
    echo "These names do not resolve:$missing. Is there a Service of each name ('kubectl get service -n $OWN_NAMESPACE'), and may" \
        "this pod reach the cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    if [ "$(echo "$1" | grep -vc ' none$')" -le $((REPLICAS / 2)) ]; then exit 1; fi
    echo "Going on without them: HAProxy keeps trying, but a haproxy.customConfig gets addresses only when this pod starts." >&2
}

# edits ADDRESSES: the sed program that completes haproxy.cfg.
edits() {
    local index address name family seconds
    seconds=$(sed -n 's/^  ##* The init container adds tcp-ut \([0-9]*\)s.*/\1/p' $CONFIG/haproxy.cfg | head -n 1)
    printf '%s\n' "s/\\($FULL_NAME-announce-[0-9]*\\)[.]${RENDERED_NAMESPACE}[.]svc/\\1.$OWN_NAMESPACE.svc/g"
    echo "s/[.]${OWN_NAMESPACE}[.]svc:/.$OWN_NAMESPACE.svc$DOMAIN:/g"
    echo "s/[.]${RENDERED_NAMESPACE}[.]svc:/.$RENDERED_NAMESPACE.svc$DOMAIN:/g"
    echo "$1" | while read -r index address; do
        name=$FULL_NAME-announce-$index.$OWN_NAMESPACE.svc
        # With its first addresses in the file, HAProxy can start again while DNS is down. Its resolver follows later changes.
        if grep -q '^resolvers kubernetes$' $CONFIG/haproxy.cfg; then
            echo "s/^  server R$index $name$DOMAIN:[0-9]*\$/& init-addr $address/"
        fi
        # tcp-ut closes a connection whose data is not acknowledged. HAProxy ignores it unless it knows the family of the address.
        case $address in *:*) family=ipv6 ;; *) family=ipv4 ;; esac
        if [ -n "$seconds" ] && [ "$address" != none ]; then
            printf '%s\n' "/^  srvtcpka-idle /,/^\$/s/^\\(  server R$index\\) \\($name$DOMAIN:[0-9]*\\) init-addr/\\1 $family@\\2 tcp-ut ${seconds}s init-addr/"
        fi
        # What Sentinel calls the member, as it is sent with length and line ends, and alone.
        if [ "$BY_NAME" = true ]; then address=$name; fi
        if [ "$address" != none ]; then
            printf '%s\n' "s/@VOTE_$index@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g" "s/REPLACE_ANNOUNCE$index/$address/g"
        fi
    done
}

# listener_edits: the sed program for a kernel without IPv6, where HAProxy could not open '[::]' or '::'. The file if_inet6 is there,
# but empty, where only the interfaces have no such address; those listeners then work.
listener_edits() {
    if [ -e /proc/net/tcp ] && [ ! -e /proc/net/if_inet6 ]; then
        echo "This node has no IPv6, so HAProxy listens on IPv4 only." >&2
        printf '%s\n' '/^[[:space:]]*bind[[:space:]]/ {' '/v6only/ b' 's/\([[:space:],]\)\[::\]:/\1:/g' \
            's/\([[:space:],]\):::/\1:/g' 's/[[:space:]]v4v6//' '}'
    fi
}

check_programs
check_name
check_passwords

# A tool such as kustomize may have moved the objects.
RENDERED_NAMESPACE=$(unset POD_NAMESPACE && . $CONFIG/settings.sh && echo "$NAMESPACE")
OWN_NAMESPACE=${POD_NAMESPACE:-$RENDERED_NAMESPACE}
DOMAIN=$(cluster_domain)
ADDRESSES=$(await_addresses)
check_majority "$ADDRESSES"
{
    password_setting AUTH "${AUTH_FILE-}"
    password_setting SENTINELAUTH "${SENTINELAUTH_FILE-}"
    sed "$(edits "$ADDRESSES"; listener_edits)" $CONFIG/haproxy.cfg
} >/data/haproxy.cfg
for file in /readonly/haproxy_*.lua; do
    cat "$file" >"/data/${file##*/}"
done
if [ -e /readonly/haproxy_secrets.lua ]; then
    { echo "local SKEW = $SKEW"; cat /readonly/haproxy_secrets.lua; } >/data/haproxy_secrets.lua
fi

# HAProxy shows this certificate to Redis and Sentinel; it wants it in one file. Clients get a copy, since older versions
# crash if they load a certificate for their servers between two CAs.
if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then
    check_certificates
    (umask 077 && { cat "$TLS_CERT" && echo && cat "$TLS_KEY"; } >/data/client.pem && cat /data/client.pem >/data/front.pem)
fi
