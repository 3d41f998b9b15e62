# How a release keeps apart from another one that has the same group name. Sentinels believe every hello message that they get,
# so the release has a door. While it is closed:
#   - Sentinel ignores the messages that come through Redis, where anybody can publish. It subscribes with PSUBSCRIBE for that.
#   - It accepts messages only from the user member@RELEASE_ID, unless a password already does that job.
#   - The user 'default' of Redis has no SLAVEOF, with which Sentinels give orders (users.awk). Our own say REPLICAOF.
# The door is open while a member runs that does not have all this, such as one of an earlier version.
# shellcheck shell=sh disable=SC2034,SC3043


PEERS=/data/conf/peers


can_have_door() {
    can_gate && ! grep -qiE "^rename-command +[\"']?(psubscribe|replicaof)" /readonly-config/redis.conf &&
        ! grep -vF replace-default- /readonly-config/sentinel.conf |
        grep -qiE '^ *(user +.?default|aclfile|include|requirepass|rename-command|sentinel +(rename-command|auth-user|sentinel-))'
}


door_user() {
    if [ -n "${SENTINELAUTH-}" ]; then echo "protected@$RELEASE_ID"; else echo "member@$RELEASE_ID"; fi
}


is_taken() {
    [ "$(first_line "$PEERS/$1")" = stranger ]
}

has_door() {
    grep -qs "^user $(door_user) " /data/conf/sentinel.conf
}


wants_door_closed() {
    is_standby || ! grep -qsx different $PEERS/*
}

is_door_closed() {
    grep -qiE '^sentinel rename-command .* PSUBSCRIBE"?$' /data/conf/sentinel.conf
}


door_config() {
    if ! can_have_door; then return 0; fi
    echo "sentinel rename-command $GROUP SLAVEOF REPLICAOF"
    if wants_door_closed; then echo "sentinel rename-command $GROUP SUBSCRIBE PSUBSCRIBE"; fi
    if [ -n "${SENTINELAUTH-}" ]; then

        echo "user $(door_user) on"
        return
    fi
    printf '%s\n' "user $(door_user) on nopass ~* &* +@all" "sentinel sentinel-user $(door_user)" 'sentinel sentinel-pass none'
    if wants_door_closed; then echo 'user default on nopass ~* &* +@all -publish'; fi
}


door_login() {
    if [ -z "${SENTINELAUTH-}" ] && has_door; then echo "auth $(door_user) none"; fi
}


look_at_peer() {
    local kind before
    IS_MEMBER=true
    if [ "$1" = "$OWN" ]; then return 1; fi
    before=$(first_line "$PEERS/$1")
    case $(ask_sentinel "$1" '' ping) in
        *' is='*) kind=stranger IS_MEMBER=false ;;
        *" user=$(door_user)"*) kind=member ;;
        vote*) kind=different ;;
        *)
            IS_MEMBER=false
            if [ "$before" = different ]; then kind=different; else kind=member; fi
            ;;
    esac
    [ "$kind" != "${before:-member}" ] && mkdir -p $PEERS && echo "$kind" >"$PEERS/$1"
}


keep_door() {
    if ! has_door; then return 0; fi
    if ! wants_door_closed; then
        if is_door_closed; then set_door + SUBSCRIBE 'A member has other logins or an earlier version, so Sentinel accepts messages from anybody'; fi
    elif is_door_closed; then
        introduce_members
    else
        set_door - PSUBSCRIBE 'Sentinel accepts messages only from the members of this release'
        # shellcheck disable=SC2086
        if is_door_closed; then for_each end_subscription $MEMBERS; fi
    fi
}


set_door() {
    if [ -z "${SENTINELAUTH-}" ] && [ "$(sentinel_at localhost acl setuser default "$1publish")" != OK ]; then return 0; fi
    if [ "$(sentinel_at localhost sentinel set "$GROUP" rename-command SUBSCRIBE "$2")" = OK ]; then echo "$3"; fi
}


end_subscription() {
    local id
    id=$(sed -n 's/^sentinel myid \(........\).*/\1/p' /data/conf/sentinel.conf)
    redis_at "$(host_of "$1")" client list type pubsub |
        awk -v name=" name=sentinel-$id-pubsub " 'index($0, name) && / psub=0 / { print "client kill id", substr($1, 4) }' |
        redis_at "$(host_of "$1")" >/dev/null || true
}



introduce_members() {
    local known name peer id index=0
    known=$(grep '^sentinel known-sentinel ' /data/conf/sentinel.conf) || true
    for name in $MEMBERS; do
        eval "id=\${SENTINEL_ID_$index-}"
        index=$((index + 1))
        case $name:$known in "$OWN":* | *" $id"*) continue ;; esac
        peer=$(last_address "$name")
        case $known in *" $peer "*) continue ;; esac
        if [ -z "$peer" ] || [ -z "$id" ] || is_taken "$name"; then continue; fi
        { door_login; echo "publish __sentinel__:hello $peer,$PEER_PORT,$id,0,$GROUP,$ADDRESS,$MONITORED_PORT,0"; } |
            sentinel_at localhost >/dev/null || true
    done
}
