# How the guard waits: the count of equal decisions, and the pauses between rounds.
# shellcheck shell=sh disable=SC2034,SC3043


SEEN='' ACTION=''

LAST='' TIMES=0 SINCE=0



consider() {
    local by_hand=
    SEEN=$(survey)
    note_troubles
    if [ -e /data/conf/master ]; then by_hand=by-hand; fi
    ACTION=$(decide "$1" "last times=$TIMES seconds=$(seconds_since_begin) action=$LAST" "$SEEN" "$by_hand")
    if [ "$ACTION" != "$LAST" ] && [ "$ACTION" != claim ]; then
        begin "$ACTION"
        decide why "last action=$ACTION" "$SEEN" "$by_hand" | tr '\t' '\n' | with_names >&2
    fi
    TIMES=$((TIMES + 1))
    # shellcheck disable=SC2086
    case $TIMES:$ACTION in
        30:failover) note_wait promotion ;;
        6:set-aside*) note_wait set-aside ;;
        6:wait*) note_wait ${ACTION#wait } ;;
    esac
}


TROUBLES=


note_troubles() {
    local new
    case $SEEN in *unheard* | *state=silent* | *state=foreign* | *full=yes*) ;; *) return 0 ;; esac
    new=$(echo "$SEEN" | TOLD=$TROUBLES awk -v limit="$LIMIT" -v own="$ADDRESS" '
        { member = substr($2, length("member=") + 1); text = "" }
        $NF == "full=yes" { text = "has reached maxclients, and refuses new connections. Look for a client that leaks them." }
        $1 == "unheard" || $NF == "state=silent" { text = "does not answer within " limit " s." }
        $NF == "state=silent" && member == own { text = text " Its disk may hang, or a command takes long." }
        $NF ~ /^is=/ { text = "is not there. Another server answers at its address, and the guard leaves it alone." }
        text == "" { next }
        { text = "The " ($1 == "redis" ? "Redis" : "Sentinel") " of " member " " text }
        !index(ENVIRON["TOLD"], text) { print text }')
    if [ -n "$new" ]; then say "$new" >&2; fi
    TROUBLES=$TROUBLES$new
}


note_wait() {
    if [ ! -e /data/conf/waiting ]; then explain "$@" | tee /data/conf/waiting >&2; fi
}


begin() {
    LAST=$1 TIMES=0 SINCE=$(date +%s)
    if [ "$1" = healthy ]; then TROUBLES=; fi
    rm -f /data/conf/waiting
}

seconds_since_begin() {
    echo $(($(date +%s) - SINCE))
}



explain() {
    local by_hand='see "Nothing starts after a power cut" in the runbook'
    case $1 in
        majority) echo "Fewer than $MAJORITY of $REPLICAS Sentinels answer and name the same master." \
            "Other members may have newer data, so a Redis that has not started waits. If they are lost, $by_hand" ;;
        failover | claim) echo "Redis waits until another member is the master" ;;
        promotion) echo "The master is gone, and the Sentinels promote no member that runs. If that lasts, see \"No master\" in the runbook" ;;
        set-aside) echo "Redis waits: the master lacks the data of this member, which cannot be set aside. Is its disk full?" ;;
        newest) echo "Redis waits for the member with the newest data: ${2-}" ;;
        missing) echo "Redis waits $PATIENCE s for the members that do not answer" ;;
        offer) echo "Redis waits for a member that has not said how new its data is. If fewer than $MAJORITY guards can start, $by_hand" ;;
        restore) echo "Redis waits for the restore: no member has data yet. See the logs of the restore containers." \
            "They run only when a pod starts: kubectl delete pod -n $NAMESPACE $(all_pods)" ;;
        join) echo "Redis waits for all $REPLICAS members: they copy $JOIN_HOST only if none has data of its own" ;;
        standby) echo "Redis waits for all $REPLICAS members: they begin as a standby only if none has data of its own" ;;
        forgotten) echo "Redis waits: this volume belongs to a standby, and the values lack standby.enabled. Put that back; see docs/standby.md" ;;
        damaged) echo "Redis waits: the append-only file or dump of $2 is damaged, and no member has a sound copy." \
            "The log of its container redis says how to repair it" ;;
        rejects) echo "This member has started after its master and rejects commands of it. It stays unready, so that a rollout waits here." \
            'See "A replica has rejected a command" in the runbook' ;;
        refusing) echo "The member $2 refuses this pod, so nothing is changed. Compare passwords and certificates, and check maxclients" ;;
        loading) echo "The member $2 is loading its data" ;;
        busy) echo "The Redis of $2 is busy" ;;
        split) echo "The Sentinels name different masters since the same failover" ;;
        disk) echo "Redis writes its first append-only files. This member is ready when they are on its disk, which must have room for them" ;;
        sync) echo "Redis is still not in sync with $2" ;;
        *) echo "The member ${2-} does not answer" ;;
    esac | with_names
}

all_pods() {
    local name short
    for name in $MEMBERS; do
        short=${name%%.*}
        printf '%s ' "$FULL_NAME-server-${short##*-}"
    done
}


nap() {
    watch_jobs
    expect_round "${1%.*}"
    sleep "$1" 9>&-
}


rest() {
    if [ -e /data/conf/woken ]; then return 0; fi
    expect_round "$1"
    (LIMIT=$1 exec_redis localhost subscribe redisha) >/dev/null 2>&1 &

    note_process rest
    if [ -e /data/conf/woken ]; then kill $! 2>/dev/null || true; fi
    wait $! 2>/dev/null || true
    forget_process rest
    nap 0.3
}
