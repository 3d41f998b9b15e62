# questions.sh in redisha's templates/scripts/observe has the comments.
# shellcheck shell=sh disable=SC3043


running_setting() {
    redis_at localhost config get "$1" | sed -n "1{/^$1\$/!q;}; 2p"
}

info_field() {
    redis_at localhost info | tr -d '\r' | sed -n "s/^$1://p"
}


master_position() {
    awk -F '[:\r]' '{ value[$1] = $2 } END { if (value["role"] == "master") print value["master_replid"], value["master_repl_offset"] }'
}


follows() {
    local master="$2"
    # shellcheck disable=SC2046
    set -- $(redis_at "$1" role)
    [ "${1-} ${2-}" = "slave $master" ]
}


is_outside() {
    [ -z "$(member_at "$1")" ] && ! sentinel_at localhost sentinel sentinels "$GROUP" | grep -qxF "$1"
}



is_known() {
    local name
    for name in $MEMBERS; do
        sentinel_at "$(host_of "$name")" sentinel master "$GROUP" | awk 'before == "role-reported" { print } { before = $1 }'
    done | awk -v majority="$MAJORITY" '{ roles[$1]++ } END { exit roles["slave"] || roles["master"] < majority }'
}


knows_only_unfit_replicas() {
    sentinel_at localhost sentinel replicas "$GROUP" |
        awk 'last == "flags" { down = $0 ~ /s_down/ } last == "slave-priority" && !down { all++; fit += $1 } { last = $1 } END { exit fit || !all }'
}


find_senders() {
    # shellcheck disable=SC2046
    for_each peer_of $(echo "$1" | pick index vote)
}


peer_of() {
    sentinel_at "$(host_of "$(name_of "$1")")" sentinel sentinels "$GROUP" | awk -v name="$(name_of "$1")" '
        { value[last] = $1; last = $1 }
        END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
}
