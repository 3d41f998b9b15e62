# sentinels.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043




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


allow_elections() {
    if has_quorum; then return 0; fi
    if [ -n "$JOIN_HOST" ] && ! is_known; then return 1; fi

    if [ -n "${SIDE-}" ] && [ "$(running_setting min-replicas-to-write)" = "${BLOCKED?}" ]; then return 1; fi
    if sentinel_at localhost sentinel master "$GROUP" | grep -q s_down; then return 1; fi
    if survey_sentinel "$(member_at "$(named_here)")" - | grep -q '^claim '; then return 1; fi
    [ "$(sentinel_at localhost sentinel set "$GROUP" quorum "$QUORUM")" = OK ]
}

restore_timeout() {
    local file=/data/conf/failover-timeout
    if [ -e $file ] && [ "$(sentinel_at localhost sentinel set "$GROUP" failover-timeout "$(cat $file)")" = OK ]; then rm -f $file; fi
}


name_master() {
    sentinel_config "$1" "$2" | if has_quorum; then cat; else without_quorum; fi | restart_sentinel
}

give_way() {
    # shellcheck disable=SC2086
    name_master ${ACTION#give-way }
}


restart_sentinel() {

    cat >/data/conf/sentinel.conf.next || return 0
    cp /data/conf/sentinel.conf.next /data/conf/sentinel.conf
    sentinel_at localhost shutdown >/dev/null || true
    mv /data/conf/sentinel.conf.next /data/conf/sentinel.conf
}



reserve_epoch() {
    local accepted
    accepted=$(go_ahead | tell_sentinels "$1" "$2" "$ADDRESS" 0 | grep -cx 1) || true
    [ "$accepted" -ge "$MAJORITY" ] && [ "$(next_epoch)" != "$2" ]
}



tell_sentinels() {
    local each
    for each in $1; do
        { door_login; read -r _ <&4 && echo "publish __sentinel__:hello ${each#*=},$2,$GROUP,$3,$MONITORED_PORT,$4"; } |
            sentinel_at "$(host_of "${each%%=*}")" &
    done
    wait
} 4<&0


go_ahead() {
    for _ in $MEMBERS; do echo; done
}
