#!/bin/sh
# trigger-failover-if-master.sh in redisha's templates/scripts/earlier has the comments.
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
