# connections.sh in redisha's templates/scripts/act has the comments.

# shellcheck shell=sh disable=SC3043


open_connections() {
    local pipes
    pipes=$(make_pipes to-master from-master to-successor from-successor) || return
    LIMIT=$((3 * LIMIT)) exec_redis localhost --csv <"$pipes/to-master" >"$pipes/from-master" 2>&1 &
    LIMIT=$((2 * LIMIT)) "$@" --csv <"$pipes/to-successor" >"$pipes/from-successor" 2>&1 &
    exec 5>"$pipes/to-master" 6<"$pipes/from-master" 7>"$pipes/to-successor" 8<"$pipes/from-successor"
    rm -r "$pipes"
}

ask_master() {
    echo "$*" >&5 2>/dev/null && read_reply <&6
}

ask_successor() {
    echo "$*" >&7 2>/dev/null && read_reply <&8
}


to_successor() {
    "$@" >&7
}


from_successor() {
    "$@" <&8
}

replication_of_master() {
    echo info replication >&5 && read_info <&6
}

info_of_successor() {
    echo info >&7 && read_info <&8
}


read_reply() {
    local line
    while read -r line; do
        case $line in
            '"'* | [0-9]* | ERROR,*) echo "$line"; return ;;
            Error:* | 'Could not'*) return 1 ;;
        esac
    done
    return 1
}


read_info() {
    local line
    while read -r line; do
        case $line in repl_backlog_active:*) return 0 ;; Error:* | 'Could not'*) break ;; esac
        printf '%s\n' "$line"
    done
    return 1
}



await_offset() {
    local goal="$1" end="$2" offset
    shift 2
    while offset=$("$@"); do
        if [ -n "$offset" ] && [ "$offset" -ge "$goal" ]; then return 0; fi
        if [ -n "$end" ] && ! is_before "$end"; then break; fi
        sleep 0.002
    done
    return 1
}
