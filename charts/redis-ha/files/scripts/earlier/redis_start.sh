#!/bin/sh
# Pods of earlier versions call this name. Other pods get a script of this name from a ConfigMap of scripts.
exec sh /readonly-config/earlier_member.sh "${0##*/}" "$@"
