# earlier_copy.sh in redisha's templates/scripts/earlier has the comments.

# shellcheck shell=sh
if [ ! -e /readonly-config/redisha.sh ] && [ -d /data/conf/scripts ] && [ ! -e /data/conf/scripts/saved ]; then
    rm -rf /data/earlier-scripts.new
    if cp -R /data/conf/scripts /data/earlier-scripts.new && sync /data/earlier-scripts.new/* && rm -rf /data/earlier-scripts; then
        mv /data/earlier-scripts.new /data/earlier-scripts && touch /data/conf/scripts/saved
    fi
fi 2>/dev/null || true
