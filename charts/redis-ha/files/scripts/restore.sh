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
    read -r pod </proc/sys/kernel/hostname
    if [ "${pod##*-}" != 0 ]; then
        echo "restore: member 0 fetches the data, the others copy it from there"
        exit 0
    fi
    export REDISCLI_AUTH="${SOURCE_PASSWORD:-${REDIS_PASSWORD:-}}"
    [ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH
    timeout "$TIMEOUT" redis-cli -h "$SOURCE" -p "$SOURCE_PORT" ${SOURCE_USER:+--user "$SOURCE_USER"} --rdb "$new"
}

if [ -s /data/dump.rdb ] || [ -d /data/appendonlydir ]; then
    echo "restore: /data holds data already, nothing is fetched; empty the volumes of all members to restore again"
    exit 0
fi
rm -f "$new"
if ! "fetch_$KIND"; then
    echo "restore: fetching $SOURCE failed or took longer than $TIMEOUT s" >&2
    exit 1
fi
if [ ! -s "$new" ]; then
    echo "restore: $SOURCE is empty" >&2
    exit 1
fi
mv "$new" /data/dump.rdb
echo "restore: done"
