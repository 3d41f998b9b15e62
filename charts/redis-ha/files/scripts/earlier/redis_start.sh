#!/bin/sh
# redis_start.sh in redisha's templates/scripts/earlier has the comments.
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
