# A pod keeps its scripts and their settings for life, although its ConfigMap changes. A script that reads this file goes on in the copy.
# shellcheck shell=sh source=/dev/null disable=SC3043

SCRIPTS=/data/conf/scripts

copy_scripts() {
    local from=/readonly-config new
    # The kubelet replaces this link to change all files at once.
    if [ -L $from/..data ]; then from=$from/$(readlink $from/..data); fi
    new=$(mktemp -d $SCRIPTS.XXXXXX)
    cp "$from"/*.sh "$from"/*.awk "$from/redis.conf" "$from/sentinel.conf" "$new"
    if [ -e "$from/members.checksum" ]; then
        cp "$from/members.checksum" "$new"
        if [ -n "${TEMPLATE_FILES-}" ] && [ "${TEMPLATE_FILES%% *}" != "$(cat "$new/members.checksum")" ] && command -v base64 >/dev/null; then
            use_template "$new" "$from"
        fi
    fi
    mv "$new" $SCRIPTS
}

# use_template COPY CONFIGMAP: the ConfigMap is that of another pod template, so this pod takes the files that its own carries.
# release/restarts.ftl packs them. They lack the live settings, which only the ConfigMap has.
use_template() (
    echo "The ConfigMap is meant for other pods, so this one starts with the configuration of its template."
    cd "$1" || exit
    rm -f members.checksum redis.conf sentinel.conf settings.sh secret_settings.sh live_list.sh
    echo "${TEMPLATE_FILES%% *}" >members.checksum
    for file in ${TEMPLATE_FILES#* }; do echo "${file#*:}" | base64 -d >"${file%%:*}"; done
    if [ -e live_list.sh ]; then
        . ./settings.sh
        . ./live_list.sh
        for file in redis.conf sentinel.conf; do
            LIST=$LIVE_LIST awk -v group="$GROUP" -f live_lines.awk $file "$2/$file" >next.conf
            mv -f next.conf $file
        done
    fi
)

if [ ! -d $SCRIPTS ]; then copy_scripts; fi
if [ "${0%/*}" != $SCRIPTS ]; then exec sh "$SCRIPTS/${0##*/}" "$@"; fi
