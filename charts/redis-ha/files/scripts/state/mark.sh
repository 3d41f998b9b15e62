# mark.sh in redisha's templates/scripts/state has the comments.
# shellcheck shell=sh disable=SC2034,SC3043


DIVERGED=/data/diverged


COMPARED=/data/conf/compared

PROMOTED=/data/conf/promoted

REPLACED=/data/conf/replaced

RESYNC=/data/conf/resync

LEFT_SOURCE=

is_diverged() {
    [ -d $DIVERGED ]
}


needs_resync() {
    is_diverged && [ ! -e "$COMPARED" ] && [ ! -e "$RESYNC" ]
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
