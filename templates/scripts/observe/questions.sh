# Single questions to a running Redis or Sentinel.
# shellcheck shell=sh disable=SC3043

# running_setting NAME: nothing if this Redis has no such setting.
running_setting() {
    redis_at localhost config get "$1" | sed -n "1{/^$1\$/!q;}; 2p"
}

info_field() {
    redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
}

# master_position: 'STREAM OFFSET' from INFO on standard input; nothing for a replica.
master_position() {
    awk -F '[:\r]' '{ value[$1] = $2 } END { if (value["role"] == "master") print value["master_replid"], value["master_repl_offset"] }'
}

# follows HOST MASTER
follows() {
    local master="$2"
    # shellcheck disable=SC2046
    set -- $(redis_at "$1" role)
    [ "${1-} ${2-}" = "slave $master" ]
}

# is_outside ADDRESS: a member that was added after this pod is known by its Sentinel.
is_outside() {
    [ -z "$(member_at "$1")" ] && ! sentinel_at localhost sentinel sentinels "$GROUP" | grep -qxF "$1"
}

# is_known: whether no Sentinel takes the master for a replica any more. They ask for its role every 10 s, and one that has not
# heard of the new role would replace it.
is_known() {
    local name
    for name in $MEMBERS; do
        sentinel_at "$(host_of "$name")" sentinel master "$GROUP" | awk 'before == "role-reported" { print } { before = $1 }'
    done | awk -v majority="$MAJORITY" '{ roles[$1]++ } END { exit roles["slave"] || roles["master"] < majority }'
}

# knows_only_unfit_replicas: Sentinel learns only every 10 s that a new replica may be promoted.
knows_only_unfit_replicas() {
    sentinel_at localhost sentinel replicas "$GROUP" |
        awk 'last == "flags" { down = $0 ~ /s_down/ } last == "slave-priority" && !down { all++; fit += $1 } { last = $1 } END { exit fit || !all }'
}

# find_senders SURVEY
find_senders() {
    # shellcheck disable=SC2046
    for_each peer_of $(echo "$1" | pick index vote)
}

# peer_of INDEX: 'NAME=ADDRESS,PORT,ID' of another Sentinel that the Sentinel of this member knows.
peer_of() {
    sentinel_at "$(host_of "$(name_of "$1")")" sentinel sentinels "$GROUP" | awk -v name="$(name_of "$1")" '
        { value[last] = $1; last = $1 }
        END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
}
