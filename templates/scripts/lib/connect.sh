# How scripts reach Redis and Sentinel. Each function exec_* replaces the shell that calls it.
# shellcheck shell=sh source=/dev/null disable=SC3043

# The ConfigMap may have the settings of the next pod, so a member goes by its own copy. Other pods have no such copy.
if [ -r /data/conf/scripts/redis.conf ]; then . /data/conf/scripts/settings.sh; fi

# In members with a password or TLS: the logins and certificates that the guard keeps current.
STATE=/run/redisha/state

# Scripts have no use for the redis-cli that people get there (hooks/cli.sh).
case $PATH in /usr/local/sbin:*) PATH=${PATH#*:}:/usr/local/sbin ;; esac

# With passwordsAsFiles, a container has only the paths. read fails at the end of a file that has no line break.
if [ -n "${AUTH_FILE-}" ]; then IFS= read -r AUTH <"$AUTH_FILE" || true; fi
if [ -n "${SENTINELAUTH_FILE-}" ]; then IFS= read -r SENTINELAUTH <"$SENTINELAUTH_FILE" || true; fi

# From Redis 8.12 on, redis-cli wants the address that it dials in the certificate, and members dial those of their Services. This
# option leaves the check of the CA. Other versions refuse it.
ANY_NAME=
if [ -n "${TLS_CERT-}" ] && redis-cli --no-verify-hostname --version >/dev/null 2>&1; then ANY_NAME=--no-verify-hostname; fi

# exec_cli PASSWORD TLS WANTS_CERTIFICATE ARGUMENT...: ends after LIMIT seconds, if that is set. A router may need SERVER_NAME.
exec_cli() {
    local tls="$2" certificate="$3" files
    # A server without a password counts every login as an error.
    if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
    shift 3
    if [ -n "$tls" ]; then
        if [ -d $STATE/tls ]; then files=$STATE/tls; else files=${TLS_CERT%/*}; fi
        if [ "$certificate" != false ]; then set -- --cert "$files/${TLS_CERT##*/}" --key "$files/${TLS_KEY##*/}" "$@"; fi
        case " $* " in *' --insecure '*) ;; *) set -- ${ANY_NAME:+"$ANY_NAME"} "$@" ;; esac
        case ${SERVER_NAME-} in *:*) ;; *[!0-9.]*) set -- --sni "${SERVER_NAME%.}" "$@" ;; esac
        set -- "$tls" ${TLS_CA:+--cacert "$files/${TLS_CA##*/}"} "$@"
    fi
    # The stop of the guard waits for whatever has the descriptor 9, and BusyBox's timeout outlives its command by up to a second.
    exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@" 9>&-
}

# read_login redis|sentinel: fills the caller's login_user and login_password; every probe calls this, so it starts no process.
# The variables of a container never change, so a file comes first.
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
    local login_user login_password LOGIN_FILE="${LOGIN_FILE-}"
    if [ -z "$LOGIN_FILE" ] && [ "$1" = localhost ] && [ -e $STATE/redis.local ]; then LOGIN_FILE=$STATE/redis.local; fi
    read_login redis
    exec_cli "$login_password" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} -p "$REDIS_PORT" -h "$@"
}

# exec_sentinel HOST COMMAND...
exec_sentinel() {
    local login_user login_password
    read_login sentinel
    exec_cli "$login_password" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" ${login_password:+--user "$login_user"} \
        -p "$SENTINEL_PORT" -h "$@"
}
