# How scripts reach Redis and Sentinel. Each function exec_* replaces the shell that calls it.
# shellcheck shell=sh

# In members with a password or TLS: the logins and certificates that the guard keeps current.
STATE=/run/redisha/state

# exec_cli PASSWORD TLS WANTS_CERTIFICATE ARGUMENT...: ends after LIMIT seconds, if that is set.
exec_cli() {
    # A server without a password counts every login as an error.
    [ -z "$1" ] || export REDISCLI_AUTH="$1"
    tls=$2
    certificate=$3
    shift 3
    if [ -n "$tls" ]; then
        if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
        [ "$certificate" = false ] || set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"
        set -- "$tls" ${TLS_CA:+--cacert "$files/${TLS_CA##*/}"} "$@"
    fi
    exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@"
}

# read_login redis|sentinel: sets login_user and login_password. The variables of a container never change, so a file comes first.
read_login() {
    if [ -e "${LOGIN_FILE:-$STATE/$1.login}" ]; then
        { read -r login_user; IFS= read -r login_password; } <"${LOGIN_FILE:-$STATE/$1.login}" || true
    elif [ "$1" = redis ]; then
        login_user=${AUTH_USER:-default} login_password=${AUTH-}
    else
        login_user=default login_password=${SENTINELAUTH-}
    fi
}

# exec_redis HOST COMMAND...
exec_redis() {
    read_login redis
    exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
}

# exec_sentinel HOST COMMAND...
exec_sentinel() {
    read_login sentinel
    exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$SENTINEL_PORT" -h "$@"
}
