#!/bin/sh
# Writes sentinel.conf. Sentinel starts with the master that it knew last.
# shellcheck source=/dev/null
set -eu
umask 077
. /readonly-config/redisha.sh
. /readonly-config/observe.sh
. /readonly-config/upkeep.sh

# check_password PASSWORD SECRET: Redis would print a password with a line break, and the mark would stand for an empty one.
check_password() {
    [ -z "$1" ] || [ "$(printf %s "$1" | wc -l)" -gt 0 ] || return 0
    echo "The password in the Secret $2 is empty or has a line break. Create it again with --from-literal, or with" \
        "printf instead of echo." >&2
    exit 1
}
check_password "${AUTH-none}" "$REDIS_SECRET"
check_password "${SENTINELAUTH-none}" "$SENTINEL_SECRET"

address=$(await_address "$OWN")
mkdir -p /data/conf
(cd /data/conf && rm -f redis.conf ready stopped waiting addresses moved starts damaged ../no-restore)
echo "$OWN $address" >/data/conf/addresses
note_addresses

# Who runs already knows best; after that the volume, and in a new release the first member begins.
epoch=0
seen=$(survey)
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
