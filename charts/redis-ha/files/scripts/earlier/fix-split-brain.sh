#!/bin/sh
# The source with comments is redisha's templates/scripts/earlier/fix-split-brain.sh
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
