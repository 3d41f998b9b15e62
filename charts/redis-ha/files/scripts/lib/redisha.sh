# redisha.sh in redisha's templates/scripts/lib has the comments.
# shellcheck shell=sh source=/dev/null disable=SC2034,SC3043


export LC_ALL=C
SCRIPTS=${SCRIPTS:-/readonly-config}
. "$SCRIPTS/settings.sh"
. "$SCRIPTS/connect.sh"
. "$SCRIPTS/members.sh"
. "$SCRIPTS/server_config.sh"


LIMIT=2

FAR_LIMIT=8

PATIENCE=15
PROCESSES=/data/conf/processes




redis_at() {
    (exec_redis "$@") || return
} 2>/dev/null

sentinel_at() {
    (exec_sentinel "$@") || return
} 2>/dev/null


has_no_guard() {
    [ -e /data/conf/redis.conf ] && ! grep -q '^# guarded' /data/conf/redis.conf
}


is_standby() {
    local side=
    if [ -s /data/side ]; then read -r side _ </data/side; fi
    [ "$side" = side=standby ]
}


is_stuck() {
    [ ! -e /data/conf/ready ] && printf '%s\n' ping 'hello 2' | LIMIT='' redis_at localhost | tr '\n' ' ' | grep -q '^BUSY.* role master ' &&
        member_at "$(LIMIT='' sentinel_at localhost sentinel get-master-addr-by-name "$GROUP" | head -n 1)" | grep -qvxF "$OWN"
}


wake_guard() {
    true >/data/conf/woken || true
    end_process rest
}


end_process() {
    local process
    { read -r process <"$PROCESSES/$1.pid" && kill "$process"; } 2>/dev/null || true
}


remember() {
    local pair name
    pair=$(awk -v group="$GROUP" '$3 == group { line[$2] = $4 } END { print line["config-epoch"], line["monitor"] }' /data/conf/sentinel.conf)
    name=$(member_at "${pair#* }")
    if [ -n "$name" ] && [ -n "${pair% *}" ]; then store_line /data/last-master "${pair% *} $name"; fi
}


first_line() {
    local line=
    if [ -e "$1" ]; then IFS= read -r line <"$1" || true; fi
    printf '%s\n' "$line"
}


store_line() {
    if [ "$(first_line "$1")" = "$2" ]; then return 0; fi
    if ! echo "$2" >"$1.$$"; then
        rm -f "$1.$$"
        return 1
    fi
    mv "$1.$$" "$1" && sync "$1"
}
