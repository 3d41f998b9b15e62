#!/bin/sh
# A scheduled backup: 'dump' runs in the image of Redis, then 'store' in that of rclone. redisha reads the backups with the others.
# shellcheck source=/dev/null
set -eu

dump=/scratch/dump.rdb

fail() {
    echo "backup: $1" >&2
    exit 1
}

# take_dump: from the replica that is furthest; from the master only if none is in sync.
take_dump() {
    . /readonly-config/redisha.sh
    . /readonly-config/observe.sh
    # A network policy may take some seconds to admit a new pod.
    for pause in 0 2 4 8; do
        sleep $pause
        seen=$(survey)
        master=$(echo "$seen" | agreed)
        offset=$(echo "$seen" | pick offset "follows=$master" link=up | sort -n | tail -n 1)
        from=$({
            echo "$seen" | pick member "member=$master" state=master
            echo "$seen" | pick member "follows=$master" link=up "offset=$offset"
        } | tail -n 1)
        [ -z "$from" ] || break
    done
    [ -n "$from" ] || fail "no member answers that is the master or in sync with it. 'redisha status' says why"
    echo "backup: dump of $(member_at "$from")"
    (LIMIT='' exec_redis "$from" --rdb $dump) || fail "the dump failed"
    redis-check-rdb $dump || fail "the dump is damaged"
}

store_dump() {
    name=$(date -u +%Y%m%dT%H%M%SZ)_$OWNER.rdb
    part=$STORE/$name.part
    # rclone compares size and checksum.
    if ! { rclone copyto $dump "$part" && flush "$part" && rclone moveto "$part" "$STORE/$name" && flush "$STORE"; }; then
        rclone deletefile "$part" 2>/dev/null || true
        fail "the store is down, is full or refuses the login. No backup was deleted"
    fi
    echo "backup: stored $name"
    all=$(backups_in "$STORE")
    for old in $(echo "$all" | cut -d';' -f1 | grep -F "Z_$OWNER.rdb" | grep -vxF "$name" | sort -r | tail -n "+$KEEP"); do
        rclone deletefile "$STORE/$old"
        echo "backup: deleted $old"
    done
    rclone delete --max-depth 1 --include "*Z_$OWNER.rdb.part*" "$STORE"
}

flush() {
    case $1 in :s3:*) ;; *) sync "$1" ;; esac
}

if [ "$1" = dump ]; then
    take_dump
    exit
fi
. /readonly-config/store.sh
case $STORE in
    s3://*)
        [ -n "${AWS_ACCESS_KEY_ID-}${AWS_ROLE_ARN-}${AWS_CONTAINER_CREDENTIALS_FULL_URI-}${RCLONE_S3_ENV_AUTH-}" ] ||
            fail "there is no login for the bucket. Put AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY into backup.s3.existingSecret"
        use_s3
        STORE=${STORE%/}
        STORE=:s3:${STORE#s3://}
        ;;
esac
case $1 in
    store) store_dump ;;
    list) backups_in "$STORE" || fail "the store is down or refuses the login" ;;
    newest) backups_in "$STORE" | newest || fail "the folder has backups of several releases; name the one that you want" ;;
    cat) rclone cat "$STORE/$2" ;;
esac
