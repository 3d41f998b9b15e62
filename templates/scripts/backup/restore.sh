#!/bin/sh
# Fetches a dump into an empty data folder. Data that is there already is never replaced. The container mounts no ConfigMap, so
# its settings and store.sh stand before this text. An image of the user may have s3cmd or scp in the place of rclone.
set -eu

new=/data/dump.rdb_

fetch_s3() {
    if [ -z "$ENDPOINT" ] && command -v s3cmd >/dev/null; then
        timeout "$TIMEOUT" s3cmd --no-progress --force ${REGION:+"--region=$REGION"} get "$SOURCE" "$new"
        return
    fi
    use_s3
    from=:s3:${SOURCE#*://}
    if [ "${from%.rdb}" = "$from" ] && all=$(backups_in "$from") && [ -n "$all" ]; then
        name=$(echo "$all" | newest) || fail "$SOURCE has backups of several releases; add one of these names to it: $all"
        echo "restore: the newest backup is $name"
        from=${from%/}/$name
    fi
    download "$from"
}

# download FILE OPTION...: without a temporary file, which the guard would take for data.
download() {
    RCLONE_INPLACE=true timeout "$TIMEOUT" rclone copyto --max-depth 1 "$@" "$new"
}

# fetch_sftp: from user@host:path or scp://user@host:port/path.
fetch_sftp() {
    port=22
    case $SOURCE in
        scp://*)
            login=${SOURCE#scp://}
            path=${login#*/}
            login=${login%%/*}
            case ${login##*]} in *:*) port=${login##*:} login=${login%:*} ;; esac
            ;;
        *@\[*) login=${SOURCE%%]:*}] path=${SOURCE#*]:} ;;
        *) login=${SOURCE%%:*} path=${SOURCE#*:} ;;
    esac
    set -- --sftp-user "${login%@*}" --sftp-host "${login##*@}" --sftp-port "$port" --sftp-key-file "$keys/key" --sftp-shell-type none
    if [ -n "$KNOWN_HOSTS" ]; then
        # Unlike scp, rclone would not ask for the types of key that it knows.
        types=$(awk '/^[^#@]/ { printf "%s%s", (n++ ? " " : ""), ($2 == "ssh-rsa" ? "rsa-sha2-512 ssh-rsa" : $2) }' "$keys/known_hosts")
        set -- "$@" --sftp-known-hosts-file "$keys/known_hosts" --sftp-host-key-algorithms "$types"
    fi
    download ":sftp:${path#"~/"}" "$@"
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
    command -v scp >/dev/null || { fetch_sftp; return; }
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
    rm -rf "$new"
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
rm -rf "$new"
"fetch_$KIND" || fail "fetching $SOURCE failed or took longer than $TIMEOUT s"
[ -f "$new" ] || fail "$SOURCE is neither a file nor a folder with backups"
[ -s "$new" ] || fail "$SOURCE is empty"
# The guard goes by the time of the file. A backup beats an empty volume, but not what another member has written.
rm -f /data/in-sync /data/last-master
touch -t 200001010000 "$new"
mv "$new" /data/dump.rdb
echo "restore: done"
