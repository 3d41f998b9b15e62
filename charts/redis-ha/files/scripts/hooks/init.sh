#!/bin/sh
# init.sh in redisha's templates/scripts/hooks has the comments.
# shellcheck source=/dev/null disable=SC3043
set -eu
umask 077
if [ "${0%/*}" != /data/conf/scripts ]; then
    . /readonly-config/ground.sh
    require_programs
    require_volume
    rm -rf /data/conf/scripts /data/conf/scripts.* /data/earlier-scripts*
fi
. "${0%/*}/own_copy.sh"
for part in redisha.sh lines.sh release_id.sh gate.sh door.sh sentinel_conf.sh observe.sh peers.sh access.sh ground.sh; do
    . "$SCRIPTS/$part"
done
require_own_name
require_membership
require_host_names
require_logins

if follows_secrets; then
    . "$SCRIPTS/secrets.sh"
    prepare_secrets
fi


is_refused() {
    local peer
    {
        for peer in $(echo "$1" | pick member state=refusing); do (exec_redis "$peer" ping) || true; done
        for peer in $(echo "$1" | pick member locked); do (exec_sentinel "$peer" ping) || true; done
    } 2>&1 </dev/null | grep -qE 'WRONGPASS|NOAUTH'
}



await_admission() {
    local seen end told=false
    end=$(($(date +%s) + 12 * PATIENCE))
    while :; do
        seen=$(survey)
        if follows_secrets; then prepare_secrets "$(echo "$seen" | grep -E '^(vote|locked) ' | pick member)" >&2 || exit; fi
        require_logins "$(echo "$seen" | grep -E '^locked | state=refusing' | pick member)"
        if ! is_refused "$seen" || [ "$(date +%s)" -ge "$end" ]; then break; fi
        if ! $told; then echo "A member refuses the login of this pod. Waiting until it sees the same Secret and ConfigMap." >&2; fi
        told=true
        sleep 2
    done
    case $seen in *state=refusing* | *'locked '*) survey ;; *) echo "$seen" ;; esac
}


await_last_master() {
    local name left="$PATIENCE"
    name=$(first_line /data/last-master | cut -s -d ' ' -f 2)
    while [ -n "$name" ] && [ -z "$(last_address "$name")" ] && [ $((left -= 1)) -ge 0 ]; do
        sleep 1
        note_addresses address_of
    done
}

for file in redis.conf started ready stopped waiting addresses moved starts damaged history gate unsynced live-settings ../no-restore; do
    rm -f "/data/conf/$file"
done
rm -rf /data/conf/peers /data/conf/compared /data/conf/promoted /data/conf/replaced
rm -f /data/conf/side-note /data/conf/side-news /data/conf/take-over /data/conf/accept-source
ADDRESS=$(await_address "$OWN")
echo "$OWN $ADDRESS" >/data/conf/addresses
note_addresses first_address


seen=$(await_admission)
for peer in $(echo "$seen" | grep -E '^(vote|misled|locked) | is=' | pick member | sort -u); do
    look_at_peer "$(member_at "$peer" | grep . || echo "$peer")" &
done
wait
named=$(echo "$seen" | agreed)
master=$(last_address "$(member_at "$named")")
epoch=$(echo "$seen" | pick epoch "names=$named" | sort -n | tail -n 1)
counter=$epoch
if [ -z "$master" ]; then
    if has_pod_addresses; then await_last_master; fi
    pair=$(remembered)
    master=${pair% *} epoch=${pair#* } counter=
fi

if echo "$seen" | grep -v ' joins=yes' | grep -qE ' state=(master|replica) '; then
    sentinel_config "$master" "$epoch" "$counter" >/data/conf/sentinel.conf
    if [ "$RESTORES" = true ]; then : >/data/no-restore; fi
else
    sentinel_config "$master" "$epoch" "$counter" | without_quorum >/data/conf/sentinel.conf
fi
echo "$OWN ($ADDRESS) begins with $master as the master of epoch $epoch"
