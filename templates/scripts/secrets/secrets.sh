# Makes a member follow its Secrets. The init container prepares STATE, a volume in memory, and the guard keeps it current.
# shellcheck shell=sh source=/dev/null disable=SC2034,SC2153,SC3043

# A pod has the Secrets of the settings with which it was made, whatever the ConfigMap says later.
. "${SCRIPTS:-/readonly-config}/secret_settings.sh"
for part in access.sh passwords.sh accounts.sh logins.sh limits.sh certificates.sh; do . "${SCRIPTS:-/readonly-config}/$part"; done

# wants_limits: not if the configuration decides the logins or renames the commands for them.
wants_limits() {
    [ -n "${LIMITS_SENTINEL-}" ] && [ "$(pod_access sentinel)" = open ] && [ -e "$STATE/redis.password" ] &&
        ! configures sentinel 'user +.?default.? |aclfile|include|requirepass|rename-command +.?(acl|auth|sentinel)|sentinel +sentinel-'
}

# prepare_secrets [PEERS]: fails if a password cannot be used.
prepare_secrets() {
    local server
    if [ ! -e "$STATE/hashes" ]; then
        cp -f "$SCRIPTS/redis.conf" "$SCRIPTS/sentinel.conf" "$STATE"
        create_pod_passwords
        restore_hashes
    fi
    each_password take_password
    for server in $PROTECTED; do join_access "$server" join "${1-}"; done
    if wants_limits; then write_member_login login; fi
    links sentinel >"$STATE/sentinel.links"
    link_commands sentinel >"$STATE/sentinel.link-sent"
    if [ -n "$TLS_SECRET" ]; then
        require_certificates
        copy_certificates /tls-certs "$STATE/tls"
        copy_certificates "$STATE/tls" "$STATE/tls-new"
    fi
}

# with_secrets SERVER: completes a configuration on standard input, for a server that is about to start.
with_secrets() {
    rm -f "$STATE/$1.user-sent" "$STATE/redis.link-sent" "$STATE/checked"
    sed "${TLS_SECRET:+/^[[:space:]]*tls-/s| \(\"*\)/tls-certs/| \1$STATE/tls/|}" | with_accounts "$1" |
        if [ "$1" = redis ]; then with_acl_command; else cat; fi
    if [ "$1" != redis ]; then return 0; fi
    if has_acl_file redis; then rm -f "$STATE/redis.local"; else use_guard_user; fi
}

# follow_passwords PEERS: ends with 0 if all is done, 1 if a server does not take its commands, and 2 if it waits for others.
follow_passwords() {
    local server behind='' result=0
    each_password take_password
    save_hashes
    for server in $PROTECTED; do
        if ! follow_access "$server" "$1"; then result=2; fi
        update_server "$server" user
        if ! follow_login "$server" "$1"; then behind="$behind $server" result=2; fi
    done
    if is_limited; then
        update_server sentinel user
        if ! follow_login sentinel "$1"; then behind="$behind redis" result=2; fi
        end_failed_logins
    fi
    expire_passwords "$behind"
    for server in redis sentinel; do
        if ! update_server $server user || ! update_server $server link; then result=1; fi
    done
    return $result
}

# has_news: whether the kubelet has written to a volume since the last round, or the guard about another member. It starts no process.
has_news() {
    local volume
    for volume in /readonly-config /run/redisha/passwords /tls-certs "$PEERS"; do
        # shellcheck disable=SC3013
        if [ -e "$volume" ] && ! [ "$volume" -ot "$STATE/checked" ]; then return 0; fi
    done
    return 1
}

# earliest SECONDS...
earliest() {
    printf '%s\n' "$@" | sort -n | head -n 1
}

# follow_secrets: for ever. It runs beside the guard's loop, which may be waiting for the very member that needs a new password.
follow_secrets() {
    local peers server expiry due=0 failures=0
    set +e
    peers=$(echo "$MEMBERS" | tr ' ' '\n' | grep -vxF "$OWN")
    while sleep 4; do
        due=$((due - 4))
        # The init container may not have reached anybody.
        if [ -e /data/conf/ready ] && [ ! -e "$STATE/matched" ]; then
            for server in $PROTECTED; do join_access "$server" rejoin "$peers"; done
            : >"$STATE/matched"
            due=0
        fi
        if [ "$due" -gt 0 ] && ! has_news; then continue; fi
        touch "$STATE/checked"
        due=$REFRESH
        if [ -n "$PROTECTED" ]; then
            follow_passwords "$peers"
            case $? in
                0) failures=0 ;;
                1) failures=$((failures + 1)) due=$(earliest "$failures" 15) ;;
                *) failures=0 due=0 ;;
            esac
            if [ "$failures" = 15 ]; then
                echo "Redis or Sentinel does not run, or refuses the commands ACL and CONFIG that keep its passwords current" >&2
            fi
            expiry=$(next_expiry)
            if [ -n "$expiry" ]; then due=$(earliest "$due" $((expiry - $(date +%s)))); fi
        fi
        if [ -n "$TLS_SECRET" ]; then
            if [ ! -e /data/conf/redis.conf ]; then explain_certificates; fi
            if ! take_certificates; then due=$(earliest "$due" 30); fi
            if ! load_certificates; then due=$(earliest "$due" 8); fi
        fi
    done
}
