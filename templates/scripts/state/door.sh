# How a release keeps apart from another one that has the same group name. Sentinels believe every hello message that they get,
# so the release has a door. While it is closed:
#   - Sentinel ignores the messages that come through Redis, where anybody can publish. It subscribes with PSUBSCRIBE for that.
#   - It accepts messages only from the user member@RELEASE_ID, unless a password already does that job.
#   - The user 'default' of Redis has no SLAVEOF, with which Sentinels give orders (users.awk). Our own say REPLICAOF.
# The door is open while a member runs that does not have all this, such as one of DandyDeveloper's chart.
# shellcheck shell=sh disable=SC2034,SC3043

# A file for each other member: 'member', 'different' if it needs the door open, or 'stranger' if another server has its address.
PEERS=/data/conf/peers

# is_limited: whether clients of this Sentinel may only ask, unless they log in with the password of Redis (secrets/limits.sh).
is_limited() {
    [ -z "${SENTINELAUTH-}" ] && [ -e "$STATE/sentinel.login" ]
}

has_no_login() {
    [ -z "${SENTINELAUTH-}" ] && ! is_limited
}

# has_peer_without_login: a member that cannot log in to a limited Sentinel has a second file in PEERS.
has_peer_without_login() {
    grep -qsx anonymous "$PEERS"/*.login
}

# can_have_door: not if the user decides the logins or the names of these commands.
can_have_door() {
    can_gate && ! grep -qiE "^rename-command +[\"']?(psubscribe|replicaof)" "$(config_file redis)" &&
        ! grep -vF replace-default- "$(config_file sentinel)" |
        grep -qiE '^ *(user +.?default|aclfile|include|requirepass|rename-command|sentinel +(rename-command|auth-user|sentinel-))'
}

# door_user: by this user of its Sentinel, the others know a member that has the same door.
door_user() {
    if [ -n "${SENTINELAUTH-}" ]; then echo "protected@$RELEASE_ID"; else echo "member@$RELEASE_ID"; fi
}

# is_taken NAME: whether another server answers at the address of this member.
is_taken() {
    [ "$(first_line "$PEERS/$1")" = stranger ]
}

has_stranger_as_peer() {
    grep -qsx stranger "$PEERS"/*
}

has_door() {
    grep -qs "^user $(door_user) " /data/conf/sentinel.conf && ! grep -q '^user member@without-door@' /data/conf/sentinel.conf
}

# wants_door_closed: the messages of the source's Sentinels reach a standby with the data.
wants_door_closed() {
    is_standby || ! grep -qsx different $PEERS/*
}

# is_door_closed: Valkey writes the names in quotes.
is_door_closed() {
    grep -qiE '^sentinel rename-command .* "?PSUBSCRIBE"?$' /data/conf/sentinel.conf
}

# door_config: lines of sentinel.conf.
door_config() {
    if ! can_have_door; then
        # A limited Sentinel has the user of the door in any case. The others go by the last of these names.
        if is_limited; then echo "user member@without-door@$RELEASE_ID off"; fi
        return 0
    fi
    echo "sentinel rename-command $GROUP SLAVEOF REPLICAOF"
    if wants_door_closed; then echo "sentinel rename-command $GROUP SUBSCRIBE PSUBSCRIBE"; fi
    if is_limited; then return 0; fi
    if [ -n "${SENTINELAUTH-}" ]; then
        # Nobody can log in as a user that has neither a password nor 'nopass'.
        echo "user $(door_user) on"
        return
    fi
    printf '%s\n' "user $(door_user) on nopass ~* &* +@all" "sentinel sentinel-user $(door_user)" 'sentinel sentinel-pass none'
    if wants_door_closed; then echo 'user default on nopass ~* &* +@all -publish'; fi
}

# door_login: the command that must come before a message to a Sentinel, if any.
door_login() {
    if has_no_login && has_door; then echo "auth $(door_user) none"; fi
}
