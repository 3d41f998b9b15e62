# What a member observes of both sides, and what it tells them. side.awk judges that.
# shellcheck shell=sh source=/dev/null disable=SC2034,SC2153,SC3043

# The record of the role, and what the guard concluded in its last round.
SIDE=/data/side
SIDE_NOTE=/data/conf/side-note
# Of the last call of judge_sides: the observation, the action, and the record that holds after it.
SIDES='' SIDE_ACTION='' NEXT_SIDE=''

# read_standby_settings: values that have lost the block change nothing in a pod that runs.
read_standby_settings() {
    if [ -e /readonly-config/standby_settings.sh ]; then . /readonly-config/standby_settings.sh; fi
}
. "$SCRIPTS/standby_settings.sh"

# exec_other COMMAND...: as exec_redis, for the other side.
exec_other() {
    REDIS_TLS=$OTHER_TLS REDIS_PORT=$OTHER_PORT exec_redis "$OTHER_HOST" "$@"
}

other_side() {
    [ -n "$OTHER_HOST" ] && (exec_other "$@") || return
} 2>/dev/null

# describe_server LINE POD COMMAND...
describe_server() {
    local line="$1" pod="$2"
    shift 2
    printf '%s\n' 'config get proc-title-template' 'config get min-replicas-to-write' info | ("$@") 2>&1 |
        awk -v line="$line" -v pod="$pod" -v refusal="$REFUSAL" -f "$SCRIPTS/side_reply.awk"
} 2>/dev/null

describe_member() {
    local short="${1%%.*}"
    describe_server "redis member=$(last_address "$1" "$1")" "$RELEASE_ID.${short##*-}" exec_redis "$(host_of "$1")"
}

# observe_sides: the other side is asked first, so a member that has its offset has every write up to now. The Sentinels matter
# only for a member whose Redis does not answer, and for a take-over.
# shellcheck disable=SC2086
observe_sides() {
    local members
    if [ -n "$OTHER_HOST" ]; then describe_server other '' exec_other; fi
    members=$(LIMIT=$((LIMIT / 2)) for_each describe_member $MEMBERS)
    case $members in *state=silent* | *' wants='*) LIMIT=$((LIMIT / 2)) for_each survey_sentinel $MEMBERS ;; esac
    echo "$members"
}

own_facts() {
    printf %s "own member=$ADDRESS now=$(date +%s) address=${OTHER_HOST:+$OTHER_HOST:$OTHER_PORT} port=$REPLICATION_PORT"
    printf %s " start_as=$START_AS take_over=$TAKE_OVER dialling=$DIALLING history=$(first_line /data/data-set)"
    if [ -e /data/conf/take-over ]; then printf ' told=yes'; fi
    if [ -e /data/conf/accept-source ]; then printf ' accepts=yes'; fi
    if [ -e /data/conf/ready ]; then printf ' on_disk=yes'; fi
    if is_diverged; then printf ' diverged=yes'; fi
    if [ ! -s $SIDE ] && { [ -e /data/last-master ] || [ -n "$(data_files)" ]; }; then printf ' data=yes'; fi
    echo
}

# judge_sides: sets the three variables, and writes the note.
judge_sides() {
    local answer note
    read_standby_settings
    SIDES=$(own_facts; echo "note $(first_line $SIDE_NOTE)"; echo "record $(first_line $SIDE)"; observe_sides)
    answer=$(echo "$SIDES" | awk -v members="$REPLICAS" -v patience="$PATIENCE" -f "$SCRIPTS/record.awk" -f "$SCRIPTS/side.awk")
    SIDE_ACTION=$(echo "$answer" | sed -n 1p) NEXT_SIDE=$(echo "$answer" | sed -n 2p) note=$(echo "$answer" | sed -n 3p)
    echo "$note" 1<>$SIDE_NOTE || true
}

# noted KEY
noted() {
    echo "note $(first_line $SIDE_NOTE)" | pick "$1"
}

# store_side: in place, as write_record does it.
store_side() {
    if [ "$NEXT_SIDE" != "$(first_line $SIDE)" ]; then echo "$NEXT_SIDE" 1<>$SIDE && sync $SIDE; fi
}

# side_fields: the other guards of both sides read them in the title of Redis, or in the offer while it does not run.
side_fields() {
    echo "pod=$RELEASE_ID.$INDEX $(first_line $SIDE)"
}

# standby_title: HAProxy and the backups read the note too.
standby_title() {
    echo "{title} {listen-addr} history= $(side_fields) $(first_line $SIDE_NOTE)"
}
