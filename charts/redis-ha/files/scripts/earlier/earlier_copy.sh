# A pod of 1.1.0 or 1.2.0 has its scripts only in memory. This saves them on the volume, once, for a pod that Kubernetes makes
# again from the old template or that starts again with its node. The first pod of this version removes them.
# shellcheck shell=sh
if [ ! -e /readonly-config/redisha.sh ] && [ -d /data/conf/scripts ] && [ ! -e /data/conf/scripts/saved ]; then
    rm -rf /data/earlier-scripts.new
    if cp -R /data/conf/scripts /data/earlier-scripts.new && sync /data/earlier-scripts.new/* && rm -rf /data/earlier-scripts; then
        mv /data/earlier-scripts.new /data/earlier-scripts && touch /data/conf/scripts/saved
    fi
fi 2>/dev/null || true
