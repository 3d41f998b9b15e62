# When a member changes its login, and when it demands more of clients. Pods see a change minutes apart, so a member accepts a new
# login at once, uses it when the others accept it, and refuses the old one last. SERVER is redis or sentinel; PEERS are names.
# shellcheck shell=sh disable=SC3043

# write_login SERVER USER ENDING: a login with the newest password.
write_login() {
    printf '%s\n' "$2" "$(cat "$STATE/$1.password")" | put "$STATE/$1.$3"
}

# user_for ACCESS: as whom members log in.
user_for() {
    if [ "$1" = off ]; then echo "$AUTH_USER"; else echo default; fi
}

# survey_access SERVER open|password PEERS: the fact for access.awk. A member tells as which user it logs in itself, if any. One
# that is open and has a password does not tell, and needs no open port.
survey_access() {
    local peer login=/dev/null question='config get masteruser'
    if [ "$1" = sentinel ]; then question='sentinel config get sentinel-user'; fi
    if [ "$2" = password ]; then
        write_login "$1" default default
        login=$STATE/$1.default
    fi
    {
        for peer in $3; do
            # shellcheck disable=SC2086
            ask_as "$1" "$login" "$(host_of "$peer")" $question &
            # A limited Sentinel does not tell its login, but has the user for it.
            if [ "$1" = sentinel ]; then ask_as "$1" "$login" "$(host_of "$peer")" acl users & fi
        done
        wait
    } | awk -v access="$2" '
        $1 == "masteruser" { sub(/^open@.*|@.*/, "", $2) }
        $1 == "sentinel-user" { sub(/^member@.*/, "", $2) }
        $1 ~ /^(master|sentinel-)user$/ { granted = 1; if ($2 == "" || (access == "password" && $2 == "default")) needed = 1 }
        / member@/ { needed = 1 }
        /NOPERM/ { granted = 1 }
        $1 == "refused" { refused = 1 }
        END { print access "=" (needed && refused ? "mixed" : needed ? "needed" : refused ? "refused" : granted ? "granted" : "unknown") }'
}

# survey_below SERVER PEERS: the same for each access below that of this pod.
survey_below() {
    survey_access "$1" open "$2"
    if [ "$(pod_access "$1")" = off ]; then survey_access "$1" password "$2"; fi
}

# recent_access SERVER: that of the volume. What was given up less than an overlap ago still counts, so a rollback closes at once.
recent_access() {
    local earlier='' since=0
    if [ -s "$SAVED_LOGINS/$1" ]; then read -r _ earlier since <"$SAVED_LOGINS/$1"; fi
    if [ $((${since:-0} + OVERLAP)) -gt "$(date +%s)" ] && [ -n "$earlier" ]; then echo "$earlier"; else volume_access "$1"; fi
}

begin_overlap() {
    echo $(($(date +%s) + OVERLAP)) >"$STATE/$1.access-until"
}

# set_access SERVER ACCESS
set_access() {
    if [ "$2" = open ]; then : >"$STATE/$1.opened"; fi
    echo "$2" | put "$STATE/$1.access"
}

# join_access SERVER join|rejoin PEERS: the access and login with which a new pod begins.
join_access() {
    local access goal
    if [ ! -e "$STATE/$1.had" ]; then recent_access "$1" >"$STATE/$1.had"; fi
    # shellcheck disable=SC2046
    access=$(decide_access "$1" "question=$2" "had=$(cat "$STATE/$1.had")" $(survey_below "$1" "$3"))
    goal=$(decide_access "$1" question=goal)
    if [ -z "$access" ] || { [ "$2" = rejoin ] && [ "$access" = "$goal" ]; }; then return 0; fi
    set_access "$1" "$access"
    if [ "$goal" != open ]; then save_access "$1" "$access"; fi
    begin_overlap "$1"
    write_login "$1" "$(user_for "$access")" login
    if [ "$access" != "$goal" ]; then
        echo "The user 'default' of $1 has the access '$access' as on other members, until $OVERLAP s after all are updated"
    fi
}

# follow_access SERVER PEERS: fails while the server demands less than it is to.
follow_access() {
    local now goal next phase=runs others=
    now=$(cat "$STATE/$1.access")
    goal=$(decide_access "$1" question=goal)
    if [ "$now" != "$goal" ]; then
        if [ "$now" != off ]; then others=$(survey_access "$1" "$now" "$2"); fi
        if [ "$now" = password ] && [ "$(head -n 1 "$STATE/$1.login")" = default ]; then others="$now=needed"; fi
        if [ "$(date +%s)" -ge "$(cat "$STATE/$1.access-until")" ]; then phase=over; fi
        next=$(decide_access "$1" question=follow "now=$now" "had=$(volume_access "$1")" overlap=$phase "$others")
        case $next in
            *extend) begin_overlap "$1" ;;
            '' | "$now") ;;
            *)
                if [ "$now" = open ] || [ "$next" = off ]; then : >"$STATE/$1.disconnect"; fi
                echo "The user 'default' of $1 has the access '$next' from now on"
                now=$next
                ;;
        esac
    fi
    set_access "$1" "$now"
    # The volume keeps the highest access. Only a new pod lowers it, so this one remembers what the user may take back.
    case $(volume_access "$1"):$now in
        unknown:* | open:* | *:off) save_access "$1" "$now" ;;
    esac
    [ "$now" = "$goal" ]
}

# follow_login SERVER PEERS: fails while a server that runs needs the earlier login. A member that refuses both does not count.
follow_login() {
    local peer host
    if [ "$1" = sentinel ] && is_limited; then
        write_member_login next
    else
        write_login "$1" "$(user_for "$(decide_access "$1" question=goal)")" next
    fi
    if [ "$(cat "$STATE/$1.next")" = "$(cat "$STATE/$1.login")" ]; then return 0; fi
    # A Redis that is down gets its users when it starts. Sentinel starts with those of its file, which only the old login can change:
    # the pod keeps that login, but the earlier password does not last longer for it.
    case $1:$(ask_as "$1" "$STATE/$1.next" localhost ping) in
        sentinel:PONG) ;;
        *:refused | *:) return 1 ;;
        sentinel:*) return 0 ;;
    esac
    # Its own Sentinel needs a login that this Redis accepts, whatever the others do.
    if [ "$(ask_as "$1" "$STATE/$1.login" localhost ping)" != refused ]; then
        for peer in $2; do
            host=$(host_of "$peer")
            if [ "$(ask_as "$1" "$STATE/$1.next" "$host" ping)" = refused ] &&
                [ "$(ask_as "$1" "$STATE/$1.login" "$host" ping)" != refused ]; then return 1; fi
        done
        # With a new login Sentinel reconnects to all.
        if leads_failover localhost; then return 1; fi
    fi
    mv "$STATE/$1.next" "$STATE/$1.login"
    links sentinel | put "$STATE/sentinel.links"
    echo "This member uses the new login for $1"
}

# leads_failover HOST
leads_failover() {
    sentinel_at "$1" sentinel master "$GROUP" | grep -q failover_in_progress
}
