# How scripts reach Redis and Sentinel. Each of these functions replaces the shell that calls it.
# shellcheck shell=sh

# exec_cli PASSWORD TLS WANTS_CERTIFICATE ARGUMENT...: ends after LIMIT seconds, if that is set.
exec_cli() {
    # A server without a password counts every login as an error.
    [ -z "$1" ] || export REDISCLI_AUTH="$1"
    tls=$2
    certificate=$3
    shift 3
    if [ -n "$tls" ]; then
        [ "$certificate" = false ] || set -- --cert "$TLS_CERT" --key "$TLS_KEY" "$@"
        set -- "$tls" ${TLS_CA:+--cacert "$TLS_CA"} "$@"
    fi
    exec ${LIMIT:+timeout "$LIMIT"} redis-cli "$@"
}

# exec_redis HOST COMMAND...
exec_redis() {
    exec_cli "${AUTH-}" "$REDIS_TLS" "$REDIS_WANTS_CERTIFICATE" -p "$REDIS_PORT" -h "$@"
}

# exec_sentinel HOST COMMAND...
exec_sentinel() {
    exec_cli "${SENTINELAUTH-}" "$SENTINEL_TLS" "$SENTINEL_WANTS_CERTIFICATE" -p "$SENTINEL_PORT" -h "$@"
}
