#!/bin/sh
# Writes sentinel.conf. Sentinel starts with the master that it knew last.
# shellcheck source=/dev/null
set -eu
umask 077
. /readonly-config/redisha.sh
. /readonly-config/observe.sh
. /readonly-config/upkeep.sh

if follows_secrets; then
    . /readonly-config/secrets.sh
    prepare_secrets
else
    prepare_secrets() { :; }
    rm -rf /data/conf-logins
    # A pod of an earlier version has its passwords only in variables.
    for password in "${AUTH-none}" "${SENTINELAUTH-none}"; do
        [ -z "$password" ] || [ "$(printf %s "$password" | wc -l)" -gt 0 ] || continue
        echo "A password in the Secret $REDIS_SECRET $SENTINEL_SECRET is empty or has a line break. Create it again with --from-literal." >&2
        exit 1
    done
fi

# is_refused: whether a member in the survey 'seen' refuses the login of this pod.
is_refused() {
    echo "$seen" | while read -r what peer _; do
        case $what in
            refuses) (exec_redis "$peer" ping) || true ;;
            locked) (exec_sentinel "$peer" ping) || true ;;
        esac 2>&1 </dev/null
    done | grep -qE 'WRONGPASS|NOAUTH'
}

# await_admission: sets 'seen' to a survey. A new pod has a changed Secret or ConfigMap before the others do. If it started now,
# its Sentinel would take them for dead.
await_admission() {
    end=$(($(date +%s) + 12 * PATIENCE))
    while :; do
        seen=$(survey)
        prepare_secrets "$(echo "$seen" | awk '/^vote / { print $4 } /^locked / { print $2 }')"
        if ! is_refused || [ "$(date +%s)" -ge "$end" ]; then break; fi
        [ -n "${told-}" ] || echo "A member refuses the login of this pod. Waiting until it sees the same Secret and ConfigMap."
        told=yes
        sleep 2
    done
    if echo "$seen" | grep -qE '^(refuses|locked) '; then seen=$(survey); fi
}

address=$(await_address "$OWN")
mkdir -p /data/conf
(cd /data/conf && rm -f redis.conf ready stopped waiting addresses moved starts damaged ../no-restore)
echo "$OWN $address" >/data/conf/addresses
note_addresses

# Who runs already knows best; after that the volume, and in a new release the first member begins.
epoch=0
await_admission
master=$(last_address "$(member_at "$(echo "$seen" | agreed)")")
if [ -s /data/last-master ]; then
    read -r epoch name </data/last-master
    [ -n "$master" ] || master=$(address_of "$name")
fi
[ -n "$master" ] || master=$(await_address "$(name_of 0)")

if echo "$seen" | grep -q '^runs '; then
    sentinel_config "$master" "$epoch" >/data/conf/sentinel.conf
    [ "$RESTORES" = false ] || : >/data/no-restore
else
    sentinel_config "$master" "$epoch" | without_quorum >/data/conf/sentinel.conf
fi
echo "$OWN ($address) begins with $master as the master of epoch $epoch"
