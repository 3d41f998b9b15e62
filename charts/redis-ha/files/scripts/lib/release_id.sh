# release_id.sh in redisha's templates/scripts/lib has the comments.
# shellcheck shell=sh disable=SC2034

RELEASE_ID=$(echo "$NAMESPACE/$FULL_NAME" | sha256sum | cut -c 1-8)

FIRST_HISTORY=$RELEASE_ID.first
