# offers.sh in redisha's templates/scripts/act has the comments.
# shellcheck shell=sh disable=SC3043


OFFERED='' OFFER_PROCESS='' CLAIM_PROCESS=''


offer() {
    if [ "$1" = "$OFFERED" ] && kill -0 "$OFFER_PROCESS" 2>/dev/null; then return 0; fi
    withdraw_offer
    if [ "$1" = joins ]; then
        keep_saying offer client setname joins
    else

        keep_saying offer client setname copy:"$(echo "${1#rank=}" | tr ' ' /)"
    fi
    OFFER_PROCESS=$! OFFERED=$1
}

withdraw_offer() {
    if [ -n "$OFFER_PROCESS" ]; then kill "$OFFER_PROCESS" 2>/dev/null || true; forget_process offer; fi
    OFFER_PROCESS='' OFFERED=''
}


claim() {
    keep_saying claim client setname claim
    CLAIM_PROCESS=$!
}

withdraw_claim() {
    if [ -n "$CLAIM_PROCESS" ]; then kill "$CLAIM_PROCESS" 2>/dev/null || true; forget_process claim; fi
    CLAIM_PROCESS=
}


keep_saying() {
    local _ process="$1"
    shift
    (LIMIT='' exec_sentinel localhost -r -1 -i 1 "$@") >/dev/null 2>&1 &
    note_process "$process"
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        if sentinel_at localhost client list | grep -qF " name=$3 " || ! kill -0 $! 2>/dev/null; then return; fi
        sleep 0.05
    done
}
