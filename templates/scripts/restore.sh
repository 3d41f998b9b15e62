#!/bin/sh
# Fetches a dump into an empty data folder. Data that is there already is never replaced. The container mounts no ConfigMap, so
# its settings stand before this text.
set -eu

new=/data/dump.rdb_

fetch_s3() {
    timeout "$TIMEOUT" s3cmd --no-progress --force ${REGION:+"--region=$REGION"} get "$SOURCE" "$new"
}

fetch_ssh() {
    umask 077
    keys=$(mktemp -d) || return
    trap 'rm -rf "$keys"' EXIT
    # The key may have been given on one line, with \n where its lines end.
    printf '%b\n' "$SSH_KEY" >"$keys/key"
    printf '%s\n' "$KNOWN_HOSTS" >"$keys/known_hosts"
    check=yes
    if [ -z "$KNOWN_HOSTS" ]; then
        check=accept-new
        echo "restore: the host key is not checked; give restore.ssh.knownHosts to have it checked"
    fi
    timeout "$TIMEOUT" scp -i "$keys/key" -o "UserKnownHostsFile=$keys/known_hosts" \
        -o "StrictHostKeyChecking=$check" -o BatchMode=yes "$SOURCE" "$new"
}

fetch_redis() {
    pod=$(cat /proc/sys/kernel/hostname)
    if [ "${pod##*-}" != 0 ]; then
        echo "restore: member 0 fetches the data, the others copy it from there"
        exit 0
    fi
    export REDISCLI_AUTH="${SOURCE_PASSWORD:-${REDIS_PASSWORD:-}}"
    [ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH
    timeout "$TIMEOUT" redis-cli -h "$SOURCE" -p "$SOURCE_PORT" ${SOURCE_USER:+--user "$SOURCE_USER"} --rdb "$new"
}

# fail PROBLEM: the kubelet tries again, unless a member has become ready meanwhile; only then does the Service have an address.
fail() {
    echo "restore: $1" >&2
    [ -n "$(getent hosts "$SERVICE" 2>/dev/null)" ] || exit 1
    echo "restore: another member is ready, so this one copies its data"
    exit 0
}

if [ -s /data/dump.rdb ] || [ -d /data/appendonlydir ]; then
    echo "restore: /data holds data already, nothing is fetched; empty the volumes of all members to restore again"
    exit 0
fi
if [ -e /data/no-restore ]; then
    echo "restore: other members run, so this one copies their data"
    exit 0
fi
rm -f "$new"
"fetch_$KIND" || fail "fetching $SOURCE failed or took longer than $TIMEOUT s"
[ -s "$new" ] || fail "$SOURCE is empty"
# The guard goes by the time of the file. A backup beats an empty volume, but not what another member has written.
rm -f /data/in-sync /data/last-master
touch -t 200001010000 "$new"
mv "$new" /data/dump.rdb
echo "restore: done"
