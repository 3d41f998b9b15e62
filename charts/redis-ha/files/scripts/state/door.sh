# door.sh in redisha's templates/scripts/state has the comments.





# shellcheck shell=sh disable=SC2034,SC3043


PEERS=/data/conf/peers


is_limited() {
    [ -z "${SENTINELAUTH-}" ] && [ -e "$STATE/sentinel.login" ]
}

has_no_login() {
    [ -z "${SENTINELAUTH-}" ] && ! is_limited
}


has_peer_without_login() {
    grep -qsx anonymous "$PEERS"/*.login
}


can_have_door() {
    can_gate && ! grep -qiE "^rename-command +[\"']?(psubscribe|replicaof)" "$(config_file redis)" &&
        ! grep -vF replace-default- "$(config_file sentinel)" |
        grep -qiE '^ *(user +.?default|aclfile|include|requirepass|rename-command|sentinel +(rename-command|auth-user|sentinel-))'
}


door_user() {
    if [ -n "${SENTINELAUTH-}" ]; then echo "protected@$RELEASE_ID"; else echo "member@$RELEASE_ID"; fi
}


is_taken() {
    [ "$(first_line "$PEERS/$1")" = stranger ]
}

has_stranger_as_peer() {
    grep -qsx stranger "$PEERS"/*
}

has_door() {
    grep -qs "^user $(door_user) " /data/conf/sentinel.conf && ! grep -q '^user member@without-door@' /data/conf/sentinel.conf
}


wants_door_closed() {
    is_standby || ! grep -qsx different $PEERS/*
}


is_door_closed() {
    grep -qiE '^sentinel rename-command .* "?PSUBSCRIBE"?$' /data/conf/sentinel.conf
}


door_config() {
    if ! can_have_door; then

        if is_limited; then echo "user member@without-door@$RELEASE_ID off"; fi
        return 0
    fi
    echo "sentinel rename-command $GROUP SLAVEOF REPLICAOF"
    if wants_door_closed; then echo "sentinel rename-command $GROUP SUBSCRIBE PSUBSCRIBE"; fi
    if is_limited; then return 0; fi
    if [ -n "${SENTINELAUTH-}" ]; then

        echo "user $(door_user) on"
        return
    fi
    printf '%s\n' "user $(door_user) on nopass ~* &* +@all" "sentinel sentinel-user $(door_user)" 'sentinel sentinel-pass none'
    if wants_door_closed; then echo 'user default on nopass ~* &* +@all -publish'; fi
}


door_login() {
    if has_no_login && has_door; then echo "auth $(door_user) none"; fi
}
