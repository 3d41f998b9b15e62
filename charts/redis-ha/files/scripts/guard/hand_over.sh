# How a master hands over when its pod stops. Writes wait meanwhile, and the successor has all of them before it is promoted.
# shellcheck shell=sh disable=SC2154

# hand_over: has a replica take over if this member is the master.
hand_over() {
    [ "$REPLICAS" -gt 1 ] || return 0
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    case $(survey_redis "$OWN" "$address") in
        'runs master'*) if [ "$QUICK_HAND_OVER" = true ] && hand_over_quickly; then return; fi ;;
        busy* | silent* | refuses*) [ "$(named_here)" = "$address" ] || return 0 ;;
        *) return 0 ;;
    esac
    hand_over_by_sentinel
}

# hold_clients: HAProxy listens to this channel, and lets new connections wait for the successor. Those that it has just let
# through get a moment to finish.
hold_clients() {
    redis_at localhost publish redisha:hand-over "$address" >/dev/null || true
    sleep 0.1
}

# hand_over_quickly: Redis swaps the roles, and the Sentinels are told. Fails only while this member is still the master.
hand_over_quickly() {
    # Read before the survey: a failover that the survey does not show has at least this number, so it is never overruled.
    epoch=$(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
    seen=$(survey)
    action=$(printf '%s\n' "question successor $address" "$seen" | decide)
    case $action in promote*) successor=${action#* } ;; *) return 1 ;; esac
    senders=$(for name in $(echo "$seen" | awk '$1 == "vote" { print $5 }'); do peer_of "$name" & done; wait)
    others=$(echo "$seen" | awk -v successor="$successor" '$1 $2 == "runsslave" && $3 != successor { print $3 }')
    [ "$(echo "$senders" | wc -w)" -ge "$MAJORITY" ] || return 1
    hold_clients
    swap_roles || { echo "$successor did not take over, so a Sentinel is asked"; return 1; }
    (
        for sender in $senders; do tell_sentinel "${sender%%=*}" "${sender#*=}" & done
        for other in $others; do redirect "$other" & done
        reconnect_clients localhost
        wait
    )
    await_votes
}

# peer_of NAME: 'NAME=ADDRESS,PORT,ID' of another Sentinel that the Sentinel of this member knows.
peer_of() {
    sentinel_at "$(host_of "$1")" sentinel sentinels "$GROUP" | awk -v name="$1" '
        { value[last] = $1; last = $1 }
        END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
}

# swap_roles: with FAILOVER there are never two masters, and it promotes only a connected replica with the same history. It is
# forced because a replica reports its offset only once a second; has_all_writes asks instead. Clients reconnect before it, since
# they retry after a closed connection but not after READONLY.
swap_roles() {
    deadline=$(($(date +%s) + LIMIT + 1))
    # shellcheck disable=SC2046
    set -- $(printf '%s\n' "client pause $PAUSE write" role 'client kill type normal' | redis_at localhost)
    [ "${1-} ${2-}" = 'OK master' ] || return 1
    until has_all_writes "$3"; do in_time || return 1; done
    in_time || return 1
    reply=$(redis_at localhost failover to "$successor" "$REPLICATION_PORT" force timeout 1) || true
    while [ "$reply" = OK ] && in_time; do
        ! is_swapped || return 0
    done
    redis_at localhost failover abort >/dev/null || true
    # shellcheck disable=SC2046
    set -- $(redis_at localhost role)
    [ "${1-} ${2-}" = "slave $successor" ]
}

in_time() {
    [ "$(date +%s)" -lt "$deadline" ]
}

# has_all_writes OFFSET
has_all_writes() {
    # shellcheck disable=SC2046
    set -- "$1" $(redis_at "$successor" role)
    [ "${3-} ${5-}" = "$address connected" ] && [ "$6" -ge "$1" ]
}

is_swapped() {
    case $(redis_at localhost role) in slave*connected*) ;; *) false ;; esac
}

# tell_sentinel NAME PEER: the message in which Sentinels tell each other the result of a failover. One is enough: it spreads.
tell_sentinel() {
    sentinel_at "$(host_of "$1")" publish __sentinel__:hello "$2,$epoch,$GROUP,$successor,$MONITORED_PORT,$epoch" >/dev/null
}

# redirect ADDRESS: has a replica of this member follow the successor.
redirect() {
    # shellcheck disable=SC2046
    set -- "$1" $(redis_at "$1" role)
    [ "${2-} ${3-}" != "slave $address" ] || {
        redis_at "$1" replicaof "$successor" "$REPLICATION_PORT" >/dev/null && reconnect_clients "$1"
    }
}

# await_votes: if no Sentinel has accepted the message, they choose for themselves. No member gets clients until then.
await_votes() {
    while [ "$(date +%s)" -lt "$end" ]; do
        sleep 0.5
        seen=$(survey)
        action=$(printf '%s\n' "question told $address" "$seen" | decide)
        case $action in
            done*) echo "handed over to ${action#* }"; return ;;
            failover) ask_failover "$seen" "$OWN" || true ;;
        esac
    done
    echo "the Sentinels have not named $successor within $HAND_OVER_SECONDS s"
}

# hand_over_by_sentinel: takes a second longer, since Sentinel asks the successor for its role once a second.
hand_over_by_sentinel() {
    # Sentinel learns only every 10 s that a new replica may be promoted. Writes need not wait for that.
    while [ "$(date +%s)" -lt $((end - 6)) ] && sentinel_at localhost sentinel replicas "$GROUP" |
        awk 'last == "slave-priority" { all++; fit += $1 } { last = $1 } END { exit fit || !all }'; do sleep 0.5; done
    action=
    hold_clients
    while [ "$(date +%s)" -lt "$end" ]; do
        if pause_writes; then
            seen=$(survey)
            action=$(printf '%s\n' "question stop $address" "$seen" | decide)
            case $action in
                failover) ! ask_failover "$seen" "$OWN" || action=hold ;;
                # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
                follow*) ! change_role "${action#* }" "$REPLICATION_PORT" || { echo "handed over to ${action#* }"; return; } ;;
                give-up*) echo "no hand-over: ${action#* }"; resume_writes; return ;;
                resume) resume_writes; return ;;
            esac
        fi
        sleep 0.1
    done
    echo "no hand-over within $HAND_OVER_SECONDS s"
    # A failover that has begun may still succeed.
    case $action in hold | follow*) ;; *) resume_writes ;; esac
}
