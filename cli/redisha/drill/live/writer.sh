# Writes through the endpoint of a release until it is stopped: several writers, each with one connection that it keeps until
# a write fails. Each write prints the number of the writer, the seconds since the node started, and what redis-cli says, which
# waits for the INTERVAL before it prints an answer.

# Appends a number that never repeats, and answers which server did so.
WRITE='
local time = redis.call("TIME")
local number = string.format("%d%06d", time[1], time[2])
redis.call("RPUSH", KEYS[1], number .. ":" .. ARGV[1])
redis.call("EXPIRE", KEYS[1], ARGV[2])
return redis.call("INFO", "server"):match("run_id:(%x+)") .. " " .. number'

# The release may have its passwords as files only.
[ -z "$REDISCLI_AUTH_FILE" ] || export REDISCLI_AUTH="$(cat "$REDISCLI_AUTH_FILE")"
[ -z "$SENTINEL_PASSWORD_FILE" ] || SENTINEL_PASSWORD=$(cat "$SENTINEL_PASSWORD_FILE")

cli=$(command -v redis-cli || command -v valkey-cli)
limit="-t $TIMEOUT"
(read -r $limit line </dev/null) 2>/dev/null
[ $? -gt 1 ] && limit= # dash waits for ever

write() {
    writer=$1
    while :; do
        # Where there is no proxy, clients ask a Sentinel for the master.
        [ -z "$GROUP" ] || master=$(REDISCLI_AUTH=$SENTINEL_PASSWORD "$cli" -h "$HOST" -p "$PORT" $TLS sentinel get-master-addr-by-name "$GROUP")
        set -- ${master:-"$HOST" "$PORT"}
        {
            "$cli" -h "$1" -p "$2" $TLS ${LOGIN:+--user "$LOGIN"} -r -1 -i "$INTERVAL" eval "$WRITE" 1 "$KEYS$writer" "$VALUE" "$EXPIRY" 2>&1 &
            echo $!
            wait
        } | {
            read -r process
            while :; do
                read -r $limit answer || answer="no answer"
                read -r now rest </proc/uptime
                echo "$writer $now $answer"
                case $answer in [0-9a-f]*" "[0-9]*) ;; *) break ;; esac
            done
            kill "$process" 2>/dev/null
        }
        sleep "$INTERVAL"
    done
}

trap 'exit 0' TERM
writer=0
while [ "$writer" -lt "$WRITERS" ]; do
    write "$writer" &
    writer=$((writer + 1))
done
wait
