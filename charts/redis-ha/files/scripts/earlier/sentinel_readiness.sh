#!/bin/sh
# sentinel_readiness.sh in redisha's templates/scripts/earlier has the comments.
exec sh /health/sentinel_liveness.sh
