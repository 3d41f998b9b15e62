# What the guard tells the Sentinels: to hold or allow an election, and which member is the master.
# shellcheck shell=sh disable=SC3043

# ask_failover SURVEY [ADDRESS]: has a Sentinel start a failover, but not that of the member at ADDRESS, which is stopping. Everybody
# asks them in the same order: two that start one at the same time may name two masters for good. One that did not answer is not
# asked, since it would act when it wakes up; nor is one that still finishes the failover before.
ask_failover() {
    local name member reply
    for name in $MEMBERS; do
        member=$(known_address "$name")
        member=${member:-$name}
        case $1 in *"failover member=$member "*) continue ;; *"vote member=$member "*) ;; *) continue ;; esac
        if [ "$member" = "${2-}" ]; then continue; fi
        reply=$(sentinel_at "$(host_of "$name")" sentinel failover "$GROUP") || reply='no answer'
        say "asked the Sentinel of $member for a failover: $reply"
        case $reply in OK* | INPROG* | 'no answer') return 0 ;; esac
    done
    return 1
}

# allow_elections: fails until Sentinel has found the master, and while that claims its role for a start or a restore.
allow_elections() {
    if has_quorum; then return 0; fi
    if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi
    # The master has stepped down for a standby, and this member is about to.
    if [ -n "${SIDE-}" ] && [ "$(running_setting min-replicas-to-write)" = "${BLOCKED?}" ]; then return 1; fi
    if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
    if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
    [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
}

restore_timeout() {
    local file=/data/conf/failover-timeout
    if [ -e $file ] && [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat $file)")" = OK ]; then rm -f $file; fi
}

# name_master MASTER EPOCH: no command does this. Sentinel tells the others if the number is higher than theirs.
name_master() {
    sentinel_config "$1" "$2" | if has_quorum; then cat; else without_quorum; fi | restart_sentinel
}

give_way() {
    # shellcheck disable=SC2086
    name_master ${ACTION#give-way }
}

# restart_sentinel: with the configuration on standard input. It is written twice, since Sentinel may write the file before it ends.
restart_sentinel() {
    # On a full disk, the next round tries again.
    cat >/data/conf/sentinel.conf.next || return 0
    cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    sentinel_at localhost shutdown >/dev/null || true
    mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
}

# reserve_epoch SENDERS EPOCH: with a message that names no new master. It shows whether the Sentinels accept one, and gives any
# later failover a higher number.
reserve_epoch() {
    local accepted
    accepted=$(go_ahead | tell_sentinels "$1" "$2" "$ADDRESS" 0 | grep -cx 1) || true
    [ "$accepted" -ge "$MAJORITY" ] && [ "$(next_epoch)" != "$2" ]
}

# tell_sentinels SENDERS COUNTER MASTER EPOCH: as Sentinels tell each other the result of a failover. It connects at once, but each
# message waits for a line of go_ahead on standard input. A background process has no standard input, so it reads the descriptor 4.
tell_sentinels() {
    local each
    for each in $1; do
        { door_login; read -r _ <&4 && echo "publish __sentinel__:hello ${each#*=},$2,$GROUP,$3,$MONITORED_PORT,$4"; } |
            sentinel_at "$(host_of "${each%%=*}")" &
    done
    wait
} 4<&0

# go_ahead: an empty line for each member. Readers of one pipe would tear longer ones apart.
go_ahead() {
    for _ in $MEMBERS; do echo; done
}
