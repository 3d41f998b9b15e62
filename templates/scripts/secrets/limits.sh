# Where only Redis has a password, Sentinel is limited: its clients may ask without a login, and all else needs the password of Redis.
# Members log in as member@RELEASE_ID, and people as redisha-admin. A client whose login fails goes on as the user 'default'.
# shellcheck shell=sh disable=SC3043

# The categories bring HELLO and CLIENT SETINFO where they exist: Sentinel does not start with a rule for a command that it lacks.
# With the lists of users and clients, a survey is complete without a login.
ASKING_RULES='+@connection -@dangerous +@pubsub -publish +info +role +acl|users +client|list +client|id +client|getname +client|setname'
QUESTIONS_TO_SENTINEL='master masters replicas slaves sentinels get-master-addr-by-name ckquorum myid'
# What the Sentinel and the guard of another member send.
VOTING_RULES='+publish +sentinel|is-master-down-by-addr +sentinel|failover +sentinel|set'

# write_member_login ENDING: with the newest password.
write_member_login() {
    printf '%s\n' "member@$RELEASE_ID" "$(cat "$STATE/redis.password")" | put "$STATE/sentinel.$1"
}

# anonymous_rules: a member without the password of Redis, as while that is turned on, must still be able to lead a failover.
anonymous_rules() {
    local each questions="$QUESTIONS_TO_SENTINEL"
    if redis-server --version | grep -qE '^Valkey .*v=([89]|[1-9][0-9])'; then
        questions="$questions primary primaries get-primary-addr-by-name"
    fi
    printf %s "on nopass -@all $ASKING_RULES"
    for each in $questions; do printf %s " +sentinel|$each"; done
    if has_peer_without_login; then printf %s " $VOTING_RULES"; fi
}

# privileged_users: as own_users.
privileged_users() {
    local name
    for name in "member@$RELEASE_ID" redisha-admin; do echo "$name reset on$(password_rules redis) ~* &* +@all"; done
}

# end_failed_logins: a Sentinel logs in only when it connects. One that came with a password which this member did not know yet would
# never notice, since its pings are answered, and would get no votes.
end_failed_logins() {
    if has_peer_without_login; then return 0; fi
    sentinel_at localhost client list </dev/null |
        awk '/ name=sentinel-[^ ]*-cmd / && / user=default / { print "client kill id", substr($1, 4) }' |
        sentinel_at localhost >/dev/null
}
