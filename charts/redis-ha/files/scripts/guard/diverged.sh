# A replica that rejects a command of its master goes on, and so does its offset. Its data may differ from then on: it has diverged.
# The guard then gives it the last place among the members, and a full sync at its next start. It restarts nothing for that.
# shellcheck shell=sh disable=SC3043


DIVERGED=/data/diverged


COMPARED=/data/conf/compared

PROMOTED=/data/conf/promoted

REPLACED=/data/conf/replaced

RESYNC=/data/conf/resync

LEFT_SOURCE=

is_diverged() {
    [ -d $DIVERGED ]
}



note_errors() {
    local before result

    if [ -e /data/joining ] && [ ! -e /data/last-master ]; then return 0; fi
    before=$(first_line $COMPARED)
    case $before in
        able="$1 "* | lacks="$1 "* | holds="$1 "*) echo "${before% *} errors=$3" >$COMPARED; return ;;
    esac
    result=$(compare_with "$2")

    if [ "$result" != able ]; then rm -f $RESYNC; fi
    if [ -z "$result" ] && is_diverged; then return 0; fi
    if [ "$result" = able ]; then
        echo "Redis has had an error for a command of its master. It can do all that the master can, so the master most likely had that error too."
        case $before in unknown="$1 "*) forget_divergence ;; esac
    else
        echo "Redis has rejected a command of its master${result:+, and ${result#* }}. The log of the container redis names the command."
        mkdir -p $DIVERGED || return 0
        sync /data || true
    fi
    result=${result:-unknown}
    echo "${result%% *}=$1 errors=$3" >$COMPARED
    wake_guard
}


review_hold() {
    local before
    if [ -n "$LEFT_SOURCE" ] && before=$(grep -s '^holds=' $COMPARED); then
        case $(compare_with "$1") in
            '') return 1 ;;
            able) echo "lacks=${before#holds=}" >$COMPARED || return ;;
        esac
    fi
    LEFT_SOURCE=
}


compare_with() {
    local host names
    names=$(write_commands) || return 0
    for host in localhost "$1"; do
        printf '%s\n' 'command count' 'command list' 'config get databases' 'info modules' "command info $names" 'info server' |
            if [ "$host" != localhost ] && is_standby; then read_standby_settings && other_side; else LIMIT=1 redis_at "$host"; fi || true
        echo '-'
    done | awk -f "$SCRIPTS/abilities.awk"
}


write_commands() {
    local listed
    listed=$(LIMIT=1 redis_at localhost command) || return
    printf '%s\n' "$listed" | awk '
        FNR == NR { if (tolower($1) == "rename-command") { gsub(/["\047]/, "", $2); renamed[tolower($2)] = $3 }; next }
        $0 == "write" { sub(/[|].*/, "", name); if (!seen[name]++) printf "%s ", (name in renamed) ? renamed[name] : name }
        { name = arity; arity = $0 }' /data/conf/redis.conf -
}

forget_divergence() {
    rm -rf $DIVERGED $RESYNC
}


end_resync() {
    if [ ! -e $RESYNC ] || [ ! -e /data/conf/ready ]; then return 0; fi
    forget_divergence
    echo "A full sync has replaced the data in which this member had rejected a command."
}


accept_divergence() {
    if ! is_diverged; then return 0; fi
    true >$PROMOTED || true
    forget_divergence
    echo "There is no better copy, so the release goes on without the commands that this member has rejected." \
        'See "A replica has rejected a command" in the runbook.'
}


leave_diverged_copy() {
    local reason LAST_ASIDE=
    SEEN=$(printf '%s\n' "$SEEN" "offer member=$ADDRESS $COPY")
    reason=$(decide reason "$SEEN")
    leave_copy "$reason" || return
    if [ "$reason" = diverged ] && [ -n "$LAST_ASIDE" ]; then echo "$LAST_ASIDE" >$REPLACED; fi
}


tend_divergence() {
    local stream
    case $SEEN in *' link=up '*) end_resync ;; esac
    if is_diverged && stream=$(echo "$SEEN" | pick replid state=replica) && grep -qs "^unknown=$stream " $COMPARED; then
        note_errors "$stream" "$(echo "$SEEN" | pick follows)" "$(sed 's/.*=//' $COMPARED)" || true
    fi
    if is_diverged || [ -e $PROMOTED ]; then raise_alert DIVERGED; fi
    if [ -s $REPLACED ] && [ -e /data/conf/ready ] && rm -rf "$(first_line $REPLACED)"; then
        echo "Deleted $(first_line $REPLACED): the full sync has replaced it."
        rm $REPLACED
    fi
}



end_on_rejection() {
    local master
    if [ "$REPLICAS" -eq 1 ] || is_diverged; then return 0; fi
    master=$(LIMIT=1 own_redis | pick follows)
    if [ -z "$master" ] || ! compare_with "$master" | grep -qv '^able'; then return 0; fi
    LIMIT=1 tell_redis config set use-exit-on-panic yes crash-memcheck-enabled no && hold propagation-error-behavior panic-on-replicas
}


allow_rejections() {
    put_back propagation-error-behavior ignore
}
