#!/bin/sh
# Completes haproxy.cfg with what is known only inside the cluster: the cluster's domain and, for a haproxy.customConfig, the
# members' addresses.
set -eu
export SCRIPTS=/readonly
# shellcheck source=/dev/null
. /readonly/redisha.sh

# shellcheck source=/dev/null
if [ -e /readonly/secret_settings.sh ]; then
    . /readonly/secret_settings.sh
    . /readonly/passwords.sh
    check_mounted() { [ ! -e "/run/redisha/passwords/$1" ] || check_password "$@"; }
    each_password check_mounted
fi

# edit INDEX: puts the member's address where the configuration waits for it, or notes that it has none.
edit() {
    name=$(name_of "$1")
    address=$(address_of "$name")
    if [ -z "$address" ]; then
        missing="$missing $name"
        return 0
    fi
    # The address as Sentinel sends it, with length and line ends, and the address alone.
    edits="$edits;s/@VOTE_$1@/\$${#address}\\\\r\\\\n$address\\\\r\\\\n/g"
    edits="$edits;s/REPLACE_ANNOUNCE$1/$address/g"
}

# HAProxy's own resolver asks for names as they stand, without the search list of resolv.conf.
domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if ($i ~ /^svc[.]/) { print substr($i, 4); exit } }' /etc/resolv.conf)
rounds=$PATIENCE
while :; do
    edits="s/[.]${NAMESPACE}[.]svc:/.${NAMESPACE}.svc$domain:/g"
    missing=
    # The highest index first: REPLACE_ANNOUNCE1 is how REPLACE_ANNOUNCE10 begins.
    index=$REPLICAS
    while [ "$index" -gt 0 ]; do
        index=$((index - 1))
        edit "$index"
    done
    if [ -z "$missing" ] || [ "$rounds" -eq 0 ]; then break; fi
    sleep 1
    rounds=$((rounds - 1))
done

if [ -n "$missing" ]; then
    echo "These names do not resolve:$missing. Is there a Service of each name ('kubectl get service'), and may this pod" \
        "reach the cluster's DNS (NetworkPolicy, port 53 UDP and TCP)?" >&2
    # shellcheck disable=SC2086
    set -- $missing
    [ "$#" -le $((REPLICAS - MAJORITY)) ] || exit 1
    echo "Going on without them: HAProxy keeps trying, but a haproxy.customConfig gets addresses only when this pod starts." >&2
fi
sed "$edits" /readonly/haproxy.cfg >/data/haproxy.cfg
cat /readonly/haproxy_closing.lua >/data/haproxy_closing.lua
cat /readonly/haproxy_hold.lua >/data/hold.lua

# HAProxy shows this certificate to Redis and Sentinel; it wants it in one file.
if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then
    (umask 077 && { cat "$TLS_CERT" && echo && cat "$TLS_KEY"; } >/data/client.pem)
fi
[ ! -e /readonly/haproxy_secrets.lua ] || cat /readonly/haproxy_secrets.lua >/data/haproxy_secrets.lua
