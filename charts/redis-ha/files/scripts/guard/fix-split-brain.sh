#!/bin/sh
# fix-split-brain.sh in redisha's templates/scripts/guard has the comments.

# shellcheck source=/dev/null disable=SC2034,SC2094,SC2317,SC2329,SC3043
set -eu
umask 077
. "${0%/*}/own_copy.sh"
. "$SCRIPTS/layers.sh"
. "$SCRIPTS/replace.sh"
if follows_secrets; then . "$SCRIPTS/secrets.sh"; fi

if [ -e "$SCRIPTS/join.sh" ]; then . "$SCRIPTS/join.sh"; else JOIN_HOST=; fi
if [ -e "$SCRIPTS/standby.sh" ] && [ -e "$SCRIPTS/standby_settings.sh" ]; then . "$SCRIPTS/standby.sh"; else SIDE=; fi
if [ -e "$SCRIPTS/live_settings.sh" ]; then . "$SCRIPTS/live_settings.sh"; fi



await_stop() {
    local spare=$((HAND_OVER_SECONDS - LAST_SECONDS)) swap=$((3 * LIMIT))


    trap '' TERM
    read -r _ || return 0
    (
        trap - TERM

        { timeout $((spare > swap ? spare : swap)) cat || true; } 2>/dev/null
        end_jobs
        end_process claim
        ADDRESS=$(own_address)
        stop </dev/null
    )

    return 0
}



pass_on_signal() {
    trap '' TERM INT
    if [ $! != "$STOPPER" ]; then kill -KILL $! || true; fi
    echo >&9
    exec 9>&-
    wait "$STOPPER"
} 2>/dev/null

ADDRESS=$(await_address "$OWN")
if [ ! -s /data/conf/addresses ]; then note_addresses first_address; fi
rm -f /data/conf/stopped
choose_folder
forget_processes


pipes=$(make_pipes stop)
exec 9<>"$pipes/stop" 8<"$pipes/stop"
rm -r "$pipes"
(exec <&8 8<&- 9>&- && await_stop) &
STOPPER=$!
exec 8<&-

trap 'pass_on_signal; exit 0' TERM INT
while :; do
    make_rounds &
    if wait $! 2>/dev/null; then status=0; else status=$?; fi

    if ! rm "$PROCESSES/restart" 2>/dev/null; then break; fi
done
kill -KILL "$STOPPER" || true
exit "$status"
