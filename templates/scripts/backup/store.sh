# Where dumps come from and go: a running Redis, and a folder of backups, which rclone reaches. Their names are
# TIME_COUNT-keys_cluster-ID_OWNER.rdb, where OWNER is NAMESPACE_NAME of a release. Those from before 2.0.0 are TIME_OWNER.rdb.
# This text is also an argument of a container, so it has no variable in braces: Flux would replace those.
# shellcheck shell=sh disable=SC3043

# variable NAME [DEFAULT]: of the container's environment.
variable() {
    awk 'BEGIN { value = ENVIRON[ARGV[1]]; print (value == "" ? ARGV[2] : value) }' "$@"
}

# export_login: with passwordsAsFiles, the keys of the Secret are files. The Secret may have keys for other purposes too.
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

# own_cluster: its part of a name. Only the first certificate counts, since some clusters add others and renew those often.
own_cluster() {
    if [ -z "$(variable CLUSTER_CA)" ]; then return 0; fi
    variable CLUSTER_CA | sed '/END CERTIFICATE/q' | sha256sum | sed 's/\(........\).*/cluster-\1_/'
}

# judge NAME KEEP: compares the backups on standard input with this one, and prints lines of a word and a name.
#   foreign   it may not be of this release, and the folder has backups of several
#   held      the last backup before a loss. It stays until a later loss leaves one that has at least half as much, so few are held
#   fuller    it is held, or is the last one from another cluster, and has more than twice as much as NAME
#   outdated  it is of the same release and cluster, and neither among the newest KEEP nor needed
judge() {
    awk -F';' -v judged="$1" -v keep="$2" -v own="$OWNER.rdb" -v here="$(own_cluster)" '
        function take(pattern,    part) {
            if (rest !~ "^" pattern "_.*_") return ""
            part = substr(rest, 1, index(rest, "_"))
            rest = substr(rest, length(part) + 1)
            return part
        }
        function has_lost(newer, older) {
            if (bytes[older] > 2 * bytes[newer]) return 1
            if (keys[newer] == "") return 0
            if (keys[older] == "") return keys[newer] + 0 == 0 && bytes[older] > bytes[newer]
            return keys[older] + 0 > 2 * keys[newer]
        }
        function is_held(older,    newer) {
            if (!has_lost(after[older] + 0, older)) return 0
            for (newer in held) if (cluster[newer] == cluster[older] && !has_lost(newer, older)) return 0
            return 1
        }
        NF {
            name[++count] = $1
            bytes[count] = $2 + 0
            rest = substr($1, 18)
            keys[count] = take("[0-9]+-keys")
            cluster[count] = take("cluster-[0-9a-f]+")
            owner[count] = rest
            if ($1 == judged) it = count
        }
        END {
            if (!it) exit
            # Backups that name no cluster count as earlier ones of this cluster, unless somebody has written one since its first.
            home = cluster[it] == "" ? here : cluster[it]
            for (i = 1; i <= count; i++) if (owner[i] == owner[it]) {
                if (cluster[i] == "" && has_begun) is_shared = 1
                if (cluster[i] == home) has_begun = 1
            }
            for (i = count; i > 0; i--) {
                if (cluster[i] == "" && !is_shared) cluster[i] = home
                if (owner[i] != owner[it] || cluster[i] != cluster[it]) has_others = 1
                if (owner[i] != owner[it]) continue
                after[i] = last[cluster[i]]
                last[cluster[i]] = i
                if (after[i] && is_held(i)) {
                    held[i] = 1
                    # Only the backup after it shows the loss to later runs.
                    needed[i] = needed[after[i]] = 1
                    if (cluster[i] == cluster[it]) print "held", name[i]
                }
                if ((i in held || !after[i]) && has_lost(it, i)) print "fuller", name[i]
            }
            if (has_others && (owner[it] != own || cluster[it] != here)) print "foreign", judged
            for (i = count; i > 0; i--) {
                if (i != it && owner[i] == owner[it] && cluster[i] == cluster[it] && ++rank >= keep + 0 && !needed[i]) print "outdated", name[i]
            }
        }'
}

# judged_as WORD LINES
judged_as() {
    printf '%s\n' "$2" | sed -n "s/^$1 //p"
}

# newest BACKUPS: the name of the last one. If that may be the wrong one to restore, it prints why and fails.
newest() {
    local name verdict other
    name=$(printf '%s\n' "$1" | sed -n '$s/;.*//p')
    verdict=$(printf '%s\n' "$1" | judge "$name" 0)
    if [ -n "$(judged_as foreign "$verdict")" ]; then
        echo "the folder has backups of several releases or clusters, and the newest, $name, may not be of this one"
        return 1
    fi
    for other in $(judged_as fuller "$verdict"); do
        echo "the newest backup, $name, has less than half of the data of $other"
        return 1
    done
    for other in $(judged_as held "$verdict"); do
        echo "$name is the newest backup. The release lost most of its data after $other." >&2
    done
    echo "$name"
}

# source_config HOST PORT USER PASSWORD: the lines of redis.conf with which a replica follows that server.
source_config() {
    echo "replicaof $1 $2"
    if [ -n "$4" ]; then
        if [ -n "$3" ]; then printf '%s\n' "$3" | sed 's/[\\"]/\\&/g; s/.*/masteruser "&"/'; fi
        printf '%s\n' "$4" | sed 's/[\\"]/\\&/g; s/.*/masterauth "&"/'
    fi
}

# copy_as_replica FOLDER NAME CONFIG DEADLINE: Valkey 9.1 sends a client the old format, which cannot hold a hash field that
# expires. A replica gets the present one. It stores the dump first, and is ended before it has loaded more than a few keys.
# Sentinels read its announced address as a port that cannot be, and leave it alone. DEADLINE is a time, or empty.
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
