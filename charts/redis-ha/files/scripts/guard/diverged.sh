# A replica that rejects a command of its master goes on, and so does its offset. From then on its data differs: it has diverged.
# shellcheck shell=sh disable=SC3043

# The mark stays until these files leave the volume. It is a folder, since the guard takes files for data.
DIVERGED=/data/diverged

is_diverged() {
    [ -d $DIVERGED ]
}

# note_divergence: a member that still copies the old server of a move has a mark of its own (join.sh).
note_divergence() {
    if is_diverged || { [ -e /data/joining ] && [ ! -e /data/last-master ]; } || ! mkdir $DIVERGED; then return 0; fi
    sync /data || true
    echo "Redis has rejected a command of its master, so its data differs. The log of the container redis names the command."
    wake_guard $$
}

forget_divergence() {
    rm -rf $DIVERGED
}

# circumstances: another full sync can help only if the configuration or the master has changed.
circumstances() {
    { cat /readonly-config/redis.conf; grep '^sentinel config-epoch ' /data/conf/sentinel.conf; } | sha256sum
}

# observe_resync: the line 'resynced' of an observation.
observe_resync() {
    if is_diverged && [ "$(first_line /data/conf/resynced)" = "$(circumstances)" ]; then echo resynced; fi
}

# resync: a restart also gives Redis the newest redis.conf.
resync() {
    note_divergence
    if is_diverged && circumstances >/data/conf/resynced; then restart_redis diverged; fi
}

# leave_diverged_copy: the offer of this member hides what its files have, so they are compared here.
leave_diverged_copy() {
    SEEN=$(printf '%s\n' "$SEEN" "offer member=$ADDRESS $COPY")
    leave_copy "$(decide reason "$SEEN")"
}

# end_on_rejection: after its last record the guard would notice nothing, and the dump would pass for a true one. So Redis itself
# ends then, without a dump. Redis 6 cannot do that.
end_on_rejection() {
    if [ "$REPLICAS" -eq 1 ] || is_diverged; then return 0; fi
    LIMIT=1 tell_redis config set use-exit-on-panic yes crash-memcheck-enabled no && hold propagation-error-behavior panic-on-replicas
}

# allow_rejections: for a guard that has restarted while Redis went on.
allow_rejections() {
    put_back propagation-error-behavior ignore
}
