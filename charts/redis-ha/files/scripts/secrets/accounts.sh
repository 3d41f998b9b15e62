# The users of a server and its own logins, as lines of its configuration and as commands. SERVER is redis or sentinel.
#   STATE/SERVER.conf     the configuration from which this pod started, with marks for passwords
#   STATE/SERVER.login    user and password with which this pod logs in
#   STATE/SERVER.access   what the user 'default' needs: open (nothing), password, or off
# shellcheck shell=sh disable=SC2154

# Replication, Sentinel, the guard, HAProxy's checks and backups; the keys are those of 'helm test' and 'redisha drill'.
RELEASE_RULES='&__sentinel__:hello &redisha* +ping +info +role +config +client +replicaof +slaveof +failover +psync +sync'
RELEASE_RULES="$RELEASE_RULES +replconf +multi +exec +discard +wait +publish +subscribe +unsubscribe +script|kill +save +bgsave"
RELEASE_RULES="$RELEASE_RULES +bgrewriteaof +dbsize +select +time +module|list +shutdown"
RELEASE_RULES="$RELEASE_RULES ~redisha* +eval +get +set +del +unlink +incr +expire +rpush +llen +lrange"
EXPORTER_RULES='+ping +info +select +config|get +client|setname +client|list +slowlog +latency'

mark_of() {
    if [ "$1" = redis ]; then echo replace-default-auth; else echo replace-default-sentinel-auth; fi
}

# configures SERVER PATTERN: whether a line of its configuration begins so.
configures() {
    grep -qiE "^[[:space:]]*($2)" "$STATE/$1.conf"
}

# shared_users SERVER: a line 'NAME RULES' for each user that has the password of the server. The rules add to those it has.
shared_users() {
    [ -e "$STATE/$1.password" ] || return 0
    rules=$(password_rules "$1")
    case $(cat "$STATE/$1.access") in
        open) echo "default on nopass" ;;
        off) echo "default off$rules" ;;
        *) echo "default on$rules" ;;
    esac
    RULES=$rules awk -v mark="$(mark_of "$1")" '
        $1 == "user" && $2 != "default" && index($0, mark) { print $2 ENVIRON["RULES"] }' "$STATE/$1.conf"
}

# own_users SERVER: the same for the users that the configuration does not have, with all their rules.
own_users() {
    [ "$1" = redis ] || return 0
    each_password user_of_values
    [ "$HAS_ACCOUNT" = false ] || echo "redisha reset resetchannels on$(password_rules redis) $RELEASE_RULES"
    [ -z "${AUTH_USER-}" ] || echo "redisha-guard reset on #$(hash_of "$(cat "$STATE/guard.password")") +acl|setuser +config|set +client|kill"
    [ -z "$EXPORTER_ADDRESS" ] ||
        echo "redisha-exporter reset on #$(hash_of "$(cat "$STATE/exporter.password")") $EXPORTER_KEY_RULES $EXPORTER_RULES"
}

# user_of_values NAME SECRET KEY RULES
user_of_values() {
    case $1 in user-*) printf '%s\n' "${1#user-} reset resetchannels on $4$(password_rules "$1")" ;; esac
}

# links SERVER: the directives with which it logs in to others. What the configuration decides itself is left alone.
links() {
    if [ -e "$STATE/redis.login" ]; then
        read_login redis
        if [ "$1" = redis ]; then
            configures redis '(master|primary)user' || echo "masteruser $login_user"
            ! configures redis '(master|primary)auth.*replace-default-auth' || printf '%s\n' "masterauth $(quoted "$login_password")"
        elif configures sentinel 'sentinel auth-pass.*replace-default-auth'; then
            configures sentinel 'sentinel auth-user' || echo "sentinel auth-user $GROUP $login_user"
            printf '%s\n' "sentinel auth-pass $GROUP $(quoted "$login_password")"
        fi
    fi
    if [ "$1" = sentinel ] && [ -e "$STATE/sentinel.login" ] && ! configures sentinel 'sentinel sentinel-(user|pass)'; then
        read_login sentinel
        printf '%s\n' 'sentinel sentinel-user default' "sentinel sentinel-pass $(quoted "$login_password")"
    fi
}

# with_accounts SERVER: completes a configuration on standard input. Beside an ACL file, users can only be set by command.
with_accounts() {
    if configures "$1" 'aclfile[[:space:]]+"?[^"]|include'; then
        cat
    else
        SHARED=$(shared_users "$1") awk '
            BEGIN { for (n = split(ENVIRON["SHARED"], lines, "\n"); n; n--) { $0 = lines[n]; name = $1; $1 = ""; more[name] = $0 } }
            $1 == "user" && $2 in more { $0 = $0 more[$2]; delete more[$2] }
            { print }
            # requirepass is enough for a single password.
            END { if (more["default"] !~ /^( on #[0-9a-f]+)?$/) print "user default ~* &* +@all" more["default"] }'
        own_users "$1" | sed 's/^/user /'
    fi
    ! grep -qsx open "$STATE/$1.access" || echo 'protected-mode no'
    links "$1"
}

user_commands() {
    [ "$1" != redis ] || ! grep -qsx open "$STATE/redis.access" || echo 'config set protected-mode no'
    { shared_users "$1"; own_users "$1"; } | sed 's/^/acl setuser /'
    [ "$1" = redis ] || echo 'sentinel flushconfig'
}

link_commands() {
    links "$1" | sed 's/^master/config set &/; s/^sentinel \(auth-[a-z]*\) \([^ ]*\)/sentinel set \2 \1/; s/^sentinel sentinel-/sentinel config set sentinel-/'
}

# command_server SERVER COMMANDS: fails unless each is answered with OK or a number. An error may repeat a password, so none is shown.
command_server() {
    commands=$2
    [ "$1" != redis ] || [ -z "${AUTH_USER-}" ] || commands=$(printf '%s\n' "auth redisha-guard $(cat "$STATE/guard.password")" "$2")
    [ "$(printf '%s\n' "$commands" | "$1_at" localhost | grep -cxE 'OK|[0-9]+')" = "$(printf '%s\n' "$commands" | grep -c .)" ]
}

# update_server SERVER user|link: sends these commands, unless the server has them already.
update_server() {
    update=$("$2_commands" "$1")
    [ "$update" != "$(cat "$STATE/$1.$2-sent" 2>/dev/null)" ] || return 0
    command_server "$1" "$update" && printf '%s\n' "$update" >"$STATE/$1.$2-sent"
}

# create_pod_passwords: of the guard and the exporter. They never leave the pod, so they need not follow a Secret.
create_pod_passwords() {
    random_password >"$STATE/guard.password"
    [ -n "$EXPORTER_ADDRESS" ] || return 0
    given=$(random_password | tee "$STATE/exporter.password")
    # Older exporters look for the address without the user.
    printf '{"%s": "%s", "%s": "%s"}\n' "$EXPORTER_ADDRESS" "$given" \
        "${EXPORTER_ADDRESS%%/*}//redisha-exporter@${EXPORTER_ADDRESS##*/}" "$given" >"$STATE/exporter.json"
    chmod 644 "$STATE/exporter.json"
}
