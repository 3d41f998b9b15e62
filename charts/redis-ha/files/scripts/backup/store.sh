# store.sh in redisha's templates/scripts/backup has the comments.


# shellcheck shell=sh disable=SC3043


variable() {
    awk 'BEGIN { value = ENVIRON[ARGV[1]]; print (value == "" ? ARGV[2] : value) }' "$@"
}


export_login() {
    local file name
    for file in /run/redisha/store/*; do
        name=$(printf '%s\n' "$file" | sed 's|.*/||')
        case $name in
            *[.-]*) ;;
            AWS_* | RCLONE_* | *_PROXY | *_proxy | SSH_KEY | REDIS_PASSWORD) export "$name=$(cat "$file")" ;;
        esac
    done
}

if [ -d /run/redisha/store ]; then export_login; fi
RCLONE_LOG_LEVEL=$(variable RCLONE_LOG_LEVEL ERROR)
export RCLONE_CONFIG=/dev/null RCLONE_LOG_LEVEL RCLONE_CONTIMEOUT=10s RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=3


use_s3() {
    local provider=AWS
    if [ -n "$ENDPOINT" ]; then export RCLONE_S3_ENDPOINT="$ENDPOINT"; fi
    if [ -n "$REGION" ]; then export RCLONE_S3_REGION="$REGION"; fi
    if [ -n "$(variable RCLONE_S3_ENDPOINT)" ]; then provider=Other; fi
    RCLONE_S3_PROVIDER=$(variable RCLONE_S3_PROVIDER $provider)
    export RCLONE_S3_PROVIDER RCLONE_S3_ENV_AUTH=true RCLONE_S3_NO_CHECK_BUCKET=true
}


s3_path() {
    printf '%s\n' "$1" | sed 's|^[^/]*://||; s|/$||; s|^|:s3:|'
}


backups_in() {
    local listed status=0
    listed=$(rclone lsf --files-only --format ps "$1") || status=$?
    if [ $status -ne 0 ] && [ $status -ne 3 ]; then return 1; fi
    printf '%s\n' "$listed" | grep -E '^[0-9]{8}T[0-9]{6}Z_[a-z0-9_-]+\.rdb;' | sort
}


newest() {
    awk -F';' -v own="$OWNER.rdb" '
        NF { name = $1; owner = substr(name, 18); owners += !seen[owner]++ }
        END { if (owners != 1 && owner != own) exit 1; print name }'
}


source_config() {
    echo "replicaof $1 $2"
    if [ -n "$4" ]; then
        if [ -n "$3" ]; then printf '%s\n' "$3" | sed 's/[\\"]/\\&/g; s/.*/masteruser "&"/'; fi
        printf '%s\n' "$4" | sed 's/[\\"]/\\&/g; s/.*/masterauth "&"/'
    fi
}




copy_as_replica() {
    local log="$1/temp-replica.log" server
    rm -f "$1/$2"
    : >"$log"
    printf '%s\n' "dir $1" "dbfilename $2" 'port 0' 'unixsocket temp-socket' 'save ""' 'key-load-delay 1000000' \
        'replica-priority 0' 'replica-announce-ip port=99999' "$3" | redis-server - >>"$log" 2>&1 &
    server=$!
    while [ ! -e "$1/$2" ] && kill -0 $server 2>/dev/null; do
        if [ "$(grep -c -e 'sync started' -e 'Unable to connect' "$log")" -gt 1 ]; then break; fi
        if [ -n "$4" ] && [ "$(date +%s)" -ge "$4" ]; then break; fi
        sleep 0.2
    done
    kill -9 $server 2>/dev/null || true
    wait 2>/dev/null
    if [ ! -e "$1/$2" ]; then tail "$log"; fi
    rm -f "$1"/temp-*
    [ -e "$1/$2" ]
}
