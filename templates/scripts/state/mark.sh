# The mark of a member whose Redis has rejected a command of its master. act/diverged.sh sets it.
# shellcheck shell=sh disable=SC2034,SC3043

# The mark stays until these files leave the volume, or a full sync has replaced them. It is a folder, since the guard takes files for data.
DIVERGED=/data/diverged
# How this Redis compares with the master of a stream, and the errors that it had counted then: RESULT=STREAM errors=COUNT. The result
# is a word of abilities.awk, or 'unknown' if the mark rests only on a master that did not answer.
COMPARED=/data/conf/compared
# This member has become the master although it had the mark.
PROMOTED=/data/conf/promoted
# The folder with the marked files that this pod has set aside.
REPLACED=/data/conf/replaced
# This Redis runs on marked files and has given up their stream, so any link that it has began with a full sync.
RESYNC=/data/conf/resync
# The standby has been promoted, and COMPARED may still be about its source.
LEFT_SOURCE=

is_diverged() {
    [ -d $DIVERGED ]
}

# needs_resync: an earlier Redis of this member has rejected a command. This one may be able to run it.
needs_resync() {
    is_diverged && [ ! -e "$COMPARED" ] && [ ! -e "$RESYNC" ]
}

forget_divergence() {
    rm -rf $DIVERGED $RESYNC
}

# end_resync: for a replica that had a link before its readiness was judged. Ready means that the full sync is on the disk.
end_resync() {
    if [ ! -e $RESYNC ] || [ ! -e /data/conf/ready ]; then return 0; fi
    forget_divergence
    echo "A full sync has replaced the data in which this member had rejected a command."
}

# accept_divergence: this member has begun a branch. Whatever it has rejected, the others now copy it.
accept_divergence() {
    if ! is_diverged; then return 0; fi
    true >$PROMOTED || true
    forget_divergence
    echo "There is no better copy, so the release goes on without the commands that this member has rejected." \
        'See "A replica has rejected a command" in the runbook.'
}
