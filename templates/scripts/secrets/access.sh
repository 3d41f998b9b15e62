# Keeps a pod from starting with fewer logins than its member had. Every release has this file, since forgotten values leave no
# other trace of a password. SERVER is redis or sentinel; access.awk explains the accesses.
# shellcheck shell=sh disable=SC2034,SC3043

# SERVER has the line 'ACCESS', or after the user has lowered it 'ACCESS EARLIER_ACCESS TIME'.
SAVED_LOGINS=/data/conf-logins

# decide_access SERVER FACT...: adds what the pod and the values of this moment say.
decide_access() {
    local server="$1"
    shift
    echo "pod=$(pod_access "$server") $(values_access "$server") $*" | awk -f "${SCRIPTS:-/readonly-config}/access.awk"
}

# pod_access SERVER
pod_access() {
    if [ "$1" = redis ] && [ -n "${AUTH_USER-}" ]; then
        echo off
    elif [ "$1" = redis ] && [ -n "${AUTH-}${AUTH_FILE-}" ]; then
        echo password
    elif [ "$1" = sentinel ] && [ -n "${SENTINELAUTH-}${SENTINELAUTH_FILE-}" ]; then
        echo password
    else
        echo open
    fi
}

# values_access SERVER: the facts 'values' and 'written'. After a rollback to DandyDeveloper's chart, the ConfigMap has neither.
values_access() {
    awk -F= -v key="$1_access" '
        tolower($1) == key { access = $2 }
        tolower($1) == key "_written" { written = $2 }
        END { print "values=" (access ? access : "unknown"), "written=" (written ? written : "false") }' /readonly-config/settings.sh
}

# volume_access SERVER: earlier versions and DandyDeveloper's chart kept no record, but left a configuration or hashes.
volume_access() {
    local access
    if [ -s "$SAVED_LOGINS/$1" ]; then
        read -r access _ <"$SAVED_LOGINS/$1"
        echo "$access"
    elif [ "$1" = redis ] && grep -qsE '^user default (.* )?off( |$)' /data/conf/redis.conf; then
        echo off
    elif grep -qsE "^requirepass +[\"']?[^\"' ]" "/data/conf/$1.conf" || has_saved_hash "$1"; then
        echo password
    else
        echo unknown
    fi
}

# has_saved_hash SERVER: a member with a password writes that file every 5 minutes. One with only TLS left it behind.
has_saved_hash() {
    grep -qs "^$1 .* current$" $SAVED_LOGINS/accepted &&
        [ "$(stat -c %Y /data/in-sync 2>/dev/null || echo 0)" -lt $(($(stat -c %Y $SAVED_LOGINS/accepted) + 900)) ]
}

# save_access SERVER LINE: a full volume must not stop a member.
save_access() {
    local file="$SAVED_LOGINS/$1"
    if [ "$2" != "$(cat "$file" 2>/dev/null)" ]; then
        { mkdir -p $SAVED_LOGINS && echo "$2" >"$file.new" && sync "$file.new" && mv "$file.new" "$file"; } 2>/dev/null || true
    fi
}

# ask_as SERVER LOGIN_FILE HOST COMMAND...: 'refused', or the answer in one line.
ask_as() {
    local server="$1" LOGIN_FILE="$2"
    shift 2
    ("exec_$server" "$@") 2>&1 </dev/null |
        awk '/WRONGPASS|NOAUTH/ { refused = 1 } NF { all = all (all ? " " : "") $0 } END { print refused ? "refused" : all }'
}

# peers_access SERVER PEERS: what other members demand beyond the login of this pod, or nothing. They may only be slower to see
# a new password, so 'off' needs the proof that the same password is good for the user 'redisha'.
peers_access() {
    local peer host login=
    # The login to a limited Sentinel may fail without any password of Sentinel.
    if [ "$(pod_access "$1")" = open ]; then login=/dev/null; fi
    for peer in $2; do
        host=$(host_of "$peer")
        if [ "$(ask_as "$1" "$login" "$host" ping)" != refused ]; then
            continue
        elif [ "$(pod_access "$1")" = open ]; then
            echo password
            return
        elif [ "$1" = redis ] && [ "$(AUTH_USER=redisha && ask_as redis /nonexistent "$host" ping)" = PONG ]; then
            echo off
            return
        fi
    done
}

# refuse_start SERVER HAD
refuse_start() {
    local lost='Redis had a password' switch='auth: false'
    case $1:$2 in
        sentinel:*) lost='Sentinel had a password' switch='sentinel.auth: false' ;;
        redis:off) if [ -n "$REDIS_SECRET" ]; then lost="the user 'default' was off" switch='acl.defaultUser: true'; fi ;;
    esac
    echo "This member does not start without its login: $lost, and this pod or its values lack that. Apply the values of" \
        "the release again, and then: kubectl delete pod -n $NAMESPACE $POD. To give up the login, write '$switch' into them." >&2
    exit 1
}

# require_logins [PEERS]: ends the init container if this pod would demand less than its volume or these members did.
require_logins() {
    local server had access password
    for password in "${AUTH-none}" "${SENTINELAUTH-none}"; do
        if ! follows_secrets && { [ -z "$password" ] || [ "$(printf %s "$password" | wc -l)" -gt 0 ]; }; then
            echo "A password in the Secret $REDIS_SECRET $SENTINEL_SECRET is empty or has a line break." \
                "Create it again with --from-literal." >&2
            exit 1
        fi
    done
    for server in redis sentinel; do
        for had in $(volume_access $server) $(peers_access $server "${1-}"); do
            access=$(decide_access $server question=start "had=$had")
            if [ "$access" = refuse ]; then refuse_start $server "$had"; fi
        done
    done
    for server in redis sentinel; do
        had=$(volume_access $server)
        access=$(decide_access $server question=start "had=$had")
        case $had:$access in
            password:open | off:open | off:password) save_access $server "$access $had $(date +%s)" ;;
            unknown:*) ;;
            *) if [ ! -s $SAVED_LOGINS/$server ]; then save_access $server "$had"; fi ;;
        esac
    done
    if [ -z "$REDIS_SECRET$SENTINEL_SECRET" ]; then rm -f $SAVED_LOGINS/accepted; fi
}
