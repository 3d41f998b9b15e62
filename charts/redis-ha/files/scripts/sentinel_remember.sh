#!/bin/sh
# Called by Sentinel when the master changes, with its new address as the sixth argument.
set -eu
export SCRIPTS=/health
# shellcheck source=/dev/null
. /health/redisha.sh

# A copy that is not on the disk yet is not new. The guard writes it down later.
! on_disk || remember "$6"
