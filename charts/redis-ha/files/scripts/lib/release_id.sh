# What tells this release from another one. Probes do not read this file, since it starts processes.
# shellcheck shell=sh disable=SC2034

RELEASE_ID=$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8)

FIRST_HISTORY=$RELEASE_ID.first
