# peers.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC2034,SC3043


look_at_peer() {
    local kind before view
    IS_MEMBER=true
    if [ "$1" = "$OWN" ]; then return 1; fi
    before=$(first_line "$PEERS/$1")
    view=$(ask_sentinel "$1" '' ping) || true
    if is_limited; then note_login "$1" "$view" || true; fi
    case $view in
        *' is='*) kind=stranger IS_MEMBER=false ;;
        *" user=$(door_user)"*) kind=member ;;
        vote*) kind=different ;;
        *)
            IS_MEMBER=false
            if [ "$before" = different ]; then kind=different; else kind=member; fi
            ;;
    esac
    [ "$kind" != "${before:-member}" ] && mkdir -p "$PEERS" && echo "$kind" >"$PEERS/$1"
}


note_login() {
    case $2 in
        *' is='* | *' limited=yes'*) rm -f "$PEERS/$1.login" ;;
        vote*) mkdir -p "$PEERS" && store_line "$PEERS/$1.login" anonymous ;;
    esac
}


keep_door() {
    if ! has_door; then return 0; fi
    if ! wants_door_closed; then
        if is_door_closed; then set_door + SUBSCRIBE 'A member has other logins or no door, so Sentinel accepts messages from anybody'; fi
    elif is_door_closed; then
        introduce_members
    else
        set_door - PSUBSCRIBE 'Sentinel accepts messages only from the members of this release'
        # shellcheck disable=SC2086
        if is_door_closed; then for_each end_subscription $MEMBERS; fi
    fi
}


set_door() {
    if has_no_login && [ "$(sentinel_at localhost acl setuser default "$1publish")" != OK ]; then return 0; fi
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
    known=$(grep '^sentinel known-sentinel ' /data/conf/sentinel.conf | tr -d '"') || true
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
