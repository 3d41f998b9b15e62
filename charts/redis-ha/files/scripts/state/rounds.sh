# rounds.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC2034,SC3043


SEEN='' ACTION=''

LAST='' TIMES=0 SINCE=0


TROUBLES=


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
        printf '%s ' "$STATEFUL_SET-${short##*-}"
    done
}
