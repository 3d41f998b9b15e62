# When a member changes its login, and when it demands more of clients. Pods see a change minutes apart, so a member accepts a new
# login at once, uses it when the others accept it, and refuses the old one last. SERVER is redis or sentinel.
# shellcheck shell=sh

# ask_as SERVER LOGIN_FILE HOST COMMAND...: 'refused', or the answer in one line.
ask_as() {
    (
        server=$1
        export LOGIN_FILE="$2"
        shift 2
        "exec_$server" "$@"
    ) 2>&1 | awk '/WRONGPASS|NOAUTH/ { refused = 1 } NF { all = all (all ? " " : "") $0 } END { print refused ? "refused" : all }'
}

# ask_peers SERVER LOGIN_FILE: a line for each of 'peers': 'refused', 'uses' with the user as which it logs in itself, or an error.
ask_peers() {
    if [ "$1" = redis ]; then question='config get masteruser'; else question='sentinel config get sentinel-user'; fi
    {
        for peer in ${peers?}; do
            # shellcheck disable=SC2086
            ask_as "$1" "$2" "$peer" $question &
        done
        wait
    } | sed 's/^[a-z-]*user/uses/'
}

# write_login SERVER USER ENDING: a login with the newest password.
write_login() {
    printf '%s\n' "$2" "$(cat "$STATE/$1.password")" | put "$STATE/$1.$3"
}

# wanted_access SERVER: sets 'wanted' and 'wanted_user'. If the ConfigMap demands less than this pod was made for, that counts at
# once: the pods that replace the others have no login that this one would accept.
wanted_access() {
    wanted=password
    wanted_user=default
    if grep -qix "$1_SECRET=" /readonly-config/settings.sh; then
        wanted=open
    elif [ "$1" = redis ] && [ -n "${AUTH_USER-}" ] && ! grep -qsx DEFAULT_USER=true /readonly-config/secret_settings.sh; then
        wanted=off
        wanted_user=$AUTH_USER
    fi
}

# survey_access SERVER open|password: what the others say to a client with that access: 'needed' by one of them, 'refused' by
# one, 'granted', or 'unknown'.
survey_access() {
    write_login "$1" default default
    if [ "$2" = open ]; then ask_peers "$1" /dev/null; else ask_peers "$1" "$STATE/$1.default"; fi | awk -v user="$wanted_user" '
        $1 == "uses" { granted = 1; needed += $2 == "" || user != "default" && $2 != user }
        $1 == "refused" { refused = 1 }
        END { print needed ? "needed" : refused ? "refused" : granted ? "granted" : "unknown" }'
}

# set_access SERVER ACCESS
set_access() {
    echo "$2" | put "$STATE/$1.access"
    echo $(($(date +%s) + OVERLAP)) >"$STATE/$1.access-until"
}

# match_access SERVER PATTERN: a new member demands no more than the others do, if their survey matches the pattern.
match_access() {
    wanted_access "$1"
    for access in open password; do
        [ "$access" != "$(cat "$STATE/$1.access")" ] || return 0
        if survey_access "$1" "$access" | grep -qxE "$2"; then
            set_access "$1" "$access"
            write_login "$1" default login
            echo "The user 'default' of $1 has the access '$access' as on other members, until $OVERLAP s after all are updated"
            return 0
        fi
    done
}

# first_login SERVER
first_login() {
    wanted_access "$1"
    set_access "$1" "$wanted"
    write_login "$1" "$wanted_user" login
    match_access "$1" 'needed|granted'
}

# follow_access SERVER: fails while the server demands less than it should.
follow_access() {
    wanted_access "$1"
    access=$(cat "$STATE/$1.access")
    case $access:$wanted in
        "$wanted:$wanted") return 0 ;;
        *:open | off:password) ;;
        *)
            found=$(survey_access "$1" "$access")
            read_login "$1"
            if [ "$found" = needed ] || [ "${login_user?}" != "$wanted_user" ]; then
                set_access "$1" "$access"
                return 1
            fi
            # The first member whose overlap ends takes the others along.
            [ "$found" = refused ] || [ "$(date +%s)" -ge "$(cat "$STATE/$1.access-until")" ] || return 1
            : >"$STATE/$1.disconnect"
            ;;
    esac
    set_access "$1" "$wanted"
    echo "The user 'default' of $1 has the access '$wanted' from now on"
}

# disconnect_default SERVER: a connection keeps the rights with which it was opened.
disconnect_default() {
    [ -e "$STATE/$1.disconnect" ] || return 0
    command_server "$1" "$(printf 'client kill user default type %s\n' normal pubsub)" && rm "$STATE/$1.disconnect"
}

# follow_login SERVER: fails while this pod has to use an earlier login. A member that refuses both does not count.
follow_login() {
    wanted_access "$1"
    write_login "$1" "$wanted_user" next
    [ "$(cat "$STATE/$1.next")" != "$(cat "$STATE/$1.login")" ] || return 0
    case $(ask_as "$1" "$STATE/$1.next" localhost ping) in refused | '') return 1 ;; esac
    for peer in $peers; do
        if [ "$(ask_as "$1" "$STATE/$1.next" "$peer" ping)" = refused ]; then
            [ "$(ask_as "$1" "$STATE/$1.login" "$peer" ping)" = refused ] || return 1
        fi
    done
    # With a new login Sentinel reconnects to all.
    ! survey_sentinel "$OWN" - | grep -q '^failover ' || return 1
    mv "$STATE/$1.next" "$STATE/$1.login"
    links sentinel | put "$STATE/sentinel.links"
    echo "This member uses the new login for $1"
}
