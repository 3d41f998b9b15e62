# Makes a member follow its Secrets. The init container prepares STATE, a volume in memory, and the guard keeps it current.
# shellcheck shell=sh source=/dev/null disable=SC2034

# A pod has the Secrets of the settings with which it was made, whatever the ConfigMap says later.
[ -e "$STATE/secret_settings.sh" ] || cp /readonly-config/secret_settings.sh "$STATE"
. "$STATE/secret_settings.sh"
for part in passwords.sh accounts.sh logins.sh certificates.sh; do . "/readonly-config/$part"; done

# prepare_secrets [PEERS]: fails if a password cannot be used.
prepare_secrets() {
    peers=${1-}
    if [ ! -e "$STATE/hashes" ]; then
        cp -f /readonly-config/redis.conf /readonly-config/sentinel.conf "$STATE"
        create_pod_passwords
        restore_hashes
    fi
    each_password take_password
    for server in $PROTECTED; do first_login "$server"; done
    links sentinel >"$STATE/sentinel.links"
    link_commands sentinel >"$STATE/sentinel.link-sent"
    if [ -n "$TLS_SECRET" ]; then
        copy_certificates /tls-certs "$STATE/tls"
        copy_certificates "$STATE/tls" "$STATE/tls-new"
    fi
}

# server_config SERVER: replaces the function in redisha.sh.
server_config() {
    with_passwords "/readonly-config/$1.conf" |
        sed "${TLS_SECRET:+/^[[:space:]]*tls-/s| \(\"*\)/tls-certs/| \1$STATE/tls/|}" | with_accounts "$1"
    rm -f "$STATE/$1.user-sent" "$STATE/redis.link-sent" "$STATE/checked"
}

# again_in SECONDS: when the next round is due at the latest.
again_in() {
    [ "$1" -ge "$due" ] || due=$1
}

follow_passwords() {
    each_password take_password
    save_hashes
    behind=
    for server in $PROTECTED; do
        follow_access "$server" || again_in 4
        update_server "$server" user
        follow_login "$server" || { behind="$behind $server"; again_in 0; }
    done
    expire_passwords "$behind"
    failures=$((failures + 1))
    updated=true
    for server in redis sentinel; do
        if update_server "$server" user && update_server "$server" link && disconnect_default "$server"; then continue; fi
        updated=false
        again_in $((failures < 15 ? failures : 15))
        [ "$failures" != 15 ] || echo "$server does not run, or refuses the commands ACL and CONFIG that keep its passwords current" >&2
    done
    [ "$updated" = false ] || failures=0
    expiry=$(next_expiry)
    [ -z "$expiry" ] || again_in $((expiry - $(date +%s)))
}

# has_news: whether the kubelet has written to a volume since the last round. It starts no process.
has_news() {
    for volume in /readonly-config /run/redisha/passwords /tls-certs; do
        # shellcheck disable=SC3013
        [ ! -e "$volume" ] || [ "$volume" -ot "$STATE/checked" ] || return 0
    done
    return 1
}

# follow_secrets: for ever. It runs beside the guard's loop, which may be waiting for the very member that needs a new password.
follow_secrets() {
    set +e
    peers=$(echo "$MEMBERS" | tr ' ' '\n' | grep -vxF "$OWN")
    due=0
    failures=0
    while sleep 4; do
        due=$((due - 4))
        # The init container may not have reached anybody.
        if [ -e /data/conf/ready ] && [ ! -e "$STATE/matched" ]; then
            for server in $PROTECTED; do match_access "$server" needed; done
            : >"$STATE/matched"
            due=0
        fi
        [ "$due" -le 0 ] || has_news || continue
        touch "$STATE/checked"
        due=$REFRESH
        [ -z "$PROTECTED" ] || follow_passwords
        if [ -n "$TLS_SECRET" ]; then
            take_certificates || again_in 30
            load_certificates || again_in 8
        fi
    done
}
