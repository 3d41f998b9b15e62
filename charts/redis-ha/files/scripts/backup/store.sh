# A folder of backups, which rclone reaches. Their names are TIME_OWNER.rdb, where OWNER is NAMESPACE_NAME of a release.
# shellcheck shell=sh

export RCLONE_CONFIG=/dev/null RCLONE_LOG_LEVEL="${RCLONE_LOG_LEVEL:-ERROR}"
export RCLONE_CONTIMEOUT=10s RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=3

# use_s3: from ENDPOINT, REGION and the variables of AWS.
use_s3() {
    if [ -n "$ENDPOINT" ]; then provider=Other; else provider=AWS; fi
    export RCLONE_S3_PROVIDER="${RCLONE_S3_PROVIDER:-$provider}" RCLONE_S3_ENDPOINT="$ENDPOINT" RCLONE_S3_REGION="$REGION"
    export RCLONE_S3_ENV_AUTH=true RCLONE_S3_NO_CHECK_BUCKET=true
}

# backups_in FOLDER: 'NAME;BYTES' of each, the oldest first. 3 is rclone's exit code for a folder that does not exist.
backups_in() {
    listed=$(rclone lsf --files-only --format ps "$1") || [ $? -eq 3 ] || return 1
    printf '%s\n' "$listed" | grep -E '^[0-9]{8}T[0-9]{6}Z_[a-z0-9_-]+\.rdb;' | sort
}

# newest: the name of the last backup on standard input. Fails if it may be that of the wrong release.
newest() {
    awk -F';' -v own="$OWNER.rdb" '
        NF { name = $1; owner = substr(name, 18); owners += !seen[owner]++ }
        END { if (owners != 1 && owner != own) exit 1; print name }'
}
