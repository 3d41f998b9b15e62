#!/bin/sh
# The guard of this member: chooses the role in which Redis starts, checks that the role stays what the Sentinels say, and hands
# over to another member when the pod stops. This file starts the shells that do so.
# shellcheck source=/dev/null disable=SC2034,SC2094,SC2317,SC2329,SC3043
set -eu
umask 077
. "${0%/*}/own_copy.sh"
. "$SCRIPTS/layers.sh"
. "$SCRIPTS/replace.sh"
if follows_secrets; then . "$SCRIPTS/secrets.sh"; fi
# A pod that was made before a feature was switched on does not have its scripts.
if [ -e "$SCRIPTS/join.sh" ]; then . "$SCRIPTS/join.sh"; else JOIN_HOST=; fi
if [ -e "$SCRIPTS/standby.sh" ] && [ -e "$SCRIPTS/standby_settings.sh" ]; then . "$SCRIPTS/standby.sh"; else SIDE=; fi
if [ -e "$SCRIPTS/live_settings.sh" ]; then . "$SCRIPTS/live_settings.sh"; fi

# await_stop: the shell that hands over. It exists from the start, since the ConfigMap may have the settings of the next pod by the
# time of the signal. Its standard input gets a line then, and ends when the last command of the loop has ended.
await_stop() {
    local spare=$((HAND_OVER_SECONDS - LAST_SECONDS)) swap=$((3 * LIMIT))
    # A wrapper around the guard may send the signal to all its processes, one after the other. So this shell always ignores it. The
    # work needs the signal for its time limits, and runs in a new process, which the wrapper has not seen.
    trap '' TERM
    read -r _ || return 0
    (
        trap - TERM
        # A command that hangs must leave the time for a change of roles. But two such changes must never overlap (open_connections).
        { timeout $((spare > swap ? spare : swap)) cat || true; } 2>/dev/null
        end_jobs
        end_process claim
        ADDRESS=$(own_address)
        stop </dev/null
    )
    # A shell may run its last command without a new process.
    return 0
}

# Shells have had bugs in what they do after a signal: BusyBox 1.38.0 spins in 'read', and bash 5.2 misreads a command substitution.
# So only this shell catches one, and from then on it only waits. Its last background process is the loop.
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

# The loop and its commands hold the descriptor 9 open, so its pipe ends with the last of them. What runs beside the loop closes it.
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
    # A loop that has failed ends the container. One that stuck.sh has killed does not, since the pod would leave its Services.
    if ! rm "$PROCESSES/restart" 2>/dev/null; then break; fi
done
kill -KILL "$STOPPER" || true
exit "$status"
