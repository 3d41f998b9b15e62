# A folder of backups, which rclone reaches. Their names are TIME_OWNER.rdb, where OWNER is NAMESPACE_NAME of a release.
# This text is also an argument of a container, so it has no variable in braces: Flux would replace those.
# shellcheck shell=sh disable=SC3043

# variable NAME [DEFAULT]: of the container's environment.
variable() {
    awk 'BEGIN { value = ENVIRON[ARGV[1]]; print (value == "" ? ARGV[2] : value) }' "$@"
}

RCLONE_LOG_LEVEL=$(variable RCLONE_LOG_LEVEL ERROR)
export RCLONE_CONFIG=/dev/null RCLONE_LOG_LEVEL RCLONE_CONTIMEOUT=10s RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=3

# use_s3: from ENDPOINT and REGION, or else from what the Secret says to rclone.
use_s3() {
    local provider=AWS
    if [ -n "$ENDPOINT" ]; then export RCLONE_S3_ENDPOINT="$ENDPOINT"; fi
    if [ -n "$REGION" ]; then export RCLONE_S3_REGION="$REGION"; fi
    if [ -n "$(variable RCLONE_S3_ENDPOINT)" ]; then provider=Other; fi
    RCLONE_S3_PROVIDER=$(variable RCLONE_S3_PROVIDER $provider)
    export RCLONE_S3_PROVIDER RCLONE_S3_ENV_AUTH=true RCLONE_S3_NO_CHECK_BUCKET=true
}

# s3_path URL: as rclone writes it.
s3_path() {
    printf '%s\n' "$1" | sed 's|^[^/]*://||; s|/$||; s|^|:s3:|'
}

# backups_in FOLDER: 'NAME;BYTES' of each, the oldest first. 3 is rclone's exit code for a folder that does not exist.
backups_in() {
    local listed status=0
    listed=$(rclone lsf --files-only --format ps "$1") || status=$?
    if [ $status -ne 0 ] && [ $status -ne 3 ]; then return 1; fi
    printf '%s\n' "$listed" | grep -E '^[0-9]{8}T[0-9]{6}Z_[a-z0-9_-]+\.rdb;' | sort
}

# newest: the name of the last backup on standard input. Fails if it may be that of the wrong release.
newest() {
    awk -F';' -v own="$OWNER.rdb" '
        NF { name = $1; owner = substr(name, 18); owners += !seen[owner]++ }
        END { if (owners != 1 && owner != own) exit 1; print name }'
}
