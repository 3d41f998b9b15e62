# The configuration of Redis and Sentinel with the passwords in it.
# shellcheck shell=sh disable=SC2034,SC3043

# with_passwords FILE: its text with the passwords in place of the marks, quoted as redis.conf wants it. A mark that stands in
# quotes is replaced with them. A pod that was made before auth was switched on has no password, and stays without one.
with_passwords() {
    local login_user login_password of_sentinel=
    read_login sentinel
    # Any other user has the password of Redis.
    if [ "${login_user?}" = default ]; then of_sentinel=${login_password?}; fi
    read_login redis
    AUTH=$login_password SENTINELAUTH=$of_sentinel awk '
        function quoted(text) {
            gsub(/[\\"]/, "\\\\&", text)
            return "\"" text "\""
        }
        function fill(line, mark, password,    before) {
            while (password != "" && match(line, "\"?" mark "\"?")) {
                before = before substr(line, 1, RSTART - 1) quoted(password)
                line = substr(line, RSTART + RLENGTH)
            }
            return before line
        }
        (/replace-default-auth/ && ENVIRON["AUTH"] == "") || (/replace-default-sentinel-auth/ && ENVIRON["SENTINELAUTH"] == "") {
            if ($1 == "requirepass") print "protected-mode no"
            next
        }
        { $0 = fill($0, "replace-default-sentinel-auth", ENVIRON["SENTINELAUTH"] "")
          print fill($0, "replace-default-auth", ENVIRON["AUTH"] "") }
    ' "$1"
}

# has_changed FILE: whether the ConfigMap has another text than this pod. It is then meant for the pod that will replace this one.
has_changed() {
    [ "$(cat "/readonly-config/$1" 2>/dev/null)" != "$(cat "${SCRIPTS:-/readonly-config}/$1" 2>/dev/null)" ]
}

# has_started_twice: /data/conf/starts has a line for each start since Redis was last healthy.
has_started_twice() {
    [ -n "$(sed -n 2p /data/conf/starts 2>/dev/null)" ]
}

# config_file redis|sentinel: the ConfigMap's while it is meant for this pod. A Redis that keeps failing gets the next one too, if
# its ports and logins are the same: that may be the correction, and a rollout does not reach a pod while others are down.
config_file() {
    if has_changed settings.sh || { has_changed members.checksum && ! has_started_twice; }; then
        echo "$SCRIPTS/$1.conf"
    else
        echo "/readonly-config/$1.conf"
    fi
}

# server_config redis|sentinel: the part of its configuration that comes from the values.
server_config() {
    if follows_secrets; then
        with_passwords "$(config_file "$1")" | with_secrets "$1" | if [ "$1" = sentinel ]; then with_any_name; else cat; fi
    else
        { cat "$(config_file "$1")"; forgotten_passwords "$1"; } | with_passwords -
    fi
}

# sentinel_accepts LINE: Sentinel quotes the first line that it refuses, and ends.
sentinel_accepts() {
    # With a plain call, 'redisha validate' would take every container that reads this file for a Sentinel.
    local program=redis-sentinel
    printf '%s\n' "$1" 'sentinel end-of-trial now' | "$program" - 2>&1 | grep -q end-of-trial
}

# with_any_name: edits a sentinel.conf on standard input, for the same reason as ANY_NAME in connect.sh. A choice that it has stays,
# unless this Sentinel would refuse the line.
with_any_name() {
    local setting='sentinel tls-verify-hostnames'
    if [ ! -d "$STATE/tls" ]; then
        cat
    elif sentinel_accepts "$setting no"; then
        awk -v setting="$setting" '$1 " " $2 == setting { chosen = 1 } { print } END { if (!chosen) print setting, "no" }'
    else
        awk -v setting="$setting" '$1 " " $2 != setting'
    fi
}

# forgotten_passwords SERVER: a pod keeps its passwords if the values lack them and do not say so.
forgotten_passwords() {
    if [ "${REDIS_ACCESS-} ${REDIS_ACCESS_WRITTEN-}" = 'open false' ] && [ -n "${AUTH-}" ]; then
        if [ "$1" = redis ]; then
            printf '%s replace-default-auth\n' requirepass masterauth
        else
            printf '%s\n' "sentinel auth-pass $GROUP replace-default-auth"
        fi
    fi
    if [ "$1 ${SENTINEL_ACCESS-} ${SENTINEL_ACCESS_WRITTEN-}" = 'sentinel open false' ] && [ -n "${SENTINELAUTH-}" ]; then
        echo 'requirepass replace-default-sentinel-auth'
    fi
}

# follows_secrets: whether this pod has a password or TLS, and the volumes and scripts to follow them.
follows_secrets() {
    [ -d "$STATE" ] && [ -e "${SCRIPTS:-/readonly-config}/secret_settings.sh" ]
}
