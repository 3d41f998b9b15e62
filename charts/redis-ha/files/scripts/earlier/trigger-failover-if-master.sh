#!/bin/sh
# The source with comments is redisha's templates/scripts/earlier/trigger-failover-if-master.sh
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
