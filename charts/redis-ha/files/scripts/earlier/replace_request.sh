#!/bin/sh
# replace_request.sh in redisha's templates/scripts/earlier has the comments.
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
