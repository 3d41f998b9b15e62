package redisha.manifest;

/** The numbers from which on a rule reports. The rules in Java read them here, and those of the chart in {@code facts.thresholds}. */
public enum Threshold {
    /** Below it, a short pause makes a master dead. */
    LEAST_DOWN_AFTER_MILLIS(2000),
    /** Sentinel's failover-timeout, in times its down-after-milliseconds. */
    LEAST_FAILOVER_FACTOR(3),
    /** Replicas report once a second, so min-replicas-max-lag cannot be less. */
    LEAST_LAG_SECONDS(2),
    /** Of the memory limit. Steady overwrites make a fork copy two thirds of the data. */
    MOST_MAXMEMORY_PERCENT(60),
    /** How fast Redis is assumed to load its files. */
    LOADED_BYTES_PER_SECOND(30 << 20),
    /** A smaller memory or volume has lost its unit. */
    LEAST_BYTES(1 << 20);

    private final long value;

    Threshold(long value) {
        this.value = value;
    }

    public long value() {
        return value;
    }
}
