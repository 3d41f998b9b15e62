#!/bin/sh
# adopted_member.sh in redisha's templates/scripts/adopted has the comments.

# shellcheck source=/dev/null disable=SC3043
set -eu
umask 077
. /readonly-config/settings.sh
SCRIPT=$1 CONF=/data/conf/redis.conf

fail() {
    echo "$*" >&2
    exit 1
}

if [ -e /readonly-config/redisha.sh ]; then fail "The ConfigMap $FULL_NAME-scripts-member is missing. Apply all objects of the release."; fi


read -r POD </proc/sys/kernel/hostname
OWN=$FULL_NAME-announce-${POD##*-}.${POD_NAMESPACE:-$NAMESPACE}.svc
if [ "$BY_NAME" = false ]; then

    OWN=$(getent ahosts "${OWN%%.*}" | awk '!found || $1 ~ /:/ { found = $1 } END { print found }')
    if [ -n "${HEADLESS-}" ] && ! getent ahosts "$POD" | cut -d ' ' -f 1 | grep -qxF "$OWN"; then OWN=; fi
fi


ask() (
    local tls="$2" port="$3" any_name=
    if [ -n "$1" ]; then export REDISCLI_AUTH="$1"; fi
    shift 3

    if [ -n "$tls" ] && redis-cli --no-verify-hostname --version >/dev/null 2>&1; then any_name=--no-verify-hostname; fi
    timeout 2 redis-cli ${any_name:+"$any_name"} ${tls:+--tls --cert "$TLS_CERT" --key "$TLS_KEY" ${TLS_CA:+--cacert "$TLS_CA"}} \
        -p "$port" -h "$@" 2>/dev/null
)


ask_sentinel() {
    ask "${SENTINELAUTH-}" "$SENTINEL_TLS" "$SENTINEL_PORT" "$1" sentinel "$2" "$GROUP" | head -n 1
}


find_master() {
    local master branch
    if [ "$REPLICAS" -eq 1 ]; then echo "$OWN"; return; fi
    master=$(ask_sentinel "$FULL_NAME" get-master-addr-by-name)
    branch=$(cut -d, -f1 /data/data-set 2>/dev/null || true)
    case $(printf '%s\n' role 'config get proc-title-template' | ask "${AUTH-}" "$REDIS_TLS" "$REDIS_PORT" "$master") in
        master*"history=$branch"*) ;;
        master*history=*) return 1 ;;
        master*) ;;
        *) return 1 ;;
    esac
    [ "$master" != "$OWN" ] && echo "$master"
}



step_down() {
    local index=0 votes=1 voter voters='' before named reply
    before=$(sed -n 's/^sentinel announce-ip //p' /data/conf/sentinel.conf 2>/dev/null | tr -d '"')
    while [ $index -lt "$REPLICAS" ]; do
        named=
        if [ $index != "${POD##*-}" ]; then named=$(ask_sentinel "$FULL_NAME-announce-$index" get-master-addr-by-name); fi
        case $named in
            '') ;;
            "$OWN" | "$before") votes=$((votes + 1)) voters="$voters $FULL_NAME-announce-$index" ;;
            *) return 0 ;;
        esac
        index=$((index + 1))
    done
    if [ $votes -le $((REPLICAS / 2)) ]; then return 0; fi
    for voter in $voters; do
        reply=$(ask_sentinel "$voter" failover)
        echo "Asked $voter to replace this pod as the master: $reply"
        case $reply in NOGOODSLAVE*) ;; *) return 0 ;; esac
    done
}


with_login() {
    local line
    grep -v 'replace-default-.*auth' "$1"
    shift
    for line; do
        if [ -n "${line#*:}" ]; then printf '%s "%s"\n' "${line%%:*}" "$(printf %s "${line#*:}" | sed 's/[\\"]/\\&/g')"; fi
    done
}

configure_redis() {
    local help="Finish the update or roll it back. Its data stays as it is." rounds=0
    if [ -z "$OWN" ]; then fail "The announce Service of this pod does not resolve."; fi
    if grep -qs '^HAS_ACCOUNT=true' /readonly-config/secret_settings.sh; then fail "This pod cannot create its users. $help"; fi
    until MASTER=$(find_master); do
        echo "This pod is of DandyDeveloper's chart, and waits for a master with its data. If none comes: $help"
        sleep 2

        if [ $(((rounds += 1) % 15)) = 0 ] && [ -z "$(ask "${AUTH-}" "$REDIS_TLS" "$REDIS_PORT" localhost ping)" ]; then step_down; fi
    done
    {
        with_login /readonly-config/redis.conf "requirepass:${AUTH-}" "masterauth:${AUTH-}"
        printf '%s\n' "replica-announce-ip $OWN" "replica-announce-port $REPLICATION_PORT"
        if [ "$MASTER" != "$OWN" ]; then echo "replicaof $MASTER $REPLICATION_PORT"; fi
        if [ -n "${POD_ZONE-}" ]; then echo "availability-zone $POD_ZONE"; fi
        case $NEVER_MASTER in *" ${POD##*-} "*) echo 'replica-priority 0' ;; esac
    } >$CONF.new
    mv $CONF.new $CONF
}

prepare_pod() {
    mkdir -p /data/conf
    rm -f /data/conf/ready /data/conf/stopped
    configure_redis
    {
        echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_${POD##*-}=//p")"
        echo "sentinel monitor $GROUP $MASTER $MONITORED_PORT $QUORUM"
        with_login /readonly-config/sentinel.conf "sentinel auth-pass $GROUP:${AUTH-}" "requirepass:${SENTINELAUTH-}"
        printf '%s\n' "sentinel announce-ip $OWN" "sentinel announce-port $PEER_PORT"
    } >/data/conf/sentinel.conf
}


trap 'exit 0' TERM
case $SCRIPT in
    init.sh) prepare_pod & wait $! ;;
    fix-split-brain.sh) while :; do sleep 60 & wait $!; done ;;
    trigger-failover-if-master.sh) exec sh /health/adopted_hand_over.sh ;;
esac
