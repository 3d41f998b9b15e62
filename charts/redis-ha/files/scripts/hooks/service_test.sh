#!/bin/sh
# service_test.sh in redisha's templates/scripts/hooks has the comments.

# shellcheck disable=SC3043
set -eu

export LIMIT=10

ADMISSION=45


reach() {
    local what="$1" end said
    shift
    end=$(($(date +%s) + ADMISSION))
    until { said=$("$@" 2>&1); } 2>/dev/null; do
        if [ "$(date +%s)" -ge "$end" ]; then
            echo "Cannot reach $what: ${said:-no answer}. Check that its pods are ready, and that network policies let this pod" \
                "reach them and the cluster's DNS." >&2
            exit 1
        fi
        sleep 1
    done
}


client() {
    if [ -n "$PROXY" ]; then

        [ "$PROXY_WANTS_CERTIFICATE" = false ] || set -- --cert "$TLS_CERT" --key "$TLS_KEY" "$@"
        exec_cli "${AUTH-}" '' false ${AUTH:+--user "${AUTH_USER:-default}"} ${PROXY_TLS:+"$PROXY_TLS" --insecure} -h "$PROXY" -p "$PROXY_PORT" "$@"
    else
        exec_redis "$master" "$@"
    fi
}


expect() {
    echo "$1: $3"
    if [ "$3" != "$2" ]; then
        echo "wanted: $2" >&2
        exit 1
    fi
}

reach "Sentinel at $FULL_NAME, port $SENTINEL_PORT" exec_sentinel "$FULL_NAME" ping
answer=$(exec_sentinel "$FULL_NAME" sentinel get-master-addr-by-name "$GROUP")
master=$(echo "$answer" | head -n 1)
port=$(echo "$answer" | tail -n 1)
echo "Sentinel names $master, port $port"

if [ "$master" = "$port" ]; then
    exit 1
fi

if [ -n "$PROXY" ]; then
    reach "HAProxy at $PROXY, port $PROXY_PORT" client ping
else
    reach "Redis at $master, port $REDIS_PORT" client ping
fi
role=$(client role)
expect "the role of who answers" master "$(echo "$role" | head -n 1)"
key=redisha-test:$RELEASE
value=$(cat /proc/sys/kernel/random/uuid)
expect "writing" OK "$(client set "$key" "$value" ex 60)"
expect "reading" "$value" "$(client get "$key")"
