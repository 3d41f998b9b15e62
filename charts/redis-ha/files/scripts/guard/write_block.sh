# How a server is kept from taking writes: it asks for more replicas than anybody has. ASK... sends standard input to that server.
# shellcheck shell=sh disable=SC3043

BLOCKED=1000


block_writes() {
    local replies
    replies=$(printf '%s\n' 'config set min-replicas-max-lag 10' "config set min-replicas-to-write $BLOCKED" 'info replication' | "$@") || true
    case $replies in OK?OK?*) echo "$replies" | master_position ;; *) return 1 ;; esac
}


lift_block() {
    local replicas="$1" lag="$2"
    shift 2
    [ "$(printf '%s\n' "config set min-replicas-max-lag $lag" "config set min-replicas-to-write $replicas" | "$@" | grep -cx OK)" = 2 ]
}


master_position() {
    awk -F '[:\r]' '{ value[$1] = $2 } END { if (value["role"] == "master") print value["master_replid"], value["master_repl_offset"] }'
}


disconnect_clients() {
    printf '%s\n' 'client kill type normal' 'client kill type pubsub' | "$@" >/dev/null || true
}
