# reasons.sh in redisha's templates/scripts/standby has the comments.
# shellcheck shell=sh disable=SC2153,SC3043


SAID=


say_side() {
    local text
    case $NOTE in *waits=*) text=$(explain_promotion) ;; *) text=$(explain_copy) ;; esac
    if [ "$text" = "$SAID" ]; then return 0; fi
    SAID=$text
    if [ -n "$text" ]; then echo "$text" | tee /data/conf/waiting; else rm -f /data/conf/waiting; fi
}


explain_promotion() {
    local waits='The promotion waits'
    local alone='As a last resort, stop the source for good. Then empty standby.host and raise standby.takeOver in one change'
    case $(field waits "$NOTE") in
        majority) echo "$waits for $MAJORITY members and their Sentinels" ;;
        missing) echo "$waits $PATIENCE s for the members that do not answer" ;;
        loading) echo "$waits for a member that loads its data" ;;
        linked) echo "$waits for a member that has not seen the empty standby.host yet" ;;
        behind) echo "$waits until the standby has caught up with $OTHER_HOST" ;;
        silent) echo "$waits until $OTHER_HOST has had no master for $PATIENCE s" ;;
        grace) echo "$waits $PATIENCE s for $OTHER_HOST, which refuses writes, to step down or recover" ;;
        unheard) echo "$waits until $OTHER_HOST steps down, which it does only if its own standby.host leads to this release" ;;
        declined) echo "$waits until $OTHER_HOST steps down. It reaches a standby, but steps down only if that is this release," \
            "and only while a majority of its Sentinels name its master" ;;
        stalled) echo "$waits: $OTHER_HOST took writes after the order, and refuses them now. Bring its replicas back, or raise standby.takeOver again" ;;
        planned) echo "$waits: $OTHER_HOST was alive after the order. Bring it back, or raise standby.takeOver again to promote without its last writes" ;;
        both) echo "$waits: $OTHER_HOST is a standby that has an order too. Lower standby.takeOver on the side that is to stay the standby" ;;
        alive) echo "$waits: $OTHER_HOST is alive, but no new connection reaches it. Repair DNS or the network. $alone" ;;
        other-keys) echo "$waits: $OTHER_HOST serves keys that the standby has not copied. To keep those, lower standby.takeOver. $alone" ;;
        refusing) echo "$waits: $OTHER_HOST runs, but does not let this release block its writes. Check the password and the right to run CONFIG. $alone" ;;
        rejected) echo "$waits: the standby has rejected commands of $OTHER_HOST. Give it the source's version, modules and commands. $alone" ;;
        no-copy) echo "$waits: no member that runs has a copy of $OTHER_HOST. Bring the other members or the source back. $alone" ;;
    esac
}

explain_copy() {
    local keeps='The standby keeps its data and waits:'
    case $NOTE in
        *other=none*) echo "The standby keeps its data and copies nothing, since standby.host is empty" ;;
        *other=silent*copy=current* | *other=refusing*copy=current*) echo "The writes of $OTHER_HOST arrive, but new connections to it fail" ;;
        *other=silent*) echo "$keeps $OTHER_HOST does not answer" ;;
        *other=refusing*) echo "$keeps $OTHER_HOST is busy, is no master, or refuses its password or certificate" ;;
        *other=standby*) echo "$keeps $OTHER_HOST is a standby too. 'redisha status' says which side to promote" ;;
        *other=empty*) echo "$keeps $OTHER_HOST has come back empty. See docs/standby.md" ;;
        *other=older*) echo "$keeps $OTHER_HOST has come back with older data. See docs/standby.md" ;;
        *other=unrelated*) echo "$keeps $OTHER_HOST is not known to have the data that it copied. See docs/standby.md" ;;
        *keeps=yes*) echo "$keeps this member has the only copy, and takes no full sync until another one runs" ;;
        *retry=*) echo "A full sync from $OTHER_HOST has failed, and the guard tries again later. The log of the container redis says why" ;;
    esac
}
