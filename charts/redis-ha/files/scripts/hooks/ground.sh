# ground.sh in redisha's templates/scripts/hooks has the comments.
# shellcheck shell=sh disable=SC3043

PROGRAMS='awk cat chmod cp cut date df env find getent grep head ln mkdir mkfifo mktemp mv readlink rm sed sha256sum sleep sort stat sync'
PROGRAMS="$PROGRAMS tail tee timeout touch tr wc redis-cli redis-server"

stop_pod() {
    echo "$*" >&2
    exit 1
}

require_programs() {
    local program missing=
    for program in $PROGRAMS; do
        if ! command -v "$program" >/dev/null; then missing="$missing $program"; fi
    done
    if [ -n "$missing" ]; then
        stop_pod "This image lacks programs that the scripts need:$missing. Set image.repository and image.tag to an image" \
            "that has them, such as the official one of Redis or Valkey."
    fi
}

require_volume() {
    local folder
    for folder in /data /data/conf; do

        if ! { mkdir -p $folder 2>/dev/null && [ -w $folder ]; }; then
            stop_pod "The user $(id -u 2>/dev/null) of this pod cannot write to $folder. The volume may ignore fsGroup, as NFS and" \
                "CephFS often do: set persistentVolume.chown: true, or give the volume to that user."
        fi
    done
}


require_own_name() {
    if [ "$POD" != "$STATEFUL_SET-$INDEX" ]; then
        stop_pod "This pod is called $POD, but the release was rendered for $STATEFUL_SET-$INDEX. A name prefix or suffix" \
            "cannot work, since the names are inside the configuration: set fullnameOverride and render again."
    fi
}


require_membership() {
    if [ "$INDEX" -ge "$REPLICAS" ] && ! env | grep -q "^SENTINEL_ID_$INDEX="; then
        stop_pod "$POD is no member, since the release was rendered for $REPLICAS. Remove its autoscaler or undo 'kubectl scale'," \
            "and change the number of members only with the value replicas."
    fi
}


require_host_names() {
    if [ "$BY_NAME" = true ] && timeout 2 getent ahosts "${OWN%%.*}$ABSOLUTE" && { timeout 2 getent ahosts "$OWN"; [ $? = 2 ]; }; then
        stop_pod "$OWN resolves only with the cluster's domain. An image of Alpine needs the option ndots of 3 or more, and a search" \
            "list of less than 256 characters. Set these in dnsConfig, or switch sentinel.announceHostnames off."
    fi >/dev/null
}
