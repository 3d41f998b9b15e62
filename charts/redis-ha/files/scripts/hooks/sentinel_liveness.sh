#!/bin/sh
# sentinel_liveness.sh in redisha's templates/scripts/hooks has the comments.
# shellcheck source=/dev/null
. /health/settings.sh
# shellcheck source=/dev/null
. /health/connect.sh
unset LIMIT
exec_sentinel localhost ping
