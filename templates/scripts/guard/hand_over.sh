# How a master hands over. Writes wait meanwhile, and the successor has all of them before it is promoted.
# shellcheck shell=sh disable=SC3043

# leave: the pod stops. HAProxy sends no more readers here, and those that are connected go to another member.
leave() {
    if [ "$REPLICAS" -eq 1 ]; then return 0; fi
    LIMIT=1 redis_at localhost publish redisha:leaving "$ADDRESS" >/dev/null || true
    if [ "$(LIMIT=1 redis_state)" = replica ]; then
        sleep 0.2
        printf '%s\n' 'client kill type normal' 'client kill type pubsub' | redis_at localhost >/dev/null || true
    fi
    hand_over
}

# Of the time for a hand-over, so many seconds are kept for the change of roles.
LAST_SECONDS=6

# hand_over: has a replica take over if this member is the master.
hand_over() {
    local end needed
    end=$(($(date +%s) + HAND_OVER_SECONDS))
    case $(redis_state) in
        master)
            while is_before $((end - LAST_SECONDS)) && ! have_caught_up; do :; done
            if [ "$QUICK_HAND_OVER" != true ] || ! hand_over_quickly "$end"; then hand_over_by_sentinel "$end"; fi
            ;;
        busy | silent | refusing) if [ "$(named_here)" = "$ADDRESS" ]; then hand_over_by_sentinel "$end"; fi ;;
        *) return 0 ;;
    esac
    needed=$(redis_at localhost config get min-replicas-to-write | sed -n 2p)
    while [ "${needed:-0}" != 0 ] && is_before "$end" && [ "$(decide leave "goal replicas=$needed" "$(survey)")" = stay ]; do sleep 0.2; done
}

# have_caught_up: whether the replicas have what the master had a moment ago. Then they need next to nothing from the backlog of the successor.
have_caught_up() {
    local goal
    goal=$(printf '%s\n' 'config get min-replicas-to-write' role | redis_at localhost |
        awk 'last == "min-replicas-to-write" { printf " replicas=%s", $1 } last == "master" { printf " offset=%s", $1 } { last = $1 }')
    sleep 0.1
    [ "$(decide caught-up "goal$goal" "$(LIMIT=1 survey)")" = yes ]
}

# hold_clients: HAProxy listens to this channel, and lets new connections wait for the successor. Those that it has just let
# through get a moment to finish.
hold_clients() {
    redis_at localhost publish redisha:hand-over "$ADDRESS" >/dev/null || true
    sleep 0.1
}

is_before() {
    [ "$(date +%s)" -lt "$1" ]
}

# hand_over_quickly END: Redis swaps the roles, and the Sentinels are told. Fails only while this member is still the master.
hand_over_quickly() {
    local epoch seen action successor senders others each
    # Read before the survey: a failover that the survey does not show has at least this number, so it is never overruled.
    epoch=$(next_epoch)
    seen=$(survey)
    action=$(decide successor "$seen")
    case $action in promote*open) set_gate open ;; promote*) ;; *) return 1 ;; esac
    successor=${action#* }
    successor=${successor% *}
    senders=$(find_senders "$seen")
    others=$(echo "$seen" | pick member state=replica | grep -vxF "$successor") || true
    if [ "$(echo "$senders" | wc -w)" -lt "$MAJORITY" ]; then return 1; fi
    hold_clients
    if ! swap_roles "$successor"; then
        echo "$successor did not take over, so a Sentinel is asked"
        return 1
    fi
    (
        tell_sentinels "$senders" "$successor" "$epoch"
        # This makes every proxy ask for the roles again, also one that has missed hold_clients.
        redis_at "$successor" publish redisha:hand-over "$ADDRESS" >/dev/null &
        for each in $others; do redirect "$each" "$successor" & done
        reconnect_clients localhost
        wait
    )
    await_votes "$successor" "$1"
}

next_epoch() {
    echo $(($(sed -n 's/^sentinel current-epoch //p' /data/conf/sentinel.conf | tail -n 1) + 1))
}

# find_senders SURVEY
find_senders() {
    local each
    for each in $(echo "$1" | pick index vote); do peer_of "$(name_of "$each")" & done
    wait
}

# peer_of NAME: 'NAME=ADDRESS,PORT,ID' of another Sentinel that the Sentinel of this member knows.
peer_of() {
    sentinel_at "$(host_of "$1")" sentinel sentinels "$GROUP" | awk -v name="$1" '
        { value[last] = $1; last = $1 }
        END { if (value["runid"]) print name "=" value["ip"] "," value["port"] "," value["runid"] }'
}

# swap_roles SUCCESSOR: with FAILOVER there are never two masters, and it promotes only a connected replica with the same history.
# It is forced because a replica reports its offset only once a second; has_all_writes asks instead. Clients reconnect before it,
# since they retry after a closed connection but not after READONLY.
swap_roles() {
    local successor="$1" deadline reply
    deadline=$(($(date +%s) + LIMIT + 1))
    # shellcheck disable=SC2046
    set -- $(printf '%s\n' "client pause $PAUSE write" role 'client kill type normal' | redis_at localhost)
    if [ "${1-} ${2-}" != 'OK master' ]; then return 1; fi
    until has_all_writes "$successor" "$3"; do is_before "$deadline" || return 1; done
    is_before "$deadline" || return 1
    reply=$(redis_at localhost failover to "$successor" "$REPLICATION_PORT" force timeout 1) || true
    while [ "$reply" = OK ] && is_before "$deadline"; do
        case $(redis_at localhost role) in slave*connected*) return 0 ;; esac
    done
    redis_at localhost failover abort >/dev/null || true
    follows localhost "$successor"
}

# has_all_writes REPLICA OFFSET: ROLE answers with the role, the master's address and port, the state of the link, and the offset.
has_all_writes() {
    local goal="$2"
    # shellcheck disable=SC2046
    set -- $(redis_at "$1" role)
    [ "${2-} ${4-}" = "$ADDRESS connected" ] && [ "$5" -ge "$goal" ]
}

# follows HOST MASTER
follows() {
    local master="$2"
    # shellcheck disable=SC2046
    set -- $(redis_at "$1" role)
    [ "${1-} ${2-}" = "slave $master" ]
}

# tell_sentinels SENDERS MASTER EPOCH: in the background, as Sentinels tell each other the result of a failover. One is enough: it spreads.
tell_sentinels() {
    local each
    for each in $1; do
        sentinel_at "$(host_of "${each%%=*}")" publish __sentinel__:hello "${each#*=},$3,$GROUP,$2,$MONITORED_PORT,$3" >/dev/null &
    done
}

# redirect REPLICA SUCCESSOR
redirect() {
    if follows "$1" "$ADDRESS" && redis_at "$1" replicaof "$2" "$REPLICATION_PORT" >/dev/null; then reconnect_clients "$1"; fi
}

# await_votes SUCCESSOR END: if no Sentinel has accepted the message, they choose for themselves. No member gets clients until then.
await_votes() {
    local seen action
    while is_before "$2"; do
        sleep 0.5
        seen=$(survey)
        action=$(decide told "$seen")
        case $action in
            done*) echo "handed over to ${action#* }"; return ;;
            failover) ask_failover "$seen" "$ADDRESS" || true ;;
        esac
    done
    echo "the Sentinels have not named $1 within $HAND_OVER_SECONDS s"
}

# knows_only_unfit_replicas: Sentinel learns only every 10 s that a new replica may be promoted.
knows_only_unfit_replicas() {
    sentinel_at localhost sentinel replicas "$GROUP" |
        awk 'last == "flags" { down = /s_down/ } last == "slave-priority" && !down { all++; fit += $1 } { last = $1 } END { exit fit || !all }'
}

# hand_over_by_sentinel END: takes a second longer, since Sentinel asks the successor for its role once a second.
hand_over_by_sentinel() {
    local seen action=
    while is_before $(($1 - LAST_SECONDS)) && knows_only_unfit_replicas; do sleep 0.5; done
    hold_clients
    while is_before "$1"; do
        if pause_writes; then
            seen=$(survey)
            action=$(decide stop "$seen")
            case $action in
                failover) if ask_failover "$seen" "$ADDRESS"; then action=hold; fi ;;
                # Sentinel would tell this Redis only after some 10 s, and its clients would stay as long.
                follow*) if change_role "${action#* }" "$REPLICATION_PORT"; then echo "handed over to ${action#* }"; return; fi ;;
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
