#!/bin/sh
# The source with comments is redisha's templates/scripts/hooks/sentinel_liveness.sh
# shellcheck source=/dev/null
. /health/settings.sh
# shellcheck source=/dev/null
. /health/connect.sh
unset LIMIT
exec_sentinel localhost ping
