#!/bin/sh
# sentinel_start.sh in redisha's templates/scripts/hooks has the comments.
set -eu
umask 077
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

conf=/data/conf/sentinel.conf



mend_config() {
    if [ -s "$STATE/sentinel.links" ]; then
        awk 'function key() { return $1 " " $2 " " ($2 ~ /^auth/ ? $3 : "") }
            NR == FNR { line[key()] = $0; next }
            { print key() in line ? line[key()] : $0 }' "$STATE/sentinel.links" $conf
    elif [ -d "$STATE" ]; then
        cat $conf
    else
        sed "s/^sentinel auth-pass $GROUP .*/sentinel auth-pass $GROUP replace-default-auth/" $conf | with_passwords -
    fi | with_any_name >$conf.new
    mv $conf.new $conf
}

mend_config
[ -d "$STATE/tls" ] || exec redis-sentinel $conf



trap 'kill $! 2>/dev/null; wait; exit 0' TERM INT
while :; do
    rm -f "$STATE/sentinel.restart"
    redis-sentinel $conf &
    wait $!
    [ -e "$STATE/sentinel.restart" ] || exit 0
    mend_config &
    wait $!
done
