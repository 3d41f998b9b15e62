#!/bin/sh
# The source with comments is redisha's templates/scripts/earlier/sentinel_readiness.sh
exec sh /health/sentinel_liveness.sh
