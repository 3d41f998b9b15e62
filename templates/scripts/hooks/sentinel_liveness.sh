#!/bin/sh
# Alive is a Sentinel that answers. This shell becomes redis-cli, so that nothing is left behind.
# shellcheck source=/dev/null
. /health/settings.sh
# shellcheck source=/dev/null
. /health/connect.sh
unset LIMIT
exec_sentinel localhost ping
