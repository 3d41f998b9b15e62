# diverged.sh in redisha's templates/scripts/act has the comments.

# shellcheck shell=sh disable=SC3043



note_errors() {
    local before result

    if [ -e /data/joining ] && [ ! -e /data/last-master ]; then return 0; fi
    before=$(first_line "$COMPARED")
    case $before in
        able="$1 "* | lacks="$1 "* | holds="$1 "*) echo "${before% *} errors=$3" >"$COMPARED"; return ;;
    esac
    result=$(compare_with "$2")

    if [ "$result" != able ]; then rm -f "$RESYNC"; fi
    if [ -z "$result" ] && is_diverged; then return 0; fi
    if [ "$result" = able ]; then
        echo "Redis has had an error for a command of its master. It can do all that the master can, so the master most likely had that error too."
        case $before in unknown="$1 "*) forget_divergence ;; esac
    else
        echo "Redis has rejected a command of its master${result:+, and ${result#* }}. The log of the container redis names the command."
        mkdir -p "$DIVERGED" || return 0
        sync /data || true
    fi
    result=${result:-unknown}
    echo "${result%% *}=$1 errors=$3" >"$COMPARED"
    wake_guard
}


review_hold() {
    local before
    if [ -n "$LEFT_SOURCE" ] && before=$(grep -s '^holds=' "$COMPARED"); then
        case $(compare_with "$1") in
            '') return 1 ;;
            able) echo "lacks=${before#holds=}" >"$COMPARED" || return ;;
        esac
    fi
    LEFT_SOURCE=
}


tend_divergence() {
    local stream
    case $SEEN in *' link=up '*) end_resync ;; esac
    if is_diverged && stream=$(echo "$SEEN" | pick replid state=replica) && grep -qs "^unknown=$stream " "$COMPARED"; then
        note_errors "$stream" "$(echo "$SEEN" | pick follows)" "$(sed 's/.*=//' "$COMPARED")" || true
    fi
    if is_diverged || [ -e "$PROMOTED" ]; then raise_alert DIVERGED; fi
    if [ -s "$REPLACED" ] && [ -e /data/conf/ready ] && rm -rf "$(first_line "$REPLACED")"; then
        echo "Deleted $(first_line "$REPLACED"): the full sync has replaced it."
        rm "$REPLACED"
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
