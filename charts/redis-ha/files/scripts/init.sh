#!/bin/sh
# Writes sentinel.conf. Sentinel starts with the master that it knew last, and knows all members from the start.
set -eu
umask 077
# shellcheck source=/dev/null
. /readonly-config/redisha.sh

index=$(own_index)
own=$(name_of "$index")
address=$(await_address "$own")
mkdir -p /data/conf
rm -f /data/conf/redis.conf /data/conf/ready /data/conf/stopped

# Who runs already knows best; after that the volume, and in a new release the first member begins.
epoch=0
seen=$(survey)
master=$(echo "$seen" | agreed)
if [ -s /data/last-master ]; then
    read -r epoch name </data/last-master
    [ -n "$master" ] || master=$(address_of "$name")
fi
[ -n "$master" ] || master=$(await_address "$(name_of 0)")

# The group comes first, since the other lines refer to it.
{
    echo "sentinel myid $(env | sed -n "s/^SENTINEL_ID_$index=//p")"
    echo "sentinel monitor $GROUP $master $MONITORED_PORT $QUORUM"
    with_passwords /readonly-config/sentinel.conf
    echo "sentinel announce-ip $address"
    echo "sentinel announce-port $PEER_PORT"
    echo "sentinel config-epoch $GROUP $epoch"
    echo "sentinel leader-epoch $GROUP $epoch"
    echo "sentinel current-epoch $epoch"
    other=0
    for name in $MEMBERS; do
        peer=$(address_of "$name")
        if [ -n "$peer" ]; then
            [ "$peer" = "$master" ] || echo "sentinel known-replica $GROUP $peer $MONITORED_PORT"
            [ "$other" = "$index" ] ||
                echo "sentinel known-sentinel $GROUP $peer $PEER_PORT $(env | sed -n "s/^SENTINEL_ID_$other=//p")"
        fi
        other=$((other + 1))
    done
} >/data/conf/sentinel.conf
# Before any Redis runs, an election can only fail, and after that Sentinel replaces no master for twice failover-timeout. So it
# gets a quorum that cannot be reached, until the guard sees that it has found the master.
echo "$seen" | grep -q '^runs ' || sed -i "/^sentinel monitor /s/ [0-9]*\$/ $((REPLICAS + 1))/" /data/conf/sentinel.conf
echo "$own ($address) begins with $master as the master of epoch $epoch"
