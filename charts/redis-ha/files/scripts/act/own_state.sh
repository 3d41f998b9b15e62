# own_state.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


own_settings() {
    echo "replica-announce-ip $ADDRESS"
    echo "replica-announce-port $REPLICATION_PORT"
    if [ -e "$GATE" ]; then gate_login; fi
    if [ -e /data/conf/history ]; then echo "proc-title-template \"$(title)\""; fi

    if [ "${CUSTOM_COMMAND:-true}" = true ]; then return 0; fi

    if [ -z "$(next_setting shutdown-on-sigterm '')" ] && redis-server --version | grep -qE ' v=([7-9]|[1-9][0-9])\.'; then
        echo 'shutdown-on-sigterm force'
    fi
}


keep_settings() {
    local wanted differing
    wanted=$(own_settings)
    differing=$(printf '%s\n' "$wanted" | awk '{ print "config get", $1 }' | redis_at localhost | WANTED=$wanted awk '
        BEGIN { for (n = split(ENVIRON["WANTED"], lines, "\n"); n; n--) { $0 = lines[n]; wanted[$1] = $0 } }
        { quoted = $0; gsub(/[\\"]/, "\\\\&", quoted) }
        name in wanted && wanted[name] != name " " $0 && wanted[name] != name " \"" quoted "\"" { print wanted[name] }
        { name = $0 }')
    if [ -z "$differing" ]; then return 0; fi
    echo "The guard sets these settings of Redis:$(printf '%s\n' "$differing" | awk '{ printf " %s", $1 }')"

    printf '%s\n' "$differing" |
        awk '{ print "config set", $0 } $1 ~ /announce|masteruser/ { link = 1 } END { if (link) print "client kill type master" }' |
        redis_at localhost >/dev/null || true
}


keep_users() {
    local acl users verb name rules reply door=open can_hide=1
    acl=$(first_line "$STATE/acl-command" | grep . || echo acl)
    users=$(echo "$acl list" | redis_at localhost) || return
    case $users in 'user '* | NOAUTH* | NOPERM*) keep_accounts "$users" ;; esac
    case $users in 'user '*) ;; *) return 1 ;; esac
    if is_door_closed; then door=closed; fi
    if [ -e /data/conf/cannot-hide ]; then can_hide=0; fi
    printf '%s\n' "$users" |
        WANTED=$(gate_users) awk -v access="$(first_line "$STATE/redis.access")" -v door=$door -v can_hide=$can_hide -f "$SCRIPTS/users.awk" |
        while read -r verb name rules; do
            reply=$(printf '%s\n' "$acl $verb $name $rules" | redis_at localhost) || true
            case $reply:$rules in
                OK:-slaveof) echo "Redis takes no orders from the Sentinels of other releases" ;;
                OK:-replconf*)
                    echo "Redis hides outside replicas of the user $name from Sentinel"
                    redis_at localhost client kill type replica user "$name" </dev/null >/dev/null || true
                    ;;

                *'SETUSER modifier'*:-replconf*)
                    echo "Redis cannot hide outside replicas of the user $name from Sentinel: $reply"
                    : >/data/conf/cannot-hide
                    ;;
                *) echo "The guard has told Redis 'acl $verb $name': $reply" ;;
            esac
        done
}


keep_accounts() {
    local name
    if [ ! -e "$STATE/redis.user-sent" ]; then return 0; fi
    awk '$2 == "setuser" && $3 ~ /^redisha[^@]*$/ { print $3 }' "$STATE/redis.user-sent" | while read -r name; do
        case $1 in *"user $name on "*) continue ;; esac
        echo "The guard sets the user $name of Redis again"
        rm -f "$STATE/redis.user-sent" "$STATE/checked"
    done
}


set_gate() {
    echo "$1" >"$GATE"
    keep_settings
}


change_history() {
    note_history "$1" || true
    if [ -e "$GATE" ] && ! keep_users && ! has_own_login; then
        echo "Redis does not accept the command ACL. Until it restarts, this member follows any master that the Sentinels name."
        set_gate open
        rm "$GATE"
    fi
    keep_settings
}


settle_gate() {
    local action
    if [ ! -s /data/conf/history ]; then change_history "$(first_line /data/data-set | grep . || echo "$FIRST_HISTORY")"; fi
    case $SEEN in *' closed=yes history='*) return ;; esac
    action=$(decide settle "$(survey_redis "$OWN" "$ADDRESS")" "$(survey_redis "$(member_at "$1" | grep . || echo "$1")" "$1")")
    case $action in
        adopt*) change_history "${action#* }" ;;
        close) set_gate closed ;;
    esac
}
