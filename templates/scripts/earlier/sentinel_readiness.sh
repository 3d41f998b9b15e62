#!/bin/sh
# Pods that an earlier redisha made call this script until they are replaced.
exec sh /health/sentinel_liveness.sh
