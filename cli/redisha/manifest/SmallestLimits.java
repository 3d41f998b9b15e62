package redisha.manifest;

import java.util.Arrays;
import java.util.Optional;

/** The limits below which a container beside Redis delays a failover or is killed. docs/reference/resources.md lists them. */
public enum SmallestLimits {
    GUARD("split-brain-fix", "the guard", 500, 64),
    SENTINEL("sentinel", "Sentinel", 200, 32),
    HAPROXY("haproxy", "HAProxy", 200, 32);

    private final String container;
    private final String title;
    private final long millicores;
    private final long mebibytes;

    SmallestLimits(String container, String title, long millicores, long mebibytes) {
        this.container = container;
        this.title = title;
        this.millicores = millicores;
        this.mebibytes = mebibytes;
    }

    public long millicores() {
        return millicores;
    }

    public long mebibytes() {
        return mebibytes;
    }

    /** By the name of a container in a release of redisha. */
    public static Optional<SmallestLimits> of(String container) {
        return Arrays.stream(values())
                .filter(each -> each.container.equals(container))
                .findFirst();
    }

    /**
     * What is wrong with a limit; empty if it is enough, or 0, which is no limit.
     *
     * @param limit in thousandths of a core for {@code cpu}, in bytes for {@code memory}
     */
    public Optional<String> problem(String resource, long limit) {
        boolean isCpu = resource.equals("cpu");
        if (limit <= 0 || limit >= (isCpu ? millicores : mebibytes << 20)) {
            return Optional.empty();
        }
        return Optional.of(
                isCpu
                        ? title + " needs a cpu limit of " + millicores
                                + "m, and with less it delays each change of master"
                        : title + " needs a memory limit of " + mebibytes + "Mi, and with less it can be killed");
    }
}
