# live_settings.sh in redisha's templates/scripts/settings has the comments.

# shellcheck shell=sh source=/dev/null disable=SC3043

. "$SCRIPTS/live_list.sh"


LIVE_STATE=/data/conf/live-settings


start_live_settings() {
    if [ ! -s $LIVE_STATE ]; then store_line $LIVE_STATE "$(live_values /data/conf/sentinel.conf | sed 's/$/|OK/')" || true; fi
    start_job follow_settings
}


live_values() {
    LIST=${LIVE_LIST:?} awk -v group="$GROUP" '
        { gsub(/["\047\r]/, ""); name = tolower($1) }
        FILENAME == ARGV[1] { value["redis", name] = $2 }
        FILENAME == ARGV[1] && name == "client-output-buffer-limit" {
            for (i = 2; i < NF; i += 4) value["redis", name " " tolower($i)] = $(i + 1) " " $(i + 2) " " $(i + 3)
        }
        name == "sentinel" && $3 == group { value[name, tolower($2)] = $4 }
        END {
            count = split(ENVIRON["LIST"], list, ",")
            for (i = 1; i <= count; i++) {
                split(list[i], field, "|")
                key = field[1] SUBSEP field[2]
                print field[1] "|" field[2] "|" (key in value ? value[key] : field[3])
            }
        }' /readonly-config/redis.conf "$1"
}

follow_settings() {
    local wanted state told='' settled=
    while sleep 4; do
        wanted=$(live_values /readonly-config/sentinel.conf) || continue
        if [ "$wanted" = "$settled" ]; then continue; fi
        if has_changed settings.sh || has_changed live_list.sh; then
            if [ -z "$told" ]; then echo "Changed settings wait for the pod that will replace this one"; fi
            told=yes
            continue
        fi
        settled=

        if LIST=$LIVE_LIST awk -f "$SCRIPTS/live_lines.awk" "$SCRIPTS/redis.conf" /readonly-config/redis.conf >"$SCRIPTS/next.conf"; then
            mv -f "$SCRIPTS/next.conf" "$SCRIPTS/redis.conf"
        fi
        state=$(send_changes "$wanted")
        if store_line $LIVE_STATE "$state" && ! grep -q '|$' $LIVE_STATE; then settled=$wanted; fi
    done
}


make_room() {
    local bytes now
    if grep -F "redis|maxmemory|$1|" $LIVE_STATE | grep -qv '|$'; then return 0; fi
    bytes=$(echo "$1" | awk '{
        step = /[bB]/ ? 1024 : 1000
        printf "%.0f", $1 * (/[kK]/ ? step : /[mM]/ ? step * step : /[gG]/ ? step * step * step : 1)
    }')
    now=$(info_number maxmemory) || return
    if [ $((bytes == 0 || (now > 0 && bytes > now))) -eq 1 ]; then [ -n "$(send_setting redis maxmemory "$1")" ]; fi
}


info_number() {
    redis_at localhost info | sed -n "s/^$1:\([0-9]*\).*/\1/p" | grep .
}



send_changes() {
    local server name value answer silent=
    make_room "$(echo "$1" | sed -n 's/^redis|maxmemory|//p')" || silent=redis
    echo "$1" | while IFS='|' read -r server name value; do
        answer=$(grep -sF "$server|$name|$value|" $LIVE_STATE)
        answer=${answer#*|*|*|}
        if [ -z "$answer" ] && [ "$server" != "$silent" ]; then
            answer=$(send_setting "$server" "$name" "$value" </dev/null | head -n 1)
            case $answer in
                'ERR max number of clients'*) answer='' silent=$server ;;
                OK | ERR* | NOPERM*) echo "Setting $name of $server to '$value': $answer" >&2 ;;
                *) answer='' silent=$server ;;
            esac
        fi
        printf '%s\n' "$server|$name|$value|$answer"
    done
}


send_setting() {

    if [ "$2" = maxclients ] && [ "$(info_number connected_clients || echo 0)" -ge "$3" ]; then
        echo 'ERR more clients than that are connected'
        return
    fi
    case $1:$2 in
        redis:*' '*) redis_at localhost config set "${2% *}" "${2#* } $3" ;;
        redis:*) redis_at localhost config set "$2" "$3" ;;

        *) if [ ! -e /data/conf/failover-timeout ]; then sentinel_at localhost sentinel set "$GROUP" "$2" "$3"; fi ;;
    esac
}
