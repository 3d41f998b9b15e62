# server_config.sh in redisha's templates/scripts/lib has the comments.
# shellcheck shell=sh disable=SC2034,SC3043



with_passwords() {
    local login_user login_password of_sentinel=
    read_login sentinel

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


has_changed() {
    [ "$(cat "/readonly-config/$1" 2>/dev/null)" != "$(cat "${SCRIPTS:-/readonly-config}/$1" 2>/dev/null)" ]
}


has_started_twice() {
    [ -n "$(sed -n 2p /data/conf/starts 2>/dev/null)" ]
}



config_file() {
    if has_changed settings.sh || { has_changed members.checksum && ! has_started_twice; }; then
        echo "$SCRIPTS/$1.conf"
    else
        echo "/readonly-config/$1.conf"
    fi
}


server_config() {
    if follows_secrets; then
        with_passwords "$(config_file "$1")" | with_secrets "$1" | if [ "$1" = sentinel ]; then with_any_name; else cat; fi
    else
        { cat "$(config_file "$1")"; forgotten_passwords "$1"; } | with_passwords -
    fi
}


sentinel_accepts() {

    local program=redis-sentinel
    printf '%s\n' "$1" 'sentinel end-of-trial now' | "$program" - 2>&1 | grep -q end-of-trial
}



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


follows_secrets() {
    [ -d "$STATE" ] && [ -e "${SCRIPTS:-/readonly-config}/secret_settings.sh" ]
}
