#!/bin/sh
# Only a proxy of DandyDeveloper's chart runs this, when it is made again before its turn. It does not mount the Lua scripts, so it
# routes by votes and roles alone. If only its node has restarted, it keeps the files that it has.
# shellcheck source=/dev/null
set -eu
. /readonly/settings.sh
if [ -e /data/haproxy.cfg ]; then exit 0; fi
namespace=${POD_NAMESPACE:-$NAMESPACE}
domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^([^.]+[.])?svc[.]/, ".", $i)) { print $i; exit } }' /etc/resolv.conf)
edits="s/feature(LUA)/feature(NONE)/; s/[.]${NAMESPACE}[.]svc/.$namespace.svc/g; s/[.]svc:/.svc$domain:/g"
index=$REPLICAS
while index=$((index - 1)) && [ $index -ge 0 ]; do
    address=$FULL_NAME-announce-$index.$namespace.svc
    if [ "$BY_NAME" = false ]; then address=$(getent ahosts "$address$domain" | awk '!found || $1 ~ /:/ { found = $1 } END { print found }'); fi
    edits="$edits; s/REPLACE_ANNOUNCE$index/${address:?}/g"
done
if [ -n "$REDIS_TLS$JOIN_TLS$SENTINEL_TLS" ]; then (umask 077 && awk 1 "$TLS_CERT" "$TLS_KEY" | tee /data/front.pem >/data/client.pem); fi
sed "$edits" /readonly/haproxy.cfg >/data/haproxy.cfg
