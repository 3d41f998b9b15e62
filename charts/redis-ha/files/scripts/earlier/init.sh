#!/bin/sh
# init.sh in redisha's templates/scripts/earlier has the comments.
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
