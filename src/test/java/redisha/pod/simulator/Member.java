package redisha.pod.simulator;

/** The true state of one pod and its volume. */
final class Member {
    final int index;
    final String address;
    final boolean readOnly;

    Disk disk = new Disk();
    Disk snapshot;

    /** Members reach each other if this is the same. */
    int network;

    /** Null while the pod is not there. */
    Sentinel sentinel;

    Guard guard;

    /** Null while it does not run. */
    Redis redis;

    /** Until then, its guard's surveys take seconds. */
    int slowUntil;

    /** Until then, one member does not answer its guard. */
    int partialUntil;

    Member(int index, boolean readOnly) {
        this.index = index;
        this.address = "10.0.0." + (9 + index);
        this.readOnly = readOnly;
    }

    static final class Redis {
        Data data;
        /** Null for a master. */
        Member follows;

        boolean linked;
        boolean paused;
        int unlinkedFor;
        long offset;
        int replid;
        int priority;
        String history;
    }

    boolean isUp() {
        return sentinel != null;
    }

    boolean isMaster() {
        return redis != null && redis.follows == null;
    }

    boolean reaches(Member other) {
        return network == other.network;
    }

    void follow(Member master) {
        if (redis.follows != master) {
            redis.follows = master;
            redis.linked = false;
            redis.unlinkedFor = 0;
        }
        redis.paused = false;
        guard.wake();
    }

    void crash() {
        redis = null;
        sentinel = null;
        guard = null;
    }

    /** As remember in redisha.sh. */
    void remember(Member master) {
        disk.epoch = sentinel.epoch;
        disk.master = master.index;
        disk.history = redis.history;
        if (isMaster()) {
            disk.data = redis.data;
        }
    }

    /** What its Redis answers to a survey. */
    String redisLine() {
        String line = "redis member=" + address + " state=";
        if (redis == null) {
            return line + "absent\n";
        }
        String role = redis.follows == null
                ? "master"
                : "replica follows=" + redis.follows.address + " link=" + (redis.linked ? "up" : "down") + " priority="
                        + redis.priority;
        return line + role + " offset=" + redis.offset + " keys=" + (redis.data.hasKeys() ? "yes" : "no") + " replid=r"
                + redis.replid + (redis.history == null ? "" : " history=" + redis.history) + "\n";
    }

    /** What its Sentinel answers. */
    String sentinelLines() {
        return isUp() ? sentinel.lines() + guard.lines() : "";
    }
}
