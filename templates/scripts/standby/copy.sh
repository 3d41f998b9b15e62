# How a member of a standby copies. Its Redis has a login that every server refuses, so it never connects again by itself, which
# could be to an empty or unrelated server. The guard gives it the true login for one connection, after it has recognized the source.
# shellcheck shell=sh disable=SC2034,SC2153,SC3043

NO_LOGIN=redisha-standby-waits
# A master that cannot answer.
NOBODY='localhost 0'
# Whether the source has let Redis in, and prepares a full sync.
DIALLING=
# How often dial asks Redis for the state of its link, which it does every 0.005 s.
ROLES_PER_SECOND=200

# standby_settings: as lines of redis.conf. Sentinels of the source read the address as a port that cannot be, and leave the member alone.
standby_settings() {
    printf '%s\n' "masteruser $NO_LOGIN" 'replica-announce-ip port=99999' "$(standby_title)"
    if ! has_own_login; then echo 'masterauth none'; fi
}

# standby_config: more lines for a Redis that starts.
standby_config() {
    standby_settings
    echo "replicaof $NOBODY"
}

keep_standby_settings() {
    standby_settings | sed 's/^/config set /' | redis_at localhost >/dev/null || true
}

# start_standby: Redis starts at once, as a replica of nobody. Its files are set aside first if they are damaged, or if they have keys
# and may have writes that the other side lacks. The record then no longer says what this member has copied.
start_standby() {
    local reason=
    if [ -e /data/conf/damaged ]; then reason=damaged; fi
    if has_unique_data && holds_keys "$(data_files)"; then reason=newer; fi
    if [ -n "$reason" ] && ! set_aside $reason; then
        note_wait set-aside
        return 0
    fi
    NEXT_SIDE=$(first_line "$SIDE" | sed -E "s/ (unique${reason:+|stream|reached|wrote|synced})=[^ ]*//g")
    store_side || return 0
    if [ -n "$reason" ]; then
        rm -f /data/conf/damaged /data/conf/starts /data/in-sync
        forget_divergence
    fi
    forget_own_history
    rm -f "$COMPARED" "$RESYNC"
    # A full sync that ends Redis, as for lack of memory, counts as a failed one.
    NOTE=$(first_line "$SIDE_NOTE" | grep -oE 'tries=[0-9]+') || true
    if [ -s /data/in-sync ]; then NOTE="holds=$(place_of_files)${NOTE:+ $NOTE}"; fi
    echo "$NOTE" 1<>"$SIDE_NOTE" || true
    write_config standby
}

# place_of_files: STREAM:OFFSET, up to which they have every write (position.awk).
place_of_files() {
    decide describe "$(observe_files)" | pick at | cut -d : -f 2,3
}

# has_unique_data: this member was part of the source, and may have writes that the other side lacks.
has_unique_data() {
    case $(first_line "$SIDE") in *unique=yes*) true ;; *) false ;; esac
}

forget_own_history() {
    rm -f /data/conf/history /data/conf/unsynced "$GATE" /data/data-set
}

# stop_dialling: after a lost link, Redis tries the source every second. It stands still while DNS is silent, and with TLS for 5 s
# whenever a proxy without a master holds the connection.
stop_dialling() {
    local host port state LIMIT="$FAR_LIMIT"
    IFS=, read -r _ host port state _ <<ROLE
$(redis_at localhost --csv role | tr -d '"')
ROLE
    if [ -n "$DIALLING" ] && [ "$state" = handshake ]; then return 0; fi
    DIALLING=
    if [ "$port" = "$REPLICATION_PORT" ] && [ -n "$(member_at "$host")" ]; then return 0; fi
    case $state in connect | connecting | handshake) echo "replicaof $NOBODY" | redis_at localhost >/dev/null || true ;; esac
}

# dial_source: the source may have been replaced since its answer in OTHER. So Redis logs in to a release as a user that only the branch
# of that answer has (gate.sh). The usual login is for a source that has no such user.
dial_source() {
    local branch tls=no
    branch=$(field history "$OTHER")
    branch=${branch%%,*}
    if [ -n "$OTHER_TLS" ]; then tls=yes; fi
    if [ -n "$branch" ]; then
        if dial "$OTHER_HOST" "$OTHER_PORT" $tls "standby:$branch"; then return 0; fi
        lacks_standby_user "$branch" || return 1
    fi
    dial "$OTHER_HOST" "$OTHER_PORT" $tls
}

# lacks_standby_user BRANCH: the source refuses that user, and is on that branch afterwards. It has no gate, or an older redisha.
lacks_standby_user() {
    local login_user login_password replies
    read_login redis
    replies=$({
        greeting any
        printf '%s\n' "auth standby:$1 \"$(escaped "${login_password:-none}")\"" 'config get proc-title-template'
    } | (LIMIT=$FAR_LIMIT exec_other) 2>&1) || true
    case "$replies " in *WRONGPASS*" history=$1"[,\ ]*) true ;; *) false ;; esac
}

# dial HOST PORT TLS [USER]: lets Redis connect to this master, with the true login, once. Fails if that connection has ended.
dial() {
    local login_user login_password role=
    read_login redis
    say "This member copies $1"
    begin_resync
    printf '%s\n' "replicaof $NOBODY" ${TLS_CERT:+"config set tls-replication $3"} "config set masteruser ${4:-${login_user?}}" |
        redis_at localhost >/dev/null || true
    if listen_to_redis "$FAR_LIMIT" --csv -r -1 -i 0.005 role; then
        from_listener follow_once "$1 $2" | LIMIT=$FAR_LIMIT redis_at localhost >/dev/null || true
        from_listener read -r role || true
        stop_listening
    else
        follow_now "$1 $2" | redis_at localhost >/dev/null || true
    fi
    tell_redis config set masteruser $NO_LOGIN || true
    case $role in *'"connect"'* | *'"connecting"'* | *'"handshake"'*) return 1 ;; '') DIALLING=yes ;; esac
}

# follow_now 'HOST PORT': the commands. Only a change of the master ends a connect that hangs, and begins the next one at once.
follow_now() {
    printf '%s\n' "replicaof $NOBODY" "replicaof $1"
}

# follow_once 'HOST PORT': the commands, while answers to ROLE arrive on standard input. After a failed sync Redis tries again sooner
# than a program starts, so the same connection takes the login back as soon as it has served.
# A connect that hangs for LIMIT seconds may have gone to a proxy on a lost node, and begins anew.
# The second connect has the rest of the time, which TLS needs on a slow link.
follow_once() {
    local role waited=0
    read -r role || return 0
    follow_now "$1"
    while read -r role; do
        case $role in
            *"\"${NOBODY% *}\",${NOBODY#* },"* | *'"handshake"'*) ;;
            *'"connecting"'*)
                waited=$((waited + 1))
                if [ $waited = $((ROLES_PER_SECOND * LIMIT)) ]; then follow_now "$1"; fi
                ;;
            *) break ;;
        esac
    done
    echo "config set masteruser $NO_LOGIN"
}

# begin_resync: before Redis gets a master. A new stream forces a full sync, after which end_resync removes the mark.
begin_resync() {
    if ! needs_resync; then return 0; fi
    if [ "$(printf '%s\n' multi 'replicaof no one' "replicaof $NOBODY" exec | redis_at localhost | grep -c '^OK')" = 3 ]; then
        true >"$RESYNC" || true
    fi
}
